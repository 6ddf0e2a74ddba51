import EngineAPI

/// Plans a ``HashScan`` for a subquery that is not unnested.
extension Planner {
  /// The subquery or lateral input that is being planned.
  struct Correlation {
    /// Its outer references, which are constant during one run.
    var columns: Set<ColumnID> = []
    /// Whether a part that is the same in every run may be hashed.
    var mayHash = false
  }

  /// The conditions on a plan, divided by when a ``HashScan`` of it applies them.
  private struct HashedConditions {
    var keys: [(outer: BoundExpression, inner: BoundExpression, condition: BoundExpression)] = []
    var early: [BoundExpression] = []
    var late: [BoundExpression] = []
  }

  /// Reading fewer rows than this costs little more than starting a run.
  private static let hashedRowCountMin = 100.0

  /// Runs `work` for a plan that runs once for each outer row.
  func correlating<T>(_ plan: LogicalPlan, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    let (before, columns) = (correlation, Set(plan.freeColumns))
    defer { correlation = before }
    correlation = Correlation(
      columns: columns,
      mayHash: !columns.isEmpty && session.shardMap == nil && session.rewritesQueries
        && plan.isRepeatable)
    return try work()
  }

  /// Requests hashing from the first run on, for a subquery that can fail on unmatched rows.
  func allowHashScans(in plan: LogicalPlan, keyedBy outer: Set<ColumnID>) {
    if let column = plan.outputs.first { hashScanKeys[column] = outer }
    for input in plan.inputs { allowHashScans(in: input, keyedBy: outer) }
  }

