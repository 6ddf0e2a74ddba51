/// A hash with field TTLs in the format of DUMP, as Redis 7.4 introduced it.
///
/// Both types begin with the earliest expiration time (8 bytes).
///
/// | type | payload | time of a field without a TTL |
/// | --- | --- | --- |
/// | 24 | count; for each field: its expiration time minus the earliest plus 1, name, value | 0 |
/// | 25 | a listpack; for each field: name, value, expiration time | 0 |
///
/// **Source:** Redis 7.4, rdb.c.
enum HashExpiryDump {
  /// The first format version that has these types.
  static let version: UInt16 = 12

  private typealias Field = (name: [UInt8], value: [UInt8], expiry: UInt64)

  static func append(_ hash: ExpiringHash, to output: inout [UInt8]) {
    let earliest = hash.nextExpiry
    output.append(24)
    DumpWriter.append(littleEndian: earliest, to: &output)
    DumpWriter.append(length: hash.fields.table.pointee.count, to: &output)
    for field in hash.fields.table.pointee.entries {
      DumpWriter.append(length: field.expiry.map { Int($0 - earliest + 1) } ?? 0, to: &output)
      DumpWriter.append(string: field.key, to: &output)
      DumpWriter.append(string: HashValue.value(field), to: &output)
    }
  }

  /// The commands that create the hash; nil if the payload is damaged.
  static func commands(_ reader: inout DumpReader, key: [UInt8], isListpack: Bool) -> [[[UInt8]]]? {
    guard let earliest = reader.number(UInt64.self),
      let fields = isListpack ? listpackFields(&reader) : tableFields(&reader, earliest: earliest),
      reader.isAtEnd, !fields.isEmpty
    else { return nil }
    let expiring = fields.filter { $0.expiry != 0 }.map {
      ["HPEXPIREAT".commandBytes, key] + ["\($0.expiry)", "FIELDS", "1"].map(\.commandBytes)
        + [$0.name]
    }
    return ValueDump.batches("HSET", key, fields.flatMap { [$0.name, $0.value] }) + expiring
  }

  private static func tableFields(_ reader: inout DumpReader, earliest: UInt64) -> [Field]? {
    guard let count = reader.count() else { return nil }
    var fields: [Field] = []
    for _ in 0..<count {
      guard let offset = reader.length(), let name = reader.string(), let value = reader.string(),
        offset <= .max - earliest
      else { return nil }
      fields.append((name, value, offset == 0 ? 0 : earliest + offset - 1))
    }
    return fields
  }

  private static func listpackFields(_ reader: inout DumpReader) -> [Field]? {
    guard let elements = reader.string().flatMap(RedisListpack.elements), elements.count % 3 == 0
    else { return nil }
    var fields: [Field] = []
    for index in stride(from: 0, to: elements.count, by: 3) {
      guard let expiry = UInt64(String(decoding: elements[index + 2], as: UTF8.self)) else {
        return nil
      }
      fields.append((elements[index], elements[index + 1], expiry))
    }
    return fields
  }
}
