import DateTime
import EngineAPI

/// Date strings without a format: a date, a time, a weekday and a zone, in any order.
///
/// | Part | Spellings |
/// | --- | --- |
/// | Date | `2024-03-10`, `2024/03/10`, `20240310`, `2024-03`, `2024-W10-7`, `03/10/2024` |
/// | | `10.03.2024`, `10-03-2024`, `10 Mar 2024`, `March 10th, 2024`, `March 2024` |
/// | Time | `14:30`, `14:30:00.123`, `T143000`, `2:30 PM`, `noon` |
///
/// **Source:** PHP manual, "Supported Date and Time Formats"; MongoDB uses the same parser.
/// **Differs:** relative dates, such as `+1 day`, are rejected.
extension DateReader {
  mutating func read(_ parts: inout Parts) throws(EngineError) {
    var hasTime = false
    while true {
      scanner.read { ASCII.isSpace($0) || $0 == UInt8(ascii: ",") }
      if scanner.isAtEnd { return }
      let hasDate = parts.month != nil || parts.isoYear != nil
      let isMarked = (scanner.isAt("T") || scanner.isAt("t")) && ASCII.isDigit(scanner.peek(1))
      if isMarked { scanner.advance() }
      var isValid = true
      if !scanner.isAtDigit {
        isValid = try readWord(&parts, hasDate: hasDate)
      } else if hasDate, parts.year == nil, parts.isoYear == nil, scanner.digitCount == 4 {
        parts.year = number(4)
      } else if hasDate || isAtClock {
        isValid = !hasTime && readTime(&parts, isMarked: isMarked)
        hasTime = true
      } else {
        isValid = readDate(&parts)
      }
      guard isValid else { throw parseError("\(offset): Unexpected character") }
    }
  }

  private var isAtClock: Bool {
    scanner.digitCount <= 2 && scanner.peek(scanner.digitCount) == UInt8(ascii: ":")
  }

  private mutating func skip(oneOf separators: String) -> Bool {
    guard separators.utf8.contains(scanner.peek()) else { return false }
    scanner.advance()
    return true
  }

  private mutating func skipSeparators() { scanner.read { " .-/".utf8.contains($0) } }

  private mutating func readWord(_ parts: inout Parts, hasDate: Bool) throws(EngineError) -> Bool {
    if !hasDate, let month = monthName() {
      parts.month = month
      skipSeparators()
      parts.day = scanner.digitCount == 4 ? 1 : day()
      scanner.read { " ,.-".utf8.contains($0) }
      if !isAtClock { parts.year = year() }
      return true
    }
    let word = String(decoding: scanner.rest.prefix(while: ASCII.isLetter), as: UTF8.self)
      .lowercased()
    let names = Calendar.dayNames.map { $0.lowercased() }
    if let weekday = names.firstIndex(where: { $0 == word || $0.prefix(3) == word }) {
      parts.weekday = weekday
    } else if word == "noon" || word == "midnight" {
      parts.milliseconds = word == "noon" ? 12 * 3_600_000 : 0
    } else {
      guard parts.zone == nil else { return false }
      parts.zone = try readZone()
      return true
    }
    scanner.advance(by: word.utf8.count)
    return true
  }

  /// Parses a day of the month, such as `4` or `4th`.
  private mutating func day() -> Int? {
    let day = number(2)
    let suffix = String(decoding: scanner.rest.prefix(2), as: UTF8.self).lowercased()
    if ["st", "nd", "rd", "th"].contains(suffix) { scanner.advance(by: 2) }
    return day
  }

  /// Parses a year. One- and two-digit years map to 1970 through 2069.
  private mutating func year() -> Int? {
    let isShort = scanner.digitCount <= 2
    return number(4).map { isShort ? $0 + ($0 < 70 ? 2000 : 1900) : $0 }
  }

  private mutating func readDate(_ parts: inout Parts) -> Bool {
    switch scanner.digitCount {
    case 8, 14:
      (parts.year, parts.month, parts.day) = (number(4), number(2), number(2))
      return true
    case 4: return readYearFirst(&parts)
    case 1, 2: return readYearLast(&parts)
    default: return false
    }
  }

  private mutating func readYearFirst(_ parts: inout Parts) -> Bool {
    let year = number(4)
    let separator = Unicode.Scalar(scanner.peek())
    _ = skip(oneOf: "-/: ")
    if scanner.skip("W") {
      (parts.isoYear, parts.isoWeek) = (year, number(2, min: 2))
      _ = scanner.skip("-")
      parts.isoDay = number(1) ?? 1
      return (1...53).contains(parts.isoWeek ?? 0) && parts.isoDay <= 7
    }
    parts.year = year
    parts.month = monthName() ?? (separator == " " ? nil : number(2))
    parts.day = scanner.skip(separator) ? number(2) : separator == "/" ? nil : 1
    return parts.month != nil && !scanner.isAtDigit
  }

  private mutating func readYearLast(_ parts: inout Parts) -> Bool {
    let first = day()
    let separator = Unicode.Scalar(scanner.peek())
    skipSeparators()
    if let month = monthName() {
      skipSeparators()
      (parts.day, parts.month, parts.year) = (first, month, year())
      _ = scanner.skip(":")
      return true
    }
    guard let first, let second = number(2), scanner.skip(separator) else { return false }
    if separator == "/" {
      (parts.month, parts.day, parts.year) = (first, second, year())
    } else if separator == "-", scanner.digitCount <= 2 {
      (parts.year, parts.month, parts.day) = (first + (first < 70 ? 2000 : 1900), second, number(2))
    } else {
      (parts.day, parts.month, parts.year) = (first, second, number(4, min: 4))
    }
    return separator != " "
  }

  /// - Parameter isMarked: whether a `T` precedes the time, which may then be only an hour.
  private mutating func readTime(_ parts: inout Parts, isMarked: Bool) -> Bool {
    let isCompact = scanner.digitCount > 2
    guard var hour = number(2) else { return false }
    let minute = isCompact || skip(oneOf: ":.") ? number(2) : nil
    let second = minute != nil && (isCompact || skip(oneOf: ":.")) ? number(2) : nil
    var fraction = 0
    if second != nil, scanner.skip(".") {
      fraction = (scanner.fraction(digits: 1...9) ?? 0) / 1_000_000
      scanner.read(while: ASCII.isDigit)
    }
    scanner.read(while: ASCII.isSpace)
    if let start = scanner.halfDayStart() {
      guard (1...12).contains(hour) else { return false }
      hour = hour % 12 + start
    } else if minute == nil, !isMarked {
      return false
    }
    parts.milliseconds = ((hour * 60 + (minute ?? 0)) * 60 + (second ?? 0)) * 1000 + fraction
    return hour < 24 && minute ?? 0 < 60 && second ?? 0 < 60
  }
}
