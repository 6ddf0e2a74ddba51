import EngineAPI
import SQLSyntax

/// Plans that return their first rows early, for a parent that has a LIMIT.
///
/// The ordinary plan is made first. A second plan, which reads an index in order, replaces it if
/// the part of it that will run costs less.
///
/// **Source:** PostgreSQL 15, `get_cheapest_fractional_path` and `cost_incremental_sort`.
extension Planner {
  /// Below this cost, planning again takes longer than running the ordinary plan.
  static let replannedCostMin = 20.0

  /// Plans a part of the query again.
  /// - Parameters:
  ///   - cost: the ordinary plan's cost for the wanted rows.
  ///   - first: the number of ``subplans`` before the ordinary plan was made.
  /// - Returns: nil unless the new plan is cheaper.
  func replanned(
    _ source: LogicalPlan, for wanted: RequiredOrdering, below cost: Double,
    subplansFrom first: Int,
    _ make: () throws(EngineError) -> PlanNode?
  ) throws(EngineError) -> PlanNode? {
    guard wanted.stopsEarly, cost > Self.replannedCostMin, session.shardMap == nil,
      source.canBeReplanned(depth: 3), source.scans.count < 3 || mayBeIndexed(wanted.terms.first)
    else { return nil }
    let middle = subplans.count
    var node = try make().flatMap { wanted.cost(of: $0.facts) < cost ? $0 : nil }
    // A vector index is approximate, so it would change the result.
    if node?.subtree.contains(where: { !$0.detail.indexOrder.isEmpty }) == true { node = nil }
    subplans.removeSubrange(node == nil ? middle..<subplans.count : first..<middle)
    return node
  }

  /// False for a table's column that no index has. A large join is too costly to plan on a chance.
  private func mayBeIndexed(_ term: SortTerm?) -> Bool {
    guard case .column(let id, _)? = term?.expression, let origin = origins[id],
      let table = session.catalog.relation(origin.relation), !session.catalog.hasChildren(table.id)
    else { return true }
    return table.indexes.compactMap(session.catalog.index).contains { index in
      index.keys.contains { $0.attribute == origin.attribute }
    }
  }

  func plan(_ source: LogicalPlan, preferring wanted: RequiredOrdering) throws(EngineError)
    -> PlanNode
  {
    wantedOrder = wanted
    defer { wantedOrder = nil }
    return try plan(source)
  }

  /// Plans rows in the wanted order, unless a sort of all rows is cheaper.
  func planPresorted(_ source: LogicalPlan, _ wanted: RequiredOrdering) throws(EngineError)
    -> (node: PlanNode, isSorted: Bool)
  {
    let first = subplans.count
    let input = try plan(source, preferring: wanted)
    if isSorted(input, by: wanted.terms) { return (input, true) }
    guard wanted.stopsEarly, settings.allowsIncrementalSort,
      wanted.rowLimit ?? 1 < input.facts.rows,
      wanted.terms.allSatisfy(\.expression.isRepeatable)
    else { return (input, false) }
    let cost =
      input.facts.cost + settings.sort(rows: input.facts.rows, limit: wanted.rowLimit).start
    var prefix = wanted
    prefix.terms = Array(wanted.terms.dropLast().prefix(3).prefix { !isAggregated($0.expression) })
    while !prefix.terms.isEmpty {
      let node = try replanned(source, for: wanted, below: cost, subplansFrom: first) {
        () throws(EngineError) in
        try incrementalSort(plan(source, preferring: prefix), from: prefix.terms, to: wanted.terms)
      }
      if let node { return (node, true) }
      prefix.terms.removeLast()
    }
    return (input, false)
  }

  /// Plans the input of a grouping or a window again, in order.
  func replannedInOrder(
    _ source: LogicalPlan, _ wanted: RequiredOrdering, below cost: Double, subplansFrom first: Int
  ) throws(EngineError) -> PlanNode? {
    guard wanted.terms.allSatisfy(\.expression.isRepeatable) else { return nil }
    return try replanned(source, for: wanted, below: cost, subplansFrom: first) {
      () throws(EngineError) in
      let (node, isSorted) = try planPresorted(source, wanted)
      return isSorted ? node : nil
    }
  }

  /// Whether a key is the result of an aggregate or a window function, which no index has.
  private func isAggregated(_ key: BoundExpression) -> Bool {
    key.columns.contains { id in
      switch columnOrigins[id] {
      case .aggregate?, .window?: true
      case .expression(let inner)?: inner.columns.allSatisfy { $0 < id } && isAggregated(inner)
      case .table?, nil: false
      }
    }
  }

