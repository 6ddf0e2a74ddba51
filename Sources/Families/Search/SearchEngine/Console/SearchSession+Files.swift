import Compression
import EngineAPI

/// Files: those that lines of curl send, and those that `\import` brings.
///
/// | file | is |
/// | --- | --- |
/// | `.json`, `.ndjson`, `.jsonl` | lines for `_bulk`, documents, or hits as exports have them |
/// | others | rows, each a document |
extension SearchSession: ImportExportSupport {
  /// Whether a statement is of a kind that reads files.
  static func mayRead(_ text: [UInt8]) -> Bool {
    let first = text.first { !ASCII.isSpace($0) }
    return first == UInt8(ascii: "c")
      || text.prefix(256).withUnsafeBufferPointer {
        $0.has("/_import?file=")
      }
  }

  func filesRead(by statement: Span<UInt8>) -> [String] {
    let text = statement.withUnsafeBufferPointer { Array($0) }
    guard Self.mayRead(text) else { return [] }
    if text.starts(with: "POST ".utf8) {
      let request = try? RESTRequest(text)
      return [request?.parameters["file"]].compactMap { $0 }
    }
    return CurlCommand.files(of: text)
  }

  func importStatement(file: String, into name: String?) throws(EngineError) -> String? {
    let ending = Codec.uncompressedName(file).split(separator: ".").last?.lowercased() ?? ""
    guard ["json", "ndjson", "jsonl"].contains(ending) else { return nil }
    let usual = file.split(separator: "/").last?.split(separator: ".").first.map(String.init)
    return "POST /\(Self.indexName(name ?? usual))/_import?file=\(PercentText.encoded(file))"
  }

  /// The name of a file or of a table as indices may have it: `My docs` → `my-docs`.
  private static func indexName(_ text: String?) -> String {
    let name = String((text ?? "").lowercased().map { "\\/*?\"<>| ,#:%".contains($0) ? "-" : $0 })
    let rest = name.drop { "_-+.".contains($0) }
    return rest.isEmpty ? "import" : String(rest)
  }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    let name = Self.indexName(table.name)
    guard engine.catalog.indices[name] == nil else {
      throw EngineError(
        "resource_already_exists_exception", .conflict, "index [\(name)] already exists",
        hint: "DELETE /\(name), or import into another name")
    }
    return IndexLoader(table, name)
  }
}

/// Rows of a file on their way into a new index.
private final class IndexLoader: BulkLoader {
  let target: String
  let columns: [TableShape.Column]
  let assumptions: [Assumption] = []
  let opening: [RawStatement]
  let closing: [RawStatement]
  let abandoning: [RawStatement]
  private let name: String
  private let keyIndex: Int?

  init(_ table: TableShape, _ name: String) {
    self.name = name
    target = "index \(name)"
    columns = table.columns
    keyIndex = table.keyIndex
    let fields = table.columns.map { JSON.Member($0.name, Self.mapping(of: $0.type)) }
    let body: JSON = ["mappings": ["properties": .object(fields)]]
    opening = [.text("PUT /\(name)\n" + body.serialized())]
    closing = [.text("POST /\(name)/_refresh")]
    abandoning = [.text("DELETE /\(name)?ignore_unavailable=true")]
  }

  private static func mapping(of type: ValueType) -> JSON {
    switch type {
    case .boolean: ["type": "boolean"]
    case .integer: ["type": "long"]
    case .decimal, .real: ["type": "double"]
    case .date, .timestamp, .instant: ["type": "date"]
    case .json: ["type": "object"]
    case .time: ["type": "keyword"]
    case .text: ["type": "text", "fields": ["keyword": ["type": "keyword", "ignore_above": 256]]]
    }
  }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    guard batch.rowCount > 0 else { return [] }
    var text = Array("POST /\(name)/_import\n".utf8)
    for row in 0..<batch.rowCount {
      func cell(_ column: Int) -> String? {
        batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
      }
      let key = keyIndex.flatMap(cell).map { JSON.Member("_id", .string($0)) }
      JSON.object([.init("index", .object([key].compactMap { $0 }))]).write(to: &text)
      text.append(0x0A)
      let members = columns.indices.compactMap { index in
        cell(index).map { JSON.Member(columns[index].name, Self.value($0, columns[index].type)) }
      }
      JSON.object(members).write(to: &text)
      text.append(0x0A)
    }
    return [.text(text)]
  }

  private static func value(_ cell: String, _ type: ValueType) -> JSON {
    switch type {
    case .boolean: return .bool(cell.hasPrefix("t"))
    case .integer, .decimal, .real:
      // `NaN` and `.5` are numbers to others, and `+5`.
      if case .number(let digits)? = try? JSON(parsing: cell) { return .number(digits) }
      return Double(cell).map { .double($0) } ?? .null
    // A date and its time have a T between them here.
    case .timestamp, .instant:
      return .string(String(cell.map { $0 == " " ? "T" : $0 }))
    case .json: return (try? JSON(parsing: cell)) ?? .string(cell)
    case .date, .time, .text: return .string(cell)
    }
  }
}
