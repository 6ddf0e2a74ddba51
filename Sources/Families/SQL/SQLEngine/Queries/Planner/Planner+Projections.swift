import EngineAPI

/// Plans projections.
extension Planner {
  func planProject(
    _ input: LogicalPlan, _ items: [LogicalPlan.Computed], _ conditions: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    var below: [BoundExpression] = []
    var above: [BoundExpression] = []
    let wanted = takeWantedOrder()
    let pulls = takePullsRows()
    for condition in conditions {
      if !condition.isMovable || items.contains(where: \.expression.isVolatile) {
        above.append(condition)
        continue
      }
      below.append(condition.substituting(items))
    }
    // A condition on a constant column, such as a UNION's label, decides whether to read at all.
    func isGate(_ condition: BoundExpression) -> Bool {
      condition.columns.isEmpty && !condition.hasSubquery
        && condition.children.allSatisfy { !$0.hasCall }
    }
    let gates = below.filter(isGate)
    below.removeAll(where: isGate)
    var named: Set<ColumnID> = []
    for item in items where isKept(item) { item.expression.collectDeep(into: &named) }
    for condition in below { condition.collectDeep(into: &named) }
    let node = try requiring(named) { () throws(EngineError) in
      wantedOrder = wanted?.substituting(items)
      // If both this node and its input have side effects, interleave them row by row.
      pullsRows = pulls || input.hasEffects && items.contains { $0.expression.effectCount > 0 }
      return try gated(plan(input, conditions: below), by: gates)
    }
    for item in items {
      if case .column(let id, _) = item.expression { origins[item.id] = origins[id] }
      define(item.id, as: item.expression)
    }
    return try filtered(try projected(node, items, isPulled: pulls), above, isPulled: pulls)
  }

  private func isKept(_ item: LogicalPlan.Computed) -> Bool {
    needed.contains(item.id) || item.expression.isVolatile
  }

  /// - Parameter isPulled: whether the parent may stop early; see ``pullsRows``.
  func projected(
    _ node: PlanNode, _ items: [LogicalPlan.Computed], isPulled: Bool = false
  ) throws(EngineError) -> PlanNode {
    let compiler = ExpressionCompiler(node.outputs, self)
    let kept = items.filter(isKept)
    // An identity projection needs no node.
    if kept.map(\.id) == node.outputs, kept.allSatisfy({ $0.expression.isColumn($0.id) }) {
      return node
    }
    let evaluators = try compiler.compile(kept.map(\.expression))
    let operation = Projection(
      input: node, items: evaluators,
      batchingMode: pace(of: kept.map(\.expression), isPulled: isPulled),
      onlyRenames: kept.elementsEqual(node.outputs) { $0.expression.isColumn($1) },
      positions: evaluators.map(\.columnIndex))
    let result = PlanNode("Project", kept.map(\.id), inputs: [node], running: operation)
    result.facts.order = node.facts.order.renamed(kept)
    result.facts.fixed = node.facts.fixed.compactMap { fixed in
      kept.first { $0.expression.matches(fixed) }.map { .column($0.id, $0.expression.type) }
    }
    return result
  }

  /// How to step through the rows when evaluating these expressions; nil for whole batches.
  func pace(of expressions: [BoundExpression], isPulled: Bool) -> RowwiseRun.BatchingMode? {
    let effectCount = expressions.reduce(0) { $0 + $1.effectCount }
    guard isPulled else { return effectCount > 1 ? .rowsTogether : nil }
    if effectCount > 0 { return .rows }
    return expressions.contains(where: \.mayFail) ? .batches : nil
  }
}

extension BoundExpression {
  /// Replaces each column reference with the expression that defines the column.
  func substituting(_ items: [LogicalPlan.Computed]) -> BoundExpression {
    if case .column(let id, let type) = self {
      return items.first { $0.id == id }?.expression.collated(type.collation) ?? self
    }
    return mapChildren { $0.substituting(items) }
  }
}
