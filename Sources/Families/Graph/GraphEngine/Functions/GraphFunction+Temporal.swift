import DateTime
import EngineAPI

extension GraphFunction {
  /// The constructors of a temporal type, such as `date()`, `date('2024-01-15')`, `date({year:
  /// 2024})`, `date(other)` and `date.truncate(…)`.
  private static func functions(of kind: Temporal.Kind) -> [GraphFunction] {
    let clocks = [".transaction", ".statement", ".realtime"].map { clock in
      GraphFunction.many(kind.name + clock, 0...1, .temporal) {
        (arguments, frame) throws(EngineError) in
        guard let argument = arguments.first else { return .temporal(now(kind, frame)) }
        guard case .text = argument else {
          if argument.isNull { return .null }
          let zone = try Options.read(argument, of: kind.name + clock + "()") {
            $0.value("timezone")
          }
          return .temporal(try now(kind, in: zone ?? .text("Z"), frame))
        }
        return .temporal(try now(kind, in: argument, frame))
      }
    }
    return clocks + [
      .many(kind.name, 0...1, .temporal) { (arguments, frame) throws(EngineError) in
        guard let argument = arguments.first else { return .temporal(now(kind, frame)) }
        return try value(argument, as: kind, frame)
      },
      .typed(
        kind.name + ".truncate", [.string, CypherType(.any), .map], optionalCount: 2, .temporal
      ) {
        (arguments, frame) throws(EngineError) in
        let base =
          arguments.count > 1 ? arguments[1] : .temporal(now(.dateTime, frame))
        guard case .temporal(let value) = base, value.kind != nil else {
          throw .type("\(kind.name).truncate() takes a temporal value")
        }
        return .temporal(
          try Temporal.truncate(
            value, to: ValueText.plain(arguments[0]), as: kind,
            with: GraphMap(arguments.count > 2 ? arguments[2] : nil), defaultZone: .utc))
      },
    ]
  }

  /// The current time in a time zone.
  private static func now(_ kind: Temporal.Kind, in zone: GraphValue, _ frame: Frame)
    throws(EngineError) -> Temporal
  {
    var components = GraphMap()
    components.set("datetime", .temporal(now(.dateTime, frame)))
    components.set("timezone", zone)
    let there = try TemporalBuilder.build(.dateTime, from: components, defaultZone: .utc)
    return Temporal(
      kind, day: there.day ?? 0, nanoseconds: there.nanoseconds ?? 0, zone: there.zone ?? .utc)
  }

  private static func now(_ kind: Temporal.Kind, _ frame: Frame) -> Temporal {
    let (seconds, milliseconds) = Calendar.floorDivide(frame.context.now, 1000)
    let instant = Temporal.dateTime(
      unixSeconds: Int(seconds), nanoseconds: Int(milliseconds) * 1_000_000, zone: .utc)
    return Temporal(
      kind, day: instant.day ?? 0, nanoseconds: instant.nanoseconds ?? 0, zone: .utc)
  }

  private static func value(_ argument: GraphValue, as kind: Temporal.Kind, _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    switch argument {
    case .null: return .null
    case .text(let text): return try .temporal(parsing: text, as: kind)
    case .map(let map):
      // A map with only `timezone` means the current time in that zone.
      if map.entries.count == 1, map.entries[0].name.lowercased() == "timezone" {
        return .temporal(try now(kind, in: map.entries[0].value, frame))
      }
      return .temporal(try TemporalBuilder.build(kind, from: map, defaultZone: .utc))
    case .temporal(let value) where value.kind != nil:
      guard !kind.hasDay || value.day != nil,
        !kind.hasTime || value.nanoseconds != nil || value.day != nil
      else { throw .argument("Cannot create a \(kind.name) from a \(value.typeName)") }
      return .temporal(
        Temporal(
          kind, day: value.day ?? 0, nanoseconds: value.nanoseconds ?? 0, zone: value.zone ?? .utc))
    default: throw .type("\(kind.name)() takes a string, a map or a temporal value")
    }
  }

  private static func difference(_ name: String, _ parts: Temporal.Difference) -> GraphFunction {
    .many("duration." + name, 2...2, .temporal) { (arguments, _) throws(EngineError) in
      if arguments.contains(where: \.isNull) { return .null }
      guard case .temporal(let first) = arguments[0], case .temporal(let second) = arguments[1],
        first.kind != nil, second.kind != nil
      else { throw .type("duration.\(name)() takes two temporal values") }
      return .temporal(.duration(Temporal.between(first, second, in: parts)))
    }
  }

