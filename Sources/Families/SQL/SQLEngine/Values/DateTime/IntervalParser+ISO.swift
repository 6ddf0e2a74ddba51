import DateTime

/// Parses ISO 8601 intervals: `P1Y2M3DT4H5M6S`, `P0001-02-03T04:05:06` or `P00010203T040506`.
///
/// **Source:** PostgreSQL 15, datetime.c: DecodeISO8601Interval.
extension IntervalParser {
  mutating func parseISO(_ text: [UInt8]) throws(DateTimeError) -> Interval {
    let duration = ISODuration(text[...], [.exponent, .emptyTime], magnitudeMax: 1e15)
    // A component that overflows is reported before a later syntax error.
    for component in duration.components {
      let whole = Int64(component.value)
      let fraction = component.value - Double(whole)
      switch component.unit {
      case .year: try addYears(whole, fraction, 1)
      case .month: try addMonths(whole, fraction, 1)
      case .week: try addDays(whole, fraction, 7)
      case .day: try addDays(whole, fraction, 1)
      case .hour: try addTime(whole, fraction, Calendar.microsecondsPerHour)
      case .minute: try addTime(whole, fraction, Calendar.microsecondsPerMinute)
      case .second: try addTime(whole, fraction, Calendar.microsecondsPerSecond)
      }
    }
    if let failure = duration.failure { throw failure == .overflow ? .fieldOverflow : .format }
    return try result()
  }
}
