import EngineAPI

/// Compiles the ORDER BY, SKIP, LIMIT and WHERE of a WITH or a RETURN.
extension QueryCompiler {
  func tail(
    _ projection: Projection, in scope: Scope, keeping slots: [Int],
    _ replace: (Expression) -> Expression?
  ) throws(EngineError) -> [Stage] {
    var stages: [Stage] = []
    let skip = try rowNumber(projection.skip, "SKIP")
    let limit = try rowNumber(projection.limit, "LIMIT")
    var kept = slots
    let condition = try projection.condition.map { (condition) throws(EngineError) in
      // A name that the clause redefines refers to its new value.
      let redefined = Set(projection.items.filter(\.redefinesName).map(\.name))
      let condition = condition.replacing { part in
        guard let column = replace(part) else { return nil }
        return part.hasAggregate || part.freeVariables.isDisjoint(with: redefined) ? column : nil
      }
      kept += condition.freeVariables.sorted().compactMap { scope[$0]?.slot }
        .filter { !kept.contains($0) }
      return try filter(condition, in: scope)
    }
    if !projection.order.isEmpty {
      let keys = try projection.order.map { (item) throws(EngineError) in
        let expression = item.expression.replacing { part in
          // In `WITH a AS b, b AS a ORDER BY a`, `a` refers to the projected column.
          if case .variable(let name) = part.kind,
            projection.items.contains(where: { $0.name == name })
          {
            return part
          }
          return replace(part)
        }
        if expression.hasAggregate {
          throw .syntax(
            "Invalid use of aggregating function in this context", at: item.expression.span)
        }
        return SortKey(
          evaluate: try compile(expression, in: scope).evaluate, isDescending: item.isDescending)
      }
      stages += sorting(keys, keeping: kept, projection, skip: skip, limit: limit)
    } else {
      stages += paging("Skip", projection.skip, skip)
      stages += paging("Limit", projection.limit, limit)
    }
    if let condition, let written = projection.condition {
      addLine("Filter", sourceText(of: written.span), estimatedRows * written.selectivity)
      stages += metered([
        rowStage { (frame, next) throws(EngineError) in
          try condition(frame) ? try next(frame) : true
        }
      ])
    }
    return stages
  }

  private func paging(_ operation: String, _ written: Expression?, _ count: RowNumber?) -> [Stage] {
    guard let written else { return [] }
    let isSkip = operation == "Skip"
    return line(
      operation, sourceText(of: written.span),
      rows: isSkip ? estimate(skip: written) : estimate(limit: written),
      [Self.pagination(skip: isSkip ? count : nil, limit: isSkip ? nil : count)])
  }

  /// `Sort`, or `Top` if a LIMIT lets it keep only the first rows, and then `Skip`.
  private func sorting(
    _ keys: [SortKey], keeping slots: [Int], _ projection: Projection, skip: RowNumber?,
    limit: RowNumber?
  ) -> [Stage] {
    var details = projection.order.map {
      sourceText(of: $0.expression.span) + ($0.isDescending ? " DESC" : " ASC")
    }.joined(separator: ", ")
    var rows = estimatedRows
    if let count = projection.limit {
      let counts = [projection.skip, count].compactMap { $0.map { sourceText(of: $0.span) } }
      details += " LIMIT " + counts.joined(separator: " + ")
      rows += estimate(skip: projection.skip, limit: count) - estimate(skip: projection.skip)
    }
    // The sort skips rows itself, except in a profile, which counts the rows that reach `Skip`.
    var stage = Sorting.stage(keys, keeping: slots, skip: skip, limit: limit)
    if isProfiling, let skip {
      let total: RowNumber = { (frame) throws(EngineError) in
        let (skipped, kept) = (try skip(frame), try limit?(frame) ?? .max)
        return skipped + min(kept, .max - skipped)
      }
      stage = Sorting.stage(keys, keeping: slots, skip: nil, limit: total)
    }
    let sorted = line(limit == nil ? "Sort" : "Top", details, rows: rows, [stage])
    let skipping = paging("Skip", projection.skip, skip)
    return isProfiling ? sorted + skipping : sorted
  }

  /// Compiles the row count of SKIP or LIMIT, which must not depend on any variable.
  func rowNumber(
    _ expression: Expression?, _ word: String, _ expected: String = "a non-negative",
    isValid: @escaping (Int64) -> Bool = { $0 >= 0 }
  ) throws(EngineError) -> RowNumber? {
    guard let expression else { return nil }
    guard expression.freeVariables.isEmpty else {
      throw .syntax("It is not allowed to refer to variables in \(word)", at: expression.span)
    }
    let message = "Invalid input for \(word): expected \(expected) integer"
    if case .integer(let number) = expression.kind, !isValid(number) {
      throw .syntax(message, at: expression.span)
    }
    let compiled = try compile(expression, in: Scope())
    guard compiled.type.mayBe(.integer) else { throw .syntax(message, at: expression.span) }
    return { (frame) throws(EngineError) in
      guard case .integer(let number) = try compiled.evaluate(frame), isValid(number) else {
        throw .syntax(message, at: expression.span)
      }
      return Int(clamping: number)
    }
  }

  typealias RowNumber = (Frame) throws(EngineError) -> Int

  static func pagination(skip: RowNumber?, limit: RowNumber?) -> Stage {
    { next in
      var bounds: (skip: Int, limit: Int)?
      var count = 0
      return Flow(
        push: { (frame) throws(EngineError) in
          if bounds == nil { bounds = (try skip?(frame) ?? 0, try limit?(frame) ?? .max) }
          guard let (skip, limit) = bounds else { return false }
          count += 1
          if count <= skip { return true }
          guard count - skip <= limit else { return false }
          guard try next.push(frame) else { return false }
          return count - skip < limit
        },
        finish: { (frame) throws(EngineError) in
          // Report an invalid SKIP or LIMIT even if there are no rows.
          if bounds == nil { _ = (try skip?(frame), try limit?(frame)) }
          try next.finish(frame)
        })
    }
  }
}
