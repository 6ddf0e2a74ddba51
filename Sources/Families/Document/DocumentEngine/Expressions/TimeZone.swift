import Core
import DateTime

/// A time zone as date operators take it: a name, or how far it is from UTC.
struct TimeZone {
  private enum Kind {
    case fixed(seconds: Int)
    case rules(TimeZoneRules)
  }

  private let kind: Kind
  let isUTC: Bool

  static let utc = TimeZone(kind: .fixed(seconds: 0), isUTC: true)

  private init(kind: Kind, isUTC: Bool) {
    self.kind = kind
    self.isUTC = isUTC
  }

  /// `America/New_York`, `+05:30`, `-0800`, `+03`.
  init(_ name: String) throws(EngineError) {
    if let seconds = Self.offset(name) {
      self.init(kind: .fixed(seconds: seconds), isUTC: false)
    } else if ["UTC", "GMT", "Z"].contains(name) {
      self = .utc
    } else if let zone = TimeZoneTable.zone(named: name) {
      self.init(kind: .rules(zone.rules), isUTC: false)
    } else {
      throw .server(40485, "unrecognized time zone identifier: \"\(name)\"")
    }
  }

  private static func offset(_ text: String) -> Int? {
    let bytes = Array(text.utf8)
    guard let sign = bytes.first, sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-") else {
      return nil
    }
    let digits = bytes.dropFirst().filter { $0 != UInt8(ascii: ":") }
    let hasColon = bytes.count == 6 && bytes[3] == UInt8(ascii: ":")
    guard digits.allSatisfy(ASCII.isDigit), digits.count == 2 || digits.count == 4,
      hasColon || digits.count == bytes.count - 1
    else { return nil }
    let numbers = digits.map { Int($0) - 48 }
    var seconds = (numbers[0] * 10 + numbers[1]) * 3600
    if numbers.count == 4 { seconds += (numbers[2] * 10 + numbers[3]) * 60 }
    return sign == UInt8(ascii: "-") ? -seconds : seconds
  }

  func secondsEast(atMilliseconds moment: Int64) -> Int {
    switch kind {
    case .fixed(let seconds): seconds
    case .rules(let rules):
      rules.kind(atUnixSeconds: Int(Calendar.floorDivide(moment, 1000).quotient)).secondsEast
    }
  }

  /// What a clock shows, as if it were UTC.
  func local(_ moment: Int64) -> Int64 {
    moment &+ Int64(secondsEast(atMilliseconds: moment)) * 1000
  }

  /// When a clock shows a time.
  func moment(local: Int64) -> Int64 {
    switch kind {
    case .fixed(let seconds): return local &- Int64(seconds) * 1000
    case .rules(let rules):
      let seconds = Int(Calendar.floorDivide(local, 1000).quotient)
      return local &- Int64(rules.secondsEast(atLocalSeconds: seconds)) * 1000
    }
  }
}

/// The parts of a local time.
struct LocalTime {
  var date: CivilDate
  /// Since midnight.
  var milliseconds: Int

  /// - Parameter local: as if it were UTC.
  init(_ local: Int64) {
    let (days, rest) = Calendar.floorDivide(local, Calendar.millisecondsPerDay)
    date = CivilDate(daysSince1970: Int(days))
    milliseconds = Int(rest)
  }

  init(date: CivilDate, milliseconds: Int) {
    self.date = date
    self.milliseconds = milliseconds
  }

  /// As if it were UTC.
  var local: Int64 {
    Int64(date.daysSince1970) * Calendar.millisecondsPerDay + Int64(milliseconds)
  }

  var hour: Int { milliseconds / 3_600_000 }
  var minute: Int { milliseconds / 60_000 % 60 }
  var second: Int { milliseconds / 1000 % 60 }
  var millisecond: Int { milliseconds % 1000 }
  private var julianDay: Int { date.daysSince1970 + Calendar.unixEpochDay }
  var dayOfYear: Int { Calendar.dayOfYear(year: date.year, month: date.month, day: date.day) }
  /// 1 is Sunday.
  var dayOfWeek: Int { Calendar.weekday(julianDay: julianDay) + 1 }
  /// 1 is Monday.
  var isoDayOfWeek: Int { dayOfWeek == 1 ? 7 : dayOfWeek - 1 }
  /// The days before the first Sunday are in week 0.
  var week: Int { (dayOfYear + 7 - dayOfWeek) / 7 }
  var isoWeek: (year: Int, week: Int) { Calendar.isoWeek(julianDay: julianDay) }
}
