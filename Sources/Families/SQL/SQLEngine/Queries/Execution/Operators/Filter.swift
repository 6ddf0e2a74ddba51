import EngineAPI

/// Passes on the rows that satisfy a condition.
struct Filter: RowOperator {
  let input: PlanNode
  let condition: any Evaluator
  /// How to step through rows when the parent may not consume them all, or nil to process whole
  /// batches.
  var batchingMode: RowwiseRun.BatchingMode?

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    input.source(ofColumnAt: columnIndex)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let input = try input.open(context)
    guard let batchingMode else {
      return BatchStream { () throws(EngineError) in
        while let batch = try input.next() {
          if let result = try passing(batch, context) { return result }
        }
        return nil
      }
    }
    let run = RowwiseRun(input, batchingMode) { (batch) throws(EngineError) in
      try passing(batch, context)
    }
    return BatchStream { () throws(EngineError) in try run.next() }
  }

  /// - Returns: nil if no row satisfies the condition.
  private func passing(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> Batch? {
    try context.checkInterrupt()
    let rows = try condition.trueRows(batch, context)
    context.work.filtered += batch.count - rows.count
    if rows.count == batch.count { return batch }
    return rows.isEmpty ? nil : batch.gathering(rows)
  }

  var canPush: Bool { input.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try input.push(context) { (row) throws(EngineError) in
      if try condition.isTrue(row, context) { return try take(row) }
      context.work.filtered += 1
      return true
    }
  }
}
