import EngineAPI

/// A part of a logical plan, prepared for the shards.
///
/// An expression that they cannot evaluate but that is the same for all rows, such as
/// `current_setting(…)` or an uncorrelated subquery, becomes a column that the router supplies.
struct ShardFragment {
  var plan: LogicalPlan
  private(set) var values: [LogicalPlan.Computed] = []
  let pushdown: Pushdown
  /// Nil unless the shards' results together are the plan's.
  private(set) var result: Pushdown.Result?
  /// What the shards return, for `\why`.
  var product = "rows"

  init(_ original: LogicalPlan, _ planner: Planner) {
    let free = Set(original.freeColumns)
    var values: [LogicalPlan.Computed] = []
    func supplied(_ expression: BoundExpression, isGuarded: Bool) -> BoundExpression {
      if !Pushdown.isPortable(expression, planner.session), expression.columns.isSubset(of: free),
        expression.hasOneValue, !isGuarded || expression.isParameterless
      {
        values.append(.init(id: planner.newColumn(), expression: expression))
        return .column(values[values.count - 1].id, expression.type)
      }
      // The router must not run a branch that no row takes, which may recurse without end.
      let guards =
        switch expression {
        case .conditional, .coalesce: true
        default: isGuarded
        }
      return expression.mapChildren { supplied($0, isGuarded: guards) }
    }
    plan = original.mapExpressions { supplied($0, isGuarded: false) }
    self.values = values
    var addresses: [ColumnID: Int] = [:]
    for output in plan.scansAtAnyDepth.flatMap(\.outputs)
    where [TableScan.System.version, TableScan.System.ctid].contains(output.attribute) {
      addresses[output.id] = output.attribute
    }
    pushdown = Pushdown(planner: planner, given: free.union(values.map(\.id)), addresses: addresses)
    result = pushdown.result(of: plan).flatMap { $0.isPartial ? $0 : nil }
  }

  /// An aggregation whose groups the router will merge; nil if the shards cannot compute them.
  init?(firstStep node: AggregateNode, _ planner: Planner) {
    self.init(.aggregate(node), planner)
    guard let rows = pushdown.result(of: plan.inputs[0]), rows.isPartial,
      plan.expressions.allSatisfy({ pushdown.allows($0, rows.keys) })
    else { return nil }
    result = rows
  }
}

extension BoundExpression {
  /// Whether evaluating it once has the same effect as evaluating it for each row.
  fileprivate var hasOneValue: Bool {
    !contains { part in
      switch part {
      case .call(let call): call.returnsSet || call.volatility == .volatile
      case .subquery(let subquery): !subquery.plan.plan.canBePulled || subquery.plan.plan.isVolatile
      default: false
      }
    }
  }

  /// Whether it is a built-in function such as `now()`.
  fileprivate var isParameterless: Bool {
    if case .call(let call) = self {
      call.arguments.isEmpty && call.routineID == nil
    } else {
      false
    }
  }

  fileprivate var scans: [TableScan] {
    guard case .subquery(let subquery) = self else { return children.flatMap(\.scans) }
    return subquery.plan.plan.scansAtAnyDepth + children.flatMap(\.scans)
  }
}

extension LogicalPlan {
  var scansAtAnyDepth: [TableScan] {
    if case .scan(let scan) = self { return [scan] }
    return inputs.flatMap(\.scansAtAnyDepth) + expressions.flatMap(\.scans)
  }
}
