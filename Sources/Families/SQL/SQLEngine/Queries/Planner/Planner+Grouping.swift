import EngineAPI

/// Plans GROUP BY and aggregation.
extension Planner {
  func planAggregate(_ node: AggregateNode) throws(EngineError) -> PlanNode {
    let node = interleavingEffects(node)
    let (wanted, first) = (takeWantedOrder(), subplans.count)
    var named: Set<ColumnID> = []
    for expression in LogicalPlan.aggregate(node).expressions {
      expression.collectDeep(into: &named)
    }
    var input = try requiring(named) { () throws(EngineError) in try plan(node.input) }
    for key in node.keys {
      if case .column(let id, _) = key.expression { origins[key.id] = origins[id] }
      define(key.id, as: key.expression)
    }
    for call in node.calls { columnOrigins[call.id] = .aggregate(call) }
    let groups = distinctCount(node.keys.map(\.expression), among: input.facts.rows)
    let work =
      input.facts.rows * settings.operation * Double(node.keys.count + node.calls.count)
    if let extremes = try planMinMax(node, below: input.facts.cost + work) { return extremes }
    var sorted: [SortTerm]?
    if !node.keys.isEmpty, node.sets == nil {
      let early = try requiring(named) { () throws(EngineError) in
        try firstGroups(node, input, groups, wanted, subplansFrom: first)
      }
      let order = wanted?.terms.isEmpty == true ? nil : wanted
      let choice =
        if let early { early } else { try groupedOrder(node, input, groups, order, named) }
      sorted = choice.order
      input = choice.input
    }
    let result = try aggregation(node, input, isSorted: sorted != nil)
    result.detail.groupKeys = (node.sets ?? [Array(node.keys.indices)]).map { set in
      set.map { node.keys[$0].expression }
    }
    result.facts.rows = groups
    result.facts.cost = input.facts.cost + work + groups * settings.row
    result.facts.startCost = sorted == nil ? input.facts.cost + work : input.facts.startCost
    if sorted == nil, !node.keys.isEmpty {
      result.facts.cost += PlannerSettings.penalty(settings.allowsHashAggregate)
    }
    result.facts.fixed = []
    result.facts.order = (sorted ?? []).renamed(node.keys)
    if sorted != nil {
      expectUnique(node.keys.map { .column($0.id, $0.expression.type) }, of: result)
    }
    return result
  }

  /// Each aggregate evaluates its arguments for a whole batch. If several have side effects, a
  /// projection computes them row by row instead.
  private func interleavingEffects(_ node: AggregateNode) -> AggregateNode {
    guard node.keys.isEmpty, node.sets == nil,
      node.calls.flatMap(\.arguments).reduce(0, { $0 + $1.effectCount }) > 1,
      node.calls.allSatisfy({ $0.filter == nil && $0.orderBy.isEmpty && !$0.isOrderedSet })
    else { return node }
    var (result, items) = (node, [LogicalPlan.Computed]())
    for (index, call) in node.calls.enumerated() {
      result.calls[index].arguments = call.arguments.map { argument in
        if case .constant = argument { return argument }
        let id = newColumn()
        items.append(LogicalPlan.Computed(id: id, expression: argument))
        return .column(id, argument.type)
      }
    }
    result.input = .project(node.input, items)
    return result
  }

  /// An input in the order of the keys, if a LIMIT needs only the first groups.
  private func firstGroups(
    _ node: AggregateNode, _ input: PlanNode, _ groups: Double, _ wanted: RequiredOrdering?,
    subplansFrom first: Int
  ) throws(EngineError) -> (order: [SortTerm]?, input: PlanNode)? {
    guard let wanted, wanted.stopsEarly, wanted.rowLimit ?? 1 < groups else { return nil }
    let terms = Self.sortTerms(node.keys, wanted)
    guard wanted.terms.isSatisfied(by: terms.renamed(node.keys), fixed: []) else { return nil }
    let own = wanted.ofGroups(groups, among: input.facts.rows, sortedBy: terms)
    let cost = input.facts.cost + input.facts.rows * settings.operation * Double(terms.count)
    return try replannedInOrder(node.input, own, below: cost, subplansFrom: first).map {
      (terms, $0)
    }
  }

