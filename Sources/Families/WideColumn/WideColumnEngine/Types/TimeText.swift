import DateTime
import EngineAPI

/// Parses and formats timestamps, dates and times.
enum TimeText {
  static let nanosecondsPerDay: Int64 = 86_400_000_000_000

  /// Formats a time of day as `13:14:15.123456789`.
  static func time(_ nanoseconds: Int64) -> String {
    let seconds = Int(nanoseconds / 1_000_000_000)
    var bytes: [UInt8] = []
    ASCII.append(seconds / 3600, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    ASCII.append(seconds / 60 % 60, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    ASCII.append(seconds % 60, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: "."))
    ASCII.append(Int(nanoseconds % 1_000_000_000), digits: 9, to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  private static let syntax = ISO8601(
    [.singleDigits, .spaceSeparator], yearDigits: 1...7, signedYearDigits: 1...7)

  /// Parses a date such as `2020-02-29` into days since 1970; nil if the text is invalid.
  static func days(of text: String) -> Int? {
    var scanner = DateScanner(text)
    guard let fields = syntax.date(&scanner), scanner.isAtEnd else { return nil }
    return fields.resolved().date.daysSince1970
  }

  /// Parses a time such as `13:14:15.123` into nanoseconds since midnight; nil if the text is
  /// invalid.
  static func nanoseconds(of text: String) -> Int64? {
    var scanner = DateScanner(text)
    guard let fields = syntax.time(&scanner), fields.second != nil, scanner.isAtEnd else {
      return nil
    }
    return fields.resolved().nanosecondOfDay
  }

  /// Parses a date with an optional time and time zone (UTC by default) into milliseconds since
  /// 1970: `2020-01-02`, `2020-01-02T03:04:05.678+0000`, `2020-01-02 03:04Z`.
  static func milliseconds(of text: String) -> Int64? {
    var scanner = DateScanner(text)
    guard let fields = syntax.dateTime(&scanner), let east = zone(&scanner) else { return nil }
    return fields.resolved().localMilliseconds - Int64(east) * 1000
  }

  /// UTC offsets in minutes for the time zone abbreviations that Java accepts.
  private static let zones: [String: Int] = [
    "ACDT": 630, "ACST": 570, "ADT": -180, "AEDT": 660, "AEST": 600, "AKDT": -480, "AKST": -540,
    "AST": -240, "AWST": 480, "BST": 60, "CDT": -300, "CEST": 120, "CET": 60, "CST": -360,
    "EDT": -240, "EEST": 180, "EET": 120, "EST": -300, "HST": -600, "IST": 330, "JST": 540,
    "KST": 540, "MDT": -360, "MSK": 180, "MST": -420, "NDT": -150, "NST": -210, "NZDT": 780,
    "NZST": 720, "PDT": -420, "PST": -480, "SGT": 480, "WEST": 60, "WET": 0,
  ]

  /// Reads the rest of the text as seconds east of UTC: `Z`, `UTC`, `GMT`, `CET`, `+01`, `+0100`,
  /// `+01:00`, `GMT+01:00` or nothing, optionally after spaces.
  private static func zone(_ scanner: inout DateScanner) -> Int? {
    scanner.read { $0 == UInt8(ascii: " ") }
    let name = String(decoding: scanner.read(while: ASCII.isLetter), as: UTF8.self).uppercased()
    guard name.isEmpty || name == "Z" || name == "UTC" || name == "GMT" else {
      return scanner.isAtEnd ? zones[name].map { $0 * 60 } : nil
    }
    let east = scanner.isAtEnd ? 0 : scanner.utcOffset(hourMax: 23)
    return scanner.isAtEnd ? east : nil
  }
}
