import DateTime
import EngineAPI

extension FunctionRegistry {
  static let times: [Function] = generators + bounds + conversions

  /// Functions without arguments that return the statement's time or a new UUID.
  private static let generators: [Function] = [
    generator("now", .timeuuid) { $0.sources.timeUUID(atMilliseconds: $0.nowMilliseconds) },
    generator("current_timeuuid", .timeuuid) {
      $0.sources.timeUUID(atMilliseconds: $0.nowMilliseconds)
    },
    generator("current_timestamp", .timestamp) { BigEndian.bytes($0.nowMilliseconds) },
    generator("current_date", .date) { Instant.date(ofMilliseconds: $0.nowMilliseconds) },
    generator("current_time", .time) {
      let perDay = Calendar.millisecondsPerDay
      let rest = $0.nowMilliseconds % perDay
      return BigEndian.bytes((rest < 0 ? rest + perDay : rest) * 1_000_000)
    },
    generator("uuid", .uuid) { $0.sources.uuid() },
  ]

  private static func generator(
    _ name: String, _ type: CQLType,
    _ make: @escaping @Sendable (EvaluationContext) -> [UInt8]?
  ) -> Function {
    Function(
      name: name, argumentTypes: [], returnType: type,
      body: .scalar { (_, context) in make(context) })
  }

  /// The smallest and largest timeuuid for a timestamp. Neither equals any generated timeuuid.
  private static let bounds: [Function] = [
    bound("min_timeuuid", lower: 0x8080_8080_8080_8080, ticks: 0),
    bound("max_timeuuid", lower: 0x7F7F_7F7F_7F7F_7F7F, ticks: 9_999),
  ]

  private static func bound(_ name: String, lower: UInt64, ticks: Int64) -> Function {
    Function(
      name: name, argumentTypes: [.timestamp], returnType: .timeuuid,
      body: .scalar { (arguments, _) in
        guard let value = arguments[0], let milliseconds: Int64 = BigEndian.integer(value) else {
          return nil
        }
        let time = milliseconds &* 10_000 &+ ticks &+ UUIDValue.ticksTo1970
        return UUIDValue.timeUUID(ticks: UInt64(bitPattern: time), lower: lower)
      })
  }

  private static let conversions: [Function] = [
    conversion("dateof", [.timeuuid], to: .timestamp),
    conversion("unixtimestampof", [.timeuuid], to: .bigint),
    conversion("to_date", [.timeuuid, .timestamp], to: .date),
    conversion("to_timestamp", [.timeuuid, .date], to: .timestamp),
    conversion("to_unix_timestamp", [.timeuuid, .date, .timestamp], to: .bigint),
  ].flatMap(\.self)

  private static func conversion(
    _ name: String, _ sources: [CQLType], to target: CQLType
  ) -> [Function] {
    sources.map { source in
      Function(
        name: name, argumentTypes: [source], returnType: target,
        body: .scalar { (arguments, _) in
          guard let value = arguments[0],
            let milliseconds = Instant.milliseconds(of: value, source)
          else { return nil }
          return target == .date
            ? Instant.date(ofMilliseconds: milliseconds) : BigEndian.bytes(milliseconds)
        })
    }
  }
}
