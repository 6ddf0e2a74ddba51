import Core
import DateTime

/// How a field or a request writes dates: `yyyy/MM/dd||epoch_millis`.
///
/// The first alternative writes; all of them read, in their order.
///
/// **Source:** Elasticsearch, Mapping, `format`; java.time.format.DateTimeFormatter.
struct DateFormat: Equatable, Sendable {
  static let standard = DateFormat(
    source: "strict_date_optional_time||epoch_millis", patterns: [.iso, .epoch(perSecond: 1000)])

  enum Pattern: Equatable, Sendable {
    /// ISO 8601, of which all behind the year may be missing.
    case iso
    case epoch(perSecond: Int64)
    case letters([DatePart])
  }

  let source: String
  private let patterns: [Pattern]

  private init(source: String, patterns: [Pattern]) {
    self.source = source
    self.patterns = patterns
  }

  init(_ source: String) throws(SearchFault) {
    var patterns: [Pattern] = []
    var rest = source[...]
    while true {
      var end = rest.startIndex
      while end < rest.endIndex, !rest[end...].hasPrefix("||") { end = rest.index(after: end) }
      patterns.append(try Self.pattern(String(rest[..<end])))
      guard end < rest.endIndex else { break }
      rest = rest[rest.index(end, offsetBy: 2)...]
    }
    self.init(source: source, patterns: patterns)
  }

  private static func pattern(_ name: String) throws(SearchFault) -> Pattern {
    switch name {
    case "strict_date_optional_time", "date_optional_time", "dateOptionalTime", "iso8601",
      "strict_date_optional_time_nanos":
      return .iso
    case "epoch_millis": return .epoch(perSecond: 1000)
    case "epoch_second": return .epoch(perSecond: 1)
    default:
      let plain = name.hasPrefix("strict_") ? String(name.dropFirst(7)) : name
      guard let parts = DatePart.parts(of: named[plain] ?? name) else {
        throw .illegalArgument("Invalid format: [\(name)]: Unknown pattern letter")
      }
      return .letters(parts)
    }
  }

  private static let named = [
    "basic_date": "yyyyMMdd", "basic_date_time": "yyyyMMdd'T'HHmmss.SSSZ",
    "basic_date_time_no_millis": "yyyyMMdd'T'HHmmssZ", "basic_ordinal_date": "yyyyDDD",
    "date": "yyyy-MM-dd", "date_hour": "yyyy-MM-dd'T'HH",
    "date_hour_minute": "yyyy-MM-dd'T'HH:mm",
    "date_hour_minute_second": "yyyy-MM-dd'T'HH:mm:ss",
    "date_hour_minute_second_fraction": "yyyy-MM-dd'T'HH:mm:ss.SSS",
    "date_hour_minute_second_millis": "yyyy-MM-dd'T'HH:mm:ss.SSS",
    "date_time": "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", "date_time_no_millis": "yyyy-MM-dd'T'HH:mm:ssXXX",
    "hour": "HH", "hour_minute": "HH:mm", "hour_minute_second": "HH:mm:ss",
    "hour_minute_second_millis": "HH:mm:ss.SSS", "ordinal_date": "yyyy-DDD",
    "time": "HH:mm:ss.SSSXXX", "time_no_millis": "HH:mm:ssXXX", "year": "yyyy",
    "year_month": "yyyy-MM", "year_month_day": "yyyy-MM-dd",
  ]

  // Reading.

  /// - Parameters:
  ///   - zone: of a text that names none.
  ///   - end: what is missing stands for its last value: `2024-02` for the end of February.
  func moment(_ text: String, in zone: Zone = .utc, end: Bool = false) -> Instant? {
    for pattern in patterns {
      let moment: Instant? =
        switch pattern {
        case .iso: ISOMoment.read(text, in: zone, end: end)
        case .epoch(let perSecond): Self.epoch(text, perSecond)
        case .letters(let parts): DatePart.read(text, parts, in: zone, end: end)
        }
      if let moment, moment.isValid { return moment }
    }
    return nil
  }

  private static func epoch(_ text: String, _ perSecond: Int64) -> Instant? {
    let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    guard let whole = parts.first.flatMap({ Int64($0) }), whole.magnitude < 1 << 61 else {
      return nil
    }
    var moment =
      perSecond == 1 ? Instant(seconds: whole) : Instant(milliseconds: whole)
    guard parts.count == 2 else { return moment }
    let digits = parts[1].prefix(perSecond == 1 ? 9 : 6)
    guard !digits.isEmpty, parts[1].allSatisfy(\.isNumber), let fraction = Int64(digits) else {
      return nil
    }
    var nanoseconds = fraction
    for _ in digits.count..<(perSecond == 1 ? 9 : 6) { nanoseconds *= 10 }
    moment.nanoseconds += whole < 0 ? 0 : nanoseconds
    return moment
  }

