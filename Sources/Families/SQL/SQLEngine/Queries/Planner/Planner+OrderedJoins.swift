import EngineAPI

/// Plans a join below ORDER BY and LIMIT so that it can stop early.
///
///     posts JOIN users … ORDER BY posts.at LIMIT 20
///     an index scan of posts by `at` ─► a nested loop that looks up each user ─► stop after 20
///
/// **Source:** PostgreSQL 15, `get_cheapest_fractional_path`.
extension Planner {
  func planJoin(_ join: JoinNode, _ conditions: [BoundExpression]) throws(EngineError) -> PlanNode {
    let (wanted, first) = (takeWantedOrder(), subplans.count)
    let whole = try planJoin(join, conditions, keeping: nil)
    guard let wanted, wanted.stopsEarly, join.kind != .right,
      join.kind != .full,
      case let rows = whole.facts.rows, wanted.rowLimit ?? 1 < rows
    else { return whole }
    let middle = subplans.count
    let early = try planJoin(join, conditions, keeping: wanted)
    let (facts, share) = (early.facts, wanted.rowLimit.map { $0 / rows } ?? 0.1)
    let isBetter =
      wanted.terms.isSatisfied(by: facts.order, fixed: facts.fixed)
      && facts.startCost + (facts.cost - facts.startCost) * share
        < whole.facts.cost + settings.sort(rows: rows, limit: wanted.rowLimit).total
    subplans.removeSubrange(isBetter ? first..<middle : middle..<subplans.count)
    return isBetter ? early : whole
  }

  /// A join order that starts with one table, and adds tables that a condition connects to it.
  func chain(from first: Int, of parts: JoinInputs, _ conditions: [BoundExpression])
    -> JoinOrder.Tree
  {
    var (tree, joined) = (JoinOrder.Tree.table(first), parts.tables[first])
    var rest = parts.tables.indices.filter { $0 != first }
    while !rest.isEmpty {
      let position = rest.firstIndex { table in
        conditions.contains { $0.equalitySides(joined, parts.tables[table]) != nil }
      }
      let next = rest.remove(at: position ?? 0)
      (tree, joined) = (.join(tree, .table(next)), joined.union(parts.tables[next]))
    }
    return tree
  }
}
