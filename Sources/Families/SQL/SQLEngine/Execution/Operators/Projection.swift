import EngineAPI

/// Computes the output columns from each input row and discards the input columns.
struct Projection: PlanOperator {
  let input: PlanNode
  let items: [any Evaluator]
  /// How to step through rows when the parent may not consume them all or each must finish before
  /// the next starts. Nil processes whole batches.
  var batchingMode: RowwiseRun.BatchingMode?

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    input.source(of: items[columnIndex])
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let input = try input.open(context)
    guard let batchingMode else {
      return BatchStream { () throws(EngineError) in
        guard let batch = try input.next() else { return nil }
        return try batch.computing(items, context)
      }
    }
    let run = RowwiseRun(input, batchingMode) { (batch) throws(EngineError) in
      try batch.computing(items, context)
    }
    return BatchStream { () throws(EngineError) in try run.next() }
  }
}

extension Batch {
  /// Evaluates `items` on this batch, producing one column per expression.
  func computing(_ items: [any Evaluator], _ context: ExecutionContext) throws(EngineError) -> Batch
  {
    var columns: [ColumnVector] = []
    columns.reserveCapacity(items.count)
    for item in items { columns.append(try item.evaluate(self, context)) }
    return Batch(columns: columns, count: count)
  }
}
