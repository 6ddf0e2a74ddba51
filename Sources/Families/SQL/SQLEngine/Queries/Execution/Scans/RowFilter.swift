import EngineAPI

/// A scan's filter conditions, and the number of columns to keep after filtering.
struct RowFilter {
  let condition: NarrowEvaluator?
  private let keptCount: Int

  init(_ reading: TableReading, _ conditions: [BoundExpression], _ planner: Planner)
    throws(EngineError)
  {
    let compiler = ExpressionCompiler(reading.outputs.map(\.id), planner)
    var named: Set<ColumnID> = []
    for condition in conditions { condition.collectDeep(into: &named) }
    let columnIndexes = reading.outputs.indices.filter { named.contains(reading.outputs[$0].id) }
    condition = try compiler.compile(
      ifAny: BoundExpression.conjunction(planner.inCheapestOrder(conditions))
    ).map { NarrowEvaluator($0, columns: columnIndexes) }
    keptCount = reading.keptCount
  }

  /// - Returns: nil if no row passes the filter.
  func apply(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> Batch? {
    let rows = try rows(of: batch, among: nil, context)
    context.meter?.limitedScan?.postponeRemovals(besides: rows, of: batch.count)
    return rows?.count ?? batch.count > 0 ? batch.gathering(rows, firstColumns: keptCount) : nil
  }

  /// Filters the rows that an index found, and reports those that pass to an open view.
  func apply(
    _ batch: Batch, of versions: @autoclosure () -> [Int], in heap: Heap,
    _ context: ExecutionContext
  ) throws(EngineError) -> Batch? {
    let rows = try rows(of: batch, among: nil, context)
    context.meter?.limitedScan?.postponeRemovals(besides: rows, of: batch.count)
    heap.recorder?.noteReads(versions(), at: rows, in: heap)
    return rows?.count ?? batch.count > 0 ? batch.gathering(rows, firstColumns: keptCount) : nil
  }

  /// Returns the given rows that satisfy the conditions. In both the argument and the result, nil
  /// means all rows.
  func rows(of batch: Batch, among rows: [Int]?, _ context: ExecutionContext) throws(EngineError)
    -> [Int]?
  {
    guard let condition, rows?.isEmpty != true else { return rows }
    let passing =
      if let rows {
        try condition.trueRows(batch, among: rows, context)
      } else {
        try condition.evaluator.trueRows(batch, context)
      }
    context.work.filtered += (rows?.count ?? batch.count) - passing.count
    return passing.count == batch.count ? nil : passing
  }
}
