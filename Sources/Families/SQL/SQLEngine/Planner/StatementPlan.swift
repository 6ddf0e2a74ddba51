import EngineAPI
import SQLSyntax

/// A query or change of rows, bound and planned: what PREPARE and the plan cache keep.
///
/// It holds no state of a run, so it may run many times.
final class StatementPlan {
  let statement: Statement
  let node: PlanNode
  let columns: [PlanColumn]
  /// The types of `$n`, as far as they are known.
  let parameterTypes: [SQLType?]
  /// What a run that does not begin with binding has to lock.
  let locks: [(relation: ObjectID, mode: LockMode)]
  let write: PlannedWrite?
  /// Of the catalog that it was made from.
  let catalogVersion: Int
  private let settings: Settings
  /// Whose SECURITY DEFINER functions ran.
  private let definers: [ObjectID]
  /// How many versions the tables had that it reads.
  private let sizes: [(heap: ObjectID, count: Int)]
  private let columnCount: Int
  private let isQuery: Bool
  private let tagWord: String
  /// What most changes of rows answer.
  private let tagOfOne: String
  /// What EXPLAIN calls the columns of ``node`` and of the nodes below.
  let columnOrigins: [ColumnID: ColumnOrigin]
  /// The columns of tables among them.
  let columnSources: [ColumnID: (relation: ObjectID, attribute: Int)]
  /// Queries in expressions.
  let subplans: [SubplanNode]
  /// Of a query by a unique key: a shorter way than ``node``.
  private let keyed: KeyedRow?
  /// Where the result's columns are among those of ``node``.
  private let places: [Int]
  /// The result's columns, as they are shown.
  let shown: [Column]
  private let canBePulled: Bool
  /// Whether it has no effects outside its session.
  private let onlyReads: Bool

  init(
    _ statement: Statement, _ session: SQLSession, parameterTypes: [SQLType?] = [],
    literals: LiteralSlots? = nil
  ) throws(EngineError) {
    let binder = Binder(session: session, parameterTypes: parameterTypes)
    binder.literals = literals
    let bound = try binder.bindStatement(statement)
    let planner = try Planner(binder: binder, for: bound.plan, outputs: bound.columns.map(\.id))
    node = try planner.plan(bound.plan)
    columnOrigins = planner.columnOrigins
    subplans = planner.subplans
    keyed =
      statement.isQuery
      ? try KeyedRow(bound.plan, bound.columns.map(\.id), planner) : nil
    columnSources = planner.origins
    self.statement = statement
    isQuery = statement.isQuery
    tagWord = statement.tagWord
    tagOfOne = "\(tagWord) 1"
    columns = bound.columns
    columnCount = planner.columnCount
    locks = binder.locks
    write = PlannedWrite(statement, binder)
    catalogVersion = session.catalogVersion
    settings = session.settings
    definers = session.security.definers
    sizes = node.heaps(session)
    self.parameterTypes = binder.parameterTypes
    var places: [Int] = []
    for column in bound.columns {
      guard let place = node.outputs.firstIndex(of: column.id) else {
        throw .internalError("the plan lost the column \(column.name)")
      }
      places.append(place)
    }
    self.places = places
    canBePulled = statement.isQuery && planner.onlyReads
    onlyReads =
      canBePulled
      || statement.isQuery && bound.plan.onlyReads(orCalls: StatementAccess.harmlessFunctions)
    let sources = planner.origins
    shown = bound.columns.map { column in
      session.results.column(
        column.name, column.type,
        of: sources[column.id].map { ($0.relation, $0.attribute) })
    }
  }

  /// With the queries in its expressions, each run once.
  var cost: Double { subplans.reduce(node.facts.cost) { $0 + $1.node.facts.cost } }

  /// Whether it is still a plan for the statement: nothing that it was made from has changed, and
  /// no table has grown out of all proportion.
  func isCurrent(for session: SQLSession) -> Bool {
    let database = session.database
    guard catalogVersion == session.catalogVersion, settings == session.settings,
      definers == session.security.definers
    else { return false }
    for (heap, count) in sizes {
      guard let now = database.heaps[heap]?.versionCount else { return false }
      if now > count * 4 + 1000 { return false }
    }
    return true
  }

  func context(_ parameters: [SQLValue], _ session: SQLSession) -> ExecutionContext {
    ExecutionContext(
      session: session, visibility: session.visibility(), parameters: parameters,
      columnCount: columnCount)
  }

  /// Runs it to its end, or to the first rows of a long result; see ``PulledRows``.
  func run(_ parameters: [SQLValue], _ session: SQLSession) throws(EngineError) -> Outcome {
    try write?.check(in: session)
    let context = context(parameters, session)
    context.meter = session.recorder.meterIfMeasured(session)
    let start = session.recorder.now(session)
    let forms = session.resultForms
    var rows = RowBatch(columnCount: columns.count)
    let found = try keyed?.read(context) { (row) throws(EngineError) in
      for index in columns.indices { try append(row[index], at: index, to: &rows, session, forms) }
      if columns.isEmpty { rows.appendEmptyRow() }
    }
    var count = found ?? 0
    if found == nil {
      let pulls = canBePulled && session.pullsRows
      if onlyReads, session.routines.depth == 0 { session.run?.noteReadingPlan(self) }
      let stream = try node.open(context)
      while let batch = try stream.next() {
        try appendCells(of: batch, to: &rows, session, forms)
        count += batch.count
        guard pulls, count >= PulledRows.firstRowCount else { continue }
        let source = PulledRows(self, session, context, stream, first: rows, since: start)
        session.engine.pulledRows = source
        return .rows(source)
      }
    }
    let affected = isQuery ? count : context.affectedCount
    session.recorder.note(self, context, rowCount: affected, since: start)
    let tag = affected == 1 ? tagOfOne : "\(tagWord) \(affected)"
    if columns.isEmpty, !isQuery { return session.tag(tag) }
    return .rows(RowList(columns: shown, batch: rows, tag: tag))
  }

  /// Adds rows of ``node`` in the form that was asked for.
  func appendCells(
    of batch: Batch, to rows: inout RowBatch, _ session: SQLSession, _ forms: ResultForms?
  ) throws(EngineError) {
    for row in 0..<batch.count {
      for index in places.indices {
        let column = batch.columns[places[index]]
        if column.isNull(at: row) {
          rows.append(nil as [UInt8]?)
        } else {
          try append(column[row], at: index, to: &rows, session, forms)
        }
      }
      if places.isEmpty, isQuery { rows.appendEmptyRow() }
    }
  }

  private func append(
    _ value: SQLValue, at column: Int, to rows: inout RowBatch, _ session: SQLSession,
    _ forms: ResultForms?
  ) throws(EngineError) {
    rows.append(
      value.isNull ? nil : try session.results.cell(value, columns[column].type, at: column, forms))
  }
}

extension PlanNode {
  /// The heaps that it and the nodes below read, and how many versions each has by now.
  func heaps(_ session: SQLSession) -> [(heap: ObjectID, count: Int)] {
    var found = inputs.flatMap { $0.heaps(session) }
    if let scanned, let relation = session.catalog.relation(scanned) {
      found.append((relation.heap, session.database.heaps[relation.heap]?.versionCount ?? 0))
    }
    return found
  }
}
