import DateTime
import EngineAPI

/// The intervals of a date histogram: units of the calendar, or a fixed length of local time.
///
/// A day starts at local midnight, so it has 23 or 25 hours when the clocks change. Shorter
/// intervals occur twice when the clocks go back, and one that would start in skipped time starts
/// at the change.
struct DateSteps {
  private enum Length {
    case unit(CalendarUnit)
    case fixed(milliseconds: Int64)
  }

  private let length: Length
  private let zone: TimeZone
  private(set) var offset: Int64 = 0

  init(_ unit: CalendarUnit, in zone: TimeZone) { (length, self.zone) = (.unit(unit), zone) }

  /// Reads `calendar_interval`, `fixed_interval` or `interval`, and `offset`.
  init(_ options: Options, in zone: TimeZone) throws(SearchError) {
    self.zone = zone
    let given = try ["calendar_interval", "fixed_interval", "interval"].typedCompactMap {
      (name) throws(SearchError) in try options.text(name).map { (name: name, text: $0) }
    }
    guard let (name, text) = given.first else {
      throw .illegalArgument("Invalid interval specified, must be non-null and non-empty")
    }
    guard given.count == 1 else {
      throw options.invalidValue(
        given[1].name, "Cannot use [\(given[1].name)] with [\(name)] configuration option.")
    }
    if name != "fixed_interval", let unit = CalendarUnit(interval: text) {
      length = .unit(unit)
    } else if name == "calendar_interval" {
      throw options.invalidValue(
        name, "The supplied interval [\(text)] could not be parsed as a calendar interval.")
    } else {
      let bare = name == "interval" ? Int64(text) : nil
      guard let milliseconds = bare ?? Self.milliseconds(text), milliseconds < 1 << 57 else {
        throw options.invalidValue(
          name,
          "failed to parse setting [date_histogram.fixedInterval] with value [\(text)] as a time "
            + "value: unit is missing or unrecognized")
      }
      guard milliseconds > 0 else {
        throw .illegalArgument("Zero or negative time interval not supported")
      }
      length = .fixed(milliseconds: milliseconds)
    }
    offset = try options.value("offset", .duration, Self.offset) ?? 0
  }

  /// Weeks and fractions are not allowed.
  private static func milliseconds(_ text: String) -> Int64? {
    guard !text.hasSuffix("w"), !text.contains(".") else { return nil }
    return Duration.milliseconds(text).map { Int64($0) }
  }

  /// `+6h`, `-1d`, or a number of milliseconds.
  private static func offset(_ json: JSON) -> Int64? {
    if case .number(let digits) = json { return milliseconds(digits + "ms") }
    return json.text.flatMap { milliseconds($0.hasPrefix("+") ? String($0.dropFirst()) : $0) }
  }

  /// Whether a later time is never in an earlier interval, as it can be when clocks go back.
  var isMonotonic: Bool { if case .fixed = zone { true } else { false } }

  /// The start of the interval that contains a time.
  func start(of milliseconds: Int64) -> Int64 {
    unshiftedStart(of: Instant.clamped(milliseconds) - offset) + offset
  }

  /// Like ``start(of:)``, but ignoring `offset`. Bounds are rounded this way.
  func unshiftedStart(of milliseconds: Int64) -> Int64 {
    let time = Instant.clamped(milliseconds)
    let east = millisecondsEast(at: time)
    let local: Int64
    var startsAtMidnight = false
    switch length {
    case .fixed(let length): local = Calendar.floorDivide(time + east, length).quotient * length
    case .unit(let unit):
      local = unit.start(of: Calendar.floorDivide(time + east, 1000).quotient) * 1000
      startsAtMidnight = unit.averageMilliseconds >= 86_400_000
    }
    if case .fixed = zone { return local - east }
    if !startsAtMidnight, millisecondsEast(at: local - east) == east { return local - east }
    // The UTC offsets a day earlier and a day later cover both sides of a time zone transition.
    let offsets = [local - 86_400_000, local + 86_400_000].map(millisecondsEast)
    let valid = offsets.filter { millisecondsEast(at: local - $0) == $0 }.map { local - $0 }
    if let first = valid.first {
      return startsAtMidnight ? first : valid.last { $0 <= time } ?? first
    }
    var (before, after) = (local - offsets[1], local - offsets[0])
    while after - before > 1 {
      let middle = before + (after - before) / 2
      if millisecondsEast(at: middle) == offsets[0] { before = middle } else { after = middle }
    }
    return after
  }

  private func millisecondsEast(at time: Int64) -> Int64 {
    Int64(zone.secondsEast(atMilliseconds: Instant.clamped(time))) * 1000
  }

  /// The starts of all intervals from one to another, including both.
  func starts(from first: Int64, to last: Int64, _ context: SearchContext, countMax: Int? = nil)
    throws(SearchError) -> [Int64]
  {
    let average =
      switch length {
      case .fixed(let length): length
      case .unit(let unit): unit.averageMilliseconds
      }
    // Intervals differ in length, so step by half an interval to avoid skipping one.
    let stride = max(1, average / 2)
    var (starts, time) = ([first], first)
    while let previous = starts.last, previous < last, starts.count < countMax ?? .max {
      if countMax == nil { try context.checkBuckets(starts.count) }
      try PlanRunner.poll(context.budget, taking: 16)
      time = max(time, previous) + stride
      let next = time >= last + average ? last : start(of: time)
      if next > previous { starts.append(next) }
    }
    return starts
  }
}

extension CalendarUnit {
  var averageMilliseconds: Int64 {
    1000 * (secondCount ?? 2_629_746 * (self == .month ? 1 : self == .quarter ? 3 : 12))
  }
}
