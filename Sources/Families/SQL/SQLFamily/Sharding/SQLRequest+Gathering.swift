import EngineAPI
import SQLSyntax
import Simulation
import Topologies

/// Runs cross-shard queries by gathering rows from all shards.
extension SQLRequest {
  /// The maximum number of rows that one statement can gather.
  private static let movedCountMax = 1_000_000

  /// Gathers the rows that the statement may read from all shards, and runs it over them.
  func gather(
    _ references: SQLReferences, _ filter: (item: SQLScope.Item, condition: Expression)?
  ) throws(EngineError) -> Outcome {
    if client.transaction?.hasDDL == true {
      throw refused(
        "a transaction that has changed tables cannot gather rows from several shards",
        hint: "COMMIT first.")
    }
    var wanted: [SQLTables.Table] = []
    for table in references.isOpaque ? tables.tables : references.tables
    where !table.isView && !wanted.contains(table) {
      // The home shard has all rows of an unsharded table, but an open transaction needs its own
      // view of them.
      if table.isSharded || client.transaction != nil && table.kind == "r" { wanted.append(table) }
    }
    let home = try cluster.homeShard()
    state.readNodes = NodeSet(cluster.serving)
    let names = wanted.filter(\.isSharded).map(\.name).joined(separator: ", ")
    var blocked: Outcome?
    let replies = cluster.dispatch(cluster.serving, "rows of \(names)", for: client) {
      (node) throws(EngineError) -> [[UInt8]] in
      var (texts, count) = ([[UInt8]](), 0)
      for table in wanted where blocked == nil {
        guard table.isSharded || node == home else {
          texts.append([])
          continue
        }
        let question = ClientStatement(Array(Self.fetchStatement(for: table, filter).utf8))
        let outcome = try cluster.run(question, at: node, for: client)
        if case .blocked = outcome { blocked = outcome }
        let (lines, lineCount) = try outcome.lines()
        texts.append(lines)
        if table.isSharded { count += lineCount }
      }
      client.route.recordMovedRows(count, from: node)
      return texts
    }
    if let blocked { return try route(after: blocked) }
    let texts = try cluster.results(replies)
    guard client.route.movedCount <= Self.movedCountMax else {
      throw EngineError(
        .programLimitExceeded, .limit,
        "the query would gather more than \(Self.movedCountMax) rows from the shards",
        hint: "Add a condition on the shard key to query a single shard.")
    }
    let outcome = try run(
      over: wanted.enumerated().map { index, table in
        (table, texts.flatMap { $0[index] })
      })
    return outcome.addingNotices(client.route.notice.map { [Notice($0)] } ?? [])
  }

  /// Waits for a table lock. As on one node, the query is then planned with the new definitions,
  /// and takes its snapshot.
  private func route(after blocked: Outcome) throws(EngineError) -> Outcome {
    _ = try cluster.awaitResult(of: blocked, for: client)
    return try router.route(
      SQLRequest(
        statement: statement, client: client, cluster: cluster, router: router,
        tables: try router.tables(for: client, cluster), formats: formats))
  }

  /// The COPY statement that fetches a table's rows from a shard.
  private static func fetchStatement(
    for table: SQLTables.Table, _ filter: (item: SQLScope.Item, condition: Expression)?
  ) -> String {
    guard let filter, table == filter.item.table else {
      return "COPY \(table.text) (\(table.insertableColumnList)) TO STDOUT;"
    }
    return
      "COPY (SELECT \(table.insertableColumnList) FROM \(table.text)"
      + " AS \(Deparser.quoted(filter.item.alias))"
      + " WHERE \(Deparser.text(filter.condition))) TO STDOUT;"
  }

  /// Runs the statement in a temporary database with the shards' schema and the gathered rows.
  private func run(over rows: [(table: SQLTables.Table, lines: [UInt8])]) throws(EngineError)
    -> Outcome
  {
    let gathering = try gathered(rows)
    let session = try cluster.session(of: client, in: gathering)
    _ = try gathering.takeChange()
    session.statementPreparer?.resultFormats = formats
    let outcome = try statement.run(in: session).materialized()
    // Commit first, because side effects such as `nextval` can only be detected afterward.
    if client.transaction != nil { _ = try session.execute(router.statement(for: .committed)) }
    guard try gathering.takeChange() else { return outcome }
    throw refused(
      "a query with side effects is not supported across shards",
      hint: "Add a condition on the shard key to run it on a single shard.")
  }

  /// Creates a temporary database with the shards' schema and the given rows.
  func gathered(_ rows: [(table: SQLTables.Table, lines: [UInt8])]) throws(EngineError)
    -> GatheringEngine
  {
    let gathering = try cluster.gatheringEngine()
    // Load in a separate session, so that the client's settings do not apply.
    let loader = try gathering.engine.openSession(named: "(router)")
    _ = try loader.execute("SET session_replication_role = replica;")
    for (table, lines) in rows {
      _ = try loader.execute("DELETE FROM \(table.text);")
      if !lines.isEmpty {
        _ = try loader.execute(table.copyStatement(with: lines).span, parameters: .none)
      }
    }
    loader.close()
    return gathering
  }
}

extension Outcome {
  /// The output of COPY TO STDOUT, as input for COPY FROM.
  func lines() throws(EngineError) -> (text: [UInt8], count: Int) {
    guard case .rows(let source) = self else { return ([], 0) }
    var (text, count) = ([UInt8](), 0)
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        text += batch.cell(row: row, column: 0) ?? []
        text.append(UInt8(ascii: "\n"))
      }
      count += batch.rowCount
    }
    return (text, count)
  }
}
