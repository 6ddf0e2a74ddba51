/// Date arithmetic in the proleptic Gregorian calendar.
///
/// Year 0 is 1 BC. Days are Julian day numbers.
///
/// **Source:** PostgreSQL 15, datetime.c: date2j, date2isoweek; H. Hinnant, "chrono-compatible
/// low-level date algorithms", for converting day numbers to dates.
public enum Calendar {
  /// The Julian day of 2000-01-01.
  public static let epochDay = 2_451_545
  /// The Julian day of 1970-01-01.
  public static let unixEpochDay = 2_440_588
  /// The earliest year accepted in input. Julian day 0 is in 4714 BC.
  public static let yearMin = -4713

  public static let millisecondsPerDay: Int64 = 86_400_000
  public static let microsecondsPerDay: Int64 = 86_400_000_000
  public static let microsecondsPerHour: Int64 = 3_600_000_000
  public static let microsecondsPerMinute: Int64 = 60_000_000
  public static let microsecondsPerSecond: Int64 = 1_000_000

  public static let monthNames = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September",
    "October", "November", "December",
  ]
  public static let dayNames = [
    "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
  ]

  /// The Julian day of a date.
  public static func julianDay(year: Int, month: Int, day: Int) -> Int {
    // The formula is valid only from year -4800, so shift by 300,000,000 years (146,097 days per
    // 400).
    let isLate = month > 2
    let shiftedYear = year + (isLate ? 300_004_800 : 300_004_799)
    let century = shiftedYear / 100
    return shiftedYear * 365 - 109_572_782_167 + shiftedYear / 4 - century + century / 4
      + 7834 * (month + (isLate ? 1 : 13)) / 256 + day
  }

  /// The date of a Julian day.
  public static func date(julianDay: Int) -> (year: Int, month: Int, day: Int) {
    // Shift the epoch to 0000-03-01, so that the leap day is the last day of a year.
    let shifted = julianDay - 1_721_120
    let era = shifted >= 0 ? shifted / 146_097 : (shifted - 146_096) / 146_097
    let dayOfEra = shifted - era * 146_097
    let yearOfEra =
      (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let shiftedMonth = (5 * dayOfYear + 2) / 153
    let day = dayOfYear - (153 * shiftedMonth + 2) / 5 + 1
    let month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
    return (yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day)
  }

  /// Whether a year is a leap year.
  public static func isLeap(_ year: Int) -> Bool {
    year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
  }

  /// The number of days in a month.
  public static func dayCount(year: Int, month: Int) -> Int {
    switch month {
    case 2: isLeap(year) ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }

  /// The day of the week of a Julian day, from 0 (Sunday) to 6.
  public static func weekday(julianDay: Int) -> Int {
    let day = (julianDay + 1) % 7
    return day < 0 ? day + 7 : day
  }

  /// The day of the year of a date; January 1 is day 1.
  public static func dayOfYear(year: Int, month: Int, day: Int) -> Int {
    julianDay(year: year, month: month, day: day) - julianDay(year: year, month: 1, day: 1) + 1
  }

  /// The Julian day of the Monday that starts week 1 of an ISO year.
  public static func isoYearStart(_ year: Int) -> Int {
    let fourth = julianDay(year: year, month: 1, day: 4)
    return fourth - (weekday(julianDay: fourth - 1))
  }

  /// The ISO week-numbering year and week number of a Julian day.
  public static func isoWeek(julianDay day: Int) -> (year: Int, week: Int) {
    let year = date(julianDay: day).year
    for candidate in [year + 1, year, year - 1] {
      let start = isoYearStart(candidate)
      if day >= start { return (candidate, (day - start) / 7 + 1) }
    }
    return (year, 1)
  }

  /// Floor division, whose remainder is never negative. `b` must be positive.
  public static func floorDivide(_ a: Int64, _ b: Int64) -> (quotient: Int64, remainder: Int64) {
    let (quotient, remainder) = a.quotientAndRemainder(dividingBy: b)
    return remainder < 0 ? (quotient - 1, remainder + b) : (quotient, remainder)
  }
}
