import Core
import DateTime

/// Reads temporal values as ISO 8601 writes them, in its short forms too.
struct TemporalReader {
  private var bytes: ArraySlice<UInt8>

  init(_ text: [UInt8]) { bytes = text[...] }

  /// - Returns: nil if the text is none of this kind.
  static func read(_ text: [UInt8], as kind: Temporal.Kind, defaultZone: Temporal.Zone) -> Temporal?
  {
    var reader = TemporalReader(text)
    var (day, nanoseconds) = (0, Int64(0))
    if kind.hasDay {
      guard let date = reader.date() else { return nil }
      day = date
      if kind.hasTime, !reader.bytes.isEmpty {
        guard reader.take("T") else { return nil }
        guard let time = reader.time() else { return nil }
        nanoseconds = time
      }
    } else {
      _ = reader.take("T")
      guard let time = reader.time() else { return nil }
      nanoseconds = time
    }
    var zone = defaultZone
    if kind.hasZone, !reader.bytes.isEmpty {
      guard let found = reader.zone(day, nanoseconds) else { return nil }
      zone = found
    } else if kind == .dateTime, let name = defaultZone.name {
      zone = Temporal.Zone.named(name, day: day, nanoseconds: nanoseconds) ?? defaultZone
    }
    guard reader.bytes.isEmpty else { return nil }
    return Temporal(kind, day: day, nanoseconds: nanoseconds, zone: zone)
  }

  // Parts.

  private mutating func take(_ character: Character) -> Bool {
    guard let byte = character.asciiValue, bytes.first == byte else { return false }
    bytes.removeFirst()
    return true
  }

  private var digitCount: Int { bytes.prefix(while: ASCII.isDigit).count }

  /// A number of exactly so many digits.
  private mutating func digits(_ count: Int) -> Int? {
    guard digitCount >= count else { return nil }
    var value = 0
    for byte in bytes.prefix(count) { value = value * 10 + Int(byte - 0x30) }
    bytes.removeFirst(count)
    return value
  }

  /// The day of `2015-07-21`, `2015-W30-2`, `2015-Q2-60`, `2015-202`, each also without dashes, and
  /// with fewer parts.
  private mutating func date() -> Int? {
    var sign = 1
    var yearLength = 4
    if bytes.first == UInt8(ascii: "+") || bytes.first == UInt8(ascii: "-") {
      sign = bytes.removeFirst() == UInt8(ascii: "-") ? -1 : 1
      yearLength = max(4, min(9, digitCount))
    }
    guard let yearNumber = digits(yearLength) else { return nil }
    let year = sign * yearNumber
    let hasDashes = bytes.first == UInt8(ascii: "-")
    if hasDashes { bytes.removeFirst() }
    if take("W") { return week(of: year, hasDashes) }
    if take("Q") { return quarter(of: year, hasDashes) }
    switch (digitCount, hasDashes) {
    case (0, false): return CivilDate(year: year, month: 1, day: 1).daysSince1970
    case (3, _):
      guard let day = digits(3), 1...(Calendar.isLeap(year) ? 366 : 365) ~= day else { return nil }
      return CivilDate(year: year, month: 1, day: 1).daysSince1970 + day - 1
    case (2, _), (4, false):
      guard let month = digits(2) else { return nil }
      var date = CivilDate(year: year, month: month, day: 1)
      if hasDashes ? take("-") : digitCount > 0 {
        guard let day = digits(2) else { return nil }
        date.day = day
      }
      return date.isValid ? date.daysSince1970 : nil
    default: return nil
    }
  }

  private mutating func week(of year: Int, _ hasDashes: Bool) -> Int? {
    guard let week = digits(2) else { return nil }
    var weekday = 1
    if hasDashes ? take("-") : digitCount > 0 {
      guard let day = digits(1) else { return nil }
      weekday = day
    }
    return DayParts.day(ofWeek: week, weekday: weekday, in: year)
  }

  private mutating func quarter(of year: Int, _ hasDashes: Bool) -> Int? {
    guard let quarter = digits(1) else { return nil }
    var day = 1
    if hasDashes ? take("-") : digitCount > 0 {
      guard let number = digits(2) else { return nil }
      day = number
    }
    return DayParts.day(ofQuarter: quarter, day: day, in: year)
  }

