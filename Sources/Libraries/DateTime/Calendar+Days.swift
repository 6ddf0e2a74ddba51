/// Converts week dates, quarter dates and ordinal dates to days since 1970.
extension Calendar {
  /// Converts an ISO week date to days since 1970; nil if the week or weekday is out of range.
  public static func day(ofWeek week: Int, weekday: Int, in year: Int) -> Int? {
    guard 1...53 ~= week, 1...7 ~= weekday else { return nil }
    let start = isoYearStart(year)
    guard start + (week - 1) * 7 < isoYearStart(year + 1) else { return nil }
    return start - unixEpochDay + (week - 1) * 7 + weekday - 1
  }

  public static func day(ofQuarter quarter: Int, day: Int, in year: Int) -> Int? {
    guard 1...4 ~= quarter, day >= 1 else { return nil }
    let first = CivilDate(year: year, month: quarter * 3 - 2, day: 1)
    let result = first.daysSince1970 + day - 1
    return result < first.adding(months: 3).daysSince1970 ? result : nil
  }

  public static func day(ofYear ordinal: Int, in year: Int) -> Int? {
    guard 1...(isLeap(year) ? 366 : 365) ~= ordinal else { return nil }
    return CivilDate(year: year, month: 1, day: 1).daysSince1970 + ordinal - 1
  }
}
