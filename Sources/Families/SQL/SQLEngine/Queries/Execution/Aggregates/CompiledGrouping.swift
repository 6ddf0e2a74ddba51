import EngineAPI

/// Group keys and aggregates compiled for their input's column layout.
struct CompiledGrouping {
  let keys: [any Evaluator]
  /// The types of the keys.
  let types: [SQLType]
  let calls: [CompiledAggregate]
  /// The key indexes of each GROUPING(…) call.
  let groupings: [[Int]]
  let inputColumnCount: Int

  init(_ node: AggregateNode, over columns: [ColumnID], _ planner: Planner) throws(EngineError) {
    let compiler = ExpressionCompiler(columns, planner)
    keys = try compiler.compile(node.keys.map(\.expression))
    var calls: [CompiledAggregate] = []
    for call in node.calls { calls.append(try CompiledAggregate(call, compiler)) }
    self.calls = calls
    types = node.keys.map(\.expression.type)
    groupings = node.groupings.map(\.keys)
    inputColumnCount = columns.count
  }

  var outputCount: Int { keys.count + calls.count + groupings.count }
}
