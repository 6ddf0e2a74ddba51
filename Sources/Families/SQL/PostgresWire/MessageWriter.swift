import EngineAPI
import SQLEngine

/// Encodes protocol messages: a type byte, a four-byte length and the body.
///
/// **Source:** PostgreSQL 15, manual, "Message Formats".
enum MessageWriter {
  static func write(
    _ letter: Unicode.Scalar, to output: inout [UInt8], _ body: (inout [UInt8]) -> Void = { _ in }
  ) {
    let start = output.count + 1
    // The type byte, and four zeros that the length replaces.
    withUnsafeBytes(of: UInt64(letter.value).littleEndian) {
      output += UnsafeRawBufferPointer(rebasing: $0[..<5])
    }
    body(&output)
    let size = Int32(truncatingIfNeeded: output.count - start).bigEndian
    output.withUnsafeMutableBytes { $0.storeBytes(of: size, toByteOffset: start, as: Int32.self) }
  }

  static func append(_ text: String, encoding: ClientEncoding? = nil, to output: inout [UInt8]) {
    // Drop embedded null bytes, which would terminate the string.
    if let encoding {
      output += encoding.encoded(lossily: text).filter { $0 != 0 }
    } else if text.utf8.contains(0) {
      output += text.utf8.filter { $0 != 0 }
    } else {
      output += text.utf8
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
    write("D", to: &output) { batch.writeSizedCells(ofRow: row, to: &$0) }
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
