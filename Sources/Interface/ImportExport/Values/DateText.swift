import DateTime
import EngineAPI

/// Parses dates and times in common human and machine formats.
///
///     2024-12-31   31.12.2024   12/31/2024   31 Dec 2024   Dec 31, 2024
///     …T10:30:00Z  … 10:30      … 10:30 PM   … 10:30:00.5 +01:00
enum DateText {
  enum Kind { case date, time, timestamp, instant }

  /// **Source:** POSIX, `strptime`, `%y`: the years 69 to 99 are in the 20th century.
  static let usualFirstYear = 1969

  /// Parses a date or time and appends it in ISO 8601 format, with a space between date and time.
  /// - Returns: nil if the text is not a date or time; the appended bytes are then invalid.
  /// - Parameter firstYear: the earliest year that two digits can mean.
  static func kind(
    _ text: ArraySlice<UInt8>, _ order: DateOrder, firstYear: Int = usualFirstYear,
    into output: inout [UInt8]
  ) -> Kind? {
    var scanner = DateScanner(text)
    if scanner.peek(1) == UInt8(ascii: ":") || scanner.peek(2) == UInt8(ascii: ":") {
      guard scanner.readTime(into: &output), scanner.isAtEnd else { return nil }
      return .time
    }
    guard let date = scanner.readDate(order, firstYear) else { return nil }
    ASCII.append(date.year, digits: 4, to: &output)
    output.append(UInt8(ascii: "-"))
    ASCII.append(date.month, digits: 2, to: &output)
    output.append(UInt8(ascii: "-"))
    ASCII.append(date.day, digits: 2, to: &output)
    guard !scanner.isAtEnd else { return .date }
    if scanner.skip(",") { scanner.skipBlank() } else if !scanner.skip("T") { scanner.skipBlank() }
    output.append(0x20)
    guard scanner.readTime(into: &output) else { return nil }
    if scanner.isAtEnd { return .timestamp }
    return scanner.readOffset(into: &output) && scanner.isAtEnd ? .instant : nil
  }

  /// The year of a valid date, if it comes last and has two digits.
  static func twoDigitYear(in date: UnsafeBufferPointer<UInt8>) -> Int? {
    var rest = date[...]
    for field in 0..<3 {
      let isNumber = rest.first.map(ASCII.isDigit) ?? false
      let text = rest.prefix(while: isNumber ? ASCII.isDigit : ASCII.isLetter)
      if field == 0, text.count > 2 { return nil }
      if field == 2, isNumber, text.count == 2 { return text.reduce(0) { $0 * 10 + Int($1 & 15) } }
      rest = rest.dropFirst(text.count).drop { !ASCII.isWord($0) }
    }
    return nil
  }

  /// Whether the text starts with the first three letters of an English month name.
  static func startsWithMonth(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
    guard text.count >= 3, text[0] >= 65 else { return false }
    return monthCodes.contains(code(text[0], text[1], text[2]))
  }

  /// Packs three letters into an integer, ignoring case.
  private static func code(_ first: UInt8, _ second: UInt8, _ third: UInt8) -> UInt32 {
    UInt32(first) << 16 | UInt32(second) << 8 | UInt32(third) | 0x20_2020
  }

  private static let monthCodes = months.map { Array($0.utf8) }.map { code($0[0], $0[1], $0[2]) }

  fileprivate static let months = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
  ]
  fileprivate static let monthNames = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september",
    "october", "november", "december",
  ]
}

extension DateScanner {
  fileprivate mutating func skipBlank() { _ = skip(" ") }

  private mutating func readNumber(_ countMax: Int) -> (value: Int, count: Int)? {
    let start = offset
    guard let value = number(digits: 1...countMax), !isAtDigit else { return nil }
    return (value, offset - start)
  }

  // MARK: - Dates

  fileprivate mutating func readDate(_ order: DateOrder, _ firstYear: Int) -> CivilDate? {
    if let month = readMonth() {
      skipBlank()
      guard let day = readNumber(2) else { return nil }
      _ = skip(",")
      skipBlank()
      guard let year = readNumber(4), year.count == 4 else { return nil }
      return valid(CivilDate(year: year.value, month: month, day: day.value))
    }
    guard let first = readNumber(4) else { return nil }
    let mark = peek()
    let isBlank = mark == 0x20
    guard
      isBlank || mark == UInt8(ascii: "-") || mark == UInt8(ascii: "/")
        || mark == UInt8(ascii: ".")
    else { return nil }
    advance()
    if first.count <= 2, mark == UInt8(ascii: ".") { skipBlank() }
    if let month = readMonth() {
      guard first.count <= 2, peek() == mark || peek() == 0x20 else { return nil }
      advance()
      guard let year = readNumber(4), year.count == 4 || year.count == 2 else { return nil }
      return valid(CivilDate(year: fullYear(year, firstYear), month: month, day: first.value))
    }
    guard !isBlank, let second = readNumber(2), peek() == mark else { return nil }
    advance()
    guard let third = readNumber(4) else { return nil }
    return numeric(first, second, third, mark, order, firstYear)
  }