  /// Chooses between sorted and hashed aggregation.
  /// - Returns: the grouping order (nil for hashing), and an input that provides it.
  private func groupedOrder(
    _ node: AggregateNode, _ input: PlanNode, _ groups: Double, _ wanted: RequiredOrdering?,
    _ named: Set<ColumnID>
  ) throws(EngineError) -> (order: [SortTerm]?, input: PlanNode) {
    let keys = node.keys.map(\.expression)
    if let order = groupOrder(keys, of: input) { return (order, input) }
    guard keys.allSatisfy({ !$0.isVolatile }) else { return (nil, input) }
    let terms = Self.sortTerms(node.keys, wanted)
    let side = JoinSide(
      node: input, columns: [],
      source: JoinSide.Source(plan: node.input, conditions: [], required: named))
    // Consider sorting only if an index may help, the parent wants an order, or hashing is
    // disabled.
    guard node.input.isTable || wanted != nil || !settings.allowsHashAggregate else {
      return (nil, input)
    }
    let ordered = try ordered(side, by: terms)
    var hashed = input.facts.cost + PlannerSettings.penalty(settings.allowsHashAggregate)
    if wanted != nil { hashed += settings.sort(rows: groups, limit: wanted?.rowLimit).total }
    return ordered.facts.cost < hashed ? (terms, ordered) : (nil, input)
  }

  /// Sort terms for the grouping keys, following the parent's order if it refers only to keys.
  private static func sortTerms(_ keys: [LogicalPlan.Computed], _ wanted: RequiredOrdering?)
    -> [SortTerm]
  {
    var terms: [SortTerm] = []
    for term in wanted?.terms ?? [] {
      guard let key = keys.first(where: { term.expression.isColumn($0.id) }) else {
        terms = []
        break
      }
      var own = term
      own.expression = key.expression
      terms.append(own)
    }
    for key in keys where !terms.contains(where: { $0.expression.matches(key.expression) }) {
      terms.append(SortTerm(ascending: key.expression))
    }
    return terms
  }

  private func aggregation(_ node: AggregateNode, _ input: PlanNode, isSorted: Bool)
    throws(EngineError) -> PlanNode
  {
    let grouping = try CompiledGrouping(node, over: input.outputs, self)
    let outputs = LogicalPlan.aggregate(node).outputs
    if isSorted {
      return PlanNode(
        "GroupAggregate", outputs, inputs: [input],
        running: SortedAggregation(input: input, grouping: grouping))
    }
    let name = node.keys.isEmpty && node.sets == nil ? "Aggregate" : "HashAggregate"
    let sets = node.sets ?? [Array(node.keys.indices)]
    return PlanNode(
      name, outputs, inputs: [input],
      running: HashAggregation(
        input: input, grouping: grouping, sets: sets,
        filterID: node.sets == nil ? node.keys.first?.id : nil))
  }
}

extension AggregateNode {
  /// Pushes conditions on the grouping keys below the aggregation. They keep or remove whole
  /// groups, so no aggregates are computed for the removed ones.
  /// - Returns: the node with those conditions on its input, and the remaining conditions.
  func pushingDown(_ conditions: [BoundExpression]) -> (
    node: AggregateNode, others: [BoundExpression]
  ) {
    guard sets == nil, !keys.isEmpty,
      keys.allSatisfy({ !$0.expression.isVolatile && !$0.expression.hasSubquery })
    else { return (self, conditions) }
    let computed = Set(calls.map(\.id) + groupings.map(\.id))
    func referencesOnlyKeys(_ condition: BoundExpression) -> Bool {
      !condition.isVolatile && !condition.hasSubquery
        && condition.columns.isDisjoint(with: computed)
    }
    let own = conditions.filter(referencesOnlyKeys).map { $0.substituting(keys) }
    guard let condition = BoundExpression.conjunction(own) else { return (self, conditions) }
    var node = self
    node.input = .filter(input, condition)
    return (node, conditions.filter { !referencesOnlyKeys($0) })
  }
}
