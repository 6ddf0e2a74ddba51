import DateTime
import EngineAPI

/// The date format of a field or a request, such as `yyyy/MM/dd||epoch_millis`.
///
/// Formatting uses the first alternative. Parsing tries each one in order.
///
/// **Source:** Elasticsearch, Mapping, `format`; java.time.format.DateTimeFormatter.
struct DateFormat: Equatable, Sendable {
  static let standard = DateFormat(
    source: "strict_date_optional_time||epoch_millis",
    patterns: [.iso(isStrict: true), .epoch(perSecond: 1000)])

  enum Pattern: Equatable, Sendable {
    /// ISO 8601, where everything after the year is optional. The strict form has fixed widths.
    case iso(isStrict: Bool)
    case epoch(perSecond: Int64)
    case custom(DatePattern)
  }

  let source: String
  private let patterns: [Pattern]

  private init(source: String, patterns: [Pattern]) {
    self.source = source
    self.patterns = patterns
  }

  init(_ source: String) throws(SearchError) {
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

  private static func pattern(_ name: String) throws(SearchError) -> Pattern {
    switch name {
    case "strict_date_optional_time", "date_optional_time", "dateOptionalTime", "iso8601",
      "strict_date_optional_time_nanos":
      return .iso(isStrict: name.hasPrefix("strict_"))
    case "epoch_millis": return .epoch(perSecond: 1000)
    case "epoch_second": return .epoch(perSecond: 1)
    default:
      let plain = name.hasPrefix("strict_") ? String(name.dropFirst(7)) : name
      guard let pattern = DatePattern(named[plain] ?? name) else {
        throw .illegalArgument("Invalid format: [\(name)]: Unknown pattern letter")
      }
      return .custom(pattern)
    }
  }

  private static let named = [
    "basic_date": "uuuuMMdd", "basic_date_time": "uuuuMMdd'T'HHmmss.SSSZ",
    "basic_date_time_no_millis": "uuuuMMdd'T'HHmmssZ", "basic_ordinal_date": "uuuuDDD",
    "date": "uuuu-MM-dd", "date_hour": "uuuu-MM-dd'T'HH",
    "date_hour_minute": "uuuu-MM-dd'T'HH:mm",
    "date_hour_minute_second": "uuuu-MM-dd'T'HH:mm:ss",
    "date_hour_minute_second_fraction": "uuuu-MM-dd'T'HH:mm:ss.SSS",
    "date_hour_minute_second_millis": "uuuu-MM-dd'T'HH:mm:ss.SSS",
    "date_time": "uuuu-MM-dd'T'HH:mm:ss.SSSXXX", "date_time_no_millis": "uuuu-MM-dd'T'HH:mm:ssXXX",
    "hour": "HH", "hour_minute": "HH:mm", "hour_minute_second": "HH:mm:ss",
    "hour_minute_second_millis": "HH:mm:ss.SSS", "ordinal_date": "uuuu-DDD",
    "time": "HH:mm:ss.SSSXXX", "time_no_millis": "HH:mm:ssXXX", "year": "uuuu",
    "week_date": "YYYY-'W'ww-e", "basic_week_date": "YYYY'W'wwe", "weekyear_week": "YYYY-'W'ww",
    "year_month": "uuuu-MM", "year_month_day": "uuuu-MM-dd",
  ]

  /// Whether this is a single custom pattern without a year.
  var lacksYear: Bool {
    guard patterns.count == 1, case .custom(let pattern) = patterns[0] else { return false }
    return pattern.source == source && !source.contains(where: "yuY".contains)
  }

  // Parsing.

  /// - Parameters:
  ///   - zone: the time zone to assume if the text has none.
  ///   - end: whether a missing time of day takes its last value: `2024-02` is the end of February
  ///     1.
  func parse(_ text: String, in zone: TimeZone = .utc, end: Bool = false) -> Instant? {
    // Stored documents may have dates that violate a strict format's field widths.
    parse(text, in: zone, end: end, checksWidths: true)
      ?? parse(text, in: zone, end: end, checksWidths: false)
  }

  private func parse(_ text: String, in zone: TimeZone, end: Bool, checksWidths: Bool) -> Instant? {
    let skipsStrict = checksWidths && !Self.hasFixedWidths(text)
    for pattern in patterns {
      let instant: Instant? =
        switch pattern {
        case .iso(isStrict: true) where skipsStrict: nil
        case .iso: Instant(iso: text, in: zone, end: end)
        case .epoch(let perSecond): Self.epoch(text, perSecond, end: end)
        case .custom(let pattern): Instant(text, pattern: pattern, in: zone, end: end)
        }
      if let instant, instant.isValid { return instant }
    }
    return nil
  }

  private static func epoch(_ text: String, _ perSecond: Int64, end: Bool) -> Instant? {
    let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    guard let whole = parts.first.flatMap({ Int64($0) }), whole.magnitude < 1 << 61 else {
      return nil
    }
    var instant =
      perSecond == 1 ? Instant(seconds: whole) : Instant(milliseconds: whole)
    guard parts.count == 2 else {
      if end { instant.nanoseconds += 1_000_000_000 / perSecond - 1 }
      return instant
    }
    let digits = parts[1].prefix(perSecond == 1 ? 9 : 6)
    guard !digits.isEmpty, parts[1].allSatisfy(\.isNumber), let fraction = Int64(digits) else {
      return nil
    }
    var nanoseconds = fraction
    for _ in digits.count..<(perSecond == 1 ? 9 : 6) { nanoseconds *= 10 }
    instant.nanoseconds += whole < 0 ? 0 : nanoseconds
    return instant
  }

  // Formatting.

  func text(_ instant: Instant, in zone: TimeZone = .utc) -> String {
    let pattern: DatePattern?
    switch patterns[0] {
    case .epoch(1): return "\(instant.seconds)"
    case .epoch:
      let rest = instant.nanoseconds % 1_000_000
      guard rest != 0 else { return "\(instant.milliseconds)" }
      var bytes: [UInt8] = []
      ASCII.append(Int(rest), digits: 6, to: &bytes)
      while bytes.last == UInt8(ascii: "0") { bytes.removeLast() }
      return "\(instant.milliseconds)." + String(decoding: bytes, as: UTF8.self)
    case .iso:
      pattern = source.hasPrefix("strict_date_optional_time_nanos") ? Self.isoNanos : Self.isoMillis
    case .custom(let letters): pattern = letters
    }
    return pattern?.text(seconds: instant.seconds, nanosecond: Int(instant.nanoseconds), in: zone)
      ?? ""
  }

  private static let isoMillis = DatePattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX")
  private static let isoNanos = DatePattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX")
}

extension DateFormat {
  /// Whether a new document may have a date in this form.
  func accepts(_ text: String) -> Bool {
    parse(text, in: .utc, end: false, checksWidths: true) != nil
  }

  /// Whether the year has at most four digits, and no part of the date or time has only one.
  static func hasFixedWidths(_ text: String) -> Bool {
    guard text.utf8.prefix(5).count(where: ASCII.isDigit) < 5 else { return false }
    var width = 0
    for byte in text.utf8 {
      if ASCII.isDigit(byte) {
        width += 1
      } else if width != 1, "-/:T ".utf8.contains(byte) {
        width = 0
      } else {
        break
      }
    }
    return width != 1
  }

  /// Whether a locale is English, the only supported language for month and weekday names.
  static func isEnglish(locale: String) -> Bool {
    ["", "en", "english", "root"].contains(locale.lowercased().prefix { $0.isLetter })
  }
}
