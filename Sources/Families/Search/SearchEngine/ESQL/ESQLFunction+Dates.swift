import DateTime

/// Date functions.
extension ESQLFunction {
  /// Converts a date or a date string to an instant, clamped to the supported range.
  static func toInstant(_ value: ESQLValue) -> Instant? {
    if case .date(let milliseconds) = value {
      return Instant(milliseconds: Instant.clamped(milliseconds))
    }
    if case .text(let text) = value { return DateFormat.standard.parse(text) }
    return nil
  }

  private static func part(_ name: String, of instant: Instant) -> Int64? {
    let time = LocalDateTime(instant.seconds, nanosecond: Int(instant.nanoseconds))
    let day = Calendar.julianDay(year: time.year, month: time.month, day: time.day)
    switch name.lowercased() {
    case "year": return Int64(time.year)
    case "month_of_year", "month": return Int64(time.month)
    case "day_of_month": return Int64(time.day)
    case "day_of_week": return Int64((Calendar.weekday(julianDay: day) + 6) % 7 + 1)
    case "day_of_year":
      return Int64(Calendar.dayOfYear(year: time.year, month: time.month, day: time.day))
    case "hour_of_day", "hour": return Int64(time.hour)
    case "minute_of_hour": return Int64(time.minute)
    case "minute_of_day": return Int64(time.hour * 60 + time.minute)
    case "second_of_minute": return Int64(time.second)
    case "second_of_day": return Int64(time.hour * 3600 + time.minute * 60 + time.second)
    case "milli_of_second": return instant.nanoseconds / 1_000_000
    case "epoch_day": return Calendar.floorDivide(instant.seconds, 86_400).quotient
    default: return nil
    }
  }

  private static func name(_ names: [String], _ part: String) -> ESQLFunction {
    ESQLFunction(1, 1, .keyword) { arguments, _ in
      guard let instant = toInstant(arguments[0]), let number = Self.part(part, of: instant) else {
        return .null
      }
      return .text(names[Int(number) % names.count])
    }
  }

  static let dates: [String: ESQLFunction] = [
    "now": ESQLFunction(0, 0, .date) { _, context in .date(context.now) },
    "date_trunc": ESQLFunction(2, 2, .date) { (arguments, _) throws(SearchError) in
      guard case .span(let count, let unit) = arguments[0], let instant = toInstant(arguments[1])
      else {
        return .null
      }
      return .date(try ESQLBuckets.start(of: instant.milliseconds, count, unit))
    },
    "bucket": ESQLFunction(2, 4, of: { types in types.first == .date ? .date : .double }) {
      (arguments, _) throws(SearchError) in try ESQLBuckets.value(arguments)
    },
    "date_extract": ESQLFunction(2, 2, .long) { (arguments, _) throws(SearchError) in
      guard let instant = toInstant(arguments[1]) else { return .null }
      guard let part = part(arguments[0].text, of: instant) else {
        throw .unsupported("[DATE_EXTRACT] of [\(arguments[0].text)]")
      }
      return .int(part)
    },
    "date_format": ESQLFunction(1, 2, .keyword) { (arguments, _) throws(SearchError) in
      guard let instant = toInstant(arguments[arguments.count - 1]) else { return .null }
      let format = arguments.count > 1 ? try DateFormat(arguments[0].text) : .standard
      return .text(format.text(instant))
    },
    "date_parse": ESQLFunction(1, 2, .date) { (arguments, _) throws(SearchError) in
      let format = arguments.count > 1 ? try DateFormat(arguments[0].text) : .standard
      return format.parse(arguments[arguments.count - 1].text).map { .date($0.milliseconds) }
        ?? .null
    },
    "date_diff": ESQLFunction(3, 3, .integer) { (arguments, _) throws(SearchError) in
      guard let from = toInstant(arguments[1]), let to = toInstant(arguments[2]) else {
        return .null
      }
      guard let unit = DateDifference(named: arguments[0].text) else {
        throw .illegalArgument(
          "A value of [\(arguments[0].text)] is not a valid unit for [DATE_DIFF]")
      }
      // The result type is a 32-bit integer.
      return unit.count(from: from, to: to).flatMap { Int32(exactly: $0) }.map { .int(Int64($0)) }
        ?? .null
    },
    "day_name": name(Calendar.dayNames, "day_of_week"),
    "month_name": name([Calendar.monthNames[11]] + Calendar.monthNames.dropLast(), "month"),
  ]
}

/// A unit of `DATE_DIFF`. Only complete units are counted.
enum DateDifference {
  case fixed(nanoseconds: Int64)
  case months(Int)

  private static let units: [(names: Set<String>, unit: DateDifference)] = [
    (["year", "years", "yy", "yyyy"], .months(12)),
    (["quarter", "quarters", "qq", "q"], .months(3)),
    (["month", "months", "mm", "m"], .months(1)),
    (["week", "weeks", "wk", "ww"], .fixed(nanoseconds: 604_800_000_000_000)),
    (
      ["day", "days", "dd", "d", "dayofyear", "dy", "y", "weekday", "weekdays", "dw"],
      .fixed(nanoseconds: 86_400_000_000_000)
    ), (["hour", "hours", "hh"], .fixed(nanoseconds: 3_600_000_000_000)),
    (["minute", "minutes", "mi", "n"], .fixed(nanoseconds: 60_000_000_000)),
    (["second", "seconds", "ss", "s"], .fixed(nanoseconds: 1_000_000_000)),
    (["millisecond", "milliseconds", "ms"], .fixed(nanoseconds: 1_000_000)),
    (["microsecond", "microseconds", "mcs"], .fixed(nanoseconds: 1000)),
    (["nanosecond", "nanoseconds", "ns"], .fixed(nanoseconds: 1)),
  ]

  init?(named name: String) {
    guard let found = Self.units.first(where: { $0.names.contains(name.lowercased()) }) else {
      return nil
    }
    self = found.unit
  }

  /// - Returns: nil if the result overflows 64 bits.
  func count(from start: Instant, to end: Instant) -> Int64? {
    switch self {
    case .fixed(let length):
      let seconds = Int128(end.seconds) - Int128(start.seconds)
      let total = seconds * 1_000_000_000 + Int128(end.nanoseconds - start.nanoseconds)
      return Int64(exactly: total / Int128(length))
    case .months(let length):
      let (a, b) = (LocalDateTime(start.seconds), LocalDateTime(end.seconds))
      var months = (b.year - a.year) * 12 + b.month - a.month
      func offsetInMonth(_ time: LocalDateTime, _ instant: Instant) -> (Int, Int64, Int64) {
        (time.day, Calendar.floorDivide(instant.seconds, 86_400).remainder, instant.nanoseconds)
      }
      if months > 0, offsetInMonth(b, end) < offsetInMonth(a, start) { months -= 1 }
      if months < 0, offsetInMonth(b, end) > offsetInMonth(a, start) { months += 1 }
      return Int64(months / length)
    }
  }
}
