import DateTime
import EngineAPI

/// Formats and parses JavaScript dates. The time zone is always UTC, so that results are
/// reproducible.
public enum DateText {
  /// The maximum distance of a valid date from the Unix epoch.
  static let millisecondsMax = 8.64e15

  /// The calendar and clock fields of a time value.
  struct Parts {
    var year = 1970
    /// The zero-based month: 0 is January.
    var month = 0
    var day = 1
    var hour = 0
    var minute = 0
    var second = 0
    var millisecond = 0
    var weekday = 4

    init() {}

    init(_ time: Double) {
      let (days, rest) = Calendar.floorDivide(Int64(time), Calendar.millisecondsPerDay)
      let date = CivilDate(daysSince1970: Int(days))
      (year, month, day) = (date.year, date.month - 1, date.day)
      let milliseconds = Int(rest)
      (hour, minute) = (milliseconds / 3_600_000, milliseconds / 60_000 % 60)
      (second, millisecond) = (milliseconds / 1000 % 60, milliseconds % 1000)
      weekday = ((Int(days) + 4) % 7 + 7) % 7
    }
  }

  /// Computes a time value from date fields, carrying over any that are out of range.
  /// - Parameter isYearFull: if true, years below 100 are not mapped to 1900–1999.
  static func time(_ parts: [Double], isYearFull: Bool = false) -> Double {
    guard !parts.isEmpty, parts.allSatisfy({ $0.isFinite && $0.magnitude < 1e15 }) else {
      return .nan
    }
    func part(_ index: Int, _ missing: Double) -> Double {
      index < parts.count ? parts[index].rounded(.towardZero) : missing
    }
    var year = part(0, 1970)
    if !isYearFull, year >= 0, year < 100 { year += 1900 }
    let months = year * 12 + part(1, 0)
    let (whole, month) = ((months / 12).rounded(.down), months - (months / 12).rounded(.down) * 12)
    guard whole.magnitude < 300_000 else { return .nan }
    let date = CivilDate(year: Int(whole), month: Int(month) + 1, day: 1)
    let days = Double(date.daysSince1970) + part(2, 1) - 1
    let hours = days * 24 + part(3, 0)
    let time = ((hours * 60 + part(4, 0)) * 60 + part(5, 0)) * 1000 + part(6, 0)
    return clipped(time)
  }

  static func clipped(_ time: Double) -> Double {
    time.magnitude <= millisecondsMax ? time.rounded(.towardZero) + 0 : .nan
  }

  /// Formats a time as `toISOString` does: `2024-01-15T10:30:00.000Z`.
  public static func iso(_ time: Double) -> String {
    InstantText.text(ofMilliseconds: Int64(time), extendsYear: true)
  }

  static func padded(_ number: Int, _ count: Int = 2) -> String {
    zeroPadded(number, width: count)
  }

  private static func clock(_ parts: Parts) -> String {
    "\(padded(parts.hour)):\(padded(parts.minute)):\(padded(parts.second))"
  }

  static let months = Calendar.monthNames.map { String($0.prefix(3)) }
  static let weekdays = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"]

  /// Formats a time as `toDateString` does: `Mon Jan 15 2024`.
  static func day(_ time: Double) -> String {
    let parts = Parts(time)
    return "\(weekdays[parts.weekday]) \(months[parts.month]) \(padded(parts.day)) "
      + padded(parts.year, 4)
  }

  /// Formats a time as `toTimeString` does: `10:30:00 GMT+0000 (Coordinated Universal Time)`.
  static func timeOfDay(_ time: Double) -> String {
    "\(clock(Parts(time))) GMT+0000 (Coordinated Universal Time)"
  }

  /// Formats a time as `toUTCString` does: `Mon, 15 Jan 2024 10:30:00 GMT`.
  static func utc(_ time: Double) -> String {
    let parts = Parts(time)
    return "\(weekdays[parts.weekday]), \(padded(parts.day)) \(months[parts.month]) "
      + "\(padded(parts.year, 4)) \(clock(parts)) GMT"
  }

  // Parsing.

  /// Parses a date string, or returns NaN. ISO 8601 is tried first, then free-form dates such as
  /// `Jan 15, 2024 10:30` and `1/15/2024`.
  public static func time(of text: String) -> Double {
    isoTime(text) ?? looseTime(text) ?? .nan
  }

