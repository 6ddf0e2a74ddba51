import DataFormats
import EngineAPI

/// Formats the rows of a COPY TO as CSV lines.
final class CopiedRows: RowSource {
  let columns = [Column("line", type: "text", kind: .line)]
  var notices: [Notice] { [] }
  private let rows: SelectRows
  private let types: [CQLType]
  private let copy: CopyStatement
  private var header: [String]?
  private var rowCount = 0

  init(_ rows: SelectRows, _ names: [String], _ types: [CQLType], _ copy: CopyStatement) {
    self.rows = rows
    self.types = types
    self.copy = copy
    header = copy.format.hasHeader ? names : nil
  }

  var tag: String? { "\(counted(rowCount, "row")) exported" }

  func nextBatch() throws(EngineError) -> RowBatch? {
    var batch = RowBatch(columnCount: 1)
    if let names = header {
      batch.append(line(names.map { $0 }))
      header = nil
    }
    while batch.rowCount < SelectRows.batchRowCount, rowCount < copy.rowCountMax,
      let row = try rows.nextRow()
    {
      rowCount += 1
      batch.append(line(zip(types, row).map(text)))
    }
    return batch.rowCount > 0 ? batch : nil
  }

  /// The text of a CSV field; nil for null, which is written unquoted.
  private func text(_ type: CQLType, _ value: [UInt8]?) -> String? {
    guard let value else { return nil }
    switch type {
    case .list, .set, .map, .tuple, .user, .vector: return type.literal(value)
    case .boolean: return value.first == 0 ? copy.format.booleans.no : copy.format.booleans.yes
    default: return type.scalarText(value) ?? ""
    }
  }

  private func line(_ cells: [String?]) -> [UInt8] {
    var line: [UInt8] = []
    for (index, cell) in cells.enumerated() {
      if index > 0 { line.append(copy.format.delimiter) }
      if let cell {
        copy.format.dialect.append(ArraySlice(cell.utf8), forcesQuotes: cell.isEmpty, to: &line)
      } else {
        line += copy.format.null.utf8
      }
    }
    return line
  }
}
