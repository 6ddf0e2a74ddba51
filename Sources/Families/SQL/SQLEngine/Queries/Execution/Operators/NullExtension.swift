import EngineAPI

/// Appends NULL columns to the input columns.
struct NullExtension: PlanOperator {
  let input: PlanNode
  let columnCount: Int

  func source(ofColumnAt position: Int) -> JoinRuntimeFilter.Source? {
    position < input.outputs.count ? input.source(ofColumnAt: position) : nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let input = try input.open(context)
    return BatchStream { () throws(EngineError) in
      guard var batch = try input.next() else { return nil }
      batch.columns += repeatElement(ColumnVector(nullCount: batch.count), count: columnCount)
      return batch
    }
  }
}
