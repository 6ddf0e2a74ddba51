import DataFormats
import EngineAPI

/// Comma-separated values with a header.
///
/// As in PostgreSQL, NULL is an empty field and the empty string is `""`.
///
/// **Source:** RFC 4180. **Differs:** lines end with LF instead of CRLF.
struct CSVRows: RowWriter {
  let nullText: [UInt8]
  private let dialect = CSVDialect()

  init(nullText: String) { self.nullText = Array(nullText.utf8) }

  func begin(_ columns: [Column], sample: RowBatch?, to sink: inout LineSink) {
    for (index, column) in columns.enumerated() {
      if index > 0 { sink.append(UInt8(ascii: ",")) }
      write(ArraySlice(column.name.utf8), to: &sink)
    }
    sink.endLine()
  }

  func write(_ batch: RowBatch, row: Int, to sink: inout LineSink) {
    for column in 0..<batch.columnCount {
      if column > 0 { sink.append(UInt8(ascii: ",")) }
      if let cell = batch.cell(row: row, column: column) {
        write(cell, to: &sink)
      } else {
        sink.append(nullText[...])
      }
    }
    sink.endLine()
  }

  private func write(_ field: ArraySlice<UInt8>, to sink: inout LineSink) {
    let isAmbiguous =
      field.elementsEqual(nullText) || field.isEmpty || field.first == 0x20 || field.last == 0x20
    sink.append { dialect.append(field, forcesQuotes: isAmbiguous, to: &$0) }
  }
}
