import EngineAPI

/// Window functions: a column for each beside those of the input.
struct WindowAggregation: PlanOperator {
  let input: PlanNode
  let windows: [CompiledWindow]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var rows = try input.open(context).collect(columnCount: input.outputs.count, context.budget)
    // Rows come out in the order of the last window, as PostgreSQL's do.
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
