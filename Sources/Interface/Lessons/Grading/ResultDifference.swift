import EngineAPI

/// How the result of an answer differs from the expected one.
struct ResultDifference {
  enum Kind { case columns, values, order }

  let kind: Kind
  private let problem: String
  /// With the columns in the expected order.
  let found: QueryResult
  let expected: QueryResult

  /// Nil if the results are the same for this exercise.
  init?(_ result: QueryResult, from expected: QueryResult, in query: Exercise.Query) {
    let aligned = result.aligned(to: expected)
    (found, self.expected) = (query.hasOrderedColumns ? result : aligned, expected)
    let (missing, extra) = (
      expected.rows.surplus(over: found.rows), found.rows.surplus(over: expected.rows)
    )
    if !missing.isEmpty || !extra.isEmpty {
      let counts = (found: found.columnCount, wanted: expected.columnCount)
      if counts.found != counts.wanted,
        min(counts.found, counts.wanted) > 0 || !(found.rows.isEmpty || expected.rows.isEmpty)
      {
        kind = .columns
        problem =
          "returns \(counted(counts.found, "column")), but the task asks for \(counts.wanted)"
      } else if aligned.rows.count == expected.rows.count,
        aligned.rows.surplus(over: expected.rows).isEmpty
      {
        (kind, problem) = (.columns, "has the right columns in the wrong order")
      } else {
        (kind, problem) = (.values, Self.summary(of: found, expected, missing, extra))
      }
    } else if query.isOrdered, found.rows != expected.rows {
      kind = .order
      problem =
        "gives the right rows in "
        + (found.rows == expected.rows.reversed() ? "reverse order" : "the wrong order")
    } else {
      return nil
    }
  }

  private static func summary(
    of found: QueryResult, _ expected: QueryResult, _ missing: [QueryResult.Row],
    _ extra: [QueryResult.Row]
  ) -> String {
    if found.rows.isEmpty { return "returns no rows" }
    if extra.isEmpty { return "lacks \(counted(missing.count, "row"))" }
    if missing.isEmpty {
      return Set(extra).isSubset(of: expected.rows)
        ? "repeats \(counted(Set(extra).count, "row"))"
        : "returns \(counted(extra.count, "row")) too many"
    }
    guard found.rows.count == expected.rows.count else {
      return "returns \(counted(found.rows.count, "row")) instead of \(expected.rows.count)"
    }
    return "returns different values"
  }

  /// The predicate of one sentence, such as `lacks 2 rows`.
  /// - Parameter statement: only the names in it are shown, since others can be hidden data.
  func summary(for statement: String) -> String {
    guard kind == .values, found.rows.count == expected.rows.count, found.names.count > 1 else {
      return problem
    }
    let wrong = found.names.indices.filter {
      !found.column($0).surplus(over: expected.column($0)).isEmpty
    }
    guard wrong.count == 1 else { return problem }
    let name = found.names[wrong[0]]
    let isNamed = name.wholeMatch(of: /[\w. ]{1,40}/) != nil && statement.contains(name)
    return "has wrong values in \(isNamed ? "the column `\(name)`" : "one column")"
  }

  var extraLines: [String] {
    Verdict.excerpt(found.rows.surplus(over: expected.rows).map { "extra:   \($0.text)" })
  }

  var lines: [String] {
    guard kind != .order else {
      return Verdict.excerpt(["expected order:"] + expected.rows.map(\.text))
    }
    let missing = expected.rows.surplus(over: found.rows).map { "missing: \($0.text)" }
    return Verdict.excerpt(missing) + extraLines
  }
}
