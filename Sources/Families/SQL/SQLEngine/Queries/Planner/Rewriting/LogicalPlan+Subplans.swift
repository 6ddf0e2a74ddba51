import EngineAPI

/// Traversals that also enter the plans of subqueries.
extension LogicalPlan {
  /// The inputs, and the plans of the subqueries in this node's expressions.
  var subplans: [LogicalPlan] { inputs + expressions.flatMap(\.subqueries).map(\.plan.plan) }

  /// Whether running the plan again, or only in part, has no effect and gives the same rows.
  var isRepeatable: Bool {
    switch self {
    case .modify, .lockRows: false
    default: !expressions.contains(where: \.isVolatile) && subplans.allSatisfy(\.isRepeatable)
    }
  }
}

extension BoundExpression {
  /// The subqueries in the expression, without those inside their plans.
  var subqueries: [BoundSubquery] {
    let inner = children.flatMap(\.subqueries)
    if case .subquery(let subquery) = self { return [subquery] + inner }
    return inner
  }

  /// Replaces the plan of each of the ``subqueries``.
  func mapSubqueries<E: Error>(_ change: (BoundSubquery) throws(E) -> LogicalPlan) throws(E)
    -> BoundExpression
  {
    guard case .subquery(var subquery) = self else {
      return try mapChildren { (child) throws(E) in try child.mapSubqueries(change) }
    }
    subquery.test = try subquery.test?.mapSubqueries(change)
    subquery.plan = PlanBox(try change(subquery))
    return .subquery(subquery)
  }

  /// Whether a condition may be evaluated at another node, and any number of times.
  var isMovable: Bool {
    !isVolatile && subqueries.allSatisfy { $0.isInitPlan && $0.plan.plan.isRepeatable }
  }

  /// Whether the values of these columns can cause no error, and reach no user-defined function.
  func isLeakproof(for ids: Set<ColumnID>) -> Bool {
    func masked(_ part: BoundExpression) -> BoundExpression {
      part.columns.isDisjoint(with: ids) ? .constant(.null, part.type) : part.mapChildren(masked)
    }
    return !masked(self).mayFail
  }
}

extension BindingContext {
  /// False if a test compares results with those of a plan that follows the query's text.
  var rewritesQueries: Bool { !database.environment.budget.forces(.noIndexes) }
}
