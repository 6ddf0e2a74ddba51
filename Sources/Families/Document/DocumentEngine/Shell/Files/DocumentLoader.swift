import DataFormats
import EngineAPI

/// Turns the rows of a file into BSON, and sends them to a ``CollectionImport``.
///
///     No.,size.unit         {"No.": 1, "size": {"unit": "cm"}}
///     1,cm           ──►
///
/// A dot in a column name nests the field, as in mongoimport. The name is kept whole if it reads
/// like a label (`No.`, `Price excl. tax`), and in a row that also has a value for `size` itself.
final class DocumentLoader: DetailedLoader {
  private enum Note { case nested, unnested, decimal, rounded, truncated, objectID }

  let target: String
  let columns: [TableShape.Column]
  let isAtomic: Bool
  private(set) var inferredSettings: [InferredSetting] = []
  private var notes: Set<Note> = []
  private let table: TableShape
  private let paths: [[String]]
  /// For each column, the columns whose values would conflict with one of its parent fields.
  private let conflictingColumns: [[Int]]
  /// The column that is copied to `_id`.
  private let keyIndex: Int?

  init(_ table: TableShape, isAtomic: Bool) throws(EngineError) {
    (self.table, self.isAtomic) = (table, isAtomic)
    target = "collection \(table.name)"
    columns = table.columns
    let names = table.columns.map(\.name)
    guard !names.contains(where: { $0.utf8.contains(0) }) else {
      throw .server(.failedToParse, "a field name contains a null byte")
    }
    let paths = names.map(Self.path)
    let indexes = Dictionary(zip(names, names.indices)) { first, _ in first }
    self.paths = paths
    conflictingColumns = paths.map { path in
      (1..<path.count).compactMap { indexes[path[..<$0].joined(separator: ".")] }
    }
    keyIndex = table.keyIndex.flatMap { names[$0] == "_id" ? nil : $0 }
    guard let keyIndex else { return }
    guard !paths.contains(where: { $0[0] == "_id" }) else {
      throw EngineError(
        "usage", .usage, "\(names[keyIndex]) cannot be the key, because the file has a column _id")
    }
    inferredSettings = [
      InferredSetting("\(names[keyIndex]) is also stored as _id", otherwise: "key=none")
    ]
  }

  private static func path(of name: String) -> [String] {
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    return parts.contains { $0.isEmpty || $0.first == " " || $0.last == " " }
      ? [name] : parts.map(String.init)
  }

  var setupStatements: [RawStatement] { [.text(statement(.begin))] }
  var finishStatements: [RawStatement] { [.text(statement(.commit))] }
  var rollbackStatements: [RawStatement] { [.text(statement(.rollBack))] }

