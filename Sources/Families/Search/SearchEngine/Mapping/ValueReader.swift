import DateTime
import EngineAPI
import Geo

/// A field value in the form in which it is indexed.
enum FieldValue {
  /// Text to be analyzed into tokens.
  case text(String)
  /// A single term, indexed verbatim.
  case term([UInt8])
  /// A number encoded by ``Field/stored(_:)``.
  case number(Int64)
  case range(Int64, Int64)
  case termRange([UInt8], [UInt8])
  case completion(Completion)
  case vector([Float])
  /// Records only that the field has a value.
  case present

  struct Completion {
    var input: String
    var weight: Int
    var contexts: [String: [String]]
  }
}

/// Converts the JSON in a document or a query to field values.
enum ValueReader {
  /// - Throws: if the value is invalid for the field.
  static func value(of json: JSON, for field: Field) throws(SearchError) -> FieldValue {
    switch field.type {
    case .text, .matchOnlyText, .searchAsYouType, .tokenCount:
      return .text(try text(of: json))
    case .keyword, .wildcard, .constantKeyword, .join, .flattened:
      return .term(Array(try text(of: json).utf8))
    case .ip:
      guard let text = json.text, let bytes = IPAddress.bytes(of: text) else {
        throw .illegalArgument("'\(json.text ?? "")' is not an IP string literal.")
      }
      return .term(bytes)
    case .binary: return .present
    case .percolator:
      guard json.isObject, json.members.count == 1 else {
        throw .parsing("[_na] query malformed, must start with start_object")
      }
      return .present
    case .geoShape:
      _ = try GeoShape(json)
      return .present
    case .geoPoint:
      guard let point = GeoPoint(json) else {
        throw SearchError("parse_exception", "unsupported symbol or value for a geo_point")
      }
      return .number(point.stored)
    default:
      if field.type.isRange { return try range(of: json, for: field) }
      return .number(try number(of: json, for: field))
    }
  }

  private static func text(of json: JSON) throws(SearchError) -> String {
    guard let text = json.text else {
      throw SearchError(
        "illegal_state_exception", "Can't get text on a START_\(json.isObject ? "OBJECT" : "ARRAY")"
      )
    }
    return text
  }

  static func number(of json: JSON, for field: Field) throws(SearchError) -> Int64 {
    switch field.type {
    case .boolean:
      if case .number = json { throw rejection(json, "only [true] or [false] are allowed") }
      guard let value = json.bool else {
        throw rejection(json, "only [true] or [false] are allowed")
      }
      return value ? 1 : 0
    case .date, .dateNanos:
      let instant = try date(json, field, roundsUp: false, now: nil)
      return try stored(instant, field, json)
    default: break
    }
    guard let text = json.text, json.bool == nil || json.stringValue == "" else {
      throw rejection(json, "a number is expected")
    }
    if let bounds = field.type.bounds {
      if let value = Int64(text) ?? wholePart(of: text) {
        guard bounds.contains(value) else { throw outOfRange(text, field) }
        return value
      }
      guard let value = Double(text.trimmed), value.isFinite else { throw notANumber(text) }
      guard value >= Double(bounds.lowerBound), value <= Double(bounds.upperBound) else {
        throw outOfRange(text, field)
      }
      return Int64(clampedTo: value)
    }
    guard let value = Double(text) ?? Double(text.trimmed) else { throw notANumber(text) }
    let isFinite =
      field.type == .float
      ? Float(value).isFinite : field.type == .halfFloat ? value.magnitude < 65_520 : value.isFinite
    guard isFinite else {
      throw .illegalArgument(
        "[\(field.type.rawValue)] supports only finite values, but got [\(text)]")
    }
    return field.stored(value)
  }

  /// The integer before a decimal point, which a `Double` could round.
  static func wholePart(of text: String) -> Int64? {
    let whole = text.prefix { $0 != "." }
    return text.dropFirst(whole.count + 1).utf8.allSatisfy(ASCII.isDigit) ? Int64(whole) : nil
  }

  private static func rejection(_ json: JSON, _ reason: String) -> SearchError {
    .illegalArgument("Failed to parse value [\(json.javaText)] as \(reason).")
  }

  private static func notANumber(_ text: String) -> SearchError {
    SearchError("number_format_exception", "For input string: \"\(text)\"")
  }

