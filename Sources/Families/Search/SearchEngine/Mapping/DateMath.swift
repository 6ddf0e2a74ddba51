import DateTime

/// Date math expressions, such as `now-1d/d` and `2024-02-01||+1M`.
enum DateMath {
  /// - Parameter roundsUp: whether `/d`, or a date without a time, means the end of the day.
  static func evaluate(
    _ text: String, _ format: DateFormat, in zone: TimeZone, now: Int64, roundsUp: Bool
  ) throws(SearchError) -> Instant {
    var instant: Instant
    var steps: Substring
    if text.hasPrefix("now") {
      instant = Instant(milliseconds: now)
      steps = text.dropFirst(3)
    } else {
      var end = text.startIndex
      while end < text.endIndex, !text[end...].hasPrefix("||") { end = text.index(after: end) }
      steps = end < text.endIndex ? text[text.index(end, offsetBy: 2)...] : ""
      let date = String(text[..<end])
      guard let read = format.parse(date, in: zone, end: roundsUp && steps.isEmpty) else {
        throw SearchError(
          "parse_exception",
          "failed to parse date field [\(date)] with format [\(format.source)]",
          cause: .illegalArgument("Text '\(date)' could not be parsed"))
      }
      instant = read
    }
    while let sign = steps.first {
      steps.removeFirst()
      let digits = steps.prefix(while: \.isNumber)
      steps = steps.dropFirst(digits.count)
      guard "+-/".contains(sign), let letter = steps.first, let unit = CalendarUnit(letter),
        sign == "/" ? digits.isEmpty : true
      else {
        throw SearchError("parse_exception", "operator not supported for date math [\(text)]")
      }
      steps.removeFirst()
      if sign == "/" {
        let local = zone.local(instant.seconds)
        let start = unit.start(of: local)
        instant = Instant(seconds: zone.universal(start))
        if roundsUp, let end = unit.adding(1, to: start) {
          instant = Instant(milliseconds: zone.universal(end) * 1000 - 1)
        }
      } else {
        let local = zone.local(instant.seconds)
        guard let count = digits.isEmpty ? 1 : Int(digits),
          let sum = unit.adding(sign == "-" ? -count : count, to: local)
        else { throw .illegalArgument("[\(text)] is beyond all dates") }
        instant.seconds = zone.universal(sum)
      }
    }
    return instant
  }
}

/// Calendar units, some of which vary in length.
enum CalendarUnit: CaseIterable {
  case second, minute, hour, day, week, month, quarter, year

  init?(_ letter: Character) {
    switch letter {
    case "s": self = .second
    case "m": self = .minute
    case "h", "H": self = .hour
    case "d": self = .day
    case "w": self = .week
    case "M": self = .month
    case "q": self = .quarter
    case "y": self = .year
    default: return nil
    }
  }

  /// Parses a calendar interval such as `1d` or `day`.
  init?(interval name: String) {
    let words: [String: CalendarUnit] = [
      "second": .second, "1s": .second, "minute": .minute, "1m": .minute, "hour": .hour,
      "1h": .hour, "day": .day, "1d": .day, "week": .week, "1w": .week, "month": .month,
      "1M": .month, "quarter": .quarter, "1q": .quarter, "year": .year, "1y": .year,
    ]
    guard let unit = words[name] else { return nil }
    self = unit
  }

  /// The length in seconds; nil for units of variable length.
  var secondCount: Int64? {
    switch self {
    case .second: 1
    case .minute: 60
    case .hour: 3600
    case .day: 86_400
    case .week: 604_800
    default: nil
    }
  }

  private var monthCount: Int {
    switch self {
    case .month: 1
    case .quarter: 3
    default: 12
    }
  }

  /// The start of the unit that contains a local time.
  func start(of local: Int64) -> Int64 {
    if self == .week {
      // 1970-01-01 was a Thursday.
      return Calendar.floorDivide(local + 3 * 86_400, 604_800).quotient * 604_800 - 3 * 86_400
    }
    if let secondCount { return Calendar.floorDivide(local, secondCount).quotient * secondCount }
    var time = LocalDateTime(local)
    (time.day, time.hour, time.minute, time.second) = (1, 0, 0, 0)
    time.month = (time.month - 1) / monthCount * monthCount + 1
    return time.localSeconds
  }

  /// - Returns: nil if the result is outside the supported date range.
  func adding(_ count: Int, to local: Int64) -> Int64? {
    let length = Double(secondCount ?? Int64(monthCount) * 2_629_746)
    guard (Double(local) + Double(count) * length).magnitude <= Double(Instant.secondsMax) else {
      return nil
    }
    if let secondCount { return local + secondCount * Int64(count) }
    var time = LocalDateTime(local)
    let months = time.year * 12 + time.month - 1 + count * monthCount
    let (year, month) = Calendar.floorDivide(Int64(months), 12)
    (time.year, time.month) = (Int(year), Int(month) + 1)
    time.day = min(time.day, Calendar.dayCount(year: time.year, month: time.month))
    return time.localSeconds
  }
}

/// Time values in settings and requests, such as `30s`, `1d` or `100nanos`.
enum Duration {
  private static let units: [(name: String, milliseconds: Double)] = [
    ("nanos", 1e-6), ("micros", 1e-3), ("ms", 1), ("s", 1000), ("m", 60_000), ("h", 3_600_000),
    ("d", 86_400_000), ("w", 604_800_000),
  ]

  /// - Returns: nil if the text is not a time value, or exceeds about three million years.
  static func milliseconds(_ text: String) -> Double? {
    if text == "-1" || text == "0" { return Double(text) }
    let number = text.prefix { $0.isNumber || $0 == "." || $0 == "-" }
    let name = text.dropFirst(number.count)
    guard let value = Double(number), let unit = units.first(where: { $0.name == name }) else {
      return nil
    }
    let length = value * unit.milliseconds
    return length.magnitude <= 1e17 ? length : nil
  }

  /// Formats an age for a response in the largest unit that fits, such as `4.2d`.
  static func text(ofMilliseconds length: Int64) -> String {
    let unit = units.last { $0.name != "w" && Double(length) >= $0.milliseconds }
    guard let unit, unit.milliseconds >= 1 else { return "0ms" }
    let tenths = Int((Double(length) / unit.milliseconds * 10).rounded(.down))
    return "\(tenths / 10)" + (tenths % 10 == 0 ? "" : ".\(tenths % 10)") + unit.name
  }

  /// - Parameter setting: the name of the setting, for the error message.
  static func milliseconds(_ text: String, of setting: String) throws(SearchError) -> Double {
    guard let length = milliseconds(text) else {
      throw .illegalArgument(
        "failed to parse setting [\(setting)] with value [\(text)] as a time value: unit is "
          + "missing or unrecognized")
    }
    return length
  }
}
