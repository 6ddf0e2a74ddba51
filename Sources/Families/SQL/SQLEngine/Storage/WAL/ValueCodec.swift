import Collations
import EngineAPI

/// Encodes a value for the WAL and for checkpoints as a tag followed by a payload.
///
/// | tag | value | payload |
/// | --- | --- | --- |
/// | 0 | NULL | |
/// | 1, 2 | false, true | |
/// | 3 | int | zigzag varint |
/// | 4 | double | 8 bytes, little-endian |
/// | 5 | numeric, up to 18 digits | coefficient and scale, zigzag varints |
/// | 6 | numeric, larger | sign, weight, scale, digits (count, then varints) |
/// | 7, 8, 9 | NaN, Infinity, -Infinity | |
/// | 10 | text | size, bytes |
/// | 11 | interval | months, days, microseconds, zigzag varints |
/// | 12 | timetz | microseconds, seconds west, zigzag varints |
/// | 13 | uuid | 16 bytes |
/// | 14 | bits | count, size, bytes |
/// | 15 | jsonb | a node: its tag (0 null, 1 false, 2 true, 3 number, 4 string, 5 array, 6 object), then numbers as above, strings as size and bytes, lists with their count |
/// | 16 | array | element type, dimensions (lower bound, count), elements |
/// | 17 | record | type, fields (name, type, modifier, value) |
/// | 18 | range | flags (1 empty, 2 has lower, 4 has upper, 8 and 16 inclusive), bounds |
/// | 19 | multirange | count, ranges |
///
/// Unsigned numbers are varints. Tags never change; a new kind of value gets a new tag.
enum ValueCodec {
  /// Deeper nesting is treated as corruption. The limit allows for JSON nested 1,000 levels deep.
  static let depthMax = 1_200
  /// The maximum encoded size of an int, a numeric of up to 18 digits, or the header of a text.
  static let numberSizeMax = 14

  static func append(_ value: SQLValue, to bytes: inout [UInt8]) {
    switch value {
    case .null: bytes.append(0)
    case .bool(let value): bytes.append(value ? 2 : 1)
    case .int(let value): bytes.append(atMost: numberSizeMax) { $0.put(integer: value) }
    case .double(let value):
      bytes.append(4)
      bytes.append(littleEndian: value.bitPattern)
    case .numeric(let value): append(value, to: &bytes)
    case .text(let value):
      bytes.append(10)
      bytes.append(sized: value)
    case .interval(let value):
      bytes.append(11)
      bytes.append(number: value.months)
      bytes.append(number: value.days)
      bytes.append(number: value.microseconds)
    case .timetz(let value):
      bytes.append(12)
      bytes.append(number: value.microseconds)
      bytes.append(number: value.zoneSecondsWest)
    case .uuid(let value):
      bytes.append(13)
      bytes.append(littleEndian: value.high)
      bytes.append(littleEndian: value.low)
    case .bits(let value):
      bytes.append(14)
      bytes.append(count: value.count)
      bytes.append(sized: value.bytes)
    case .jsonb(let value):
      bytes.append(15)
      append(value, to: &bytes)
    case .array(let value): append(value, to: &bytes)
    case .record(let value): append(value, to: &bytes)
    case .range(let value):
      bytes.append(18)
      append(value, to: &bytes)
    case .multirange(let ranges):
      bytes.append(19)
      bytes.append(list: ranges) { append($1, to: &$0) }
    }
  }

  private static func append(_ value: Numeric, to bytes: inout [UInt8]) {
    switch value {
    case .small(let coefficient, let scale):
      bytes.append(atMost: numberSizeMax) { $0.put(coefficient: coefficient, scale: scale) }
    case .big(let value):
      bytes.append(6)
      bytes.append(flag: value.isNegative)
      bytes.append(number: value.weight)
      bytes.append(number: value.displayScale)
      bytes.append(list: value.digits) { $0.append(number: UInt32(bitPattern: $1)) }
    case .nan: bytes.append(7)
    case .infinity: bytes.append(8)
    case .negativeInfinity: bytes.append(9)
    }
  }

