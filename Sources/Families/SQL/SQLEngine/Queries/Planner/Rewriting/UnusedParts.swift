import EngineAPI
import SQLSyntax

/// Removes the columns of views and subqueries that a query does not use, and the left joins that
/// then supply nothing and cannot repeat a row.
///
/// **Source:** PostgreSQL 15, `remove_unused_subquery_outputs` and `remove_useless_joins`.
struct UnusedParts {
  let session: any BindingContext

  static func mayOccur(in plan: LogicalPlan, isBelowProjection: Bool = false) -> Bool {
    switch plan {
    case .modify, .lockRows: false
    case .join(let join) where join.kind == .left: true
    case .project(let input, _): isBelowProjection || mayOccur(in: input, isBelowProjection: true)
    default: plan.inputs.contains { mayOccur(in: $0, isBelowProjection: isBelowProjection) }
    }
  }

  /// - Parameter above: the columns that the nodes above the plan use.
  func removed(from plan: LogicalPlan, used above: Set<ColumnID>) throws(EngineError) -> LogicalPlan
  {
    try session.checkStack()
    var (node, used) = (plan, above)
    switch plan {
    // A row recheck needs the columns of all joined rows.
    case .modify, .lockRows: return plan
    case .project(let input, let items):
      let kept = items.filter {
        above.contains($0.id) || !LogicalPlan.project(.single, [$0]).isRepeatable
      }
      // The planner tells the inputs of a join apart by their columns, so one must remain.
      let filler = items.prefix(1).map {
        LogicalPlan.Computed(id: $0.id, expression: .constant(.null, $0.expression.type))
      }
      (node, used) = (.project(input, kept.isEmpty ? filler : kept), [])
    case .window(let input, let calls)
    where above.isDisjoint(with: calls.map(\.id))
      && LogicalPlan.window(.single, calls).isRepeatable:
      return try removed(from: input, used: above)
    case .join(let join):
      if isUseless(join, above) { return try removed(from: join.left, used: above) }
      join.right.collectFreeColumns(into: &used)
    case .distinct(_, let ids): used.formUnion(ids)
    case .setOperation(let operation): used = Set(operation.leftColumns + operation.rightColumns)
    case .with(let tables, _):
      used.formUnion(tables.flatMap { $0.columns + ($0.recursion?.columns ?? []) })
    default: break
    }
    for expression in node.expressions { expression.collectColumns(into: &used) }
    return try node.mapNode { (same) throws(EngineError) in
      same
    } inputs: { (input) throws(EngineError) in
      try removed(from: input, used: used)
    }
  }

  private func isUseless(_ join: JoinNode, _ used: Set<ColumnID>) -> Bool {
    guard join.kind == .left, used.isDisjoint(with: join.right.outputs),
      let condition = join.condition, LogicalPlan.filter(join.right, condition).isRepeatable
    else { return false }
    let (left, right) = (Set(join.left.outputs), Set(join.right.outputs))
    let keys = condition.conjuncts.compactMap { part -> ColumnID? in
      guard let (outer, inner) = part.equalitySides(left, right), outer.type.hasExactEquality,
        inner.type.hasExactEquality, case .column(let id, _) = inner.withoutRelabeling
      else { return nil }
      return id
    }
    return isUnique(join.right, by: Set(keys))
  }

  private func isUnique(_ plan: LogicalPlan, by keys: Set<ColumnID>) -> Bool {
    switch plan {
    case .filter(let input, _), .sort(let input, _): return isUnique(input, by: keys)
    case .project(let input, let items):
      var sources: Set<ColumnID> = []
      for item in items where keys.contains(item.id) {
        if case .column(let id, _) = item.expression { sources.insert(id) }
      }
      return isUnique(input, by: sources)
    case .aggregate(let node): return node.sets == nil && keys.isSuperset(of: node.keys.map(\.id))
    case .distinct(_, let ids): return keys.isSuperset(of: ids)
    case .scan(let scan):
      guard let table = session.catalog.relation(scan.relation),
        session.catalog.children(of: table.id).isEmpty,
        !table.constraints.contains(where: { $0.index != nil && $0.isDeferrable })
      else { return false }
      let attributes = Set(scan.outputs.filter { keys.contains($0.id) }.map(\.attribute))
      return table.indexes.compactMap(session.catalog.index).contains { index in
        index.isUnique && index.predicate == nil && session.database.state(of: index) == .valid
          && index.attributes.map { attributes.isSuperset(of: $0) } == true
      }
    default: return false
    }
  }
}
