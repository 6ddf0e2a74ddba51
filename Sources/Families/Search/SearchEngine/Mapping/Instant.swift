import Core
import DateTime

/// A point in time, to the nanosecond.
struct Instant: Equatable, Comparable, Sendable {
  /// Since 1970-01-01T00:00:00Z.
  var seconds: Int64
  /// From 0 to 999,999,999.
  var nanoseconds: Int64 = 0

  init(seconds: Int64, nanoseconds: Int64 = 0) {
    self.seconds = seconds
    self.nanoseconds = nanoseconds
  }

  init(milliseconds: Int64) {
    let (quotient, remainder) = Calendar.floorDivide(milliseconds, 1000)
    (seconds, nanoseconds) = (quotient, remainder * 1_000_000)
  }

  /// - Parameter count: of nanoseconds since 1970.
  init(nanosecondCount count: Int64) {
    (seconds, nanoseconds) = Calendar.floorDivide(count, 1_000_000_000)
  }

  /// No date is further from 1970: 200,000,000 years.
  static let secondsMax: Int64 = 200_000_000 * 31_556_952

  var isValid: Bool { seconds.magnitude <= Self.secondsMax }

  /// A number as a date's milliseconds, at the ends if it is beyond all dates.
  static func nearest(_ milliseconds: Int64) -> Int64 {
    min(max(milliseconds, -secondsMax * 1000), secondsMax * 1000)
  }

  /// Saturates at both ends.
  var milliseconds: Int64 {
    let (product, overflows) = seconds.multipliedReportingOverflow(by: 1000)
    return overflows ? (seconds < 0 ? .min : .max) : product &+ nanoseconds / 1_000_000
  }

  /// Nil where 64 bits can't hold it.
  var nanosecondCount: Int64? {
    let (product, overflows) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
    let (sum, again) = product.addingReportingOverflow(nanoseconds)
    return overflows || again ? nil : sum
  }

  static func < (a: Instant, b: Instant) -> Bool {
    (a.seconds, a.nanoseconds) < (b.seconds, b.nanoseconds)
  }
}

/// Where a day begins: a distance from UTC, or the rules of a place.
enum Zone: Equatable, Sendable {
  case fixed(secondsEast: Int)
  case place(String, TimeZoneRules)

  static let utc = Zone.fixed(secondsEast: 0)

  /// `+02:00`, `-0530`, `Z`, `Europe/Berlin`
  init?(_ text: String) {
    if text == "Z" || text == "UTC" {
      self = .utc
    } else if let first = text.first, first == "+" || first == "-" {
      let digits = text.filter(\.isNumber)
      guard let number = Int(digits), 1...4 ~= digits.count else { return nil }
      let minutes = digits.count > 2 ? number / 100 * 60 + number % 100 : number * 60
      self = .fixed(secondsEast: (first == "-" ? -60 : 60) * minutes)
    } else if let (name, rules) = TimeZoneTable.zone(named: text) {
      self = .place(name, rules)
    } else {
      return nil
    }
  }

  func secondsEast(at seconds: Int64) -> Int64 {
    switch self {
    case .fixed(let east): Int64(east)
    case .place(_, let rules): Int64(rules.kind(atUnixSeconds: Int(seconds)).secondsEast)
    }
  }

  /// What a clock on a wall there shows, as seconds.
  func local(_ seconds: Int64) -> Int64 { seconds &+ secondsEast(at: seconds) }

  /// When a clock there shows it; in a gap, when it is over.
  func universal(_ local: Int64) -> Int64 {
    switch self {
    case .fixed(let east): local &- Int64(east)
    case .place(_, let rules): local &- Int64(rules.secondsEast(atLocalSeconds: Int(local)))
    }
  }

  /// `Z`, `+02:00`
  func text(at seconds: Int64) -> String {
    let east = secondsEast(at: seconds)
    if east == 0 { return "Z" }
    var bytes: [UInt8] = [UInt8(ascii: east < 0 ? "-" : "+")]
    ASCII.append(Int(east.magnitude) / 3600, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    ASCII.append(Int(east.magnitude) / 60 % 60, digits: 2, to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// Date and time as a clock on the wall shows them.
struct WallTime: Equatable, Sendable {
  var year = 1970
  var month = 1
  var day = 1
  var hour = 0
  var minute = 0
  var second = 0
  var nanosecond = 0

  init() {}

  init(_ localSeconds: Int64, nanosecond: Int = 0) {
    let (days, rest) = Calendar.floorDivide(localSeconds, 86_400)
    let date = Calendar.date(julianDay: Int(days) + Calendar.unixEpochDay)
    (year, month, day) = date
    (hour, minute, second) = (Int(rest) / 3600, Int(rest) / 60 % 60, Int(rest) % 60)
    self.nanosecond = nanosecond
  }

  var isValid: Bool {
    1...12 ~= month && 1...Calendar.dayCount(year: year, month: month) ~= day && 0...24 ~= hour
      && 0...59 ~= minute && 0...59 ~= second && (-200_000_000...200_000_000) ~= year
  }

  var localSeconds: Int64 {
    let days = Calendar.julianDay(year: year, month: month, day: day) - Calendar.unixEpochDay
    return Int64(days) * 86_400 + Int64(hour * 3600 + minute * 60 + second)
  }
}