  private static func outOfRange(_ text: String, _ field: Field) -> SearchError {
    field.type == .long
      ? .illegalArgument("Value [\(text)] is out of range for a long")
      : .illegalArgument("Value [\(text)] is out of range for an \(field.type.rawValue)")
  }

  /// - Parameter now: the current time; nil to disallow date math.
  static func date(
    _ json: JSON, _ field: Field, format: DateFormat? = nil, in zone: TimeZone = .utc,
    roundsUp: Bool,
    now: Int64?
  ) throws(SearchError) -> Instant {
    let format = format ?? field.format
    guard let text = json.text else { throw rejection(json, "a date") }
    if let now {
      return try DateMath.evaluate(text, format, in: zone, now: now, roundsUp: roundsUp)
    }
    if let instant = format.parse(text, in: zone) { return instant }
    throw .illegalArgument("failed to parse date field [\(text)] with format [\(format.source)]")
  }

  static func stored(_ instant: Instant, _ field: Field, _ json: JSON) throws(SearchError) -> Int64
  {
    guard field.type == .dateNanos else { return instant.milliseconds }
    guard instant.seconds >= 0 else {
      throw .illegalArgument(
        "date[\(json.text ?? "")] is before the epoch in 1970 and cannot be stored in nanosecond "
          + "resolution")
    }
    guard let count = instant.nanosecondCount else {
      throw .illegalArgument(
        "date[\(json.text ?? "")] is after 2262-04-11T23:47:16.854775807 and cannot be stored in "
          + "nanosecond resolution")
    }
    return count
  }

  // Ranges.

  /// Converts a range such as `{"gte": 1, "lt": 5}` to its inclusive bounds.
  static func range(of json: JSON, for field: Field) throws(SearchError) -> FieldValue {
    guard let element = field.type.rangeElement else { return .present }
    if element == .ip, let text = json.text {
      guard let (first, last) = IPAddress.range(of: text) else {
        throw .illegalArgument("Expected [ip/prefix] but was [\(text)]")
      }
      return .termRange(first, last)
    }
    guard json.isObject else {
      throw SearchError(
        "mapper_parsing_exception",
        "error parsing field [\(field.name)], expected an object but got \(field.name)")
    }
    let bounds = json.members.filter { $0.value != .null }
    for bound in bounds where !["gte", "gt", "from", "lte", "lt", "to"].contains(bound.name) {
      throw SearchError(
        "mapper_parsing_exception",
        "error parsing field [\(field.name)], with unknown parameter [\(bound.name)]")
    }
    if element == .ip { return try addressRange(bounds) }
    let single = try Field(field.name, element, field.parameters)
    var (low, high) = (Int64.min, Int64.max)
    for member in bounds {
      let value: Int64
      if element.isDate {
        guard member.value.text?.hasPrefix("now") != true else {
          throw .illegalArgument("now is not used at indexing time")
        }
        value = try date(member.value, single, roundsUp: false, now: 0).milliseconds
      } else {
        value = try number(of: member.value, for: single)
      }
      switch member.name {
      case "gte", "from": low = value
      case "gt": low = value == .max ? value : value + 1
      case "lt": high = value == .min ? value : value - 1
      default: high = value
      }
    }
    guard low <= high else {
      throw .illegalArgument("min value (\(low)) is greater than max value (\(high))")
    }
    return .range(low, high)
  }

  private static func addressRange(_ bounds: [JSON.Member]) throws(SearchError) -> FieldValue {
    var (first, last) = ([UInt8](repeating: 0, count: 16), [UInt8](repeating: 0xFF, count: 16))
    for bound in bounds {
      guard let bytes = bound.value.text.flatMap({ IPAddress.bytes(of: $0) }) else {
        throw .illegalArgument("'\(bound.value.javaText)' is not an IP string literal.")
      }
      switch bound.name {
      case "gte", "from": first = bytes
      case "gt": first = IPAddress.neighbor(of: bytes, isNext: true) ?? bytes
      case "lt": last = IPAddress.neighbor(of: bytes, isNext: false) ?? bytes
      default: last = bytes
      }
    }
    guard !last.lexicographicallyPrecedes(first) else {
      throw .illegalArgument(
        "min value cannot be greater than max value for InetAddressRange field")
    }
    return .termRange(first, last)
  }
}