  /// `21:40:32.142`, `214032`, `21:40`, `2140`, `21`
  private mutating func time() -> Int64? {
    guard let hour = digits(2), hour < 24 else { return nil }
    var (minute, second, nanos) = (0, 0, 0)
    let hasColons = bytes.first == UInt8(ascii: ":")
    if hasColons ? take(":") : digitCount >= 2 {
      guard let number = digits(2), number < 60 else { return nil }
      minute = number
      if hasColons ? take(":") : digitCount >= 2 {
        guard let number = digits(2), number < 60 else { return nil }
        second = number
        if take(".") || take(",") {
          let count = digitCount
          guard 1...9 ~= count, let fraction = digits(count) else { return nil }
          nanos = (count..<9).reduce(fraction) { value, _ in value * 10 }
        }
      }
    }
    return Int64(hour * 3600 + minute * 60 + second) * Temporal.nanosecondsPerSecond + Int64(nanos)
  }

  /// `Z`, `+01:00`, `+0100`, `+01`, `+01:00[Europe/Paris]`, `[Europe/Paris]`
  private mutating func zone(_ day: Int, _ nanoseconds: Int64) -> Temporal.Zone? {
    var offset: Int?
    if take("Z") {
      offset = 0
    } else if bytes.first == UInt8(ascii: "+") || bytes.first == UInt8(ascii: "-") {
      guard let seconds = offsetSeconds() else { return nil }
      offset = seconds
    }
    if take("[") {
      guard bytes.last == UInt8(ascii: "]") else { return nil }
      let name = String(decoding: bytes.dropLast(), as: UTF8.self)
      bytes = []
      guard
        var zone = Temporal.Zone.named(name, day: day, nanoseconds: nanoseconds)
      else { return nil }
      // In the hour that a clock shows twice, the offset says which one is meant.
      if let offset { zone.offsetSeconds = offset }
      return zone
    }
    return offset.map { Temporal.Zone(name: nil, offsetSeconds: $0) }
  }

  private mutating func offsetSeconds() -> Int? {
    let sign = bytes.removeFirst() == UInt8(ascii: "-") ? -1 : 1
    guard let hours = digits(2), hours <= 18 else { return nil }
    var seconds = hours * 3600
    let hasColons = bytes.first == UInt8(ascii: ":")
    if hasColons ? take(":") : digitCount >= 2 {
      guard let minutes = digits(2), minutes < 60 else { return nil }
      seconds += minutes * 60
      if hasColons ? take(":") : digitCount >= 2 {
        guard let rest = digits(2), rest < 60 else { return nil }
        seconds += rest
      }
    }
    return sign * seconds
  }

  /// A zone by itself: `+01:00` or `Europe/Paris`.
  static func zone(_ text: [UInt8], day: Int, nanoseconds: Int64) -> Temporal.Zone? {
    var reader = TemporalReader(text)
    if let zone = reader.zone(day, nanoseconds), reader.bytes.isEmpty { return zone }
    return Temporal.Zone.named(
      String(decoding: text, as: UTF8.self), day: day, nanoseconds: nanoseconds)
  }
}

extension Temporal.Zone {
  /// The offset that a place's clocks have when they show a time.
  /// - Returns: nil if there is no such place.
  static func named(_ name: String, day: Int, nanoseconds: Int64) -> Temporal.Zone? {
    guard let (name, rules) = TimeZoneTable.zone(named: name) else { return nil }
    let local = day * Temporal.secondsPerDay + Int(nanoseconds / Temporal.nanosecondsPerSecond)
    return Temporal.Zone(name: name, offsetSeconds: rules.secondsEast(atLocalSeconds: local))
  }

  /// This place's offset at a moment in UTC.
  func at(unixSeconds: Int) -> Temporal.Zone {
    guard let name, let rules = TimeZoneTable.zone(named: name)?.rules else { return self }
    return Temporal.Zone(
      name: name, offsetSeconds: rules.kind(atUnixSeconds: unixSeconds).secondsEast)
  }
}
