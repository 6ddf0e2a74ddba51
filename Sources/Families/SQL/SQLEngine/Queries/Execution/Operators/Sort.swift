import EngineAPI

/// Reads its whole input and returns it sorted.
struct Sort: RowOperator {
  /// Above this many rows, encoding the keys costs less than comparing values.
  private static let comparedCountMax = 32

  let input: PlanNode
  let order: CompiledOrder

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try sorted(input.collect(context), context)
  }

  var canPush: Bool { input.canPush && input.facts.rows <= Double(Self.comparedCountMax) }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    var rows: [[SQLValue]] = []
    try input.push(context) { (row) throws(EngineError) in
      try context.checkInterrupt(atRow: rows.count)
      rows.append(row)
      return true
    }
    guard rows.count <= Self.comparedCountMax, context.meter == nil else {
      return try sorted(Batch(rows: rows, columnCount: input.outputs.count), context).push(to: take)
    }
    let keys = try rows.map { (row) throws(EngineError) in try order.keys.values(row, context) }
    let indexes = rows.indices.sorted { order.order.comparePrefix(keys[$0], keys[$1]) < 0 }
    for index in indexes where try !take(rows[index]) { return }
  }

  private func sorted(_ rows: Batch, _ context: ExecutionContext) throws(EngineError) -> BatchStream
  {
    let sortedIndexes = try order.sortedIndexes(of: rows, context)
    context.meter?.record(memorySizeBytes: rows.sizeBytes + 32 * rows.count)
    return .over(rows, at: sortedIndexes)
  }
}
