import EngineAPI
import SQLSyntax

/// Rejects schemas that cannot be sharded.
extension SQLTables {
  struct UniqueIndex {
    /// A join with `pg_class` would list every built-in relation. Users' OIDs start at 16384.
    private static let query = """
      SELECT indrelid, indkey, indisprimary, (SELECT relname FROM pg_class WHERE oid = indexrelid)
      FROM pg_index WHERE indisunique AND indrelid >= 16384 ORDER BY 4;
      """

    var name: String
    var table: String
    /// The attribute numbers of the index's columns.
    var columns: [String]
    var isPrimary: Bool

    static func all(in session: any Session) throws(EngineError) -> [UniqueIndex] {
      try session.rows(query).map { row in
        UniqueIndex(
          name: row[3] ?? "", table: row[0] ?? "", columns: SQLTables.numbers(in: row[1]),
          isPrimary: row[2] == "t")
      }
    }
  }

  /// Extracts the numbers from a text such as `{2,1}` or `2 1`.
  private static func numbers(in text: String?) -> [String] {
    (text ?? "").split { !$0.isNumber }.map(String.init)
  }

  private static let referenceQuery = """
    SELECT conrelid, conkey, confrelid, confkey, conname FROM pg_constraint
    WHERE contype = 'f' ORDER BY conname, conrelid;
    """
  private static let triggerQuery = """
    SELECT t.tgname, c.relname, p.prosrc
    FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid JOIN pg_proc p ON p.oid = t.tgfoid
    WHERE NOT t.tgisinternal ORDER BY 1, 2;
    """

  private static func refused(_ message: String, hint: String? = nil) -> EngineError {
    EngineError(.featureNotSupported, .unsupported, message, hint: hint)
  }

  /// Checks that every foreign key refers to a row on the same shard, or to a table that is copied
  /// to all shards.
  func checkReferences(in session: any Session) throws(EngineError) {
    for row in try session.rows(Self.referenceQuery) {
      guard let from = tables.first(where: { $0.identifier == row[0] }),
        let to = tables.first(where: { $0.identifier == row[2] }), let target = to.keyColumn
      else { continue }
      let pairs = zip(Self.numbers(in: row[1]), Self.numbers(in: row[3]))
      if let key = from.keyColumn,
        pairs.contains(where: { $0 == key.number && $1 == target.number })
      {
        continue
      }
      throw Self.refused(
        "the foreign key \"\(row[4] ?? "")\" on \"\(from.name)\" would reference rows of "
          + "\"\(to.name)\" on other shards",
        hint: "Shard both tables by the join column: "
          + "by=\(to.name).\(target.name),\(from.name).COLUMN.")
    }
  }

  /// Rejects triggers that query tables, because a trigger sees only the rows of its own shard.
  func checkTriggers(in session: any Session) throws(EngineError) {
    guard !shardedTables.isEmpty else { return }
    for row in try session.rows(Self.triggerQuery) where Self.accessesTables(row[2] ?? "") {
      throw Self.refused(
        "the trigger \"\(row[0] ?? "")\" on \"\(row[1] ?? "")\" uses other rows, which may "
          + "be on other shards", hint: "On shards, a trigger can use only NEW and OLD.")
    }
  }

  private static func accessesTables(_ source: String) -> Bool {
    let words: Set = [
      "select", "insert", "update", "delete", "merge", "truncate", "perform", "execute", "call",
    ]
    let bytes = Array(source.utf8)
    return SQLHighlighter.tokens(in: source).contains { token in
      (token.kind == .keyword || token.kind == .identifier)
        && words.contains(String(decoding: bytes[token.range], as: UTF8.self).lowercased())
    }
  }

  /// Checks that no table's shard key has changed.
  /// - Parameter before: the tables as they were before the statement.
  func checkKeys(since before: SQLTables) throws(EngineError) {
    for table in before.shardedTables {
      guard let now = self.table(like: table), now.keyColumn?.number != table.keyColumn?.number
      else { continue }
      throw Self.changedKey(of: table)
    }
  }

  static func changedKey(of table: Table) -> EngineError {
    refused(
      "cannot execute a command that changes the sharding key of \"\(table.name)\"",
      hint: "Its rows are placed by \(table.keyName ?? "that key"). Create a table with the new "
        + "key, and fill it with INSERT … SELECT.")
  }
}

extension SQLTables.Table {
  func checkKey(_ indexes: [SQLTables.UniqueIndex]) throws(EngineError) {
    guard let key = keyColumn else { return }
    func refused(_ message: String, hint: String? = nil) -> EngineError {
      EngineError(.featureNotSupported, .unsupported, message, hint: hint)
    }
    if kind == "p" {
      throw refused("the partitioned table \"\(name)\" cannot be sharded")
    }
    if isInherited {
      throw refused("\"\(name)\" cannot be sharded, because it uses table inheritance")
    }
    if key.isComputed {
      throw refused(
        "\"\(name)\" cannot be sharded by the generated column \(key.name)")
    }
    for index in indexes where !index.columns.contains(key.number) {
      throw refused(
        "\"\(name)\" is sharded by \(key.name), which its unique index \"\(index.name)\" "
          + "does not include",
        hint: "A shard can enforce uniqueness only among its own rows. Add the shard key to the "
          + "index, or choose another key with by=\(name).COLUMN.")
    }
  }
}
