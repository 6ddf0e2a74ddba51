import DateTime
import EngineAPI

/// Writes moments by a format: `%Y-%m-%d`.
///
/// **Source:** MongoDB 7.0 manual, "Format Specifiers" of `$dateToString`.
enum DateFormat {
  static func check(_ format: String) throws(EngineError) {
    var bytes = Array(format.utf8)[...]
    while let byte = bytes.popFirst() {
      guard byte == UInt8(ascii: "%") else { continue }
      guard let letter = bytes.popFirst() else {
        throw .server(18535, "Unmatched '%' at end of format string")
      }
      guard "dGHjLmMSuUVwYzZ%bB".utf8.contains(letter) else {
        throw .server(
          18536, "Invalid format character '%\(Unicode.Scalar(letter))' in format string")
      }
    }
  }

  static func text(_ moment: Int64, _ format: String, _ zone: TimeZone) throws(EngineError)
    -> String
  {
    let time = LocalTime(zone.local(milliseconds: moment))
    guard (0...9999).contains(time.date.year) else {
      throw .server(
        18537, "$dateToString is only defined on year 0-9999, tried to use year \(time.date.year)")
    }
    let minutes = zone.secondsEast(atMilliseconds: moment) / 60
    var output: [UInt8] = []
    var bytes = Array(format.utf8)[...]
    while let byte = bytes.popFirst() {
      guard byte == UInt8(ascii: "%"), let letter = bytes.popFirst() else {
        output.append(byte)
        continue
      }
      append(letter, time, minutesEast: minutes, to: &output)
    }
    return String(decoding: output, as: UTF8.self)
  }

  private static func append(
    _ letter: UInt8, _ time: LocalTime, minutesEast minutes: Int, to output: inout [UInt8]
  ) {
    func put(_ number: Int, _ digits: Int) { ASCII.append(number, digits: digits, to: &output) }
    switch Unicode.Scalar(letter) {
    case "d": put(time.date.day, 2)
    case "G": put(time.isoWeek.year, 4)
    case "H": put(time.hour, 2)
    case "j": put(time.dayOfYear, 3)
    case "L": put(time.millisecond, 3)
    case "m": put(time.date.month, 2)
    case "M": put(time.minute, 2)
    case "S": put(time.second, 2)
    case "u": put(time.isoDayOfWeek, 1)
    case "U": put(time.week, 2)
    case "V": put(time.isoWeek.week, 2)
    case "w": put(time.dayOfWeek, 1)
    case "Y": put(time.date.year, 4)
    case "b": output.append(contentsOf: Calendar.monthNames[time.date.month - 1].utf8.prefix(3))
    case "B": output.append(contentsOf: Calendar.monthNames[time.date.month - 1].utf8)
    case "z":
      output.append(UInt8(ascii: minutes < 0 ? "-" : "+"))
      put(abs(minutes) / 60, 2)
      put(abs(minutes) % 60, 2)
    case "Z": output.append(contentsOf: String(minutes).utf8)
    default: output.append(letter)
    }
  }
}

/// Reads moments: by a format, or in the forms that people write.
struct DateReader {
  private let text: String
  private var scanner: DateScanner
  private var place: Int { scanner.offset }

  private init(_ text: String) {
    self.text = text
    scanner = DateScanner(text)
  }

  private func fault(_ reason: String) -> EngineError {
    .server(.conversionFailure, "Error parsing date string '\(text)'; \(reason)")
  }

  /// - Parameters:
  ///   - format: nil for the usual forms.
  ///   - zone: nil for what the text says, or UTC.
  static func moment(_ text: String, format: String?, zone: TimeZone?) throws(EngineError) -> Int64
  {
    var reader = DateReader(text)
    var parts = Parts()
    if let format { try reader.read(format, &parts) } else { try reader.read(&parts) }
    guard reader.scanner.isAtEnd else {
      throw reader.fault("\(reader.place): Trailing data '\(reader.rest)'")
    }
    if parts.zone != nil, zone != nil {
      throw reader.fault(
        "you cannot pass in a date/time string with time zone information together with a timezone"
          + " argument")
    }
    if parts.isoYear != nil, parts.month ?? parts.day ?? parts.year != nil {
      throw reader.fault("mixing of ISO dates with natural dates is not allowed")
    }
    guard let time = parts.time else {
      throw reader.fault("an incomplete date/time string has been found")
    }
    return (parts.zone ?? zone ?? .utc).universal(milliseconds: time.local)
  }

  private var rest: String { scanner.restText }

