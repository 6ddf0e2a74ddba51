import Core
import DateTime

/// Moments as scripts write and read them. The only time zone is UTC, so that answers repeat.
public enum DateText {
  /// Moments further from 1970 are no dates.
  static let millisecondsMax = 8.64e15

  /// The parts of a moment.
  struct Parts {
    var year = 1970
    /// From 0.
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

  /// The moment of some parts, each of which may be out of its range.
  static func time(_ parts: [Double]) -> Double {
    guard parts.allSatisfy({ $0.isFinite && $0.magnitude < 1e15 }) else { return .nan }
    func part(_ index: Int, _ missing: Double) -> Double {
      index < parts.count ? parts[index].rounded(.towardZero) : missing
    }
    var year = part(0, 1970)
    if year >= 0, year < 100 { year += 1900 }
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

  /// `2024-01-15T10:30:00.000Z`
  public static func iso(_ time: Double) -> String {
    let parts = Parts(time)
    let year =
      (0...9999).contains(parts.year)
      ? padded(parts.year, 4) : (parts.year < 0 ? "-" : "+") + padded(abs(parts.year), 6)
    return "\(year)-\(padded(parts.month + 1))-\(padded(parts.day))T\(clock(parts))."
      + "\(padded(parts.millisecond, 3))Z"
  }

  static func padded(_ number: Int, _ count: Int = 2) -> String {
    let digits = String(number)
    return String(repeating: "0", count: max(0, count - digits.count)) + digits
  }

  private static func clock(_ parts: Parts) -> String {
    "\(padded(parts.hour)):\(padded(parts.minute)):\(padded(parts.second))"
  }

  static let months = Calendar.monthNames.map { String($0.prefix(3)) }
  static let weekdays = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"]

  /// `Mon Jan 15 2024`
  static func day(_ time: Double) -> String {
    let parts = Parts(time)
    return "\(weekdays[parts.weekday]) \(months[parts.month]) \(padded(parts.day)) "
      + padded(parts.year, 4)
  }

  /// `10:30:00 GMT+0000 (Coordinated Universal Time)`
  static func timeOfDay(_ time: Double) -> String {
    "\(clock(Parts(time))) GMT+0000 (Coordinated Universal Time)"
  }

  /// `Mon, 15 Jan 2024 10:30:00 GMT`
  static func utc(_ time: Double) -> String {
    let parts = Parts(time)
    return "\(weekdays[parts.weekday]), \(padded(parts.day)) \(months[parts.month]) "
      + "\(padded(parts.year, 4)) \(clock(parts)) GMT"
  }

  /// As people in the USA write it: `1/15/2024`, `10:30:00 AM`.
  static func locale(_ time: Double, hasDate: Bool, hasTime: Bool) -> String {
    let parts = Parts(time)
    var pieces: [String] = []
    if hasDate { pieces.append("\(parts.month + 1)/\(parts.day)/\(parts.year)") }
    if hasTime {
      let hour = parts.hour % 12 == 0 ? 12 : parts.hour % 12
      pieces.append(
        "\(hour):\(padded(parts.minute)):\(padded(parts.second)) \(parts.hour < 12 ? "AM" : "PM")")
    }
    return pieces.joined(separator: ", ")
  }

  // Reading.

  /// What a text says; NaN if it is no date. Forms with `-` are ISO's; others are read by their
  /// words and numbers: `Jan 15, 2024 10:30`, `1/15/2024`.
  public static func time(of text: String) -> Double {
    isoTime(Array(text.utf8)) ?? looseTime(text) ?? .nan
  }

  private static func isoTime(_ text: [UInt8]) -> Double? {
    var scanner = ByteScanner(text)
    var numbers: [Double] = []
    func number(_ count: Int) -> Double? {
      var value = 0.0
      for _ in 0..<count {
        guard ASCII.isDigit(scanner.peek()) else { return nil }
        value = value * 10 + Double(scanner.peek() - 0x30)
        scanner.advance()
      }
      return value
    }
    func skip(_ sign: Unicode.Scalar) -> Bool {
      guard scanner.peek() == UInt8(ascii: sign), !scanner.isAtEnd else { return false }
      scanner.advance()
      return true
    }
    let isExtended = scanner.peek() == UInt8(ascii: "+") || scanner.peek() == UInt8(ascii: "-")
    let isNegative = skip("-")
    if isExtended, !isNegative { _ = skip("+") }
    guard let year = number(isExtended ? 6 : 4) else { return nil }
    numbers = [isNegative ? -year : year, 0, 1]
    if skip("-") {
      guard let month = number(2), (1...12).contains(month) else { return nil }
      numbers[1] = month - 1
      if skip("-") {
        guard let day = number(2), (1...31).contains(day) else { return nil }
        numbers[2] = day
      }
    }
    if scanner.isAtEnd { return exact(numbers) }
    guard skip("T") || skip("t") || skip(" "), let hour = number(2), skip(":"),
      let minute = number(2), hour <= 24, minute < 60
    else { return nil }
    numbers += [hour, minute]
    if skip(":") {
      guard let second = number(2), second < 60 else { return nil }
      numbers.append(second)
      if skip(".") || skip(",") {
        var scale = 100.0
        var milliseconds = 0.0
        while let digit = number(1) {
          milliseconds += digit * scale
          scale /= 10
        }
        numbers.append(milliseconds.rounded(.down))
      }
    }
    guard let offset = zone(&scanner) else { return nil }
    return exact(numbers) - offset
  }

  /// Years below 100 stand for themselves in ISO's forms.
  private static func exact(_ numbers: [Double]) -> Double {
    guard numbers[0] >= 0, numbers[0] < 100 else { return time(numbers) }
    var later = numbers
    later[0] += 400
    return time(later) - 146_097 * 86_400_000
  }

  /// Milliseconds east of Greenwich: `Z`, `+01:00`, or nothing.
  private static func zone(_ scanner: inout ByteScanner) -> Double? {
    while scanner.peek() == 0x20 { scanner.advance() }
    if scanner.isAtEnd { return 0 }
    let sign = scanner.peek()
    scanner.advance()
    if sign | 0x20 == UInt8(ascii: "z") { return scanner.isAtEnd ? 0 : nil }
    guard sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-") else { return nil }
    let digits = scanner.bytes[scanner.offset...].filter { $0 != UInt8(ascii: ":") }
    guard digits.count == 4 || digits.count == 2, digits.allSatisfy(ASCII.isDigit),
      let value = Int(String(decoding: digits, as: UTF8.self))
    else { return nil }
    let minutes = digits.count == 2 ? value * 60 : value / 100 * 60 + value % 100
    return Double(minutes * 60_000) * (sign == UInt8(ascii: "-") ? -1 : 1)
  }

  private static func looseTime(_ text: String) -> Double? {
    var parts: [Double?] = [nil, nil, nil, 0, 0, 0, 0]
    var numbers: [Double] = []
    var offset = 0.0
    for word in text.split(whereSeparator: { $0 == " " || $0 == "," }) {
      let lower = word.lowercased()
      if word.contains(":") {
        let clock = word.split(separator: ":").map { Double($0) }
        for (index, number) in clock.enumerated() where index < 3 { parts[3 + index] = number }
      } else if lower == "pm" || lower == "am" {
        let hour = parts[3] ?? 0
        parts[3] = hour.truncatingRemainder(dividingBy: 12) + (lower == "pm" ? 12 : 0)
      } else if let month = months.firstIndex(where: { lower.hasPrefix($0.lowercased()) }) {
        parts[1] = Double(month)
      } else if lower.hasPrefix("gmt") || lower.hasPrefix("utc") || lower.hasPrefix("+")
        || lower == "z" || lower.hasPrefix("(")
      {
        var scanner = ByteScanner(Array(lower.drop { $0.isLetter }.utf8))
        offset = zone(&scanner) ?? 0
      } else if word.contains("/") {
        let date = word.split(separator: "/").compactMap { Double($0) }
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
    parts[0] = year
    let known = parts.map { $0 ?? 1 }
    guard (0...11).contains(known[1]), (1...31).contains(known[2]) else { return nil }
    return time(known) - offset
  }
}
