import EngineAPI

/// Evaluates window functions, appending one column per function to the input columns.
struct WindowAggregation: PlanOperator {
  let input: PlanNode
  let windows: [CompiledWindow]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var rows = try input.collect(context)
    // Rows are output in the order of the last window, as in PostgreSQL.
    var order = Array(0..<rows.count)
    var columns: [ColumnVector] = []
    var runs: [WindowRun] = []
    for window in windows {
      let earlier = runs.last { $0.window.call.sharesOrder(with: window.call) }
      let run = try WindowRun(window, rows, context, after: earlier)
      columns.append(ColumnVector(try run.values(), type: window.call.types.result))
      order = run.order
      runs.append(run)
    }
    rows.columns += columns
    return .over(rows, at: order)
  }
}
