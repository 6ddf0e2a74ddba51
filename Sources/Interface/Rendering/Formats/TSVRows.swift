import EngineAPI

/// Tab-separated values with a header. This is the default format for scripts.
///
/// Each row is exactly one line: tab, line feed, carriage return and backslash are escaped as `\t`,
/// `\n`, `\r` and `\\`. NULL is `\N`.
///
/// **Source:** PostgreSQL, COPY, text format.
struct TSVRows: RowWriter {
  let nullText: String

  func begin(_ columns: [Column], sample: RowBatch?, to sink: inout LineSink) {
    for (index, column) in columns.enumerated() {
      if index > 0 { sink.append(0x09) }
      var name = column.name
      name.withUTF8 { write($0, to: &sink) }
    }
    sink.endLine()
  }

  func write(_ batch: RowBatch, row: Int, to sink: inout LineSink) {
    for column in 0..<batch.columnCount {
      if column > 0 { sink.append(0x09) }
      if let cell = batch.cell(row: row, column: column) {
        cell.withUnsafeBufferPointer { write($0, to: &sink) }
      } else {
        sink.append(nullText)
      }
    }
    sink.endLine()
  }

  private func write(_ cell: UnsafeBufferPointer<UInt8>, to sink: inout LineSink) {
    guard cell.contains(where: { Self.escapeLetter(of: $0) != nil }) else {
      return sink.append { $0.append(contentsOf: cell) }
    }
    for byte in cell {
      if let letter = Self.escapeLetter(of: byte) {
        sink.append(UInt8(ascii: "\\"))
        sink.append(letter)
      } else {
        sink.append(byte)
      }
    }
  }

  private static func escapeLetter(of byte: UInt8) -> UInt8? {
    switch byte {
    case 0x09: UInt8(ascii: "t")
    case 0x0A: UInt8(ascii: "n")
    case 0x0D: UInt8(ascii: "r")
    case UInt8(ascii: "\\"): byte
    default: nil
    }
  }
}
