import DataFormats
import EngineAPI

/// Sends the rows of a file to `_import`, which writes all documents of a request or none.
///
/// For a new index, a table of scalar values is sent in batches, and the index is deleted if the
/// import fails. Everything else is sent as one request.
final class IndexLoader: DetailedLoader {
  let target: String
  let columns: [TableShape.Column]
  private(set) var inferredSettings: [InferredSetting] = []
  private let name: String
  private let table: TableShape
  private let isNew: Bool
  private let keyIndex: Int?
  /// The bulk lines that have not been sent yet.
  private var body: [UInt8] = []
  private var itemCount = 0
  /// Whether the previous line is a bulk action that needs a document.
  private var awaitsSource = false

  init(_ table: TableShape, _ name: String, isNew: Bool) {
    (self.name, self.table, self.isNew) = (name, table, isNew)
    target = "index \(name)"
    let names = table.columns.map(\.name)
    keyIndex = table.keyIndex ?? names.firstIndex(of: "_id")
    columns = table.holdsDocuments ? table.columns : Self.fields(for: table.columns)
    for (old, new) in zip(names, columns) where old != new.name {
      inferredSettings.append(
        InferredSetting("`\(old)` becomes \(new.name), because a dot nests fields"))
    }
    if let keyIndex {
      inferredSettings.append(InferredSetting("\(names[keyIndex]) is the document ID"))
    }
    if !isNew {
      inferredSettings.append(InferredSetting("added to \(name)", otherwise: "into NAME"))
    }
  }

  /// Replaces the dots in names that cannot be paths: `No.`, or `size.unit` beside `size`.
  private static func fields(for columns: [TableShape.Column]) -> [TableShape.Column] {
    let names = Set(columns.map(\.name))
    var taken = names
    return columns.map { column in
      let parts = column.name.split(separator: ".", omittingEmptySubsequences: false)
      let hasRival = (1..<parts.count).contains {
        names.contains(parts[..<$0].joined(separator: "."))
      }
      guard hasRival || parts.contains(where: { $0.allSatisfy(\.isWhitespace) }) else {
        return column
      }
      var name = parts.joined(separator: "_")
      while !taken.insert(name).inserted { name += "_" }
      return TableShape.Column(name, column.type)
    }
  }

  var storedCount: Int? { table.holdsDocuments ? itemCount : nil }

  var setupStatements: [RawStatement] {
    guard isNew else { return [] }
    guard !table.holdsDocuments else { return [.text("PUT /\(name)")] }
    let fields = columns.filter { $0.name != "_id" }.compactMap { column in
      Self.mapping(of: column.type).map { JSON.Member(column.name, $0) }
    }
    let body: JSON = ["mappings": ["properties": .object(fields)]]
    return [.text("PUT /\(name)\n" + body.serialized())]
  }

  var finishStatements: [RawStatement] { body.isEmpty && !table.holdsDocuments ? [] : [request] }

  var rollbackStatements: [RawStatement] {
    isNew ? [.text("DELETE /\(name)?ignore_unavailable=true")] : []
  }

  private var request: RawStatement {
    .text(
      Array("POST /\(name)/_import\(isNew ? "?new_index=true" : "")\n".utf8)
        + (body.isEmpty ? Array("[]".utf8) : body))
  }

  /// The field mapping for a column type; nil for JSON, which may hold objects or arrays and is
  /// mapped dynamically.
  private static func mapping(of type: ValueType) -> JSON? {
    switch type {
    case .boolean: ["type": "boolean"]
    case .integer: ["type": "long"]
    case .decimal, .real: ["type": "double"]
    case .date, .timestamp, .instant: ["type": "date"]
    case .json: nil
    case .time: ["type": "keyword"]
    case .text: ["type": "text", "fields": ["keyword": ["type": "keyword", "ignore_above": 256]]]
    }
  }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    for row in 0..<batch.rowCount {
      if table.holdsDocuments {
        add(line: batch.cell(row: row, column: 0) ?? [])
      } else {
        add(row, of: batch)
      }
    }
    // The fields inside JSON values get their types from all documents of one request.
    guard isNew, !columns.contains(where: { $0.type == .json }) else { return [] }
    defer { body = [] }
    return [request]
  }

  private func add(line: ArraySlice<UInt8>) {
    body += line
    body.append(0x0A)
    guard !awaitsSource else { return awaitsSource = false }
    itemCount += 1
    // Inspect only the start of the line, because parsing every document again would be slow.
    let start = line.drop { !ASCII.isWord($0) }
    guard ["index", "create", "update", "delete"].contains(where: { start.starts(with: $0.utf8) }),
      let action = (try? JSON(parsing: Array(line))).flatMap(BulkLines.action)
    else { return }
    awaitsSource = action.name != "delete"
    recordInferredSetting("the file has _bulk actions, which may replace or delete documents")
    if let index = action.value["_index"]?.text, index != name {
      recordInferredSetting("all actions apply to \(name), whatever their `_index`")
    }
  }

  private func add(_ row: Int, of batch: RowBatch) {
    func cell(_ column: Int) -> String? {
      batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
    }
    let key = keyIndex.flatMap(cell).map { [JSON.Member("_id", .string($0))] } ?? []
    // `create` refuses to replace a document.
    JSON.object([.init("create", .object(key))]).write(to: &body)
    body.append(0x0A)
    let members = columns.indices.filter { columns[$0].name != "_id" }.compactMap { index in
      cell(index).map { JSON.Member(columns[index].name, value($0, columns[index].type)) }
    }
    JSON.object(members).write(to: &body)
    body.append(0x0A)
  }

  private func value(_ cell: String, _ type: ValueType) -> JSON {
    switch type {
    case .boolean: return .bool(cell.hasPrefix("t"))
    case .integer, .decimal, .real:
      if case .number(let digits)? = try? JSON(parsing: cell) { return .number(digits) }
      recordInferredSetting("NaN and Infinity are stored as null, because JSON has no such numbers")
      return .null
    case .timestamp, .instant: return .string(String(cell.map { $0 == " " ? "T" : $0 }))
    case .json: return (try? JSON(parsing: cell)) ?? .string(cell)
    case .date, .time, .text: return .string(cell)
    }
  }

  private func recordInferredSetting(_ text: String) {
    if !inferredSettings.contains(where: { $0.text == text }) {
      inferredSettings.append(InferredSetting(text))
    }
  }
}
