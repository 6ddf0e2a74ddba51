import DateTime
import EngineAPI

/// Parses date strings, either with a format string or in common free-form spellings.
struct DateReader {
  private let text: String
  var scanner: DateScanner
  var offset: Int { scanner.offset }

  private init(_ text: String) {
    self.text = text
    scanner = DateScanner(text)
  }

  func parseError(_ reason: String) -> EngineError {
    .server(.conversionFailure, "Error parsing date string '\(text)'; \(reason)")
  }

  /// - Parameters:
  ///   - format: nil to accept the common spellings.
  ///   - zone: nil to use the time zone in the text, or else UTC.
  static func parse(_ text: String, format: String?, zone: TimeZone?) throws(EngineError) -> Int64 {
    var reader = DateReader(text)
    var parts = Parts()
    if let format { try reader.read(format, &parts) } else { try reader.read(&parts) }
    guard reader.scanner.isAtEnd else {
      throw reader.parseError("\(reader.offset): Trailing data '\(reader.rest)'")
    }
    if parts.zone != nil, let zone, zone != .utc {
      throw reader.parseError(
        "you cannot pass in a date/time string with time zone information together with a timezone"
          + " argument")
    }
    if parts.isoYear != nil, parts.month ?? parts.day ?? parts.year != nil {
      throw reader.parseError("mixing of ISO dates with natural dates is not allowed")
    }
    guard let time = parts.time else {
      throw reader.parseError("an incomplete date/time string has been found")
    }
    return (parts.zone ?? zone ?? .utc).universal(milliseconds: time.local)
  }

  var rest: String { scanner.restText }

  /// The date components parsed so far.
  struct Parts {
    var year: Int?
    var month: Int?
    var day: Int?
    /// The day of the year. As in MongoDB, January 1 is day 0, although `$dateToString` writes 1.
    var dayOfYear: Int?
    var isoYear: Int?
    var isoWeek: Int?
    var isoDay = 1
    var milliseconds = 0
    var zone: TimeZone?
    /// The named weekday, where 0 is Sunday. A date that falls on another day advances to this
    /// weekday.
    var weekday: Int?

    var time: LocalTime? {
      if let isoYear {
        let start = Calendar.isoYearStart(isoYear) - Calendar.unixEpochDay
        let day = start + ((isoWeek ?? 1) - 1) * 7 + isoDay - 1
        return LocalTime(date: CivilDate(daysSince1970: day), milliseconds: milliseconds)
      }
      guard let year else { return nil }
      if let dayOfYear {
        let first = CivilDate(year: year, month: 1, day: 1).daysSince1970
        return LocalTime(
          date: CivilDate(daysSince1970: first + dayOfYear), milliseconds: milliseconds)
      }
      guard let month, let day else { return nil }
      let date = CivilDate(year: year, month: month, day: day)
      guard date.isValid else { return nil }
      let time = LocalTime(date: date, milliseconds: milliseconds)
      let days = weekday.map { ($0 + 8 - time.dayOfWeek) % 7 } ?? 0
      return LocalTime(time.local + Int64(days) * Calendar.millisecondsPerDay)
    }
  }

  mutating func number(_ countMax: Int, min countMin: Int = 1) -> Int? {
    scanner.number(digits: countMin...countMax)
  }

  private mutating func skip(_ sign: UInt8) -> Bool { scanner.skip(Unicode.Scalar(sign)) }

  mutating func monthName() -> Int? {
    let word = String(decoding: scanner.rest.prefix(while: ASCII.isLetter), as: UTF8.self)
      .lowercased()
    let found = Calendar.monthNames.firstIndex { name in
      word.count >= 3 && (name.lowercased() == word || name.lowercased().prefix(3) == word)
        || word == "sept" && name == "September"
    }
    if found != nil { scanner.advance(by: word.count) }
    return found.map { $0 + 1 }
  }

