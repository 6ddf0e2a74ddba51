import EngineAPI

/// Writes rows as a GitHub Flavored Markdown table.
struct MarkdownRows: RowWriter {
  let nullText: String

  func begin(_ columns: [Column], sample: RowBatch?, to sink: inout LineSink) {
    sink.line(
      "| " + columns.map { escaped(ArraySlice($0.name.utf8)) }.joined(separator: " | ") + " |")
    sink.line(
      "| " + columns.map { $0.kind == .number ? "---:" : "---" }.joined(separator: " | ") + " |")
  }

  func write(_ batch: RowBatch, row: Int, to sink: inout LineSink) {
    sink.append("|")
    for column in 0..<batch.columnCount {
      let text = batch.cell(row: row, column: column).map(escaped) ?? nullText
      sink.append(text.isEmpty ? " |" : " \(text) |")
    }
    sink.endLine()
  }

  private func escaped(_ bytes: ArraySlice<UInt8>) -> String {
    MarkdownText.escaped(VisibleText.lines(bytes).joined(separator: "\n"))
  }
}
