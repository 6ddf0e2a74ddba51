import EngineAPI
import SQLSyntax

/// The views of a real PostgreSQL server.
package var postgresViews: [ServerView] {
  typealias Reader = @Sendable (PostgresReader, [String]) throws(EngineError) -> ServerReading
  let readers: [(name: String, pane: Int?, read: Reader)] = [
    ("sql.mvcc", nil, VersionsViewModel.read), ("sql.btree", nil, BTreeViewModel.read),
    ("sql.page", nil, HeapBlockViewModel.read), ("sql.stats", nil, StatisticsViewModel.read),
    ("sql.plan", nil, PlanViewModel.read), ("sql.locks", 2, LocksViewModel.read),
    ("sql.waits", nil, WaitsViewModel.read), ("sql.transactions", 1, TransactionsViewModel.read),
    ("sql.wal", nil, WALViewModel.read),
  ]
  // A server reveals less than the built-in engine.
  let summaries = [
    "sql.plan": "the last plan, with estimated rows for each node",
    "sql.waits": "which session blocks which (the wait-for graph)",
    "sql.transactions": "open transactions and their statements",
  ]
  return readers.compactMap { name, pane, read in
    guard var topic = SQLEngine.standardTopics.first(where: { $0.name == name }) else { return nil }
    (topic.pane, topic.summary) = (pane, summaries[name] ?? topic.summary)
    return ServerView(topic) { (inspection, arguments) throws(EngineError) in
      try PostgresReader.reading(inspection) { (reader) throws(EngineError) in
        try read(reader, arguments)
      }
    }
  }
}

