import EngineAPI

/// Top-N sort for ORDER BY with LIMIT, which keeps only the first rows in memory.
///
/// Memory: twice the requested number of rows, or a few thousand rows if that is more.
struct TopSort: PlanOperator {
  /// The minimum number of rows to buffer before pruning to the top N.
  private static let collectedCountMin = 4096

  let input: PlanNode
  let order: CompiledOrder
  let limit: CompiledLimit

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let (skipped, count) = try limit.offsetAndLimit(context)
    let wanted = count.map { $0 + skipped }
    let stream = try input.open(context)
    var rows = Batch.empty(columnCount: input.outputs.count)
    while let batch = try stream.next() {
      try context.checkInterrupt()
      rows.append(batch)
      guard let wanted, rows.count > max(2 * wanted, Self.collectedCountMin) else { continue }
      let first = try order.sortedIndexes(of: rows, context).prefix(wanted)
      // Keep the survivors in input order so that the sort stays stable.
      rows = rows.gathering(first.sorted())
    }
    let sortedIndexes = try order.sortedIndexes(of: rows, context)
    context.meter?.record(memorySizeBytes: rows.sizeBytes + 32 * rows.count)
    return .over(rows, at: wanted.map { Array(sortedIndexes.prefix($0)) } ?? sortedIndexes)
  }
}
