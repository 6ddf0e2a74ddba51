import DataFormats

/// Reads the rows of a file for `LOAD CSV`. Blank lines and a byte order mark are skipped.
struct CSVReader {
  private let bytes: [UInt8]
  private let separator: UInt8
  private var offset = 0
  /// The number of fields in the previous row.
  private var fieldCount = 0

  init(_ bytes: [UInt8], separator: UInt8) {
    self.bytes = bytes
    self.separator = separator
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { offset = 3 }
  }

  /// The names in the next line.
  mutating func names() -> [String] { next { String(decoding: $0, as: UTF8.self) } ?? [] }

  /// Converts the fields of the next row; nil at the end.
  mutating func next<Field>(_ make: ([UInt8]) -> Field) -> [Field]? {
    while offset < bytes.count, bytes[offset] == 0x0A || bytes[offset] == 0x0D { offset += 1 }
    guard offset < bytes.count else { return nil }
    let dialect = CSVDialect(delimiter: separator)
    var fields: [Field] = []
    fields.reserveCapacity(fieldCount)
    bytes.withUnsafeBufferPointer { text in
      while true {
        var copy: [UInt8] = []
        let field = dialect.field(in: text, from: offset, scratch: &copy)
        fields.append(
          make(field.isCopied ? copy : Array(UnsafeBufferPointer(rebasing: text[field.range]))))
        offset = field.end
        guard offset < text.count, text[offset] == separator else { break }
        offset += 1
      }
    }
    fieldCount = fields.count
    return fields
  }
}