/// Runs the queries of one view, in a read-only transaction with short timeouts.
package struct PostgresReader {
  /// A row of a result. NULL is an empty string.
  package struct Row {
    let cells: [String]

    package subscript(index: Int) -> String { cells.indices.contains(index) ? cells[index] : "" }
    package func number(_ index: Int) -> Int? { Int(self[index]) }
    func id(_ index: Int) -> TransactionID? { TransactionID(self[index]) }
    package func flag(_ index: Int) -> Bool { self[index] == "t" }

    /// The elements of a JSON array of strings and nulls.
    func list(_ index: Int) -> [String?] {
      guard case .array(let elements)? = try? JSON(parsing: self[index]) else { return [] }
      return elements.map(\.stringValue)
    }
  }

  struct Table {
    var id: Int
    var name: String
    /// Quoted, with its schema.
    var fullName: String
    var kind: String
  }

  /// They are local, because a connection pooler would pass session settings on to other clients.
  static let limits = """
    SET LOCAL statement_timeout = 1000; SET LOCAL lock_timeout = 100; SET LOCAL jit = off;
    SET LOCAL idle_in_transaction_session_timeout = 3000;
    SET LOCAL standard_conforming_strings = on; SET LOCAL bytea_output = hex
    """

  let inspection: ServerInspection

  package static func reading(
    _ inspection: ServerInspection, _ read: (PostgresReader) throws(EngineError) -> ServerReading
  ) throws(EngineError) -> ServerReading {
    let reader = PostgresReader(inspection: inspection)
    let result = Result { () throws(EngineError) in
      try reader.rows("BEGIN ISOLATION LEVEL READ COMMITTED, READ ONLY; \(limits)")
      return try read(reader)
    }
    if case .failure(let error) = result, error.category == .device { throw error }
    try reader.rows("ROLLBACK")
    return try result.get()
  }

  @discardableResult
  package func rows(_ query: String) throws(EngineError) -> [Row] {
    do throws(EngineError) {
      guard case .rows(let rows) = try inspection.send(query) else { return [] }
      return try rows.cellTexts().map { Row(cells: $0.map { $0 ?? "" }) }
    } catch {
      let limit = ["55P03": "got no lock within 100 ms", "57014": "took more than a second"]
      guard let reason = limit[error.code] else {
        throw EngineError(error.code, error.category, error.message, hint: error.hint)
      }
      throw EngineError("view", .limit, "the view's query \(reason), so Loupe gave it up")
    }
  }

  package func row(_ query: String) throws(EngineError) -> Row {
    try rows(query).first ?? Row(cells: [])
  }

  static func literal(_ text: String) -> String { "'" + text.replacing("'", with: "''") + "'" }

  /// The command that lets the user see other users' sessions; nil if they can.
  package func missingStatisticsGrant() throws(EngineError) -> String? {
    let user = try row(
      "SELECT quote_ident(current_user), pg_has_role('pg_read_all_stats', 'usage')")
    return user.flag(1) ? nil : "`GRANT pg_read_all_stats TO \(user[0]);`"
  }

  /// The schema of an extension whose functions the user may call.
  func schema(ofExtension name: String) throws(EngineError) -> String {
    let found = try row(
      """
      SELECT (SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = '\(name)'),
        current_setting('is_superuser')::bool, pg_has_role('pg_read_server_files', 'usage'),
        quote_ident(current_user)
      """)
    let isRaw = name == "pageinspect"
    let steps = [
      found[0].isEmpty ? "An administrator can run `CREATE EXTENSION \(name);`." : nil,
      found.flag(1) || !isRaw && found.flag(2)
        ? nil
        : isRaw
          ? "PostgreSQL shows raw pages only to a superuser, so connect as one."
          : "An administrator can run `GRANT pg_read_server_files TO \(found[3]);`.",
    ].compactMap(\.self)
    guard !steps.isEmpty else { return found[0] }
    throw EngineError(
      "view", .unsupported,
      "this view needs \(found[0].isEmpty ? "" : "a privilege for ")the extension \(name)",
      hint: steps.joined(separator: " "))
  }

  /// The names in a statement, such as `app.users`, without their quotes.
  static func names(in statement: [UInt8]) -> [String] {
    let text = String(decoding: statement.prefix(2000), as: UTF8.self)
    let part = /"(?:[^"]|"")*"|\w+/
    return text.matches(of: /(?:"(?:[^"]|"")*"|\w+)(?:\.(?:"(?:[^"]|"")*"|\w+))?/).map { name in
      name.output.matches(of: part).map(\.output).map {
        $0.first == "\""
          ? String($0.dropFirst().dropLast()).replacing("\"\"", with: "\"") : $0.lowercased()
      }.joined(separator: ".")
    }
  }

  /// Runs a query under some of a session's `SET` statements, and then undoes them.
  func rows(_ query: String, under settings: [[UInt8]]) throws(EngineError) -> [Row] {
    try rows("SAVEPOINT settings")
    let result = Result { () throws(EngineError) in
      for setting in settings { try rows(String(decoding: setting, as: UTF8.self)) }
      if !settings.isEmpty { try rows(Self.limits + "; SET LOCAL transaction_read_only = on") }
      return try rows(query)
    }
    if case .failure(let error) = result, error.category == .device { throw error }
    try rows("ROLLBACK TO settings")
    return try result.get()
  }

  /// Finds a relation along the search path of the session that was used last.
  /// - Parameter name: nil for the table that the last query names, or else the newest one.
  /// - Parameter kinds: the letters of `relkind`.
  func relation(named name: String?, kinds: String = "rm") throws(EngineError) -> Table? {
    let words = inspection.sessions.compactMap(\.lastQuery).flatMap(Self.names).prefix(200)
    let list = (name.map { [$0] } ?? Array(words)).map(Self.literal).joined(separator: ", ")
    // The shell has removed the quotes of a typed name.
    let condition =
      name.map { Self.literal($0.filter { $0 != "\"" }) }.map {
        "\($0) IN (replace(relname, '\"', ''), replace(nspname || '.' || relname, '\"', ''))"
      } ?? "nspname !~ '^pg_|^information_schema$'"
    let path = (inspection.sessions.first?.settings ?? []).filter { setting in
      Self.names(in: setting).contains { ["search_path", "schema", "all"].contains($0) }
    }
    let found = try rows(
      """
      SELECT c.oid, CASE nspname WHEN 'public' THEN '' ELSE nspname || '.' END || relname,
        format('%I.%I', nspname, relname), relkind
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace,
        (SELECT ARRAY[\(list)]::text[]) AS given (names)
      WHERE strpos('\(name == nil ? kinds : kinds + "pI")', relkind::text) > 0 AND \(condition)
      ORDER BY least(array_position(names, nspname || '.' || relname),
          CASE WHEN pg_table_is_visible(c.oid) THEN array_position(names, relname::text) END),
        pg_table_is_visible(c.oid) DESC, c.oid DESC LIMIT 1
      """, under: path
    ).first.map { Table(id: $0.number(0) ?? 0, name: $0[1], fullName: $0[2], kind: $0[3]) }
    guard let name else { return found }
    guard let found else {
      throw EngineError(
        "view", .reference, "there is no \(kinds == "i" ? "index" : "table") '\(name)'",
        hint: "A view has a connection of its own, so it sees only what has been committed.")
    }
    guard kinds.contains(found.kind) else {
      throw EngineError(
        "view", .reference, "'\(name)' is partitioned, so name one of its partitions")
    }
    return found
  }

  /// Asks before it reads, so that a view never queues for a table's lock.
  func reach(of table: Table, _ activity: PostgresActivity) -> ProofTable {
    func blockers(_ modes: Set<String>) -> [String] {
      activity.locks.filter {
        $0.type == "relation" && $0.relation == table.id && modes.contains($0.mode)
      }
      .map { activity.name(of: $0.process) }
    }
    return ProofTable(
      name: table.fullName, shortName: table.name, lockedBy: blockers(["AccessExclusiveLock"]),
      vacuumWaitsFor: blockers(["ShareLock", "ShareRowExclusiveLock", "ExclusiveLock"]))
  }

  /// - Throws: if a reader of the table would have to wait.
  @discardableResult
  func expectReadable(_ table: Table, _ activity: PostgresActivity) throws(EngineError)
    -> ProofTable
  {
    let reach = reach(of: table, activity)
    guard let claim = reach.claim else { return reach }
    throw EngineError("view", .conflict, claim.words, hint: "\\view locks shows the lock.")
  }
}
