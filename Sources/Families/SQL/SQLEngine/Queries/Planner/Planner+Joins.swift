import EngineAPI
import SQLSyntax

/// Plans joins.
extension Planner {
  /// - Parameter order: an order to get from the first table, and to keep with nested loops.
  func planJoin(_ join: JoinNode, _ conditions: [BoundExpression], keeping order: RequiredOrdering?)
    throws(EngineError)
    -> PlanNode
  {
    if join.kind == .inner, !join.isLateral {
      if let lookups = systemLookups(join, conditions) { return try planJoin(lookups, []) }
      return try planInnerJoins(.join(join), conditions, order)
    }
    if join.isLateral, join.kind == .inner, let items = join.right.singleRowItems {
      return try planComputed(join, items, conditions)
    }
    if let node = try planAntiJoin(join, conditions, keeping: order) { return node }
    var parts = JoinConditions(join, conditions)
    parts.addImplied(of: join, session)
    // Each side must output the columns that this join and the nodes above it need.
    var wanted = join.isLateral ? needed : required
    for condition in parts.on + parts.above { condition.collectDeep(into: &wanted) }
    wantedOrder = order?.restricted(to: Set(join.left.outputs))
    let left = try side(join.left, parts.left, wanted)
    wantedOrder = nil
    let right =
      join.isLateral
      ? try correlating(join.right) { () throws(EngineError) in
        try side(join.right, parts.right, wanted)
      } : try side(join.right, parts.right, wanted)
    if join.kind == .full, !FullJoinRule(left: left.columns, right: right.columns).accepts(parts.on)
    {
      try session.typeCatalog.refuse(
        .sql(
          .featureNotSupported,
          "FULL JOIN is only supported with merge-joinable or hash-joinable join conditions"))
    }
    let node: PlanNode
    if join.isLateral {
      node = try lateral(join.kind, left.node, right.node, join.right, parts.on)
      if order != nil { node.facts.order = left.node.facts.order }
    } else {
      var outputs = required
      for condition in parts.above { condition.collectDeep(into: &outputs) }
      node = try joined(join.kind, left, right, parts.on, keeping: outputs, inOrder: order != nil)
    }
    return try filtered(
      node, parts.above, above: JoinTask(join.kind, left, right, parts.on, keeping: []))
  }

  /// Plans one input of a join with the conditions pushed down to it.
  private func side(
    _ plan: LogicalPlan, _ conditions: [BoundExpression], _ wanted: Set<ColumnID>
  ) throws(EngineError) -> JoinSide {
    let node = try requiring(wanted) { () throws(EngineError) in
      try self.plan(plan, conditions: conditions)
    }
    return JoinSide(
      node: node, columns: Set(plan.outputs),
      source: JoinSide.Source(plan: plan, conditions: conditions, required: wanted))
  }

  /// A single-row `LATERAL (VALUES (…))` needs no join; its values are computed for each left row.
  private func planComputed(
    _ join: JoinNode, _ items: [LogicalPlan.Computed], _ conditions: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    let all = conditions + (join.condition?.conjuncts ?? [])
    let below = all.filter { !$0.isVolatile && !$0.hasSubquery }
    let above = all.filter { $0.isVolatile || $0.hasSubquery }
    let left = try requiring(needed) { () throws(EngineError) in
      try plan(join.left, conditions: below.map { $0.substituting(items) })
    }
    let operation = Extension(
      input: left,
      items: try ExpressionCompiler(left.outputs, self).compile(items.map(\.expression)))
    let node = PlanNode(
      "Project", left.outputs + items.map(\.id), inputs: [left], running: operation)
    return try filtered(node, above)
  }

  /// Plans a tree of inner joins as a unit: pushes conditions down to their tables and picks the
  /// cheapest join order.
  private func planInnerJoins(
    _ plan: LogicalPlan, _ conditions: [BoundExpression], _ order: RequiredOrdering?
  ) throws(EngineError) -> PlanNode {
    let early = try planInnerJoins(plan, conditions, defersSemiJoins: false, order)
    guard order == nil, early.hasDeferrable else { return early.node }
    let late = try planInnerJoins(plan, conditions, defersSemiJoins: true)
    return late.node.facts.cost < early.node.facts.cost ? late.node : early.node
  }

