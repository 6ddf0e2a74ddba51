import EngineAPI
import SQLSyntax

/// A query or DML statement in a routine body or of a cursor.
///
/// It holds no execution state, so a routine can call itself recursively.
final class PreparedPlan: ReusablePlan {
  let columns: [PlanColumn]
  let isQuery: Bool
  /// Whether a cursor can read the plan backward; see ``LogicalPlan/readsBackward``.
  let readsBackward: Bool
  let statement: Statement
  /// The statement's source text in the routine body.
  let text: String?
  /// The relations, functions and sequences that the statement references.
  let referencedObjects: Set<ObjectID>
  let node: PlanNode
  let subplans: [SubplanNode]
  let columnOrigins: [ColumnID: ColumnOrigin]
  /// The index of each column among the node's outputs.
  let outputPositions: [Int]
  let cursorStrategy: CursorStrategy
  let locks: [(relation: ObjectID, mode: LockMode)]
  private let write: PlannedWrite?

  init(_ source: BoundStatement, _ planner: Planner) throws(EngineError) {
    let (statement, bound) = (source.statement, source.query)
    assert(source.context.fits(planner.session), "a statement is planned where it was bound")
    let node = try planner.plan(bound.plan)

    (self.node, subplans, columnOrigins) = (node, planner.subplans, planner.columnOrigins)
    outputPositions = try node.positions(of: bound.columns)
    self.statement = statement
    columns = bound.columns
    readsBackward = bound.plan.readsBackward
    cursorStrategy = CursorStrategy(bound.plan, node)
    isQuery = statement.isQuery
    locks = planner.locks
    (write, text, referencedObjects) = (source.write, source.text, source.referencedObjects)
  }

  /// Plans a statement that is not cached.
  /// - Parameter values: if given, the plan is right only for them.
  convenience init(
    _ statement: Statement, _ session: any RunContext, parameterTypes: [SQLType?] = [],
    values: [SQLValue] = []
  ) throws(EngineError) {
    let binder = Binder(session: session, parameterTypes: parameterTypes)
    let bound = try BoundStatement(statement, binder).inlining(values, session)
    try self.init(bound, bound.planner(session))
  }

  var writes: Bool { write != nil }

  /// Whether it writes or locks rows, even those of a temporary table.
  private var locksRows: Bool { !isQuery || locks.contains { $0.mode >= .rowShare } }

  /// Call before running the plan in a STABLE or IMMUTABLE function.
  func refuseWrites() throws(EngineError) {
    guard locksRows else { return }
    let command = write?.command ?? statement.commandName
    throw .sql(.featureNotSupported, "\(command) is not allowed in a non-volatile function")
  }

  /// Starts an execution and returns a cursor over its rows.
  /// - Parameter rowCount: the number of rows that the caller will read at once, if it knows.
  func open(
    _ parameters: [SQLValue], _ session: any RunContext, _ visibility: Visibility,
    reading rowCount: Int? = nil
  )
    throws(EngineError) -> Cursor
  {
    assert(locks.allSatisfy { session.holdsLock(on: $0.relation, $0.mode) }, "a plan has its locks")
    try authorize(session)
    try session.pauseAfterSnapshot()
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

  func authorize(_ session: any RunContext) throws(EngineError) { try write?.check(in: session) }

  func context(_ parameters: [SQLValue], _ session: any RunContext, _ visibility: Visibility)
    -> ExecutionContext
  {
    session.plannedPasses.note(node, subplans)
    return ExecutionContext(session: session, visibility: visibility, parameters: parameters)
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

    deinit {
      context.keptCommonTables.close()
      context.session.indirectWork.add(plan, context)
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
