import EngineAPI
import SQLSyntax

/// A session's open cursors. Runs DECLARE, FETCH, MOVE and CLOSE.
///
/// A cursor closes with the transaction or subtransaction that opened it. A cursor WITH HOLD
/// instead materializes its remaining rows at commit.
final class SessionCursors {
  private unowned let session: SQLSession
  private var byName: [String: Cursor] = [:]

  init(session: SQLSession) { self.session = session }

  subscript(name: String) -> Cursor? {
    get { byName[name] }
    set { byName[name] = newValue }
  }

  /// All open cursors, ordered by name.
  var sorted: [(key: String, value: Cursor)] { byName.sorted { $0.key < $1.key } }

  func removeAll(where isClosed: (Cursor) -> Bool = { _ in true }) {
    byName = byName.filter { !isClosed($0.value) }
  }

  func declare(_ statement: DeclareCursorStatement, _ values: [SQLValue]) throws(EngineError)
    -> Outcome
  {
    let name = statement.name.text
    if !statement.isHeld {
      guard session.transaction?.isExplicit == true || session.isGrouping else {
        throw .sql(.noActiveSQLTransaction, "DECLARE CURSOR can only be used in transaction blocks")
      }
    }
    if let lock = statement.query.locking.first {
      let word = lock.strength.rowLock.keywords
      if statement.isHeld {
        throw .sql(
          .featureNotSupported, "DECLARE CURSOR WITH HOLD ... \(word) is not supported",
          detail: "Holdable cursors must be READ ONLY.")
      }
      if statement.isScrollable == true {
        throw .sql(
          .featureNotSupported, "DECLARE SCROLL CURSOR ... \(word) is not supported",
          detail: "Scrollable cursors must be READ ONLY.")
      }
      if statement.isInsensitive {
        throw .sql(
          .invalidCursorName, "DECLARE INSENSITIVE CURSOR ... \(word) is not valid",
          detail: "Insensitive cursors must be READ ONLY.")
      }
    }
    if statement.isInsensitive, statement.isAsensitive {
      throw .sql(.invalidCursorDefinition, "cannot specify both INSENSITIVE and ASENSITIVE")
    }
    guard byName[name] == nil else {
      throw .sql(.duplicateCursor, "cursor \"\(name)\" already exists", at: statement.name.span)
    }
    if case .select(let core) = statement.query.body, core.into != nil {
      throw .syntax("DECLARE CURSOR must not contain SELECT INTO", at: statement.span)
    }
    guard statement.query.with?.items.allSatisfy(\.statement.isQuery) ?? true else {
      throw .sql(
        .featureNotSupported, "DECLARE CURSOR must not contain data-modifying statements in WITH")
    }
    byName[name] = try openCursor(statement, values)
    return session.tag("DECLARE CURSOR")
  }

  private func openCursor(_ statement: DeclareCursorStatement, _ values: [SQLValue])
    throws(EngineError) -> Cursor
  {
    var tables: [(relation: ObjectID, version: ColumnID)] = []
    let binder = Binder(session: session, parameterTypes: session.parameterTypes(of: values))
    var bound = try BoundStatement(.query(statement.query), binder) { bound, _ in
      tables = Cursor.tables(in: bound)
      return Self.query(bound, withVersions: tables.map(\.version))
    }
    bound.pullsRows = true
    let values = try session.typed(values, for: bound)
    let plan = try PreparedPlan(bound, for: values, session)
    let cursor = Cursor(
      name: statement.name.text,
      text: session.run?.source.map { PortalText.shown($0, of: statement.name.text) }
        ?? Deparser.text(statement.query, style: .pretty),
      columns: plan.columns.dropLast(tables.count), tables: tables,
      createdAt: session.evaluation.statementTime,
      query: try CursorQuery(plan, values, session, session.visibility()))
    cursor.isHeld = statement.isHeld
    cursor.isBinary = statement.isBinary
    cursor.isScrollable = statement.isScrollable ?? plan.readsBackward
    adopt(cursor)
    return cursor
  }

  /// Appends the columns that WHERE CURRENT OF needs.
  private static func query(_ bound: BoundQuery, withVersions versions: [ColumnID]) -> BoundQuery {
    guard case .project(let input, let items) = bound.plan else { return bound }
    let known = Set(items.map(\.id))
    let extra = versions.filter { !known.contains($0) }.map {
      LogicalPlan.Computed(id: $0, expression: .column($0, .int8))
    }
    var query = bound
    query.plan = .project(input, items + extra)
    query.columns += versions.map { PlanColumn(id: $0, name: "", type: .int8) }
    return query
  }

