import EngineAPI

/// Builds one row from several single-value subplans. A subplan that returns no row yields NULL.
struct RowOfValues: PlanOperator {
  let inputs: [PlanNode]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var row: [SQLValue] = []
    for input in inputs {
      let found = try input.collect(context)
      row.append(found.count > 0 ? found.columns[0][0] : .null)
    }
    return .over(Batch(row: row))
  }
}
