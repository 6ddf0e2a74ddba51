import DateTime
import EngineAPI
import SQLSyntax

/// The `datetime()` method, and comparison of its results.
extension JSONPathEvaluator {
  /// The ISO formats tried when `datetime()` has no template.
  private static let templates = [
    "yyyy-mm-dd", "HH24:MI:SSTZH:TZM", "HH24:MI:SSTZH", "HH24:MI:SS",
    "yyyy-mm-dd HH24:MI:SSTZH:TZM", "yyyy-mm-dd HH24:MI:SSTZH", "yyyy-mm-dd HH24:MI:SS",
    "yyyy-mm-dd\"T\"HH24:MI:SSTZH:TZM", "yyyy-mm-dd\"T\"HH24:MI:SSTZH",
    "yyyy-mm-dd\"T\"HH24:MI:SS",
  ].map { Array($0.utf8) }

  func parseDateTime(_ item: Item, _ template: [UInt8]?) throws(JSONPathError) -> JSONPathDateTime {
    guard let text = item.string else {
      throw Self.soft(
        .invalidArgumentForSQLJSONDatetimeFunction,
        "jsonpath item method .datetime() can only be applied to a string")
    }
    if let template {
      do throws(EngineError) { return try Self.parseDateTime(text, template) } catch {
        throw .soft(error)
      }
    }
    for template in Self.templates {
      if let parsed = try? Self.parseDateTime(text, template) { return parsed }
    }
    throw Self.soft(
      .invalidArgumentForSQLJSONDatetimeFunction,
      "datetime format is not recognized: \"\(String(decoding: text, as: UTF8.self))\"",
      hint: "Use a datetime template argument to specify the input data format.")
  }

  private static func parseDateTime(_ text: [UInt8], _ template: [UInt8]) throws(EngineError)
    -> JSONPathDateTime
  {
    let scanned = try ScannedDateTime(text, template, isStandard: true)
    let precision = scanned.fractionDigits > 0 ? Int32(scanned.fractionDigits) : -1
    func rounded(_ value: Int64) -> Int64 { DateTimeText.rounded(value, modifier: precision) }
    func zone(_ type: TypeID) throws(EngineError) -> Int {
      if let seconds = scanned.secondsEast { return seconds }
      let name = BuiltinTypes.byID[type]?.name ?? ""
      throw .sql(.invalidDatetimeFormat, "missing time zone in input string for type \(name)")
    }
    switch (scanned.hasDate, scanned.hasTime) {
    case (true, true):
      guard let local = scanned.fields.timestamp else {
        throw .sql(.datetimeFieldOverflow, "timestamp out of range")
      }
      guard scanned.hasZone else {
        return JSONPathDateTime(type: .timestamp, value: .int(rounded(local)))
      }
      let seconds = try zone(.timestamptz)
      let utc = local - Int64(seconds) * Calendar.microsecondsPerSecond
      guard DateTimeRange.isValid(timestamp: utc) else {
        throw .sql(.datetimeFieldOverflow, "timestamptz out of range")
      }
      return JSONPathDateTime(
        type: .timestamptz, value: .int(rounded(utc)), secondsEast: seconds)
    case (true, false):
      if scanned.hasZone {
        throw .sql(.invalidDatetimeFormat, "datetime format is zoned but not timed")
      }
      guard DateTimeRange.isValid(date: scanned.fields.date) else {
        throw .sql(
          .datetimeFieldOverflow, "date out of range: \"\(String(decoding: text, as: UTF8.self))\"")
      }
      return JSONPathDateTime(type: .date, value: .int(scanned.fields.date))
    case (false, true):
      let time = rounded(scanned.fields.timeOfDay)
      guard scanned.hasZone else { return JSONPathDateTime(type: .time, value: .int(time)) }
      let west = Int32(-(try zone(.timetz)))
      return JSONPathDateTime(
        type: .timetz, value: .timetz(TimeTZ(microseconds: time, zoneSecondsWest: west)))
    case (false, false):
      throw .sql(.invalidDatetimeFormat, "datetime format is not dated and not timed")
    }
  }

  /// Compares two datetime values, or returns nil if their types are not comparable.
  func compare(_ a: JSONPathDateTime, _ b: JSONPathDateTime) throws(JSONPathError) -> Int? {
    if a.type == .time || a.type == .timetz {
      guard b.type == .time || b.type == .timetz else { return nil }
      return ValueOrder.compare(
        try timeWithZone(a, a.type != b.type), try timeWithZone(b, a.type != b.type),
        as: a.type == b.type ? a.type : .timetz)
    }
    if b.type == .time || b.type == .timetz { return nil }
    let hasZone = a.type == .timestamptz || b.type == .timestamptz
    let (x, y) = (try comparableTimestamp(of: a, hasZone), try comparableTimestamp(of: b, hasZone))
    return x < y ? -1 : x > y ? 1 : 0
  }

  private func requireZone(_ from: String, _ to: String) throws(JSONPathError) {
    if usesZone { return }
    throw .hard(
      .sql(
        .featureNotSupported, "cannot convert value from \(from) to \(to) without time zone usage",
        hint: "Use *_tz() function for time zone support."))
  }

  private func timeWithZone(_ dateTime: JSONPathDateTime, _ converts: Bool)
    throws(JSONPathError) -> SQLValue
  {
    guard converts, case .int(let time) = dateTime.value else { return dateTime.value }
    try requireZone("time", "timetz")
    let east = context.settings.timeZone.secondsEast(at: context.transactionTime)
    return .timetz(TimeTZ(microseconds: time, zoneSecondsWest: Int32(-east)))
  }

  /// Converts a date or timestamp to a common timestamp scale for comparison.
  private func comparableTimestamp(of value: JSONPathDateTime, _ hasZone: Bool)
    throws(JSONPathError) -> Int64
  {
    guard case .int(let number) = value.value else { return 0 }
    var local = number
    if value.type == .date {
      guard let timestamp = try? TemporalCasts.timestamp(ofDate: number) else {
        return number < 0 ? .min : .max
      }
      local = timestamp
    }
    if !hasZone || value.type == .timestamptz { return local }
    try requireZone(value.type == .date ? "date" : "timestamp", "timestamptz")
    return context.settings.timeZone.instant(ofLocal: local)
  }
}