  /// - Parameter defersSemiJoins: whether to apply the semi and anti joins from one table's
  ///   subqueries after all inner joins, whose result may have fewer rows than the table.
  private func planInnerJoins(
    _ plan: LogicalPlan, _ conditions: [BoundExpression], defersSemiJoins: Bool,
    _ ordering: RequiredOrdering? = nil
  ) throws(EngineError) -> (node: PlanNode, hasDeferrable: Bool) {
    var (leaves, pending, implied) = ([LogicalPlan](), conditions, [BoundExpression]())
    plan.flattenInnerJoins(into: &leaves, &pending)
    (pending, implied) = KnownValues(leaves, pending).replacingEqualities(in: pending, session)
    let tables = leaves.map { Set($0.outputs) }
    let all = tables.reduce(into: Set<ColumnID>()) { $0.formUnion($1) }
    let volatile = pending.filter(\.isVolatile)
    pending.removeAll(where: \.isVolatile)
    pending = pending.flatMap { $0.factored(over: tables) ?? [$0] }
    var wanted = required
    for condition in pending + volatile { condition.collectDeep(into: &wanted) }
    var halves: [JoinNode] = []
    var hasDeferrable = false
    var nodes: [PlanNode] = []
    var sources: [JoinSide.Source] = []
    for (leaf, ids) in zip(leaves, tables) {
      let others = all.subtracting(ids)
      func isOwn(_ condition: BoundExpression) -> Bool {
        let columns = condition.columns
        return columns.isDisjoint(with: others) && !columns.isDisjoint(with: ids)
      }
      let own = pending.filter(isOwn)
      pending.removeAll(where: isOwn)
      // A condition with a subquery may be unnested into a join with just this table.
      var queries = own.filter(\.hasSubquery)
      let deferrable = leaves.count > 1 ? queries.compactMap { semiOrAntiJoin($0, over: leaf) } : []
      if !deferrable.isEmpty, deferrable.count == queries.count {
        hasDeferrable = true
        if defersSemiJoins {
          queries = []
          halves += deferrable
        }
      }
      let nested = BoundExpression.conjunction(queries)
      let input = nested.map { LogicalPlan.filter(leaf, $0) } ?? leaf
      wantedOrder = ordering?.restricted(to: ids)
      defer { wantedOrder = nil }
      nodes.append(
        try requiring(wanted) { () throws(EngineError) in
          try self.plan(input, conditions: own.filter { !$0.hasSubquery })
        })
      sources.append(
        .init(plan: input, conditions: own.filter { !$0.hasSubquery }, required: wanted))
    }
    let parts = JoinInputs(
      nodes: nodes, sources: sources, tables: tables, all: all, implied: implied,
      equalColumns: EqualColumns(ifRedundant: pending))
    let later = volatile + halves.compactMap(\.condition)
    let first = tables.firstIndex { ordering?.restricted(to: $0) != nil }
    let tree = first.map { chain(from: $0, of: parts, pending) } ?? order(of: parts, pending)
    var side = try build(tree, parts, &pending, later, inOrder: first != nil)
    for (position, half) in halves.enumerated() {
      let rest = halves[(position + 1)...].compactMap(\.condition)
      side = try applied(half, to: side, later: pending + volatile + rest)
    }
    return (try filtered(side.node, pending + volatile), hasDeferrable)
  }

  /// The semi or anti join that a subquery condition unnests to; nil if it does not become one.
  private func semiOrAntiJoin(_ condition: BoundExpression, over leaf: LogicalPlan) -> JoinNode? {
    guard let unnested = unnested(condition, over: leaf), unnested.condition == nil,
      case .join(let join) = unnested.plan, join.kind == .semi || join.kind == .anti
    else { return nil }
    return join
  }

