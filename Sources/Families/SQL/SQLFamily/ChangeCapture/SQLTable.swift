import ChangeCapture
import EngineAPI

/// The catalog queries and quoting that both kinds of change source need.
struct SQLTable {
  /// The table's name as the user typed it.
  let name: String

  /// Whether the attribute `a` is in the key of the index `i`, and not just included in it.
  private static let isKeyColumn = "array_position(i.indkey::int2[], a.attnum) < i.indnkeyatts"

  static func quoted(_ name: String) -> String {
    QuotedText.quoted(name, with: UInt8(ascii: "\""))
  }

  static func literal(_ text: String) -> String {
    QuotedText.quoted(text, with: UInt8(ascii: "'"))
  }

  /// The SQL expression that builds a row's key as a jsonb object.
  static func key(_ columns: [String], of row: String) -> String {
    let pairs = columns.map { "\(literal($0)), \(row).\(quoted($0))" }.joined(separator: ", ")
    return "jsonb_build_object(\(pairs))"
  }

  /// The SQL expression that takes the key from a jsonb row, by the table's current definition.
  /// Without a primary key, it is the whole row.
  static func currentKey(of row: String, in tableOID: String) -> String {
    """
    coalesce((SELECT jsonb_object_agg(a.attname, \(row) -> a.attname::text)
      FROM pg_catalog.pg_index i
      JOIN pg_catalog.pg_attribute a ON a.attrelid = i.indrelid AND \(isKeyColumn)
      WHERE i.indrelid = \(tableOID) AND i.indisprimary), \(row))
    """
  }

  func exists(_ databases: any Databases) throws(EngineError) -> Bool {
    let rows = try databases.rows("SELECT to_regclass(\(Self.literal(name)))", in: "sql")
    return rows.first?.first.flatMap { $0 } != nil
  }

  /// The columns of the primary key, in the order of its index.
  /// - Throws: `usage` if it has none.
  func keyColumns(_ databases: any Databases) throws(EngineError) -> [(name: String, type: String)]
  {
    let rows = try databases.rows(
      """
      SELECT a.attname, format_type(a.atttypid, a.atttypmod) FROM pg_index i
      JOIN pg_attribute a ON a.attrelid = i.indrelid AND \(Self.isKeyColumn)
      WHERE i.indrelid = \(Self.literal(name))::regclass AND i.indisprimary
      ORDER BY array_position(i.indkey::int2[], a.attnum)
      """, in: "sql")
    guard !rows.isEmpty else { throw missingKey }
    return rows.map { ($0[0] ?? "", $0[1] ?? "") }
  }

  private var missingKey: EngineError {
    EngineError(
      "flow", .usage, "\(name) has no primary key, so changed rows cannot be identified",
      hint: "Add one with ALTER TABLE \(name) ADD PRIMARY KEY (…).")
  }

  /// - Parameter obstacles: their names in the query of ``shape(_:readsLog:)``.
  private func refuse(_ obstacles: [String?], readsLog: Bool) throws(EngineError) {
    func refusal(_ reason: String, _ remedy: String) -> EngineError {
      EngineError(
        "flow", .usage, "\(name) has \(reason), so changed rows cannot be identified",
        hint: "\(remedy), and start a new flow.")
    }
    if obstacles.contains("child") {
      throw refusal("child tables that its primary key does not cover", "Use partitions instead")
    }
    if obstacles.contains("deferrable") {
      throw refusal("a deferrable primary key", "Recreate the key without DEFERRABLE")
    }
    if readsLog, obstacles.contains("identity") {
      throw refusal(
        "a replica identity other than its primary key", "Set REPLICA IDENTITY to DEFAULT or FULL")
    }
  }

  /// The name with its schema, which is the current one if the table does not exist yet.
  func qualifiedName(_ databases: any Databases) throws(EngineError) -> String {
    let rows = try databases.rows(
      """
      SELECT coalesce(
        (SELECT relnamespace::regnamespace::text || '.' || quote_ident(relname) FROM pg_class
          WHERE oid = to_regclass(\(Self.literal(name)))),
        quote_ident(current_schema()) || '.' || \(Self.literal(name)))
      """, in: "sql")
    return rows.first?.first.flatMap { $0 } ?? name
  }

  /// - Throws: `usage` if no primary key identifies the row of each change.
  func shape(_ databases: any Databases, readsLog: Bool) throws(EngineError) -> FlowShape {
    let rows = try databases.rows(
      """
      SELECT a.attname, format_type(a.atttypid, NULL), coalesce(\(Self.isKeyColumn), false),
        a.attnum, a.atttypmod
      FROM pg_attribute a LEFT JOIN pg_index i ON i.indrelid = a.attrelid AND i.indisprimary
      WHERE a.attrelid = \(Self.literal(name))::regclass AND a.attnum > 0 AND NOT a.attisdropped
      ORDER BY a.attnum
      """, in: "sql")
    let columns = rows.map {
      FlowShape.Column(name: $0[0] ?? "", type: $0[1] ?? "", isKey: $0[2] == "t")
    }
    guard columns.contains(where: \.isKey) else { throw missingKey }
    // Rewriting a table gives it a new file.
    let tree = try databases.rows(
      """
      WITH RECURSIVE tree (id) AS (
        SELECT \(Self.literal(name))::regclass::oid
        UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = id)
      SELECT id, coalesce(pg_relation_filenode(id), 0), CASE
        WHEN id <> \(Self.literal(name))::regclass::oid AND NOT relispartition THEN 'child'
        WHEN NOT indimmediate THEN 'deferrable'
        WHEN relkind = 'r' AND relreplident IN ('n', 'i') AND NOT indisreplident THEN 'identity' END
      FROM tree JOIN pg_class c ON c.oid = id LEFT JOIN pg_index ON indrelid = id AND indisprimary
      ORDER BY id
      """, in: "sql")
    try refuse(tree.map { $0[2] }, readsLog: readsLog)
    let files = tree.map { Array($0.prefix(2)) }
    let definition = JSON.array((rows + files).joined().map { .string($0 ?? "") }).serialized()
    let version = String(StableHash.hash(definition, seed: 0), radix: 16)
    return FlowShape(table: name, columns: columns, version: version)
  }

  /// The highest change number that any capture method has assigned. A new capture must continue
  /// above it, or its targets would reject its changes as stale.
  static func lastNumber(_ databases: any Databases) throws(EngineError) -> Int {
    var last = 0
    for (table, query) in [
      (TriggerSource.outbox, "SELECT last_value FROM \(TriggerSource.outbox)_number_seq"),
      (LogSource.positions, "SELECT max(number) FROM \(LogSource.positions)"),
    ] where try SQLTable(name: table).exists(databases) {
      let rows = try databases.rows(query, in: "sql")
      last = max(last, Int((rows.first?.first ?? nil) ?? "") ?? 0)
    }
    return last
  }
}
