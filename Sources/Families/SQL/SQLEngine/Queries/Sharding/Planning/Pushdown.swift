import EngineAPI

/// Decides whether the shards can run a plan on their own rows.
///
/// Everything that it does not know to be safe stays in the router, which costs only traffic.
struct Pushdown {
  typealias Keys = [ColumnID: ShardBound.Key]

  /// What a shard gets when it runs a plan.
  struct Result {
    /// If so, the shards' results together are the plan's. If not, each has all of it.
    var isPartial = false
    var keys: Keys = [:]
    var bounds: [ShardBound] = []
  }

  let planner: Planner
  /// The columns whose values come from the router.
  let given: Set<ColumnID>
  /// The system columns that only the router can interpret. See ``RowAddress``.
  let addresses: [ColumnID: Int]
  /// In a subquery, the keys of the outer row. The running shard has all rows with their values.
  var outerKeys: Keys = [:]

  var session: any PlanningContext { planner.session }

  /// - Returns: nil if the plan needs the router.
  func result(of plan: LogicalPlan) -> Result? {
    guard !session.stack.isExhausted else { return nil }
    switch plan {
    case .scan(let scan): return result(of: scan)
    case .filter: return innerJoin(plan)
    case .join(let join) where join.kind == .inner && !join.isLateral: return innerJoin(plan)
    case .join(let join): return result(of: join)
    case .commonTable, .with, .lockRows, .modify: return nil
    default: break
    }
    var input = Result()
    for child in plan.inputs {
      guard let found = result(of: child), plan.inputs.count == 1 || !found.isPartial else {
        return nil
      }
      input = found
    }
    var computed = plan.expressions
    if case .project(_, let items) = plan {
      computed = items.filter { !$0.expression.isColumn($0.id) }.map(\.expression)
    }
    guard computed.allSatisfy({ allows($0, input.keys) }), !plan.aggregatesWithRoutines else {
      return nil
    }
    return input.isPartial ? result(of: plan, over: input) : Result()
  }

  private func result(of scan: TableScan) -> Result? {
    guard let table = session.catalog.relation(scan.relation), table.kind == .table,
      let placement = session.placement(of: table), !session.catalog.hasChildren(table.id)
    else { return nil }
    guard let key = placement.key else {
      // The router's copy of a reference table has its locks and its system columns.
      let needsRouter = scan.outputs.contains {
        $0.attribute == TableScan.System.version
          ? planner.lockedVersions.contains($0.id)
          : $0.attribute < 0 && planner.needed.contains($0.id)
      }
      return needsRouter ? nil : Result()
    }
    var result = Result(isPartial: true)
    for output in scan.outputs where output.attribute == key.attribute {
      result.keys[output.id] = .init(name: table.columns[key.attribute].name, type: key.type)
    }
    return result
  }

  /// A node that combines rows is safe if it combines only those with one shard key.
  private func result(of plan: LogicalPlan, over input: Result) -> Result? {
    func hasKey(_ expressions: [BoundExpression]) -> Bool {
      expressions.contains { key($0, in: input.keys)?.isNullable == false }
    }
    func renamed(_ items: [LogicalPlan.Computed]) -> Result {
      var result = Result(isPartial: true, bounds: input.bounds)
      for item in items {
        let isKept = item.expression.isColumn(item.id)
        result.keys[item.id] = isKept ? input.keys[item.id] : key(item.expression, in: input.keys)
      }
      return result
    }
    switch plan {
    case .project(_, let items): return renamed(items)
    case .projectSet: return input
    case .aggregate(let node):
      return node.sets == nil && hasKey(node.keys.map(\.expression)) ? renamed(node.keys) : nil
    case .window(_, let calls): return calls.allSatisfy { hasKey($0.partitionBy) } ? input : nil
    case .distinct(_, let ids):
      return ids.contains { input.keys[$0]?.isNullable == false } ? input : nil
    default: return nil
    }
  }

  // MARK: - Joins

