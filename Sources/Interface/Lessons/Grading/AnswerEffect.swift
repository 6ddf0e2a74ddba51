import EngineAPI

/// What an answer has done, by which a known one is recognized in other words.
struct AnswerEffect {
  /// The output of the first group of checks. Running every group would be too slow.
  private var checks: [[String]] = []
  private var results: [QueryResult?] = []
  /// The kind and the output of each statement that has changed something, and of the last one.
  private var steps: [[String]]

  init(of answer: [TypedStatement], leaving stage: LessonSandbox, _ judge: Judge)
    throws(EngineError)
  {
    let (kept, last) = (answer.withoutUndone, answer.lastStatement)
    steps = (kept.dropLast().filter { !$0.isIdle } + kept.suffix(1)).map { typed in
      typed.input.isCommand
        ? [typed.input.canonicalText] : [typed.input.verb] + typed.output.resultRows
    }
    if let group = judge.exercise.checkGroups.first {
      let copy = try stage.copied()
      checks = group.map { check in
        let output = copy.run(check.input.substituting(last: last))
        // Such output repeats the learner's own words.
        guard check.input.text.contains("$last") else { return output.lines }
        return ["\(check.accepts(output, initial: nil))"]
      }
    }
    if let last { results = try judge.results(of: last, on: stage) }
  }

  /// Whether the checks and the queries cannot distinguish the two.
  func hasState(of other: AnswerEffect, in exercise: Exercise) -> Bool {
    guard checks == other.checks, results.count == other.results.count else { return false }
    return results.indices.allSatisfy { index in
      guard let own = results[index], let theirs = other.results[index] else {
        return results[index] == nil && other.results[index] == nil && hasSteps(of: other)
      }
      // Many unrelated statements return nothing.
      if own.rows.isEmpty, steps.last?.first != other.steps.last?.first { return false }
      return ResultDifference(own, from: theirs, in: exercise.queries[index / 2]) == nil
    }
  }

  var stepCount: Int { steps.count }

  func hasSteps(of other: AnswerEffect) -> Bool { steps == other.steps }
}
