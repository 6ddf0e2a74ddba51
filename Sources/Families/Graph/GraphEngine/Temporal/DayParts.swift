import Core
import DateTime

/// The four ways to say a day of a year: by month, week, quarter or number.
enum DayParts {
  /// - Returns: nil if the year has no such week or the week no such day.
  static func day(ofWeek week: Int, weekday: Int, in year: Int) -> Int? {
    guard 1...53 ~= week, 1...7 ~= weekday else { return nil }
    let start = Calendar.isoYearStart(year)
    guard start + (week - 1) * 7 < Calendar.isoYearStart(year + 1) else { return nil }
    return start - Calendar.unixEpochDay + (week - 1) * 7 + weekday - 1
  }

  static func day(ofQuarter quarter: Int, day: Int, in year: Int) -> Int? {
    guard 1...4 ~= quarter, day >= 1 else { return nil }
    let first = CivilDate(year: year, month: quarter * 3 - 2, day: 1)
    let result = first.daysSince1970 + day - 1
    return result < first.adding(months: 3).daysSince1970 ? result : nil
  }

  static func day(ofYear ordinal: Int, in year: Int) -> Int? {
    guard 1...(Calendar.isLeap(year) ? 366 : 365) ~= ordinal else { return nil }
    return CivilDate(year: year, month: 1, day: 1).daysSince1970 + ordinal - 1
  }
}
