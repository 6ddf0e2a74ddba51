import Core

/// Field tables in the journal: a count, then name and value of each. A value is a byte for its
/// type, then
///
/// | type | | bytes |
/// | --- | --- | --- |
/// | 0 | nothing | |
/// | 1, 2 | no, yes | |
/// | 3, 4 | an integer of 32 or 64 bits | signed varint |
/// | 5 | a double | 8, little-endian |
/// | 6 | a text | size and UTF-8 |
/// | 7 | an array | count and values |
/// | 8 | a table | as above |
extension [UInt8] {
  mutating func append(table fields: FieldTable) {
    append(count: fields.count)
    for field in fields {
      append(text: field.name)
      append(value: field.value)
    }
  }

  mutating func append(value: Value) {
    switch value {
    case .boolean(let flag): append(flag ? 2 : 1)
    case .int32(let number):
      append(3)
      append(number: number)
    case .int64(let number):
      append(4)
      append(number: number)
    case .double(let number):
      append(5)
      append(littleEndian: number.bitPattern)
    case .text(let text):
      append(6)
      append(text: text)
    case .array(let elements):
      append(7)
      append(list: elements) { $0.append(value: $1) }
    case .document(let fields):
      append(8)
      append(table: fields)
    // JSON, from which all values come, has no others.
    case .null, .special, .decimal, .bytes, .objectID, .date, .encoded: append(0)
    }
  }
}

extension RecordReader {
  /// How deep values are nested at most: as deep as the JSON that they come from, and what dead
  /// letters add.
  private static let depthMax = JSON.depthMax + 8

  mutating func table(depth: Int = 0) throws(RecordFault) -> FieldTable {
    guard depth < Self.depthMax else { throw fault("nested too deep") }
    let count = try count()
    var fields: FieldTable = []
    fields.reserveCapacity(min(count, 64))
    for _ in 0..<count {
      let name = try text()
      fields.append(Value.Field(name, try value(depth: depth + 1)))
    }
    return fields
  }

  private mutating func value(depth: Int) throws(RecordFault) -> Value {
    guard depth < Self.depthMax else { throw fault("nested too deep") }
    switch try byte() {
    case 0: return .null
    case 1: return .boolean(false)
    case 2: return .boolean(true)
    case 3: return .int32(try number())
    case 4: return .int64(try signed())
    case 5: return .double(Double(bitPattern: try fixed64()))
    case 6: return .text(try text())
    case 7:
      return .array(
        try list { (reader) throws(RecordFault) in try reader.value(depth: depth + 1) })
    case 8: return .document(try table(depth: depth + 1))
    default: throw fault("a value of an unknown type")
    }
  }
}
