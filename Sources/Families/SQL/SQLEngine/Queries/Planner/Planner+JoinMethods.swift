import EngineAPI

/// Chooses a join method: hash join, merge join or nested loop.
///
/// **Source:** PostgreSQL 15, `joinpath.c` and `costsize.c`, for the methods and their costs.
extension Planner {
  /// The description of a join that all join methods work from.
  struct JoinTask {
    var kind: JoinNode.Kind
    var left: JoinSide
    var right: JoinSide
    var on: [BoundExpression]
    /// The equijoin keys of each side. `rest` holds the conditions that are not equijoin
    /// conditions.
    var leftKeys: [BoundExpression] = []
    var rightKeys: [BoundExpression] = []
    var equalities: [BoundExpression] = []
    var rest: [BoundExpression] = []
    /// The columns that parent nodes reference.
    var kept: Set<ColumnID>
    /// The estimated output rows. `pairs` estimates the row pairs that satisfy all conditions, and
    /// `keyPairs` those with equal keys.
    var rows = 1.0
    var pairs = 1.0
    var keyPairs = 1.0

    init(
      _ kind: JoinNode.Kind, _ left: JoinSide, _ right: JoinSide, _ on: [BoundExpression],
      keeping kept: Set<ColumnID>
    ) {
      self.kind = kind
      self.left = left
      self.right = right
      self.on = on
      self.kept = kept
      for condition in on {
        if let (a, b) = condition.equalitySides(left.columns, right.columns) {
          leftKeys.append(a)
          rightKeys.append(b)
          equalities.append(condition)
        } else {
          rest.append(condition)
        }
      }
    }

    /// The same join with its sides swapped; nil for a semi or anti join.
    var swapped: JoinTask? {
      guard let turned = kind.swapped else { return nil }
      var result = JoinTask(turned, right, left, on, keeping: kept)
      result.rows = rows
      (result.pairs, result.keyPairs) = (pairs, keyPairs)
      return result
    }
  }

  /// A costed join method, whose node has not been built yet.
  struct Method {
    var startupCost: Double
    var cost: Double
    var make: () throws(EngineError) -> PlanNode
  }

  func joined(
    _ kind: JoinNode.Kind, _ left: JoinSide, _ right: JoinSide, _ on: [BoundExpression],
    keeping kept: Set<ColumnID>, inOrder: Bool = false, knowing known: EqualColumns? = nil
  ) throws(EngineError) -> PlanNode {
    var task = JoinTask(kind, left, right, on, keeping: kept)
    estimate(&task, knowing: known)
    if inOrder, let method = try indexLoop(task, allowsScan: true) {
      return try node(of: method, task)
    }
    var methods = [hashJoin(task), loopJoin(task)].compactMap { $0 }
    if let swapped = task.swapped {
      methods += [hashJoin(swapped), loopJoin(swapped)].compactMap { $0 }
    }
    if let method = try indexLoop(task) { methods.append(method) }
    if let swapped = task.swapped, let method = try indexLoop(swapped) {
      methods.append(method)
    }
    if let inner = try withDistinctKeys(task), let method = try indexLoop(inner) {
      methods.append(method)
    }
    if let method = try mergeJoin(task, below: methods.map(\.cost).min() ?? .infinity) {
      methods.append(method)
    }
    guard var best = methods.first else { throw .internalError("a join that nothing can do") }
    for method in methods.dropFirst() where method.cost < best.cost { best = method }
    return try node(of: best, task)
  }

  private func node(of best: Method, _ task: JoinTask) throws(EngineError) -> PlanNode {
    let node = try best.make()
    node.facts.rows = task.rows
    node.facts.startCost = best.startupCost
    node.facts.cost = best.cost
    return node
  }

