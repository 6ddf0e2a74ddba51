import DateTime
import EngineAPI

/// A time zone: a fixed offset, or a named one with its rules.
enum SQLTimeZone: Sendable, Equatable {
  /// Seconds east of Greenwich; `name` as SHOW prints it.
  case fixed(secondsEast: Int, name: String)
  /// A zone of the bundled table, or a POSIX rule with daylight saving.
  case named(String, TimeZoneRules)

  static let utc = SQLTimeZone.fixed(secondsEast: 0, name: "UTC")

  /// Reads what SET TIME ZONE takes: a zone, an abbreviation, an offset in hours, a POSIX rule's
  /// fixed part.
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
    // No other name of it is as long.
    if name.utf8.count > 9 { return false }
    switch name.lowercased() {
    case "utc", "gmt", "zulu", "uct", "universal": return true
    default: return false
    }
  }

  /// A zone as `AT TIME ZONE 'x'` takes it: abbreviations come before zones.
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
    // A bare offset is read as POSIX does: positive is west.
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

  /// What a clock there shows at a moment (microseconds since 2000-01-01 UTC).
  func kind(at moment: Int64) -> TimeZoneRules.Kind {
    switch self {
    case .fixed(let secondsEast, let name):
      return TimeZoneRules.Kind(
        abbreviation: Self.abbreviation(of: name, secondsEast), secondsEast: secondsEast,
        isDaylightSaving: false)
    case .named(_, let rules):
      return rules.kind(atUnixSeconds: Self.unixSeconds(moment))
    }
  }

  private static func abbreviation(of name: String, _ secondsEast: Int) -> String {
    if let close = name.firstIndex(of: ">"), name.hasPrefix("<") {
      return String(name[name.index(after: name.startIndex)..<close])
    }
    return String(name.prefix { $0.isLetter })
  }

  func secondsEast(at moment: Int64) -> Int { kind(at: moment).secondsEast }

  /// Whether the offset is the same in winter and summer and before standard time, as in `UTC+3`.
  var hasConstantOffset: Bool {
    let day = Calendar.microsecondsPerDay
    return [180 * day, -80_000 * day].allSatisfy { secondsEast(at: $0) == secondsEast(at: 0) }
  }

  /// The moment at which clocks there show a local time.
  func moment(ofLocal local: Int64) -> Int64 {
    switch self {
    case .fixed(let secondsEast, _): local - Int64(secondsEast) * 1_000_000
    case .named(_, let rules):
      local - Int64(rules.secondsEast(atLocalSeconds: Self.unixSeconds(local))) * 1_000_000
    }
  }

  private static func unixSeconds(_ moment: Int64) -> Int {
    Int(Calendar.floorDivide(moment, 1_000_000).quotient) + 946_684_800
  }

  /// Local time there at a moment.
  func local(of moment: Int64) -> Int64 { moment + Int64(secondsEast(at: moment)) * 1_000_000 }
}
