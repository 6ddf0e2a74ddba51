import Core
import DateTime

/// An element of a pattern of letters: `yyyy`, `MM`, a mark.
enum DatePart: Equatable, Sendable {
  case field(letter: Unicode.Scalar, count: Int)
  case literal(String)
  /// What may be missing when reading: `[…]`.
  case optional([DatePart])

  /// The latest time of a year whose parts are filled in later.
  static let lastOfYear: WallTime = {
    var time = WallTime()
    (time.month, time.day, time.hour, time.minute, time.second) = (12, 31, 23, 59, 59)
    time.nanosecond = 999_999_999
    return time
  }()

  private static let letters = Set("yuYMLdDHhKkmsSnaEeXxZzVwG".unicodeScalars)

  /// - Returns: nil if a letter has no meaning.
  static func parts(of pattern: String) -> [DatePart]? {
    var scalars = Array(pattern.unicodeScalars)[...]
    let parts = parts(&scalars)
    return scalars.isEmpty ? parts : nil
  }

  private static func parts(_ scalars: inout ArraySlice<Unicode.Scalar>) -> [DatePart]? {
    var parts: [DatePart] = []
    while let letter = scalars.first, letter != "]" {
      scalars.removeFirst()
      switch letter {
      case "'":
        var text = ""
        while let next = scalars.first, next != "'" {
          text.unicodeScalars.append(next)
          scalars.removeFirst()
        }
        guard !scalars.isEmpty else { return nil }
        scalars.removeFirst()
        parts.append(.literal(text.isEmpty ? "'" : text))
      case "[":
        guard let inner = Self.parts(&scalars), scalars.first == "]" else { return nil }
        scalars.removeFirst()
        parts.append(.optional(inner))
      case "a"..."z", "A"..."Z":
        guard letters.contains(letter) else { return nil }
        var count = 1
        while scalars.first == letter {
          scalars.removeFirst()
          count += 1
        }
        guard count <= 9 else { return nil }
        parts.append(.field(letter: letter, count: count))
      default: parts.append(.literal(String(letter)))
      }
    }
    return parts
  }

  // Reading.

  private struct Reading {
    var reader: DigitReader
    var time: WallTime
    var zone: Zone
    var isAfternoon: Bool?
    var dayOfYear: Int?
    var hasDay = false
  }

  static func read(_ text: String, _ parts: [DatePart], in zone: Zone, end: Bool) -> Instant? {
    var reading = Reading(
      reader: DigitReader(text), time: end ? lastOfYear : WallTime(), zone: zone)
    guard read(parts, &reading), reading.reader.isAtEnd else { return nil }
    if end, !reading.hasDay, 1...12 ~= reading.time.month {
      reading.time.day = Calendar.dayCount(year: reading.time.year, month: reading.time.month)
    }
    if let isAfternoon = reading.isAfternoon {
      reading.time.hour = reading.time.hour % 12 + (isAfternoon ? 12 : 0)
    }
    var seconds: Int64
    if let day = reading.dayOfYear {
      (reading.time.month, reading.time.day) = (1, 1)
      seconds = reading.time.localSeconds + Int64(day - 1) * 86_400
    } else {
      guard reading.time.isValid else { return nil }
      seconds = reading.time.localSeconds
    }
    seconds = reading.zone.universal(seconds)
    return Instant(seconds: seconds, nanoseconds: Int64(reading.time.nanosecond))
  }

  private static func read(_ parts: [DatePart], _ reading: inout Reading) -> Bool {
    for (index, part) in parts.enumerated() {
      switch part {
      case .literal(let text): guard reading.reader.skip(text: text) else { return false }
      case .optional(let inner):
        let before = reading
        if !read(inner, &reading) { reading = before }
      case .field(let letter, let count):
        // Numbers without a mark between them have as many digits as letters.
        var isTight = false
        if index + 1 < parts.count, case .field = parts[index + 1] { isTight = true }
        guard read(letter, count, isTight, &reading) else { return false }
      }
    }
    return true
  }

