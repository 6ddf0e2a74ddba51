import EngineAPI

/// Plans row sources that are expressions: VALUES and set-returning functions.
extension Planner {
  func planValues(
    _ columns: [ColumnID], _ rows: [[BoundExpression]], isPulled: Bool
  ) throws(EngineError) -> PlanNode {
    let compiler = ExpressionCompiler([], self)
    let compiled = try rows.map(compiler.compile)
    let isRowwise = isPulled && rows.contains { $0.contains { $0.effectCount > 0 || $0.mayFail } }
    let operation = ValuesScan(
      rows: compiled, types: rows.first?.map(\.type) ?? [], columnCount: columns.count,
      batchRowCountMax: isRowwise ? 1 : ColumnVector.batchRowCountMax)
    let result = PlanNode("Values Scan", columns, running: operation)
    result.detail.target = target(named: "\"*VALUES*\"", columns)
    result.facts.rows = Double(max(rows.count, 1))
    result.facts.cost = Double(rows.count) * (Cost.row + Cost.operation) / 2
    return result
  }

  func planFunctions(_ scan: FunctionScan) throws(EngineError) -> PlanNode {
    let compiler = ExpressionCompiler([], self)
    var calls: [CompiledSet] = []
    for item in scan.items { calls.append(try CompiledSet(item.call, compiler)) }
    let outputs =
      scan.items.flatMap(\.outputs) + (scan.ordinality.map { [$0] } ?? [])
    let result = PlanNode(
      "Function Scan", outputs, running: RowsFromFunctions(scan: scan, calls: calls))
    if case .call(let call)? = scan.items.first?.call {
      result.detail.target = target(named: call.name, outputs)
    }
    result.facts.rows = scan.items.map { $0.call.setRowCount }.max() ?? 1
    result.facts.cost = result.facts.rows * settings.row
    return result
  }

  /// The EXPLAIN target for a source without a relation, using the alias of its columns.
  func target(named name: String?, _ columns: [ColumnID]) -> NodeDetail.Target? {
    guard let first = columns.first, case .table(let alias, _)? = columnOrigins[first] else {
      return name.map { NodeDetail.Target(name: $0, alias: $0) }
    }
    return NodeDetail.Target(name: name ?? alias, alias: alias)
  }

  /// Plans set-returning calls in a select list. The longest result determines the row count.
  func planSets(_ logical: LogicalPlan, _ items: [LogicalPlan.Computed]) throws(EngineError)
    -> PlanNode
  {
    let input = try plan(logical)
    let compiler = ExpressionCompiler(input.outputs, self)
    var sets: [CompiledSet] = []
    for item in items { sets.append(try CompiledSet(item.expression, compiler)) }
    return PlanNode(
      "ProjectSet", input.outputs + items.map(\.id), inputs: [input],
      running: SetProjection(input: input, sets: sets))
  }
}
