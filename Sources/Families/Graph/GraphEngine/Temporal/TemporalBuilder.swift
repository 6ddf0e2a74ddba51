import DateTime
import EngineAPI

/// Builds temporal values from maps: `date({year: 1984, week: 10})`, `time({time: other, second:
/// 42})`.
///
/// An omitted field comes from the base value, or else defaults to its minimum. Without a base
/// value, a field may be omitted only if all smaller ones are too.
struct TemporalBuilder {
  let kind: Temporal.Kind
  let map: TemporalFields
  let defaultZone: Temporal.Zone

  private var day = 0
  private var nanoseconds: Int64 = 0
  private var zone: Temporal.Zone
  private var hasBaseDay = false
  private var hasBaseTime = false

  /// - Throws: `ArgumentError` if the fields do not form a valid value.
  static func build(
    _ kind: Temporal.Kind, from map: GraphMap, defaultZone: Temporal.Zone
  ) throws(EngineError) -> Temporal {
    var builder = try TemporalBuilder(kind, map, defaultZone)
    try builder.selectBases()
    return try builder.finish()
  }

  /// Applies the overrides in `map` to a truncated value.
  static func adjust(
    _ base: Temporal, as kind: Temporal.Kind, with map: GraphMap, defaultZone: Temporal.Zone
  ) throws(EngineError) -> Temporal {
    var builder = try TemporalBuilder(kind, map, defaultZone)
    let bases = ["date", "time", "datetime", "epochSeconds", "epochMillis"]
    if let name = bases.first(where: { builder.map[$0] != nil }) {
      throw .argument("Cannot assign \(name) when truncating")
    }
    builder.day = base.day ?? 0
    builder.nanoseconds = base.nanoseconds ?? 0
    builder.zone = base.zone ?? defaultZone
    (builder.hasBaseDay, builder.hasBaseTime) = (true, true)
    if let name = builder.map["timezone"] { builder.zone = try builder.readZone(name) }
    return try builder.finish()
  }

  private init(_ kind: Temporal.Kind, _ map: GraphMap, _ defaultZone: Temporal.Zone)
    throws(EngineError)
  {
    self.kind = kind
    self.map = try TemporalFields(map, for: kind)
    self.defaultZone = defaultZone
    zone = defaultZone
  }

  private func field(_ name: String) throws(EngineError) -> Int? {
    switch map[name] {
    case nil: return nil
    case .integer(let value)?:
      guard value.magnitude < 1 << 40 else { throw .argument("\(name) is out of range: \(value)") }
      return Int(value)
    case let other?:
      throw .argument("\(name) must be an integer value, but was \(other.typeNameWithArticle)")
    }
  }

  private func base(_ name: String) throws(EngineError) -> Temporal? {
    guard let value = map[name] else { return nil }
    guard case .temporal(let base) = value, base.kind != nil else {
      throw .argument("Cannot select \(name) from \(value.typeNameWithArticle)")
    }
    return base
  }

  /// The instant given by `epochSeconds` or `epochMillis`; nil if the map has neither.
  private func epochInstant() throws(EngineError) -> Temporal? {
    guard kind == .dateTime, let value = map["epochSeconds"] ?? map["epochMillis"] else {
      return nil
    }
    let perDay = Int64(Temporal.secondsPerDay) * (map["epochSeconds"] == nil ? 1000 : 1)
    guard case .integer(let count) = value, abs(count / perDay) < 1 << 32 else {
      throw .argument("Invalid timestamp: \(ValueText.text(of: value))")
    }
    let (day, rest) = Calendar.floorDivide(count, perDay)
    return .dateTime(Int(day), rest * (Temporal.nanosecondsPerDay / perDay), .utc)
  }

  private func readZone(_ value: GraphValue) throws(EngineError) -> Temporal.Zone {
    guard case .text(let text) = value,
      let zone = TemporalReader.zone(text, day: day, nanoseconds: nanoseconds)
    else { throw .argument("Cannot parse a time zone: \(ValueText.text(of: value))") }
    return zone
  }

  /// Copies components from the base values. A zoned time is converted to the requested zone; a
  /// local time is used unchanged.
  private mutating func selectBases() throws(EngineError) {
    var whole = try epochInstant()
    if whole == nil { whole = try base("datetime") }
    if let dayBase = try base("date") ?? whole {
      guard let day = dayBase.day else {
        throw .argument("Cannot get the date of a \(dayBase.typeName)")
      }
      self.day = day
      hasBaseDay = true
    }
    let timeBase = try base("time") ?? whole
    if let timeBase {
      guard let time = timeBase.nanoseconds ?? (whole == nil ? nil : 0) else {
        throw .argument("Cannot get the time of a \(timeBase.typeName)")
      }
      nanoseconds = time
      hasBaseTime = true
    }
    if let zone = timeBase?.zone { self.zone = zone }
    guard kind.hasZone, let wanted = map["timezone"] else { return }
    guard var old = timeBase?.zone else {
      zone = try readZone(wanted)
      return
    }
    if whole == nil, kind.hasDay, let name = old.name {
      // The time moves to another date, on which the zone may have a different offset.
      old =
        Temporal.Zone.named(name, day: try composeDay(), nanoseconds: nanoseconds) ?? old
    }
    var new = try readZone(wanted)
    let (seconds, _) = Temporal.instant(day, nanoseconds, old)
    new = new.at(unixSeconds: seconds)
    let shifted = nanoseconds + Int64(new.offsetSeconds - old.offsetSeconds) * 1_000_000_000
    let (days, rest) = Calendar.floorDivide(shifted, Temporal.nanosecondsPerDay)
    nanoseconds = rest
    if whole != nil { day += Int(days) }
    zone = new
  }

