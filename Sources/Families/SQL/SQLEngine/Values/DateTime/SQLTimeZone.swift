import DateTime
import EngineAPI

/// A time zone: a fixed UTC offset, or a named zone with transition rules.
enum SQLTimeZone: Sendable, Equatable {
  /// A fixed offset in seconds east of UTC, with the name that SHOW prints.
  case fixed(secondsEast: Int, name: String)
  /// A zone from the bundled table, or a POSIX rule with daylight saving time.
  case named(String, TimeZoneRules)

  static let utc = SQLTimeZone.fixed(secondsEast: 0, name: "UTC")

  /// Parses a value of SET TIME ZONE: a zone name, an offset in hours, or a POSIX rule.
  init?(_ name: String) {
    if Self.isUTC(name) {
      self = .fixed(secondsEast: 0, name: name.lowercased() == "gmt" ? "GMT" : "UTC")
    } else if let zone = TimeZoneTable.zone(named: name) {
      self = .named(zone.name, zone.rules)
    } else if let hours = Double(name), abs(hours) <= 168 {
      let seconds = Int(hours * 3600)
      self = .fixed(secondsEast: seconds, name: Self.posixName(seconds))
    } else if let rule = PosixZoneRule(name), name.utf8.count > 3 {
      self = .named(name, TimeZoneRules(rule))
    } else {
      return nil
    }
  }

  private static func isUTC(_ name: String) -> Bool {
    // No name for UTC is longer than this.
    if name.utf8.count > 9 { return false }
    switch name.lowercased() {
    case "utc", "gmt", "zulu", "uct", "universal": return true
    default: return false
    }
  }

  /// Resolves the zone in `AT TIME ZONE 'x'`, where abbreviations take precedence over zone names.
  /// - Throws: 22023.
  static func atTimeZone(_ name: [UInt8]) throws(EngineError) -> SQLTimeZone {
    let text = String(decoding: name, as: UTF8.self)
    let key = text.lowercased()
    if let fixed = TimeZoneTable.fixedAbbreviations[key] {
      return .fixed(secondsEast: fixed.secondsEast, name: text)
    }
    if let name = TimeZoneTable.zoneAbbreviations[key], let zone = SQLTimeZone(name) {
      return zone
    }
    if let zone = SQLTimeZone(text), Double(text) == nil { return zone }
    // A bare offset follows the POSIX convention: positive is west.
    if let hours = Double(text), abs(hours) <= 168 {
      return .fixed(secondsEast: -Int(hours * 3600), name: text)
    }
    throw .invalidParameter("time zone \"\(text)\" not recognized")
  }

  private static func posixName(_ secondsEast: Int) -> String {
    let sign = secondsEast < 0 ? "-" : "+"
    let magnitude = abs(secondsEast)
    func two(_ n: Int) -> String { n < 10 ? "0\(n)" : "\(n)" }
    var offset = "\(sign)\(two(magnitude / 3600))"
    if magnitude % 3600 != 0 { offset += ":\(two(magnitude / 60 % 60))" }
    let opposite = (secondsEast < 0 ? "+" : "-") + offset.dropFirst()
    return "<\(offset)>\(opposite)"
  }

  var name: String {
    switch self {
    case .fixed(_, let name): name
    case .named(let name, _): name
    }
  }

  /// The UTC offset and abbreviation in effect at an instant, given in microseconds since
  /// 2000-01-01 UTC.
  func kind(at instant: Int64) -> TimeZoneRules.LocalTimeType {
    switch self {
    case .fixed(let secondsEast, let name):
      return TimeZoneRules.LocalTimeType(
        abbreviation: Self.abbreviation(of: name, secondsEast), secondsEast: secondsEast,
        isDaylightSaving: false)
    case .named(_, let rules):
      return rules.localTimeType(atUnixSeconds: Self.unixSeconds(instant))
    }
  }

  private static func abbreviation(of name: String, _ secondsEast: Int) -> String {
    if let close = name.firstIndex(of: ">"), name.hasPrefix("<") {
      return String(name[name.index(after: name.startIndex)..<close])
    }
    return String(name.prefix { $0.isLetter })
  }

  func secondsEast(at instant: Int64) -> Int { kind(at: instant).secondsEast }

  /// Whether the offset is the same in winter and summer and before standard time, as in `UTC+3`.
  var hasConstantOffset: Bool {
    let day = Calendar.microsecondsPerDay
    return [180 * day, -80_000 * day].allSatisfy { secondsEast(at: $0) == secondsEast(at: 0) }
  }

  /// Converts a local time in this zone to UTC.
  func instant(ofLocal local: Int64) -> Int64 {
    switch self {
    case .fixed(let secondsEast, _): local - Int64(secondsEast) * 1_000_000
    case .named(_, let rules):
      local - Int64(rules.secondsEast(atLocalSeconds: Self.unixSeconds(local))) * 1_000_000
    }
  }

  private static func unixSeconds(_ instant: Int64) -> Int {
    Int(Calendar.floorDivide(instant, 1_000_000).quotient) + 946_684_800
  }

  /// Converts a UTC instant to local time in this zone.
  func local(of instant: Int64) -> Int64 { instant + Int64(secondsEast(at: instant)) * 1_000_000 }
}
