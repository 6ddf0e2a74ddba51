import DateTime

/// A value of `java.time`. Zones, formatters and the constants of enums are strings.
struct ScriptTime {
  enum Kind: String {
    case zoned = "ZonedDateTime", instant = "Instant", date = "LocalDate", dateTime =
      "LocalDateTime"
  }

  var kind: Kind
  /// A local date or time is stored as if it were in UTC.
  var instant: Instant
  var zone = TimeZone.utc
  /// Whether the value came from doc values, in which case `dayOfWeek` is a number.
  var isDocumentValue = false

  static let classes: Set<String> = [
    "ZonedDateTime", "Instant", "LocalDate", "LocalDateTime", "DateTimeFormatter", "TextStyle",
    "Locale", "ChronoUnit", "ZoneId", "ZoneOffset", "DayOfWeek", "Month",
  ]
  /// The supported locales.
  static let englishLocales: Set<String> = ["ROOT", "ENGLISH", "US", "UK"]
  static let milliseconds: [String: Int64] = [
    "WEEKS": 604_800_000, "DAYS": 86_400_000, "HOURS": 3_600_000, "MINUTES": 60_000,
    "SECONDS": 1000,
    "MILLIS": 1,
  ]
  private static let months = Calendar.monthNames.map { $0.uppercased() }
  private static let days = (1...7).map { Calendar.dayNames[$0 % 7].uppercased() }

  private var local: Instant {
    Instant(seconds: zone.local(instant.seconds), nanoseconds: instant.nanoseconds)
  }
  private var fields: LocalDateTime {
    LocalDateTime(local.seconds, nanosecond: Int(instant.nanoseconds))
  }

  private static func value(_ kind: Kind, _ instant: Instant, _ zone: TimeZone = .utc)
    -> ScriptValue?
  {
    instant.isValid ? .object(.time(ScriptTime(kind: kind, instant: instant, zone: zone))) : nil
  }

  private static func value(_ kind: Kind, local: Instant, _ zone: TimeZone) -> ScriptValue? {
    guard local.isValid else { return nil }
    let seconds =
      kind == .date ? CalendarUnit.day.start(of: local.seconds) : zone.universal(local.seconds)
    return value(
      kind, Instant(seconds: seconds, nanoseconds: kind == .date ? 0 : local.nanoseconds), zone)
  }

  /// The value formatted like Java's `toString`.
  var text: String { text(hasSeconds: kind == .instant, hasRegion: true) }

  private func text(hasSeconds: Bool, hasRegion: Bool) -> String {
    func format(_ pattern: String) -> String {
      (try? DateFormat(pattern))?.text(instant, in: zone) ?? ""
    }
    guard kind != .date else { return format("uuuu-MM-dd") }
    let nanoseconds = instant.nanoseconds
    var text = format("uuuu-MM-dd'T'HH:mm")
    if hasSeconds || fields.second > 0 || nanoseconds > 0 { text += format(":ss") }
    if nanoseconds > 0 {
      text += format(
        nanoseconds % 1_000_000 == 0 ? ".SSS" : nanoseconds % 1000 == 0 ? ".SSSSSS" : ".SSSSSSSSS")
    }
    if kind != .dateTime { text += format("XXX") }
    if hasRegion, case .region(let name, _) = zone { text += "[\(name)]" }
    return text
  }

  private func part(_ name: String) -> ScriptValue? {
    let time = fields
    let weekday =
      (Calendar.weekday(
        julianDay: Calendar.julianDay(year: time.year, month: time.month, day: time.day)) + 6) % 7
    let number: Int
    switch name {
    case "Year": number = time.year
    case "Month": return .string(Self.months[time.month - 1])
    case "MonthValue", "MonthOfYear": number = time.month
    case "DayOfMonth": number = time.day
    case "DayOfYear": number = Calendar.dayOfYear(year: time.year, month: time.month, day: time.day)
    case "DayOfWeek" where isDocumentValue: number = weekday + 1
    case "DayOfWeek", "DayOfWeekEnum": return .string(Self.days[weekday])
    case "Hour", "HourOfDay": number = time.hour
    case "Minute", "MinuteOfHour": number = time.minute
    case "Second", "SecondOfMinute": number = time.second
    case "Nano": number = time.nanosecond
    case "Millis": return .long(instant.milliseconds)
    case "EpochSecond": return .long(instant.seconds)
    default: return nil
    }
    return .int(Int64(number))
  }

