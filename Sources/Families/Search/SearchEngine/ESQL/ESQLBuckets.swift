import DateTime
import EngineAPI

/// The bucketing functions `BUCKET` and `DATE_TRUNC`.
///
///     BUCKET(price, 10)                 buckets of width 10
///     BUCKET(date, 1 month)             one bucket per month
///     BUCKET(date, 20, "2024", "2025")  at most 20 buckets of a human-friendly width
enum ESQLBuckets {
  static func value(_ arguments: [ESQLValue]) throws(SearchError) -> ESQLValue {
    if arguments.count == 4 { return try autoBucket(arguments) }
    guard arguments.count == 2 else {
      throw .illegalArgument("[BUCKET] takes a value and a width, or a value, a count and a range")
    }
    if case .span(let count, let unit) = arguments[1],
      let instant = ESQLFunction.toInstant(arguments[0])
    {
      return .date(try start(of: instant.milliseconds, count, unit))
    }
    guard let value = arguments[0].number, let width = arguments[1].number, width > 0 else {
      throw .illegalArgument("[BUCKET] takes a value and a width above 0")
    }
    return step(value, width)
  }

  private static func step(_ value: Double, _ width: Double) -> ESQLValue {
    let start = (value / width).rounded(.down) * width
    return start.isFinite ? .double(start) : .null
  }

  /// The start of the bucket that contains a time, for buckets that are `count` units wide.
  static func start(of milliseconds: Int64, _ count: Int, _ unit: CalendarUnit) throws(SearchError)
    -> Int64
  {
    guard count > 0 else {
      throw .illegalArgument("Zero or negative time interval is not supported")
    }
    let seconds = Calendar.floorDivide(milliseconds, 1000).quotient
    guard count > 1 else { return unit.start(of: seconds) * 1000 }
    if let length = unit.secondCount {
      let step = length * Int64(min(count, 1_000_000))
      return Calendar.floorDivide(seconds, step).quotient * step * 1000
    }
    var time = LocalDateTime(unit.start(of: seconds))
    let months = unit == .year ? 12 : unit == .quarter ? 3 : 1
    let step = Int64(months * min(count, 100_000))
    let first = Calendar.floorDivide(Int64(time.year * 12 + time.month - 1), step).quotient * step
    let (year, month) = Calendar.floorDivide(first, 12)
    (time.year, time.month) = (Int(year), Int(month) + 1)
    return time.localSeconds * 1000
  }

  // Automatic bucket widths.

  /// The candidate bucket widths, longest first.
  private static let spans: [(count: Int, unit: CalendarUnit)] = [
    (1, .month), (1, .week), (1, .day), (12, .hour), (3, .hour), (1, .hour), (30, .minute),
    (10, .minute), (5, .minute), (1, .minute), (30, .second), (10, .second), (5, .second),
    (1, .second),
  ]

  private static func autoBucket(_ arguments: [ESQLValue]) throws(SearchError) -> ESQLValue {
    guard let wanted = arguments[1].number, wanted >= 1 else {
      throw .illegalArgument("[BUCKET] takes a count of 1 or more")
    }
    if case .date(let value) = arguments[0] {
      guard let from = ESQLFunction.toInstant(arguments[2]),
        let to = ESQLFunction.toInstant(arguments[3])
      else { throw .illegalArgument("[BUCKET] of a date takes a range of dates") }
      var best: (count: Int, unit: CalendarUnit) = (1, .year)
      for span in spans {
        guard bucketCount(from: from, to: to, span.count, span.unit) <= wanted else { break }
        best = span
      }
      return .date(try start(of: Instant.clamped(value), best.count, best.unit))
    }
    guard let value = arguments[0].number, let from = arguments[2].number,
      let to = arguments[3].number, to > from
    else { throw .illegalArgument("[BUCKET] of a number takes a range of numbers") }
    let exact = (to - from) / wanted
    let power = Math.pow(10, Math.log10(exact).rounded(.up))
    return step(value, exact < power / 2 ? power / 2 : power)
  }

  /// The number of buckets that a time range overlaps.
  private static func bucketCount(from: Instant, to: Instant, _ count: Int, _ unit: CalendarUnit)
    -> Double
  {
    guard let unitLength = unit.secondCount else {
      let (a, b) = (LocalDateTime(from.seconds), LocalDateTime(to.seconds))
      let isBegun = to.seconds > unit.start(of: to.seconds)
      return Double((b.year - a.year) * 12 + b.month - a.month + (isBegun ? 1 : 0))
    }
    let length = Double(unitLength) * Double(count)
    return ((Double(to.seconds) - Double(unit.start(of: from.seconds))) / length).rounded(.up)
  }
}
