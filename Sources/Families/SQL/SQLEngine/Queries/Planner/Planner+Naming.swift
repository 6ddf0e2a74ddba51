/// The EXPLAIN labels of data-modifying nodes.
extension Planner {
  /// Labels the node with its operation and target table.
  func named(_ node: PlanNode, after change: ModifyNode) -> PlanNode {
    guard let relation = session.catalog.relation(change.relation) else { return node }
    switch change.action {
    case .insert: node.detail.name = "Insert"
    case .update: node.detail.name = "Update"
    case .delete: node.detail.name = "Delete"
    case .merge: node.detail.name = "Merge"
    }
    node.detail.target = NodeDetail.Target(
      relation: relation.id, name: relation.name, alias: alias(of: change) ?? relation.name)
    node.facts.startCost = 0
    if change.returning == nil { node.facts.rows = 0 }
    return node
  }

  /// Records the expression that defines a column. A pass-through column keeps its origin.
  func define(_ id: ColumnID, as expression: BoundExpression) {
    if !expression.isColumn(id) { columnOrigins[id] = .expression(expression) }
  }

  /// The target table's alias in the statement.
  private func alias(of change: ModifyNode) -> String? {
    for id in change.input.outputs {
      guard origins[id]?.relation == change.relation,
        case .table(let alias, _)? = columnOrigins[id]
      else { continue }
      return alias
    }
    return nil
  }
}