  /// Assigns the cursor to the current transaction or subtransaction.
  func adopt(_ cursor: Cursor) {
    cursor.transaction = session.transaction?.id
    cursor.liveCount = session.transaction?.liveIDs.count ?? 0
  }

  private func cursor(_ name: Identifier) throws(EngineError) -> Cursor {
    guard let cursor = byName[name.text] else {
      throw .sql(.invalidCursorName, "cursor \"\(name.text)\" does not exist", at: name.span)
    }
    return cursor
  }

  func fetch(_ statement: FetchStatement) throws(EngineError) -> Outcome {
    let cursor = try cursor(statement.cursor)
    let rows = try cursor.move(statement.direction)
    guard !statement.isMove else { return session.tag("MOVE \(rows.count)") }
    var batch = RowBatch(columnCount: cursor.columns.count)
    // The formats of a Bind override the cursor's own.
    if cursor.isBinary, session.resultFormats?.areBinary.isEmpty == true {
      session.resultFormats = ResultFormats(areBinary: [true])
    }
    let (results, forms) = (session.results, session.resultFormats)
    for row in rows {
      for (index, column) in cursor.columns.enumerated() {
        let value = row[index]
        batch.append(value.isNull ? nil : try results.cell(value, column.type, at: index, forms))
      }
      if cursor.columns.isEmpty { batch.appendEmptyRow() }
    }
    let columns = cursor.columns.map { session.columnDescriber.column($0.name, $0.type) }
    return .rows(RowList(columns: columns, batch: batch, tag: "FETCH \(rows.count)"))
  }

  func close(_ name: Identifier?) throws(EngineError) -> Outcome {
    guard let name else {
      byName = [:]
      return session.tag("CLOSE CURSOR ALL")
    }
    _ = try cursor(name)
    byName[name.text] = nil
    return session.tag("CLOSE CURSOR")
  }

  /// - Throws: 55006 if a cursor of the current transaction reads the table, or if the table has
  ///   pending trigger events.
  func requireUnused(_ name: QualifiedName, by command: String) throws(EngineError) {
    guard case .relation(let table)? = session.names.findRelation(name) else {
      return
    }
    try requireUnused(table.id, by: command)
  }

  func requireUnused(_ id: ObjectID, by command: String) throws(EngineError) {
    try session.access.requireNoPendingEvents(on: id, by: command)
    guard byName.values.contains(where: { $0.transaction != nil && $0.relations.contains(id) }),
      let table = session.catalog.relation(id),
      table.kind != .view
    else { return }
    throw .sql(
      .objectInUse,
      "cannot \(command) \"\(table.name)\" because it is being used by active queries in this "
        + "session"
    )
  }

  /// Closes a committing transaction's cursors, and materializes those WITH HOLD.
  func commit(_ id: TransactionID) throws(EngineError) {
    guard !byName.isEmpty else { return }
    for (name, cursor) in sorted where cursor.transaction == id {
      guard cursor.isHeld else {
        byName[name] = nil
        continue
      }
      try cursor.readAll()
      cursor.transaction = nil
    }
  }

  /// The condition for WHERE CURRENT OF, which matches the cursor's current row.
  func currentRow(of name: Identifier, _ target: WriteTarget, _ version: ColumnID)
    throws(EngineError) -> BoundExpression
  {
    let cursor = try cursor(name)
    if cursor.isHeld, cursor.transaction == nil {
      throw .sql(
        .invalidCursorState, "cursor \"\(name.text)\" is held from a previous transaction",
        at: name.span)
    }
    let tables = cursor.tables.enumerated().filter { $0.element.relation == target.relation.id }
    guard tables.count == 1, let tableIndex = tables.first?.offset else {
      throw .sql(
        .invalidCursorState,
        "cursor \"\(name.text)\" is not a simply updatable scan of table "
          + "\"\(target.relation.name)\"", at: name.span)
    }
    guard let row = cursor.currentRow else {
      throw .sql(
        .invalidCursorState, "cursor \"\(name.text)\" is not positioned on a row", at: name.span)
    }
    let binder = Binder(session: session)
    return try binder.calls.resolveOperator(
      "=", .column(version, .int8), .constant(row[cursor.columns.count + tableIndex], .int8),
      at: .none)
  }
}
