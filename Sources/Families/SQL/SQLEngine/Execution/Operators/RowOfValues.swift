import EngineAPI

/// One row of single values, each with a plan of its own; NULL where that gives no row.
struct RowOfValues: PlanOperator {
  let inputs: [PlanNode]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var row: [SQLValue] = []
    for input in inputs {
      let found = try input.open(context).collect(columnCount: 1, context.budget)
      row.append(found.count > 0 ? found.columns[0][0] : .null)
    }
    return .over(Batch(row: row))
  }
}
