import EngineAPI
import SQLSyntax

/// The plan of a client's query or DML statement.
final class StatementPlan: ReusablePlan {
  let statement: Statement
  let node: PlanNode
  let columns: [PlanColumn]
  /// The table locks that a run needs.
  let locks: [(relation: ObjectID, mode: LockMode)]
  let write: PlannedWrite?
  let planContext: PlanContext
  private let isQuery: Bool
  private let tagWord: String
  /// The precomputed command tag for one affected row, the most common case.
  private let singleRowTag: String
  /// The EXPLAIN names of the columns of ``node`` and its descendants.
  let columnOrigins: [ColumnID: ColumnOrigin]
  /// The table and attribute of each column that comes directly from a table.
  let columnSources: [ColumnID: (relation: ObjectID, attribute: Int)]
  /// The subqueries in the statement's expressions.
  let subplans: [SubplanNode]
  /// A fast path that bypasses ``node`` for a lookup by unique key.
  private let keyed: KeyedRow?
  /// The position of each result column among the outputs of ``node``.
  private let outputPositions: [Int]
  /// The result columns, as presented to the client.
  let displayColumns: [Column]
  private let canBePulled: Bool
  /// Whether the statement has no effects outside its session.
  private let isReadOnly: Bool

  init(_ source: BoundStatement, _ planner: Planner) throws(EngineError) {
    let (statement, bound, session) = (source.statement, source.query, planner.session)
    node = try planner.plan(bound.plan)
    columnOrigins = planner.columnOrigins
    subplans = planner.subplans
    keyed =
      statement.isQuery
      ? try KeyedRow(bound.plan, bound.columns.map(\.id), planner) : nil
    columnSources = planner.origins
    self.statement = statement
    isQuery = statement.isQuery
    tagWord = statement.tagPrefix
    singleRowTag = "\(tagWord) 1"
    columns = bound.columns
    locks = planner.locks
    (write, planContext) = (source.write, source.context)

    outputPositions = try node.positions(of: bound.columns)
    canBePulled = statement.isQuery && planner.isReadOnly
    isReadOnly =
      canBePulled
      || statement.isQuery && bound.plan.onlyReads(orCalls: StatementAccess.harmlessFunctions)
    let sources = planner.origins
    displayColumns = bound.columns.map { column in
      session.columnDescriber.column(
        column.name, column.type,
        of: sources[column.id].map { ($0.relation, $0.attribute) })
    }
  }

  func context(_ parameters: [SQLValue], _ session: SQLSession) -> ExecutionContext {
    let context = ExecutionContext(
      session: session, visibility: session.visibility(), parameters: parameters)
    context.earlierPageCount = session.bufferUsage.accessCount
    return context
  }

  /// Runs the plan to completion, or up to the first rows of a long result; see ``PulledRows``.
  func run(_ parameters: [SQLValue], _ session: SQLSession) throws(EngineError) -> Outcome {
    assert(planContext.fits(session), "a plan runs in the context in which it was bound")
    assert(locks.allSatisfy { session.holdsLock(on: $0.relation, $0.mode) }, "a plan has its locks")
    try write?.check(in: session)
    session.plannedPasses.note(node, subplans)
    let context = context(parameters, session)
    if !isReadOnly { try session.pauseAfterSnapshot() }
    context.meter = session.recorder.meterIfMeasured(session)
    let start = session.recorder.now(session)
    let forms = session.resultFormats
    var rows = RowBatch(columnCount: columns.count)
    if !columns.isEmpty { rows.reserve(rowCount: Int(min(node.facts.rows, 32))) }
    var found = try keyed?.read(context) { (row) throws(EngineError) in
      for index in columns.indices { try append(row[index], at: index, to: &rows, session, forms) }
      if columns.isEmpty { rows.appendEmptyRow() }
    }
    let pulls = canBePulled && session.pullsRows
    if found == nil, isReadOnly, session.routines.depth == 0 { session.run?.noteReadingPlan(self) }
    if found == nil, node.prefersRows(context) {
      try node.push(context) { (row) throws(EngineError) in
        for (index, position) in outputPositions.enumerated() {
          try append(row[position], at: index, to: &rows, session, forms)
        }
        if columns.isEmpty { rows.appendEmptyRow() }
        return !pulls || rows.rowCount < PulledRows.firstRowCount
      }
      if !pulls || rows.rowCount < PulledRows.firstRowCount {
        found = rows.rowCount
      } else {
        // The estimate was far off. Start again with batches, which can wait for the client.
        (rows, context.work) = (RowBatch(columnCount: columns.count), WorkCounts())
        context.earlierPageCount = session.bufferUsage.accessCount
        context.meter = session.recorder.meterIfMeasured(session)
      }
    }
    var count = found ?? 0
    if found == nil {
      let stream = try node.open(context)
      while let batch = try stream.next() {
        try appendCells(of: batch, to: &rows, session, forms)
        count += batch.count
        guard pulls, count >= PulledRows.firstRowCount else { continue }
        let source = PulledRows(self, session, context, stream, first: rows, since: start)
        session.pulledRows = source
        return .rows(source)
      }
    }
    context.keptCommonTables.close()
    // Other sessions can meet the locks of a statement that is about to commit.
    if !isReadOnly, session.transaction?.isExplicit == false { try session.pauseAfterSnapshot() }
    let affected = isQuery ? count : context.affectedCount
    session.recorder.note(self, context, rowCount: affected, since: start, session)
    let tag = affected == 1 ? singleRowTag : "\(tagWord) \(affected)"
    if columns.isEmpty, !isQuery { return try outcome(ofRules: context.ruleResults, tag, session) }
    return .rows(RowList(columns: displayColumns, batch: rows, tag: tag))
  }

  /// The outcome of a write without RETURNING. As in PostgreSQL, a client gets the rows of a rule's
  /// SELECT, and a routine does not.
  private func outcome(ofRules results: [RuleSet.QueryResult], _ tag: String, _ session: SQLSession)
    throws(EngineError) -> Outcome
  {
    guard let result = results.last, session.routines.depth == 0 else { return session.tag(tag) }
    if results.count > 1 {
      throw .unsupported("a statement whose rules run several SELECT actions")
        .withHint("Keep one SELECT action, or combine them with UNION ALL.")
    }
    var rows = RowBatch(columnCount: result.columns.count)
    // Only a simple query sends these rows, so they are always text.
    let forms = session.resultFormats.map { _ in ResultFormats() }
    for row in result.rows {
      for (index, value) in row.enumerated() {
        let type = result.columns[index].type
        rows.append(value.isNull ? nil : try session.results.cell(value, type, at: index, forms))
      }
      if row.isEmpty { rows.appendEmptyRow() }
    }
    let columns = result.columns.map { session.columnDescriber.column($0.name, $0.type) }
    return .rows(RowList(columns: columns, batch: rows, tag: tag))
  }

  /// Appends a batch from ``node`` to the result, in the requested formats.
  func appendCells(
    of batch: Batch, to rows: inout RowBatch, _ session: SQLSession, _ forms: ResultFormats?
  ) throws(EngineError) {
    for row in 0..<batch.count {
      for index in outputPositions.indices {
        try append(batch.columns[outputPositions[index]][row], at: index, to: &rows, session, forms)
      }
      if outputPositions.isEmpty, isQuery { rows.appendEmptyRow() }
    }
  }

  private func append(
    _ value: SQLValue, at column: Int, to rows: inout RowBatch, _ session: SQLSession,
    _ forms: ResultFormats?
  ) throws(EngineError) {
    rows.append(
      value.isNull ? nil : try session.results.cell(value, columns[column].type, at: column, forms))
  }
}
