import EngineAPI

/// Converts a logical plan to a physical plan.
///
/// The rules, in order: subqueries in conditions become joins (``Planner+Subqueries.swift``);
/// conditions are pushed down to their tables; inner joins are reordered by cost (``JoinOrder``);
/// equalities become hash joins; equalities and ranges on indexed columns become index scans;
/// unreferenced columns are not read, and columns are dropped after their last use.
final class Planner {
  let session: any PlanningContext
  /// The columns referenced anywhere in the statement.
  var needed: Set<ColumnID>
  /// The types of the columns whose values are compared directly, as in DISTINCT or UNION.
  let columnTypes: [ColumnID: TypeID]
  /// The columns referenced by the nodes above the one being planned.
  var required: Set<ColumnID>
  /// The session's planner settings.
  let settings: PlannerSettings
  /// The order that the parent prefers from the next node planned; see ``takeWantedOrder()``.
  var wantedOrder: RequiredOrdering?
  /// Whether the parent fetches rows on demand and may stop early. Applies to the next node
  /// planned; see ``takePullsRows()``.
  var pullsRows = false
  /// The expected number of runs of the subplan being planned, for costing.
  var loops = 1.0
  /// The table and attribute that each column ID comes from, for looking up statistics.
  var origins: [ColumnID: (relation: ObjectID, attribute: Int)] = [:]
  /// The name or defining expression of each column, for EXPLAIN.
  var columnOrigins: [ColumnID: ColumnOrigin] = [:]
  /// The subqueries in expressions, in planning order.
  var subplans: [SubplanNode] = []
  /// The CTE whose recursive term is being planned.
  var workTable: Int?
  /// The names of CTEs, keyed by index.
  var commonTableNames: [Int: String] = [:]
  /// The estimated rows of each CTE, or of its work table while its recursive term is planned.
  var commonTableRows: [Int: Double] = [:]
  /// The constant LIMIT that ``pullsRows`` comes from, if any.
  var pulledRowLimit: Double?
  /// Whether ``pullsRows`` comes from a LIMIT or an EXISTS, and not from a cursor or side effects.
  var isBelowLimit = false
  /// Whether the statement has no side effects, so that when and how many rows it reads is
  /// unobservable.
  private(set) var isReadOnly = false
  /// The selectivities that took an evaluation of the condition on a column's statistics.
  var sampledSelectivities: [(condition: BoundExpression, share: Double)] = []
  /// The statistics of the tables that have been estimated so far.
  var knownStatistics: [ObjectID: TableStatistics] = [:]
  /// Whether the plan may never run, so that it must not lock partitions yet.
  var isTentative = false
  /// Whether some values of the parameters would let a scan read far less than this plan does.
  var dependsOnValues = false
  /// The ``JoinedRows/values`` of the writes and locking clauses that are being planned.
  var pinnedColumns: Set<ColumnID> = []
  /// The version columns of the rows that the statement locks or writes.
  var lockedVersions: Set<ColumnID> = []
  /// The outer columns by which a ``HashScan`` may search a plan, keyed by the plan's first column.
  var hashScanKeys: [ColumnID: Set<ColumnID>] = [:]
  var correlation = Correlation()
  /// While a filter above an outer join is planned: the columns of each nullable side, and the
  /// fraction of the rows that have no match there.
  var nullExtended: [(columns: Set<ColumnID>, share: Double)] = []
  var sharding = ShardPlanning()
  private var nextColumn: ColumnID
  /// The locks of the statement's tables, and of the partitions and children that the plan scans.
  var locks: [(relation: ObjectID, mode: LockMode)] = []

  init(
    session: any PlanningContext, needed: Set<ColumnID>, columnTypes: [ColumnID: TypeID],
    nextColumn: ColumnID = 1 << 20
  ) {
    self.session = session
    self.needed = needed
    self.columnTypes = columnTypes
    self.nextColumn = nextColumn
    required = needed
    settings = PlannerSettings(session)
  }

  /// The binder's results besides the logical plan.
  struct Bindings {
    let locks: [BoundStatement.Lock]
    fileprivate let columnTypes: [ColumnID: TypeID]
    fileprivate let columnNames: [ColumnID: (table: String, name: String)]
    fileprivate let columnCount: Int

    /// - Throws: 42501 if the role lacks a privilege that the statement requires.
    init(_ binder: Binder) throws(EngineError) {
      try binder.access.checkAccessRequests()
      (locks, columnTypes) = (binder.lookup.locks, binder.planColumns.columnTypes)
      (columnNames, columnCount) = (binder.planColumns.columnNames, binder.planColumns.columnCount)
    }
  }

  /// Creates a planner for a statement with the given output columns.
  convenience init(
    _ session: any PlanningContext, _ bindings: Bindings, for plan: LogicalPlan, outputs: [ColumnID]
  ) {
    var needed = Set(outputs)
    plan.collectNeeded(into: &needed)
    self.init(
      session: session, needed: needed, columnTypes: bindings.columnTypes,
      nextColumn: max(bindings.columnCount, 1) + 1)
    isReadOnly = plan.canBePulled
    locks = bindings.locks
    for (id, column) in bindings.columnNames {
      columnOrigins[id] = .table(alias: column.table, name: column.name)
    }
  }

  /// The row order that the node above asked for. Reading it clears it: a node that cannot deliver
  /// the order must not ask its own input for it.
  func takeWantedOrder() -> RequiredOrdering? {
    defer { wantedOrder = nil }
    return wantedOrder
  }

