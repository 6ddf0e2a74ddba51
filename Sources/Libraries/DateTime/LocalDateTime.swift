/// A date and a time of day without a time zone.
///
/// The day and the time fields may be out of range. They then carry over in ``localSeconds``, so
/// day 60 of January is the 60th day of the year.
public struct LocalDateTime: Equatable, Sendable {
  public var year = 1970
  public var month = 1
  public var day = 1
  public var hour = 0
  public var minute = 0
  public var second = 0
  public var nanosecond = 0

  public init() {}

  public init(_ localSeconds: Int64, nanosecond: Int = 0) {
    let (days, rest) = Calendar.floorDivide(localSeconds, 86_400)
    (year, month, day) = Calendar.date(julianDay: Int(days) + Calendar.unixEpochDay)
    (hour, minute, second) = (Int(rest) / 3600, Int(rest) / 60 % 60, Int(rest) % 60)
    self.nanosecond = nanosecond
  }

  public var date: CivilDate { CivilDate(year: year, month: month, day: day) }
  public var secondOfDay: Int { hour * 3600 + minute * 60 + second }
  public var nanosecondOfDay: Int64 { Int64(secondOfDay) * 1_000_000_000 + Int64(nanosecond) }

  /// Seconds since 1970, as if the time were in UTC.
  public var localSeconds: Int64 { Int64(date.daysSince1970) * 86_400 + Int64(secondOfDay) }

  /// ``localSeconds`` in milliseconds. The year must have at most eight digits.
  public var localMilliseconds: Int64 { localSeconds * 1000 + Int64(nanosecond / 1_000_000) }
}
