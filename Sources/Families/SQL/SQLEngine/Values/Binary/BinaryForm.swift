import EngineAPI
import SQLSyntax

/// The binary format in which drivers send and receive values. Numbers are big-endian.
///
/// | type | bytes |
/// | --- | --- |
/// | integers, dates, times, floats | the type's own width |
/// | text types, json, enum labels | the text, in the client's encoding |
/// | jsonb, jsonpath | 1, then the text |
/// | numeric | count of digits, weight, sign, scale; digits of base 10000; 2 bytes each |
/// | interval | 8 microseconds, 4 days, 4 months |
/// | array | 4 dimension count, 4 null flag, 4 element type; 4 + 4 per dimension; elements |
/// | row | 4 field count; per field, 4 type and the value |
/// | element, field | 4 size, or -1 for NULL; the value |
///
/// **Source:** PostgreSQL 15, the `…send` and `…recv` functions of src/backend/utils/adt.
enum BinaryForm {
  static func printed(_ value: SQLValue, as type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    var bytes: [UInt8] = []
    try append(value, as: type, to: &bytes, &context)
    return bytes
  }

  /// Appends a non-null value.
  static func append(
    _ value: SQLValue, as type: SQLType, to bytes: inout [UInt8],
    _ context: inout EvaluationContext
  ) throws(EngineError) {
    switch value {
    case .null: break
    case .bool(let flag): bytes.append(flag ? 1 : 0)
    case .int(let number): try append(number, as: type.id, to: &bytes, &context)
    case .double(let number):
      if try TextForm.baseType(type.id, &context) == .float4 {
        bytes.append(bigEndian: Float(number).bitPattern)
      } else {
        bytes.append(bigEndian: number.bitPattern)
      }
    case .numeric(let number): append(number, to: &bytes)
    case .text(let text):
      let base = try TextForm.baseType(type.id, &context)
      if base == .regconfig {
        return bytes.append(bigEndian: try SearchConfigurationName.id(of: text, context.catalog))
      }
      let encoding = base.isRawBytes ? nil : context.binaryEncoding
      try append(try encoding?.encoded(text) ?? text, as: base, to: &bytes)
    case .interval(let span):
      bytes.append(bigEndian: span.microseconds)
      bytes.append(bigEndian: span.days)
      bytes.append(bigEndian: span.months)
    case .timetz(let time):
      bytes.append(bigEndian: time.microseconds)
      bytes.append(bigEndian: time.zoneSecondsWest)
    case .uuid(let uuid):
      bytes.append(bigEndian: uuid.high)
      bytes.append(bigEndian: uuid.low)
    case .bits(let bits):
      bytes.append(bigEndian: Int32(truncatingIfNeeded: bits.count))
      bytes += bits.bytes
    case .jsonb(let node): bytes += [1] + (try encoded(JSONText.printed(node), context))
    case .array(let array): try append(array, to: &bytes, &context)
    case .record(let record): try append(record, to: &bytes, &context)
    case .range(let range):
      try append(range, of: TextForm.subtype(of: type.id, &context), to: &bytes, &context)
    case .multirange(let ranges):
      let subtype = TextForm.subtype(of: type.id, &context)
      bytes.append(bigEndian: Int32(truncatingIfNeeded: ranges.count))
      for range in ranges {
        try appendSized(to: &bytes) { (bytes) throws(EngineError) in
          try append(range, of: subtype, to: &bytes, &context)
        }
      }
    }
  }

