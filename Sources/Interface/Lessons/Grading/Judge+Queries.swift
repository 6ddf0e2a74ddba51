import EngineAPI

/// Query exercises: the learner's rows against the solution's, on visible and on hidden data.
extension Judge {
  func queryMismatch(of attempt: [TypedStatement], on stage: LessonSandbox) throws(EngineError)
    -> Verdict?
  {
    guard !exercise.queries.isEmpty else { return nil }
    let noQuery = Verdict.unmet("This exercise is answered with a query.")
    guard let typed = attempt.last(where: { !$0.input.isCommand }) else { return noQuery }
    for (index, query) in exercise.queries.enumerated() {
      let copy = try stage.copied()
      for isHidden in [false, true] where !isHidden || !query.hiddenData.isEmpty {
        if isHidden { for input in query.hiddenData { _ = copy.run(input) } }
        let answer = copy.run(typed.input)
        let dataSetText = isHidden ? "on a second, hidden data set" : "on the lesson's data"
        guard !answer.hasFailed else {
          // Only a change, such as an insert, fails when it runs again.
          if !isHidden, !typed.hasFailed { return noQuery }
          return .unmet(
            "Your statement fails \(dataSetText).",
            evidence: isHidden ? Verdict.excerpt(answer.lines) : [])
        }
        let expected = try solutionOutput(query: index, isHidden: isHidden)
        let (rows, expectedRows) = (query.rows(answer.lines), query.rows(expected))
        guard let (problem, evidence) = query.difference(rows, from: expectedRows) else { continue }
        if rows.sorted() == expectedRows.sorted(), let count = expected.columnCount,
          try differsOnlyInTies(rows, columnCount: count, query, isHidden: isHidden)
        {
          continue
        }
        if let found = answer.lines.columnCount, let count = expected.columnCount, found != count {
          return .unmet(
            "Your statement returns \(counted(found, "column")), but the task asks for \(count).",
            details: evidence)
        }
        let want = isHidden ? query.want.map { " Expected: \($0)" } ?? "" : ""
        let reason = "Your statement \(problem) \(dataSetText).\(want)"
        if isHidden { return .failed(reason, evidence: evidence) }
        // Without hidden data, a learner could pass by typing the missing rows as constants.
        let isSecret = exercise.queries.allSatisfy(\.hiddenData.isEmpty)
        return .unmet(
          reason, evidence: evidence.filter { !isSecret || $0.hasPrefix("extra:") },
          details: evidence)
      }
    }
    return nil
  }

  private func differsOnlyInTies(
    _ rows: [String], columnCount: Int, _ query: Exercise.Query, isHidden: Bool
  ) throws(EngineError) -> Bool {
    guard let solution = exercise.solution.inputs.last(where: { !$0.isCommand }) else {
      return false
    }
    let copy = try solvedState().copied()
    if isHidden { for input in query.hiddenData { _ = copy.run(input) } }
    let results = [false, true].compactMap { descending -> [String]? in
      guard
        let text = RowTies.breakingTies(
          in: solution.text, columnCount: columnCount, descending: descending)
      else { return nil }
      var input = solution
      input.text = text
      let result = copy.run(input)
      return result.hasFailed ? nil : query.rows(result.lines)
    }
    return results.count == 2
      && RowTies.isInOrder(rows, ascending: results[0], descending: results[1])
  }

  private func solutionOutput(query index: Int, isHidden: Bool) throws(EngineError) -> [String] {
    let key = 2 * index + (isHidden ? 1 : 0)
    if let known = expectedOutputs[key] { return known }
    guard let statement = exercise.solution.inputs.last(where: { !$0.isCommand }) else { return [] }
    let copy = try solvedState().copied()
    expectedOutputs[2 * index] = copy.run(statement).lines
    for input in exercise.queries[index].hiddenData { _ = copy.run(input) }
    expectedOutputs[2 * index + 1] = copy.run(statement).lines
    return expectedOutputs[key] ?? []
  }
}

extension [String] {
  /// The number of columns, if these lines of output are a table.
  fileprivate var columnCount: Int? {
    first { $0.hasPrefix("--") && $0.allSatisfy("-+".contains) }.map { $0.count { $0 == "+" } + 1 }
  }
}

extension Exercise.Query {
  /// The rows to compare, normalized to ignore row positions and numeric scale.
  fileprivate func rows(_ output: [String]) -> [String] {
    output.resultRows.filter { only?.matches($0) != false }.map { row in
      let words = row.trimmingSuffix { $0 == "," }.split(separator: " ")
      let isIndex = { (word: Substring) in word.hasSuffix(")") && Int(word.dropLast()) != nil }
      return words.drop(while: isIndex).map { word in
        guard word.contains("."), !word.contains(where: \.isLetter), Double(word) != nil else {
          return String(word)
        }
        return String(word.trimmingSuffix { $0 == "0" }.trimmingSuffix { $0 == "." })
      }.joined(separator: " ")
    }
  }

  fileprivate func difference(_ rows: [String], from expected: [String])
    -> (problem: String, evidence: [String])?
  {
    func surplus(of rows: [String], over others: [String]) -> [String] {
      var counts = Dictionary(others.map { ($0, 1) }, uniquingKeysWith: +)
      return rows.filter { row in
        counts[row, default: 0] -= 1
        return counts[row, default: 0] < 0
      }
    }
    let missing = surplus(of: expected, over: rows).map { "missing: \($0)" }
    let extra = surplus(of: rows, over: expected).map { "extra:   \($0)" }
    if !missing.isEmpty || !extra.isEmpty {
      return ("gives a different result", Verdict.excerpt(missing) + Verdict.excerpt(extra))
    }
    guard isOrdered, rows != expected else { return nil }
    return (
      "gives the right rows in the wrong order", Verdict.excerpt(["expected order:"] + expected)
    )
  }
}
