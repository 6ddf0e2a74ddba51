import Core
import DateTime

/// A moment as text by a pattern: `yyyy-MM-dd'T'HH:mm:ss.SSSX`.
///
/// **Source:** Java SE 17, `java.time.format.DateTimeFormatter`, "Patterns for Formatting and
/// Parsing". **Differs:** eras, weeks, quarters and days of the year are not there.
struct InstantPattern: Equatable, Sendable {
  private enum Part: Equatable {
    case letters(Unicode.Scalar, count: Int)
    case text([UInt8])
  }

  private static let letters = "yuMLdEaHhKkmsSXxZzV"

  let pattern: String
  private var parts: [Part] = []

  /// - Returns: nil for a pattern with letters that mean nothing here.
  init?(_ pattern: String) {
    self.pattern = pattern
    let signs = Array(pattern.unicodeScalars)
    var place = 0
    while place < signs.count {
      let sign = signs[place]
      var end = place + 1
      if sign == "'" {
        while end < signs.count, signs[end] != "'" { end += 1 }
        guard end < signs.count else { return nil }
        add(end == place + 1 ? "'" : String(String.UnicodeScalarView(signs[(place + 1)..<end])))
        end += 1
      } else if Self.letters.unicodeScalars.contains(sign) {
        while end < signs.count, signs[end] == sign { end += 1 }
        guard end - place <= 9 else { return nil }
        parts.append(.letters(sign, count: end - place))
      } else if sign.isASCII, ASCII.isLetter(UInt8(ascii: sign)) {
        return nil
      } else {
        add(String(sign))
      }
      place = end
    }
  }

  private mutating func add(_ text: String) {
    if case .text(let before)? = parts.last {
      parts[parts.count - 1] = .text(before + Array(text.utf8))
    } else {
      parts.append(.text(Array(text.utf8)))
    }
  }

  // MARK: - Writing

  func text(ofMilliseconds time: Int64, in zone: QueryZone) -> String {
    let moment = Moment(time, in: zone)
    var output: [UInt8] = []
    for part in parts {
      switch part {
      case .text(let text): output += text
      case .letters(let letter, let count): moment.append(letter, count, to: &output)
      }
    }
    return String(decoding: output, as: UTF8.self)
  }

  /// What clock and calendar show.
  private struct Moment {
    let date: CivilDate
    /// Of the day.
    let milliseconds: Int
    let zone: QueryZone.Kind

    init(_ time: Int64, in zone: QueryZone) {
      self.zone = zone.kind(atMilliseconds: time)
      let local = time + Int64(self.zone.secondsEast) * 1000
      let (days, rest) = Calendar.floorDivide(local, Calendar.millisecondsPerDay)
      date = CivilDate(daysSince1970: Int(days))
      milliseconds = Int(rest)
    }

    func append(_ letter: Unicode.Scalar, _ count: Int, to output: inout [UInt8]) {
      func add(_ number: Int) { ASCII.append(number, digits: count, to: &output) }
      let hour = milliseconds / 3_600_000
      switch letter {
      case "y", "u":
        if count == 2 { return ASCII.append(abs(date.year) % 100, digits: 2, to: &output) }
        add(abs(date.year))
      case "M", "L":
        if count < 3 { return add(date.month) }
        let name = Calendar.monthNames[date.month - 1]
        output += (count == 3 ? String(name.prefix(3)) : name).utf8
      case "d": add(date.day)
      case "E":
        let day = date.daysSince1970 + Calendar.unixEpochDay
        let name = Calendar.dayNames[Calendar.weekday(julianDay: day)]
        output += (count < 4 ? String(name.prefix(3)) : name).utf8
      case "a": output += (hour < 12 ? "AM" : "PM").utf8
      case "H": add(hour)
      case "k": add(hour == 0 ? 24 : hour)
      case "K": add(hour % 12)
      case "h": add(hour % 12 == 0 ? 12 : hour % 12)
      case "m": add(milliseconds / 60_000 % 60)
      case "s": add(milliseconds / 1000 % 60)
      case "S":
        var digits: [UInt8] = []
        ASCII.append(milliseconds % 1000, digits: 3, to: &digits)
        output += (digits + [UInt8](repeating: 0x30, count: max(0, count - 3))).prefix(count)
      case "z": output += zone.name.utf8
      case "V": output += zone.name.utf8
      default: appendOffset(letter, count, to: &output)
      }
    }

    /// `+02`, `+0200`, `+02:00`, or `Z`.
    private func appendOffset(_ letter: Unicode.Scalar, _ count: Int, to output: inout [UInt8]) {
      if zone.secondsEast == 0, letter == "X" || letter == "Z" && count == 5 {
        return output.append(UInt8(ascii: "Z"))
      }
      if letter == "Z", count == 4 { output += "GMT".utf8 }
      output.append(UInt8(ascii: zone.secondsEast < 0 ? "-" : "+"))
      let minutes = abs(zone.secondsEast) / 60
      ASCII.append(minutes / 60, digits: 2, to: &output)
      if letter != "Z", count == 1, minutes % 60 == 0 { return }
      if letter == "Z" ? count > 3 : count > 2 { output.append(UInt8(ascii: ":")) }
      ASCII.append(minutes % 60, digits: 2, to: &output)
    }
  }

  // MARK: - Reading

  /// The milliseconds since 1970 of a text; what the pattern leaves out is as on 1970-01-01.
  /// - Parameter zone: of a text that names none.
  func milliseconds(of text: String, in zone: QueryZone) -> Int64? {
    var reader = InstantReader(text)
    for part in parts {
      switch part {
      case .text(let expected): guard reader.take(expected) else { return nil }
      case .letters(let letter, let count): guard reader.take(letter, count) else { return nil }
      }
    }
    return reader.milliseconds(in: zone)
  }
}
