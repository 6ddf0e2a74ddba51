import Compression
import DataFormats
import EngineAPI
import JavaScript

/// File support: `load()` in scripts, and document import and export.
///
/// | extension | content |
/// | --- | --- |
/// | `.json`, `.jsonl`, `.ndjson` | Extended JSON, as used by mongoexport and mongoimport |
/// | `.bson` | a collection dumped by mongodump |
/// | `.metadata.json` | its options and indexes |
/// | `.csv` and other tables | one document per row; a dot in a column name nests a field |
extension DocumentSession: ImportExportSupport {
  private static let fileReadingFunctions: Set<String> = ["load", "importFile"]

  func filesRead(by statement: Span<UInt8>) -> [String] {
    statement.withUnsafeBufferPointer { text in
      if !shell.statement.hasStringArguments, shell.statement.isSame(text) { return [] }
      // Fast path: most statements call neither `load` nor `importFile`.
      guard Self.mayRead(text) else { return [] }
      var lexer = ScriptLexer(text)
      var names: [String] = []
      var tokens = (lexer.next(), lexer.next(), lexer.next())
      while tokens.0.kind != .end {
        if tokens.0.kind == .name, tokens.1.kind == .punctuator(.openParenthesis),
          tokens.2.kind == .string,
          Self.fileReadingFunctions.contains(String(decoding: text[tokens.0.range], as: UTF8.self))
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
        // A cheap check for `load(` or `importFile(` by two of their letters.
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
    guard let format = FileFormat(file: file), format == .bson || format == .metadata else {
      return nil
    }
    let parts = Codec.uncompressedName(file).split(separator: "/").last?.split(separator: ".") ?? []
    // mongodump names its files after the collection, whose name may have dots.
    let count = parts.count - (format == .bson ? 1 : 2)
    let usual = count > 0 ? parts.prefix(count).joined(separator: ".") : "import"
    let prefix = usual.hasPrefix(TimeSeriesBuckets.prefix) ? TimeSeriesBuckets.prefix : ""
    return "db.getCollection(\(Self.quoted(name.map { prefix + $0 } ?? usual)))"
      + ".importFile(\(Self.quoted(file)))"
  }

  func exportStatement(_ text: String, file: String) throws(EngineError) -> String? {
    guard let format = FileFormat(file: file), format != .rows else { return nil }
    return Self.statement(exporting: text, as: format)
  }

  func exportSource(_ text: String) throws(EngineError) -> ExportedRows? {
    .statement(Self.statement(exporting: text, as: .rows))
  }

  private static func statement(exporting text: String, as format: FileFormat) -> String {
    var source = text
    if let name = ExportedName.read(text),
      name != text || !text.hasPrefix("db.") && !text.contains("[")
    {
      source = "db.getCollection(\(quoted(name)))"
    }
    return "(\(source)).exportFile(\(quoted(format.rawValue)))"
  }

  static func quoted(_ text: String) -> String {
    JSON.string(text).serialized()
  }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    try DocumentLoader(table, isAtomic: CollectionImport.isTransaction(into: table.name, shell))
  }
}
