import DateTime

/// The reason why a date or time could not be parsed. The caller adds the type and the input text.
enum DateTimeError: Error {
  case format, fieldOverflow, monthDayOverflow, zoneOverflow
  case unknownZone(String)
}

/// The second pass of date and time parsing, which interprets the tokens as fields.
///
/// **Source:** PostgreSQL 15, datetime.c: DecodeDateTime, DecodeDate, DecodeNumber,
/// DecodeNumberField, DecodeTime, DecodeTimezone, ValidateDate.
struct DateTimeParser {
  /// The parsed input: a date and time, or a special value such as `infinity`.
  enum Result {
    case dateTime(DateTimeFields, hasDate: Bool, hasTime: Bool, zone: Zone?)
    case special(DateTimeWords.Meaning)
  }

  enum Zone { case secondsEast(Int), named(SQLTimeZone) }

  private var fields = DateTimeFields()
  private var date: DateParts
  private var hasTime = false
  private var zone: Zone?
  private var isAfternoon: Bool?
  private var special: DateTimeWords.Meaning?
  private var pending: DateTimeWords.Meaning?

  /// Whether the target type is a time, so that bare digits are not read as a date.
  let isTimeOnly: Bool

  init(order: SQLSettings.DateOrder, isTimeOnly: Bool) {
    date = DateParts(order: order)
    self.isTimeOnly = isTimeOnly
  }

  mutating func parse(_ tokens: [DateTimeToken]) throws(DateTimeError) -> Result {
    guard !tokens.isEmpty else { throw .format }
    for token in tokens { try take(token) }
    if pending != nil { throw .format }
    if let special {
      if special == .allBalls {
        hasTime = true
      } else {
        if !date.isEmpty, ![.now].contains(special) { throw .format }
        if [.today, .tomorrow, .yesterday].contains(special), hasTime {
          return .dateTime(fields, hasDate: false, hasTime: true, zone: zone)
        }
        return .special(special)
      }
    }
    try finishTime()
    let hasDate = try date.finish(in: &fields)
    return .dateTime(fields, hasDate: hasDate, hasTime: hasTime, zone: zone)
  }

  /// The relative day given with a time, as in `tomorrow 04:00`.
  var dayWord: DateTimeWords.Meaning? { special }

  private mutating func take(_ token: DateTimeToken) throws(DateTimeError) {
    if let meaning = pending {
      pending = nil
      if meaning == .julian { return try takeJulian(token) }
      if token.kind == .number {
        guard try takeNumberField(token.text) else { throw .format }
        return
      }
    }
    switch token.kind {
    case .date: try takeDateToken(token.text)
    case .time: try takeTime(token.text[...])
    case .zone: try takeOffset(token.text)
    case .number: try takeNumberToken(token.text)
    case .string, .special: try takeWord(String(decoding: token.text, as: UTF8.self))
    }
  }

  private mutating func takeJulian(_ token: DateTimeToken) throws(DateTimeError) {
    guard token.kind == .number || token.kind == .date,
      let whole = Int(String(decoding: token.text.prefix { $0 != 46 }, as: UTF8.self)), whole >= 0
    else { throw .format }
    try date.takeJulianDay(whole)
    if let point = token.text.firstIndex(of: 46) {
      let fraction = Double("0" + String(decoding: token.text[point...], as: UTF8.self)) ?? 0
      fields.setTime(Int64(fraction * 86_400_000_000))
      hasTime = true
    }
  }

  private mutating func takeDateToken(_ text: [UInt8]) throws(DateTimeError) {
    guard date.isComplete || (DateTimeToken.isLetter(text[0]) && !startsWithMonth(text)) else {
      return try date.take(text)
    }
    if DateTimeToken.isDigit(text[0]) {
      // A time with an attached UTC offset, such as `040506-08`.
      guard let dash = text.firstIndex(of: 45), !hasTime, zone == nil else { throw .format }
      guard try takeNumberField(Array(text[..<dash])) else { throw .format }
      return try takeOffset(Array(text[dash...]))
    }
    if zone != nil { throw .format }
    let name = String(decoding: text, as: UTF8.self)
    guard let named = SQLTimeZone(name) else { throw .unknownZone(name) }
    zone = .named(named)
  }

  private func startsWithMonth(_ text: [UInt8]) -> Bool {
    let word = String(decoding: text.prefix { DateTimeToken.isLetter($0) }, as: UTF8.self)
    if case .month = DateTimeWords.meaning(of: word) { return true }
    return false
  }

  private mutating func takeNumberToken(_ text: [UInt8]) throws(DateTimeError) {
    let point = text.firstIndex(of: UInt8(ascii: "."))
    if point != nil, !date.isComplete, !isTimeOnly { return try date.take(text) }
    if let point, point > 2 {
      guard try takeNumberField(text) else { throw .format }
      return
    }
    if text.count >= 6 || isTimeOnly && text.count == 4 && date.isEmpty,
      !date.isComplete || !hasTime
    {
      guard try takeNumberField(text) else { throw .format }
      return
    }
    if try date.takeNumber(text) { return }
    guard try takeNumberField(text) else { throw .format }
  }

  /// Parses concatenated fields: `YYYYMMDD`, `YYMMDD`, `HHMMSS[.fff]` or `HHMM`.
  private mutating func takeNumberField(_ text: [UInt8]) throws(DateTimeError) -> Bool {
    var digits = text[...]
    if let point = text.firstIndex(of: UInt8(ascii: ".")) {
      fields.microsecond = try fraction(text[point...])
      digits = text[..<point]
    } else if !date.isComplete, !isTimeOnly, text.count >= 6 {
      let head = text.count - 4
      date.take(
        year: number(text[..<head]), month: number(text[head..<(head + 2)]),
        day: number(text[(head + 2)...]), yearHasTwoDigits: head == 2)
      return true
    }
    guard !hasTime else { return false }
    guard digits.count == 6 || digits.count == 4 else { return false }
    hasTime = true
    fields.hour = number(digits.prefix(2))
    fields.minute = number(digits.dropFirst(2).prefix(2))
    fields.second = digits.count == 6 ? number(digits.suffix(2)) : 0
    return true
  }

