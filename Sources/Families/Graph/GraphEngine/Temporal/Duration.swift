import DateTime

/// A duration in months, days and seconds. The units are not convertible: a month has 28 to 31
/// days, and a day has 23 to 25 hours.
struct Duration: Equatable, Sendable {
  /// The average length of a month: 400 Gregorian years divided by 4,800.
  static let averageMonthSeconds = 2_629_746

  var months = 0
  var days = 0
  var seconds = 0
  /// Always in `0 ..< 1_000_000_000`, even for a negative duration.
  var nanoseconds = 0

  static let zero = Duration()

  init() {}

  /// - Parameter nanoseconds: any number; whole seconds are carried over.
  init(months: Int, days: Int, seconds: Int, nanoseconds: Int) {
    let (carry, rest) = Calendar.floorDivide(Int64(nanoseconds), Temporal.nanosecondsPerSecond)
    self.months = months
    self.days = days
    self.seconds = seconds &+ Int(carry)
    self.nanoseconds = Int(rest)
  }

  /// Carries fractions of larger units into smaller ones: half a month is 15.2 days.
  /// - Returns: nil if a component overflows.
  init?(months: Double, days: Double, seconds: Double, nanoseconds: Double) {
    let wholeMonths = months.rounded(.towardZero)
    let allDays = days + (months - wholeMonths) * Double(Self.averageMonthSeconds) / 86_400
    // Allow for rounding errors as in 0.1 + 0.2; 1e-14 days is less than a nanosecond.
    let wholeDays = (allDays + (allDays < 0 ? -1e-14 : 1e-14)).rounded(.towardZero)
    let allSeconds = seconds + (allDays - wholeDays) * 86_400
    let wholeSeconds = allSeconds.rounded(.towardZero)
    let nanos = nanoseconds + ((allSeconds - wholeSeconds) * 1e9).rounded()
    guard let monthCount = Int(exactly: wholeMonths), let dayCount = Int(exactly: wholeDays),
      let secondCount = Int(exactly: wholeSeconds), secondCount.magnitude < 1 << 62,
      abs(nanos) < 9e18
    else { return nil }
    self.init(
      months: monthCount, days: dayCount, seconds: secondCount,
      nanoseconds: Int(nanos.rounded(.towardZero)))
  }

  /// The length in seconds assuming average months, used to order durations.
  var averageSeconds: Int {
    months &* Self.averageMonthSeconds &+ days &* Temporal.secondsPerDay &+ seconds
  }

  /// - Returns: nil if a component overflows.
  func adding(_ other: Duration) -> Duration? {
    let nanos = nanoseconds + other.nanoseconds
    let carry = Int128(nanos / 1_000_000_000)
    guard let months = Int(exactly: Int128(months) + Int128(other.months)),
      let days = Int(exactly: Int128(days) + Int128(other.days)),
      let seconds = Int(exactly: Int128(seconds) + Int128(other.seconds) + carry)
    else { return nil }
    return Duration(
      months: months, days: days, seconds: seconds, nanoseconds: nanos % 1_000_000_000)
  }

  static prefix func - (a: Duration) -> Duration {
    Duration(
      months: 0 &- a.months, days: 0 &- a.days, seconds: 0 &- a.seconds,
      nanoseconds: -a.nanoseconds)
  }

  /// - Returns: nil if a component overflows.
  func multiplied(by factor: Double) -> Duration? {
    Duration(
      months: Double(months) * factor, days: Double(days) * factor,
      seconds: Double(seconds) * factor, nanoseconds: Double(nanoseconds) * factor)
  }

  /// Multiplying by the reciprocal would be inexact: 49 × (1 / 49) is less than 1.
  func divided(by divisor: Double) -> Duration? {
    Duration(
      months: Double(months) / divisor, days: Double(days) / divisor,
      seconds: Double(seconds) / divisor, nanoseconds: Double(nanoseconds) / divisor)
  }

  /// The ISO 8601 form, such as `P1Y2M3DT4H5M6.5S`.
  var text: String {
    var date = ""
    if months / 12 != 0 { date += "\(months / 12)Y" }
    if months % 12 != 0 { date += "\(months % 12)M" }
    if days != 0 { date += "\(days)D" }
    // A negative duration is printed with negative components.
    let hasNegativeFraction = seconds < 0 && nanoseconds > 0
    let whole = hasNegativeFraction ? seconds + 1 : seconds
    let nanos = hasNegativeFraction ? nanoseconds - 1_000_000_000 : nanoseconds
    var time = ""
    if whole / 3600 != 0 { time += "\(whole / 3600)H" }
    if whole / 60 % 60 != 0 { time += "\(whole / 60 % 60)M" }
    if whole % 60 != 0 || nanos != 0 {
      let sign = whole % 60 < 0 || nanos < 0 ? "-" : ""
      time += sign + "\(abs(whole % 60))" + Temporal.fraction(abs(nanos)) + "S"
    }
    if date.isEmpty && time.isEmpty { return "PT0S" }
    return "P" + date + (time.isEmpty ? "" : "T" + time)
  }

  /// The component with the given lowercase name, such as `minutesofhour`.
  subscript(name: String) -> Int? {
    let parts: (total: Int, nanos: Int) = (seconds, nanoseconds)
    return switch name {
    case "years": months / 12
    case "quarters": months / 3
    case "months": months
    case "weeks": days / 7
    case "days": days
    case "hours": parts.total / 3600
    case "minutes": parts.total / 60
    case "seconds": parts.total
    case "milliseconds": parts.total &* 1000 &+ parts.nanos / 1_000_000
    case "microseconds": parts.total &* 1_000_000 &+ parts.nanos / 1000
    case "nanoseconds": parts.total &* 1_000_000_000 &+ parts.nanos
    case "quartersofyear": months / 3 % 4
    case "monthsofquarter": months % 3
    case "monthsofyear": months % 12
    case "daysofweek": days % 7
    case "minutesofhour": parts.total / 60 % 60
    case "secondsofminute": parts.total % 60
    case "millisecondsofsecond": parts.nanos / 1_000_000
    case "microsecondsofsecond": parts.nanos / 1000
    case "nanosecondsofsecond": parts.nanos
    default: nil
    }
  }
}
