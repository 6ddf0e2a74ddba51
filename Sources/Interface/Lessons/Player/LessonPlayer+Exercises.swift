import EngineAPI
import Rendering

extension LessonPlayer {
  /// Adds statements to the attempt at the current exercise, and shows the verdict.
  /// - Parameter statements: none if the learner has asked for the verdict with `check`.
  func judge(_ statements: [TypedStatement]) throws(EngineError) {
    guard case .exercise(var attempt) = stop else { return }
    attempt.statements += statements
    let verdict = try attempt.judge.verdict(on: attempt.statements, leaving: sandbox)
    let isRequested = statements.isEmpty
    let isRepeated = !isRequested && verdict == attempt.lastVerdict
    let isSilent =
      attempt.exercise.isQuiet && !isRequested && verdict.reason == attempt.lastVerdict?.reason
    attempt.lastVerdict = verdict
    stop = .exercise(attempt)
    guard verdict != .passed else { return try pass(attempt.exercise) }
    var reply = attempt.judge.reply(toStatementsOf: attempt.statements)
    if reply == nil {
      // Looking at a view or a help page is not an answer.
      guard isRequested || !statements.allSatisfy(\.input.isInspection) else { return }
      reply = try attempt.judge.reply(toEffectOf: attempt.statements, leaving: sandbox)
    }
    if isSilent, reply == nil { return }
    page.show([""])
    if let reply { showParagraph("**Not yet.** \(reply)") }
    switch verdict {
    case .passed: break
    case .pending(let reason): if reply == nil { showParagraph(reason) }
    case .failed(let reason, _) where reply.map(reason.hasPrefix) == true: break
    case .failed(let reason, let evidence):
      var text = reply == nil ? "**Not yet.** \(reason)" : reason
      if reply?.contains("`reset`") == true { text = text.replacing(Judge.retry, with: "") }
      // The learner has already seen this evidence.
      if isRepeated, text.hasSuffix(" Found:") { return showParagraph(String(text.dropLast(7))) }
      page.show(Prose([text], in: presentation).lines)
      page.show(evidence.map { TextWidth.fitting("  \($0)", columns: presentation.width) } + [""])
    }
  }

  private func pass(_ exercise: Exercise) throws(EngineError) {
    progress.passed.insert(exercise.number)
    page.show([""])
    showParagraph("[x] \(exercise.text)")
    page.show(["One solution:"])
    showSolution(of: exercise)
    try leaveExercise()
  }

  /// Continues after the current exercise. Later statements in the step expect the state that the
  /// solution leaves, which a learner's own route may not have produced.
  func leaveExercise() throws(EngineError) {
    let runsMore = step.parts[partIndex...].contains { part in
      if case .prose = part { false } else { true }
    }
    if runsMore {
      restore(beforePart: partIndex)
      page.show([
        painted("The lesson continues with the data from the solution.", .dim), "",
      ])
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
      return showParagraph(
        "There are no \(hints.isEmpty ? "" : "more ")hints. Type `solution` to see one answer.")
    }
    attempt.hintCount += 1
    stop = .exercise(attempt)
    showParagraph("Hint \(attempt.hintCount) of \(hints.count): \(hints[attempt.hintCount - 1])")
  }
}
