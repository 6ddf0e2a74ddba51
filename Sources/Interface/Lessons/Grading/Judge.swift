import EngineAPI
import Shell
import Workbench

/// Decides whether the statements typed since an exercise began solve it.
///
/// Invariants:
/// 1. Every test runs on a copy, so judging changes nothing that the learner can see.
/// 2. A verdict other than `passed` gives its reason.
/// 3. Tests run from the cheapest to the most expensive, and the first failure ends them.
/// 4. The same statements from the start get the same verdict, so a replay can reuse it.
final class Judge {
  struct Result {
    var verdict = Verdict.passed
    /// Whether the answer's last statement failed.
    var hasFailed: Bool
    /// The number of `check` statements that passed before the verdict.
    var metCount = 0
  }

  let exercise: Exercise
  /// The state in which the exercise began. Nothing runs on it.
  let start: LessonSandbox
  // Computed on first use.
  private var solved: LessonSandbox?
  private var initialOutputs: [Int: [LessonSandbox.StatementOutput]] = [:]
  var wrongEffects: [AnswerEffect] = []
  /// Those of the beginnings of right answers.
  var promisingEffects: [AnswerEffect]?
  /// The solution's, as ``results(of:on:)`` lists them.
  var expectedResults: [QueryResult?]?
  /// By the lines of an answer.
  private var results: [[String]: Result] = [:]

  init(_ exercise: Exercise, startingAt stage: LessonSandbox) throws(EngineError) {
    self.exercise = exercise
    start = try stage.copied()
  }

  /// - Parameter stage: the sandbox's state after the attempt.
  func verdict(on attempt: [TypedStatement], leaving stage: LessonSandbox) throws(EngineError)
    -> Verdict
  {
    try result(of: attempt, leaving: stage).verdict
  }

  func result(of attempt: [TypedStatement], leaving stage: LessonSandbox) throws(EngineError)
    -> Result
  {
    var result = Result(hasFailed: attempt.last?.hasFailed == true)
    let problem = try firstProblem(of: attempt, leaving: stage, &result.metCount)
    result.verdict = problem ?? .passed
    try stage.console.workbench.budget.checkLimits()
    results[attempt.flatMap(\.input.lines)] = result
    return result
  }

  /// Judges entries as if the exercise had begun with them.
  func replay(_ entries: [TypedEntry]) throws(EngineError) -> Result {
    // A refused entry has no statements so far, but may run in the replay.
    let lines = entries.flatMap(\.statements).flatMap(\.input.lines)
    if !entries.contains(where: \.isRefused), let known = results[lines] { return known }
    let copy = try start.copied()
    let typed = entries.flatMap { copy.enter($0.inputs).statements }
    return try result(of: typed, leaving: copy)
  }

  private func firstProblem(
    of attempt: [TypedStatement], leaving stage: LessonSandbox, _ metCount: inout Int
  )
    throws(EngineError) -> Verdict?
  {
    let kept = attempt.withoutUndone
    if let verdict = prohibition(in: kept) { return verdict }
    if exercise.isQuiet, kept.contains(where: \.restoresEarlierState) {
      return .failed("An incident cannot be undone. Fix the system as it is now. \(Self.retry)")
    }
    let open = stage.openTransactions
    let allowedCount = open.isEmpty ? 0 : try solvedState().openTransactions.count
    let hasSurplus = open.count > allowedCount
    if hasSurplus, let label = open.first(where: { !start.openTransactions.contains($0) }) {
      return Self.pending(label)
    }
    if let verdict = missingObservation(in: attempt.withLateOutput) { return verdict }
    let last = exercise.queries.isEmpty ? attempt.lastStatement : attempt.lastQuery?.input
    if let verdict = try queryMismatch(of: attempt, on: stage) { return verdict }
    for group in exercise.checkGroups {
      let failure = try failure(of: group, on: stage.copied(), last: last)
      metCount += failure?.index ?? group.count
      if let failure { return failure.verdict }
    }
    if hasSurplus, let label = open.first { return Self.pending(label) }
    return try brokenSchedule(of: kept)
  }

  /// The sandbox's state after the solution. Nothing runs on it.
  func solvedState() throws(EngineError) -> LessonSandbox {
    if let solved { return solved }
    let state = try start.copied()
    _ = state.run(exercise.solution)
    solved = state
    return state
  }

  private static func pending(_ label: String) -> Verdict {
    .pending("The transaction in `\(label)` is still open. Your answer is checked when it ends.")
  }

  // MARK: - The learner's own statements

  func prohibition(in attempt: [TypedStatement]) -> Verdict? {
    // Queries have no side effects, so earlier attempts do not count against a query exercise.
    let isQuery = !exercise.queries.isEmpty
    for typed in (isQuery ? attempt.suffix(1) : attempt[...]) where !typed.hasFailed {
      let found = exercise.prohibitions.first { $0.statement.matches(typed.input.text) }
      guard let reply = found?.reply else { continue }
      return .failed(isQuery || reply.contains("`reset`") ? reply : "\(reply) \(Self.retry)")
    }
    return nil
  }

  static let retry = "Type `reset` to try again."

  private func missingObservation(in attempt: [TypedStatement]) -> Verdict? {
    let missing = exercise.observations.first { observation in
      !attempt.contains { typed in
        let line = "\(typed.input.address?.label ?? "")> \(typed.input.text.collapsingWhitespace)"
        return observation.statement?.matches(line) != false
          && observation.tests.allSatisfy {
            $0.passes(typed.output, initial: nil, inAnyOrder: false)
          }
      }
    }
    guard let missing else { return nil }
    let expected = missing.want.map { "Expected: \($0) " } ?? ""
    return .unmet("\(expected)None of your statements has had that result so far.")
  }

  // MARK: - Checks

  /// Runs checks on a copy that the caller has made.
  /// - Returns: the first failure, or nil.
  func failure(of checks: [Exercise.Check], on copy: LessonSandbox, last: Input?)
    throws(EngineError) -> (index: Int, verdict: Verdict)?
  {
    for (index, var check) in checks.enumerated() {
      check.input = check.input.substituting(last: last)
      let (answer, statements) = copy.type(check.input)
      let initial = try check.tests.contains(.unchanged) ? initialOutput(of: checks)[index] : nil
      guard check.accepts(answer, initial: initial?.lines) else {
        let error = statements.compactMap(\.error).first
        return (
          index, .mismatch(check, found: answer.lines, error: error, showsValues: !exercise.isQuiet)
        )
      }
    }
    return nil
  }

  private func initialOutput(of checks: [Exercise.Check]) throws(EngineError)
    -> [LessonSandbox.StatementOutput]
  {
    let line = checks.first?.input.line ?? 0
    if let known = initialOutputs[line] { return known }
    let copy = try start.copied()
    let answers = checks.map { copy.run($0.input) }
    initialOutputs[line] = answers
    return answers
  }
}

extension Exercise.Check {
  /// - Parameter initial: the output when the exercise began.
  func accepts(_ answer: LessonSandbox.StatementOutput, initial: [String]?) -> Bool {
    input.isAsMarked(answer)
      && tests.allSatisfy {
        $0.passes(answer.lines, initial: initial, inAnyOrder: input.hasAnyOrder)
      }
  }
}

extension Input {
  /// Replaces `$last` with the learner's last statement.
  func substituting(last: Input?) -> Input {
    guard let last, text.contains("$last") else { return self }
    var input = self
    let bare = last.text.trimmingSuffix { $0 == ";" || $0.isWhitespace }
    input.isRestricted = last.isRestricted
    input.text = text.replacing("$last", with: bare)
    return input
  }
}
