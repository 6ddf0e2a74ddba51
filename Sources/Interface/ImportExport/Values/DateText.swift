import Core
import DateTime

/// Dates and times as people and programs write them.
///
///     2024-12-31   31.12.2024   12/31/2024   31 Dec 2024   Dec 31, 2024
///     …T10:30:00Z  … 10:30      … 10:30 PM   … 10:30:00.5 +01:00
enum DateText {
  enum Kind { case date, time, timestamp, instant }

  /// Reads a text and appends it in the form of ISO 8601, with a blank between date and time.
  /// - Returns: nil if it is none; then what was appended means nothing.
  static func kind(_ text: ArraySlice<UInt8>, _ order: DateOrder, into output: inout [UInt8])
    -> Kind?
  {
    var scanner = Scanner(rest: text)
    let second = text.dropFirst().first
    let isTime = second == UInt8(ascii: ":") || text.dropFirst(2).first == UInt8(ascii: ":")
    if isTime {
      guard scanner.readTime(into: &output), scanner.rest.isEmpty else { return nil }
      return .time
    }
    guard let date = scanner.readDate(order) else { return nil }
    ASCII.append(date.year, digits: 4, to: &output)
    output.append(UInt8(ascii: "-"))
    ASCII.append(date.month, digits: 2, to: &output)
    output.append(UInt8(ascii: "-"))
    ASCII.append(date.day, digits: 2, to: &output)
    guard !scanner.rest.isEmpty else { return .date }
    if scanner.skip(",") { scanner.skipBlank() } else if !scanner.skip("T") { scanner.skipBlank() }
    output.append(0x20)
    guard scanner.readTime(into: &output) else { return nil }
    if scanner.rest.isEmpty { return .timestamp }
    return scanner.readOffset(into: &output) && scanner.rest.isEmpty ? .instant : nil
  }

  /// Whether the first three letters are a month's.
  static func startsWithMonth(_ text: ArraySlice<UInt8>) -> Bool {
    guard text.count >= 3, text[text.startIndex] >= 65 else { return false }
    return monthCodes.contains(code(of: text))
  }

  /// Three letters as a number, small or capital.
  private static func code(of text: ArraySlice<UInt8>) -> UInt32 {
    text.prefix(3).reduce(0) { $0 << 8 | UInt32($1 | 0x20) }
  }

  private static let monthCodes = months.map { code(of: ArraySlice($0.utf8)) }

