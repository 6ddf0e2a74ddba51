import EngineAPI

/// Rows of a file on their way into the graph: each becomes a node with the table's name as label.
final class NodeLoader: BulkLoader {
  let columns: [TableShape.Column]
  let target: String
  let assumptions: [Assumption] = []
  private let label: String

  init(_ table: TableShape) {
    columns = table.columns
    let name = table.name.prefix(1).uppercased() + table.name.dropFirst()
    label = ValueText.name(name)
    target = "nodes :\(label)"
  }

  var opening: [RawStatement] { [.text(":begin")] }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    var text = "UNWIND ["
    for row in 0..<batch.rowCount {
      if row > 0 { text += ", " }
      let cells = columns.indices.compactMap { column in
        batch.cell(row: row, column: column).map { cell in
          ValueText.name(columns[column].name) + ": "
            + Self.literal(Array(cell), columns[column].type)
        }
      }
      text += "{" + cells.joined(separator: ", ") + "}"
    }
    return [.text(text + "] AS row CREATE (n:\(label)) SET n = row;")]
  }

  private static func literal(_ cell: [UInt8], _ type: EngineAPI.ValueType) -> String {
    let text = String(decoding: cell, as: UTF8.self)
    let quoted = ValueText.text(of: .text(cell))
    switch type {
    case .boolean: return ["t", "true"].contains(text.lowercased()) ? "true" : "false"
    case .integer: return Int64(text) == nil ? quoted : text
    case .decimal, .real: return Double(text)?.isFinite == true ? "toFloat(\(quoted))" : quoted
    case .date: return "date(\(quoted))"
    case .time: return "localtime(\(quoted))"
    case .timestamp: return "localdatetime(\(instant(text)))"
    case .instant: return "datetime(\(instant(text)))"
    case .json, .text: return quoted
    }
  }

  /// With a `T` between date and time.
  private static func instant(_ text: String) -> String {
    ValueText.text(of: .text(String(text.map { $0 == " " ? "T" : $0 })))
  }

  var closing: [RawStatement] { [.text(":commit")] }

  var abandoning: [RawStatement] { [.text(":rollback")] }
}
