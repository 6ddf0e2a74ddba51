import DateTime
import EngineAPI

/// Type conversion for `$convert` and its shorthand operators, such as `$toInt`.
///
/// **Source:** MongoDB 7.0 manual, "$convert (aggregation)"; expression.cpp, ConversionTable.
enum Conversion {
  static func fail(_ reason: String) -> EngineError {
    .server(.conversionFailure, "\(reason) in $convert with no onError value")
  }

  private static func unsupported(_ value: BSONValue, _ type: BSONType) -> EngineError {
    fail("Unsupported conversion from \(value.type.name) to \(type.name)")
  }

  /// Converts a value to another BSON type.
  /// - Parameters:
  ///   - value: must not be missing or null.
  ///   - subtype: the subtype of a binary result.
  ///   - format: the string format of binary data.
  ///   - isStored: whether the expression is part of a view or validator. Earlier releases
  ///     converted a UUID to a string without a format, which MongoDB 7.0 rejects.
  static func convert(
    _ value: BSONValue, to type: BSONType, subtype: UInt8 = 0, format: BSONValue? = nil,
    isStored: Bool = false
  ) throws(EngineError) -> BSONValue {
    if type == .binary {
      if case .binary(let bytes, _) = value { return .binary(bytes, subtype: subtype) }
      guard let text = value.text else { throw unsupported(value, type) }
      return .binary(
        try BinaryFormat(format, subtype: subtype).bytes(of: text), subtype: subtype)
    }
    if type == .string, case .binary(let bytes, let subtype) = value {
      guard format?.isNull == false || isStored else { throw unsupported(value, type) }
      return .string(try BinaryFormat(format, subtype: subtype).text(of: bytes))
    }
    switch type {
    case .bool: return .bool(value.isTrue)
    case .string: return .string(try text(value))
    case .int32, .int64, .double, .decimal128: return try number(value, type)
    case .date: return try date(value)
    case .objectID:
      if value.type == type { return value }
      guard let text = value.text else { throw unsupported(value, type) }
      guard let id = ObjectID(text) else {
        throw fail("Failed to parse objectId '\(text)'")
      }
      return .objectID(id)
    default: throw unsupported(value, type)
    }
  }

  /// Formats a double as MongoDB does, for example `1`, `2.5` or `1e+30`.
  static func text(of number: Double) -> String {
    if number.isNaN { return "NaN" }
    if number.isInfinite { return number < 0 ? "-Infinity" : "Infinity" }
    if number == 0, number.sign == .minus { return "-0" }
    if number == number.rounded(), number.magnitude < 1e16 { return String(Int64(number)) }
    return "\(number)"
  }

  private static func text(_ value: BSONValue) throws(EngineError) -> String {
    switch value {
    case .string(let text), .symbol(let text): return text
    case .bool(let value): return value ? "true" : "false"
    case .int32(let number): return String(number)
    case .int64(let number): return String(number)
    case .double(let number): return text(of: number)
    case .decimal128(let number): return number.text
    case .objectID(let id): return id.text
    case .date(let milliseconds): return InstantText.text(ofMilliseconds: milliseconds)
    default: throw unsupported(value, .string)
    }
  }

  private static func number(_ value: BSONValue, _ type: BSONType) throws(EngineError) -> BSONValue
  {
    let number: BSONNumber
    switch value {
    case .bool(let value): number = .int32(value ? 1 : 0)
    case .string(let text): return try parsed(text, type)
    case .date(let milliseconds) where type != .int32: number = .int64(milliseconds)
    default:
      guard let found = value.number else { throw unsupported(value, type) }
      number = found
    }
    switch type {
    case .double: return .double(try double(number))
    case .decimal128: return .decimal128(number.decimal)
    default: return try whole(number, type)
    }
  }

  private static func double(_ number: BSONNumber) throws(EngineError) -> Double {
    let result = number.double
    if result.isInfinite, case .decimal(let value) = number, value.isFinite {
      throw fail("Conversion would overflow target type")
    }
    return result
  }

