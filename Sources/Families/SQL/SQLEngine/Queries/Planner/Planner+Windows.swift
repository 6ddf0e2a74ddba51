import EngineAPI

/// Plans window functions.
extension Planner {
  func planWindow(_ logical: LogicalPlan, _ calls: [WindowCall]) throws(EngineError)
    -> PlanNode
  {
    let input = try plan(logical)
    let compiler = ExpressionCompiler(input.outputs, self)
    var compiled: [CompiledWindow] = []
    for call in calls { compiled.append(try CompiledWindow(call, compiler)) }
    for call in calls { columnOrigins[call.id] = .window(call) }
    return PlanNode(
      "WindowAgg", input.outputs + calls.map(\.id), inputs: [input],
      running: WindowAggregation(input: input, windows: compiled))
  }
}