  private func estimate(_ task: inout JoinTask, knowing known: EqualColumns? = nil) {
    let leftRows = task.left.node.facts.rows
    let rightRows = task.right.node.facts.rows
    var (share, known) = (1.0, known)
    for (condition, (a, b)) in zip(task.equalities, zip(task.leftKeys, task.rightKeys)) {
      if let pair = known?.pair(of: condition), known?.add(pair) == false { continue }
      share /= max(distinctCount([a], among: leftRows), distinctCount([b], among: rightRows), 1)
    }
    if task.leftKeys.count > 1 {
      // The columns of a composite unique key are not independent.
      let counts = [(task.left, task.leftKeys), (task.right, task.rightKeys)]
        .compactMap { side, keys in side.source.flatMap { uniqueCount(of: $0.plan, by: keys) } }
      if let count = counts.min() { share = max(share, 1 / count) }
    }
    task.keyPairs = max(1, leftRows * rightRows * share)
    for condition in task.rest where !condition.isEquality { share *= selectivity(condition) }
    let pairs = max(1, leftRows * rightRows * share)
    task.pairs = pairs
    switch task.kind {
    case .inner: task.rows = pairs
    case .left: task.rows = max(pairs, leftRows)
    case .right: task.rows = max(pairs, rightRows)
    case .full: task.rows = max(pairs, leftRows, rightRows)
    case .semi: task.rows = matchedRowCount(task)
    case .anti: task.rows = unmatchedRowCount(task)
    }
  }

  /// Estimates the left rows whose key occurs on the right.
  private func matchedRowCount(_ task: JoinTask) -> Double {
    let leftRows = task.left.node.facts.rows
    var share = task.leftKeys.isEmpty ? 0.5 : 1
    for (a, b) in zip(task.leftKeys, task.rightKeys) {
      let mine = distinctCount([a], among: leftRows)
      let theirs = distinctCount([b], among: task.right.node.facts.rows)
      share *= min(1, theirs / max(mine, 1)) * (1 - (statistics(of: a)?.nullFraction ?? 0))
    }
    return max(1, leftRows * share)
  }

  func unmatchedRowCount(_ task: JoinTask) -> Double {
    let leftRows = task.left.node.facts.rows
    return max(1, leftRows - matchedRowCount(task), leftRows * 0.1)
  }

  /// The table's row count if the columns include a unique key; otherwise nil.
  func uniqueCount(of plan: LogicalPlan, by columns: [BoundExpression]) -> Double? {
    guard plan.isTable else { return nil }
    let found = columns.compactMap { column -> (relation: ObjectID, attribute: Int)? in
      guard case .column(let id, _) = column.withoutRelabeling else { return nil }
      return origins[id]
    }
    guard let first = found.first, let relation = session.catalog.relation(first.relation) else {
      return nil
    }
    let attributes = Set(found.map(\.attribute))
    let isKey = relation.indexes.contains { index in
      guard let definition = session.catalog.index(index), definition.isUnique,
        definition.predicate == nil, let parts = definition.attributes
      else { return false }
      return attributes.isSuperset(of: parts)
    }
    return isKey ? max(1, tableSize(relation).rows) : nil
  }

  // MARK: - Hash join

  private func hashJoin(_ task: JoinTask) -> Method? {
    guard !task.leftKeys.isEmpty else { return nil }
    let (left, right) = (task.left.node, task.right.node)
    let keys = Double(task.leftKeys.count)
    let build =
      right.facts.cost + right.facts.rows * (settings.operation * keys + settings.row)
      + PlannerSettings.penalty(settings.allowsHashJoin)
    let probe = left.facts.rows * settings.operation * keys * 1.5
    let tests = settings.operation * Double(task.rest.count) * task.keyPairs
    let start = build + left.facts.startCost
    return Method(
      startupCost: start,
      cost: build + left.facts.cost + probe + tests + task.rows * settings.row
    ) { () throws(EngineError) in
      let hash = self.passThrough(right, "Hash")
      hash.facts.startCost = right.facts.cost
      let node = try self.joinNode("Hash Join", task, left, hash, .hash)
      node.detail.hashConditions = task.equalities
      node.detail.joinFilter = task.rest
      return node
    }
  }

  /// A pass-through node, added so that the plan has the same shape as PostgreSQL's.
  func passThrough(_ input: PlanNode, _ name: String) -> PlanNode {
    let node = PlanNode(
      name, input.outputs, inputs: [input], running: PassThrough(input: input))
    node.facts = input.facts
    return node
  }

  // MARK: - Merge join