  private static func append(_ node: JSONNode, to bytes: inout [UInt8]) {
    switch node {
    case .null: bytes.append(0)
    case .bool(let value): bytes.append(value ? 2 : 1)
    case .number(let value):
      bytes.append(3)
      append(value, to: &bytes)
    case .string(let value):
      bytes.append(4)
      bytes.append(sized: value)
    case .array(let nodes):
      bytes.append(5)
      bytes.append(list: nodes) { append($1, to: &$0) }
    case .object(let members):
      bytes.append(6)
      bytes.append(list: members) { bytes, member in
        bytes.append(sized: member.key)
        append(member.value, to: &bytes)
      }
    }
  }

  private static func append(_ value: SQLArray, to bytes: inout [UInt8]) {
    bytes.append(16)
    bytes.append(number: value.elementType.rawValue)
    bytes.append(list: value.dimensions) { bytes, dimension in
      bytes.append(number: dimension.lowerBound)
      bytes.append(count: dimension.count)
    }
    bytes.append(list: value.elements) { append($1, to: &$0) }
  }

  private static func append(_ value: SQLRecord, to bytes: inout [UInt8]) {
    bytes.append(17)
    bytes.append(number: value.type.rawValue)
    bytes.append(list: value.fields) { TypeCodec.append($1, to: &$0) }
    bytes.append(list: value.values) { append($1, to: &$0) }
  }

  private static func append(_ value: SQLRange, to bytes: inout [UInt8]) {
    var flags: UInt8 = value.isEmpty ? 1 : 0
    if value.lower != nil { flags |= 2 }
    if value.upper != nil { flags |= 4 }
    if value.lowerIsInclusive { flags |= 8 }
    if value.upperIsInclusive { flags |= 16 }
    if value.boundOrder != .none { flags |= 32 }
    bytes.append(flags)
    if value.boundOrder != .none { bytes.append(number: value.boundOrder.rawValue) }
    if let lower = value.lower { append(lower, to: &bytes) }
    if let upper = value.upper { append(upper, to: &bytes) }
  }
}

/// Encodes a type for the WAL as its ID, followed by its modifier as a zigzag varint.
enum TypeCodec {
  /// A sentinel type ID, which means that a collation and then the actual type follow.
  static let collationMarker = UInt32.max

  static func append(_ type: SQLType, to bytes: inout [UInt8]) {
    if let collation = type.collation {
      bytes.append(number: collationMarker)
      bytes.append(number: collation.id)
      bytes.append(number: collation.rules.rawValue)
      switch collation.derivation {
      case .implicit: bytes.append(number: 0 as ObjectID)
      case .explicit: bytes.append(number: 1 as ObjectID)
      case .conflict(let other): bytes.append(number: other)
      }
    }
    bytes.append(number: type.id.rawValue)
    bytes.append(number: type.modifier)
  }

  static func append(_ field: TypeInfo.Field, to bytes: inout [UInt8]) {
    bytes.append(text: field.name)
    append(field.type, to: &bytes)
  }
}

extension RecordReader {
  mutating func type() throws(RecordError) -> SQLType {
    let id: UInt32 = try number()
    guard id == TypeCodec.collationMarker else {
      return SQLType(TypeID(id), modifier: try number())
    }
    var collation = Collation(id: try number(), rules: CollationRules(rawValue: try number()))
    let code: ObjectID = try number()
    collation.derivation = code == 0 ? .implicit : code == 1 ? .explicit : .conflict(other: code)
    return SQLType(TypeID(try number()), modifier: try number()).collated(collation)
  }

  mutating func field() throws(RecordError) -> TypeInfo.Field {
    TypeInfo.Field(name: try text(), type: try type())
  }
}
