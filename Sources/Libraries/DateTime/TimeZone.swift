/// A fixed offset from UTC, or a region with its rules.
///
/// Databases accept different spellings of a zone, so each engine parses its own.
public enum TimeZone: Equatable, Sendable {
  case fixed(secondsEast: Int)
  case region(name: String, TimeZoneRules)

  public static var utc: TimeZone { .fixed(secondsEast: 0) }

  /// Looks up a name such as `Europe/Berlin`, in any case.
  public init?(region name: String) {
    guard let (name, rules) = TimeZoneTable.zone(named: name) else { return nil }
    self = .region(name: name, rules)
  }

  /// The offset at an instant, which is given in seconds since 1970.
  public func secondsEast(at seconds: Int64) -> Int64 {
    switch self {
    case .fixed(let east): Int64(east)
    case .region(_, let rules): Int64(rules.localTimeType(atUnixSeconds: Int(seconds)).secondsEast)
    }
  }

  public func secondsEast(atMilliseconds milliseconds: Int64) -> Int {
    Int(secondsEast(at: Calendar.floorDivide(milliseconds, 1000).quotient))
  }

  /// The local time of an instant, both in seconds since 1970.
  public func local(_ seconds: Int64) -> Int64 { seconds &+ secondsEast(at: seconds) }

  public func local(milliseconds: Int64) -> Int64 {
    milliseconds &+ Int64(secondsEast(atMilliseconds: milliseconds)) * 1000
  }

  /// The instant of a local time. See ``TimeZoneRules/secondsEast(atLocalSeconds:)`` for times that
  /// are skipped or repeated.
  public func universal(_ local: Int64) -> Int64 {
    switch self {
    case .fixed(let east): local &- Int64(east)
    case .region(_, let rules): local &- Int64(rules.secondsEast(atLocalSeconds: Int(local)))
    }
  }

  public func universal(milliseconds local: Int64) -> Int64 {
    let (seconds, rest) = Calendar.floorDivide(local, 1000)
    return universal(seconds) &* 1000 &+ rest
  }
}
