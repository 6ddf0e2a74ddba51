import Core

/// The hash of PARTITION BY HASH. It has to equal PostgreSQL's, because a dump loads each row
/// directly into the partition that held it.
///
/// **Source:** PostgreSQL 15, `compute_partition_hash_value` and the extended hash functions.
/// **Differs:** other key types hash differently, so new tables refuse them.
extension Partitioning {
  private static let seed: UInt64 = 0x7A5B_2236_7996_DCFD

  /// The types that hash as in PostgreSQL, also in a domain. `char` and `citext` do so only by
  /// themselves.
  static let portableHashTypes: [TypeID] = [
    .bool, .int2, .int4, .int8, .oid, .float4, .float8, .numeric, .text, .varchar, .name, .bytea,
    .uuid, .date, .time, .timestamp, .timestamptz,
  ]

  func hash(_ key: [SQLValue]) -> UInt64 {
    guard !hasLegacyHash else { return Self.encodedHash(key) }
    var result: UInt64 = 0
    for (value, part) in zip(key, keys) where !value.isNull {
      // Stored rows depend on this hash, so a domain's base type does not take part in it.
      let type = SQLType(TypeID(part.bound.type.id.rawValue)).collated(part.bound.type.collation)
      let own = Self.hash(value, of: type.comparedAs.forEquality)
      result ^= own &+ 0x49A0_F4DD_15E5_A8E3 &+ (result << 54) &+ (result >> 7)
    }
    return result
  }

  private static func encodedHash(_ values: [SQLValue]) -> UInt64 {
    var bytes: [UInt8] = []
    for value in values { ValueCodec.append(value, to: &bytes) }
    return StableHash.hash(bytes)
  }

  private static func hash(_ value: SQLValue, of type: TypeID) -> UInt64 {
    let bytes: [UInt8]
    switch value {
    case .bool(let flag): bytes = [flag ? 1 : 0, 0, 0, 0]
    case .int(let number):
      let high = number >> 32
      bytes = littleEndian(UInt32(truncatingIfNeeded: number ^ (number >= 0 ? high : ~high)))
    case .double(let number):
      guard number != 0 else { return seed }
      bytes = littleEndian((number.isNaN ? .nan : number).bitPattern)
    case .numeric(let number): return hash(number)
    case .text(let text) where type == .bpchar:
      bytes = Array(text.reversed().drop { $0 == UInt8(ascii: " ") }.reversed())
    case .text(let text) where type == .citext:
      bytes = Array(String(decoding: text, as: UTF8.self).lowercased().utf8)
    case .text(let text): bytes = type.isCollated ? type.sortKey(of: text) : text
    case .uuid(let uuid): bytes = [uuid.high, uuid.low].flatMap { littleEndian($0.byteSwapped) }
    default: return encodedHash([value])
    }
    return Lookup3.hash(bytes, seed: seed)
  }

  /// Hashes the digits in base 10,000 without leading and trailing zeros, and their weight.
  private static func hash(_ number: Numeric) -> UInt64 {
    let parts = number.text.split(separator: UInt8(ascii: "."))
      .map { $0.filter(ASCII.isDigit).map { UInt16($0 - UInt8(ascii: "0")) } }
    guard let whole = parts.first, !whole.isEmpty else { return seed }
    let padding = [UInt16](repeating: 0, count: 3 - (whole.count + 3) % 4)
    let decimals = padding + parts.joined() + [0, 0, 0]
    let digits = stride(from: 0, to: decimals.count - 3, by: 4).map { start in
      decimals[start..<start + 4].reduce(0) { $0 * 10 + $1 }
    }
    guard let first = digits.firstIndex(where: { $0 != 0 }),
      let last = digits.lastIndex(where: { $0 != 0 })
    else { return seed &- 1 }
    let weight = (whole.count + 3) / 4 - 1 - first
    return Lookup3.hash(digits[first...last].flatMap(littleEndian), seed: seed)
      ^ UInt64(truncatingIfNeeded: weight)
  }

  private static func littleEndian(_ number: some FixedWidthInteger) -> [UInt8] {
    (0..<number.bitWidth / 8).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
  }
}
