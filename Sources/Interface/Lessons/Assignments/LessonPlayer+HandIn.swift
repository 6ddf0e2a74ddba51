import EngineAPI
import Rendering

/// `submit` in a handout. Students get no verdicts, so the player warns of each way to lose a mark.
extension LessonPlayer {
  private var exerciseCount: Int { lesson.exercises.count }

  /// The attempt, if it has statements that are not in the hand-in.
  private var unsubmitted: Attempt? {
    guard lesson.kind == .handout, case .exercise(let attempt) = stop else { return nil }
    return attempt.statements.allSatisfy(\.input.hasNoEffect) ? nil : attempt
  }

  private func unsubmittedWarning(_ attempt: Attempt) -> String {
    "Your statements for exercise \(attempt.exercise.number) are **not submitted**."
  }

  /// The reasons for which an answer would probably fail, whatever the task is.
  private func problems(of attempt: Attempt, leaving stage: LessonSandbox? = nil) -> [String] {
    let open = (stage ?? sandbox).openTransactions.first {
      !attempt.judge.start.openTransactions.contains($0)
    }
    let lastTransaction = attempt.entries.trimmingSuffix { !$0.isInTransaction }.reversed().prefix(
      while: \.isInTransaction)
    return [
      open.map {
        "The transaction in `\($0)` is still open. Unless the task asks for that, the answer fails."
      },
      lastTransaction.contains(where: \.output.hasFailed)
        ? "A statement failed inside your transaction, which may have rolled it back."
        : attempt.statements.last?.hasFailed == true ? "Your last statement failed." : nil,
      attempt.statements.withoutUndone.first(where: \.restoresEarlierState).map {
        "`\($0.input.text)` may have removed the exercise's own data, which `reset` restores."
      },
    ].compactMap(\.self)
  }

  /// The footer's line about the current exercise.
  func submissionStatus(of attempt: Attempt) -> String? {
    guard unsubmitted != nil else {
      let isSubmitted = progress.passed.contains(attempt.exercise.number)
      return isSubmitted ? "You have submitted an answer. Type `skip` to keep it." : nil
    }
    let count = counted(attempt.statements.count, "statement")
    let last = attempt.statements.lastStatement?.text.collapsingWhitespace ?? ""
    return problems(of: attempt).first
      ?? "Not submitted yet: \(count), up to `\(TextWidth.fitting(last, columns: 32))`"
  }

  /// Shows warnings. At a terminal, the command must then be typed again. A script goes on.
  private func isConfirmed(_ command: LearnerCommand, despite warnings: [String], advice: String)
    -> Bool
  {
    guard !warnings.isEmpty, warnedCommand.take() != command else { return true }
    let asks = page.rowsMax != nil
    let text = (warnings + (asks ? [advice] : [])).joined(separator: " ")
    page.showAtOnce(Prose([text], in: presentation).lines + [""])
    if asks { warnedCommand = command }
    return !asks
  }

  /// Whether a command may leave the current exercise.
  func mayLeave(with command: LearnerCommand) -> Bool {
    guard let attempt = unsubmitted else { return true }
    let advice = "Type `submit` to hand them in, or repeat the command to discard them."
    guard isConfirmed(command, despite: [unsubmittedWarning(attempt)], advice: advice) else {
      return false
    }
    stop = .exercise(Attempt(judge: attempt.judge))
    return true
  }

  /// Says what the hand-in lacks, when the student leaves.
  func showMissingAnswers() {
    guard lesson.kind == .handout else { return }
    let missing = lesson.exercises.map(\.number).filter { !progress.passed.contains($0) }
    let list = missing.map(String.init).joined(separator: ", ")
    let sentences = [
      unsubmitted.map(unsubmittedWarning),
      "Submitted: \(exerciseCount - missing.count) of \(exerciseCount).",
      missing.isEmpty
        ? nil : "**No answer yet** for \(lesson.isLab ? "stage" : "exercise") \(list).",
    ]
    page.showAtOnce(
      Prose([sentences.compactMap(\.self).joined(separator: " ")], in: presentation).lines)
  }

  func showPendingAnswer(_ attempt: Attempt) {
    showParagraph("Your teacher checks this exercise. Run your answer, then type `submit`.")
    guard !attempt.statements.isEmpty else { return }
    showAnswer(attempt.statements, under: "So far, `submit` would hand in:")
    if attempt.statements.count > 1 { showParagraph(Self.choiceAdvice) }
    for problem in problems(of: attempt) { showParagraph(problem) }
  }

  private static let choiceAdvice =
    "To hand in only some of them, name their numbers, as in `submit 2` or `submit 1 3-4`."

  /// - Parameter numbers: the positions of the chosen statements, from 1; empty for all.
  func handIn(_ whole: Attempt, choosing numbers: [Int]) throws(EngineError) {
    let (all, number) = (whole.statements.map(\.input), whole.exercise.number)
    guard !all.isEmpty else { return showParagraph("Run your answer before you submit it.") }
    guard numbers.allSatisfy((1...all.count).contains) else {
      return showAnswer(whole.statements, under: "There is no such statement. You have typed:")
    }
    let inputs = numbers.isEmpty ? all : numbers.map { all[$0 - 1] }
    var (attempt, stage) = (whole, sandbox)
    if inputs != all {
      (attempt, stage) = (Attempt(judge: whole.judge), try whole.judge.start.copied())
      for input in inputs { attempt.append(stage.enter([input])) }
    }
    var warnings = problems(of: attempt, leaving: stage)
    let isUnclear = numbers.isEmpty && all.count { !$0.isInspection } > 1
    if isUnclear, page.rowsMax != nil, warnedCommand != .submit([]) {
      showAnswer(whole.statements, under: "You have typed:")
    }
    if isUnclear, page.rowsMax != nil { warnings.append(Self.choiceAdvice) }
    if progress.passed.contains(number) {
      warnings.append("This replaces your answer to exercise \(number).")
    }
    let advice = "Type `submit` again to hand \(isUnclear ? "in all" : "it in")."
    let again = numbers.isEmpty ? advice : "Repeat the command to hand it in."
    guard isConfirmed(.submit(numbers), despite: warnings, advice: again) else { return }
    var earlier: [Input]?
    guard let path = try submit?({ earlier = $0.answers.updateValue(inputs, forKey: number) })
    else { return }
    progress.passed.insert(number)
    if let earlier {
      showParagraph("Your earlier answer was:")
      page.show(earlier.flatMap(\.lines).map { "  \($0)" } + [""])
    }
    showAnswer(
      attempt.statements,
      under: "Saved \(counted(inputs.count, "statement")) in `\(path)` for exercise \(number):")
    let skipCount = step.exercises.firstIndex { $0.number == number } ?? 0
    let skips = skipCount == 0 ? "" : ", `skip` \(counted(skipCount, "exercise")),"
    showParagraph("To change this answer, type `steps \(stepNumber)`\(skips) and submit again.")
    try leaveExercise()
  }

  private func showAnswer(_ statements: [TypedStatement], under heading: String) {
    showParagraph(heading)
    let lines = zip(1..., statements).flatMap { number, typed in
      typed.input.lines.enumerated().map {
        (statements.count == 1 ? " " : $0 == 0 ? "\(number)." : "  ") + " \($1)"
      }
    }
    page.show(lines + [""])
    guard statements.count(where: { !$0.input.isCommand }) > 1,
      let last = statements.lastRead?.input
    else { return }
    showParagraph(
      "If the exercise asks for a query, **only the last one counts**: "
        + "`\(last.text.collapsingWhitespace)`")
  }
}
