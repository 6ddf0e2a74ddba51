import EngineAPI
import SQLSyntax
import Topologies

/// The table metadata that the router needs.
struct SQLTables: Sendable {
  struct Column: Equatable, Sendable {
    var name: String
    /// The attribute number, which is stable across renames.
    var number: String
    var type: String
    /// The default expression; nil if there is none.
    var defaultText: String?
    /// The sequence owned by the column, which generates its values.
    var sequence: String?
    /// The identity kind: `a` for GENERATED ALWAYS, `d` for BY DEFAULT, and empty for other
    /// columns.
    var identity: String
    var isComputed: Bool
    /// The type that the column's domain is defined over; nil if it has no domain.
    var baseType: String?

    var isIdentity: Bool { !identity.isEmpty }
    var isGeneratedAlways: Bool { identity == "a" }

    /// The expression for the column's value if an INSERT omits it; nil for NULL.
    var defaultExpression: String? {
      defaultText ?? sequence.map { "nextval(\(Deparser.literal($0)))" }
    }
    /// Whether the default uses a sequence that the column does not own. Only the home shard
    /// evaluates it, because the shards would generate duplicates.
    var isGeneratedAtHome: Bool { sequence == nil && defaultText?.contains("nextval(") == true }
  }

  struct Table: Equatable, Sendable {
    /// The table's OID, which is stable across renames.
    var identifier: String
    var schema: String
    var name: String
    /// The `relkind` from `pg_class`: `r`, `v`, `m` or `p`.
    var kind: String
    /// Whether the table is a parent or a child in an inheritance hierarchy.
    var isInherited: Bool
    var columns: [Column] = []
    /// The index of the shard key column; nil for a table that is copied to every shard.
    var key: Int?

    var isSharded: Bool { key != nil }
    var isView: Bool { kind == "v" }
    var keyColumn: Column? { key.map { columns[$0] } }
    var keyName: String? { keyColumn?.name }
    /// The schema-qualified name, quoted where necessary.
    var text: String { "\(Deparser.quoted(schema)).\(Deparser.quoted(name))" }
    /// The quoted names of the non-generated columns, separated by commas.
    var insertableColumnList: String {
      columns.filter { !$0.isComputed }.map { Deparser.quoted($0.name) }.joined(separator: ", ")
    }

    /// Whether any statement goes to the same shards for both tables.
    func isRouted(like other: Table) -> Bool {
      kind == other.kind && key == other.key && keyColumn == other.keyColumn
    }

    /// A COPY … FROM STDIN statement, followed by the given data lines.
    func copyStatement(with lines: [UInt8]) -> [UInt8] {
      Array("COPY \(text) (\(insertableColumnList)) FROM STDIN;\n".utf8) + lines
    }
  }

  private(set) var tables: [Table] = []
  /// The names of user-defined functions, which the router cannot analyze.
  private(set) var functions: Set<String> = []
  /// See `ShardSession`.
  private(set) var shardKeys: [[String]: String] = [:]
  /// The schema search path.
  var path = ["public"]

  var shardedTables: [Table] { tables.filter(\.isSharded) }
  /// Whether several schemas have a table of the same name, so that the search path matters.
  var hasDuplicateNames: Bool { Set(tables.map(\.name)).count < tables.count }

  /// Looks up a table or view by name; nil for system relations.
  func table(_ name: QualifiedName) -> Table? {
    let found = tables.filter { $0.name == name.name.text }
    if let schema = name.schema { return found.first { $0.schema == schema.text } }
    return path.lazy.compactMap { schema in found.first { $0.schema == schema } }.first
      ?? found.first
  }

  /// The table with the same OID as `other`.
  func table(like other: Table) -> Table? { tables.first { $0.identifier == other.identifier } }

  // MARK: - Loading

  /// Filtering by these before any join skips thousands of built-in columns and functions.
  static let systemSchemas =
    "(SELECT oid FROM pg_namespace WHERE nspname IN ('pg_catalog', 'information_schema'))"
  private static let columnQuery = """
    SELECT n.nspname, c.relname, c.relkind, a.attname, format_type(a.atttypid, a.atttypmod),
      pg_get_expr(d.adbin, d.adrelid), a.attgenerated, a.attnum,
      pg_get_serial_sequence(quote_ident(n.nspname) || '.' || quote_ident(c.relname), a.attname),
      a.attidentity, c.oid, c.oid IN (SELECT inhrelid FROM pg_inherits)
        OR c.oid IN (SELECT inhparent FROM pg_inherits),
      CASE WHEN a.atttypid >= 16384 THEN (SELECT format_type(typbasetype, NULL) FROM pg_type
        WHERE oid = a.atttypid AND typtype = 'd') END
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
      LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
    WHERE c.relkind IN ('r', 'p', 'v', 'm')
      AND c.relnamespace NOT IN \(systemSchemas) AND n.nspname !~ '^pg_temp'
    ORDER BY 1, 2, a.attnum;
    """
  private static let functionQuery =
    "SELECT proname FROM pg_proc WHERE pronamespace NOT IN \(systemSchemas) ORDER BY 1;"

  /// Loads the metadata from a shard's system catalogs.
  /// - Throws: `0A000` if the schema cannot be sharded as requested.
  init(_ session: any Session, by keys: [Sharding.Column]) throws(EngineError) {
    for row in try session.rows(Self.columnQuery) {
      if tables.last?.identifier != row[10] {
        tables.append(
          Table(
            identifier: row[10] ?? "", schema: row[0] ?? "", name: row[1] ?? "", kind: row[2] ?? "",
            isInherited: row[11] == "t"))
      }
      tables[tables.count - 1].columns.append(
        Column(
          name: row[3] ?? "", number: row[7] ?? "", type: row[4] ?? "", defaultText: row[5],
          sequence: row[8], identity: row[9] ?? "", isComputed: row[6]?.isEmpty == false,
          baseType: row[12]))
    }
    functions = Set(try session.rows(Self.functionQuery).compactMap { $0[0] })
    let indexes = try UniqueIndex.all(in: session)
    for index in tables.indices where ["r", "p"].contains(tables[index].kind) {
      let own = indexes.filter { $0.table == tables[index].identifier }
      tables[index].key = Self.key(
        of: tables[index], by: keys, primary: own.first(where: \.isPrimary)?.columns.first)
      try tables[index].checkKey(own)
      shardKeys[[tables[index].schema, tables[index].name]] = tables[index].keyName
    }
    try checkReferences(in: session)
    try checkTriggers(in: session)
  }

  /// The shard key column: the configured one or, if no keys are configured, the first column of
  /// the primary key.
  private static func key(of table: Table, by keys: [Sharding.Column], primary: String?) -> Int? {
    guard !keys.isEmpty else {
      return primary.flatMap { number in table.columns.firstIndex { $0.number == number } }
    }
    let own = keys.first { $0.table == table.name } ?? keys.first { $0.table == nil }
    return own.flatMap { key in table.columns.firstIndex { $0.name == key.name } }
  }
}

extension Session {
  /// Runs a query and returns all of its rows as text.
  /// - Throws: `55P03` if it would have to wait.
  func rows(_ query: String) throws(EngineError) -> [[String?]] {
    switch try execute(query) {
    case .rows(let source): return try source.cellTexts()
    case .blocked(let holder):
      cancelWait()
      throw EngineError(
        .lockNotAvailable, .conflict, "could not obtain lock on a table that the router must read",
        hint: "\(holder ?? "Another session") holds the lock. See \\view sql.transactions.")
    default: return []
    }
  }
}
