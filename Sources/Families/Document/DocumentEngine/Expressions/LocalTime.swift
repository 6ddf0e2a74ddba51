import DateTime
import EngineAPI

extension TimeZone {
  /// Parses a time zone as date operators accept it: `America/New_York`, `+05:30`, `-0800` or
  /// `+03`.
  init(_ name: String) throws(EngineError) {
    var scanner = DateScanner(name)
    if let east = scanner.utcOffset(hourMax: nil), scanner.isAtEnd {
      self = .fixed(secondsEast: east)
    } else if let zone = ["UTC", "GMT", "Z"].contains(name) ? .utc : TimeZone(region: name) {
      self = zone
    } else {
      throw .server(40485, "unrecognized time zone identifier: \"\(name)\"")
    }
  }
}

/// A local date and time of day.
struct LocalTime {
  var date: CivilDate
  /// The time of day, in milliseconds since midnight.
  var milliseconds: Int

  /// - Parameter local: milliseconds since the epoch, treating the local time as UTC.
  init(_ local: Int64) {
    let (days, rest) = Calendar.floorDivide(local, Calendar.millisecondsPerDay)
    date = CivilDate(daysSince1970: Int(days))
    milliseconds = Int(rest)
  }

  init(date: CivilDate, milliseconds: Int) {
    self.date = date
    self.milliseconds = milliseconds
  }

  /// Milliseconds since the epoch, treating this local time as UTC.
  var local: Int64 {
    Int64(date.daysSince1970) * Calendar.millisecondsPerDay + Int64(milliseconds)
  }

  var hour: Int { milliseconds / 3_600_000 }
  var minute: Int { milliseconds / 60_000 % 60 }
  var second: Int { milliseconds / 1000 % 60 }
  var millisecond: Int { milliseconds % 1000 }
  private var julianDay: Int { date.daysSince1970 + Calendar.unixEpochDay }
  var dayOfYear: Int { Calendar.dayOfYear(year: date.year, month: date.month, day: date.day) }
  /// The day of the week, from 1 (Sunday) to 7.
  var dayOfWeek: Int { Calendar.weekday(julianDay: julianDay) + 1 }
  /// The ISO day of the week, from 1 (Monday) to 7.
  var isoDayOfWeek: Int { dayOfWeek == 1 ? 7 : dayOfWeek - 1 }
  /// The week of the year. Days before the first Sunday are in week 0.
  var week: Int { (dayOfYear + 7 - dayOfWeek) / 7 }
  var isoWeek: (year: Int, week: Int) { Calendar.isoWeek(julianDay: julianDay) }
}