  /// What has been read so far.
  private struct Parts {
    var year: Int?
    var month: Int?
    var day: Int?
    var dayOfYear: Int?
    var isoYear: Int?
    var isoWeek: Int?
    var isoDay = 1
    var milliseconds = 0
    var zone: TimeZone?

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
          date: CivilDate(daysSince1970: first + dayOfYear - 1), milliseconds: milliseconds)
      }
      guard let month, let day else { return nil }
      let date = CivilDate(year: year, month: month, day: day)
      return date.isValid ? LocalTime(date: date, milliseconds: milliseconds) : nil
    }
  }

  private mutating func number(_ countMax: Int, min countMin: Int = 1) -> Int? {
    scanner.number(digits: countMin...countMax)
  }

  private mutating func skip(_ sign: UInt8) -> Bool { scanner.skip(Unicode.Scalar(sign)) }

  private mutating func monthName() -> Int? {
    let word = String(decoding: scanner.rest.prefix(while: ASCII.isLetter), as: UTF8.self)
      .lowercased()
    let found = Calendar.monthNames.firstIndex { name in
      word.count >= 3 && (name.lowercased() == word || name.lowercased().prefix(3) == word)
    }
    if found != nil { scanner.advance(by: word.count) }
    return found.map { $0 + 1 }
  }

  private mutating func readZone() throws(EngineError) -> TimeZone? {
    let start = place
    let word = String(decoding: scanner.read { !ASCII.isSpace($0) }, as: UTF8.self)
    do throws(EngineError) { return try TimeZone(word == "z" ? "Z" : word) } catch {
      throw fault("\(start): The timezone could not be found in the database '\(word)'")
    }
  }

  // MARK: - Formats

  private mutating func read(_ format: String, _ parts: inout Parts) throws(EngineError) {
    var letters = Array(format.utf8)[...]
    while let byte = letters.popFirst() {
      guard byte == UInt8(ascii: "%"), let letter = letters.popFirst() else {
        guard skip(byte) else { throw fault("\(place): Format literal not found '\(rest)'") }
        continue
      }
      guard try read(letter, &parts) else {
        throw fault("\(place): A part of the date could not be found '\(rest)'")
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
    case "H": return keep(number(2), 0...24) { parts.milliseconds += $0 * 3_600_000 }
    case "M": return keep(number(2), 0...59) { parts.milliseconds += $0 * 60_000 }
    case "S": return keep(number(2), 0...60) { parts.milliseconds += $0 * 1000 }
    case "L":
      return keep(scanner.fraction(digits: 1...3), 0...999_000_000) {
        parts.milliseconds += $0 / 1_000_000
      }
    case "j": return keep(number(3), 1...999) { parts.dayOfYear = $0 }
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

  // MARK: - The usual forms

  private mutating func skipBlanks() {
    scanner.read { ASCII.isSpace($0) || $0 == UInt8(ascii: ",") }
  }

  /// `2017-02-08T12:10:40.787Z`, `2017-02-08 12:10`, `02/08/2017`, `February 08, 2017`,
  /// `8 Feb 2017`, `20170208`.
  private mutating func read(_ parts: inout Parts) throws(EngineError) {
    skipBlanks()
    let start = place
    if let month = monthName() {
      parts.month = month
      skipBlanks()
      parts.day = number(2)
      skipOrdinal()
      skipBlanks()
      parts.year = number(4, min: 4)
    } else if let first = number(8) {
      try readDate(first, digitCount: place - start, &parts)
    } else {
      throw fault("\(place): Unexpected character '\(rest)'")
    }
    let hasTime = scanner.skip("T") || scanner.skip("t")
    skipBlanks()
    if !scanner.isAtEnd, hasTime || scanner.isAtDigit { try readTime(&parts) }
    skipBlanks()
    if !scanner.isAtEnd { parts.zone = try readZone() }
  }

  private mutating func readDate(_ first: Int, digitCount: Int, _ parts: inout Parts)
    throws(EngineError)
  {
    if digitCount == 8 {
      (parts.year, parts.month, parts.day) = (first / 10_000, first / 100 % 100, first % 100)
    } else if digitCount == 4, scanner.skip("-") || scanner.skip("/") {
      parts.year = first
      parts.month = number(2)
      if scanner.skip("-") || scanner.skip("/") { parts.day = number(2) }
    } else if digitCount <= 2, scanner.skip("/") {
      parts.month = first
      parts.day = number(2)
      if scanner.skip("/") { parts.year = number(4, min: 4) }
    } else if digitCount <= 2 {
      _ = scanner.skip("-")
      skipBlanks()
      parts.day = first
      parts.month = monthName()
      _ = scanner.skip("-")
      skipBlanks()
      parts.year = number(4, min: 4)
    } else {
      throw fault("an incomplete date/time string has been found, with elements missing")
    }
  }

  /// `th` behind `4th`.
  private mutating func skipOrdinal() {
    let word = String(decoding: scanner.rest.prefix(2), as: UTF8.self).lowercased()
    if ["st", "nd", "rd", "th"].contains(word) { scanner.advance(by: 2) }
  }

  /// `12:10:40.787`, `11am`, `3:30 PM`.
  private mutating func readTime(_ parts: inout Parts) throws(EngineError) {
    let syntax = ISO8601([.singleDigits, .hourOnly, .hour24, .leapSecond])
    guard let time = syntax.time(&scanner) else { throw fault("\(place): Unexpected character") }
    parts.milliseconds = Int(time.resolved().nanosecondOfDay / 1_000_000)
    skipBlanks()
    guard let start = scanner.halfDayStart() else { return }
    let noon = 12 * 3_600_000
    if parts.milliseconds >= noon { parts.milliseconds -= noon }
    parts.milliseconds += start * 3_600_000
  }
}