  /// Applies a deferred semi or anti join to the result of the joins so far.
  private func applied(_ half: JoinNode, to left: JoinSide, later: [BoundExpression])
    throws(EngineError) -> JoinSide
  {
    let all = half.condition?.conjuncts ?? []
    let own = all.filter { $0.columns.isDisjoint(with: left.columns) }
    let on = all.filter { !$0.columns.isDisjoint(with: left.columns) }
    var wanted = required
    for condition in on { condition.collectDeep(into: &wanted) }
    let right = try side(half.right, own, wanted)
    var kept = required
    for condition in later { condition.collectDeep(into: &kept) }
    let node = try joined(half.kind, left, right, on, keeping: kept)
    return JoinSide(node: node, columns: left.columns, source: nil)
  }

  /// The planned inputs of a tree of inner joins.
  struct JoinInputs {
    let nodes: [PlanNode]
    let sources: [JoinSide.Source]
    let tables: [Set<ColumnID>]
    let all: Set<ColumnID>
    /// Equalities that connect tables, and that the tables' own conditions already guarantee.
    var implied: [BoundExpression] = []
    var equalColumns: EqualColumns?
  }

  private func order(of parts: JoinInputs, _ conditions: [BoundExpression]) -> JoinOrder.Tree {
    let count = parts.nodes.count
    if count == 1 { return .table(0) }
    // With too many tables for a bit mask, join them in the order written.
    guard count <= 60 else {
      return (1..<count).reduce(.table(0)) { .join($0, .table($1)) }
    }
    var tables = zip(parts.nodes, parts.sources).map {
      JoinOrder.Table(rows: $0.facts.rows, cost: $0.facts.cost, isGuessed: !$1.plan.isTable)
    }
    var links = conditions.map { condition in
      var set: UInt64 = 0
      let columns = condition.columns
      for (number, table) in parts.tables.enumerated() where !table.isDisjoint(with: columns) {
        set |= 1 << UInt64(number)
      }
      var hasLookup = false
      for number in tables.indices where set >> UInt64(number) & 1 == 1 {
        if let price = lookupCost(condition, number, parts, among: conditions) {
          hasLookup = true
          tables[number].lookups.append(
            JoinOrder.Lookup(tables: set & ~(1 << UInt64(number)), cost: price))
        }
      }
      return JoinOrder.Link(
        tables: set, selectivity: joinSelectivity(condition, parts),
        isEquality: condition.isEquality, isIndexedRange: hasLookup && !condition.isEquality,
        pair: parts.equalColumns?.pair(of: condition))
    }
    correctForCompositeKeys(&links, of: conditions, parts)
    for columns in parts.implied.map(\.columns) {
      let linked = parts.tables.indices.filter { !parts.tables[$0].isDisjoint(with: columns) }
      let set = linked.reduce(UInt64(0)) { $0 | 1 << UInt64($1) }
      links.append(JoinOrder.Link(tables: set, selectivity: 1, isEquality: true))
    }
    return JoinOrder(
      tables: tables, links: links, settings: settings, equalColumns: parts.equalColumns
    ).best()
  }

  /// Corrects the underestimate for a join on a composite unique key, whose columns are not
  /// independent, by raising the selectivity of the last equality between the two tables.
  private func correctForCompositeKeys(
    _ links: inout [JoinOrder.Link], of conditions: [BoundExpression], _ parts: JoinInputs
  ) {
    for last in links.indices where links[last].isEquality {
      let same = links.indices.filter {
        links[$0].isEquality && links[$0].tables == links[last].tables
      }
      guard same.count > 1, same.last == last else { continue }
      let sides = same.flatMap { position -> [BoundExpression] in
        guard case .call(let call) = conditions[position] else { return [] }
        return call.arguments
      }
      let counts = parts.tables.indices.compactMap { number -> Double? in
        guard links[last].tables >> UInt64(number) & 1 == 1 else { return nil }
        let own = sides.filter { $0.columns.isSubset(of: parts.tables[number]) }
        return uniqueCount(of: parts.sources[number].plan, by: own)
      }
      let share = same.reduce(1) { $0 * links[$1].selectivity }
      if let count = counts.min(), share < 1 / count {
        links[last].selectivity = min(1, links[last].selectivity / (share * count))
      }
    }
  }