  /// Time zone abbreviations and their offsets, in minutes east of UTC.
  private static let abbreviations: [String: Int] = [
    "z": 0, "utc": 0, "gmt": 0, "wet": 0, "west": 60, "bst": 60, "cet": 60, "met": 60, "cest": 120,
    "eet": 120, "eest": 180, "msk": 180, "wat": 60, "cat": 120, "sast": 120, "eat": 180, "pkt": 300,
    "wib": 420, "hkt": 480, "awst": 480, "jst": 540, "acst": 570, "aest": 600, "aedt": 660,
    "nzst": 720, "nzdt": 780, "nst": -210, "ast": -240, "adt": -180, "est": -300, "edt": -240,
    "cst": -360, "cdt": -300, "mst": -420, "mdt": -360, "pst": -480, "pdt": -420, "akst": -540,
    "akdt": -480, "hst": -600,
  ]

  /// Parses a time zone, such as `+05:30`, `-8`, `GMT+2`, `EST` or `Europe/Paris`.
  mutating func readZone() throws(EngineError) -> TimeZone? {
    let start = offset
    if "+-".utf8.contains(scanner.peek(3)) { _ = scanner.skip(text: "GMT") }
    if scanner.isAtSign {
      let sign = scanner.sign()
      let hours = number(scanner.digitCount == 3 ? 1 : 2)
      _ = scanner.skip(":")
      if let hours { return .fixed(secondsEast: sign * (hours * 60 + (number(2) ?? 0)) * 60) }
    }
    let name = scanner.read { ASCII.isLetter($0) || "/_".utf8.contains($0) }
    let word = String(decoding: name, as: UTF8.self)
    if let minutes = Self.abbreviations[word.lowercased()] {
      return .fixed(secondsEast: minutes * 60)
    }
    if word.contains("/"), let zone = TimeZone(region: word) { return zone }
    throw parseError("\(start): The timezone could not be found in the database '\(word)'")
  }

  // MARK: - Formats

  private mutating func read(_ format: String, _ parts: inout Parts) throws(EngineError) {
    var letters = Array(format.utf8)[...]
    while let byte = letters.popFirst() {
      guard byte == UInt8(ascii: "%"), let letter = letters.popFirst() else {
        guard skip(byte) else { throw parseError("\(offset): Format literal not found '\(rest)'") }
        continue
      }
      guard try read(letter, &parts) else {
        throw parseError("\(offset): A part of the date could not be found '\(rest)'")
      }
    }
  }

  private mutating func read(_ letter: UInt8, _ parts: inout Parts) throws(EngineError) -> Bool {
    func keep(_ value: Int?, _ range: ClosedRange<Int>, _ store: (Int) -> Void) -> Bool {
      guard let value, range.contains(value) else { return false }
      store(value)
      return true
    }
    switch Unicode.Scalar(letter) {
    case "Y": return keep(number(4), 0...9999) { parts.year = $0 }
    case "m": return keep(number(2), 1...12) { parts.month = $0 }
    case "d": return keep(number(2), 1...31) { parts.day = $0 }
    case "H": return keep(number(2), 0...23) { parts.milliseconds += $0 * 3_600_000 }
    case "M": return keep(number(2, min: 2), 0...59) { parts.milliseconds += $0 * 60_000 }
    case "S": return keep(number(2, min: 2), 0...59) { parts.milliseconds += $0 * 1000 }
    case "L":
      return keep(scanner.fraction(digits: 1...3), 0...999_000_000) {
        parts.milliseconds += $0 / 1_000_000
      }
    case "j": return keep(number(3), 0...999) { parts.dayOfYear = $0 }
    case "G": return keep(number(4), 0...9999) { parts.isoYear = $0 }
    case "V": return keep(number(2), 1...53) { parts.isoWeek = $0 }
    case "u": return keep(number(1), 1...7) { parts.isoDay = $0 }
    case "b", "B": return keep(monthName(), 1...12) { parts.month = $0 }
    case "z":
      parts.zone = try readZone()
      return true
    case "Z":
      let sign = scanner.sign()
      guard let minutes = number(4) else { return false }
      let hours = "\(100 + minutes / 60)".suffix(2) + ":" + "\(100 + minutes % 60)".suffix(2)
      parts.zone = try TimeZone((sign < 0 ? "-" : "+") + hours)
      return true
    default: return skip(letter)
    }
  }
}
