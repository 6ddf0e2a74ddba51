import DataFormats
import EngineAPI

extension CQLType {
  /// Whether a constant of the given kind can be assigned to this type.
  func accepts(_ kind: Constant.Kind) -> Bool {
    switch kind {
    case .string:
      switch self {
      case .ascii, .text, .inet, .date, .time, .timestamp: true
      default: false
      }
    case .integer:
      switch self {
      case .bigint, .counter, .date, .decimal, .double, .duration, .float, .int, .smallint, .time,
        .timestamp,
        .tinyint, .varint:
        true
      default: false
      }
    case .uuid: self == .uuid || self == .timeuuid
    case .float: self == .decimal || self == .double || self == .float
    case .boolean: self == .boolean
    case .hexadecimal: self == .blob
    case .duration: self == .duration
    }
  }

  /// Parses a value from the text of a constant, without its quotes.
  /// - Throws: `InvalidRequestException` with Cassandra's message for the type.
  func value(parsing text: String) throws(EngineError) -> [UInt8] {
    switch self {
    case .text: return Array(text.utf8)
    case .ascii:
      guard text.utf8.allSatisfy({ $0 < 0x80 }) else {
        throw .invalidRequest(
          "Invalid ASCII character in string literal: "
            + "java.nio.charset.UnmappableCharacterException: Input length = 1")
      }
      return Array(text.utf8)
    case .blob: return try blob(parsing: text)
    default:
      // An empty string parses as the empty value.
      if text.isEmpty, self != .time, self != .date, self != .duration { return [] }
      guard let value = scalar(parsing: text) else {
        throw .invalidRequest(parseErrorMessage(for: text))
      }
      return value
    }
  }

  private func blob(parsing text: String) throws(EngineError) -> [UInt8] {
    let digits =
      text.utf8.starts(with: "0x".utf8) || text.utf8.starts(with: "0X".utf8)
      ? Array(text.utf8.dropFirst(2)) : Array(text.utf8)
    guard let bytes = Hexadecimal.bytes(of: digits) else {
      throw .invalidRequest(
        "cannot parse '\(String(decoding: digits, as: UTF8.self))' as hex bytes")
    }
    return bytes
  }

  /// Parses a scalar value; nil if the text is invalid.
  func scalar(parsing text: String) -> [UInt8]? {
    switch self {
    case .tinyint: return Int8(text).map(BigEndian.bytes)
    case .smallint: return Int16(text).map(BigEndian.bytes)
    case .int: return Int32(text).map(BigEndian.bytes)
    case .bigint, .counter: return Int64(text).map(BigEndian.bytes)
    case .varint: return BigDecimal(integer: text)?.twosComplement
    case .decimal: return BigDecimal(text.utf8)?.bytes
    case .float: return Self.floatingPoint(text, Float.init(_:)).map(BigEndian.bytes)
    case .double: return Self.floatingPoint(text, Double.init(_:)).map(BigEndian.bytes)
    case .boolean:
      switch text.lowercased() {
      case "true": return [1]
      case "false": return [0]
      default: return nil
      }
    case .timestamp: return (Int64(text) ?? TimeText.milliseconds(of: text)).map(BigEndian.bytes)
    case .date: return Self.date(parsing: text).map(BigEndian.bytes)
    case .time: return Self.time(parsing: text).map(BigEndian.bytes)
    case .uuid: return UUIDText.bytes(of: text)
    case .timeuuid:
      return UUIDText.bytes(of: text).flatMap { UUIDValue.version($0) == 1 ? $0 : nil }
    case .inet: return IPAddressText.bytes(of: text)
    case .duration: return DurationValue(text)?.bytes
    default: return nil
    }
  }

  /// Parses a number like Java: hexadecimal is rejected, and `NaN` and `Infinity` must be spelled
  /// exactly.
  private static func floatingPoint<Number: BinaryFloatingPoint>(
    _ text: String, _ read: (Substring) -> Number?
  ) -> Number? {
    switch text {
    case "NaN", "-NaN": return .nan
    case "Infinity": return .infinity
    case "-Infinity": return -.infinity
    default:
      let isPlain = text.utf8.allSatisfy {
        ASCII.isDigit($0) || "+-.eE".utf8.contains($0)
      }
      let trimmed = text.utf8.last == UInt8(ascii: ".") ? text.dropLast() : text[...]
      return isPlain ? read(trimmed) : nil
    }
  }

  /// Parses a date, or a raw day number, into days since 1970 plus 2³¹.
  private static func date(parsing text: String) -> UInt32? {
    if let raw = UInt32(text) { return raw }
    return TimeText.days(of: text).flatMap { UInt32(exactly: $0 + 1 << 31) }
  }

  private static func time(parsing text: String) -> Int64? {
    guard
      let value = Int64(text)
        ?? TimeText.nanoseconds(of: text.split(separator: " ").joined(separator: " "))
    else { return nil }
    return 0..<TimeText.nanosecondsPerDay ~= value ? value : nil
  }

  private func parseErrorMessage(for text: String) -> String {
    let isInteger = BigDecimal(integer: text) != nil
    return switch self {
    case .tinyint: "Unable to make byte from '\(text)'"
    case .smallint: "Unable to make short from '\(text)'"
    case .int: "Unable to make int from '\(text)'"
    case .bigint, .counter: "Unable to make long from '\(text)'"
    case .varint: "unable to make BigInteger from '\(text)'"
    case .decimal: "unable to make BigDecimal from '\(text)'"
    case .float: "Unable to make float from '\(text)'"
    case .double: "Unable to make double from '\(text)'"
    case .boolean: "Unable to make boolean from '\(text)'"
    case .timestamp where isInteger: "Unable to make long (for date) from: '\(text)'"
    case .timestamp: "Unable to parse a date/time from '\(text)'"
    case .date where isInteger: "Unable to make unsigned int (for date) from: '\(text)'"
    case .date: "Unable to coerce '\(text)' to a formatted date (long)"
    case .time where isInteger: "Unable to make long (for time) from: '\(text)'"
    case .time: "(TimeType) Unable to coerce '\(text)' to a formatted time (long)"
    case .uuid: "Unable to make UUID from '\(text)'"
    case .timeuuid:
      UUIDText.bytes(of: text) == nil
        ? "Unknown timeuuid representation: \(text)" : "TimeUUID supports only version 1 UUIDs"
    case .inet: "Unable to make inet address from '\(text)'"
    case .duration:
      DurationValue.unitOrderError(in: text) ?? DurationValue.overflow(in: text)
        ?? "Unable to convert '\(text)' to a duration"
    default: "Invalid value '\(text)' for type \(name)"
    }
  }
}