  /// - Returns: nil if there is no such method, or if it cannot take the arguments.
  func call(_ name: String, _ arguments: [ScriptValue]) -> ScriptValue? {
    let first = arguments.first ?? .null
    switch (name, arguments.count) {
    case (_, 0) where name.hasPrefix("get"): return part(String(name.dropFirst(3)))
    case ("toInstant", 0) where kind == .zoned: return Self.value(.instant, instant)
    case ("toZonedDateTime", 0): return Self.value(.zoned, instant, zone)
    case ("toLocalDate", 0): return Self.value(.date, local: local, .utc)
    case ("toLocalDateTime", 0), ("atStartOfDay", 0): return Self.value(.dateTime, local)
    case ("toEpochMilli", 0): return .long(instant.milliseconds)
    case ("toEpochSecond", 0): return .long(instant.seconds)
    case ("toEpochDay", 0): return .long(instant.seconds / 86_400)
    case ("atZone", 1), ("withZoneSameInstant", 1), ("atStartOfDay", 1), ("toInstant", 1):
      guard let zone = TimeZone(first.text) else { return nil }
      if kind == .zoned || kind == .instant { return Self.value(.zoned, instant, zone) }
      let zoned = Self.value(.zoned, local: instant, zone)
      return name == "toInstant" ? zoned?.time?.call(name, []) : zoned
    case ("isBefore", 1), ("isAfter", 1), ("isEqual", 1):
      guard let other = first.time?.instant else { return nil }
      return .bool(
        name == "isEqual"
          ? instant == other : name == "isBefore" ? instant < other : other < instant)
    case ("truncatedTo", 1):
      guard let length = Self.milliseconds[first.text], length <= 86_400_000 else { return nil }
      let start = Calendar.floorDivide(local.milliseconds, length).quotient * length
      return Self.value(kind, local: Instant(milliseconds: start), zone)
    case ("format", 1): return formatted(first.text)
    case ("until", 2):
      return Self.call("between", onConstant: arguments[1].text, [.object(.time(self)), first])
    default:
      let prefix = name.hasPrefix("plus") ? "plus" : "minus"
      guard name.hasPrefix(prefix), let count = first.integer, count.magnitude < 1 << 45,
        arguments.count == (name == prefix ? 2 : 1)
      else { return nil }
      let unit = name == prefix ? arguments[1].text : name.dropFirst(prefix.count).uppercased()
      return moved(by: prefix == "plus" ? count : -count, unit)
    }
  }

  private func formatted(_ pattern: String) -> ScriptValue? {
    var time = self
    switch pattern {
    case "ISO_LOCAL_DATE": time.kind = .date
    case "ISO_LOCAL_DATE_TIME": time.kind = .dateTime
    case "ISO_INSTANT": time.zone = .utc
    case "ISO_OFFSET_DATE_TIME", "ISO_ZONED_DATE_TIME", "ISO_DATE_TIME": break
    default: return (try? DateFormat(pattern)).map { .string($0.text(instant, in: zone)) }
    }
    return .string(time.text(hasSeconds: true, hasRegion: pattern != "ISO_OFFSET_DATE_TIME"))
  }

  /// Adds a duration. Days and longer units shift the local time, and shorter ones the instant.
  private func moved(by count: Int64, _ unit: String) -> ScriptValue? {
    let units: [String: CalendarUnit] = [
      "DAYS": .day, "WEEKS": .week, "MONTHS": .month, "YEARS": .year,
    ]
    if let unit = units[unit] {
      return unit.adding(Int(count), to: local.seconds).flatMap {
        Self.value(kind, local: Instant(seconds: $0, nanoseconds: instant.nanoseconds), zone)
      }
    }
    guard let length = Self.milliseconds[unit], count.magnitude < (1 << 60) / UInt64(length) else {
      return nil
    }
    let shifted = Instant(milliseconds: instant.milliseconds + count * length)
    let nanoseconds = shifted.nanoseconds + instant.nanoseconds % 1_000_000
    return Self.value(kind, Instant(seconds: shifted.seconds, nanoseconds: nanoseconds), zone)
  }

  private static func parse(_ kind: Kind, _ whole: String, _ pattern: String?) -> ScriptValue? {
    let parts = whole.split { $0 == "[" || $0 == "]" }.map(String.init)
    guard let text = parts.first else { return nil }
    let isISO = pattern?.hasPrefix("ISO_") ?? true
    let offset =
      text.hasSuffix("Z")
      ? "Z"
      : text.contains(":") ? text.lastIndex { "+-".contains($0) }.map { String(text[$0...]) } : nil
    let zone = (parts.count > 1 ? parts[1] : offset.flatMap { $0.count <= 6 ? $0 : nil }).flatMap {
      TimeZone($0)
    }
    guard
      !isISO
        || (zone != nil) == (kind == .zoned || kind == .instant)
          && text.contains("T") == (kind != .date),
      let instant = isISO ? Instant(iso: text) : (try? DateFormat(pattern ?? ""))?.parse(text)
    else { return nil }
    if kind == .zoned || kind == .instant {
      return value(kind, instant, kind == .zoned ? zone ?? .utc : .utc)
    }
    return value(
      kind, local: ScriptTime(kind: kind, instant: instant, zone: zone ?? .utc).local, .utc)
  }