  private static func whole(_ number: BSONNumber, _ type: BSONType) throws(EngineError) -> BSONValue
  {
    let found: Int64?
    switch number {
    case .int32(let value): found = Int64(value)
    case .int64(let value): found = value
    case .double(let value):
      guard !value.isNaN else { throw fail("Attempt to convert NaN value to integer type") }
      guard value.isFinite else { throw fail("Attempt to convert infinity value to integer type") }
      found = Int64(exactly: value.rounded(.towardZero))
    case .decimal(let value):
      guard !value.isNaN else { throw fail("Attempt to convert NaN value to integer type") }
      guard let big = value.bigDecimal else {
        throw fail("Attempt to convert infinity value to integer type")
      }
      found = big.truncated(toScale: 0).int64
    }
    if let found {
      if type == .int64 { return .int64(found) }
      if let narrow = Int32(exactly: found) { return .int32(narrow) }
    }
    throw fail("Conversion would overflow target type")
  }

  private static func parsed(_ text: String, _ type: BSONType) throws(EngineError) -> BSONValue {
    if text.lowercased().contains("0x") { throw fail("Illegal hexadecimal input") }
    let found: BSONValue?
    switch type {
    case .int32: found = Int32(text).map { .int32($0) }
    case .int64: found = Int64(text).map { .int64($0) }
    case .double:
      let isNumber = text.utf8.first.map { !ASCII.isSpace($0) } ?? false
      found = isNumber ? Double(text).map { .double($0) } : nil
    default: found = Decimal128(text).map { .decimal128($0) }
    }
    guard let found else { throw fail("Failed to parse number '\(text)'") }
    if found.type == .double
      ? found.double?.isInfinite == true
      : found.number?.exact == nil && found.number?.isNaN == false,
      !text.lowercased().contains("inf")
    {
      throw fail("Failed to parse number '\(text)': Out of range")
    }
    return found
  }

  private static func date(_ value: BSONValue) throws(EngineError) -> BSONValue {
    switch value {
    case .date: return value
    case .objectID(let id): return .date(Int64(id.seconds) * 1000)
    case .timestamp(let timestamp): return .date(Int64(timestamp.seconds) * 1000)
    case .string(let text): return .date(try DateReader.parse(text, format: nil, zone: nil))
    case .int64, .double, .decimal128:
      guard let number = value.number else { break }
      guard case .int64(let milliseconds) = try whole(number, .int64) else { break }
      return .date(milliseconds)
    default: break
    }
    throw unsupported(value, .date)
  }

  /// Parses the `to` argument, a type name or number.
  static func type(_ value: BSONValue) throws(EngineError) -> BSONType {
    if let name = value.text {
      if let found = BSONType.named.first(where: { $0.name == name }) { return found.type }
      throw .server(.badValue, "Unknown type name: \(name)")
    }
    guard let number = value.integer else {
      throw .server(
        .failedToParse,
        "$convert's 'to' argument must be a string or number, but is"
          + " \(value.type.name)")
    }
    guard let found = BSONType.named.first(where: { $0.number == number }) else {
      throw .server(
        .failedToParse,
        "In $convert, numeric value for 'to' does not correspond to a BSON type: "
          + String(number))
    }
    return found.type
  }
}

extension ExpressionLibrary {
  static let conversions: [String: ExpressionOperator] = [
    "$toBool": to(.bool), "$toInt": to(.int32), "$toLong": to(.int64), "$toDouble": to(.double),
    "$toDecimal": to(.decimal128), "$toString": to(.string), "$toDate": to(.date),
    "$toObjectId": to(.objectID), "$toUUID": to(.binary),
  ]

  static func to(_ type: BSONType, isStored: Bool = false) -> ExpressionOperator {
    .one { (value) throws(EngineError) in
      guard let value, !value.isNull else { return .null }
      return try Conversion.convert(
        value, to: type, subtype: type == .binary ? 4 : 0, isStored: isStored)
    }
  }
}
