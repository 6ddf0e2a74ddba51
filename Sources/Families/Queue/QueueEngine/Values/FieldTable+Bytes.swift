import EngineAPI

/// The journal encoding of a field table: a count, then each field's name and value. A value is a
/// type byte followed by its payload:
///
/// | type | value | payload |
/// | --- | --- | --- |
/// | 0 | void | |
/// | 1, 2 | false, true | |
/// | 3, 4 | a 32-bit or 64-bit integer | signed varint |
/// | 5 | a double | 8, little-endian |
/// | 6, 13 | a long string, a byte array | size and bytes |
/// | 7 | an array | count and values |
/// | 8 | a table | as above |
/// | 9 | any other integer | its AMQP letter, signed varint |
/// | 10 | a float | its bits, varint |
/// | 11 | a decimal | digits as signed varint, scale |
/// | 12 | a timestamp | varint |
extension [UInt8] {
  mutating func append(table fields: FieldTable) {
    append(count: fields.count)
    for field in fields {
      append(text: field.name)
      append(value: field.value)
    }
  }

  private mutating func append(value: FieldValue) {
    switch value {
    case .void: append(0)
    case .boolean(let flag): append(flag ? 2 : 1)
    case .integer(let number, let type):
      self += type == .int32 ? [3] : type == .int64 ? [4] : [9, UInt8(ascii: type.rawValue)]
      append(number: number)
    case .double(let number):
      append(5)
      append(littleEndian: number.bitPattern)
    case .longString(let bytes):
      append(6)
      append(sized: bytes)
    case .array(let elements):
      append(7)
      append(list: elements) { $0.append(value: $1) }
    case .table(let fields):
      append(8)
      append(table: fields)
    case .float(let number):
      append(10)
      append(number: number.bitPattern)
    case .decimal(let digits, let scale):
      append(11)
      append(number: digits)
      append(scale)
    case .timestamp(let seconds):
      append(12)
      append(number: seconds)
    case .bytes(let bytes):
      append(13)
      append(sized: bytes)
    }
  }
}

/// Definitions and stored requests are text. A table that JSON cannot represent appears there as
/// the Base64 of its stored form, under its usual name with the suffix `.typed`.
extension [TableField] {
  var typedText: String {
    var bytes: [UInt8] = []
    bytes.append(table: self)
    return Base64.text(of: bytes)
  }

  init(typedText: String) throws(EngineError) {
    do throws(RecordError) {
      self = try RecordReader.read(Base64.bytes(of: typedText) ?? []) {
        (reader) throws(RecordError) in try reader.table()
      }
    } catch { throw .usage("'\(typedText.prefix(40))' is not an encoded field table") }
  }
}

extension RecordReader {
  /// The maximum nesting depth of a value: the JSON limit, plus room for dead-letter headers.
  private static let depthMax = JSON.depthMax + 8

  mutating func table(depth: Int = 0) throws(RecordError) -> FieldTable {
    guard depth < Self.depthMax else { throw makeError("nested too deep") }
    let count = try count()
    var fields: FieldTable = []
    fields.reserveCapacity(min(count, 64))
    for _ in 0..<count {
      let name = try text()
      fields.append(TableField(name, try value(depth: depth + 1)))
    }
    return fields
  }

  private mutating func value(depth: Int) throws(RecordError) -> FieldValue {
    guard depth < Self.depthMax else { throw makeError("nested too deep") }
    switch try byte() {
    case 0: return .void
    case 1: return .boolean(false)
    case 2: return .boolean(true)
    case 3: return .integer(Int64(try number(Int32.self)), .int32)
    case 4: return .integer(try signed(), .int64)
    case 5: return .double(Double(bitPattern: try fixed64()))
    case 6: return .longString(try array())
    case 7:
      return .array(
        try list { (reader) throws(RecordError) in try reader.value(depth: depth + 1) })
    case 8: return .table(try table(depth: depth))
    case 9:
      guard let type = FieldValue.IntegerType(rawValue: Unicode.Scalar(try byte())) else {
        throw makeError("an integer of an unknown type")
      }
      return .integer(try signed(), type)
    case 10: return .float(Float(bitPattern: try number()))
    case 11: return .decimal(digits: try number(), scale: try byte())
    case 12: return .timestamp(try number())
    case 13: return .bytes(try array())
    default: throw makeError("a value of an unknown type")
    }
  }
}