  private func statement(_ step: CollectionImport.Step) -> String {
    "db.getCollection(\(DocumentSession.quoted(table.name))).importStep('\(step.rawValue)')"
  }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    var content: [UInt8] = []
    for row in 0..<batch.rowCount {
      if table.holdsDocuments {
        let json = batch.cell(row: row, column: 0) ?? []
        noteNumbers(in: json)
        content += json
        content.append(0x0A)
      } else {
        content += try document(of: fields(of: batch, row)).bytes
      }
    }
    let format: FileFormat = table.holdsDocuments ? .jsonl : .bson
    return [.text(AttachedFiles.joined(Array(statement(.add).utf8), [(format.rawValue, content)]))]
  }

  private typealias Field = (path: ArraySlice<String>, column: Int, cell: ArraySlice<UInt8>)

  private func fields(of batch: RowBatch, _ row: Int) -> [Field] {
    var fields: [Field] = []
    fields.reserveCapacity(columns.count + 1)
    for (index, column) in columns.enumerated() {
      guard let cell = batch.cell(row: row, column: index) else { continue }
      if index == keyIndex { fields.insert((["_id"], index, cell), at: 0) }
      let hasConflict = conflictingColumns[index].contains {
        batch.cell(row: row, column: $0) != nil
      }
      let path = hasConflict ? [column.name] : paths[index]
      if path.count > 1 {
        note(.nested, "`\(column.name)` is a field inside `\(path[0])`")
      } else if column.name.utf8.contains(UInt8(ascii: ".")) {
        note(.unnested, "`\(column.name)` is one field name; query it with $getField")
      }
      fields.append((path[...], index, cell))
    }
    return fields
  }

  private func document(of fields: [Field]) throws(EngineError) -> BSONDocument {
    var writer = BSONWriter(capacity: 32 * fields.count)
    var parents: Set<String> = []
    for field in fields {
      let name = field.path.first ?? ""
      guard field.path.count > 1 else {
        writer.append(name, try value(of: field.cell, field.column))
        continue
      }
      guard parents.insert(name).inserted else { continue }
      let children = fields.filter { $0.path.first == name }
      let nested = try document(of: children.map { ($0.path.dropFirst(), $0.column, $0.cell) })
      // A column such as `_id.$oid` is flattened Extended JSON.
      writer.append(name, try ExtendedJSONReader.unwrapped(nested) ?? .document(nested))
    }
    return writer.finish()
  }

  private func value(of cell: ArraySlice<UInt8>, _ column: Int) throws(EngineError) -> BSONValue {
    var string: String { String(decoding: cell, as: UTF8.self) }
    func wrapped(in name: String, _ text: String) throws(EngineError) -> BSONValue {
      try ExtendedJSONReader.unwrapped([name: .string(text)]) ?? .null
    }
    switch columns[column].type {
    case .decimal where !DecimalDigits.fitsDouble(cell):
      noteDecimal(cell)
      return try wrapped(in: "$numberDecimal", string)
    case .real: return .double(Double(string) ?? .nan)
    case .boolean: return .bool(cell.first == UInt8(ascii: "t"))
    case .integer, .decimal: return ExtendedJSONReader.number(cell, keepsDigits: true)
    case .json:
      noteNumbers(in: cell)
      return try ExtendedJSONReader.value(string, keepsDigits: true)
    case .date, .timestamp, .instant:
      if DecimalDigits.fractionCount(ofTime: cell) > 3 {
        note(.truncated, "times in \(columns[column].name) are truncated to milliseconds")
      }
      guard let time = ISODate.milliseconds(of: string) else {
        return try wrapped(in: "$date", string)
      }
      return .date(time)
    case .text where Self.isObjectID(cell):
      note(.objectID, "values such as `\(string)` are stored as ObjectIds")
      return try wrapped(in: "$oid", String(string.dropFirst(9).dropLast()))
    case .time, .text: return .string(string)
    }
  }

  /// Whether a cell is an ObjectId as `\export` and mongoexport write it.
  private static func isObjectID(_ cell: ArraySlice<UInt8>) -> Bool {
    cell.count == 34 && cell.starts(with: "ObjectId(".utf8) && cell.last == UInt8(ascii: ")")
      && Hexadecimal.bytes(of: Array(cell.dropFirst(9).dropLast())) != nil
  }

  /// Notes the numbers of a JSON text that do not fit a double.
  private func noteNumbers(in json: ArraySlice<UInt8>) {
    var (index, isQuoted) = (json.startIndex, false)
    while index < json.endIndex {
      let byte = json[index]
      guard !isQuoted, ASCII.isDigit(byte) else {
        if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
        index += byte == UInt8(ascii: "\\") ? 2 : 1
        continue
      }
      let start =
        index > json.startIndex && json[index - 1] == UInt8(ascii: "-") ? index - 1 : index
      let number = json[start...].prefix { ASCII.isDigit($0) || ".eE+-".utf8.contains($0) }
      index = number.endIndex
      guard number.count > 18 || number.contains(where: { $0 > UInt8(ascii: "9") }) else {
        continue
      }
      switch ExtendedJSONReader.number(number, keepsDigits: true) {
      case .decimal128: noteDecimal(number)
      case .double(let value) where !value.isNormal && !DecimalDigits.fitsDouble(number):
        noteRounding(number, to: "\(value)")
      default: break
      }
    }
  }

  private func noteDecimal(_ number: ArraySlice<UInt8>) {
    note(.decimal, "numbers that a double would round are stored as Decimal128")
    guard let stored = Decimal128(String(decoding: number, as: UTF8.self))?.text,
      DecimalDigits.significant(in: ArraySlice(stored.utf8))
        != DecimalDigits.significant(in: number)
    else { return }
    noteRounding(number, to: stored)
  }

  private func noteRounding(_ number: ArraySlice<UInt8>, to stored: String) {
    let start = String(decoding: number.prefix(12), as: UTF8.self) + (number.count > 12 ? "…" : "")
    note(.rounded, "`\(start)` is rounded to \(stored)")
  }

  private func note(_ note: Note, _ text: @autoclosure () -> String) {
    if notes.insert(note).inserted { inferredSettings.append(InferredSetting(text())) }
  }
}
