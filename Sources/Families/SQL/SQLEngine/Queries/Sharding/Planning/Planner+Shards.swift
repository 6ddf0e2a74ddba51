import EngineAPI

/// The state of a router's planner.
struct ShardPlanning {
  /// The work for the shards that a rewritten plan refers to, as a CTE from ``firstIndex`` on.
  enum Part {
    /// A join of colocated tables, which can still take conditions.
    case join(LogicalPlan)
    /// The first step of an aggregate, a DISTINCT or a LIMIT.
    case step(ShardFragment)
  }

  static let firstIndex = 1 << 40

  var parts: [Part] = []
  /// Whether the node that is being planned runs on the shards.
  var isInFragment = false
  /// How another key would help the nodes that are being planned.
  var advice: String?
}

/// Moves the largest possible parts of a plan below ``Gather`` nodes.
extension Planner {
  /// The estimated costs of a request and of each row that it returns.
  private static let requestCost = 100.0
  private static let movedRowCost = 0.2

  /// - Returns: nil if the node runs in the router, or on one node.
  func planOnShards(_ logical: LogicalPlan, _ conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode?
  {
    guard let branches = session.shardMap, !sharding.isInFragment else { return nil }
    if case .commonTable(let index, _) = logical, index >= ShardPlanning.firstIndex {
      switch sharding.parts[index - ShardPlanning.firstIndex] {
      case .join(let join): return try plan(join, conditions: conditions)
      case .step(let fragment): return try gather(fragment, thenFiltering: conditions)
      }
    }
    guard logical.scans.contains(where: isSharded) else { return nil }
    if branches.hasUnshippedChanges {
      // The shards may lack a type, a function or an index that the plan would use.
      guard case .scan = logical else { return nil }
      return try gather(ShardFragment(logical, self), thenFiltering: conditions)
    }
    let whole = ShardFragment(logical.filtered(by: conditions), self)
    if whole.result != nil { return try gather(whole, thenFiltering: []) }
    switch logical {
    case .scan, .join: return try planPartly(logical, conditions)
    case .aggregate(let node):
      let (groups, others) = node.pushingDown(conditions)
      let split = try PartialAggregation(groups, self)
      if split == nil { sharding.advice = ShardAdvice(logical, session).forGroups(of: node) }
      return try planRewritten(split?.plan, others)
    case .distinct(let input, let ids):
      let rows = step(over: input, "distinct rows") { .distinct($0, ids) }
      return try planRewritten(rows.map { .distinct($0, ids) }, conditions)
    case .limit(var node):
      guard let input = limited(node.input, by: node) else { return nil }
      node.input = input
      return try planRewritten(.limit(node), conditions)
    default: return nil
    }
  }

  private func isSharded(_ scan: TableScan) -> Bool {
    session.catalog.relation(scan.relation).flatMap(session.shardKey) != nil
  }

  private func planRewritten(_ logical: LogicalPlan?, _ conditions: [BoundExpression])
    throws(EngineError) -> PlanNode?
  {
    guard let logical else { return nil }
    logical.collectNeeded(into: &needed)
    return try plan(logical, conditions: conditions)
  }

  func reference(to part: ShardPlanning.Part, _ columns: [ColumnID]) -> LogicalPlan {
    sharding.parts.append(part)
    return .commonTable(
      index: ShardPlanning.firstIndex + sharding.parts.count - 1, columns: columns)
  }

  private func gather(_ fragment: ShardFragment, thenFiltering conditions: [BoundExpression])
    throws(EngineError) -> PlanNode
  {
    guard let host = session.shardMap?.host else { throw .internalError("no shards") }
    let pulls = takePullsRows()
    var wanted = required
    for condition in conditions { condition.collectDeep(into: &wanted) }
    fragment.plan.collectNeeded(into: &needed)
    for item in fragment.values { define(item.id, as: item.expression) }
    let input = try requiring(wanted) { () throws(EngineError) in
      (wantedOrder, sharding.isInFragment) = (nil, true)
      defer { sharding.isInFragment = false }
      return try plan(fragment.plan)
    }
    let operation = try Gather(fragment, input, self)
    let shards = operation.expectedShards(session, host)
    if shards.count > 1 {
      operation.advice = sharding.advice ?? ShardAdvice(fragment.plan, session).forFilter
    }
    // A parameter or an outer row selects its shard only when the plan runs.
    let isOpen = shards == host.shards && fragment.result?.bounds.contains(where: \.isOpen) == true
    let names = isOpen ? "the key's shard" : shards.map { "n\($0 + 1)" }.joined(separator: " ")
    let node = PlanNode("Gather from \(names)", input.outputs, inputs: [input], running: operation)
    node.facts.rows *= isOpen ? 1 : Double(shards.count)
    node.facts.cost += Self.requestCost + node.facts.rows * Self.movedRowCost
    node.facts.startCost = node.facts.cost
    return try filtered(node, conditions, isPulled: pulls)
  }

  // MARK: - Conditions and joins

  /// Pushes down some of the conditions, or some of the tables of a join.
  private func planPartly(_ logical: LogicalPlan, _ conditions: [BoundExpression])
    throws(EngineError) -> PlanNode?
  {
    let (leaves, all) = logical.filtered(by: conditions).filteredLeaves
    let pushdown = ShardFragment(logical.filtered(by: conditions), self).pushdown
    let links = all.filter { pushdown.allows($0, [:]) && $0.isEquality && !$0.mayFail }
    let base = Self.joined(leaves)
    if ShardFragment(base.filtered(by: links), self).result != nil {
      var (pushed, kept) = ([BoundExpression](), [BoundExpression]())
      for condition in all {
        // A condition that may fail stays behind those that can guard it.
        let isPushed =
          (kept.isEmpty || !condition.mayFail)
          && ShardFragment(base.filtered(by: links + [condition]), self).result != nil
        if isPushed { pushed.append(condition) } else { kept.append(condition) }
      }
      let fragment = ShardFragment(base.filtered(by: pushed), self)
      guard leaves.count > 1, kept.contains(where: \.hasSubquery) else {
        return try gather(fragment, thenFiltering: kept)
      }
      return try plan(reference(to: .step(fragment), base.outputs).filtered(by: kept))
    }
    let advice = ShardAdvice(logical.filtered(by: conditions), session).forJoin
    sharding.advice = advice ?? sharding.advice
    let groups = pushdown.groups(of: leaves.map { ShardFragment($0, self).result }, links)
    guard let group = groups.first(where: { $0.count > 1 && $0.count < leaves.count }) else {
      return nil
    }
    let colocated = Self.joined(group.map { leaves[$0] })
    let others = leaves.indices.filter { !group.contains($0) }.map { leaves[$0] }
    let part = reference(to: .join(colocated), colocated.outputs)
    return try plan(Self.joined([part] + others), conditions: all)
  }

  private static func joined(_ leaves: [LogicalPlan]) -> LogicalPlan {
    leaves.dropFirst().reduce(leaves[0]) { .join(JoinNode(kind: .inner, left: $0, right: $1)) }
  }

  // MARK: - First steps

  /// Has each shard apply a step to its part of the input; nil if the input needs the router.
  private func step(
    over input: LogicalPlan, _ product: String, _ apply: (LogicalPlan) -> LogicalPlan
  ) -> LogicalPlan? {
    var (rows, order) = (input, [SortTerm]())
    if case .sort(let source, let terms) = input { (rows, order) = (source, terms) }
    var fragment = ShardFragment(rows, self)
    guard fragment.result != nil, order.allSatisfy({ fragment.pushdown.allows($0.expression, [:]) })
    else { return nil }
    func sorted(_ plan: LogicalPlan) -> LogicalPlan { order.isEmpty ? plan : .sort(plan, order) }
    (fragment.plan, fragment.product) = (apply(sorted(fragment.plan)), product)
    return sorted(reference(to: .step(fragment), rows.outputs))
  }

  /// A ``Gather`` cannot stop early, so the subquery of EXISTS gets a limit.
  func firstRow(of plan: LogicalPlan) -> LogicalPlan {
    guard session.shardMap != nil, !sharding.isInFragment, plan.scans.contains(where: isSharded)
    else { return plan }
    return .limit(LimitNode(input: plan, count: .constant(.int(1), .int8)))
  }

  /// No shard has to return more rows than LIMIT and OFFSET together.
  private func limited(_ input: LogicalPlan, by node: LimitNode) -> LogicalPlan? {
    guard let count = node.count else { return nil }
    let terms = [count] + (node.offset.map { [$0] } ?? [])
    guard !terms.contains(where: { $0.contains { !Pushdown.isPortable($0, session) } }) else {
      return nil
    }
    let own = step(over: input, "first rows") {
      .limit(LimitNode(input: $0, count: rowCount(terms), ties: node.ties))
    }
    guard own == nil, node.ties == nil, case .project(let source, let items) = input else {
      return own
    }
    return limited(source, by: node).map { .project($0, items) }
  }

  /// The sum, or NULL if there is no limit. The router's LIMIT reports a negative value.
  private func rowCount(_ terms: [BoundExpression]) -> BoundExpression {
    @Sendable func sum(_ values: [SQLValue]) -> SQLValue {
      guard case .int(let count) = values[0] else { return .null }
      guard values.count > 1, case .int(let offset) = values[1] else { return .int(max(0, count)) }
      return .int(max(0, count) + min(max(0, offset), .max - max(0, count)))
    }
    let known = terms.compactMap(constant)
    if known.count == terms.count { return .constant(sum(known), .int8) }
    return .call(
      BoundCall(
        name: "+", body: .scalar { values, _ in sum(values) }, arguments: terms,
        types: CallTypes(arguments: terms.map(\.type), result: .int8), isStrict: false,
        volatility: .immutable))
  }

  // MARK: - Writes

  /// A write needs no rows in the router if each stays on its shard and fires no trigger.
  func noteWrite(_ node: ModifyNode, of input: PlanNode) {
    guard let gather = input.gather, let table = session.catalog.relation(node.relation),
      let key = session.shardKey(of: table), table.triggers.isEmpty
    else { return }
    switch node.action {
    case .update: gather.words = "update \(table.name)"
    case .delete: gather.words = "delete from \(table.name)"
    case .insert(let values, _):
      let source = values.first { $0.attribute == key.attribute }.flatMap { gather.keys[$0.value] }
      guard source?.type == key.type, source?.isNullable == false else { return }
      gather.words = "insert into \(table.name)"
    case .merge: return
    }
    gather.movesRows = node.returning != nil
  }
}

extension ShardBound {
  /// Whether it selects one shard by a value that is unknown while planning.
  fileprivate var isOpen: Bool {
    guard case .comparison(_, "=", let value, false) = self else { return false }
    return !value.columns.isEmpty || value.contains(where: \.isParameter)
  }
}
