import Core
import DateTime

/// Reads moments as ISO 8601 writes them: `2024-01-15T10:30:00.000Z`, `2024-01-15`.
enum ISODate {
  /// Milliseconds since 1970; nil if the text is no moment. Without a zone it is in UTC.
  static func milliseconds(of text: String) -> Int64? {
    var reader = Reader(bytes: Array(text.utf8))
    return reader.moment()
  }

  private struct Reader {
    let bytes: [UInt8]
    var place = 0

    mutating func skip(_ sign: Unicode.Scalar) -> Bool {
      guard place < bytes.count, bytes[place] == UInt8(ascii: sign) else { return false }
      place += 1
      return true
    }

    /// So many digits.
    mutating func number(_ count: Int) -> Int? {
      guard place + count <= bytes.count else { return nil }
      var value = 0
      for byte in bytes[place..<place + count] {
        guard ASCII.isDigit(byte) else { return nil }
        value = value * 10 + Int(byte - 48)
      }
      place += count
      return value
    }

    mutating func moment() -> Int64? {
      let sign = skip("-") ? -1 : 1
      let isLong = sign < 0 || skip("+")
      guard let year = number(isLong ? 6 : 4) else { return nil }
      var date = CivilDate(year: sign * year, month: 1, day: 1)
      // `20240115` is as good as `2024-01-15`.
      let hasDashes = skip("-")
      if hasDashes || place < bytes.count {
        guard let month = number(2) else { return nil }
        date.month = month
        if skip("-") || !hasDashes {
          guard let day = number(2) else { return nil }
          date.day = day
        }
      }
      guard date.isValid else { return nil }
      var milliseconds = Int64(date.daysSince1970) * Calendar.millisecondsPerDay
      if place < bytes.count {
        guard skip("T") || skip("t") || skip(" "), let time = time() else { return nil }
        milliseconds += time
      }
      return place == bytes.count ? milliseconds : nil
    }

    private mutating func time() -> Int64? {
      guard let hour = number(2), hour <= 24 else { return nil }
      let hasColons = skip(":")
      var (minute, second, fraction) = (0, 0, 0)
      if hasColons || place < bytes.count && ASCII.isDigit(bytes[place]) {
        guard let found = number(2), found < 60 else { return nil }
        minute = found
        if skip(":") || !hasColons && place < bytes.count && ASCII.isDigit(bytes[place]) {
          guard let found = number(2), found <= 60 else { return nil }
          second = found
          if skip(".") || skip(",") { fraction = self.fraction() }
        }
      }
      guard let east = zone() else { return nil }
      return Int64((hour * 60 + minute) * 60 + second - east) * 1000 + Int64(fraction)
    }

    /// Milliseconds; what is finer is cut off.
    private mutating func fraction() -> Int {
      var (value, unit) = (0, 100)
      while place < bytes.count, ASCII.isDigit(bytes[place]) {
        value += Int(bytes[place] - 48) * unit
        unit /= 10
        place += 1
      }
      return value
    }

    /// How many seconds east of UTC.
    private mutating func zone() -> Int? {
      if place == bytes.count || skip("Z") || skip("z") { return 0 }
      let sign = skip("-") ? -1 : 1
      guard sign < 0 || skip("+"), let hours = number(2) else { return nil }
      _ = skip(":")
      let minutes = place < bytes.count ? number(2) : 0
      return minutes.map { sign * (hours * 3600 + $0 * 60) }
    }
  }
}