  /// - Returns: nil unless the plan has the same rows in every run and cannot fail.
  func planHashScan(_ logical: LogicalPlan, _ conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode?
  {
    guard !hashScanKeys.isEmpty || correlation.mayHash, let column = logical.outputs.first
    else { return nil }
    guard let outer = hashScanKeys[column] else {
      return correlation.mayHash ? try planAlternatives(logical, conditions) : nil
    }
    guard let parts = divided(conditions, on: logical, keyedBy: outer),
      !isIndexed(logical, by: parts)
    else { return nil }
    let pulls = takePullsRows()
    return try filtered(try hashLookup(logical, parts), parts.late, isPulled: pulls)
  }

  /// Plans a part of a correlated subquery twice: as written for the first runs, and hashed for
  /// the others. The number of runs is not known, and one run is cheaper than hashing.
  private func planAlternatives(_ logical: LogicalPlan, _ conditions: [BoundExpression])
    throws(EngineError) -> PlanNode?
  {
    let outer = correlation.columns
    var (closed, all) = (logical, conditions)
    closed.removeJoinConditions(on: outer, into: &all)
    guard !all.isEmpty, !logical.isSystemView, !isPinned(logical),
      case let known = outer.union(logical.outputs),
      all.allSatisfy({ $0.columns.isSubset(of: known) }),
      let parts = divided(all, on: closed, keyedBy: outer),
      !closed.isTable || !isIndexed(closed, by: parts)
    else { return nil }
    let (wanted, pulls, first) = (wantedOrder, pullsRows, subplans.count)
    correlation.mayHash = false
    defer { correlation.mayHash = true }
    let direct = try plan(logical, conditions: conditions)
    let repeated = direct.subtree.map(repeatedRowCount).max() ?? 0
    let terms = wanted?.terms ?? []
    guard repeated >= Self.hashedRowCountMin,
      terms.isEmpty || !terms.isSatisfied(by: direct.facts.order, fixed: direct.facts.fixed)
    else { return direct }
    let middle = subplans.count
    let lookup = try hashLookup(closed, parts)
    let input = lookup.inputs[0].facts
    // A join can be far larger than its tables. These may still be hashed one by one.
    guard input.rows <= 10 * repeated else {
      subplans.removeSubrange(first...)
      (wantedOrder, pullsRows) = (wanted, pulls)
      return nil
    }
    let hashed = try filtered(lookup, parts.late, isPulled: pulls)
    subplans.removeSubrange(middle...)
    let price = (input.cost + input.rows * settings.row) / max(direct.facts.cost, 1)
    let operation = Alternatives(direct, hashed, directRunCount: Int(min(price, 1e6).rounded(.up)))
    let node = PlanNode(
      "Alternatives", operation.outputs, inputs: [direct, hashed], running: operation)
    node.facts = NodeFacts(
      rows: direct.facts.rows, startCost: direct.facts.startCost, cost: direct.facts.cost)
    return node
  }

  /// The rows that a scan reads in every run, whatever the values of other tables' columns are.
  private func repeatedRowCount(_ node: PlanNode) -> Double {
    let searched = node.detail.indexConditions
    guard node.inputs.isEmpty, searched.allSatisfy({ $0.columns.count == 1 }) else { return 0 }
    guard searched.isEmpty, let table = node.scanned.flatMap(session.catalog.relation) else {
      return node.facts.rows
    }
    return tableSize(table).rows
  }

  private func isIndexed(_ logical: LogicalPlan, by parts: HashedConditions) -> Bool {
    parts.keys.contains { key in
      guard case .column(let id, _) = key.inner.withoutRelabeling else { return false }
      return logical.isIndexed(id, session.catalog)
    }
  }

  /// - Returns: nil if the plan cannot be hashed, or no condition is a key.
  private func divided(
    _ conditions: [BoundExpression], on logical: LogicalPlan, keyedBy outer: Set<ColumnID>
  ) -> HashedConditions? {
    guard logical.freeColumns.isEmpty, !logical.mayFailUnmatched,
      workTable == nil || logical.freeCommonTables.isEmpty
    else { return nil }
    let inner = Set(logical.outputs)
    var parts = HashedConditions()
    for condition in conditions {
      if let (value, key) = condition.equalitySides(outer, inner), !key.mayFail,
        parts.late.isEmpty || !value.mayFail
      {
        parts.keys.append((value, key, condition))
      } else if condition.columns.isSubset(of: inner), !condition.mayFail {
        parts.early.append(condition)
      } else {
        // Without a join condition, the input could be a cross product.
        if logical.innerJoinTables.count(where: { !$0.isDisjoint(with: condition.columns) }) > 1 {
          return nil
        }
        parts.late.append(condition)
      }
    }
    return parts.keys.isEmpty ? nil : parts
  }

  private func hashLookup(_ logical: LogicalPlan, _ parts: HashedConditions) throws(EngineError)
    -> PlanNode
  {
    (wantedOrder, pullsRows) = (nil, false)
    let input = try requiring(needed) { () throws(EngineError) in
      try plan(logical, conditions: parts.early)
    }
    let keys = parts.keys
    let scan = HashScan(
      input: input, types: keys.map(\.outer.type.comparedAs),
      innerKeys: try ExpressionCompiler(input.outputs, self).compile(keys.map(\.inner)),
      outerKeys: try ExpressionCompiler([], self).compile(keys.map(\.outer)),
      commonTables: logical.freeCommonTables.sorted())
    let node = PlanNode("Hash Lookup", input.outputs, inputs: [input], running: scan)
    node.detail.filter = keys.map(\.condition)
    node.facts.rows = max(1, input.facts.rows * selectivity(node.detail.filter))
    return node
  }

  /// For an uncorrelated `(a, b) IN (SELECT …)`, a node with only the rows that can decide the
  /// result; nil for other subqueries.
  func hashedCandidates(of subquery: BoundSubquery, _ input: PlanNode) throws(EngineError)
    -> PlanNode?
  {
    let (logical, inner) = (subquery.plan.plan, Set(subquery.columns))
    guard subquery.kind == .any, let test = subquery.test, !test.isVolatile, logical.isRepeatable,
      session.rewritesQueries, session.shardMap == nil,
      workTable == nil || logical.freeCommonTables.isEmpty
    else { return nil }
    let outer = test.columns.subtracting(inner)
    let keys = test.conjuncts.compactMap { $0.equalitySides(outer, inner) }
    // An earlier comparison can guard one that may fail.
    guard !keys.isEmpty, test.conjuncts.count == 1 || !test.conjuncts.contains(where: \.mayFail)
    else { return nil }
    let scan = HashScan(
      input: input, types: keys.map(\.0.type.comparedAs),
      innerKeys: try ExpressionCompiler(input.outputs, self).compile(keys.map(\.1)),
      outerKeys: try ExpressionCompiler([], self).compile(keys.map(\.0)),
      commonTables: logical.freeCommonTables.sorted(), includesUnknown: true)
    return PlanNode("Hash Lookup", input.outputs, inputs: [input], running: scan)
  }
}

extension LogicalPlan {
  /// Moves the conditions on outer columns out of the ON clauses of a tree of inner joins.
  fileprivate mutating func removeJoinConditions(
    on outer: Set<ColumnID>, into removed: inout [BoundExpression]
  ) {
    guard case .join(var join) = self, join.kind == .inner, !join.isLateral else { return }
    let own = join.condition?.conjuncts ?? []
    removed = own.filter { !$0.columns.isDisjoint(with: outer) } + removed
    join.condition = .conjunction(own.filter { $0.columns.isDisjoint(with: outer) })
    join.right.removeJoinConditions(on: outer, into: &removed)
    join.left.removeJoinConditions(on: outer, into: &removed)
    self = .join(join)
  }
}
