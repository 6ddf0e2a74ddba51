import Digests
import EngineAPI

/// uuid-ossp: UUID generation functions.
///
/// **Source:** RFC 4122; PostgreSQL 15, manual, "uuid-ossp".
enum UUIDExtension {
  static let bundle = BundledExtension(
    name: "uuid-ossp", version: "1.1", comment: "generate universally unique identifiers (UUIDs)",
    functions: constants + generators)

  /// Returns a predefined namespace from appendix C of RFC 4122. They differ in only one byte.
  private static func namespace(_ byte: UInt64) -> UUIDValue {
    UUIDValue(high: 0x6BA7_B810_9DAD_11D1 + byte << 32, low: 0x80B4_00C0_4FD4_30C8)
  }

  private static let constants: [FunctionDefinition] = [
    function("uuid_nil() uuid") { _, _ in .uuid(UUIDValue(high: 0, low: 0)) },
    function("uuid_ns_dns() uuid") { _, _ in .uuid(namespace(0)) },
    function("uuid_ns_url() uuid") { _, _ in .uuid(namespace(1)) },
    function("uuid_ns_oid() uuid") { _, _ in .uuid(namespace(2)) },
    function("uuid_ns_x500() uuid") { _, _ in .uuid(namespace(4)) },
  ]

  private static let generators: [FunctionDefinition] = [
    function("uuid_generate_v1() uuid", .volatile) { _, context in timeBased(&context) },
    function("uuid_generate_v1mc() uuid", .volatile) { _, context in timeBased(&context) },
    function("uuid_generate_v4() uuid", .volatile) { _, context in
      .uuid(UUIDFunctions.random(&context))
    },
    function("uuid_generate_v3(uuid, text) uuid") { a, _ in
      nameBased(a, version: 3, .md5)
    },
    function("uuid_generate_v5(uuid, text) uuid") { a, _ in
      nameBased(a, version: 5, .sha1)
    },
  ]

  /// A version 1 UUID: 100 ns ticks since the start of the Gregorian calendar, and a random node ID
  /// with the multicast bit set so that it cannot be a real MAC address.
  private static func timeBased(_ context: inout EvaluationContext) -> SQLValue {
    let now = context.time?.nowMicroseconds ?? 0
    let ticks = UInt64(bitPattern: now &+ UUIDFunctions.gregorianOffsetMicroseconds) &* 10
    let high =
      (ticks & 0xFFFF_FFFF) << 32 | (ticks >> 32 & 0xFFFF) << 16 | 0x1000 | ticks >> 48 & 0xFFF
    let drawn = context.random.nextUnique()
    return .uuid(
      UUIDValue(
        high: high, low: drawn & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0100_0000_0000))
  }

  private static func nameBased(_ a: [SQLValue], version: UInt64, _ digest: Digest) -> SQLValue {
    guard case .uuid(let space) = a[0] else { return .null }
    let hash = digest.hash(BigEndian.bytes(space.high) + BigEndian.bytes(space.low) + a[1].bytes)
    let high = hash[..<8].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    let low = hash[8..<16].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    return .uuid(
      UUIDValue(
        high: high & 0xFFFF_FFFF_FFFF_0FFF | version << 12,
        low: low & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000))
  }
}
