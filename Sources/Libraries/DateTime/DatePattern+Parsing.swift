import Core

extension DatePattern {
  /// Parses a whole text. Fields that the pattern lacks are those of 1970-01-01T00:00.
  /// - Parameters:
  ///   - isLenient: also accept a fraction with fewer digits than the pattern, the hour 24, and an
  ///     hour of the day that contradicts AM or PM, which then decides.
  ///   - roundsUp: see ``DateFields/resolved(roundsUp:)``.
  ///   - zoneNamed: resolves the time zone in the text.
  public func parse(
    _ text: String, isLenient: Bool = false, roundsUp: Bool = false,
    zoneNamed: (String) -> TimeZone?
  ) -> (time: LocalDateTime, zone: TimeZone?)? {
    var parser = Parser(scanner: DateScanner(text), isLenient: isLenient)
    guard parser.read(parts, zoneNamed), parser.scanner.isAtEnd,
      let time = parser.resolved(roundsUp: roundsUp)
    else { return nil }
    return (time, parser.zone)
  }

  private struct Parser {
    var scanner: DateScanner
    let isLenient: Bool
    var fields = DateFields()
    var dayOfYear: Int?
    /// 0 for AM and 12 for PM.
    var halfDayStart: Int?
    var hasHourOfDay = false
    var zone: TimeZone?

    func resolved(roundsUp: Bool) -> LocalDateTime? {
      guard 1...12 ~= fields.month ?? 1 else { return nil }
      var time = fields.resolved(roundsUp: roundsUp)
      if let start = halfDayStart ?? (isLenient || hasHourOfDay || fields.hour == nil ? nil : 0) {
        guard isLenient || !hasHourOfDay || time.hour / 12 == start / 12 else { return nil }
        time.hour = time.hour % 12 + start
      }
      guard time.hour <= (isLenient ? 24 : 23), time.minute < 60, time.second < 60 else {
        return nil
      }
      guard let dayOfYear else { return time.date.isValid ? time : nil }
      (time.month, time.day) = (1, dayOfYear)
      return time
    }

    mutating func read(_ parts: [Part], _ zoneNamed: (String) -> TimeZone?) -> Bool {
      for part in parts {
        switch part {
        case .literal(let byte): guard scanner.skip(Unicode.Scalar(byte)) else { return false }
        case .optional(let inner):
          let before = self
          if !read(inner, zoneNamed) { self = before }
        case .field(let letter, let count, let reserved):
          guard letter == "X" || letter == "x" || letter == "Z" || letter == "z" || letter == "V"
          else {
            guard read(letter, count, reserved) else { return false }
            continue
          }
          let word = scanner.read { ASCII.isWord($0) || "+-/:".utf8.contains($0) }
          zone = zoneNamed(String(decoding: word, as: UTF8.self))
          guard zone != nil else { return false }
        }
      }
      return true
    }

    private mutating func read(_ letter: Unicode.Scalar, _ count: Int, _ reserved: Int) -> Bool {
      func number(_ most: Int) -> Int? {
        if reserved == 0 { return scanner.number(digits: min(count, most)...max(count, most)) }
        let length = count > 1 ? count : min(max(scanner.digitCount - reserved, 1), most)
        return scanner.number(digits: length...length)
      }
      let value: Int? =
        switch letter {
        case "y", "u", "Y": count == 2 ? number(2).map { 2000 + $0 } : number(9)
        case "M", "L": count > 2 ? position(in: Calendar.monthNames, count) : number(2)
        case "E", "e": position(in: Calendar.dayNames, count)
        case "d", "H", "h", "K", "k", "m", "s": number(2)
        case "D": number(3)
        case "n": number(9)
        case "S": scanner.fraction(digits: (isLenient ? 1 : count)...count)
        case "a": scanner.halfDayStart()
        default: nil
        }
      guard let value else { return false }
      switch letter {
      case "y", "u", "Y": fields.year = value
      case "M", "L": fields.month = value
      case "d": fields.day = value
      case "D": dayOfYear = value
      case "H", "k": (fields.hour, hasHourOfDay) = (letter == "k" && value == 24 ? 0 : value, true)
      case "h", "K": if !hasHourOfDay { fields.hour = value }
      case "m": fields.minute = value
      case "s": fields.second = value
      case "S", "n": fields.nanosecond = value
      case "a": halfDayStart = value
      default: break
      }
      return true
    }

    /// Reads one of the names and returns its position, from 1.
    private mutating func position(in names: [String], _ count: Int) -> Int? {
      names.firstIndex { scanner.skip(text: name($0, count)) }.map { $0 + 1 }
    }
  }
}
