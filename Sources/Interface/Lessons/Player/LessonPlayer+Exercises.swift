import EngineAPI
import Rendering

extension LessonPlayer {
  /// Adds statements to the attempt at the current exercise, and reports success or a mistake.
  /// - Parameter statements: none if the learner has asked for the verdict with `check`.
  func judge(_ statements: [TypedStatement]) throws(EngineError) {
    guard case .exercise(var attempt) = stop, stage == nil else { return }
    attempt.statements += statements
    let (judge, typed, isRequested) = (attempt.judge, attempt.statements, statements.isEmpty)
    if !isRequested { attempt.isReminded = false }
    stop = .exercise(attempt)
    guard lesson.kind != .handout else {
      guard isRequested else { return }
      showParagraph("Your teacher checks this exercise. Run your answer, then type `submit`.")
      if !typed.isEmpty { showAnswer(typed, under: "So far, `submit` would hand in:") }
      return
    }
    let verdict = try judge.verdict(on: typed, leaving: sandbox)
    guard verdict != .passed else { return try pass(attempt.exercise) }
    defer {
      attempt.lastVerdict = verdict
      stop = .exercise(attempt)
    }
    guard isRequested || !judge.startsRightAnswer(typed) else { return }
    var reply = judge.reply(toStatementsOf: typed)
    var isDue = isRequested || reply != nil
    if reply == nil {
      // Looking at a view or a help page is not an answer.
      guard isRequested || !statements.allSatisfy(\.input.isInspection) else { return }
      reply = try judge.reply(toEffectOf: typed, leaving: sandbox)
      if reply != nil, reply != attempt.lastReply { isDue = true }
    }
    attempt.lastReply = reply
    if !isDue { isDue = try judge.isNewMistake(verdict, after: attempt.lastVerdict, in: typed) }
    if isDue { show(verdict, reply: reply) }
  }

  private func show(_ verdict: Verdict, reply: String?) {
    var reason = verdict.reason ?? ""
    if let reply, !reason.hasPrefix(reply) {
      if reply.contains("`reset`") { reason = reason.replacing(Judge.retry, with: "") }
      reason = "\(reply) \(reason)"
    }
    // After a long schedule, the way forward comes last.
    let endsWithRetry = !verdict.evidence.isEmpty && reason.contains(Judge.retry)
    if endsWithRetry { reason = reason.replacing(Judge.retry, with: "") }
    defer { if endsWithRetry { showParagraph(Judge.retry) } }
    page.show([""] + Prose(["**Not yet.** \(reason)"], in: presentation).lines)
    page.show(
      verdict.evidence.map { TextWidth.fitting("  \($0)", columns: 3 * presentation.width) } + [""])
  }

  func handIn(_ attempt: Attempt) throws(EngineError) {
    let inputs = attempt.statements.map(\.input)
    guard !inputs.isEmpty else { return showParagraph("Run your answer before you submit it.") }
    let number = attempt.exercise.number
    guard let path = try submit?({ $0.answers[number] = inputs }) else { return }
    progress.passed.insert(number)
    showAnswer(
      attempt.statements, under: "Saved \(counted(inputs.count, "statement")) in `\(path)`:")
    showParagraph("To replace this answer, type `steps \(stepNumber)` and submit again.")
    try leaveExercise()
  }

  private func showAnswer(_ statements: [TypedStatement], under heading: String) {
    showParagraph(heading)
    page.show(statements.flatMap(\.input.lines).map { "  \($0)" } + [""])
    guard statements.count(where: { !$0.input.isCommand }) > 1, let last = statements.lastStatement
    else { return }
    showParagraph(
      "All of them run when your answer is graded. If the exercise asks for a query, "
        + "**only the last statement counts**: `\(last.text.collapsingWhitespace)`")
  }

  /// Whether the rest of the step needs the lesson's own data.
  var runsMore: Bool {
    step.parts[partIndex...].contains { if case .prose = $0 { false } else { true } }
  }

  private func pass(_ exercise: Exercise) throws(EngineError) {
    progress.passed.insert(exercise.number)
    page.show([""])
    showParagraph("[x] \(exercise.text)")
    page.show(["One solution:"])
    showSolution(of: exercise)
    if screen != nil, !panes.isEmpty, runsMore { return stop = .solved }
    try leaveExercise()
  }

  /// Continues after the current exercise. Later statements in the step expect the state that the
  /// solution leaves, which a learner's own route may not have produced.
  func leaveExercise() throws(EngineError) {
    if runsMore {
      restore(beforePart: partIndex)
      let note =
        lesson.hasIndependentExercises
        ? "Your changes to the data have been undone."
        : "The lesson continues with the data from the solution."
      page.show([painted(note, .dim), ""])
    }
    try proceed()
  }

  func showSolution(of exercise: Exercise) {
    page.show(exercise.solution.inputs.flatMap(\.lines).map { "  \($0)" } + [""])
    if !exercise.remark.isEmpty { showParagraph(exercise.remark) }
  }

  func showHint() {
    guard case .exercise(var attempt) = stop else {
      return showParagraph("Hints are available during an exercise. \(enterActionText).")
    }
    let hints = attempt.exercise.hints
    guard attempt.hintCount < hints.count else {
      let advice = lesson.kind == .handout ? "" : " Type `solution` to see one answer."
      return showParagraph(
        "There are no \(hints.isEmpty ? "" : "more ")hints.\(advice)")
    }
    attempt.hintCount += 1
    stop = .exercise(attempt)
    showParagraph("Hint \(attempt.hintCount) of \(hints.count): \(hints[attempt.hintCount - 1])")
  }
}