  /// The cost function for index lookups into a table by a join condition; nil if there is no
  /// index.
  private func lookupCost(
    _ condition: BoundExpression, _ number: Int, _ parts: JoinInputs,
    among conditions: [BoundExpression]
  )
    -> ((Double) -> Double)?
  {
    if !condition.isEquality {
      guard let id = rangeKey(of: condition, number, parts),
        let relation = origins[id].flatMap({ session.catalog.relation($0.relation) })
      else { return nil }
      let others = parts.tables.filter { !$0.isDisjoint(with: condition.columns) }.joined()
      let bounds = conditions.filter {
        rangeKey(of: $0, number, parts) == id && $0.columns.allSatisfy(others.contains)
      }
      return lookupCost(parts.sources[number], tableSize(relation), share: selectivity(bounds))
    }
    let source = parts.sources[number]
    let own = parts.tables[number]
    guard source.plan.isTable || source.plan.canBeProbed || source.plan.isSystemView,
      let (_, inner) = condition.equalitySides(parts.all.subtracting(own), own),
      case .column(let id, _) = inner.withoutRelabeling,
      source.plan.isIndexed(id, session.catalog), let origin = origins[id],
      let relation = session.catalog.relation(origin.relation)
    else { return nil }
    if relation.isSystem { return { _ in Self.systemLookupCost } }
    let size = tableSize(relation)
    let share = statistics(of: inner)?.equalitySelectivity ?? 1 / max(size.rows, 1)
    return lookupCost(source, size, share: share)
  }

  private func lookupCost(_ source: JoinSide.Source, _ size: TableSize, share: Double)
    -> (Double) -> Double
  {
    let settings = settings
    let penalty = PlannerSettings.penalty(settings.allowsNestedLoop && settings.allowsIndexScan)
    return { loops in
      settings.indexScan(
        size, share: share, correlation: 0, conditionCount: 1,
        filterCount: source.conditions.count, isIndexOnly: false, loops: max(loops, 1)
      ).total + penalty
    }
  }

  /// The fraction of row pairs that satisfy a join condition.
  private func joinSelectivity(_ condition: BoundExpression, _ parts: JoinInputs) -> Double {
    guard condition.isEquality, case .call(let call) = condition, call.arguments.count == 2 else {
      return selectivity(condition)
    }
    let counts = call.arguments.map { side -> Double in
      let columns = side.columns
      let table = parts.tables.firstIndex { !$0.isDisjoint(with: columns) }
      let rows = table.map { parts.nodes[$0].facts.rows } ?? 1
      return distinctCount([side], among: rows)
    }
    return 1 / max(counts[0], counts[1], 1)
  }

  private func build(
    _ tree: JoinOrder.Tree, _ parts: JoinInputs, _ pending: inout [BoundExpression],
    _ later: [BoundExpression], inOrder: Bool = false
  ) throws(EngineError) -> JoinSide {
    guard case .join(let a, let b) = tree else {
      guard case .table(let number) = tree else { throw .internalError("a join of nothing") }
      return JoinSide(
        node: parts.nodes[number], columns: parts.tables[number], source: parts.sources[number])
    }
    let left = try build(a, parts, &pending, later, inOrder: inOrder)
    let right = try build(b, parts, &pending, later)
    let ids = left.columns.union(right.columns)
    let missing = parts.all.subtracting(ids)
    let usable = pending.filter { $0.columns.isDisjoint(with: missing) }
    pending.removeAll { $0.columns.isDisjoint(with: missing) }
    var kept = required
    for condition in pending + later { condition.collectDeep(into: &kept) }
    let node = try joined(
      .inner, left, right, usable, keeping: kept, inOrder: inOrder,
      knowing: parts.equalColumns?.within(left.columns, right.columns))
    return JoinSide(node: node, columns: ids, source: nil)
  }

  /// A lateral join, whose right side runs once for each left row.
  private func lateral(
    _ kind: JoinNode.Kind, _ left: PlanNode, _ right: PlanNode,
    _ rightPlan: LogicalPlan, _ on: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    let outputs = left.outputs + right.outputs
    let condition = try ExpressionCompiler(outputs, self).compile(
      ifAny: BoundExpression.conjunction(on))
    let shape = JoinShape(
      left: left.outputs, right: right.outputs, kept: Set(outputs), tested: [], isSemiOrAnti: false)
    let free = rightPlan.freeColumns
    let bound = left.outputs.enumerated().filter { free.contains($0.element) }
      .map { (position: $0.offset, id: $0.element) }
    let operation = RowLoop(
      kind: kind, outer: left, inner: right, shape: shape, condition: condition,
      outerReferences: bound)
    let result = PlanNode("Nested Loop", outputs, inputs: [left, right], running: operation)
    result.detail.join = kind
    result.detail.joinFilter = on
    return result
  }
}

