import Core
import DateTime

/// A time zone by its name, or by how far it is from UTC: `Europe/London`, `UTC`, `+02:00`.
enum QueryZone: Equatable, Sendable {
  case fixed(secondsEast: Int)
  case rules(TimeZoneRules)

  struct Kind {
    var name: String
    var secondsEast: Int
  }

  static let utc = QueryZone.fixed(secondsEast: 0)

  /// - Returns: nil if there is no such zone.
  init?(_ name: String) {
    if ["Z", "UTC", "GMT"].contains(name.uppercased()) {
      self = .utc
    } else if let seconds = Self.seconds(of: name) {
      self = .fixed(secondsEast: seconds)
    } else if let zone = TimeZoneTable.zone(named: name) {
      self = .rules(zone.rules)
    } else {
      return nil
    }
  }

  /// `+2`, `-0230`, `+02:30`
  private static func seconds(of text: String) -> Int? {
    guard let sign = text.utf8.first, sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-") else {
      return nil
    }
    let digits = text.utf8.dropFirst().filter { $0 != UInt8(ascii: ":") }
    guard [1, 2, 4].contains(digits.count), digits.allSatisfy(ASCII.isDigit) else { return nil }
    let number = digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
    let (hours, minutes) = digits.count == 4 ? (number / 100, number % 100) : (number, 0)
    guard hours <= 18, minutes < 60 else { return nil }
    return (hours * 3600 + minutes * 60) * (sign == UInt8(ascii: "-") ? -1 : 1)
  }

  func kind(atMilliseconds time: Int64) -> Kind {
    switch self {
    case .fixed(let seconds):
      return Kind(name: seconds == 0 ? "UTC" : Self.name(of: seconds), secondsEast: seconds)
    case .rules(let rules):
      let moment = Calendar.floorDivide(time, 1000).quotient
      let kind = rules.kind(atUnixSeconds: Int(moment))
      return Kind(name: kind.abbreviation, secondsEast: kind.secondsEast)
    }
  }

  private static func name(of seconds: Int) -> String {
    var output = Array((seconds < 0 ? "-" : "+").utf8)
    ASCII.append(abs(seconds) / 3600, digits: 2, to: &output)
    output.append(UInt8(ascii: ":"))
    ASCII.append(abs(seconds) / 60 % 60, digits: 2, to: &output)
    return String(decoding: output, as: UTF8.self)
  }

  func secondsEast(atLocalSeconds local: Int64) -> Int {
    switch self {
    case .fixed(let seconds): seconds
    case .rules(let rules): rules.secondsEast(atLocalSeconds: Int(local))
    }
  }
}
