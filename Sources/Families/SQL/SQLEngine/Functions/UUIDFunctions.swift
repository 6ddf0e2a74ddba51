import EngineAPI
import SQLSyntax

/// Generates and inspects UUIDs.
///
/// **Source:** RFC 9562; PostgreSQL 18, manual, "UUID Functions".
enum UUIDFunctions {
  static let functions: [FunctionDefinition] = [
    function("gen_random_uuid() uuid", .volatile) { _, context in .uuid(random(&context)) },
    function("uuidv4() uuid", .volatile) { _, context in .uuid(random(&context)) },
    function("uuidv7() uuid", .volatile) { _, context throws(EngineError) in
      try timeOrdered(at: context.readClock(isUnique: true), &context)
    },
    function("uuidv7(shift: interval) uuid", .volatile) { a, context throws(EngineError) in
      let now = context.readClock(isUnique: true)
      let shifted = try IntervalMath.add(a[0].interval, to: now, in: context.settings.timeZone)
      return try timeOrdered(at: shifted, &context)
    },
    function("uuid_extract_version(uuid) int2") { a, _ in
      guard case .uuid(let uuid) = a[0], let version = version(of: uuid) else { return .null }
      return .int(version)
    },
    function("uuid_extract_timestamp(uuid) timestamptz") { a, _ in
      guard case .uuid(let uuid) = a[0], let time = unixMicroseconds(of: uuid) else { return .null }
      return .int(time - DateTimeText.epochMicroseconds)
    },
  ]

  /// PostgreSQL 15 lacks these, so applications define their own, which then take precedence.
  static let replaceableNames: Set = [
    "uuidv4", "uuidv7", "uuid_extract_version", "uuid_extract_timestamp",
  ]

  /// The time from the version 1 epoch (the start of the Gregorian calendar) to 1970.
  static let gregorianOffsetMicroseconds: Int64 = 12_219_292_800_000_000

  /// Generates a random (version 4) UUID.
  static func random(_ context: inout EvaluationContext) -> UUIDValue {
    UUIDValue(
      high: context.random.nextUnique() & 0xFFFF_FFFF_FFFF_0FFF | 0x4000, low: randomHalf(&context))
  }

  /// The low half of a UUID: the variant bits and 62 random bits.
  private static func randomHalf(_ context: inout EvaluationContext) -> UInt64 {
    context.random.nextUnique() & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
  }

  /// Version 7: 48 bits of Unix milliseconds, the version, and 12 bits of a millisecond's fraction.
  private static func timeOrdered(at timestamp: Int64, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let unix = UInt64(bitPattern: timestamp &+ DateTimeText.epochMicroseconds)
    guard unix / 1000 < 1 << 48 else {
      throw .sql(
        .datetimeFieldOverflow, "timestamp out of range for UUID version 7",
        detail: "A version 7 UUID holds a time between the years 1970 and 10889.")
    }
    let fraction = unix % 1000 * 4096 / 1000
    return .uuid(
      UUIDValue(high: (unix / 1000) << 16 | 0x7000 | fraction, low: randomHalf(&context)))
  }

  /// Returns the UUID's version, or nil for a variant that RFC 9562 does not define.
  private static func version(of uuid: UUIDValue) -> Int64? {
    uuid.low >> 62 == 2 ? Int64(uuid.high >> 12 & 15) : nil
  }

  private static func unixMicroseconds(of uuid: UUIDValue) -> Int64? {
    switch version(of: uuid) {
    case 7: return Int64(uuid.high >> 16) * 1000
    case 1:
      let (low, middle, high) = (uuid.high >> 32, uuid.high >> 16 & 0xFFFF, uuid.high & 0xFFF)
      return Int64(high << 48 | middle << 32 | low) / 10 - gregorianOffsetMicroseconds
    default: return nil
    }
  }
}
