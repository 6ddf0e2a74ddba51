import Core

/// A date in the proleptic Gregorian calendar. Year 0 is 1 BC.
public struct CivilDate: Equatable, Sendable {
  public var year: Int
  /// The month, from 1 to 12.
  public var month: Int
  /// The day of the month, starting at 1.
  public var day: Int

  public init(year: Int, month: Int, day: Int) {
    self.year = year
    self.month = month
    self.day = day
  }

  /// Creates the date that is `days` days after 1970-01-01.
  public init(daysSince1970 days: Int) {
    (year, month, day) = Calendar.date(julianDay: days + Calendar.unixEpochDay)
  }

  public var daysSince1970: Int {
    Calendar.julianDay(year: year, month: month, day: day) - Calendar.unixEpochDay
  }

  /// Whether the month and day are in range for the year.
  public var isValid: Bool {
    1...12 ~= month && 1...Calendar.dayCount(year: year, month: month) ~= day
  }

  /// Adds months, clamping the day to the length of the resulting month.
  public func adding(months: Int) -> CivilDate {
    let (year, month) = Calendar.floorDivide(Int64(year * 12 + self.month - 1 + months), 12)
    let count = Calendar.dayCount(year: Int(year), month: Int(month) + 1)
    return CivilDate(year: Int(year), month: Int(month) + 1, day: min(day, count))
  }

  /// The date in ISO format, such as `2020-02-29`.
  public var text: String {
    var bytes: [UInt8] = []
    append(to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  /// - Parameter extendsYear: years outside 0 to 9999 have six digits and a sign, as in ECMAScript.
  func append(to bytes: inout [UInt8], extendsYear: Bool = false) {
    let isExtended = extendsYear && !(0...9999).contains(year)
    if year < 0 || isExtended { bytes.append(UInt8(ascii: year < 0 ? "-" : "+")) }
    ASCII.append(abs(year), digits: isExtended ? 6 : 4, to: &bytes)
    bytes.append(UInt8(ascii: "-"))
    ASCII.append(month, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: "-"))
    ASCII.append(day, digits: 2, to: &bytes)
  }
}
