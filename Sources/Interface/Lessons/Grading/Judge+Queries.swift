import EngineAPI
import Shell
import Workbench

/// Query exercises: the learner's rows against the solution's, on visible and on hidden data.
extension Judge {
  /// The first data set on which a query is wrong.
  private struct Miss {
    let query: Exercise.Query
    let isHidden: Bool
    /// Nil if the query fails.
    let difference: ResultDifference?
    /// A copy with that data.
    let stage: LessonSandbox
  }

  /// The changes of an answer that are tested for whether its query needs them.
  private static let preparationCountMax = 16

  private var solutionQuery: Input? { exercise.solution.inputs.last { !$0.isCommand } }

  /// Without hidden data, a learner could pass by typing the missing rows as constants.
  private var hidesExpectedRows: Bool { exercise.queries.allSatisfy(\.hiddenData.isEmpty) }

  func queryMismatch(of attempt: [TypedStatement], on stage: LessonSandbox) throws(EngineError)
    -> Verdict?
  {
    guard !exercise.queries.isEmpty else { return nil }
    let noQuery = Verdict.unmet("This exercise is answered with a query.")
    guard let typed = attempt.lastQuery, !typed.hasChangedData else { return noQuery }
    guard let miss = try firstMiss(of: attempt, on: stage) else { return nil }
    let dataSetText = miss.isHidden ? "on a second, hidden data set" : "on the lesson's data"
    guard let difference = miss.difference else {
      // Only a change, such as an insert, fails when it runs again.
      if !miss.isHidden, !typed.hasFailed { return noQuery }
      return .unmet(
        "Your statement fails \(dataSetText).",
        evidence: miss.isHidden ? Verdict.excerpt(miss.stage.run(typed.input).lines) : [])
    }
    guard difference.kind != .columns else {
      return .unmet(
        "Your statement \(difference.summary(for: typed.input.text)).", details: difference.lines)
    }
    let want = miss.isHidden ? miss.query.want.map { " Expected: \($0)" } ?? "" : ""
    let reason =
      "Your statement \(difference.summary(for: typed.input.text)) \(dataSetText).\(want)"
    if miss.isHidden { return .failed(reason, evidence: difference.lines) }
    return .unmet(
      reason, evidence: hidesExpectedRows ? difference.extraLines : difference.lines,
      details: difference.lines)
  }

  /// Evidence for a learner, which is too slow to find for every verdict.
  /// - Returns: nil if there is none that is better than the verdict's own.
  func counterexample(to attempt: [TypedStatement], on stage: LessonSandbox) throws(EngineError)
    -> [String]?
  {
    guard !hidesExpectedRows, let solution = solutionQuery, let answer = attempt.lastQuery?.input,
      let miss = try firstMiss(of: attempt, on: stage), let difference = miss.difference,
      difference.kind != .columns
    else { return nil }
    // The solution must give the same result here, where its earlier statements have not run.
    // Rows alone would not explain the effect of a fault.
    let workbench = miss.stage.console.workbench
    let mayHaveFault =
      miss.isHidden && miss.query.hiddenData.contains(where: \.isCommand)
      && workbench.engines.isReplicated(workbench.current.familyIndex)
    if !mayHaveFault,
      miss.stage.result(of: solution, in: miss.query)?.rows == difference.expected.rows,
      let found = try Counterexample(for: answer, against: solution, in: miss.query, on: miss.stage)
    {
      return found.lines
    }
    guard miss.isHidden else { return nil }
    let data = Verdict.excerpt(miss.query.hiddenData.flatMap(\.lines))
    return ["The hidden data:"] + data.map { "  \($0)" } + difference.lines
  }

  /// A statement's result on each data set; nil where it fails.
  func results(of input: Input, on stage: LessonSandbox) throws(EngineError) -> [QueryResult?] {
    var results: [QueryResult?] = []
    for query in exercise.queries {
      let copy = try stage.copied()
      results.append(copy.result(of: input, in: query))
      for hidden in query.hiddenData { _ = copy.run(hidden) }
      results.append(
        query.hiddenData.isEmpty ? results.last ?? nil : copy.result(of: input, in: query))
    }
    return results
  }

  /// The statements that prepare an answer's query, such as a view or a variable. They run after
  /// the hidden data, which a trial insert could otherwise collide with.
  /// - Returns: nil if the query is judged on the learner's own state.
  private func preparation(in attempt: [TypedStatement], for answer: Input) throws(EngineError)
    -> [Input]?
  {
    var kept = attempt.withoutUndone.filter { !$0.isIdle && !$0.hasFailed && $0.input != answer }
    guard !kept.isEmpty, exercise.solution.inputs.count(where: { !$0.hasNoEffect }) == 1 else {
      return nil
    }
    func runs(after statements: [TypedStatement]) throws(EngineError) -> Bool {
      let copy = try start.copied()
      for typed in statements { _ = copy.run(typed.input) }
      return !copy.run(answer).hasFailed
    }
    let settings = kept.filter { !$0.hasChangedData }
    if try runs(after: settings) { return settings.map(\.input) }
    for index in kept.indices.reversed().prefix(Self.preparationCountMax)
    where kept[index].hasChangedData {
      let change = kept.remove(at: index)
      if try !runs(after: kept) { kept.insert(change, at: index) }
    }
    return kept.map(\.input)
  }

  private func firstMiss(of attempt: [TypedStatement], on stage: LessonSandbox) throws(EngineError)
    -> Miss?
  {
    guard let answer = attempt.lastQuery?.input else { return nil }
    if expectedResults == nil, let solutionQuery {
      expectedResults = try results(of: solutionQuery, on: solvedState())
    }
    let preparation = try preparation(in: attempt, for: answer)
    for (index, query) in exercise.queries.enumerated() {
      var copy = try (preparation == nil ? stage : start).copied()
      for isHidden in [false, true] where !isHidden || !query.hiddenData.isEmpty {
        if isHidden, preparation != nil { copy = try start.copied() }
        for input in (isHidden ? query.hiddenData : []) + (preparation ?? []) {
          _ = copy.run(input)
        }
        guard let result = copy.result(of: answer, in: query) else {
          return Miss(query: query, isHidden: isHidden, difference: nil, stage: copy)
        }
        let expected = expectedResults?[2 * index + (isHidden ? 1 : 0)] ?? QueryResult(lines: [])
        guard let difference = ResultDifference(result, from: expected, in: query) else { continue }
        if difference.kind == .order,
          try differsOnlyInTies(difference.found, query, isHidden: isHidden)
        {
          continue
        }
        return Miss(query: query, isHidden: isHidden, difference: difference, stage: copy)
      }
    }
    return nil
  }

  private func differsOnlyInTies(_ found: QueryResult, _ query: Exercise.Query, isHidden: Bool)
    throws(EngineError) -> Bool
  {
    guard let solution = solutionQuery, !found.names.isEmpty else { return false }
    let copy = try solvedState().copied()
    if isHidden { for input in query.hiddenData { _ = copy.run(input) } }
    let results = [false, true].compactMap { descending -> QueryResult? in
      guard
        let text = RowTies.breakingTies(
          in: solution.text, columnCount: found.columnCount, descending: descending)
      else { return nil }
      var input = solution
      input.text = text
      return copy.result(of: input, in: query)
    }
    return results.count == 2
      && RowTies.isInOrder(found.rows, ascending: results[0].rows, descending: results[1].rows)
  }
}