  private static let durationUnits:
    [(name: String, months: Double, days: Double, nanoseconds: Int128)] = [
      ("years", 12, 0, 0), ("quarters", 3, 0, 0), ("months", 1, 0, 0), ("weeks", 0, 7, 0),
      ("days", 0, 1, 0), ("hours", 0, 0, 3_600_000_000_000), ("minutes", 0, 0, 60_000_000_000),
      ("seconds", 0, 0, 1_000_000_000), ("milliseconds", 0, 0, 1_000_000),
      ("microseconds", 0, 0, 1000), ("nanoseconds", 0, 0, 1),
    ]

  private static func duration(of map: GraphMap) throws(EngineError) -> Duration {
    var (months, days, nanos): (Double, Double, Int128) = (0, 0, 0)
    try TemporalFields.read(map, of: "duration()") { (options) throws(EngineError) in
      for unit in durationUnits {
        guard let value = options.value(unit.name) else { continue }
        guard let count = Arithmetic.number(value), abs(count) < 1e20 else {
          throw .argument("\(unit.name) must be a number in the range of an integer")
        }
        months += count * unit.months
        days += count * unit.days
        // A float cannot hold all digits of a large count of nanoseconds.
        let whole = if case .integer(let exact) = value { Int128(exact) } else { Int128(count) }
        let fraction = count - count.rounded(.towardZero)
        nanos += whole * unit.nanoseconds + Int128((fraction * Double(unit.nanoseconds)).rounded())
      }
    }
    guard
      let duration = Duration(
        months: months, days: days, seconds: Double(nanos / 1_000_000_000),
        nanoseconds: Double(nanos % 1_000_000_000))
    else { throw .argument("the duration is out of range") }
    return duration
  }

  static let temporalFunctions: [GraphFunction] =
    [Temporal.Kind.date, .localTime, .time, .localDateTime, .dateTime].flatMap(functions) + [
      .one("duration", [], .temporal) { (value, _) throws(EngineError) in
        switch value {
        case .map(let map): return .temporal(.duration(try duration(of: map)))
        case .text(let text): return try .temporal(parsing: text, as: nil)
        case .temporal(.duration): return value
        default: throw .type("duration() takes a map or a string")
        }
      },
      difference("between", .all), difference("inMonths", .months), difference("inDays", .days),
      difference("inSeconds", .seconds),
      .typed("datetime.fromepoch", [.number, .number], .temporal) {
        (arguments, _) throws(EngineError) in
        guard let seconds = Arithmetic.number(arguments[0]),
          let nanos = Arithmetic.number(arguments[1])
        else { return .null }
        guard abs(seconds) < 3e16, abs(nanos) < 9e18 else {
          throw .argument("Invalid timestamp: \(seconds)")
        }
        let (carry, rest) = Calendar.floorDivide(Int64(nanos), 1_000_000_000)
        return .temporal(
          Temporal.dateTime(
            unixSeconds: Int(seconds) + Int(carry), nanoseconds: Int(rest), zone: .utc))
      },
      .one("datetime.fromepochmillis", [], .temporal) { (value, _) throws(EngineError) in
        guard case .integer(let milliseconds) = value else {
          throw .type("datetime.fromepochmillis() takes an integer")
        }
        let (seconds, rest) = Calendar.floorDivide(milliseconds, 1000)
        return .temporal(
          Temporal.dateTime(
            unixSeconds: Int(seconds), nanoseconds: Int(rest) * 1_000_000, zone: .utc))
      },
    ]
}

extension GraphValue {
  /// - Parameter kind: nil for a duration.
  static func temporal(parsing text: [UInt8], as kind: Temporal.Kind?) throws(EngineError) -> Self {
    let value =
      if let kind { TemporalReader.read(text, as: kind) } else {
        DurationReader.read(text).map(Temporal.duration)
      }
    guard let value else {
      let text = String(decoding: text, as: UTF8.self)
      throw .argument("Text cannot be parsed to a \(kind?.name ?? "Duration"): '\(text)'")
    }
    return .temporal(value)
  }
}
