import CSQLite
import DataFormats
import EngineAPI

/// Reads the rows of a SQLite table. A blob becomes `\x` and hexadecimal digits.
///
/// SQLite lets any column hold any value, so a declared type counts only if all values fit it.
final class SQLiteReader {
  /// What a column's values have been so far.
  private struct Values {
    var hasBlob = false
    var hasOther = false
    var areFlags = true
  }

  private let database: SQLiteDatabase
  private let table: String
  private let columns: [SQLiteDatabase.Column]
  private let encoding: TextEncoding
  private let statement: OpaquePointer?
  private var values: [Values]
  private var rowCount = 0
  private var isAtEnd = false

  init(_ database: SQLiteDatabase, table: String, encoding: TextEncoding?) throws(EngineError) {
    self.database = database
    self.table = table
    self.encoding = encoding ?? .utf8
    columns = try database.columns(of: table)
    values = Array(repeating: Values(), count: columns.count)
    statement = try database.prepare(
      "SELECT * FROM \(QuotedText.quoted(table, with: UInt8(ascii: "\""))) NOT INDEXED")
  }

  deinit { sqlite3_finalize(statement) }

  func next(_ record: inout Record) throws(EngineError) -> Bool {
    // After the last row, another step would start the query again.
    if !isAtEnd { isAtEnd = try !database.step(statement) }
    guard !isAtEnd else { return false }
    rowCount += 1
    record.begin(line: rowCount)
    for index in columns.indices { try add(index, to: &record) }
    return true
  }

  private func add(_ index: Int, to record: inout Record) throws(EngineError) {
    let column = Int32(index)
    let kind = sqlite3_column_type(statement, column)
    guard kind != SQLITE_NULL else { return record.addNull() }
    if kind == SQLITE_BLOB { values[index].hasBlob = true } else { values[index].hasOther = true }
    if kind != SQLITE_INTEGER { values[index].areFlags = false }
    switch kind {
    case SQLITE_INTEGER:
      let number = sqlite3_column_int64(statement, column)
      if number != 0, number != 1 { values[index].areFlags = false }
      record.add(String(number).utf8, .value)
    case SQLITE_FLOAT:
      // SQLite's own text has only 15 digits.
      let number = sqlite3_column_double(statement, column)
      let text = number.isFinite ? number.description : number < 0 ? "-Infinity" : "Infinity"
      record.add(text.utf8, .value)
    case SQLITE_BLOB:
      let bytes = self.bytes(at: sqlite3_column_blob(statement, column), column)
      try RowLimit(budget: database.source.budget).check(2 * bytes.count, line: rowCount)
      record.add(("\\x" + Hexadecimal.text(of: Array(bytes))).utf8, .text)
    default:
      let bytes = self.bytes(at: sqlite3_column_text(statement, column), column)
      guard bytes.reduce(0, |) >= 0x80 else { return record.add(bytes, .text) }
      record.add(try decoded(Array(bytes), index), .text)
    }
  }

  private func bytes(at start: UnsafeRawPointer?, _ column: Int32) -> UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: start, count: Int(sqlite3_column_bytes(statement, column)))
  }

  /// SQLite does not check that a program's text is UTF-8.
  private func decoded(_ text: [UInt8], _ index: Int) throws(EngineError) -> [UInt8] {
    if encoding == .utf8, (try? UTF8Span(validating: text.span)) != nil { return text }
    do { return try TextConverter(from: encoding).converted(text.span) } catch {
      throw .invalidText(
        error.bytes, after: Array(text.prefix { $0 < 0x80 }),
        in: "\(table).\(columns[index].name) in row \(rowCount)", as: encoding)
    }
  }

  func hasBlob(_ index: Int) -> Bool { values[index].hasBlob }

  /// Whether all values of a column are blobs. Ask after the last row.
  func isBinary(_ index: Int) -> Bool {
    !values[index].hasOther && (values[index].hasBlob || columns[index].declaredType == "BLOB")
  }

  /// The type of a column. Ask after the last row.
  /// - Parameter found: the narrowest type of its values; nil if there are none.
  ///
  /// **Source:** SQLite, "Datatypes In SQLite", 3.1 "Determination Of Column Affinity".
  func type(ofColumn index: Int, found: ValueType?) -> ValueType {
    let name = Array(columns[index].declaredType.utf8)
    let meanings: [(part: String, type: ValueType)] = [
      ("INT", .integer), ("CHAR", .text), ("CLOB", .text), ("TEXT", .text), ("REAL", .real),
      ("FLOA", .real), ("DOUB", .real), ("BOOL", .boolean), ("DEC", .decimal), ("NUM", .decimal),
      ("MONEY", .decimal), ("DATETIME", .timestamp), ("TIMESTAMP", .timestamp), ("DATE", .date),
    ]
    let declared = meanings.first { meaning in
      name.indices.contains { name[$0...].starts(with: meaning.part.utf8) }
    }?.type
    switch (declared, found) {
    case (_, nil): return declared ?? .text
    case (.text, _), (.real, .integer), (.real, .decimal), (.decimal, .integer),
      (.timestamp, .date):
      return declared ?? .text
    case (.boolean, .integer) where values[index].areFlags: return .boolean
    case (_, let found?): return found
    }
  }
}
