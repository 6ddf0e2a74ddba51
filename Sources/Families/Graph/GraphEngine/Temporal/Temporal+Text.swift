import DateTime

/// Formatting and component access for temporal values.
extension Temporal {
  /// ISO 8601 as cypher-shell prints it, which omits zero seconds.
  var text: String { text(alwaysSeconds: false) }

  /// - Parameter alwaysSeconds: true for the form that `toString()` returns.
  func text(alwaysSeconds: Bool) -> String {
    if case .duration(let duration) = self { return duration.text }
    let parts = [day.map(Self.dateText), nanoseconds.map { Self.timeText($0, alwaysSeconds) }]
    let local = parts.compactMap { $0 }.joined(separator: "T")
    guard let zone else { return local }
    guard let name = zone.name, day != nil else { return local + zone.offsetText }
    return local + zone.offsetText + "[\(name)]"
  }

  private static func dateText(_ day: Int) -> String {
    let date = CivilDate(daysSince1970: day)
    return date.year > 9999 ? "+" + date.text : date.text
  }

  private static func timeText(_ nanoseconds: Int64, _ alwaysSeconds: Bool) -> String {
    let (seconds, nanos) = Int(nanoseconds).quotientAndRemainder(dividingBy: 1_000_000_000)
    let text = twoDigits(seconds / 3600) + ":" + twoDigits(seconds / 60 % 60)
    if !alwaysSeconds, seconds % 60 == 0, nanos == 0 { return text }
    return text + ":" + twoDigits(seconds % 60) + fraction(nanos)
  }

  /// Fractional seconds without trailing zeros, such as `.5`; empty for 0.
  static func fraction(_ nanoseconds: Int) -> String {
    guard nanoseconds != 0 else { return "" }
    var digits = String("\(1_000_000_000 + nanoseconds)".dropFirst())
    while digits.hasSuffix("0") { digits.removeLast() }
    return "." + digits
  }

  /// The component with the given case-insensitive name: `d.year`, `d.epochmillis`.
  subscript(name: String) -> GraphValue? { part(name) ?? part(name.lowercased()) }

  /// - Parameter name: the component's name in lowercase.
  private func part(_ name: String) -> GraphValue? {
    if case .duration(let duration) = self { return duration[name].map { .integer(Int64($0)) } }
    if let day, let value = Self.part(name, ofDay: day) { return .integer(Int64(value)) }
    if let nanoseconds, let value = Self.part(name, ofTime: Int(nanoseconds)) {
      return .integer(Int64(value))
    }
    guard let zone else { return nil }
    switch name {
    case "timezone": return .text(zone.name ?? zone.offsetText)
    case "offset": return .text(zone.offsetText)
    case "offsetminutes": return .integer(Int64(zone.offsetSeconds / 60))
    case "offsetseconds": return .integer(Int64(zone.offsetSeconds))
    default: break
    }
    guard case .dateTime(let day, let time, _) = self else { return nil }
    let (seconds, nanos) = Self.instant(day, time, zone)
    return switch name {
    case "epochseconds": .integer(Int64(seconds))
    case "epochmillis": .integer(Int64(seconds &* 1000 &+ nanos / 1_000_000))
    default: nil
    }
  }

  private static func part(_ name: String, ofDay day: Int) -> Int? {
    let date = CivilDate(daysSince1970: day)
    let julianDay = day + Calendar.unixEpochDay
    switch name {
    case "year": return date.year
    case "quarter": return (date.month + 2) / 3
    case "month": return date.month
    case "week": return Calendar.isoWeek(julianDay: julianDay).week
    case "weekyear": return Calendar.isoWeek(julianDay: julianDay).year
    case "dayofquarter", "quarterday":
      let first = CivilDate(year: date.year, month: (date.month - 1) / 3 * 3 + 1, day: 1)
      return day - first.daysSince1970 + 1
    case "day": return date.day
    case "ordinalday":
      return Calendar.dayOfYear(year: date.year, month: date.month, day: date.day)
    case "dayofweek", "weekday":
      let weekday = Calendar.weekday(julianDay: julianDay)
      return weekday == 0 ? 7 : weekday
    default: return nil
    }
  }

  private static func part(_ name: String, ofTime nanoseconds: Int) -> Int? {
    let (seconds, nanos) = nanoseconds.quotientAndRemainder(dividingBy: 1_000_000_000)
    return switch name {
    case "hour": seconds / 3600
    case "minute": seconds / 60 % 60
    case "second": seconds % 60
    case "millisecond": nanos / 1_000_000
    case "microsecond": nanos / 1000
    case "nanosecond": nanos
    default: nil
    }
  }
}