extension JoinNode.Kind {
  var word: String {
    switch self {
    case .inner: "Inner"
    case .left: "Left"
    case .right: "Right"
    case .full: "Full"
    case .semi: "Semi"
    case .anti: "Anti"
    }
  }

  var label: String { self == .inner ? "" : " \(word) Join" }
}

extension BoundExpression {
  var isEquality: Bool {
    if case .call(let call) = self { return call.isOperator && call.name == "=" }
    return false
  }

  /// Splits an equijoin condition into its expressions over the left and the right input.
  func equalitySides(_ left: Set<ColumnID>, _ right: Set<ColumnID>)
    -> (BoundExpression, BoundExpression)?
  {
    guard isEquality, case .call(let call) = self, call.arguments.count == 2 else { return nil }
    let a = call.arguments[0]
    let b = call.arguments[1]
    let integers: [TypeID] = [.int2, .int4, .int8]
    guard
      a.type.id == b.type.id || integers.contains(a.type.id) && integers.contains(b.type.id),
      !a.hasSubquery, !b.hasSubquery, a.type.collation?.isConflict != true
    else { return nil }
    let aColumns = a.columns
    let bColumns = b.columns
    guard !aColumns.isEmpty, !bColumns.isEmpty else { return nil }
    if aColumns.isSubset(of: left), bColumns.isSubset(of: right) { return (a, b) }
    if aColumns.isSubset(of: right), bColumns.isSubset(of: left) { return (b, a) }
    return nil
  }
}

extension LogicalPlan {

  func flattenInnerJoins(into leaves: inout [LogicalPlan], _ conditions: inout [BoundExpression]) {
    switch self {
    case .join(let join) where join.kind == .inner && !join.isLateral:
      conditions += join.condition?.conjuncts ?? []
      join.left.flattenInnerJoins(into: &leaves, &conditions)
      join.right.flattenInnerJoins(into: &leaves, &conditions)
    case .filter(let input, let condition):
      if case .join(let join) = input, join.kind == .inner, !join.isLateral {
        conditions += condition.conjuncts
        input.flattenInnerJoins(into: &leaves, &conditions)
      } else {
        leaves.append(self)
      }
    default: leaves.append(self)
    }
  }

  /// The output expressions of a single-row, non-volatile VALUES plan; nil for any other plan.
  fileprivate var singleRowItems: [Computed]? {
    switch self {
    case _ where isVolatile || expressions.contains(where: \.hasSubquery): return nil
    case .single: return []
    case .values(let ids, let rows) where rows.count == 1:
      return zip(ids, rows[0]).map { Computed(id: $0, expression: $1) }
    case .project(let input, let items) where input.inputs.isEmpty:
      guard let cells = input.singleRowItems else { return nil }
      return items.map { Computed(id: $0.id, expression: $0.expression.substituting(cells)) }
    default: return nil
    }
  }

  /// The output columns of each input of an inner join tree, or of the plan itself if it is not a
  /// join.
  var innerJoinTables: [Set<ColumnID>] {
    var leaves: [LogicalPlan] = []
    var conditions: [BoundExpression] = []
    flattenInnerJoins(into: &leaves, &conditions)
    return leaves.map { Set($0.outputs) }
  }

  /// A rough row estimate, for decisions made before the scans are planned.
  func roughRowCount(_ session: any PlanningContext) -> Int {
    switch self {
    case .scan(let scan): session.estimatedHeap(of: scan.relation)?.versionCount ?? 1000
    case .values(_, let rows): rows.count
    case .filter(let input, _): input.roughRowCount(session) / 3
    case .single: 1
    default: inputs.map { $0.roughRowCount(session) }.max() ?? 1000
    }
  }
}
