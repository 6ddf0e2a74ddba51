import DateTime
import EngineAPI

/// `toLocaleString`, `toLocaleDateString` and `toLocaleTimeString` of dates, in en-US.
///
/// **Source:** ECMA-402, `Intl.DateTimeFormat`, with the patterns of Node.js 20.
struct LocaleDate {
  private static let numeric = ["numeric", "2-digit"]
  private static let weekdays = [
    "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
  ]

  // The style of each field; nil if the field is not shown.
  private var weekday: String?
  private var year: String?
  private var month: String?
  private var day: String?
  private var hour: String?
  private var minute: String?
  private var second: String?
  private var hourCycle = "h12"
  private var zone = TimeZone.utc

  /// - Parameters:
  ///   - hasDate: whether the method shows the date by default.
  ///   - hasTime: whether the method shows the time by default.
  init(_ call: Invocation, _ method: String, hasDate: Bool, hasTime: Bool) throws(ScriptError) {
    try LocaleOptions.read(call, of: method) { options throws(ScriptError) in
      guard options.locale == "en-us" else { throw options.unsupportedLocale }
      if let name = try options.text("timeZone"), !["UTC", "GMT"].contains(name.uppercased()) {
        guard let found = TimeZone(region: name) else {
          throw call.realm.rangeError("Invalid time zone specified: \(name)")
        }
        zone = found
      }
      hourCycle = try options.choice("hourCycle", ["h12", "h23", "h24"]) ?? "h12"
      if let isTwelve = options.flag("hour12") { hourCycle = isTwelve ? "h12" : "h24" }
      let dateStyle =
        hasDate ? try options.choice("dateStyle", ["full", "long", "medium", "short"]) : nil
      let timeStyle = hasTime ? try options.choice("timeStyle", ["medium", "short"]) : nil
      guard dateStyle == nil, timeStyle == nil else { return apply(dateStyle, timeStyle) }
      try readFields(&options)
      let (showsDate, showsTime) = (
        (weekday ?? year ?? month ?? day) != nil, (hour ?? minute ?? second) != nil
      )
      let isDefault = !(hasDate && showsDate || hasTime && showsTime)
      if isDefault, hasDate { (year, month, day) = ("numeric", "numeric", "numeric") }
      if isDefault, hasTime { (hour, minute, second) = ("numeric", "numeric", "numeric") }
      let hasGap =
        month == nil && day != nil && (year ?? weekday) != nil
        || day == nil && weekday != nil && (month ?? year) != nil
        || minute == nil && hour != nil && second != nil
      if hasGap { throw options.unsupported("this combination of fields") }
    }
  }

  private mutating func readFields(_ options: inout LocaleOptions) throws(ScriptError) {
    weekday = try options.choice("weekday", ["long", "short"])
    year = try options.choice("year", Self.numeric)
    month = try options.choice("month", Self.numeric + ["long", "short"])
    day = try options.choice("day", Self.numeric)
    hour = try options.choice("hour", Self.numeric)
    minute = try options.choice("minute", Self.numeric)
    second = try options.choice("second", Self.numeric)
  }

  private mutating func apply(_ dateStyle: String?, _ timeStyle: String?) {
    if let dateStyle {
      (year, day) = (dateStyle == "short" ? "2-digit" : "numeric", "numeric")
      month = dateStyle == "short" ? "numeric" : dateStyle == "medium" ? "short" : "long"
      if dateStyle == "full" { weekday = "long" }
    }
    if let timeStyle {
      (hour, minute, second) = ("numeric", "numeric", timeStyle == "short" ? nil : "numeric")
    }
  }

  func text(of time: Double) -> String {
    let parts = DateText.Parts(Double(zone.local(milliseconds: Int64(time))))
    let (date, clock) = (dateText(parts), clockText(parts))
    guard !date.isEmpty, !clock.isEmpty else { return date + clock }
    let isWeekdayOnly =
      weekday != nil && day == nil && hour != nil
      && (minute != nil || hourCycle == "h12")
    return date + (month == "long" ? " at " : isWeekdayOnly ? " " : ", ") + clock
  }

  private static func digits(_ number: Int, _ style: String?) -> String? {
    style.map { $0 == "2-digit" ? DateText.padded(number % 100) : String(number) }
  }

  private static func name(_ text: String, _ style: String?) -> String? {
    style == "long" ? text : style == "short" ? String(text.prefix(3)) : nil
  }

  private func dateText(_ parts: DateText.Parts) -> String {
    let years = parts.year > 0 ? parts.year : 1 - parts.year
    let (year, day) = (Self.digits(years, year), Self.digits(parts.day, day))
    var date = [Self.digits(parts.month + 1, month), day, year].compactMap { $0 }.joined(
      separator: "/")
    if let name = Self.name(Calendar.monthNames[parts.month], month) {
      date = [name, day.map { year == nil ? $0 : $0 + "," }, year].compactMap { $0 }.joined(
        separator: " ")
    }
    guard let name = Self.name(Self.weekdays[parts.weekday], weekday) else { return date }
    return date.isEmpty ? name : name + ", " + date
  }

  private func clockText(_ parts: DateText.Parts) -> String {
    var fields: [String] = []
    if let hour {
      let cycle = hourCycle == "h12" ? 12 : 24
      let number = parts.hour % cycle == 0 && hourCycle != "h23" ? cycle : parts.hour % cycle
      fields += Self.digits(number, cycle == 12 ? hour : "2-digit").map { [$0] } ?? []
    }
    // Minutes and seconds have two digits, unless one of them is the only field.
    let style = [hour, minute, second].count { $0 != nil } > 1 ? "2-digit" : "numeric"
    fields += [minute.map { _ in parts.minute }, second.map { _ in parts.second }].compactMap {
      $0.flatMap { Self.digits($0, style) }
    }
    let period = hour != nil && hourCycle == "h12" ? (parts.hour < 12 ? " AM" : " PM") : ""
    return fields.joined(separator: ":") + period
  }
}
