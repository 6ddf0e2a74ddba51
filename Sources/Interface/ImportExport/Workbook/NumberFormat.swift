import DateTime
import EngineAPI

/// The class of a cell's number format, which determines whether its number is displayed as a date.
///
/// **Source:** ECMA-376, part 1, 18.8.30 "numFmt".
enum NumberFormat: Equatable {
  case number
  case date(hasDay: Bool, hasTime: Bool)
  /// An elapsed time, whose hours can exceed 24.
  case duration
  /// Zero-padded to this many digits, as for postal codes.
  case padded(Int)
  /// Marks a number, date or time that an export wrote as text because a cell would change it.
  case valueAsText

  /// Displays like `General`.
  static let valueAsTextCode = "General;\\-General;General;@"

  /// Classifies a built-in format by its ID.
  init(builtIn id: Int) {
    switch id {
    case 14...17, 27...31, 36, 50...54, 57, 58: self = .date(hasDay: true, hasTime: false)
    case 18...21, 32...35, 45, 47, 55, 56: self = .date(hasDay: false, hasTime: true)
    case 22: self = .date(hasDay: true, hasTime: true)
    case 46: self = .duration
    default: self = .number
    }
  }

  /// Classifies a custom format code, such as `dd.mm.yyyy hh:mm`, `#,##0.00 "kg"` or `00000`.
  init(code: String) {
    var letters = ""
    var isQuoted = false
    var isEscaped = false
    var bracket: String?
    var hasDuration = false
    scan: for character in code.lowercased() {
      if isEscaped {
        isEscaped = false
      } else if let open = bracket {
        bracket = character == "]" ? nil : open + String(character)
        if character == "]", !open.isEmpty, open.allSatisfy({ "hms".contains($0) }) {
          hasDuration = true
        }
      } else if character == "\"" {
        isQuoted.toggle()
      } else if !isQuoted {
        switch character {
        case "\\", "_", "*": isEscaped = true
        case "[": bracket = ""
        case ";": break scan
        default: letters.append(character)
        }
      }
    }
    let hasDay =
      letters.contains { "dy".contains($0) } || letters.allSatisfy { "m -/.".contains($0) }
    let hasTime = letters.contains { "hs".contains($0) }
    if code == Self.valueAsTextCode {
      self = .valueAsText
    } else if hasDuration {
      self = .duration
    } else if letters.isEmpty || letters.contains("general") || letters.contains("standard") {
      self = .number
    } else if letters.count > 1, letters.allSatisfy({ $0 == "0" }) {
      self = .padded(letters.count)
    } else if letters.contains(where: { "0#?".contains($0) }) && !hasTime {
      self = .number
    } else {
      self = hasDay || hasTime ? .date(hasDay: hasDay, hasTime: hasTime) : .number
    }
  }
}

/// Converts between spreadsheet serial day numbers and dates.
enum SerialDate {
  private static let millisecondsPerDay = 86_400_000

  /// Formats a serial number as a date, time or duration.
  /// - Parameters:
  ///   - serial: the number of days since the end of 1899.
  ///   - startsIn1904: whether the workbook uses the 1904 date system instead.
  /// - Returns: nil if the number is outside the range of spreadsheet dates.
  static func text(_ serial: Double, _ format: NumberFormat, startsIn1904: Bool) -> String? {
    guard serial >= 0, serial < 2_958_466 else { return nil }
    let total = Int((serial * Double(millisecondsPerDay)).rounded())
    let (days, rest) = total.quotientAndRemainder(dividingBy: millisecondsPerDay)
    guard case .date(let hasDay, _) = format else { return duration(total) }
    if !hasDay, days == 0 { return time(rest) }
    // Spreadsheets count February 29, 1900, although 1900 was not a leap year.
    let shift = startsIn1904 ? 1462 : days < 60 ? 1 : 0
    let date = dayText(days + shift)
    return rest == 0 ? date : "\(date) \(time(rest))"
  }

  /// The serial number of a date; nil before March 1900.
  static func serial(year: Int, month: Int, day: Int) -> Int? {
    let serial = CivilDate(year: year, month: month, day: day).daysSince1970 + unixEpochSerial
    return serial > 60 ? serial : nil
  }

  private static func duration(_ milliseconds: Int) -> String {
    let hours = milliseconds / 3_600_000
    return "\(hours < 10 ? "0" : "")\(hours)" + time(milliseconds % 3_600_000).dropFirst(2)
  }

  private static func time(_ milliseconds: Int) -> String {
    var bytes: [UInt8] = []
    for (index, unit) in [3_600_000, 60_000, 1000].enumerated() {
      if index > 0 { bytes.append(UInt8(ascii: ":")) }
      ASCII.append(milliseconds / unit % (index == 0 ? 24 : 60), digits: 2, to: &bytes)
    }
    if milliseconds % 1000 > 0 {
      bytes.append(UInt8(ascii: "."))
      ASCII.append(milliseconds % 1000, digits: 3, to: &bytes)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func dayText(_ serial: Int) -> String {
    CivilDate(daysSince1970: serial - unixEpochSerial).text
  }

  /// The serial number of 1970-01-01.
  private static let unixEpochSerial = 25_569
}
