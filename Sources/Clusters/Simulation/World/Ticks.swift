import EngineAPI

/// A duration, or a time since the start of the simulation, in nanoseconds.
package typealias Tick = Int

/// Units of simulated time, with formatting and parsing.
package enum Ticks {
  package static let microsecond = 1000
  package static let millisecond = 1_000_000
  package static let second = 1_000_000_000

  package static func milliseconds(_ count: Double) -> Tick { Int(count * Double(millisecond)) }

  package static func inMilliseconds(_ time: Tick) -> Double { Double(time) / Double(millisecond) }

  /// ``exactText(_:)`` takes the first unit that fits, so it writes days as hours.
  private static let units: [(name: String, size: Tick)] = [
    ("h", 3600 * second), ("d", 86_400 * second), ("min", 60 * second), ("m", 60 * second),
    ("s", second), ("ms", millisecond), ("us", microsecond), ("ns", 1),
  ]

  /// Formats a time for display: `2.4 ms`, `159 ms`, `10.25 s`.
  package static func text(_ time: Tick) -> String {
    let milliseconds = inMilliseconds(time)
    if time >= second { return trimmed(milliseconds / 1000, decimals: 2) + " s" }
    return trimmed(milliseconds, decimals: time < 100 * millisecond ? 1 : 0) + " ms"
  }

  /// Rounds a duration up to whole microseconds, and to at least one.
  package static func wholeMicroseconds(_ duration: Tick) -> Tick {
    max(1, (duration + microsecond - 1) / microsecond) * microsecond
  }

  /// Formats whole microseconds exactly, as an argument of `\advance`: `10052.125ms`.
  package static func argumentText(_ duration: Tick) -> String {
    trimmed(inMilliseconds(duration), decimals: 3) + "ms"
  }

  /// Formats a point in time to the millisecond: `10.052 s`.
  package static func clockText(_ time: Tick) -> String {
    Math.format(Double(time) / Double(second), decimals: 3) + " s"
  }

  /// Formats a time without rounding, so that saved schedules round-trip: `1500us`.
  package static func exactText(_ time: Tick) -> String {
    let unit = units.first { $0.size <= max(time, second) && time % $0.size == 0 } ?? ("ns", 1)
    return "\(time / unit.size)\(unit.name)"
  }

  /// Reads a duration with its unit: `200ms`, `1.5s`, `10us`, `5m`, `1h`, `2d`.
  /// - Parameter limit: by default about a year, so that sums of durations cannot overflow.
  /// - Returns: nil for anything else, and beyond the limit.
  package static func parse(_ text: some StringProtocol, atMost limit: Tick = 32_000_000 * second)
    -> Tick?
  {
    guard let (number, unit) = quantity(text) else { return nil }
    return Int(exactly: (number * Double(unit)).rounded()).flatMap { $0 <= limit ? $0 : nil }
  }

  /// Reads a duration for the workbench's clock, which counts whole milliseconds and covers more
  /// years than a ``Tick``. A number without a unit means seconds.
  /// - Returns: nil if the text is not a duration, or exceeds a thousand years.
  package static func parseMilliseconds(_ text: some StringProtocol) -> Int64? {
    let suffix = text.last?.isLetter == true ? "" : "s"
    guard let (number, unit) = quantity(String(text) + suffix) else { return nil }
    // As a double, 1.001 seconds are slightly less than 1,001 milliseconds.
    let count = number * inMilliseconds(unit) + inMilliseconds(1) / 2
    return count < 3.2e13 ? Int64(count) : nil
  }

  /// The grammar of all durations: a decimal number, followed by a unit.
  private static func quantity(_ text: some StringProtocol) -> (number: Double, unit: Tick)? {
    let digits = text.prefix { $0.isNumber || $0 == "." }
    let name = text.dropFirst(digits.count)
    guard let number = Double(digits), let unit = units.first(where: { $0.name == name }) else {
      return nil
    }
    return (number, unit.size)
  }

  private static func trimmed(_ number: Double, decimals: Int) -> String {
    var text = Math.format(number, decimals: decimals)
    guard text.contains(".") else { return text }
    while text.last == "0" { text.removeLast() }
    if text.last == "." { text.removeLast() }
    return text
  }
}
