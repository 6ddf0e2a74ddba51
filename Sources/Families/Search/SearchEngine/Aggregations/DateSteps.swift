import DateTime
import EngineAPI

/// Steps through time that dates are put together by: months of the calendar, or 90 minutes each.
struct DateSteps {
  private enum Length {
    case unit(CalendarUnit)
    case fixed(milliseconds: Int64)
    /// Several months, counted from one of them, which has its number since the year 0.
    case months(count: Int, first: Int)
  }

  private let length: Length
  private let offset: Int64
  private let zone: TimeZone

  /// - Parameter options: `calendar_interval` or `fixed_interval`, `offset`, `time_zone`.
  init(_ options: JSON, in zone: TimeZone) throws(SearchFault) {
    let text = (options["calendar_interval"] ?? options["interval"] ?? options["fixed_interval"])?
      .text
    guard let text else {
      throw .illegalArgument("Invalid interval specified, must be non-null and non-empty")
    }
    self.zone = zone
    offset = try Self.offset(options["offset"]?.text ?? "0")
    if options["fixed_interval"] == nil, let unit = CalendarUnit(interval: text) {
      length = .unit(unit)
    } else if options["calendar_interval"] == nil, let length = Duration.milliseconds(text),
      length >= 1
    {
      self.length = .fixed(milliseconds: Int64(length))
    } else {
      throw .illegalArgument(
        "The supplied interval [\(text)] could not be parsed as a calendar interval.")
    }
  }

  /// Steps of several months or years, the first of which begins with a date's own.
  init(monthCount: Int, from milliseconds: Int64, in zone: TimeZone) {
    (offset, self.zone) = (0, zone)
    let number = Self.monthNumber(
      zone.local(Calendar.floorDivide(Instant.nearest(milliseconds), 1000).quotient))
    // Years begin in January.
    let first =
      monthCount % 12 == 0 ? Int(Calendar.floorDivide(Int64(number), 12).quotient) * 12 : number
    length = .months(count: monthCount, first: first)
  }

  private static func monthNumber(_ local: Int64) -> Int {
    let time = LocalDateTime(local)
    return time.year * 12 + time.month - 1
  }

  private func start(ofMonth number: Int) -> Int64 {
    let (year, month) = Calendar.floorDivide(Int64(number), 12)
    var time = LocalDateTime()
    (time.year, time.month) = (Int(year), Int(month) + 1)
    return zone.universal(time.localSeconds) * 1000
  }

  /// `+6h`, `-1d`
  private static func offset(_ text: String) throws(SearchFault) -> Int64 {
    let sign = text.first.flatMap { "+-".contains($0) ? $0 : nil }
    guard let length = Duration.milliseconds(sign == nil ? text : String(text.dropFirst())) else {
      throw .illegalArgument("failed to parse [offset] with value [\(text)] as a time value")
    }
    return sign == "-" ? -Int64(length) : Int64(length)
  }

  /// When the step begins that a time is in.
  func start(of milliseconds: Int64) -> Int64 {
    let time = Instant.nearest(milliseconds)
    switch length {
    case .unit(let unit):
      let seconds = Calendar.floorDivide(time - offset, 1000).quotient
      return zone.universal(unit.start(of: zone.local(seconds))) * 1000 + offset
    case .fixed(let length):
      let east = zone.secondsEast(at: Calendar.floorDivide(time, 1000).quotient) * 1000
      let shift = east - offset
      return Calendar.floorDivide(time + shift, length).quotient * length - shift
    case .months(let count, let first):
      let number = Self.monthNumber(zone.local(Calendar.floorDivide(time, 1000).quotient))
      let steps = Calendar.floorDivide(Int64(number - first), Int64(count)).quotient
      return start(ofMonth: first + Int(steps) * count)
    }
  }

  /// When the step behind one begins.
  func next(after start: Int64) -> Int64 {
    switch length {
    case .fixed(let length): return start + length
    case .months(let count, _):
      let seconds = Calendar.floorDivide(start, 1000).quotient
      return self.start(ofMonth: Self.monthNumber(zone.local(seconds)) + count)
    case .unit(let unit):
      let (seconds, rest) = Calendar.floorDivide(start, 1000)
      let next = unit.adding(1, to: zone.local(seconds)).map(zone.universal(_:)) ?? seconds
      return max(next * 1000 + rest, start + 1)
    }
  }

  /// The steps from one to another, both with them.
  func starts(from first: Int64, to last: Int64, _ context: SearchContext) throws(SearchFault)
    -> [Int64]
  {
    var starts = [first]
    while let start = starts.last, start < last {
      try context.checkBuckets(starts.count)
      starts.append(next(after: start))
    }
    return starts
  }
}
