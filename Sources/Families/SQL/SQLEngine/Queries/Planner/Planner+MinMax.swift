import EngineAPI

/// Plans `min(x)` and `max(x)` as reading the first row from one end of an index on `x`.
///
/// **Source:** PostgreSQL 15, `planagg.c`.
extension Planner {
  /// Replaces an ungrouped aggregation with single-row index scans; nil if indexes do not help.
  /// - Parameter limit: the cost of the ordinary aggregation.
  func planMinMax(_ node: AggregateNode, below limit: Double) throws(EngineError)
    -> PlanNode?
  {
    guard node.keys.isEmpty, node.sets == nil, node.groupings.isEmpty, !node.calls.isEmpty,
      node.input.isTable, node.calls.allSatisfy(\.isMinMax)
    else { return nil }
    var parts: [PlanNode] = []
    var cost = 0.0
    for call in node.calls {
      guard let part = try minMaxScan(call, node.input) else { return nil }
      cost += part.facts.cost
      guard cost < limit else { return nil }
      parts.append(part)
    }
    let outputs = node.calls.map(\.id)
    for call in node.calls { columnOrigins[call.id] = .aggregate(call) }
    let result = PlanNode("Result", outputs, inputs: parts, running: RowOfValues(inputs: parts))
    result.detail.hasInitialInputs = true
    result.facts = NodeFacts(rows: 1, startCost: cost, cost: cost + settings.row)
    return result
  }

  /// Plans a scan for the first non-NULL value, ascending for `min` and descending for `max`.
  private func minMaxScan(_ call: AggregateCall, _ input: LogicalPlan) throws(EngineError)
    -> PlanNode?
  {
    let argument = call.arguments[0]
    let isMaximum = call.name == "max"
    let terms = [
      SortTerm(expression: argument, isDescending: isMaximum, nullsFirst: isMaximum)
    ]
    var wanted: Set<ColumnID> = []
    argument.collectDeep(into: &wanted)
    let source = try requiring(wanted) { () throws(EngineError) in
      wantedOrder = RequiredOrdering(terms: terms, rowLimit: 1)
      return try plan(input, conditions: [.isNull(argument, isNegated: true)])
    }
    guard isSorted(source, by: terms) else { return nil }
    let value = try ExpressionCompiler(source.outputs, self).compile(argument)
    let result = PlanNode(
      "Limit", [newColumn()], inputs: [source], running: FirstValue(input: source, value: value))
    let share = 1 / max(source.facts.rows, 1)
    result.facts = NodeFacts(
      rows: 1, startCost: source.facts.startCost,
      cost: source.facts.startCost + (source.facts.cost - source.facts.startCost) * share)
    return result
  }
}

extension AggregateCall {
  /// Whether this is a plain call of the built-in `min` or `max`.
  fileprivate var isMinMax: Bool {
    (name == "min" || name == "max") && arguments.count == 1 && !isDistinct && filter == nil
      && orderBy.isEmpty && directArguments.isEmpty && !arguments[0].isVolatile
      && !arguments[0].hasSubquery && !arguments[0].columns.isEmpty
      && types.result.id == arguments[0].type.id && definition.routine == nil
  }
}
