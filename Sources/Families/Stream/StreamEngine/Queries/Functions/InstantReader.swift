import Core
import DateTime

/// Reads a moment piece by piece, as a ``InstantPattern`` says.
struct InstantReader {
  private var rest: ArraySlice<UInt8>
  private var date = CivilDate(year: 1970, month: 1, day: 1)
  private var hour: Int?
  private var halfDayHour: Int?
  private var isAfternoon = false
  private var (minute, second, milliseconds) = (0, 0, 0)
  private var zone: QueryZone?

  init(_ text: String) { rest = Array(text.utf8)[...] }

  mutating func take(_ text: [UInt8]) -> Bool {
    guard rest.starts(with: text) else { return false }
    rest.removeFirst(text.count)
    return true
  }

  /// - Returns: false if the text has something else there.
  mutating func take(_ letter: Unicode.Scalar, _ count: Int) -> Bool {
    switch letter {
    case "y", "u":
      guard let year = number(count == 1 ? 1...9 : count...count) else { return false }
      date.year = count == 2 ? 2000 + year : year
    case "M", "L":
      guard let month = count > 2 ? name(Calendar.monthNames, count) : twoDigits(count) else {
        return false
      }
      date.month = month
    case "E": return name(Calendar.dayNames, count) != nil
    case "a":
      isAfternoon = rest.first == UInt8(ascii: "P") || rest.first == UInt8(ascii: "p")
      guard rest.count >= 2 else { return false }
      rest.removeFirst(2)
    case "S":
      guard let digits = number(count...count), count <= 9 else { return false }
      milliseconds =
        (0..<9).reduce(digits) { part, place in
          place < count ? part : part * 10
        } / 1_000_000
    case "X", "x", "Z", "z", "V": return takeZone()
    default: return takeClock(letter, count)
    }
    return true
  }

  private mutating func takeClock(_ letter: Unicode.Scalar, _ count: Int) -> Bool {
    guard let value = twoDigits(count) else { return false }
    switch letter {
    case "d": date.day = value
    case "H": hour = value
    case "k": hour = value % 24
    case "h", "K": halfDayHour = value % 12
    case "m": minute = value
    default: second = value
    }
    return true
  }

  private mutating func twoDigits(_ count: Int) -> Int? {
    number(count == 1 ? 1...2 : count...count)
  }

  private mutating func number(_ counts: ClosedRange<Int>) -> Int? {
    let digits = rest.prefix(min(counts.upperBound, 9)).prefix(while: ASCII.isDigit)
    guard digits.count >= min(counts.lowerBound, 9) else { return nil }
    rest.removeFirst(digits.count)
    return digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
  }

  /// The number of a name, from 1.
  private mutating func name(_ names: [String], _ count: Int) -> Int? {
    for (index, name) in names.enumerated() {
      let form = Array((count > 3 ? name : String(name.prefix(3))).utf8)
      guard rest.prefix(form.count).elementsEqual(form) else { continue }
      rest.removeFirst(form.count)
      return index + 1
    }
    return nil
  }

  private mutating func takeZone() -> Bool {
    let word = rest.prefix { ASCII.isWord($0) || [0x2B, 0x2D, 0x2F, 0x3A].contains($0) }
    guard let found = QueryZone(String(decoding: word, as: UTF8.self)) else { return false }
    zone = found
    rest.removeFirst(word.count)
    return true
  }

  /// - Returns: nil if something is left over, or no calendar or clock shows it.
  func milliseconds(in defaultZone: QueryZone) -> Int64? {
    let hour = hour ?? (halfDayHour ?? 0) + (isAfternoon ? 12 : 0)
    guard rest.isEmpty, (0...9999).contains(date.year), date.isValid, hour < 24, minute < 60,
      second < 60
    else { return nil }
    let seconds = hour * 3600 + minute * 60 + second
    let local = Int64(date.daysSince1970) * 86_400 + Int64(seconds)
    let east = (zone ?? defaultZone).secondsEast(atLocalSeconds: local)
    return (local - Int64(east)) * 1000 + Int64(milliseconds)
  }
}
