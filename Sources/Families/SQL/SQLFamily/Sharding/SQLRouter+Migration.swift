import EngineAPI
import SQLEngine
import SQLSyntax
import Topologies

/// Reads a folder of the earlier format by that format's rules.
extension SQLRouter {
  private struct EarlierTable {
    /// The schema and the name.
    var path: [String]
    var key: String
    var type: String

    /// The expression for the text by which a row was assigned to a shard.
    var keyText: String {
      let (value, pattern) = (Deparser.quoted(key), "'YYYY-MM-DD HH24:MI:SS.US'")
      if type.hasPrefix("timestamp"), type.hasSuffix("with time zone") {
        return "to_char(\(value) AT TIME ZONE 'UTC', \(pattern))"
      }
      if type.hasPrefix("timestamp") { return "to_char(\(value), \(pattern))" }
      return type == "date" ? "to_char(\(value), 'YYYY-MM-DD')" : "\(value)::text COLLATE \"C\""
    }

    func shardKey(_ text: String?) -> ShardKey {
      let isInexact = ["numeric", "real", "double"].contains { type.hasPrefix($0) }
      guard isInexact, let number = text.flatMap({ Double($0) }) else { return ShardKey(text) }
      return ShardKey("\(number)")
    }
  }

  private static let columnQuery = """
    SELECT n.nspname, c.relname, a.attname, format_type(a.atttypid, a.atttypmod),
      a.attnum = (SELECT indkey[0] FROM pg_index WHERE indrelid = c.oid AND indisprimary)
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
    WHERE c.relkind = 'r' AND c.oid >= 16384 ORDER BY 1, 2;
    """

  func merge(_ folder: EarlierShards) throws(EngineError) {
    let merger = try ShardMerger(into: folder.shards[0].engine)
    for shard in folder.shards {
      for statements in shard.decided { try commit(statements, on: shard) }
      let session = try shard.engine.openSession(named: "migration")
      let tables = try shardedTables(in: session)
      if let map = folder.map {
        try session.rows("SET default_transaction_read_only = off;")
        try session.rows("SET session_replication_role = replica;")
        for table in tables { try removeMovedRows(of: table, at: shard.node, map, session) }
      }
      session.close()
      guard shard.node != folder.shards[0].node else { continue }
      try merger.add(shard.engine, tables: tables.map(\.path))
    }
  }

  private func commit(_ statements: [EarlierShards.Statement], on shard: EarlierShards.Shard)
    throws(EngineError)
  {
    let session = try shard.engine.openSession(named: "migration")
    defer { session.close() }
    for stored in statements {
      shard.clock.nowMilliseconds = stored.milliseconds
      ShardMerger.seed(session, with: stored.seed)
      do throws(EngineError) { _ = try stored.statement.run(in: session) } catch {
        guard stored.hasFailed else { throw error }
      }
    }
    try session.rows("COMMIT;")
  }

  /// The key was the column of `by=` or, without that, the first one of the primary key.
  private func shardedTables(in session: any Session) throws(EngineError) -> [EarlierTable] {
    try session.rows(Self.columnQuery).map { $0.map { $0 ?? "" } }.compactMap { row in
      let given = columns.first { $0.table == row[1] } ?? columns.first { $0.table == nil }
      guard columns.isEmpty ? row[4] == "t" : given?.name == row[2] else { return nil }
      return EarlierTable(path: [row[0], row[1]], key: row[2], type: row[3])
    }
  }

  private func removeMovedRows(
    of table: EarlierTable, at node: Int, _ map: ShardMap, _ session: any Session
  ) throws(EngineError) {
    let name = table.path.map { Deparser.quoted($0) }.joined(separator: ".")
    let moved = try session.rows("SELECT \(table.keyText), ctid FROM \(name);")
      .filter { map.shard(of: table.shardKey($0[0])) != node }.map { "\"\($0[1] ?? "")\"" }
    guard !moved.isEmpty else { return }
    try session.rows("DELETE FROM \(name) WHERE ctid = ANY ('{\(moved.joined(separator: ","))}');")
  }
}
