import CSQLite
import EngineAPI

/// A SQLite database, read through libsqlite3 and never changed.
///
/// SQLite reads a copy of the bytes, so it creates no file beside a database in WAL mode, and the
/// file may be compressed. Only a database with a log or a journal is opened by its path.
public final class SQLiteDatabase {
  /// A column as its table declares it.
  struct Column {
    var name: String
    var declaredType: String
    var isRequired: Bool
    /// The text of an expression.
    var defaultText: String?
    /// The one-based position in the primary key; 0 if it is not part of it.
    var keyPosition: Int
    var isGenerated: Bool
  }

  static let signature = Array("SQLite format 3\0".utf8)

  let source: SourceFile
  private var handle: OpaquePointer?
  private var copy: UnsafeMutableBufferPointer<UInt8>?
  /// The ordinary tables, in the order of their creation.
  public private(set) var tables: [String] = []
  /// The views, triggers and virtual tables, such as `the view sales`.
  public private(set) var otherObjects: [String] = []

  /// - Throws: `import` if the file is damaged.
  public init(_ source: SourceFile) throws(EngineError) {
    self.source = source
    let bytes = source.livePath == nil ? try source.contents() : []
    do throws(EngineError) {
      try open(bytes)
      // All tables are read from one snapshot.
      _ = try rows("BEGIN")
      let objects = try rows(
        """
        SELECT coalesce(l.type, s.type), s.name FROM sqlite_schema s
        LEFT JOIN pragma_table_list l ON l.name = s.name AND s.type = 'table'
        WHERE s.type <> 'index' AND s.name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY s.rowid
        """)
      tables = objects.filter { $0[0] == "table" }.map { $0[1] }
      otherObjects = objects.filter { !["table", "shadow"].contains($0[0]) }.map {
        "the \($0[0] == "virtual" ? "virtual table" : $0[0]) \($0[1])"
      }
    } catch { throw error.inFile(source.name) }
  }

  deinit {
    sqlite3_close_v2(handle)
    copy?.deallocate()
  }

  private func open(_ bytes: [UInt8]) throws(EngineError) {
    try check(sqlite3_open_v2(source.livePath ?? ":memory:", &handle, SQLITE_OPEN_READONLY, nil))
    guard source.livePath == nil else { return }
    try source.budget.checkLimits(taking: bytes.count)
    let copy = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: bytes.count)
    self.copy = copy
    _ = copy.initialize(fromContentsOf: bytes)
    // The manual of `sqlite3_deserialize` asks for these bytes, which turn off WAL mode.
    for offset in [18, 19] where offset < copy.count { copy[offset] = 1 }
    let size = Int64(copy.count)
    try check(
      sqlite3_deserialize(
        handle, "main", copy.baseAddress, size, size, UInt32(SQLITE_DESERIALIZE_READONLY)))
  }

  /// The table that `table=` names, or the only one.
  public func table(named name: String?) throws(EngineError) -> String {
    if name == nil, tables.count == 1 { return tables[0] }
    if let found = tables.first(where: { $0.lowercased() == name?.lowercased() }) { return found }
    let problem =
      name.map { "has no table '\($0)'" }
      ?? (tables.isEmpty
        ? "has no tables" : "has \(tables.count) tables; choose one with `table=NAME`")
    throw .option(
      "\(source.name) \(problem)",
      hint: tables.isEmpty ? nil : "Available: \(tables.prefix(30).joined(separator: ", "))")
  }

  func columns(of table: String) throws(EngineError) -> [Column] {
    let query = """
      SELECT name, type, "notnull", dflt_value, pk, hidden
      FROM pragma_table_xinfo(\(literal(table)))
      """
    return try rows(query).map { row in
      Column(
        name: row[0], declaredType: row[1].uppercased(), isRequired: row[2] == "1",
        defaultText: row[3].isEmpty ? nil : row[3], keyPosition: Int(row[4]) ?? 0,
        isGenerated: row[5] != "0")
    }
  }

  func literal(_ text: String) -> String { QuotedText.quoted(text, with: UInt8(ascii: "'")) }

  /// The result of a query on the schema, with an empty text for NULL.
  func rows(_ query: String) throws(EngineError) -> [[String]] {
    let statement = try prepare(query)
    defer { sqlite3_finalize(statement) }
    var rows: [[String]] = []
    while try step(statement) {
      rows.append(
        (0..<sqlite3_column_count(statement)).map { index in
          sqlite3_column_text(statement, index).map { String(cString: $0) } ?? ""
        })
    }
    return rows
  }

  /// The caller finalizes the statement.
  func prepare(_ query: String) throws(EngineError) -> OpaquePointer? {
    var statement: OpaquePointer?
    try check(sqlite3_prepare_v2(handle, query, -1, &statement, nil))
    return statement
  }

  /// - Returns: false after the last row.
  func step(_ statement: OpaquePointer?) throws(EngineError) -> Bool {
    let status = sqlite3_step(statement)
    if status != SQLITE_ROW, status != SQLITE_DONE { try check(status) }
    return status == SQLITE_ROW
  }

  private func check(_ status: Int32) throws(EngineError) {
    guard status != SQLITE_OK else { return }
    let hint =
      switch status {
      case SQLITE_BUSY: "Another program is writing to it. Try again when it has finished."
      case SQLITE_READONLY: "A write was interrupted. Open it once with sqlite3 to roll that back."
      default: nil as String?
      }
    throw .file("SQLite cannot read it: \(String(cString: sqlite3_errmsg(handle)))", hint: hint)
  }
}