  private static let syntax = ISO8601(
    [
      .partialDate, .dayOverflow, .spaceSeparator, .lowercaseSeparator, .hour24, .decimalComma,
      .anyFractionLength,
    ], signedYearDigits: 6...6)

  private static func isoTime(_ text: String) -> Double? {
    var scanner = DateScanner(text)
    guard let fields = syntax.dateTime(&scanner), scanner.isAtEnd || fields.hour != nil,
      let offset = zone(&scanner)
    else { return nil }
    return clipped(Double(fields.resolved().localMilliseconds) - offset)
  }

  /// Reads the rest of the text as milliseconds east of UTC: `Z`, `+01:00`, or nothing.
  private static func zone(_ scanner: inout DateScanner) -> Double? {
    scanner.read { $0 == 0x20 }
    let isUTC = scanner.isAtEnd || scanner.skip("Z") || scanner.skip("z")
    let east = isUTC ? 0 : scanner.utcOffset(hourMax: nil)
    return scanner.isAtEnd ? east.map { Double($0 * 1000) } : nil
  }

  private static let zoneHours: [String: Double] = [
    "edt": -4, "est": -5, "cdt": -5, "cst": -6, "mdt": -6, "mst": -7, "pdt": -7, "pst": -8,
  ]

  /// Reads `+2`, `-5:30` or `+0530` as milliseconds east of UTC.
  private static func looseOffset(_ text: Substring) -> Double? {
    if text.isEmpty || text == "." { return 0 }
    guard let number = Int16(text.filter { $0 != ":" }).map(Int.init) else { return nil }
    return Double(text.count <= 3 ? number * 60 : number / 100 * 60 + number % 100) * 60_000
  }

  private static func looseTime(_ text: String) -> Double? {
    var parts: [Double?] = [nil, nil, nil, 0, 0, 0, 0]
    var numbers: [Double] = []
    var offset = 0.0
    for word in text.prefix(while: { $0 != "(" }).split(whereSeparator: { $0 == " " || $0 == "," })
    {
      let lower = word.lowercased()
      if word.first?.isNumber == true, word.contains(":") {
        let clock = word.split(separator: ":").compactMap { Double($0) }
        guard clock.count == word.count(where: { $0 == ":" }) + 1, clock.count <= 3, clock[0] <= 24,
          clock.allSatisfy({ $0 < 60 })
        else {
          return nil
        }
        for (index, number) in clock.enumerated() { parts[3 + index] = number }
        parts[6] = ((parts[5] ?? 0).truncatingRemainder(dividingBy: 1) * 1000 + 1e-7).rounded(.down)
      } else if let hours = zoneHours[lower] {
        offset = hours * 3_600_000
      } else if lower == "pm" || lower == "am" {
        guard let hour = parts[3], hour <= 12 else { return nil }
        parts[3] = hour.truncatingRemainder(dividingBy: 12) + (lower == "pm" ? 12 : 0)
      } else if let month = months.firstIndex(where: { lower.hasPrefix($0.lowercased()) }) {
        parts[1] = Double(month)
      } else if lower.hasPrefix("gmt") || lower.hasPrefix("utc") || lower.hasPrefix("+")
        || lower.hasPrefix("-")
        || lower == "z"
      {
        guard let east = looseOffset(lower.drop { $0.isLetter }) else { return nil }
        offset = east
      } else if word.dropFirst().contains(where: "/-".contains) {
        let date = word.split(whereSeparator: "/-".contains).compactMap { Double($0) }
        guard date.count == 3 else { return nil }
        let isYearFirst = date[0] > 31
        parts[0] = isYearFirst ? date[0] : date[2]
        parts[1] = (isYearFirst ? date[1] : date[0]) - 1
        parts[2] = isYearFirst ? date[2] : date[1]
      } else if let number = Double(word) {
        numbers.append(number)
      } else if !weekdays.contains(where: { lower.hasPrefix($0.lowercased()) }) {
        return nil
      }
    }
    for number in numbers {
      if parts[2] == nil, number <= 31 { parts[2] = number } else { parts[0] = parts[0] ?? number }
    }
    guard let year = parts[0], parts[1] != nil else { return nil }
    parts[0] = year < 50 ? year + 2000 : year
    let known = parts.map { $0 ?? 1 }
    guard (0...11).contains(known[1]), (1...31).contains(known[2]) else { return nil }
    return clipped(time(known) - offset)
  }
}
