import EngineAPI

/// Lazily formats the rows of COPY … TO as lines.
final class CopiedLines: RowSource {
  let columns = [Column("copy", type: "text", kind: .line)]
  private(set) var tag: String?
  var notices: [Notice] = []
  private let rows: any RowSource
  private let format: CopyText
  private let encoding: ClientEncoding?
  private let names: [String]
  private var rowCount = 0
  private var hasHeader: Bool

  init(_ rows: any RowSource, _ format: CopyText, encoding: ClientEncoding?) {
    self.encoding = encoding
    self.rows = rows
    self.format = format
    names = rows.columns.map(\.name)
    hasHeader = format.hasHeader
  }

  var isStreaming: Bool { rows.isStreaming }

  func nextBatch() throws(EngineError) -> RowBatch? {
    var lines = RowBatch(columnCount: 1)
    if hasHeader {
      hasHeader = false
      var plain = format
      plain.forcedQuotes = []
      lines.append(try encoded(plain.line(names.map { Array($0.utf8) }, names)))
    }
    guard let batch = try rows.nextBatch() else {
      tag = "COPY \(rowCount)"
      return lines.rowCount > 0 ? lines : nil
    }
    for row in 0..<batch.rowCount {
      let cells = names.indices.map { batch.cell(row: row, column: $0).map { Array($0) } }
      lines.append(try encoded(format.line(cells, names)))
    }
    rowCount += batch.rowCount
    return lines
  }

  private func encoded(_ line: [UInt8]) throws(EngineError) -> [UInt8] {
    try encoding?.encoded(line) ?? line
  }
}