  // Writing.

  func text(_ moment: Instant, in zone: Zone = .utc) -> String {
    switch patterns[0] {
    case .epoch(1): return "\(moment.seconds)"
    case .epoch:
      let rest = moment.nanoseconds % 1_000_000
      guard rest != 0 else { return "\(moment.milliseconds)" }
      var bytes: [UInt8] = []
      ASCII.append(Int(rest), digits: 6, to: &bytes)
      while bytes.last == UInt8(ascii: "0") { bytes.removeLast() }
      return "\(moment.milliseconds)." + String(decoding: bytes, as: UTF8.self)
    case .iso:
      return DatePart.text(
        moment, source.hasPrefix("strict_date_optional_time_nanos") ? Self.isoNanos : Self.isoParts,
        in: zone)
    case .letters(let parts): return DatePart.text(moment, parts, in: zone)
    }
  }

  private static let isoParts = DatePart.parts(of: "yyyy-MM-dd'T'HH:mm:ss.SSSXXX") ?? []
  private static let isoNanos = DatePart.parts(of: "yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX") ?? []
}

/// ISO 8601 as `strict_date_optional_time` takes it: `2024`, `2024-02-01`, `2024-02-01T10:30Z`.
enum ISOMoment {
  static func read(_ text: String, in zone: Zone, end: Bool) -> Instant? {
    var reader = DigitReader(text)
    var time = end ? DatePart.lastOfYear : WallTime()
    guard let year = reader.number(digits: 4...9) else { return nil }
    time.year = year
    if reader.skip("-") {
      guard let month = reader.number(digits: 1...2) else { return nil }
      time.month = month
      if reader.skip("-") {
        guard let day = reader.number(digits: 1...2) else { return nil }
        time.day = day
      } else if end, 1...12 ~= month {
        time.day = Calendar.dayCount(year: year, month: month)
      }
    }
    if reader.skip("T") {
      guard readTime(&reader, &time) else { return nil }
    }
    var zone = zone
    if !reader.isAtEnd {
      guard let own = Zone(reader.rest), reader.rest.first != "U" else { return nil }
      zone = own
    }
    guard time.isValid else { return nil }
    return Instant(
      seconds: zone.universal(time.localSeconds), nanoseconds: Int64(time.nanosecond))
  }

  private static func readTime(_ reader: inout DigitReader, _ time: inout WallTime) -> Bool {
    guard let hour = reader.number(digits: 1...2) else { return reader.isAtEnd }
    time.hour = hour
    guard reader.skip(":") else { return true }
    guard let minute = reader.number(digits: 1...2) else { return false }
    time.minute = minute
    guard reader.skip(":") else { return true }
    guard let second = reader.number(digits: 1...2) else { return false }
    time.second = second
    guard reader.skip(".") || reader.skip(",") else { return true }
    guard let fraction = reader.fraction() else { return false }
    time.nanosecond = fraction
    return true
  }
}

/// Digits and marks of a text, one after the other.
struct DigitReader {
  private let bytes: [UInt8]
  var offset = 0

  init(_ text: String) { bytes = Array(text.utf8) }

  var isAtEnd: Bool { offset == bytes.count }
  var peek: UInt8? { offset < bytes.count ? bytes[offset] : nil }
  var rest: String { String(decoding: bytes[offset...], as: UTF8.self) }

  mutating func skip(_ sign: Unicode.Scalar) -> Bool {
    guard peek == UInt8(ascii: sign) else { return false }
    offset += 1
    return true
  }

  mutating func skip(text: String) -> Bool {
    guard bytes[offset...].starts(with: text.utf8) else { return false }
    offset += text.utf8.count
    return true
  }

  mutating func number(digits: ClosedRange<Int>) -> Int? {
    let start = offset
    var value = 0
    while offset < bytes.count, ASCII.isDigit(bytes[offset]), offset - start < digits.upperBound {
      value = value * 10 + Int(bytes[offset] - 0x30)
      offset += 1
    }
    return offset - start >= digits.lowerBound ? value : nil
  }

  /// Digits behind a point, as nanoseconds.
  mutating func fraction(digits: Int = 9) -> Int? {
    let start = offset
    guard let value = number(digits: 1...digits) else { return nil }
    return (offset - start..<9).reduce(value) { value, _ in value * 10 }
  }
}
