import EngineAPI

/// Reads its whole input and returns it sorted.
struct Sort: PlanOperator {
  let input: PlanNode
  let order: CompiledOrder

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let rows = try input.collect(context)
    let sortedIndexes = try order.sortedIndexes(of: rows, context)
    context.meter?.record(memorySizeBytes: rows.sizeBytes + 32 * rows.count)
    return .over(rows, at: sortedIndexes)
  }
}
