import EngineAPI

/// Plans the outer joins of which a query wants the unmatched rows.
///
///     a LEFT JOIN b ON a.k = b.k WHERE b.k IS NULL     is an anti join, with NULL for b's columns
///
/// **Source:** PostgreSQL 15, `reduce_outer_joins`. **Differs:** a NULL test on another column of
/// `b` also counts the unmatched rows in its estimate.
extension Planner {
  /// - Returns: nil unless a condition rejects every matched row.
  func planAntiJoin(
    _ join: JoinNode, _ conditions: [BoundExpression], keeping order: RequiredOrdering?
  ) throws(EngineError) -> PlanNode? {
    guard join.kind == .left || join.kind == .right, !join.isLateral,
      conditions.contains(where: { nullTested(by: $0) != nil }), let on = join.condition,
      !on.isVolatile, session.rewritesQueries
    else { return nil }
    let (kept, other) = join.kind == .left ? (join.left, join.right) : (join.right, join.left)
    let nullable = Set(other.outputs)
    let strict = on.nonNullColumnsIfTrue.intersection(nullable)
    guard conditions.compactMap(nullTested).contains(where: strict.contains), !isPinned(other)
    else { return nil }
    let rest = conditions.filter { nullTested(by: $0).map(nullable.contains) != true }
    let above = rest.filter { !$0.columns.isDisjoint(with: nullable) }
    let wanted = required.union(Self.referencedColumns(in: above))
    var node = try requiring(wanted.subtracting(nullable)) { () throws(EngineError) in
      try planJoin(
        JoinNode(kind: .anti, left: kept, right: other, condition: on),
        rest.filter { $0.columns.isDisjoint(with: nullable) }, keeping: order)
    }
    let (nulls, facts) = (other.outputs.filter(wanted.contains), node.facts)
    if !nulls.isEmpty {
      node = PlanNode(
        "Project", node.outputs + nulls, inputs: [node],
        running: NullExtension(input: node, columnCount: nulls.count))
      node.facts = facts
    }
    return try filtered(node, above)
  }

  /// Adds a filter above an outer join, whose NULL tests also pass its unmatched rows.
  func filtered(
    _ node: PlanNode, _ conditions: [BoundExpression], above task: @autoclosure () -> JoinTask
  ) throws(EngineError) -> PlanNode {
    guard !conditions.isEmpty else { return node }
    let (task, before) = (task(), nullExtended)
    defer { nullExtended = before }
    nullExtended = []
    for side in [task, task.swapped] {
      guard let side, side.kind == .left || side.kind == .full else { continue }
      let share = unmatchedRowCount(side) / max(node.facts.rows, 1)
      nullExtended.append((side.right.columns, min(share, 1)))
    }
    return try filtered(node, conditions)
  }

  /// The column of `column IS NULL`. A row type is excluded, since the test also looks at fields.
  private func nullTested(by condition: BoundExpression) -> ColumnID? {
    switch condition {
    case .isNull(.column(let id, let type), isNegated: false),
      .not(.isNull(.column(let id, let type), isNegated: true)):
      type.id == .record || session.typeCatalog.isRow(type.id) ? nil : id
    default: nil
    }
  }

  /// Whether a ``RowRecheck`` would supply the plan's rows.
  func isPinned(_ plan: LogicalPlan) -> Bool {
    let marks = [TableScan.System.version, TableScan.System.address]
    return !pinnedColumns.isDisjoint(with: plan.outputs)
      || plan.scans.contains { scan in
        scan.outputs.contains { marks.contains($0.attribute) && needed.contains($0.id) }
      }
  }
}
