import DateTime

/// A point in time, to the nanosecond.
struct Instant: Equatable, Comparable, Sendable {
  /// Seconds since 1970-01-01T00:00:00Z.
  var seconds: Int64
  /// The fraction of the second, from 0 to 999,999,999.
  var nanoseconds: Int64 = 0

  init(seconds: Int64, nanoseconds: Int64 = 0) {
    self.seconds = seconds
    self.nanoseconds = nanoseconds
  }

  init(milliseconds: Int64) {
    let (quotient, remainder) = Calendar.floorDivide(milliseconds, 1000)
    (seconds, nanoseconds) = (quotient, remainder * 1_000_000)
  }

  /// - Parameter count: nanoseconds since the Unix epoch.
  init(nanosecondCount count: Int64) {
    (seconds, nanoseconds) = Calendar.floorDivide(count, 1_000_000_000)
  }

  /// The maximum distance of a date from 1970: 200,000,000 years.
  static let secondsMax: Int64 = 200_000_000 * 31_556_952

  var isValid: Bool { seconds.magnitude <= Self.secondsMax }

  /// Clamps a millisecond timestamp to the supported date range.
  static func clamped(_ milliseconds: Int64) -> Int64 {
    min(max(milliseconds, -secondsMax * 1000), secondsMax * 1000)
  }

  /// Milliseconds since the Unix epoch, saturating on overflow.
  var milliseconds: Int64 {
    let (product, overflows) = seconds.multipliedReportingOverflow(by: 1000)
    return overflows ? (seconds < 0 ? .min : .max) : product &+ nanoseconds / 1_000_000
  }

  /// Nanoseconds since the Unix epoch; nil if that overflows 64 bits.
  var nanosecondCount: Int64? {
    let (product, overflows) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
    let (sum, again) = product.addingReportingOverflow(nanoseconds)
    return overflows || again ? nil : sum
  }

  static func < (a: Instant, b: Instant) -> Bool {
    (a.seconds, a.nanoseconds) < (b.seconds, b.nanoseconds)
  }
}

extension Instant {
  /// Parses ISO 8601 as `strict_date_optional_time` does: `2024`, `2024-02-01T10:30Z`.
  /// - Parameters:
  ///   - zone: the time zone to assume if the text has none.
  ///   - end: whether missing fields take their last values.
  init?(iso text: String, in zone: TimeZone = .utc, end: Bool = false) {
    let syntax = ISO8601(
      [.partialDate, .singleDigits, .emptyTime, .hourOnly, .hour24, .decimalComma],
      yearDigits: 4...9)
    var scanner = DateScanner(text)
    guard let fields = syntax.dateTime(&scanner), !scanner.isAt("U"),
      fields.hour != nil || !scanner.isAt("T"),
      let zone = scanner.isAtEnd ? zone : TimeZone(scanner.restText)
    else { return nil }
    self.init(fields.resolved(roundsUp: end), in: zone)
  }

  init?(_ text: String, pattern: DatePattern, in zone: TimeZone = .utc, end: Bool = false) {
    guard
      let parsed = pattern.parse(text, isLenient: true, roundsUp: end, zoneNamed: { TimeZone($0) })
    else { return nil }
    self.init(parsed.time, in: parsed.zone ?? zone)
  }

  private init?(_ time: LocalDateTime, in zone: TimeZone) {
    guard time.year <= 200_000_000 else { return nil }
    self.init(seconds: zone.universal(time.localSeconds), nanoseconds: Int64(time.nanosecond))
  }
}

extension TimeZone {
  /// Parses a time zone such as `+02:00`, `-0530`, `+2`, `Z` or `Europe/Berlin`.
  ///
  /// Offsets are read loosely, because recovery parses the dates of stored documents again.
  init?(_ text: String) {
    if text == "Z" || text == "UTC" {
      self = .utc
    } else if let first = text.first, first == "+" || first == "-" {
      let digits = text.filter(\.isNumber)
      guard let number = Int(digits), 1...4 ~= digits.count else { return nil }
      let minutes = digits.count > 2 ? number / 100 * 60 + number % 100 : number * 60
      self = .fixed(secondsEast: (first == "-" ? -60 : 60) * minutes)
    } else {
      self.init(region: text)
    }
  }
}
