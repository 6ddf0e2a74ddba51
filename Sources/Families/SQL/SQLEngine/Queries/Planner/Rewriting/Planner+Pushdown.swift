import Collations
import EngineAPI
import SQLSyntax

/// Moves conditions below the nodes of a subquery.
///
/// | node | conditions that pass |
/// | --- | --- |
/// | ORDER BY, UNION ALL, WITH | all |
/// | window functions | those on the keys of every PARTITION BY |
/// | DISTINCT, UNION, INTERSECT, GROUP BY | those on the keys |
/// | set-returning calls | those that do not use their results |
/// | security barrier | the leakproof ones |
/// | LIMIT, EXCEPT | none |
///
/// **Source:** PostgreSQL 15, `subquery_is_pushdown_safe` and `qual_is_pushdown_safe`.
/// **Differs:** a condition that could tell equal keys apart, such as 1.0 and 1.00, stays above.
extension Planner {
  /// - Returns: nil if no condition moves.
  func planPushingDown(_ conditions: [BoundExpression], into logical: LogicalPlan)
    throws(EngineError) -> PlanNode?
  {
    if case .limit(let node) = logical, node.isSecurityBarrier {
      let ids = Set(logical.outputs)
      func isSafe(_ part: BoundExpression) -> Bool { part.isMovable && part.isLeakproof(for: ids) }
      let pulls = pullsRows
      let rows = try requiring(needed) { () throws(EngineError) in
        try plan(node.input, conditions: conditions.filter(isSafe))
      }
      return try filtered(rows, conditions.filter { !isSafe($0) }, isPulled: pulls)
    }
    guard !conditions.isEmpty, let (new, rest) = logical.absorbing(conditions),
      session.rewritesQueries
    else { return nil }
    return try plan(new, conditions: rest)
  }
}

extension LogicalPlan {
  /// The node with some conditions on its inputs, and the other conditions; nil if none passes.
  fileprivate func absorbing(_ conditions: [BoundExpression]) -> (LogicalPlan, [BoundExpression])? {
    var (below, above) = ([BoundExpression](), [BoundExpression]())
    for condition in conditions {
      // A condition that may fail stays behind those that can guard it.
      if passes(condition), condition.isMovable,
        above.isEmpty || condition.isLeakproof(for: Set(outputs))
      {
        below.append(condition)
      } else {
        above.append(condition)
      }
    }
    guard !below.isEmpty, !expressions.contains(where: \.isVolatile) else { return nil }
    switch self {
    case .with(let tables, let body): return (.with(tables, body.restricted(by: below)), above)
    case .setOperation(var node):
      let (ids, left, right) = (node.outputs, node.leftColumns, node.rightColumns)
      node.left = node.left.restricted(by: below.map { $0.renaming(ids, to: left) })
      node.right = node.right.restricted(by: below.map { $0.renaming(ids, to: right) })
      return (.setOperation(node), above)
    case .aggregate(let node): below = below.map { $0.substituting(node.keys) }
    default: break
    }
    return (mapNode(expressions: { $0 }, inputs: { $0.restricted(by: below) }), above)
  }

  private func restricted(by conditions: [BoundExpression]) -> LogicalPlan {
    let (plan, rest) = absorbing(conditions) ?? (self, conditions)
    return plan.filtered(by: rest)
  }

  private func passes(_ condition: BoundExpression) -> Bool {
    func isOn(_ keys: [ColumnID]) -> Bool {
      condition.isDetermined(among: Set(outputs)) { keys.contains(where: $0.isColumn) }
    }
    switch self {
    case .sort, .with: return true
    case .projectSet(_, let items):
      return condition.columns.isDisjoint(with: items.map(\.id))
        && condition.isLeakproof(for: Set(outputs))
    case .distinct(_, let keys): return isOn(keys)
    case .window(_, let calls):
      return condition.isDetermined(among: Set(outputs)) { part in
        calls.allSatisfy { $0.partitionBy.contains(where: part.matches) }
      }
    case .setOperation(let node) where node.kind == .union: return node.isAll || isOn(node.outputs)
    case .setOperation(let node) where node.kind == .intersect:
      return isOn(node.outputs) && condition.isLeakproof(for: Set(outputs))
    case .aggregate(let node):
      // ``AggregateNode/pushingDown(_:)`` moves the conditions without subqueries.
      return condition.hasSubquery && node.sets == nil && !node.keys.isEmpty
        && !node.keys.contains(where: \.expression.hasSubquery) && isOn(node.keys.map(\.id))
    default: return false
    }
  }
}

extension BoundExpression {
  /// Whether rows with equal keys give the expression the same value.
  /// - Parameter ids: the columns of those rows.
  fileprivate func isDetermined(among ids: Set<ColumnID>, byKeys isKey: (BoundExpression) -> Bool)
    -> Bool
  {
    if isKey(self) { return type.hasExactEquality }
    let comparisons = ["=", "<>", "<", "<=", ">", ">="]
    var comparesKeys = false
    switch self {
    case .column(let id, _): return !ids.contains(id)
    case .isNull: comparesKeys = true
    case .call(let call): comparesKeys = call.isOperator && comparisons.contains(call.name)
    case .quantified(let quantified): comparesKeys = comparisons.contains(quantified.call.name)
    default: break
    }
    comparesKeys =
      comparesKeys && children.allSatisfy { $0.type.collation?.ofColumn?.isDefault != false }
    return children.allSatisfy {
      comparesKeys && isKey($0) || $0.isDetermined(among: ids, byKeys: isKey)
    }
  }

  fileprivate func renaming(_ old: [ColumnID], to new: [ColumnID]) -> BoundExpression {
    switch self {
    case .column(let id, let type): .column(old.firstIndex(of: id).map { new[$0] } ?? id, type)
    case .subquery: self
    default: mapChildren { $0.renaming(old, to: new) }
    }
  }
}

extension SQLType {
  /// Whether no function can tell two equal values apart.
  var hasExactEquality: Bool {
    let exact: [TypeID] = [
      .bool, .int2, .int4, .int8, .oid, .uuid, .date, .timestamp, .timestamptz, .bytea, .text,
      .varchar, .name,
    ]
    return exact.contains(id.base) && collation?.rules.isDeterministic != false
  }
}
