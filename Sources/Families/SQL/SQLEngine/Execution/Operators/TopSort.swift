import EngineAPI

/// ORDER BY under LIMIT: just the first rows are kept.
///
/// Memory: twice the rows that are wanted, or a few thousand.
struct TopSort: PlanOperator {
  /// So many rows are collected before it is looked which of them are the first.
  private static let collectedCountMin = 4096

  let input: PlanNode
  let order: CompiledOrder
  let limit: CompiledLimit

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let (skipped, count) = try limit.amounts(context)
    let wanted = count.map { $0 + skipped }
    let stream = try input.open(context)
    var rows = Batch.empty(columnCount: input.outputs.count)
    while let batch = try stream.next() {
      try context.checkInterrupt()
      rows.append(batch)
      guard let wanted, rows.count > max(2 * wanted, Self.collectedCountMin) else { continue }
      let first = try order.places(of: rows, context).prefix(wanted)
      // In the order in which they came, so that equal rows stay as they were.
      rows = rows.gathering(first.sorted())
    }
    let places = try order.places(of: rows, context)
    context.meter?.note(memorySizeBytes: rows.sizeBytes + 32 * rows.count)
    return .over(rows, at: wanted.map { Array(places.prefix($0)) } ?? places)
  }
}
