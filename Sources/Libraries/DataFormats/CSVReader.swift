/// Reads the rows of a CSV file that is in memory. Blank lines and a byte order mark are skipped.
public struct CSVReader {
  private let bytes: [UInt8]
  private let dialect: CSVDialect
  private var offset = 0
  /// The number of fields in the previous row.
  private var fieldCount = 0
  /// Whether the previous row had an unclosed quote, and so consumed the rest of the file.
  public private(set) var hasOpenQuote = false

  public init(_ bytes: [UInt8], _ dialect: CSVDialect) {
    (self.bytes, self.dialect) = (bytes, dialect)
    offset = TextEncoding.byteOrderMark(in: bytes[...])?.sizeBytes ?? 0
  }

  /// The next row as column names; empty at the end.
  public mutating func names() -> [String] {
    next()?.map { String(decoding: $0.value, as: UTF8.self) } ?? []
  }

  /// The fields of the next row; nil at the end.
  public mutating func next() -> [(value: [UInt8], isQuoted: Bool)]? {
    while offset < bytes.count, bytes[offset] == 0x0A || bytes[offset] == 0x0D { offset += 1 }
    guard offset < bytes.count else { return nil }
    var fields: [(value: [UInt8], isQuoted: Bool)] = []
    fields.reserveCapacity(fieldCount)
    bytes.withUnsafeBufferPointer { text in
      while true {
        var value: [UInt8] = []
        let field = dialect.field(in: text, from: offset, scratch: &value)
        if !field.isCopied { value = Array(UnsafeBufferPointer(rebasing: text[field.range])) }
        fields.append((value, field.isQuoted))
        (offset, hasOpenQuote) = (field.end, field.isUnterminated)
        guard offset < text.count, text[offset] == dialect.delimiter else { break }
        offset += 1
      }
    }
    fieldCount = fields.count
    return fields
  }
}