  private func number(_ digits: ArraySlice<UInt8>) -> Int {
    digits.reduce(0) { $0 &* 10 &+ Int($1 &- 48) }
  }

  /// Parses `.ffffff` as microseconds. Rounding can yield 1,000,000.
  private func fraction(_ text: ArraySlice<UInt8>) throws(DateTimeError) -> Int {
    guard text.first == 46, text.dropFirst().allSatisfy(DateTimeToken.isDigit) else {
      throw .format
    }
    let value = Double("0" + String(decoding: text, as: UTF8.self) + "0") ?? 0
    return Int((value * 1_000_000).rounded(.toNearestOrEven))
  }

  /// Parses `hh:mm` or `hh:mm:ss[.ffffff]`.
  private mutating func takeTime(_ text: ArraySlice<UInt8>) throws(DateTimeError) {
    if hasTime { throw .format }
    let parts = text.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
    guard parts.count <= 3, parts.count >= 2 else { throw .format }
    guard parts[0].allSatisfy(DateTimeToken.isDigit), parts[1].count > 0 else { throw .format }
    fields.hour = number(parts[0].suffix(9))
    func seconds(_ part: ArraySlice<UInt8>) throws(DateTimeError) {
      let whole = part.prefix { $0 != 46 }
      fields.second = number(whole.suffix(9))
      if whole.count < part.count { fields.microsecond = try fraction(part[whole.endIndex...]) }
    }
    if parts.count == 2, parts[1].contains(46) {
      // Two fields with a fraction mean `mm:ss.fff`.
      fields.minute = fields.hour
      fields.hour = 0
      try seconds(parts[1])
    } else {
      fields.minute = number(parts[1].prefix { $0 != 46 }.suffix(9))
      if parts.count == 3 { try seconds(parts[2]) }
    }
    try checkTime()
    hasTime = true
  }

  private func checkTime() throws(DateTimeError) {
    guard fields.minute < 60, fields.second <= 60, fields.timeOfDay <= Calendar.microsecondsPerDay
    else { throw .fieldOverflow }
  }

  /// Parses a UTC offset such as `-08`, `+05:30`, `-0800` or `+01:02:03`.
  private mutating func takeOffset(_ text: [UInt8]) throws(DateTimeError) {
    let parts = text.dropFirst().split(
      separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
    guard parts.allSatisfy({ $0.allSatisfy(DateTimeToken.isDigit) }), parts.count <= 3 else {
      throw .format
    }
    var hours = number(parts[0].suffix(9))
    var minutes = parts.count > 1 ? number(parts[1].suffix(9)) : 0
    let seconds = parts.count > 2 ? number(parts[2].suffix(9)) : 0
    if parts.count == 1, parts[0].count > 2 {
      minutes = hours % 100
      hours /= 100
    }
    guard hours <= 15, minutes < 60, seconds < 60 else { throw .zoneOverflow }
    let offset = hours * 3600 + minutes * 60 + seconds
    let signed = text.first == UInt8(ascii: "-") ? -offset : offset
    if case .named(let zone) = zone, case .fixed(let base, _) = zone, abs(base) >= 0 {
      // In `UTC+3`, the offset is added to that of the named zone.
      self.zone = .secondsEast(base + signed)
    } else if zone != nil {
      throw .format
    } else {
      zone = .secondsEast(signed)
    }
  }

  private mutating func takeWord(_ word: String) throws(DateTimeError) {
    if let meaning = DateTimeWords.meaning(of: word) { return try takeMeaning(meaning) }
    if let fixed = TimeZoneTable.fixedAbbreviations[word] {
      if zone != nil { throw .format }
      zone = .named(.fixed(secondsEast: fixed.secondsEast, name: word))
    } else if let name = TimeZoneTable.zoneAbbreviations[word] {
      if zone != nil { throw .format }
      zone = SQLTimeZone(name).map { .named($0) }
    } else if zone == nil, let named = SQLTimeZone(word) {
      zone = .named(named)
    } else {
      throw .format
    }
  }

  private mutating func takeMeaning(_ meaning: DateTimeWords.Meaning) throws(DateTimeError) {
    switch meaning {
    case .month(let number): try date.takeMonth(named: number)
    case .weekday, .ignored: break
    case .beforeNoon: isAfternoon = false
    case .afterNoon: isAfternoon = true
    case .beforeChrist, .annoDomini: date.isBeforeChrist = meaning == .beforeChrist
    case .julian, .isoTime: pending = meaning
    case .zulu: zone = .secondsEast(0)
    case .daylightSaving:
      guard case .named(.fixed(let secondsEast, _)) = zone else { throw .format }
      zone = .secondsEast(secondsEast + 3600)
    case .unit: throw .format
    default:
      if special != nil { throw .format }
      special = meaning
    }
  }

  private mutating func finishTime() throws(DateTimeError) {
    if let isAfternoon {
      guard hasTime, fields.hour <= 12 else { throw .fieldOverflow }
      if isAfternoon, fields.hour != 12 { fields.hour += 12 }
      if !isAfternoon, fields.hour == 12 { fields.hour = 0 }
    }
    if hasTime { try checkTime() }
  }
}
