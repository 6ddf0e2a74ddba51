import EngineAPI

/// Fast path for a SELECT, UPDATE, or DELETE that identifies its row by a full unique key. It looks
/// up the row and evaluates expressions without building batches.
///
///     UPDATE t SET n = n + 1 WHERE id = 7
///     key 7 ─► index ─► visible version ─► (id, n) ─► other conditions ─► n + 1
final class KeyedRow {
  private let index: ObjectID
  private let relation: ObjectID
  private let key: [any Evaluator]
  /// The conditions that the index lookup does not evaluate.
  private let condition: (any Evaluator)?
  /// The table attributes that the expressions reference.
  let attributes: [Int]
  /// The plan's output expressions.
  private let items: [any Evaluator]

  /// - Parameter outputs: the plan's output columns.
  /// - Returns: nil if the plan is not a unique key lookup.
  init?(_ plan: LogicalPlan, _ outputs: [ColumnID], _ planner: Planner) throws(EngineError) {
    if planner.session.database.environment.budget.forces(.general) { return nil }
    var input = plan
    var computed: [LogicalPlan.Computed] = []
    if case .project(let below, let items) = plan {
      input = below
      computed = items.filter { outputs.contains($0.id) }
    }
    guard case .filter(.scan(let scan), let filter) = input,
      let table = planner.session.catalog.relation(scan.relation), table.kind == .table,
      planner.session.shardKey(of: table) == nil, planner.session.database.remote == nil,
      !table.isSystem, !planner.session.catalog.hasChildren(table.id),
      planner.settings.allowsIndexScan, !filter.hasSubquery,
      !computed.contains(where: \.expression.hasSubquery)
    else { return nil }
    let conditions = filter.conjuncts
    let paths = IndexPath.all(ScannedTable(table, scan, planner.session), conditions)
    guard let path = paths.first(where: { $0.isUnique && $0.index.predicate == nil }) else {
      return nil
    }
    var named = Set(outputs)
    filter.collectDeep(into: &named)
    for item in computed { item.expression.collectDeep(into: &named) }
    let layout = scan.outputs.filter { named.contains($0.id) }
    guard layout.allSatisfy({ $0.attribute >= 0 }) else { return nil }
    let compiler = ExpressionCompiler(layout.map(\.id), planner)
    let rest = conditions.indices.filter { !path.covered.contains($0) }.map { conditions[$0] }
    condition = try compiler.compile(ifAny: BoundExpression.conjunction(rest))
    var items: [any Evaluator] = []
    for id in outputs {
      let item = computed.first { $0.id == id }?.expression
      guard item != nil || layout.contains(where: { $0.id == id }) else { return nil }
      items.append(try compiler.compile(item ?? .column(id, .unknown)))
    }
    self.items = items
    key = try ExpressionCompiler([], planner).compile(path.equal.map(\.expression))
    attributes = layout.map(\.attribute)
    index = path.index.storage
    relation = table.id
  }

  /// Calls `take` with each output row.
  /// - Returns: the row count, or nil if the fast path does not apply and the full plan must run.
  func read(_ context: ExecutionContext, _ take: ([SQLValue]) throws(EngineError) -> Void)
    throws(EngineError) -> Int?
  {
    guard context.meter == nil, context.session.transaction?.serializable == nil,
      let plan = try context.session.writePlans.plan(relation, context.session),
      let tree = tree(in: plan)
    else { return nil }
    let heap = plan.heap
    var count = 0
    for version in try versions(tree, heap, fetching: attributes, context)
    where heap.isVisible(version, to: context.visibility) {
      let row = attributes.map { heap.value(version, $0) }
      guard try accepts(row, context) else { continue }
      heap.recorder?.noteReads([version], in: heap)
      try take(try items.values(row, context))
      count += 1
    }
    return count
  }

  func tree(in plan: WritePlan) -> BTreeIndex? {
    plan.indexes.first { $0.storage == index }?.tree
  }

  /// Returns the row versions with this key. More than one is visible only while a deferred
  /// constraint is violated.
  /// - Parameter wanted: the attributes that will be read.
  func versions(
    _ tree: BTreeIndex, _ heap: Heap, fetching wanted: [Int], _ context: ExecutionContext
  )
    throws(EngineError) -> [Int]
  {
    let found: [Int]
    if key.count == 1 {
      let value = try key[0].value([], context)
      if value.isNull { return [] }
      found = tree.versions(of: tree.key(value))
    } else {
      var values: [SQLValue] = []
      for evaluator in key {
        let value = try evaluator.value([], context)
        if value.isNull { return [] }
        values.append(value)
      }
      found = tree.versions(of: tree.key(values))
    }
    heap.recorder?.noteSearch(of: index, in: heap)
    if let newest = found.last { heap.prefetch(newest, wanted) }
    context.work.countLookup(in: tree, found: found)
    var pages = PageReader(heap, context)
    pages.read(tree)
    tree.usage.fetchCount += pages.fetch(unique: found) ? 1 : 0
    return found
  }

  /// Whether `row` satisfies the conditions that the index lookup does not evaluate.
  /// - Parameter row: the values of ``attributes``.
  func accepts(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> Bool {
    try condition?.isTrue(row, context) ?? true
  }

  /// Evaluates one output column for `row`.
  func output(_ columnIndex: Int, of row: [SQLValue], _ context: ExecutionContext)
    throws(EngineError)
    -> SQLValue
  {
    try items[columnIndex].value(row, context)
  }
}
