import DataFormats
import EngineAPI

/// Loads each row of a file as a node, with the table's name as its label.
final class NodeLoader: DetailedLoader {
  let columns: [TableShape.Column]
  let target: String
  private(set) var inferredSettings: [InferredSetting] = []
  private(set) var reserveBytes = 0
  let isAtomic = true
  private let label: String

  init(_ table: TableShape) {
    columns = table.columns
    label = Self.label(for: table.name)
    target = "nodes :\(ValueText.name(label))"
  }

  static func label(for name: String) -> String { name.prefix(1).uppercased() + name.dropFirst() }

  /// The commit builds one log record, in an array that doubles, and copies it to the log.
  static func commitSizeBytes(of batch: RowBatch, _ columns: [TableShape.Column]) -> Int {
    let rowBytes = columns.reduce(16) { $0 + $1.name.utf8.count + 4 }
    return 4 * (batch.sizeBytes + batch.rowCount * rowBytes)
  }

  var setupStatements: [RawStatement] { [.text(":begin")] }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    reserveBytes += Self.commitSizeBytes(of: batch, columns)
    var nodes = EntityBatch(keys: columns.map(\.name), capacity: 2 * batch.sizeBytes)
    var labels: [String]? = [label]
    let types = columns.map(\.type)
    try batch.forEachCell { (column, cell) throws(EngineError) in
      if column == 0 { nodes.beginNode(labels: labels.take()) }
      guard let cell else { return nodes.append(.null) }
      guard types[column] != .text else { return nodes.append(text: cell) }
      nodes.append(try value(of: cell, types[column], column))
    }
    return [nodes.statement]
  }

  private func value(
    of cell: UnsafeBufferPointer<UInt8>, _ type: EngineAPI.ValueType, _ column: Int
  )
    throws(EngineError) -> GraphValue
  {
    var text: String { String(decoding: cell, as: UTF8.self) }
    var instant: [UInt8] { cell.map { $0 == 0x20 ? UInt8(ascii: "T") : $0 } }
    switch type {
    case .boolean: return .boolean(["t", "true"].contains(text.lowercased()))
    case .integer: return Int64(text).map { .integer($0) } ?? .text(Array(cell))
    case .decimal, .real:
      if type == .decimal, cell.count > 15, !DecimalDigits.fitsDouble(ArraySlice(cell)) {
        note("long numbers in \(columns[column].name) are rounded to floats")
      }
      return Double(text).map { .float($0) } ?? .null
    case .date: return try .temporal(parsing: Array(cell), as: .date)
    case .time: return try .temporal(parsing: Array(cell), as: .localTime)
    case .timestamp: return try .temporal(parsing: instant, as: .localDateTime)
    case .instant: return try .temporal(parsing: instant, as: .dateTime)
    case .text: return .text(Array(cell))
    case .json:
      if let property = (try? JSON(parsing: Array(cell))).flatMap(Self.property) { return property }
      note("objects and mixed lists in \(columns[column].name) are stored as JSON strings")
      return .text(Array(cell))
    }
  }

  private func note(_ text: String) {
    if !inferredSettings.contains(InferredSetting(text)) {
      inferredSettings.append(InferredSetting(text))
    }
  }

  /// A scalar or a list of one scalar type; nil if no property holds the value unchanged.
  private static func property(_ json: JSON) -> GraphValue? {
    guard case .array(let items) = json else { return scalar(json) }
    var scalars = items.compactMap { scalar($0) }
    if scalars.contains(where: { if case .float = $0 { true } else { false } }) {
      scalars = items.compactMap { scalar($0, prefersFloat: true) }
    }
    let isUniform = scalars.allSatisfy { $0.typeName == scalars[0].typeName }
    return scalars.count == items.count && isUniform ? .list(scalars) : nil
  }

  private static func scalar(_ json: JSON, prefersFloat: Bool = false) -> GraphValue? {
    switch json {
    case .bool(let flag): return .boolean(flag)
    case .string(let text): return .text(text)
    case .number(let digits):
      if !prefersFloat, let integer = Int64(digits) { return .integer(integer) }
      let bytes = ArraySlice(digits.utf8)
      // Many programs print a double with 17 digits, where fewer would identify it.
      let isPrintedDouble = digits.contains(".") && DecimalDigits.significant(in: bytes).count == 17
      guard isPrintedDouble || DecimalDigits.fitsDouble(bytes) else { return nil }
      return Double(digits).map { .float($0) }
    case .null, .array, .object: return nil
    }
  }

  var finishStatements: [RawStatement] { [.text(":commit")] }

  var rollbackStatements: [RawStatement] { [.text(":rollback")] }
}
