import DateTime

/// A date and time broken down into fields, for parsing and printing.
struct DateTimeFields: Equatable {
  /// Year 0 is 1 BC.
  var year = 2000
  var month = 1
  var day = 1
  var hour = 0
  var minute = 0
  var second = 0
  var microsecond = 0

  /// The Julian day number. Out-of-range years are clamped to prevent overflow, and stay out of
  /// range.
  var julianDay: Int {
    Calendar.julianDay(
      year: min(max(year, -10_000_000), 10_000_000), month: month, day: day)
  }

  var timeOfDay: Int64 {
    Int64((hour * 60 + minute) * 60 + second) * 1_000_000 + Int64(microsecond)
  }

  /// Days since 2000-01-01.
  var date: Int64 { Int64(julianDay - Calendar.epochDay) }

  init() {}

  /// Breaks down a finite timestamp.
  init(timestamp: Int64) {
    let (days, time) = Calendar.floorDivide(timestamp, Calendar.microsecondsPerDay)
    (year, month, day) = Calendar.date(julianDay: Int(days) + Calendar.epochDay)
    setTime(time)
  }

  init(date: Int64) {
    (year, month, day) = Calendar.date(julianDay: Int(date) + Calendar.epochDay)
  }

  init(time: Int64) { setTime(time) }

  mutating func setTime(_ time: Int64) {
    let seconds = Int(time / 1_000_000)
    microsecond = Int(time % 1_000_000)
    hour = seconds / 3600
    minute = seconds / 60 % 60
    second = seconds % 60
  }

  /// Microseconds since 2000-01-01; nil if out of range.
  var timestamp: Int64? {
    let (product, overflow) = date.multipliedReportingOverflow(by: Calendar.microsecondsPerDay)
    let (sum, carry) = product.addingReportingOverflow(timeOfDay)
    return overflow || carry || !DateTimeRange.isValid(timestamp: sum) ? nil : sum
  }
}

/// The bounds of dates and timestamps, and their special values.
enum DateTimeRange {
  static let infinity = Int64.max
  static let negativeInfinity = Int64.min
  static let dateInfinity = Int64(Int32.max)
  static let dateNegativeInfinity = Int64(Int32.min)
  /// The earliest date, 4714-11-24 BC.
  static let dateMin = Int64(-Calendar.epochDay)
  static let dateEnd = Int64(2_147_483_494 - Calendar.epochDay)
  static let timestampMin: Int64 = -211_813_488_000_000_000
  /// The exclusive upper bound of timestamps: the start of the year 294277.
  static let timestampEnd: Int64 = 9_223_371_331_200_000_000

  static func isValid(timestamp: Int64) -> Bool {
    timestamp >= timestampMin && timestamp < timestampEnd
  }

  static func isFinite(timestamp: Int64) -> Bool {
    timestamp != infinity && timestamp != negativeInfinity
  }

  static func isValid(date: Int64) -> Bool { date >= dateMin && date < dateEnd }

  static func isFinite(date: Int64) -> Bool {
    date != dateInfinity && date != dateNegativeInfinity
  }
}