  /// Reads and clears ``pullsRows``, like ``takeWantedOrder()``.
  func takePullsRows() -> Bool {
    defer { pullsRows = false }
    return pullsRows
  }

  /// Allocates an ID for a planner-generated column.
  func newColumn() -> ColumnID {
    defer { nextColumn += 1 }
    return nextColumn
  }

  /// Runs `work` with `required` set to the given columns.
  func requiring<T>(_ columns: Set<ColumnID>, _ work: () throws(EngineError) -> T)
    throws(EngineError) -> T
  {
    let before = required
    required = columns
    defer { required = before }
    return try work()
  }

  /// Plans a logical node, pushing the conditions from above as far down as possible.
  func plan(_ logical: LogicalPlan, conditions: [BoundExpression] = []) throws(EngineError)
    -> PlanNode
  {
    try session.checkStack()
    if let pinned = try planPinnedSource(logical, conditions) { return pinned }
    if let hashed = try planHashScan(logical, conditions) { return hashed }
    if let pushed = try planPushingDown(conditions, into: logical) { return pushed }
    if let remote = try planOnShards(logical, conditions) { return remote }
    let pulls = takePullsRows()
    switch logical {
    case .filter(let input, let condition):
      pullsRows = pulls
      let reduced = input.reducingOuterJoins(
        nonNull: (conditions + [condition]).nonNullColumnsIfTrue)
      return try planFilter(reduced, condition.conjuncts, conditions)
    case .join:
      let reduced = logical.reducingOuterJoins(nonNull: conditions.nonNullColumnsIfTrue)
      guard case .join(let join) = reduced else { throw .internalError("a join that is none") }
      return try planJoin(join, conditions)
    case .scan(let scan):
      return pulls ? try planPulledScan(scan, conditions) : try planScan(scan, conditions)
    case .project(let input, let items):
      pullsRows = pulls
      return try planProject(input, items, conditions)
    case .aggregate(let node):
      let (groups, others) = node.pushingDown(conditions)
      return try filtered(
        try requiring(needed) { () throws(EngineError) in try planOther(.aggregate(groups)) },
        others)
    case .lockRows(let input, let locks):
      try input.refuseNullableLocks(locks, tested: conditions.testedColumns)
      // Filter first, so that only the rows that the query returns are locked.
      func isLocal(_ condition: BoundExpression) -> Bool {
        !condition.isVolatile && !condition.hasSubquery
          && condition.columns.isSubset(of: input.outputs)
      }
      (wantedOrder, pullsRows) = (nil, pulls)
      pinnedColumns.formUnion(locks[0].joined.values.map(\.id))
      if session.shardMap != nil { lockedVersions.formUnion(locks.map(\.version)) }
      let rows = try requiring(needed) { () throws(EngineError) in
        try plan(input, conditions: conditions.filter(isLocal))
      }
      return try filtered(
        planLocks(rows, locks), conditions.filter { !isLocal($0) }, isPulled: pulls)
    case .setOperation, .window, .projectSet, .distinct, .limit, .sort,
      .with, .commonTable, .values, .single, .nothing, .functions, .modify:
      if let node = try planKeepingOrder(logical, conditions, isPulled: pulls) { return node }
      pullsRows = pulls
      return try filtered(
        try requiring(needed) { () throws(EngineError) in try planOther(logical) }, conditions,
        isPulled: pulls)
    }
  }

  /// Plans the kinds of nodes into which conditions cannot be pushed.
  private func planOther(_ logical: LogicalPlan) throws(EngineError) -> PlanNode {
    let pulls = takePullsRows()
    switch logical {
    case .single:
      let result = PlanNode("Result", [], running: FixedRows(rows: .single))
      result.facts = NodeFacts(rows: 1, startCost: 0, cost: settings.row)
      return result
    case .nothing(let columns):
      return PlanNode(
        "Result", columns, running: FixedRows(rows: .empty(columnCount: columns.count)))
    case .values(let columns, let rows):
      return try planValues(columns, rows, isPulled: pulls)
    case .functions(let scan): return try planFunctions(scan)
    case .aggregate(let node): return try planAggregate(node)
    case .window(let input, let calls): return try planWindow(input, calls)
    case .projectSet(let input, let items): return try planSets(input, items)
    case .sort(let input, let terms):
      return try planOrder(input, terms, rowLimit: pulls ? pulledRowLimit.take() : nil)
    case .limit(let node): return try planLimit(node)
    case .distinct(let input, let columns): return try planDistinct(try plan(input), columns)
    case .setOperation(let node): return try planSetOperation(node, isPulled: pulls)
    case .with(let tables, let body): return try planWith(tables, body, isPulled: pulls)
    case .commonTable(let index, let columns): return planCommonTable(index, columns)
    case .modify(let node):
      pinnedColumns.formUnion(node.joined.values.map(\.id))
      return named(try planModify(node), after: node)
    case .filter, .join, .scan, .project, .lockRows: throw .internalError("a plan out of place")
    }
  }

  /// Plans a locking clause such as FOR UPDATE.
  private func planLocks(_ input: PlanNode, _ locks: [RowLock]) -> PlanNode {
    PlanNode(
      "LockRows", input.outputs, inputs: [input], running: LockRows(input: input, locks: locks))
  }
}