  private static func read(
    _ letter: Unicode.Scalar, _ count: Int, _ isTight: Bool, _ reading: inout Reading
  ) -> Bool {
    func number(_ most: Int) -> Int? {
      reading.reader.number(digits: isTight ? count...count : min(count, most)...max(count, most))
    }
    func set(_ part: WritableKeyPath<WallTime, Int>, _ most: Int) -> Bool {
      guard let value = number(most) else { return false }
      reading.time[keyPath: part] = value
      return true
    }
    switch letter {
    case "y", "u", "Y":
      guard let year = number(count == 2 ? 2 : 9) else { return false }
      reading.time.year = count == 2 ? 2000 + year : year
      return true
    case "M", "L":
      return count > 2 ? readName(Calendar.monthNames, count, &reading) : set(\.month, 2)
    case "d":
      reading.hasDay = true
      return set(\.day, 2)
    case "D":
      reading.dayOfYear = number(3)
      return reading.dayOfYear != nil
    case "H", "k", "h", "K": return set(\.hour, 2)
    case "m": return set(\.minute, 2)
    case "s": return set(\.second, 2)
    case "S", "n":
      guard let fraction = reading.reader.fraction(digits: count) else { return false }
      reading.time.nanosecond = fraction
      return true
    case "a":
      let isAfternoon = reading.reader.skip(text: "PM") || reading.reader.skip(text: "pm")
      guard isAfternoon || reading.reader.skip(text: "AM") || reading.reader.skip(text: "am")
      else { return false }
      reading.isAfternoon = isAfternoon
      return true
    case "E", "e":
      return Calendar.dayNames.contains {
        reading.reader.skip(text: count > 3 ? $0 : String($0.prefix(3)))
      }
    case "X", "x", "Z", "z", "V": return readZone(&reading)
    default: return false
    }
  }

  private static func readName(_ names: [String], _ count: Int, _ reading: inout Reading) -> Bool {
    for (index, name) in names.enumerated()
    where reading.reader.skip(text: count > 3 ? name : String(name.prefix(3))) {
      reading.time.month = index + 1
      return true
    }
    return false
  }

  private static func readZone(_ reading: inout Reading) -> Bool {
    let word = reading.reader.rest.prefix { !$0.isWhitespace && $0 != "]" }
    guard let zone = Zone(String(word)) else { return false }
    reading.reader.offset += word.utf8.count
    reading.zone = zone
    return true
  }

  // Writing.

  static func text(_ moment: Instant, _ parts: [DatePart], in zone: Zone) -> String {
    let time = WallTime(zone.local(moment.seconds), nanosecond: Int(moment.nanoseconds))
    var bytes: [UInt8] = []
    write(parts, time, moment, zone, to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func write(
    _ parts: [DatePart], _ time: WallTime, _ moment: Instant, _ zone: Zone, to bytes: inout [UInt8]
  ) {
    for part in parts {
      switch part {
      case .literal(let text): bytes += text.utf8
      case .optional(let inner): write(inner, time, moment, zone, to: &bytes)
      case .field(let letter, let count): bytes += text(letter, count, time, moment, zone).utf8
      }
    }
  }

  private static func text(
    _ letter: Unicode.Scalar, _ count: Int, _ time: WallTime, _ moment: Instant, _ zone: Zone
  ) -> String {
    func digits(_ value: Int, _ count: Int) -> String {
      let text = "\(value.magnitude)"
      return (value < 0 ? "-" : "") + String(repeating: "0", count: max(0, count - text.count))
        + text
    }
    let day = Calendar.julianDay(year: time.year, month: time.month, day: time.day)
    switch letter {
    case "y", "u": return count == 2 ? digits(time.year % 100, 2) : digits(time.year, count)
    case "Y": return digits(Calendar.isoWeek(julianDay: day).year, count)
    case "w": return digits(Calendar.isoWeek(julianDay: day).week, count)
    case "M", "L":
      let name = Calendar.monthNames[time.month - 1]
      return count > 3 ? name : count == 3 ? String(name.prefix(3)) : digits(time.month, count)
    case "d": return digits(time.day, count)
    case "D":
      return digits(
        Calendar.dayOfYear(year: time.year, month: time.month, day: time.day), count)
    case "H", "k": return digits(time.hour, count)
    case "h", "K": return digits((time.hour + 11) % 12 + 1, count)
    case "m": return digits(time.minute, count)
    case "s": return digits(time.second, count)
    case "S", "n": return String(digits(time.nanosecond, 9).prefix(count))
    case "a": return time.hour < 12 ? "AM" : "PM"
    case "E", "e":
      let name = Calendar.dayNames[Calendar.weekday(julianDay: day)]
      return count > 3 ? name : String(name.prefix(3))
    case "X": return zone.text(at: moment.seconds)
    case "Z", "x", "z":
      let text = zone.text(at: moment.seconds)
      let plain = text == "Z" ? "+00:00" : text
      return count >= 3 ? plain : plain.filter { $0 != ":" }
    default: return ""
    }
  }
}
