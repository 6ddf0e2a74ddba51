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
  private var batchCount = 0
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

  /// The server parses all documents of a request before it writes the first.
  var reserveBytes: Int { 16 * body.count + 256 * itemCount }

  var setupStatements: [RawStatement] {
    guard isNew else { return [] }
    guard !table.holdsDocuments else { return [.text("PUT /\(name)")] }
    let fields = columns.filter { $0.name != "_id" }.compactMap { column in
      Self.mapping(of: column.type).map { JSON.Member(column.name, $0) }
    }
    let body: JSON = ["mappings": ["properties": .object(fields)]]
    return [.text("PUT /\(name)\n" + body.serialized())]
  }

  var finishStatements: [RawStatement] {
    if batchCount > 1 { return [.text("POST /\(name)/_refresh")] }
    return body.isEmpty && !table.holdsDocuments ? [] : [request]
  }

  var rollbackStatements: [RawStatement] {
    isNew ? [.text("DELETE /\(name)?ignore_unavailable=true")] : []
  }

  private var request: RawStatement {
    let options = (isNew ? "?new_index=true" : "") + (batchCount > 1 ? "&batch=true" : "")
    return .text(
      Array("POST /\(name)/_import\(options)\n".utf8)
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
    if table.holdsDocuments {
      for row in 0..<batch.rowCount { add(line: batch.cell(row: row, column: 0) ?? []) }
    } else {
      try add(rowsOf: batch)
    }
    // The fields inside JSON values get their types from all documents of one request.
    guard isNew, !columns.contains(where: { $0.type == .json }) else { return [] }
    batchCount += 1
    defer { body.removeAll(keepingCapacity: true) }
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

  /// Writes each row as the source that the index stores.
  private func add(rowsOf batch: RowBatch) throws(EngineError) {
    let types = columns.map(\.type)
    let names = columns.map { $0.name == "_id" ? [] : JSON.string($0.name).bytes + ":".utf8 }
    var (lines, row, isFirst) = (exchange(&body, with: []), 0, true)
    try batch.forEachCell { column, cell in
      if column == 0 {
        // `create` refuses to replace a document.
        lines += #"{"create":{"#.utf8
        if let key = keyIndex.flatMap({ batch.cell(row: row, column: $0) }) {
          lines += #""_id":"#.utf8
          key.withUnsafeBufferPointer { JSON.write(utf8: $0, to: &lines) }
        }
        lines += "}}\n{".utf8
        (row, isFirst) = (row + 1, true)
      }
      if let cell, !names[column].isEmpty {
        if !isFirst { lines.append(UInt8(ascii: ",")) }
        isFirst = false
        lines += names[column]
        write(cell, types[column], to: &lines)
      }
      if column == types.count - 1 { lines += "}\n".utf8 }
    }
    body = lines
  }

  private func write(_ cell: UnsafeBufferPointer<UInt8>, _ type: ValueType, to text: inout [UInt8])
  {
    switch type {
    case .boolean: text += cell
    case .integer, .decimal, .real:
      if cell.last.map(ASCII.isDigit) == true { return text += cell }
      recordInferredSetting("NaN and Infinity are stored as null, because JSON has no such numbers")
      text += "null".utf8
    case .timestamp, .instant:
      let instant = cell.map { $0 == 0x20 ? UInt8(ascii: "T") : $0 }
      instant.withUnsafeBufferPointer { JSON.write(utf8: $0, to: &text) }
    case .json:
      guard let json = try? JSON(parsing: Array(cell)) else { fallthrough }
      json.write(to: &text)
    case .date, .time, .text: JSON.write(utf8: cell, to: &text)
    }
  }

  private func recordInferredSetting(_ text: String) {
    if !inferredSettings.contains(where: { $0.text == text }) {
      inferredSettings.append(InferredSetting(text))
    }
  }
}
