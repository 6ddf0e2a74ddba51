import Compression
import EngineAPI
import JavaScript

/// Files: those that scripts load, and documents in and out.
///
/// | ending | is |
/// | --- | --- |
/// | `.json`, `.jsonl`, `.ndjson` | Extended JSON, as mongoexport and mongoimport have it |
/// | `.bson` | a collection of mongodump |
/// | `.metadata.json` | its options and indexes |
/// | `.csv` | a row a document, fields of documents in it with dots |
extension DocumentSession: ImportExportSupport {
  private static let readers: Set<String> = ["load", "importFile"]

  func filesRead(by statement: Span<UInt8>) -> [String] {
    statement.withUnsafeBufferPointer { text in
      if !shell.statement.hasTexts, shell.statement.isSame(text) { return [] }
      // Most statements have neither word.
      guard Self.mayRead(text) else { return [] }
      var lexer = ScriptLexer(text)
      var names: [String] = []
      var tokens = (lexer.next(), lexer.next(), lexer.next())
      while tokens.0.kind != .end {
        if tokens.0.kind == .name, tokens.1.kind == .sign(.openParenthesis),
          tokens.2.kind == .string,
          Self.readers.contains(String(decoding: text[tokens.0.range], as: UTF8.self))
        {
          let quoted = text[tokens.2.range].dropFirst().dropLast()
          names.append(String(decoding: quoted, as: UTF8.self))
        }
        tokens = (tokens.1, tokens.2, lexer.next())
      }
      return names
    }
  }

  private static func mayRead(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
    var index = 0
    while index + 5 < text.count {
      if text[index] == UInt8(ascii: "("), index >= 4 {
        let last = text[index - 1]
        // `load(` and `importFile(`
        if last == UInt8(ascii: "d") && text[index - 4] == UInt8(ascii: "l")
          || last == UInt8(ascii: "e") && text[index - 4] == UInt8(ascii: "F")
        {
          return true
        }
      }
      index += 1
    }
    return false
  }

  func importStatement(file: String, into name: String?) throws(EngineError) -> String? {
    guard let format = FileFormat(file: file), format != .csv else { return nil }
    let parts = Codec.uncompressedName(file).split(separator: "/").last?.split(separator: ".") ?? []
    // mongodump names its files after the collection, whose name may have dots.
    let count = format == .bson ? parts.count - 1 : format == .metadata ? parts.count - 2 : 1
    let usual = count > 0 ? parts.prefix(count).joined(separator: ".") : "import"
    let prefix = usual.hasPrefix(TimeSeriesBuckets.prefix) ? TimeSeriesBuckets.prefix : ""
    return "db.getCollection(\(Self.quoted(name.map { prefix + $0 } ?? usual)))"
      + ".importFile(\(Self.quoted(file)))"
  }

  func exportStatement(_ text: String, file: String) throws(EngineError) -> String? {
    guard let format = FileFormat(file: file) else { return nil }
    let isName = text.utf8.allSatisfy { ASCII.isWord($0) || $0 == UInt8(ascii: ".") }
    let source = isName && !text.hasPrefix("db.") ? "db.getCollection(\(Self.quoted(text)))" : text
    return "(\(source)).exportFile(\(Self.quoted(format.rawValue)))"
  }

  static func quoted(_ text: String) -> String {
    JSON.string(text).serialized()
  }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    DocumentLoader(table, database: shell.current?.name ?? "test")
  }
}

/// Rows of a file on their way into a collection, within one transaction.
private final class DocumentLoader: BulkLoader {
  let target: String
  let columns: [TableShape.Column]
  let assumptions: [Assumption] = []
  private let collection: String
  private let paths: [[String]]

  init(_ table: TableShape, database: String) {
    target = "collection \(table.name)"
    columns = table.columns
    paths = table.columns.map { $0.name.split(separator: ".").map(String.init) }
    collection =
      "importing.getDatabase(\(DocumentSession.quoted(database)))"
      + ".getCollection(\(DocumentSession.quoted(table.name)))"
  }

  let opening: [RawStatement] = [
    .text("var importing = db.getMongo().startSession(); importing.startTransaction();")
  ]
  let closing: [RawStatement] = [
    .text("importing.commitTransaction(); importing.endSession();")
  ]
  let abandoning: [RawStatement] = [
    .text("importing.abortTransaction(); importing.endSession();")
  ]

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    guard batch.rowCount > 0 else { return [] }
    var text = Array("\(collection).insertMany([".utf8)
    for row in 0..<batch.rowCount {
      if row > 0 { text.append(UInt8(ascii: ",")) }
      write(
        batch, row, columns.indices.filter { batch.cell(row: row, column: $0) != nil }, 0, &text)
    }
    text += Array("], {comment: \(DocumentSession.quoted(Writing.importComment))});".utf8)
    return [.text(text)]
  }

  /// The columns of a document that is so deep: those with dots make documents in it.
  private func write(
    _ batch: RowBatch, _ row: Int, _ columns: [Int], _ depth: Int, _ text: inout [UInt8]
  ) {
    text.append(UInt8(ascii: "{"))
    var done: Set<String> = []
    for column in columns {
      let path = paths[column]
      let name = depth < path.count ? path[depth] : ""
      guard done.insert(name).inserted else { continue }
      if done.count > 1 { text.append(UInt8(ascii: ",")) }
      JSON.write(name, to: &text)
      text.append(UInt8(ascii: ":"))
      if path.count > depth + 1 {
        let inner = columns.filter { paths[$0].count > depth + 1 && paths[$0][depth] == name }
        write(batch, row, inner, depth + 1, &text)
      } else if let cell = batch.cell(row: row, column: column) {
        write(String(decoding: cell, as: UTF8.self), self.columns[column].type, &text)
      }
    }
    text.append(UInt8(ascii: "}"))
  }

  private func write(_ cell: String, _ type: ValueType, _ text: inout [UInt8]) {
    switch type {
    case .boolean: text += Array((cell.hasPrefix("t") ? "true" : "false").utf8)
    case .integer:
      let isShort = Int32(cell) != nil
      text += Array((isShort ? cell : "NumberLong(\"\(cell)\")").utf8)
    case .decimal, .real: text += Array((Double(cell) == nil ? "null" : cell).utf8)
    case .date, .timestamp, .instant:
      text += Array("ISODate(\(DocumentSession.quoted(cell)))".utf8)
    case .json: text += Array("EJSON.parse(\(DocumentSession.quoted(cell)))".utf8)
    case .time, .text: JSON.write(cell, to: &text)
    }
  }
}
