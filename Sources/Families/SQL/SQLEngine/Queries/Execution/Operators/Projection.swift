import EngineAPI

/// Computes the output columns from each input row and discards the input columns.
struct Projection: RowOperator {
  let input: PlanNode
  let items: [any Evaluator]
  /// How to step through rows when the parent may not consume them all or each must finish before
  /// the next starts. Nil processes whole batches.
  var batchingMode: RowwiseRun.BatchingMode?
  /// Whether the output rows are the input rows.
  var onlyRenames = false
  /// For each item that is a plain column, its position in the input.
  let positions: [Int?]

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    input.source(of: items[columnIndex])
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let input = try input.open(context)
    if onlyRenames { return input }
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

  var canPush: Bool { input.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    guard !onlyRenames else { return try input.push(context, to: take) }
    var output = [SQLValue](repeating: .null, count: items.count)
    try input.push(context) { (row) throws(EngineError) in
      for index in items.indices {
        output[index] =
          if let column = positions[index] { row[column] } else {
            try items[index].value(row, context)
          }
      }
      return try take(output)
    }
  }
}

extension Batch {
  /// Evaluates `items` on this batch, producing one column per expression.
  func computing(_ items: [any Evaluator], _ context: ExecutionContext) throws(EngineError) -> Batch
  {
    let columns = try items.evaluate(self, context)
    return Batch(columns: columns, count: count)
  }
}
