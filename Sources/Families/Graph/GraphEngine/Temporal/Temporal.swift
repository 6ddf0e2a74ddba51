import EngineAPI

/// A Cypher temporal value.
///
/// | kind | has a day | has a time | has a zone |
/// | --- | --- | --- | --- |
/// | `date` | yes | | |
/// | `localTime` | | yes | |
/// | `time` | | yes | yes |
/// | `localDateTime` | yes | yes | |
/// | `dateTime` | yes | yes | yes |
///
/// A value can also be a duration, which has none of these components.
enum Temporal: Equatable, Sendable {
  /// Days since 1970-01-01.
  case date(Int)
  /// Nanoseconds since midnight.
  case localTime(Int64)
  case time(Int64, Zone)
  case localDateTime(Int, Int64)
  case dateTime(Int, Int64, Zone)
  case duration(Duration)

  enum Kind: Sendable {
    case date, localTime, time, localDateTime, dateTime

    var hasDay: Bool { self != .localTime && self != .time }
    var hasTime: Bool { self != .date }
    var hasZone: Bool { self == .time || self == .dateTime }

    /// The name of the Cypher function that constructs this kind.
    var name: String {
      switch self {
      case .date: "date"
      case .localTime: "localtime"
      case .time: "time"
      case .localDateTime: "localdatetime"
      case .dateTime: "datetime"
      }
    }
  }

  /// A UTC offset, and the time zone's name if one was given.
  struct Zone: Equatable, Sendable {
    var name: String?
    var offsetSeconds: Int

    static let utc = Zone(name: nil, offsetSeconds: 0)

    /// The offset in ISO 8601 form: `+01:00` or `Z`.
    var offsetText: String {
      if offsetSeconds == 0 { return "Z" }
      let seconds = abs(offsetSeconds)
      let text =
        (offsetSeconds < 0 ? "-" : "+") + twoDigits(seconds / 3600) + ":"
        + twoDigits(seconds / 60 % 60)
      return seconds % 60 == 0 ? text : text + ":" + twoDigits(seconds % 60)
    }
  }

  static let nanosecondsPerSecond: Int64 = 1_000_000_000
  static let nanosecondsPerDay: Int64 = 86_400 * nanosecondsPerSecond
  static let secondsPerDay = 86_400

  /// Nil for a duration.
  var kind: Kind? {
    switch self {
    case .date: .date
    case .localTime: .localTime
    case .time: .time
    case .localDateTime: .localDateTime
    case .dateTime: .dateTime
    case .duration: nil
    }
  }

  var typeName: String {
    switch self {
    case .date: "Date"
    case .localTime: "LocalTime"
    case .time: "Time"
    case .localDateTime: "LocalDateTime"
    case .dateTime: "DateTime"
    case .duration: "Duration"
    }
  }

  var day: Int? {
    switch self {
    case .date(let day), .localDateTime(let day, _), .dateTime(let day, _, _): day
    case .localTime, .time, .duration: nil
    }
  }

  var nanoseconds: Int64? {
    switch self {
    case .localTime(let time), .time(let time, _), .localDateTime(_, let time),
      .dateTime(_, let time, _):
      time
    case .date, .duration: nil
    }
  }

  var zone: Zone? {
    switch self {
    case .time(_, let zone), .dateTime(_, _, let zone): zone
    default: nil
    }
  }

  /// Builds a value from its components, ignoring those that the kind does not have.
  init(_ kind: Kind, day: Int, nanoseconds: Int64, zone: Zone) {
    self =
      switch kind {
      case .date: .date(day)
      case .localTime: .localTime(nanoseconds)
      case .time: .time(nanoseconds, zone)
      case .localDateTime: .localDateTime(day, nanoseconds)
      case .dateTime: .dateTime(day, nanoseconds, zone)
      }
  }