  private func incrementalSort(_ input: PlanNode, from prefix: [SortTerm], to terms: [SortTerm])
    throws(EngineError) -> PlanNode?
  {
    let facts = input.facts
    guard !prefix.isSatisfied(by: [], fixed: facts.fixed), isSorted(input, by: prefix) else {
      return nil
    }
    let compiler = ExpressionCompiler(input.outputs, self)
    let operation = IncrementalSort(
      input: input, presorted: try CompiledOrder(prefix, compiler),
      order: try CompiledOrder(terms, compiler))
    let result = PlanNode("Incremental Sort", input.outputs, inputs: [input], running: operation)
    result.detail.sortKeys = terms
    result.detail.presortedCount = prefix.count
    let varying = prefix.map(\.expression).filter { key in !facts.fixed.contains { $0.matches(key) }
    }
    let groups = distinctCount(varying, among: facts.rows)
    var prices = settings
    prices.allowsSort = true
    // Groups differ in size, so PostgreSQL assumes that they are half as large again.
    let sort = prices.sort(rows: 1.5 * facts.rows / groups)
    result.facts.startCost += (facts.cost - facts.startCost) / groups + sort.start
    result.facts.cost += groups * (sort.total + 2 * settings.row) + facts.rows * settings.row
    result.facts.order = terms
    result.facts.fixed = facts.fixed
    return result
  }

  /// Plans the nodes that can pass a wanted order on to their input; nil for any other.
  func planKeepingOrder(_ logical: LogicalPlan, _ conditions: [BoundExpression], isPulled: Bool)
    throws(EngineError) -> PlanNode?
  {
    let node = try requiring(needed) { () throws(EngineError) in
      try planUnfiltered(logical, conditions)
    }
    guard let node else { return nil }
    return try filtered(node, conditions, isPulled: isPulled)
  }

  private func planUnfiltered(_ logical: LogicalPlan, _ conditions: [BoundExpression])
    throws(EngineError) -> PlanNode?
  {
    var wanted = takeWantedOrder().flatMap { $0.stopsEarly ? $0 : nil }
    if let limit = wanted?.rowLimit {
      wanted?.rowLimit = limit / max(selectivity(conditions), 1e-9)
    }
    switch (logical, wanted) {
    case (.window(let input, let calls), _): return try planWindow(input, calls, wanted, conditions)
    case (.distinct(let input, let columns), let wanted?):
      return try planDistinct(input, columns, wanted)
    case (.setOperation(let node), let wanted?): return try planMergedUnion(node, wanted)
    default: return nil
    }
  }

  private func planDistinct(_ input: LogicalPlan, _ columns: [ColumnID], _ wanted: RequiredOrdering)
    throws(EngineError) -> PlanNode?
  {
    var (source, terms) = (input, wanted.terms)
    if case .sort(let rows, let own) = input {
      // DISTINCT ON keeps the first row in its own order.
      guard terms.isSatisfied(by: own, fixed: []) else { return nil }
      (source, terms) = (rows, own)
    } else {
      guard !terms.isEmpty, terms.allSatisfy({ columns.contains(where: $0.expression.isColumn) })
      else { return nil }
      for id in columns where !terms.contains(where: { $0.expression.isColumn(id) }) {
        terms.append(SortTerm(ascending: .column(id, SQLType(type(of: id)))))
      }
    }
    let first = subplans.count
    let rows = try plan(input)
    let whole = try planDistinct(rows, columns)
    let own = wanted.ofGroups(whole.facts.rows, among: rows.facts.rows, sortedBy: terms)
    guard
      let sorted = try replannedInOrder(source, own, below: whole.facts.cost, subplansFrom: first)
    else { return whole }
    let result = try planDistinct(sorted, columns)
    result.facts.order = terms
    return result
  }
}

extension RequiredOrdering {
  var stopsEarly: Bool { isLimited || rowLimit != nil }

  /// The cost of the wanted rows. As in PostgreSQL, an unknown LIMIT takes a tenth of all rows.
  func cost(of facts: NodeFacts) -> Double {
    let share = rowLimit.map { min(1, $0 / max(facts.rows, 1)) } ?? (isLimited ? 0.1 : 1)
    return facts.startCost + (facts.cost - facts.startCost) * share
  }

  /// The input rows that make up the wanted groups.
  func ofGroups(_ groups: Double, among rows: Double, sortedBy terms: [SortTerm])
    -> RequiredOrdering
  {
    RequiredOrdering(
      terms: terms, rowLimit: rowLimit.map { $0 * rows / max(groups, 1) }, isLimited: isLimited)
  }
}

extension LogicalPlan {
  /// Whether the nodes that plan their input several times are nested at most `depth` deep, which
  /// keeps the planning time from growing exponentially.
  func canBeReplanned(depth: Int) -> Bool {
    var depth = depth
    switch self {
    case .modify: return false
    case .limit, .aggregate, .distinct, .window: depth -= 1
    default: break
    }
    func isTooDeep(_ part: BoundExpression) -> Bool {
      guard case .subquery(let subquery) = part else { return false }
      return !subquery.plan.plan.canBeReplanned(depth: depth)
    }
    return depth >= 0 && inputs.allSatisfy { $0.canBeReplanned(depth: depth) }
      && !expressions.contains { $0.contains(where: isTooDeep) }
  }
}