  private static func append(
    _ number: Int64, as type: TypeID, to bytes: inout [UInt8], _ context: inout EvaluationContext
  ) throws(EngineError) {
    switch type {
    case .int4, .date, .oid: bytes.append(bigEndian: Int32(truncatingIfNeeded: number))
    case .int8, .time, .timestamp, .timestamptz: bytes.append(bigEndian: number)
    case .int2: bytes.append(bigEndian: Int16(truncatingIfNeeded: number))
    case .xid8: bytes.append(bigEndian: FullTransactionID.id(number))
    case .tid:
      bytes.append(bigEndian: UInt32(truncatingIfNeeded: number >> 16))
      bytes.append(bigEndian: UInt16(truncatingIfNeeded: number))
    default:
      let base = context.catalog.baseType(of: SQLType(type)).id
      if base != type { return try append(number, as: base, to: &bytes, &context) }
      if context.catalog.typeInfo(type)?.isEnumeration == true {
        let label = try TextForm.printed(.int(number), as: SQLType(type), &context)
        bytes += try encoded(label, context)
      } else if context.catalog.typeInfo(type)?.length == 8 {
        bytes.append(bigEndian: number)
      } else {
        bytes.append(bigEndian: Int32(truncatingIfNeeded: number))
      }
    }
  }

  private static func append(_ number: Numeric, to bytes: inout [UInt8]) {
    func append(_ digits: [Int32], weight: Int, sign: UInt16, scale: Int) {
      bytes.append(bigEndian: Int16(truncatingIfNeeded: digits.count))
      bytes.append(bigEndian: Int16(truncatingIfNeeded: weight))
      bytes.append(bigEndian: sign)
      bytes.append(bigEndian: Int16(truncatingIfNeeded: max(0, scale)))
      for digit in digits { bytes.append(bigEndian: Int16(truncatingIfNeeded: digit)) }
    }
    guard let value = number.decimal else {
      // PostgreSQL sends the header bits of an infinity as its scale.
      return append([], weight: 0, sign: NumericSign(number).rawValue, scale: number.isNaN ? 0 : 32)
    }
    append(
      value.digits, weight: value.weight, sign: NumericSign(number).rawValue,
      scale: value.displayScale)
  }

  private static func encoded(_ text: [UInt8], _ context: EvaluationContext) throws(EngineError)
    -> [UInt8]
  {
    try context.binaryEncoding?.encoded(text) ?? text
  }

  /// Appends a value of a type that is stored as text or raw bytes.
  private static func append(_ text: [UInt8], as type: TypeID, to bytes: inout [UInt8])
    throws(EngineError)
  {
    switch type {
    case .jsonpath, .ltree, .lquery, .ltxtquery: bytes += [1] + text
    case .vector: StoredVector(stored: text).appendBinary(to: &bytes)
    case .inet, .cidr:
      let address = NetworkAddress(stored: text)
      bytes += [address.isVersion6 ? 3 : 2, UInt8(truncatingIfNeeded: address.bitCount)]
      bytes += [type == .cidr ? 1 : 0, UInt8(address.address.count)] + address.address
    case .macaddr, .macaddr8:
      for pair in text.split(separator: UInt8(ascii: ":")) {
        bytes.append(UInt8(String(decoding: pair, as: UTF8.self), radix: 16) ?? 0)
      }
    case .point, .lineSegment, .box, .line, .circle, .path, .polygon:
      let numbers = GeometricText.numbers(in: text)
      if type == .path { bytes.append(text.first == UInt8(ascii: "(") ? 1 : 0) }
      if type == .path || type == .polygon {
        bytes.append(bigEndian: Int32(truncatingIfNeeded: numbers.count / 2))
      }
      for number in numbers { bytes.append(bigEndian: number.bitPattern) }
    case .hstore: append(try HstoreText(parsing: text), to: &bytes)
    case .tsvector: append(try TextVector(parsing: text), to: &bytes)
    case .tsquery: append(try TextQuery(parsing: text), to: &bytes)
    case .snapshot, .txidSnapshot: append(try SnapshotText(parsing: text), to: &bytes)
    case .internalChar: bytes.append(text.first ?? 0)
    case .xml: bytes += XMLText.printed(text)
    case .issn, .issn13, .upc:
      throw .sql(
        .undefinedFunction, "no binary output function available for types of the isn extension")
    default: bytes += text
    }
  }