  /// Converts a zoned date and time to Unix seconds and nanoseconds.
  static func instant(_ day: Int, _ nanoseconds: Int64, _ zone: Zone) -> (seconds: Int, nanos: Int)
  {
    let (seconds, nanos) = nanoseconds.quotientAndRemainder(dividingBy: nanosecondsPerSecond)
    return (day * secondsPerDay + Int(seconds) - zone.offsetSeconds, Int(nanos))
  }

  // Ordering.

  /// The rank of this kind among temporal types in ORDER BY.
  var rank: Int {
    switch self {
    case .dateTime: 0
    case .localDateTime: 1
    case .date: 2
    case .time: 3
    case .localTime: 4
    case .duration: 5
    }
  }

  /// Compares as `<` does; nil for different kinds and for durations, which are not comparable.
  static func relation(_ a: Temporal, _ b: Temporal) -> GraphValue.Relation? {
    guard a.rank == b.rank, a.rank < 5 else { return nil }
    let order = compare(a, b)
    return order < 0 ? .less : order == 0 ? .equal : .greater
  }

  /// Compares two values of the same kind for sorting.
  static func compare(_ a: Temporal, _ b: Temporal) -> Int {
    let (first, second) = (a.sortKey, b.sortKey)
    if first != second { return first.lexicographicallyPrecedes(second) ? -1 : 1 }
    let (one, other) = (a.zone?.name ?? "", b.zone?.name ?? "")
    return one == other ? 0 : one < other ? -1 : 1
  }

  /// A sort key that is compared lexicographically.
  private var sortKey: [Int] {
    switch self {
    case .date(let day): return [day]
    case .localTime(let time): return [Int(time)]
    case .time(let time, let zone):
      return [Int(time) - zone.offsetSeconds * Int(Self.nanosecondsPerSecond), zone.offsetSeconds]
    case .localDateTime(let day, let time): return [day, Int(time)]
    case .dateTime(let day, let time, let zone):
      let (seconds, nanos) = Self.instant(day, time, zone)
      return [seconds, nanos, zone.offsetSeconds]
    case .duration(let duration):
      return [duration.averageSeconds, duration.nanoseconds, duration.months, duration.days]
    }
  }

  /// Appends an order-preserving key. Equal values have equal keys.
  func appendKey(to bytes: inout [UInt8]) {
    bytes.append(UInt8(rank))
    for number in sortKey { OrderedEncoding.append(Int64(number), to: &bytes) }
    OrderedEncoding.append((zone?.name ?? "").utf8, to: &bytes)
  }

  // On-disk encoding.

  func appendStored(to bytes: inout [UInt8]) {
    bytes.append(UInt8(rank))
    if case .duration(let duration) = self {
      for part in [duration.months, duration.days, duration.seconds, duration.nanoseconds] {
        bytes.append(number: part)
      }
      return
    }
    bytes.append(number: day ?? 0)
    bytes.append(number: nanoseconds ?? 0)
    bytes.append(number: zone?.offsetSeconds ?? 0)
    bytes.append(text: zone?.name ?? "")
  }

  init(readingStored reader: inout RecordReader) throws(RecordError) {
    let rank = try reader.byte()
    if rank == 5 {
      let months: Int = try reader.number()
      let days: Int = try reader.number()
      let seconds: Int = try reader.number()
      self = .duration(
        Duration(months: months, days: days, seconds: seconds, nanoseconds: try reader.number()))
      return
    }
    let kinds: [Kind] = [.dateTime, .localDateTime, .date, .time, .localTime]
    guard rank < kinds.count else { throw reader.makeError("unknown kind of time") }
    let day: Int = try reader.number()
    let nanoseconds: Int64 = try reader.number()
    let offset: Int = try reader.number()
    let name = try reader.text()
    self.init(
      kinds[Int(rank)], day: day, nanoseconds: nanoseconds,
      zone: Zone(name: name.isEmpty ? nil : name, offsetSeconds: offset))
  }
}

func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
