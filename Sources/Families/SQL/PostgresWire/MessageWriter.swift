import EngineAPI
import SQLEngine

/// Encodes protocol messages: a type byte, a four-byte length and the body.
///
/// **Source:** PostgreSQL 15, manual, "Message Formats".
enum MessageWriter {
  static func write(
    _ letter: Unicode.Scalar, to output: inout [UInt8], _ body: (inout [UInt8]) -> Void = { _ in }
  ) {
    output.append(UInt8(ascii: letter))
    let start = output.count
    output.append(bigEndian: Int32(0))
    body(&output)
    put(Int32(truncatingIfNeeded: output.count - start), at: start, in: &output)
  }

  private static func put(_ number: Int32, at start: Int, in output: inout [UInt8]) {
    for index in 0..<4 {
      output[start + index] = UInt8(truncatingIfNeeded: number >> Int32(24 - index * 8))
    }
  }

  static func append(_ text: String, encoding: ClientEncoding? = nil, to output: inout [UInt8]) {
    // Drop embedded null bytes, which would terminate the string.
    if let encoding {
      output += encoding.encoded(lossily: text).filter { $0 != 0 }
    } else {
      output.append(contentsOf: text.utf8.lazy.filter { $0 != 0 })
    }
    output.append(0)
  }

  static func write(_ letter: Unicode.Scalar, _ texts: String..., to output: inout [UInt8]) {
    write(letter, to: &output) { body in for text in texts { append(text, to: &body) } }
  }

  // MARK: - Rows

  static func write(
    _ columns: [Column], _ formats: ResultFormats, encoding: ClientEncoding?,
    to output: inout [UInt8]
  ) {
    write("T", to: &output) { body in
      body.append(bigEndian: Int16(truncatingIfNeeded: columns.count))
      for (index, column) in columns.enumerated() {
        append(column.name, encoding: encoding, to: &body)
        let numbers = column.typeIDs ?? ColumnTypeIDs(type: 25, sizeBytes: -1)
        body.append(bigEndian: numbers.table)
        body.append(bigEndian: Int16(truncatingIfNeeded: numbers.attributeNumber))
        body.append(bigEndian: numbers.type)
        body.append(bigEndian: Int16(truncatingIfNeeded: numbers.sizeBytes))
        body.append(bigEndian: numbers.modifier)
        body.append(bigEndian: Int16(formats.isBinary(at: index) ? 1 : 0))
      }
    }
  }

  /// Writes a DataRow message: each value is preceded by its length.
  static func write(_ row: Int, of batch: RowBatch, to output: inout [UInt8]) {
    write("D", to: &output) { append(row, of: batch, to: &$0) }
  }

  /// Appends a row in the layout shared by DataRow and binary COPY.
  static func append(_ row: Int, of batch: RowBatch, to output: inout [UInt8]) {
    output.append(bigEndian: Int16(truncatingIfNeeded: batch.columnCount))
    for column in 0..<batch.columnCount {
      guard let cell = batch.cell(row: row, column: column) else {
        output.append(bigEndian: Int32(-1))
        continue
      }
      output.append(bigEndian: Int32(truncatingIfNeeded: cell.count))
      output.append(contentsOf: cell)
    }
  }

  /// Writes CopyInResponse or CopyOutResponse, with the format of each column.
  static func write(
    _ letter: Unicode.Scalar, columnCount: Int, isBinary: Bool, to output: inout [UInt8]
  ) {
    write(letter, to: &output) { body in
      body.append(isBinary ? 1 : 0)
      body.append(bigEndian: Int16(truncatingIfNeeded: columnCount))
      for _ in 0..<columnCount { body.append(bigEndian: Int16(isBinary ? 1 : 0)) }
    }
  }
}
