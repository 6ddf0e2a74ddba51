import EngineAPI
import SQLSyntax

/// A query or DML statement in a routine body, which is bound and planned once and run many times.
///
/// It holds no execution state, so a routine can call itself recursively.
final class PreparedPlan {
  let columns: [PlanColumn]
  let isQuery: Bool
  /// Whether a cursor can read the plan backward; see ``LogicalPlan/readsBackward``.
  let readsBackward: Bool
  let statement: Statement
  /// The statement's source text in the routine body.
  var text: String?
  /// The relations, functions and sequences that the statement references.
  let referencedObjects: Set<ObjectID>
  let node: PlanNode
  /// The index of each column among the node's outputs.
  let outputPositions: [Int]
  let cursorStrategy: CursorQuery.Strategy
  let locks: [(relation: ObjectID, mode: LockMode)]
  private let write: PlannedWrite?
  private let catalogVersion: Int

  /// - Parameters:
  ///   - pullsRows: see ``Planner/pullsRows``.
  ///   - shaping: transforms the bound query before planning, to coerce its columns.
  init(
    _ statement: Statement, _ session: SQLSession, scope: (any VariableScope)?,
    parameterTypes: [SQLType?] = [], pullsRows: Bool = false,
    shaping: ((BoundQuery, Binder) throws(EngineError) -> BoundQuery)? = nil
  ) throws(EngineError) {
    catalogVersion = session.catalogVersion
    let binder = Binder(session: session, parameterTypes: parameterTypes)
    binder.variables = scope
    var bound = try binder.bindStatement(statement)
    if let shaping { bound = try shaping(bound, binder) }
    let planner = try Planner(binder: binder, for: bound.plan, outputs: bound.columns.map(\.id))
    planner.pullsRows = pullsRows
    let node = try planner.plan(bound.plan)

    self.node = node
    outputPositions = try node.positions(of: bound.columns)
    self.statement = statement
    columns = bound.columns
    readsBackward = bound.plan.readsBackward
    cursorStrategy = CursorQuery.Strategy(bound.plan, node)
    isQuery = statement.isQuery
    locks = planner.locks
    write = PlannedWrite(statement, binder)
    referencedObjects = binder.resolvedNames.objects.union(binder.resolvedNames.relations.values)
  }

  var writes: Bool { write != nil }

  /// Starts an execution and returns a cursor over its rows.
  /// - Parameter rowCount: the number of rows that the caller will read at once, if it knows.
  func open(
    _ parameters: [SQLValue], _ session: SQLSession, _ visibility: Visibility,
    reading rowCount: Int? = nil
  )
    throws(EngineError) -> Cursor
  {
    try authorize(session)
    let context = context(parameters, session, visibility)
    guard let rowCount, node.prefersRows(context) else {
      return Cursor(self, try node.open(context), context)
    }
    let cursor = Cursor(self, nil, context)
    try node.push(context) { row in
      cursor.rows.append(outputPositions.map { row[$0] })
      return cursor.rows.count < rowCount
    }
    return cursor
  }

  func authorize(_ session: SQLSession) throws(EngineError) { try write?.check(in: session) }

  /// Takes the locks of a cached plan. Call it before taking the snapshot, because it may wait.
  /// - Returns: false if the plan is outdated.
  func lockIfCurrent(_ session: SQLSession) throws(EngineError) -> Bool {
    guard catalogVersion == session.catalogVersion else { return false }
    for lock in locks { try session.lockWithIndexes(lock.relation, lock.mode) }
    return catalogVersion == session.catalogVersion
  }

  func context(_ parameters: [SQLValue], _ session: SQLSession, _ visibility: Visibility)
    -> ExecutionContext
  {
    ExecutionContext(session: session, visibility: visibility, parameters: parameters)
  }

  /// Iterates over the rows of one execution.
  final class Cursor {
    private let plan: PreparedPlan
    private var stream: BatchStream?
    /// The unread rows of a plan that has run row by row.
    fileprivate var rows: ArraySlice<[SQLValue]> = []
    private let context: ExecutionContext
    private var batch = Batch.empty(columnCount: 0)
    private var next = 0

    fileprivate init(_ plan: PreparedPlan, _ stream: BatchStream?, _ context: ExecutionContext) {
      self.plan = plan
      self.stream = stream
      self.context = context
    }

    var columns: [PlanColumn] { plan.columns }

    /// How many rows the statement changed.
    var affectedCount: Int { context.affectedCount }

    var isQuery: Bool { plan.isQuery }

    func row() throws(EngineError) -> [SQLValue]? {
      guard let stream else { return rows.popFirst() }
      while next >= batch.count {
        guard let following = try stream.next() else { return nil }
        batch = following
        next = 0
      }
      defer { next += 1 }
      return plan.outputPositions.map { batch.columns[$0][next] }
    }

    /// Buffers the remaining rows.
    func readAll() throws(EngineError) {
      guard stream != nil else { return }
      while let row = try row() {
        rows.append(row)
        if rows.count % ColumnVector.batchRowCountMax == 0 { try context.checkInterrupt() }
      }
      stream = nil
    }

    /// Runs to completion and returns the number of remaining rows.
    func drain() throws(EngineError) -> Int {
      var count = rows.count + batch.count - next
      while let following = try stream?.next() { count += following.count }
      return count
    }
  }
}
