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

  private static let units: [(name: String, size: Tick)] = [
    ("h", 3600 * second), ("min", 60 * second), ("m", 60 * second), ("s", second),
    ("ms", millisecond), ("us", microsecond), ("ns", 1),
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

  /// Reads `200ms`, `1.5s`, `10us`, `5m`, `1h`; nil for anything else, and for more than a year.
  package static func parse(_ text: some StringProtocol) -> Tick? {
    let digits = text.prefix { $0.isNumber || $0 == "." }
    let name = text.dropFirst(digits.count)
    guard let number = Double(digits), number >= 0, number < 1e9,
      let unit = units.first(where: { $0.name == name })
    else { return nil }
    let ticks = number * Double(unit.size)
    return ticks < 3.2e16 ? Int(ticks.rounded()) : nil
  }

  private static func trimmed(_ number: Double, decimals: Int) -> String {
    var text = Math.format(number, decimals: decimals)
    guard text.contains(".") else { return text }
    while text.last == "0" { text.removeLast() }
    if text.last == "." { text.removeLast() }
    return text
  }
}