  private mutating func finish() throws(EngineError) -> Temporal {
    if kind.hasDay { day = try composeDay() }
    if kind.hasTime { nanoseconds = try composeTime() }
    if kind.hasZone, hasBaseTime {
      zone = zone.at(day: day, nanoseconds: nanoseconds)
    } else if kind.hasZone, let name = zone.name {
      zone = Temporal.Zone.named(name, day: day, nanoseconds: nanoseconds) ?? zone
    }
    return Temporal(kind, day: day, nanoseconds: nanoseconds, zone: zone).normalized
  }

  // Date fields.

  private func composeDay() throws(EngineError) -> Int {
    let date = CivilDate(daysSince1970: day)
    let year = try field("year")
    guard year != nil || hasBaseDay else { throw .argument("year must be specified") }
    if let year, abs(year) > 999_999_999 { throw .argument("Invalid value for Year: \(year)") }
    if !hasBaseDay {
      try map.require("week", for: "dayOfWeek")
      try map.require("quarter", for: "dayOfQuarter")
    }
    let result: Int?
    if let week = try field("week") {
      let (baseYear, _) = Calendar.isoWeek(julianDay: day + Calendar.unixEpochDay)
      result = Calendar.day(
        ofWeek: week, weekday: try field("dayOfWeek") ?? (hasBaseDay ? weekday : 1),
        in: year ?? baseYear)
    } else if let ordinal = try field("ordinalDay") {
      result = Calendar.day(ofYear: ordinal, in: year ?? date.year)
    } else if let quarter = try field("quarter") {
      let first = CivilDate(year: date.year, month: (date.month - 1) / 3 * 3 + 1, day: 1)
      let baseDay = hasBaseDay ? day - first.daysSince1970 + 1 : 1
      result = Calendar.day(
        ofQuarter: quarter, day: try field("dayOfQuarter") ?? baseDay, in: year ?? date.year)
    } else if let weekday = try field("dayOfWeek"), hasBaseDay {
      let (baseYear, week) = Calendar.isoWeek(julianDay: day + Calendar.unixEpochDay)
      result = Calendar.day(ofWeek: week, weekday: weekday, in: year ?? baseYear)
    } else if let dayOfQuarter = try field("dayOfQuarter"), hasBaseDay {
      result = Calendar.day(
        ofQuarter: (date.month + 2) / 3, day: dayOfQuarter, in: year ?? date.year)
    } else {
      result = try composeMonthDay(date, year)
    }
    guard let result else { throw .argument("Invalid date: there is no such day") }
    return result
  }

  private var weekday: Int {
    let weekday = Calendar.weekday(julianDay: day + Calendar.unixEpochDay)
    return weekday == 0 ? 7 : weekday
  }

  private func composeMonthDay(_ base: CivilDate, _ year: Int?) throws(EngineError) -> Int? {
    let (month, day) = (try field("month"), try field("day"))
    if !hasBaseDay, month == nil, day != nil { throw .argument("month must be specified") }
    let date = CivilDate(
      year: year ?? base.year, month: month ?? (hasBaseDay ? base.month : 1),
      day: day ?? (hasBaseDay ? base.day : 1))
    return date.isValid ? date.daysSince1970 : nil
  }

  // Time fields.

  private func composeTime() throws(EngineError) -> Int64 {
    let (hour, minute, second) = (try field("hour"), try field("minute"), try field("second"))
    let base = Int(nanoseconds)
    if !hasBaseTime {
      if hour == nil, !kind.hasDay || minute != nil || second != nil {
        throw .argument("hour must be specified")
      }
      if minute == nil, second != nil { throw .argument("minute must be specified") }
      try map.require("second", for: "millisecond", "microsecond", "nanosecond")
    }
    let parts = [
      hour ?? base / 3_600_000_000_000, minute ?? base / 60_000_000_000 % 60,
      second ?? base / 1_000_000_000 % 60,
    ]
    for (name, part, limit) in zip3(["hour", "minute", "second"], parts, [24, 60, 60])
    where !(0..<limit).contains(part) {
      throw .argument("Invalid value for \(name): \(part)")
    }
    let fraction = try composeFraction() ?? base % 1_000_000_000
    return Int64((parts[0] * 60 + parts[1]) * 60 + parts[2]) * 1_000_000_000 + Int64(fraction)
  }

  private func zip3(_ a: [String], _ b: [Int], _ c: [Int]) -> [(String, Int, Int)] {
    a.indices.map { (a[$0], b[$0], c[$0]) }
  }

  /// Sums `millisecond`, `microsecond` and `nanosecond`. Each must be less than one of the next
  /// larger unit given. Returns nil if none is given.
  private func composeFraction() throws(EngineError) -> Int? {
    let milli = try field("millisecond")
    let micro = try field("microsecond")
    let nano = try field("nanosecond")
    guard milli != nil || micro != nil || nano != nil else { return nil }
    let microMax = milli == nil ? 1_000_000 : 1000
    let nanoMax = micro != nil ? 1000 : milli != nil ? 1_000_000 : 1_000_000_000
    for (name, value, limit) in [
      ("millisecond", milli ?? 0, 1000), ("microsecond", micro ?? 0, microMax),
      ("nanosecond", nano ?? 0, nanoMax),
    ] where !(0..<limit).contains(value) {
      throw .argument("Invalid value for \(name): \(value)")
    }
    return (milli ?? 0) * 1_000_000 + (micro ?? 0) * 1000 + (nano ?? 0)
  }
}
