import DataFormats
import EngineAPI

/// The keys, indexes and defaults of a SQLite table, as far as they do not need SQLite's dialect.
public struct SQLiteSchema {
  public private(set) var table: SourceTable
  /// What is written in that dialect, such as `the CHECK constraints of orders`.
  public private(set) var omitted: [String] = []

  private let database: SQLiteDatabase
  private let name: String
  /// The imported names, by the lowercase names in the file.
  private let columnNames: [String: String]

  /// A table's name for the import, in which a dot would select a schema.
  static func name(ofTable name: String) -> String {
    ColumnNames.unique([(String(name.map { $0 == "." ? "_" : $0 }), 0)])[0]
  }

  /// - Parameter file: the rows of that table, which determine the types.
  public init(of name: String, in database: SQLiteDatabase, _ file: TableFile) throws(EngineError) {
    self.database = database
    self.name = name
    let all = try database.columns(of: name)
    let declared = file.positions.map { all[$0] }
    columnNames = Dictionary(
      zip(declared, file.shape.columns).map { ($0.name.lowercased(), $1.name) }
    ) { first, _ in first }
    table = SourceTable(
      name: file.shape.name, columns: file.shape.columns.map { .init($0.name, $0.type) })
    for (index, column) in declared.enumerated() {
      table.columns[index].isBinary = file.binaryPositions.contains(file.positions[index])
      table.columns[index].isRequired = column.isRequired
      if column.isGenerated { omitted.append("the formula of \(name).\(column.name)") }
      guard let text = column.defaultText, text.uppercased() != "NULL" else { continue }
      table.columns[index].defaultValue = Self.defaultValue(text)
      if Self.defaultValue(text) == nil { omitted.append("the default of \(name).\(column.name)") }
    }
    let key = declared.filter { $0.keyPosition > 0 }.sorted { $0.keyPosition < $1.keyPosition }
    table.primaryKey = key.map { imported($0.name) }
    table.numbersRows = key.map(\.declaredType) == ["INTEGER"]
    // The table exists only if there is a column with AUTOINCREMENT.
    let query = "SELECT seq FROM sqlite_sequence WHERE name = \(database.literal(name))"
    table.lastNumber = (try? database.rows(query))?.first.flatMap { Int($0[0]) } ?? 0
    try readIndexes()
    try readForeignKeys()
    try readClauses()
  }

  private func imported(_ column: String) -> String { columnNames[column.lowercased()] ?? column }

  private static func defaultValue(_ text: String) -> SourceTable.Default? {
    switch text.uppercased() {
    case "CURRENT_TIMESTAMP", "DATETIME('NOW')": return .currentTimestamp
    case "CURRENT_DATE", "DATE('NOW')": return .currentDate
    case "CURRENT_TIME": return .currentTime
    case "TRUE": return .literal("1")
    case "FALSE": return .literal("0")
    default:
      if text.allSatisfy("0123456789.-".contains) { return .literal(text) }
      let content = QuotedText.content(of: ArraySlice(text.utf8))
      return QuotedText.quoted(content, with: UInt8(ascii: "'")) == text ? .literal(content) : nil
    }
  }

  private mutating func readIndexes() throws(EngineError) {
    let query = """
      SELECT name, "unique", origin, partial FROM pragma_index_list(\(database.literal(name)))
      WHERE origin <> 'pk' ORDER BY seq DESC
      """
    for row in try database.rows(query) {
      let keys = try database.rows(
        "SELECT cid, name, desc FROM pragma_index_xinfo(\(database.literal(row[0]))) WHERE key")
      guard row[3] == "0", !keys.contains(where: { $0[0].hasPrefix("-") }) else {
        omitted.append("the index \(row[0])")
        continue
      }
      var index = SourceTable.Index(name: row[2] == "u" ? nil : row[0], isUnique: row[1] == "1")
      index.keys = keys.map { (imported($0[1]), $0[2] == "1") }
      table.indexes.append(index)
    }
  }

  private mutating func readForeignKeys() throws(EngineError) {
    let query = """
      SELECT seq, "table", "from", "to", on_update, on_delete
      FROM pragma_foreign_key_list(\(database.literal(name))) ORDER BY id DESC, seq
      """
    var parent = ""
    for row in try database.rows(query) {
      if row[0] == "0" {
        // A reference may spell the names in another case.
        parent = (try? database.table(named: row[1])) ?? row[1]
        table.foreignKeys.append(
          .init(parent: Self.name(ofTable: parent), actions: (row[4], row[5])))
      }
      guard let last = table.foreignKeys.indices.last else { continue }
      table.foreignKeys[last].columns.append(imported(row[2]))
      guard !row[3].isEmpty else { continue }
      let own = try database.columns(of: parent).first {
        $0.name.lowercased() == row[3].lowercased()
      }
      table.foreignKeys[last].parentColumns.append(own?.name ?? row[3])
    }
  }

  /// SQLite keeps these clauses only in the text of the statements.
  private mutating func readClauses() throws(EngineError) {
    let query = "SELECT sql FROM sqlite_schema WHERE type <> 'trigger' AND tbl_name = "
    let texts = try database.rows(query + database.literal(name))
    let words = texts.joined().flatMap { text in
      text.uppercased().split { !$0.isLetter && !$0.isNumber && !"_'\"`[]".contains($0) }
    }
    let deferredCount = words.count { $0 == "DEFERRED" }
    if deferredCount == table.foreignKeys.count {
      for index in table.foreignKeys.indices { table.foreignKeys[index].isDeferred = true }
    } else if deferredCount > 0 {
      omitted.append("DEFERRED on foreign keys of \(name)")
    }
    for (word, what) in [("CHECK", "the CHECK constraints"), ("COLLATE", "the collations")]
    where words.contains(word[...]) {
      omitted.append("\(what) of \(name)")
    }
  }
}