  private static let months = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
  ]
  private static let monthNames = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september",
    "october", "november", "december",
  ]

  private struct Scanner {
    var rest: ArraySlice<UInt8>

    mutating func skip(_ character: Unicode.Scalar) -> Bool {
      guard rest.first == UInt8(ascii: character) else { return false }
      rest = rest.dropFirst()
      return true
    }

    mutating func skipBlank() { _ = skip(" ") }

    mutating func readNumber(_ countMax: Int) -> (value: Int, count: Int)? {
      let digits = rest.prefix { $0 &- 48 < 10 }
      guard !digits.isEmpty, digits.count <= countMax else { return nil }
      rest = rest.dropFirst(digits.count)
      return (digits.reduce(0) { $0 * 10 + Int($1 - 48) }, digits.count)
    }

    // Dates.

    mutating func readDate(_ order: DateOrder) -> CivilDate? {
      if let month = readMonth() {
        skipBlank()
        guard let day = readNumber(2) else { return nil }
        _ = skip(",")
        skipBlank()
        guard let year = readNumber(4), year.count == 4 else { return nil }
        return valid(CivilDate(year: year.value, month: month, day: day.value))
      }
      guard let first = readNumber(4), let mark = rest.first else { return nil }
      let isBlank = mark == 0x20
      guard
        isBlank || mark == UInt8(ascii: "-") || mark == UInt8(ascii: "/")
          || mark == UInt8(ascii: ".")
      else { return nil }
      rest = rest.dropFirst()
      if first.count <= 2, mark == UInt8(ascii: ".") { skipBlank() }
      if let month = readMonth() {
        guard first.count <= 2, rest.first == mark || rest.first == 0x20 else { return nil }
        rest = rest.dropFirst()
        guard let year = readNumber(4), year.count == 4 || year.count == 2 else { return nil }
        return valid(CivilDate(year: full(year), month: month, day: first.value))
      }
      guard !isBlank, let second = readNumber(2), rest.first == mark else { return nil }
      rest = rest.dropFirst()
      guard let third = readNumber(4) else { return nil }
      return numeric(first, second, third, mark, order)
    }

    private func numeric(
      _ first: (value: Int, count: Int), _ second: (value: Int, count: Int),
      _ third: (value: Int, count: Int), _ mark: UInt8, _ order: DateOrder
    ) -> CivilDate? {
      if first.count == 4 {
        guard order == .yearFirst, third.count <= 2 else { return nil }
        return valid(CivilDate(year: first.value, month: second.value, day: third.value))
      }
      guard order != .yearFirst, first.count <= 2, third.count == 4 || third.count == 2 else {
        return nil
      }
      // 1.2.10 is a chapter or a version.
      let isPadded = first.count == 2 && second.count == 2
      if third.count == 2, mark != UInt8(ascii: "/"), !isPadded { return nil }
      if order == .dayFirst {
        return valid(CivilDate(year: full(third), month: second.value, day: first.value))
      }
      guard mark != UInt8(ascii: ".") else { return nil }
      return valid(CivilDate(year: full(third), month: first.value, day: second.value))
    }

    private func valid(_ day: CivilDate) -> CivilDate? { day.year > 0 && day.isValid ? day : nil }

    /// **Source:** POSIX, `strptime`, `%y`: 69 to 99 are of the last century.
    private func full(_ year: (value: Int, count: Int)) -> Int {
      year.count == 4 ? year.value : year.value + (year.value < 69 ? 2000 : 1900)
    }

    /// An English month, in full or by its first three letters.
    private mutating func readMonth() -> Int? {
      guard DateText.startsWithMonth(rest) else { return nil }
      let letters = rest.prefix { $0 | 0x20 >= 97 && $0 | 0x20 <= 122 }
      guard letters.count >= 3 else { return nil }
      let word = String(decoding: letters, as: UTF8.self).lowercased()
      guard
        let index = DateText.months.firstIndex(of: word)
          ?? DateText.monthNames.firstIndex(of: word)
      else {
        return nil
      }
      rest = rest.dropFirst(letters.count)
      if letters.count == 3 { _ = skip(".") }
      return index + 1
    }

    // Times.

    mutating func readTime(into output: inout [UInt8]) -> Bool {
      guard let hour = readNumber(2), skip(":"), let minute = readNumber(2), minute.count == 2,
        minute.value < 60
      else { return false }
      var second = 0
      var fraction: ArraySlice<UInt8> = []
      if skip(":") {
        guard let read = readNumber(2), read.count == 2, read.value < 60 else { return false }
        second = read.value
        if skip(".") || skip(",") {
          fraction = rest.prefix { $0 &- 48 < 10 }
          guard !fraction.isEmpty, fraction.count <= 9 else { return false }
          rest = rest.dropFirst(fraction.count)
        }
      }
      guard let hours = readHalf(of: hour.value), hours < 24 else { return false }
      ASCII.append(hours, digits: 2, to: &output)
      output.append(UInt8(ascii: ":"))
      ASCII.append(minute.value, digits: 2, to: &output)
      output.append(UInt8(ascii: ":"))
      ASCII.append(second, digits: 2, to: &output)
      fraction = fraction.prefix(6)
      while fraction.last == 48 { fraction = fraction.dropLast() }
      guard !fraction.isEmpty else { return true }
      output.append(UInt8(ascii: "."))
      output.append(contentsOf: fraction)
      return true
    }

    /// The hour of the day, by the AM or PM that may follow.
    private mutating func readHalf(of hour: Int) -> Int? {
      let word = rest.drop { $0 == 0x20 }.prefix(2).map { $0 | 0x20 }
      let isMorning = word.elementsEqual("am".utf8)
      guard isMorning || word.elementsEqual("pm".utf8) else { return hour }
      rest = rest.drop { $0 == 0x20 }.dropFirst(2)
      guard (1...12).contains(hour) else { return nil }
      return hour % 12 + (isMorning ? 0 : 12)
    }

    /// `Z`, `+01`, `+0100`, `-05:30`, ` UTC`.
    mutating func readOffset(into output: inout [UInt8]) -> Bool {
      skipBlank()
      if rest.elementsEqual("Z".utf8) || rest.elementsEqual("UTC".utf8)
        || rest.elementsEqual("GMT".utf8)
      {
        rest = []
        output.append(contentsOf: "+00:00".utf8)
        return true
      }
      guard let sign = rest.first, sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-") else {
        return false
      }
      rest = rest.dropFirst()
      let digits = rest.filter { $0 != UInt8(ascii: ":") }
      guard digits.count == 2 || digits.count == 4, digits.allSatisfy({ $0 &- 48 < 10 }),
        // Databases take less than 16 hours and less than 60 minutes.
        digits.prefix(2).lexicographicallyPrecedes("16".utf8),
        digits.dropFirst(2).allSatisfy({ _ in digits[2] < 54 })
      else { return false }
      rest = []
      output.append(sign)
      output.append(contentsOf: digits.prefix(2))
      output.append(UInt8(ascii: ":"))
      output.append(contentsOf: digits.count == 4 ? digits.suffix(2) : [48, 48])
      return true
    }
  }
}
