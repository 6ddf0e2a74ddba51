import EngineAPI
import Rendering
import Shell
import Workbench

extension LessonPlayer {
  /// Gives the verdict that the learner has asked for.
  func check() throws(EngineError) {
    guard case .exercise(let attempt) = stop, stage == nil else { return }
    if lesson.kind == .handout { showPendingAnswer(attempt) } else { try review(showing: nil) }
  }

  /// Judges the attempt at the current exercise, and reports success or a mistake.
  /// - Parameter entry: the entry that has just run; nil for `check`. Its output is not shown if it
  ///   came from data that a mistake had spoiled.
  func review(showing entry: TypedEntry?) throws(EngineError) {
    guard case .exercise(var attempt) = stop else { return }
    let review: Attempt.Review
    do throws(EngineError) {
      review = try attempt.review(leaving: sandbox, isRequested: entry == nil)
    } catch {
      if let entry { show(entry) }
      throw error
    }
    stop = .exercise(attempt)
    if case .corrected(let answer) = review { return try accept(answer, for: attempt) }
    guard review != .passed else {
      if let entry { show(shortened(entry)) }
      return try pass(attempt.exercise)
    }
    try page.showFeedback { () throws(EngineError) in
      guard case .notYet(let verdict, let reply) = review else {
        if let entry { show(entry) }
        return
      }
      let evidence = try evidence(for: verdict, on: attempt)
      // Without evidence, the entry may have been a look at the data.
      let isAnswer = !attempt.exercise.queries.isEmpty && !evidence.isEmpty
      if let entry { show(isAnswer ? shortened(entry) : entry) }
      show(verdict, reply: reply, evidence: evidence)
      // The view would show the visible data, on which the query is right.
      if !verdict.isFailure { offerQueryView(after: attempt) }
    }
  }

  /// Leaves room for the verdict under an answer's result.
  private func shortened(_ entry: TypedEntry) -> TypedEntry {
    guard let rowsMax = page.rowsMax, case let count = max(4, rowsMax - 8),
      entry.output.lines.count > count + 1
    else { return entry }
    var entry = entry
    let more = painted("… \(entry.output.lines.count - count) more lines", .dim)
    entry.output.lines = entry.output.lines.prefix(count) + [more]
    return entry
  }

  private func evidence(for verdict: Verdict, on attempt: Attempt) throws(EngineError) -> [String] {
    // An assignment's hidden rows stay hidden.
    guard lesson.kind != .assignment else { return [] }
    guard !attempt.exercise.queries.isEmpty, !verdict.evidence.isEmpty else {
      return verdict.evidence
    }
    return try attempt.judge.counterexample(to: attempt.statements, on: sandbox) ?? verdict.evidence
  }

  private func offerQueryView(after attempt: Attempt) {
    guard !attempt.exercise.queries.isEmpty, let last = attempt.entries.last, !last.isChange,
      !last.output.hasFailed,
      let view = sandbox.console.workbench.current.family?.shellSupport.queryView
    else { return }
    showParagraph("`\\view \(view)` shows what each clause of your query did.")
  }

  private func accept(_ answer: [[Input]], for attempt: Attempt) throws(EngineError) {
    try restart(attempt)
    page.show([""])
    showParagraph(
      "Your answer passes without some earlier statements, so Loupe has restored the data and "
        + "run only this:")
    let entries = answer.map(enter)
    page.show(entries.flatMap(\.statements).flatMap(\.input.lines).map { painted($0, .accent) })
    if let last = entries.last { show(shortened(last)) }
    try pass(attempt.exercise)
  }

  /// Discards an attempt and its effects.
  func restart(_ attempt: Attempt) throws(EngineError) {
    restoreAndStay(offset: -1)
    try goToPrompt(of: attempt.exercise)
    stop = .exercise(Attempt(judge: attempt.judge, hintCount: attempt.hintCount))
  }

  private func show(_ verdict: Verdict, reply: String?, evidence: [String]) {
    isGoalOnPage = true
    var reason = verdict.reason ?? ""
    if let reply, !reason.hasPrefix(reply) {
      if reply.contains("`reset`") { reason = reason.replacing(Judge.retry, with: "") }
      reason = "\(reply) \(reason)"
    }
    // After a long schedule, the way forward comes last.
    let endsWithRetry = !evidence.isEmpty && reason.contains(Judge.retry)
    if endsWithRetry { reason = reason.replacing(Judge.retry, with: "") }
    defer { if endsWithRetry { showParagraph(Judge.retry) } }
    page.show([""] + Prose(["**Not yet.** \(reason)"], in: presentation).lines)
    page.show(
      evidence.map { TextWidth.fitting("  \($0)", columns: 3 * presentation.width) } + [""])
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
      let isSame = exploration != .changes && step.parts[partIndex - 1].exercise?.queries != []
      restore(beforePart: partIndex)
      let note =
        lesson.hasIndependentExercises
        ? "Your changes to the data have been undone."
        : "The lesson continues with the data from the solution."
      if !isSame { page.show([painted(note, .dim), ""]) }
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
