import DateTime
import EngineAPI

extension Temporal {
  /// Implements `date.truncate('month', d, {day: 5})`: resets every component smaller than `unit`
  /// to its minimum, then applies the overrides in `map`.
  static func truncate(
    _ value: Temporal, to unit: String, as kind: Kind, with map: GraphMap, defaultZone: Zone
  ) throws(EngineError) -> Temporal {
    let name = unit.lowercased()
    var (day, time) = (value.day ?? 0, value.nanoseconds ?? 0)
    var map = map
    if let size = timeUnits[name] {
      guard value.nanoseconds != nil || value.day != nil, kind.hasTime else {
        throw .argument("Cannot truncate to \(unit) for a \(kind.name)")
      }
      time -= time % size
      map = keepingFraction(of: time, unitSize: size, in: map)
    } else {
      guard let truncated = truncatedDay(day, to: name) else {
        throw .argument("Unit is not supported: \(unit)")
      }
      guard value.day != nil || name == "day" else {
        throw .argument("Cannot truncate a \(value.typeName) to \(unit)")
      }
      guard kind.hasDay || name == "day" else {
        throw .argument("Cannot truncate to \(unit) for a \(kind.name)")
      }
      (day, time) = (truncated, 0)
    }
    let zone = value.zone ?? defaultZone
    return try TemporalBuilder.adjust(
      .dateTime(day, time, zone), as: kind, with: map, defaultZone: defaultZone)
  }

  private static let timeUnits: [String: Int64] = [
    "hour": 3_600_000_000_000, "minute": 60_000_000_000, "second": 1_000_000_000,
    "millisecond": 1_000_000, "microsecond": 1000,
  ]

  /// Overriding a smaller sub-second field keeps the larger ones, as when truncating to
  /// `millisecond` with `{nanosecond: 2}`.
  private static func keepingFraction(
    of time: Int64, unitSize: Int64, in map: GraphMap
  ) -> GraphMap {
    guard unitSize < 1_000_000_000, map["millisecond"] == nil else { return map }
    var map = map
    let fraction = time % 1_000_000_000
    if map["microsecond"] != nil {
      map.set("millisecond", .integer(fraction / 1_000_000))
    } else if case .integer(let nanos)? = map["nanosecond"], nanos < unitSize {
      map.set("nanosecond", .integer(fraction + nanos))
    }
    return map
  }

  private static func truncatedDay(_ day: Int, to unit: String) -> Int? {
    let date = CivilDate(daysSince1970: day)
    func first(of year: Int, month: Int = 1) -> Int {
      CivilDate(year: year, month: month, day: 1).daysSince1970
    }
    func floored(_ size: Int) -> Int {
      Int(Calendar.floorDivide(Int64(date.year), Int64(size)).0) * size
    }
    let julianDay = day + Calendar.unixEpochDay
    return switch unit {
    case "millennium": first(of: floored(1000))
    case "century": first(of: floored(100))
    case "decade": first(of: floored(10))
    case "year": first(of: date.year)
    case "weekyear":
      Calendar.isoYearStart(Calendar.isoWeek(julianDay: julianDay).year) - Calendar.unixEpochDay
    case "quarter": first(of: date.year, month: (date.month - 1) / 3 * 3 + 1)
    case "month": first(of: date.year, month: date.month)
    case "week": day - (Calendar.weekday(julianDay: julianDay) + 6) % 7
    case "day": day
    default: nil
    }
  }
}