  private static func append(
    _ array: SQLArray, to bytes: inout [UInt8], _ context: inout EvaluationContext
  ) throws(EngineError) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: array.dimensions.count))
    bytes.append(bigEndian: Int32(array.elements.contains(where: \.isNull) ? 1 : 0))
    bytes.append(bigEndian: context.catalog.oid(of: array.elementType))
    for dimension in array.dimensions {
      bytes.append(bigEndian: Int32(truncatingIfNeeded: dimension.count))
      bytes.append(bigEndian: Int32(truncatingIfNeeded: dimension.lowerBound))
    }
    let type = SQLType(array.elementType)
    for element in array.elements { try appendSized(element, as: type, to: &bytes, &context) }
  }

  private static func append(
    _ record: SQLRecord, to bytes: inout [UInt8], _ context: inout EvaluationContext
  ) throws(EngineError) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: record.values.count))
    for (index, value) in record.values.enumerated() {
      let type = index < record.fields.count ? record.fields[index].type : .text
      bytes.append(bigEndian: context.catalog.oid(of: type.id))
      try appendSized(value, as: type, to: &bytes, &context)
    }
  }

  private static func append(
    _ range: SQLRange, of subtype: SQLType, to bytes: inout [UInt8],
    _ context: inout EvaluationContext
  ) throws(EngineError) {
    bytes.append(RangeFlags(range).rawValue)
    guard !range.isEmpty else { return }
    for bound in [range.lower, range.upper] {
      if let bound { try appendSized(bound, as: subtype, to: &bytes, &context) }
    }
  }

  /// Appends a length-prefixed value, or the length -1 for NULL.
  static func appendSized(
    _ value: SQLValue, as type: SQLType, to bytes: inout [UInt8],
    _ context: inout EvaluationContext
  ) throws(EngineError) {
    guard !value.isNull else { return bytes.append(bigEndian: Int32(-1)) }
    try appendSized(to: &bytes) { (bytes) throws(EngineError) in
      try append(value, as: type, to: &bytes, &context)
    }
  }

  private static func appendSized(
    to bytes: inout [UInt8], _ append: (inout [UInt8]) throws(EngineError) -> Void
  ) throws(EngineError) {
    let start = bytes.count
    bytes.append(bigEndian: Int32(0))
    try append(&bytes)
    let size = Int32(truncatingIfNeeded: bytes.count - start - 4)
    bytes.replaceSubrange(start..<(start + 4), with: BigEndian.bytes(size))
  }
}

extension TypeID {
  /// Whether the engine stores the type's values as bytes that are not text.
  var isRawBytes: Bool {
    self == .bytea || self == .vector || self == .internalChar || self == .inet || self == .cidr
  }
}

/// The sign field, which is the third 16-bit word of a binary `numeric`.
enum NumericSign: UInt16 {
  case positive = 0
  case negative = 0x4000
  case nan = 0xC000
  case infinity = 0xD000
  case negativeInfinity = 0xF000

  init(_ number: Numeric) {
    switch number {
    case .nan: self = .nan
    case .infinity: self = .infinity
    case .negativeInfinity: self = .negativeInfinity
    case .small, .big: self = number.signum < 0 ? .negative : .positive
    }
  }
}

/// The flags byte at the start of a binary range.
struct RangeFlags: OptionSet {
  let rawValue: UInt8

  static let empty = RangeFlags(rawValue: 1)
  static let lowerInclusive = RangeFlags(rawValue: 2)
  static let upperInclusive = RangeFlags(rawValue: 4)
  static let lowerInfinite = RangeFlags(rawValue: 8)
  static let upperInfinite = RangeFlags(rawValue: 16)
}

extension RangeFlags {
  init(_ range: SQLRange) {
    guard !range.isEmpty else {
      self = .empty
      return
    }
    self = []
    if range.lowerIsInclusive { insert(.lowerInclusive) }
    if range.upperIsInclusive { insert(.upperInclusive) }
    if range.lower == nil { insert(.lowerInfinite) }
    if range.upper == nil { insert(.upperInfinite) }
  }
}
