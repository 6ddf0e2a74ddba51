import DateTime

/// Java's dates, as far as scripts ask them: `doc['@timestamp'].value.dayOfWeekEnum`.
enum ScriptDates {
  /// Classes that scripts name.
  static let classes: Set<String> = [
    "ZonedDateTime", "Instant", "DateTimeFormatter", "TextStyle", "Locale", "ChronoUnit", "ZoneId",
  ]

  /// The locales whose rules are known here.
  static let englishLocales: Set<String> = ["ROOT", "ENGLISH", "US", "UK"]

  private static let months = [
    "JANUARY", "FEBRUARY", "MARCH", "APRIL", "MAY", "JUNE", "JULY", "AUGUST", "SEPTEMBER",
    "OCTOBER", "NOVEMBER", "DECEMBER",
  ]

  private static let days = [
    "MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY", "SATURDAY", "SUNDAY",
  ]

  private static let seconds: [String: Int64] = [
    "weeks": 604_800, "days": 86_400, "hours": 3600, "minutes": 60, "seconds": 1,
  ]

  /// `date.year`; nil if dates have no such part.
  static func part(_ name: String, of moment: Instant) -> ScriptValue? {
    let time = LocalDateTime(moment.seconds, nanosecond: Int(moment.nanoseconds))
    let weekday = Calendar.weekday(
      julianDay: Calendar.julianDay(year: time.year, month: time.month, day: time.day))
    let number: Int
    switch name {
    case "year": number = time.year
    case "month": return .string(months[time.month - 1])
    case "monthValue", "monthOfYear": number = time.month
    case "dayOfMonth": number = time.day
    case "dayOfYear": number = Calendar.dayOfYear(year: time.year, month: time.month, day: time.day)
    case "dayOfWeek": number = weekday == 0 ? 7 : weekday
    case "dayOfWeekEnum": return .string(days[(weekday + 6) % 7])
    case "hour", "hourOfDay": number = time.hour
    case "minute", "minuteOfHour": number = time.minute
    case "second", "secondOfMinute": number = time.second
    case "nano": number = time.nanosecond
    case "millis": return .int(moment.milliseconds)
    default: return nil
    }
    return .int(Int64(number))
  }

  static func call(_ name: String, on moment: Instant, _ arguments: [ScriptValue]) -> ScriptValue? {
    if name.hasPrefix("get"), arguments.isEmpty {
      let own = name.dropFirst(3)
      if let part = part(own.prefix(1).lowercased() + own.dropFirst(), of: moment) { return part }
    }
    guard arguments.count == (name.hasPrefix("to") || name.hasPrefix("get") ? 0 : 1) else {
      return nil
    }
    switch name {
    case "toInstant", "toZonedDateTime": return .date(moment)
    case "atZone", "withZoneSameInstant":
      return ["Z", "UTC"].contains(arguments.first?.text) ? .date(moment) : nil
    case "toEpochMilli": return .int(moment.milliseconds)
    case "toEpochSecond", "getEpochSecond": return .int(moment.seconds)
    case "isBefore", "isAfter", "isEqual", "compareTo":
      guard case .date(let other)? = arguments.first else { return nil }
      switch name {
      case "isBefore": return .bool(moment < other)
      case "isAfter": return .bool(other < moment)
      case "isEqual": return .bool(moment == other)
      default: return .int(moment == other ? 0 : moment < other ? -1 : 1)
      }
    case "format":
      return (try? DateFormat(arguments.first?.text ?? "")).map { .string($0.text(moment)) }
    default: return moved(moment, name, arguments.first?.number).map { .date($0) }
    }
  }

  /// `plusDays(1)`, `minusMonths(3)`
  private static func moved(_ moment: Instant, _ name: String, _ count: Double?) -> Instant? {
    guard let count, name.hasPrefix("plus") || name.hasPrefix("minus") else { return nil }
    let isForward = name.hasPrefix("plus")
    let unit = name.dropFirst(isForward ? 4 : 5).lowercased()
    // No date is further away.
    let distance = Int64(clampedTo: min(max(count, -1e10), 1e10)) * (isForward ? 1 : -1)
    var result = moment
    if let length = seconds[unit] {
      result.seconds += distance * length
    } else {
      guard unit == "months" || unit == "years" else { return nil }
      var time = LocalDateTime(moment.seconds)
      let (year, month) = Calendar.floorDivide(
        Int64(time.year * 12 + time.month - 1) + distance * (unit == "years" ? 12 : 1), 12)
      (time.year, time.month) = (Int(year), Int(month) + 1)
      time.day = min(time.day, Calendar.dayCount(year: time.year, month: time.month))
      guard time.year.magnitude <= 200_000_000 else { return nil }
      result.seconds = time.localSeconds
    }
    return result.isValid ? result : nil
  }

  /// `ZonedDateTime.parse('2024-01-01T00:00:00Z')`
  static func call(_ name: String, ofClass type: String, _ arguments: [ScriptValue])
    -> ScriptValue?
  {
    let first = arguments.first ?? .null
    if name == "parse", type == "ZonedDateTime", arguments.count == 2 {
      // Only a formatter for the default format can be honored.
      guard arguments[1].text.hasPrefix("ISO_") else { return nil }
    } else if name == "ofPattern", arguments.count == 2 {
      guard englishLocales.contains(arguments[1].text) else { return nil }
    } else if arguments.count != (name == "ofInstant" ? 2 : 1) {
      return nil
    }
    switch (type, name) {
    case ("ZonedDateTime", "parse"), ("Instant", "parse"):
      return Instant(iso: first.text).map { .date($0) }
    case ("ZonedDateTime", "ofInstant"):
      guard case .date(let moment) = first else { return nil }
      return call("atZone", on: moment, Array(arguments.dropFirst()))
    case ("Instant", "ofEpochMilli"):
      return first.number.map {
        .date(Instant(milliseconds: Instant.nearest(Int64(clampedTo: $0))))
      }
    case ("DateTimeFormatter", "ofPattern"), ("ZoneId", "of"): return .string(first.text)
    default: return nil
    }
  }

  /// Of names of days, months and units: `MONDAY.getDisplayName(TextStyle.SHORT, Locale.ROOT)`.
  static func call(_ name: String, ofName text: String, _ arguments: [ScriptValue])
    -> ScriptValue?
  {
    if name == "between", let length = seconds[text.lowercased()] ?? (text == "MILLIS" ? 0 : nil),
      arguments.count == 2, case .date(let a) = arguments[0], case .date(let b) = arguments[1]
    {
      let difference = b.milliseconds &- a.milliseconds
      return .int(length == 0 ? difference : difference / (length * 1000))
    }
    guard let place = days.firstIndex(of: text) ?? months.firstIndex(of: text) else { return nil }
    switch name {
    case "getValue" where arguments.isEmpty: return .int(Int64(place + 1))
    case "getDisplayName" where arguments.count == 2 && englishLocales.contains(arguments[1].text):
      let word = text.prefix(1) + text.dropFirst().lowercased()
      let style = arguments[0].text
      return .string(
        String(
          word.prefix(style.hasPrefix("SHORT") ? 3 : style.hasPrefix("NARROW") ? 1 : word.count)))
    default: return nil
    }
  }
}
