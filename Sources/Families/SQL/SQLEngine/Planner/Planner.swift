import EngineAPI

/// Chooses how a logical plan is carried out.
///
/// Rules, in order: queries in conditions become joins (``Planner+Subqueries.swift``); conditions
/// move down to the tables that they name; inner joins are ordered as a whole by what they cost
/// (``JoinOrder``); equalities make hash joins; equalities and ranges on indexed columns make index
/// scans; columns that nobody names are not read, and those that nobody names any more are not
/// carried along.
final class Planner {
  let session: SQLSession
  /// Columns that something in the statement names.
  var needed: Set<ColumnID>
  /// Types of columns that are compared as values.
  let columnTypes: [ColumnID: TypeID]
  /// Columns that the nodes above the one that is being planned name.
  var required: Set<ColumnID>
  /// What the session has set for the planner.
  let settings: PlannerSettings
  /// What the node above would like of the one that is planned next; see ``takeWantedOrder()``.
  var wantedOrder: RequiredOrdering?
  /// Whether the node above asks for rows as it needs them, and may not want them all. Holds for
  /// the node that is planned next; see ``takePullsRows()``.
  var pullsRows = false
  /// How often what is being planned will be run, as far as that changes its price.
  var loops = 1.0
  /// The columns of tables, by their numbers: whose statistics speak for them.
  var origins: [ColumnID: (relation: ObjectID, attribute: Int)] = [:]
  /// What columns are called, and what they are computed from: for EXPLAIN.
  var columnOrigins: [ColumnID: ColumnOrigin] = [:]
  /// Queries in expressions, in the order in which they were planned.
  var subplans: [SubplanNode] = []
  /// The common table whose recursive term is being planned.
  var workTable: Int?
  /// Of WITH, by their numbers.
  var commonTableNames: [Int: String] = [:]
  /// The statement has no effects, so nothing can tell how many rows it looks at, or when.
  private(set) var onlyReads = false
  private var nextColumn: ColumnID

  init(
    session: SQLSession, needed: Set<ColumnID>, columnTypes: [ColumnID: TypeID],
    nextColumn: ColumnID = 1 << 20
  ) {
    self.session = session
    self.needed = needed
    self.columnTypes = columnTypes
    self.nextColumn = nextColumn
    required = needed
    settings = PlannerSettings(session)
  }

  /// A planner for a statement that puts out some columns.
  /// - Throws: 42501 if the statement wants what its role may not have.
  convenience init(binder: Binder, for plan: LogicalPlan, outputs: [ColumnID])
    throws(EngineError)
  {
    try binder.settleRequests()
    var needed = Set(outputs)
    plan.collectNeeded(into: &needed)
    self.init(
      session: binder.session, needed: needed, columnTypes: binder.columnTypes,
      nextColumn: max(binder.columnCount, 1) + 1)
    onlyReads = plan.canBePulled
    for (id, column) in binder.columnNames {
      columnOrigins[id] = .table(alias: column.table, name: column.name)
    }
  }

  /// The row order that the node above asked for. Reading it clears it: a node that cannot deliver
  /// the order must not ask its own input for it.
  func takeWantedOrder() -> RequiredOrdering? {
    defer { wantedOrder = nil }
    return wantedOrder
  }

  /// As ``takeWantedOrder()``, for ``pullsRows``.
  func takePullsRows() -> Bool {
    defer { pullsRows = false }
    return pullsRows
  }

  /// Above all numbers given so far.
  var columnCount: Int { nextColumn }

  /// A number for a column that the planner makes.
  func newColumn() -> ColumnID {
    defer { nextColumn += 1 }
    return nextColumn
  }

  /// Plans something of which just some columns are wanted.
  func requiring<T>(_ columns: Set<ColumnID>, _ work: () throws(EngineError) -> T)
    throws(EngineError) -> T
  {
    let before = required
    required = columns
    defer { required = before }
    return try work()
  }

  /// Plans something under conditions from above: each is tested as far down as it can be.
  func plan(_ logical: LogicalPlan, conditions: [BoundExpression] = []) throws(EngineError)
    -> PlanNode
  {
    try session.checkStack()
    let pulls = takePullsRows()
    switch logical {
    case .filter(let input, let condition):
      pullsRows = pulls
      let reduced = input.reducingOuterJoins(known: (conditions + [condition]).columnsKnownIfTrue)
      return try planFilter(reduced, condition.conjuncts, conditions)
    case .join:
      let reduced = logical.reducingOuterJoins(known: conditions.columnsKnownIfTrue)
      guard case .join(let join) = reduced else { throw .internalError("a join that is none") }
      return try planJoin(join, conditions)
    case .scan(let scan):
      return pulls ? try planPulledScan(scan, conditions) : try planScan(scan, conditions)
    case .project(let input, let items):
      pullsRows = pulls
      return try planProject(input, items, conditions)
    case .aggregate(let node):
      let (groups, others) = node.taking(conditions)
      return try filtered(
        try requiring(needed) { () throws(EngineError) in try planOther(.aggregate(groups)) },
        others)
    case .setOperation, .window, .projectSet, .distinct, .limit, .sort, .lockRows,
      .with, .commonTable, .values, .single, .nothing, .functions, .modify:
      wantedOrder = nil
      pullsRows = pulls
      return try filtered(
        try requiring(needed) { () throws(EngineError) in try planOther(logical) }, conditions,
        isPulled: pulls)
    }
  }

  /// Plans what takes no conditions from above.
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
    case .sort(let input, let terms): return try planOrder(input, terms)
    case .limit(let node): return try planLimit(node)
    case .distinct(let input, let columns): return try planDistinct(try plan(input), columns)
    case .setOperation(let node): return try planSetOperation(node, isPulled: pulls)
    case .with(let tables, let body): return try planWith(tables, body, isPulled: pulls)
    case .commonTable(let index, let columns): return planCommonTable(index, columns)
    case .lockRows(let input, let locks):
      pullsRows = pulls
      return planLocks(try plan(input), locks)
    case .modify(let node): return named(try planModify(node), after: node)
    case .filter, .join, .scan, .project: throw .internalError("a plan out of place")
    }
  }

  /// FOR UPDATE and its kin.
  private func planLocks(_ input: PlanNode, _ locks: [RowLock]) -> PlanNode {
    PlanNode(
      "LockRows", input.outputs, inputs: [input], running: LockRows(input: input, locks: locks))
  }
}
