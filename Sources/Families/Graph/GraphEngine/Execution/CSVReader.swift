/// Reads CSV as LOAD CSV does: fields in quotes may have separators, line ends and doubled quotes.
struct CSVReader {
  private let bytes: [UInt8]
  private let separator: UInt8
  private var offset = 0
  /// Of the line before.
  private var fieldCount = 0

  init(_ bytes: [UInt8], separator: UInt8) {
    self.bytes = bytes
    self.separator = separator
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { offset = 3 }
  }

  /// The names in the next line.
  mutating func names() -> [String] { next { String(decoding: $0, as: UTF8.self) } ?? [] }

  /// What is made of the fields of the next line that has any; nil at the end.
  mutating func next<Field>(_ make: ([UInt8]) -> Field) -> [Field]? {
    while offset < bytes.count, bytes[offset] == 0x0A || bytes[offset] == 0x0D { offset += 1 }
    guard offset < bytes.count else { return nil }
    var fields: [Field] = []
    fields.reserveCapacity(fieldCount)
    while true {
      fields.append(make(field()))
      guard offset < bytes.count, bytes[offset] == separator else { break }
      offset += 1
    }
    fieldCount = fields.count
    return fields
  }

  private mutating func field() -> [UInt8] {
    guard offset < bytes.count, bytes[offset] == UInt8(ascii: "\"") else {
      let start = offset
      while offset < bytes.count, bytes[offset] != separator, bytes[offset] != 0x0A,
        bytes[offset] != 0x0D
      {
        offset += 1
      }
      return bytes.withUnsafeBufferPointer {
        Array(UnsafeBufferPointer(rebasing: $0[start..<offset]))
      }
    }
    return quotedField()
  }

  private mutating func quotedField() -> [UInt8] {
    var field: [UInt8] = []
    offset += 1
    while offset < bytes.count {
      let byte = bytes[offset]
      offset += 1
      if byte == UInt8(ascii: "\"") {
        guard offset < bytes.count, bytes[offset] == byte else { break }
        offset += 1
      }
      field.append(byte)
    }
    while offset < bytes.count, bytes[offset] != separator, bytes[offset] != 0x0A,
      bytes[offset] != 0x0D
    {
      field.append(bytes[offset])
      offset += 1
    }
    return field
  }
}