  private func numeric(
    _ first: (value: Int, count: Int), _ second: (value: Int, count: Int),
    _ third: (value: Int, count: Int), _ mark: UInt8, _ order: DateOrder, _ firstYear: Int
  ) -> CivilDate? {
    if first.count == 4 {
      guard order == .yearFirst, third.count <= 2 else { return nil }
      return valid(CivilDate(year: first.value, month: second.value, day: third.value))
    }
    guard order != .yearFirst, first.count <= 2, third.count == 4 || third.count == 2 else {
      return nil
    }
    // Reject text such as 1.2.10, which is a section or version number.
    let isPadded = first.count == 2 && second.count == 2
    if third.count == 2, mark != UInt8(ascii: "/"), !isPadded { return nil }
    if order == .dayFirst {
      return valid(
        CivilDate(year: fullYear(third, firstYear), month: second.value, day: first.value))
    }
    guard mark != UInt8(ascii: ".") else { return nil }
    return valid(CivilDate(year: fullYear(third, firstYear), month: first.value, day: second.value))
  }

  private func valid(_ day: CivilDate) -> CivilDate? { day.year > 0 && day.isValid ? day : nil }

  private func fullYear(_ year: (value: Int, count: Int), _ firstYear: Int) -> Int {
    year.count == 4 ? year.value : firstYear + (year.value + 100 - firstYear % 100) % 100
  }

  /// Parses an English month name, in full or abbreviated to three letters.
  private mutating func readMonth() -> Int? {
    guard !isAtDigit, rest.withUnsafeBufferPointer(DateText.startsWithMonth) else { return nil }
    let letters = rest.prefix { $0 | 0x20 >= 97 && $0 | 0x20 <= 122 }
    guard letters.count >= 3 else { return nil }
    let word = String(decoding: letters, as: UTF8.self).lowercased()
    guard
      let index = DateText.months.firstIndex(of: word)
        ?? DateText.monthNames.firstIndex(of: word)
    else {
      return nil
    }
    advance(by: letters.count)
    if letters.count == 3 { _ = skip(".") }
    return index + 1
  }

  // MARK: - Times

  fileprivate mutating func readTime(into output: inout [UInt8]) -> Bool {
    guard var time = ISO8601([.singleDigitHour, .decimalComma]).time(&self)?.resolved() else {
      return false
    }
    var ahead = self
    while ahead.skip(" ") {}
    if let start = ahead.halfDayStart() {
      guard (1...12).contains(time.hour) else { return false }
      time.hour = time.hour % 12 + start
      self = ahead
    }
    ASCII.append(time.hour, digits: 2, to: &output)
    output.append(UInt8(ascii: ":"))
    ASCII.append(time.minute, digits: 2, to: &output)
    output.append(UInt8(ascii: ":"))
    ASCII.append(time.second, digits: 2, to: &output)
    guard time.nanosecond >= 1000 else { return true }
    output.append(UInt8(ascii: "."))
    ASCII.append(time.nanosecond / 1000, digits: 6, to: &output)
    while output.last == UInt8(ascii: "0") { output.removeLast() }
    return true
  }

  /// Parses a UTC offset: `Z`, `+01`, `+0100`, `-05:30`, ` UTC`.
  fileprivate mutating func readOffset(into output: inout [UInt8]) -> Bool {
    skipBlank()
    output.append(UInt8(ascii: isAt("-") ? "-" : "+"))
    let isUTC = !isAtSign && (skip("Z") || skip(text: "UTC") || skip(text: "GMT"))
    // Databases accept offsets of less than 16 hours.
    guard let east = isUTC ? 0 : utcOffset(hourMax: 15) else { return false }
    ASCII.append(abs(east) / 3600, digits: 2, to: &output)
    output.append(UInt8(ascii: ":"))
    ASCII.append(abs(east) / 60 % 60, digits: 2, to: &output)
    return true
  }
}
