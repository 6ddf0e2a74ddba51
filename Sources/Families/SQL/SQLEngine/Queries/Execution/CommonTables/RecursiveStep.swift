import EngineAPI

/// A row-at-a-time evaluator for a recursive term that computes each row from one previous row.
/// Most such recursions yield only a few rows per iteration.
///
///     WITH RECURSIVE g(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM g WHERE n < 1000000) …
struct RecursiveStep {
  /// Above this many rows per iteration, batch execution is faster.
  static let rowCountMax = 8

  private let condition: (any Evaluator)?
  private let items: [any Evaluator]
  private let types: [TypeID]

  /// - Returns: nil if the recursive term does not have this simple form.
  init?(_ table: CommonTable, _ recursion: CommonTable.Recursion, _ planner: Planner)
    throws(EngineError)
  {
    guard !recursion.isDistinct, case .project(let input, let computed) = recursion.step else {
      return nil
    }
    var source = input
    var filter: BoundExpression?
    if case .filter(let below, let condition) = input {
      source = below
      filter = condition
    }
    guard case .commonTable(table.index, let columns) = source, filter?.hasSubquery != true,
      !computed.contains(where: \.expression.hasSubquery)
    else { return nil }
    let compiler = ExpressionCompiler(columns, planner)
    condition = try compiler.compile(ifAny: filter)
    var items: [any Evaluator] = []
    var types: [TypeID] = []
    for id in recursion.columns {
      guard let item = computed.first(where: { $0.id == id }) else { return nil }
      items.append(try compiler.compile(item.expression))
      types.append(item.expression.type.id)
    }
    self.items = items
    self.types = types
  }

  /// Computes the next iteration's rows.
  func rows(after rows: [[SQLValue]], _ context: ExecutionContext) throws(EngineError)
    -> [[SQLValue]]
  {
    var next: [[SQLValue]] = []
    next.reserveCapacity(rows.count)
    for row in rows where try condition?.isTrue(row, context) != false {
      next.append(try items.values(row, context))
    }
    return next
  }

  /// Streams all rows of the recursion, starting with `first`. Batches roughly double in size,
  /// which limits the extra rows computed under a LIMIT.
  func stream(_ first: Batch, _ context: ExecutionContext) -> BatchStream {
    var current = (0..<first.count).map { first.row($0) }
    var wanted = 1
    return BatchStream { () throws(EngineError) in
      try context.checkInterrupt()
      guard !current.isEmpty else { return nil }
      var columns = types.map { ColumnVector(emptyFor: $0) }
      var count = 0
      repeat {
        for row in current {
          for (column, value) in row.enumerated() { columns[column].append(value) }
        }
        count += current.count
        current = try rows(after: current, context)
      } while !current.isEmpty && count < wanted
      wanted = min(wanted + count, ColumnVector.batchRowCountMax)
      return Batch(columns: columns, count: count)
    }
  }
}