  private func mergeJoin(_ task: JoinTask, below limit: Double) throws(EngineError) -> Method? {
    // Both the sort and the join evaluate the keys, so the keys must not be volatile.
    guard !task.leftKeys.isEmpty, !task.equalities.contains(where: \.isVolatile) else { return nil }
    let (left, right) = (task.left.node, task.right.node)
    let rowWork =
      (left.facts.rows + right.facts.rows) * settings.operation * Double(task.leftKeys.count)
    let penalty = PlannerSettings.penalty(settings.allowsMergeJoin)
    // Give up if a merge join would be too expensive even with free sorting.
    guard left.facts.cost * 0.2 + right.facts.cost * 0.2 + rowWork + penalty < limit else {
      return nil
    }
    let terms = { (keys: [BoundExpression]) in keys.map(SortTerm.init(ascending:)) }
    let leftSorted = try ordered(task.left, by: terms(task.leftKeys))
    let rightSorted = try ordered(task.right, by: terms(task.rightKeys))
    let tests = settings.operation * Double(task.rest.count) * task.keyPairs
    let cost =
      leftSorted.facts.cost + rightSorted.facts.cost + rowWork + tests
      + task.rows * settings.row + penalty
    return Method(
      startupCost: leftSorted.facts.startCost + rightSorted.facts.startCost + penalty, cost: cost
    ) { () throws(EngineError) in
      let node = try self.joinNode("Merge Join", task, leftSorted, rightSorted, .merge)
      node.detail.mergeConditions = task.equalities
      node.detail.joinFilter = task.rest
      if [.inner, .semi, .anti].contains(task.kind) {
        node.facts.order = terms(task.leftKeys)
      }
      return node
    }
  }

  // MARK: - Building nodes

  func joinNode(
    _ name: String, _ task: JoinTask, _ left: PlanNode, _ right: PlanNode,
    _ matching: JoinRun.Matching
  ) throws(EngineError) -> PlanNode {
    let tests = matching == .loop ? task.on : task.rest
    let shape = JoinShape(
      left: left.outputs, right: right.outputs, kept: task.kept,
      tested: Self.referencedColumns(in: tests),
      isSemiOrAnti: task.kind == .semi || task.kind == .anti)
    let residual = try ExpressionCompiler(shape.pairs, self).compile(
      ifAny: BoundExpression.conjunction(tests))
    let isKeyed = matching != .loop
    let leftKeys =
      isKeyed ? try ExpressionCompiler(left.outputs, self).compile(task.leftKeys) : []
    let rightKeys =
      isKeyed ? try ExpressionCompiler(right.outputs, self).compile(task.rightKeys) : []
    let kind = task.kind
    var operation = BatchJoin(
      kind: kind, matching: matching, left: left, right: right,
      types: task.leftKeys.map(\.type.comparedAs), leftKeys: leftKeys, rightKeys: rightKeys,
      residual: residual, shape: shape)
    if matching == .hash {
      addKeyFilter(&operation, task)
      operation.sources = isReadOnly ? Self.sources(of: operation) : []
    }
    let node = PlanNode(name, shape.outputs, inputs: [left, right], running: operation)
    node.detail.join = kind
    if matching == .loop, [.inner, .semi, .anti].contains(kind) {
      node.facts.order = left.facts.order
    }
    return node
  }

  /// If one side is much smaller, uses its keys to filter the rows of the other side.
  private func addKeyFilter(_ join: inout BatchJoin, _ task: JoinTask) {
    let (left, right) = (task.left.node.facts.rows, task.right.node.facts.rows)
    let isFree = [task.left, task.right].allSatisfy { $0.source?.plan.isVolatile != true }
    guard isFree else { return }
    if [.inner, .right].contains(task.kind), right * 4 < left {
      join.groups = task.left.source.flatMap { GroupKeys(task.leftKeys, of: $0.plan) }
    } else if [.left, .semi, .anti].contains(task.kind), left * 4 < right {
      join.readsLeftFirst = true
      join.groups = task.right.source.flatMap { GroupKeys(task.rightKeys, of: $0.plan) }
    }
  }

  /// The runtime filter sources for the keys of the side whose unmatched rows are discarded.
  private static func sources(of join: BatchJoin) -> [JoinRuntimeFilter.Source?] {
    if join.readsLeftFirst { return join.rightKeys.map(join.right.source(of:)) }
    guard [.inner, .semi, .right].contains(join.kind) else { return [] }
    return join.leftKeys.map(join.left.source(of:))
  }

  static func referencedColumns(in conditions: [BoundExpression]) -> Set<ColumnID> {
    var columns: Set<ColumnID> = []
    for condition in conditions { condition.collectDeep(into: &columns) }
    return columns
  }
}

extension JoinNode.Kind {
  /// The join type after swapping the sides; nil for a semi or anti join.
  var swapped: JoinNode.Kind? {
    switch self {
    case .inner: .inner
    case .left: .right
    case .right: .left
    case .full: .full
    case .semi, .anti: nil
    }
  }
}
