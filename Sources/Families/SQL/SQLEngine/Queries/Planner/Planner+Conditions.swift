import EngineAPI

/// Decides where and in what order conditions are evaluated.
extension Planner {
  /// Plans a filter, converting conditions with subqueries to joins where possible.
  func planFilter(
    _ input: LogicalPlan, _ own: [BoundExpression], _ above: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    let constants = own.filter { $0.isConstantCondition }
    guard constants.isEmpty else {
      let others = own.filter { !$0.isConstantCondition }
      return try gated(
        planFilter(input, others, above), by: constants.filter { !$0.isLiteralTrue })
    }
    var plan = input
    var conditions: [BoundExpression] = []
    let wanted = takeWantedOrder()
    let pulls = takePullsRows()
    let tables = input.innerJoinTables
    for condition in own {
      let columns = condition.columns
      // A condition on just one of the joined tables is unnested later, together with that table.
      let isOfOne =
        tables.count > 1 && tables.count { !$0.isDisjoint(with: columns) } == 1
      guard !isOfOne, let unnested = unnested(condition, over: plan) else {
        conditions.append(condition)
        continue
      }
      plan = unnested.plan
      if let rest = unnested.condition { conditions.append(rest) }
    }
    wantedOrder = wanted
    pullsRows = pulls
    // Keep outer conditions last, since inner ones may guard them: `WHERE x <> 0` below `10 / x >
    // 2`.
    return try self.plan(plan, conditions: conditions + above)
  }

  /// Adds a one-time filter: the node runs only if the row-independent conditions are true.
  func gated(_ node: PlanNode, by conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode
  {
    guard let condition = BoundExpression.conjunction(conditions) else { return node }
    let evaluator = try ExpressionCompiler([], self).compile(condition)
    let result = PlanNode(
      "Result", node.outputs, inputs: [node],
      running: OneTimeFilter(input: node, condition: evaluator))
    result.facts = node.facts
    result.detail.oneTimeFilter = conditions
    return result
  }

  /// Adds a Filter node for conditions that cannot be pushed into the node.
  func filtered(_ node: PlanNode, _ conditions: [BoundExpression], isPulled: Bool = false)
    throws(EngineError)
    -> PlanNode
  {
    guard let condition = BoundExpression.conjunction(conditions) else { return node }
    let evaluator = try ExpressionCompiler(node.outputs, self).compile(condition)
    let pace = isPulled ? pace(of: [condition], isPulled: true) : nil
    let result = PlanNode(
      "Filter", node.outputs, inputs: [node],
      running: Filter(input: node, condition: evaluator, batchingMode: pace))
    result.facts.rows = max(1, node.facts.rows * selectivity(conditions))
    result.facts.cost = node.facts.cost + node.facts.rows * settings.operation
    result.facts.order = node.facts.order
    result.facts.fixed = node.facts.fixed
    result.detail.filter = conditions
    return result
  }

  /// Orders conditions so that cheap, selective ones come first. A condition that may fail stays
  /// after those that precede it, because they may guard it.
  ///
  /// **Source:** J. M. Hellerstein, M. Stonebraker, "Predicate Migration", 1993.
  func inCheapestOrder(_ conditions: [BoundExpression]) -> [BoundExpression] {
    guard conditions.count > 1 else { return conditions }
    func isReorderable(_ condition: BoundExpression) -> Bool {
      // A cast or a non-vectorized call costs 20, and may also fail.
      condition.evaluationCost < 20 && !condition.mayFail && !condition.isVolatile
        && !condition.hasSubquery
    }
    let ranked = conditions.filter(isReorderable).enumerated().map { position, condition in
      (condition, position, rank: condition.evaluationCost / max(1 - selectivity(condition), 0.001))
    }
    return ranked.sorted { ($0.rank, $0.1) < ($1.rank, $1.1) }.map(\.0)
      + conditions.filter { !isReorderable($0) }
  }

  /// Plans a scan that may stop early. Conditions that have side effects or may fail are evaluated
  /// row by row.
  func planPulledScan(_ scan: TableScan, _ conditions: [BoundExpression])
    throws(EngineError) -> PlanNode
  {
    if isBelowLimit, wantedOrder == nil,
      session.database.remote != nil || conditions.contains(where: isCorrelatedRange)
    {
      wantedOrder = RequiredOrdering(terms: [], rowLimit: pulledRowLimit, isLimited: true)
    }
    let served = indexedConditionPositions(scan, conditions)
    var early: [BoundExpression] = []
    var late: [BoundExpression] = []
    for (position, condition) in conditions.enumerated() {
      if condition.effectCount > 0 || condition.mayFail && !served.contains(position) {
        late.append(condition)
      } else {
        early.append(condition)
      }
    }
    guard let condition = BoundExpression.conjunction(late) else {
      return try planScan(scan, conditions)
    }
    var named = required
    condition.collectDeep(into: &named)
    let node = try requiring(named) { () throws(EngineError) in try planScan(scan, early) }
    let result = try filtered(node, late, isPulled: true)
    result.facts = node.facts
    result.facts.rows = max(1, node.facts.rows * selectivity(late))

    return result
  }

  /// The positions of the conditions that an index can apply, so that no other rows are tested by
  /// them.
  private func indexedConditionPositions(_ scan: TableScan, _ conditions: [BoundExpression])
    -> Set<Int>
  {
    guard conditions.contains(where: \.mayFail),
      let relation = session.catalog.relation(scan.relation)
    else { return [] }
    let table = ScannedTable(relation, scan, session)
    var positions = Set(LossyPath.all(table, conditions).flatMap(\.covered))
    for path in IndexPath.all(table, conditions) { positions.formUnion(path.served) }
    for path in RangePath.all(table, conditions) { positions.formUnion(path.served) }
    positions.formUnion(TuplePath(table, conditions)?.served ?? [])
    return positions
  }
}

extension [BoundExpression] {
  /// The columns that must be non-NULL for all the conditions to be true.
  var nonNullColumnsIfTrue: Set<ColumnID> {
    reduce(into: []) { $0.formUnion($1.nonNullColumnsIfTrue) }
  }
}

extension BoundExpression {
  /// The cost of evaluating the expression for one row, relative to comparing two numbers.
  fileprivate var evaluationCost: Double {
    var own = 20.0
    switch self {
    case .constant, .column, .parameter: own = 0
    case .and, .or, .not, .isNull, .isTruth: own = 0.5
    case .quantified: own = 4
    case .call(let call) where call.vectorBody != nil:
      let texts: [TypeID] = [.text, .varchar, .bpchar]
      let hasText = call.arguments.contains { texts.contains($0.type.id) }
      own = !hasText ? 1 : call.name.contains("~") ? 12 : 3
    default: break
    }
    return children.reduce(own) { $0 + $1.evaluationCost }
  }

  /// Whether the condition has the same value for every row.
  fileprivate var isConstantCondition: Bool {
    columns.isEmpty && !isVolatile && !hasSubquery
  }

  fileprivate var isLiteralTrue: Bool {
    if case .constant(.bool(true), _) = self { true } else { false }
  }
}