  /// Calls a static method.
  static func call(_ name: String, ofClass type: String, _ arguments: [ScriptValue]) -> ScriptValue?
  {
    let first = arguments.first ?? .null
    switch (type, name, arguments.count) {
    case (_, "parse", 1...2):
      return Kind(rawValue: type).flatMap {
        parse($0, first.text, arguments.dropFirst().first?.text)
      }
    case ("ZonedDateTime", "ofInstant", 2), ("LocalDateTime", "ofInstant", 2):
      let zoned = first.time?.call("atZone", [arguments[1]])
      return type == "ZonedDateTime" ? zoned : zoned?.time?.call("toLocalDateTime", [])
    case ("Instant", "ofEpochMilli", 1), ("Instant", "ofEpochSecond", 1):
      guard let number = first.number else { return nil }
      let milliseconds = Int64(clampedTo: number * (name == "ofEpochMilli" ? 1 : 1000))
      return value(.instant, Instant(milliseconds: Instant.clamped(milliseconds)))
    case ("LocalDate", "of", 3), ("LocalDateTime", "of", 5...7), ("ZonedDateTime", "of", 8):
      let numbers = arguments.prefix(7).map { Int($0.integer ?? -1) } + [0, 0, 0, 0]
      let limits = [0...9999, 1...12, 1...31, 0...23, 0...59, 0...59, 0...999_999_999]
      guard zip(limits, numbers).allSatisfy({ $0.contains($1) }), let kind = Kind(rawValue: type),
        numbers[2] <= Calendar.dayCount(year: numbers[0], month: numbers[1]),
        let zone = kind == .zoned ? TimeZone(arguments[7].text) : .utc
      else { return nil }
      var time = LocalDateTime()
      (time.year, time.month, time.day) = (numbers[0], numbers[1], numbers[2])
      (time.hour, time.minute, time.second) = (numbers[3], numbers[4], numbers[5])
      return value(
        kind, local: Instant(seconds: time.localSeconds, nanoseconds: Int64(numbers[6])), zone)
    case ("Duration", "between", 2):
      return call(name, onConstant: "MILLIS", arguments)?.integer.map {
        .object(.duration(milliseconds: $0))
      }
    case ("DateTimeFormatter", "ofPattern", 1...2):
      return arguments.count == 1 || englishLocales.contains(arguments[1].text) ? first : nil
    case ("ZoneId", "of", 1), ("ZoneOffset", "of", 1):
      return TimeZone(first.text) == nil ? nil : first
    default: return nil
    }
  }

  /// Calls a method of a unit, a day, a month or a formatter.
  static func call(_ name: String, onConstant text: String, _ arguments: [ScriptValue])
    -> ScriptValue?
  {
    if name == "format", arguments.count == 1 { return arguments[0].time?.formatted(text) }
    if name == "between", arguments.count == 2, let a = arguments[0].time, var b = arguments[1].time
    {
      b.zone = a.zone
      if let length = milliseconds[text] {
        let (start, end) = length >= 86_400_000 ? (a.local, b.local) : (a.instant, b.instant)
        return .long((end.milliseconds &- start.milliseconds) / length)
      }
      guard text == "MONTHS" || text == "YEARS" else { return nil }
      // A month has at most 32 days in this count, so a partial month is truncated.
      let (start, end) = (a.monthPosition, b.monthPosition)
      return .long((end - start) / (32 * 86_400) / (text == "YEARS" ? 12 : 1))
    }
    guard let index = days.firstIndex(of: text) ?? months.firstIndex(of: text) else { return nil }
    switch name {
    case "getValue" where arguments.isEmpty: return .int(Int64(index + 1))
    case "name" where arguments.isEmpty: return .string(text)
    case "getDisplayName" where arguments.count == 2 && englishLocales.contains(arguments[1].text):
      let word = text.prefix(1) + text.dropFirst().lowercased()
      let style = arguments[0].text
      return .string(
        String(
          word.prefix(style.hasPrefix("SHORT") ? 3 : style.hasPrefix("NARROW") ? 1 : word.count)))
    default: return nil
    }
  }

  private var monthPosition: Int64 {
    let time = fields
    return Int64(time.year * 12 + time.month) * 32 * 86_400 + local.seconds
      - CalendarUnit.month.start(of: local.seconds)
  }
}

extension ScriptValue {
  var time: ScriptTime? {
    switch self {
    case .date(let instant): ScriptTime(kind: .zoned, instant: instant, isDocumentValue: true)
    case .object(.time(let time)): time
    default: nil
    }
  }
}