  private func innerJoin(_ plan: LogicalPlan) -> Result? {
    let (leaves, conditions) = plan.filteredLeaves
    let inputs = leaves.compactMap(result)
    guard inputs.count == leaves.count else { return nil }
    var partial: [Result] = []
    var keys: Keys = [:]
    for group in groups(of: inputs, conditions) {
      let members = group.map { inputs[$0] }
      let own = members.reduce(into: Keys()) { $0.merge($1.keys) { $1 } }
      keys.merge(own) { $1 }
      if !conditions.contains(where: { links($0, own, outerKeys) }) {
        partial.append(Result(isPartial: true, keys: own, bounds: members.flatMap(\.bounds)))
      }
    }
    guard partial.count < 2, conditions.allSatisfy({ allows(condition: $0, keys) }) else {
      return nil
    }
    guard var result = partial.first else { return Result() }
    result.bounds += conditions.compactMap { bound($0, result.keys) }
    return result
  }

  /// The partial inputs of an inner join, grouped by the equalities between their shard keys.
  func groups(of inputs: [Result?], _ conditions: [BoundExpression]) -> [[Int]] {
    var groups: [(members: [Int], keys: Keys)] = []
    for case (let index, let input?) in inputs.enumerated() where input.isPartial {
      var joined = (members: [index], keys: input.keys)
      groups.removeAll { group in
        guard conditions.contains(where: { links($0, group.keys, input.keys) }) else {
          return false
        }
        joined = (group.members + joined.members, joined.keys.merging(group.keys) { $1 })
        return true
      }
      groups.append(joined)
    }
    return groups.map { $0.members.sorted() }
  }

  /// Each preserved row must meet all of its partners on one shard.
  private func result(of join: JoinNode) -> Result? {
    let (kept, other) = join.kind == .right ? (join.right, join.left) : (join.left, join.right)
    guard var result = result(of: kept),
      let partner = (join.isLateral ? within(result.keys) : self).result(of: other)
    else { return nil }
    let conditions = join.condition?.conjuncts ?? []
    let keys = result.keys.merging(partner.keys) { $1 }
    guard conditions.allSatisfy({ allows(condition: $0, keys) }) else { return nil }
    guard partner.isPartial else { return join.kind == .full && result.isPartial ? nil : result }
    guard conditions.contains(where: { links($0, result.keys, partner.keys) }) else { return nil }
    if join.kind == .full { result.bounds = [] }
    for (id, key) in join.kind == .full ? keys : partner.keys {
      result.keys[id] = .init(name: key.name, type: key.type, isNullable: true)
    }
    return result
  }

  func within(_ keys: Keys) -> Pushdown {
    var inner = self
    inner.outerKeys.merge(keys) { $1 }
    return inner
  }
}

extension LogicalPlan {
  /// The inputs and the conditions of a tree of filters and inner joins.
  var filteredLeaves: (leaves: [LogicalPlan], conditions: [BoundExpression]) {
    if case .filter(let input, let condition) = self {
      let below = input.filteredLeaves
      return (below.leaves, below.conditions + condition.conjuncts)
    }
    var (leaves, conditions) = ([LogicalPlan](), [BoundExpression]())
    flattenInnerJoins(into: &leaves, &conditions)
    return (leaves, conditions)
  }

  func filtered(by conditions: [BoundExpression]) -> LogicalPlan {
    BoundExpression.conjunction(conditions).map { .filter(self, $0) } ?? self
  }

  /// The scans that produce the plan's rows, without those in subqueries.
  var scans: [TableScan] {
    if case .scan(let scan) = self { [scan] } else { inputs.flatMap(\.scans) }
  }

  fileprivate var aggregatesWithRoutines: Bool {
    switch self {
    case .aggregate(let node): node.calls.contains(where: \.definition.runsRoutines)
    case .window(_, let calls):
      calls.contains {
        if case .aggregate(let own) = $0.function { own.runsRoutines } else { false }
      }
    default: false
    }
  }
}
