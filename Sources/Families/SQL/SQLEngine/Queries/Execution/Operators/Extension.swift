import EngineAPI

/// Appends computed columns to the input columns.
struct Extension: PlanOperator {
  let input: PlanNode
  let items: [any Evaluator]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let input = try input.open(context)
    return BatchStream { () throws(EngineError) in
      guard var batch = try input.next() else { return nil }
      batch.columns += try batch.computing(items, context).columns
      return batch
    }
  }
}
