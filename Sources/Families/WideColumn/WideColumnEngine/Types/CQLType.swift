/// A CQL data type.
///
/// A value is represented by its bytes in the encoding of Cassandra's native protocol (version 4
/// and later), and null by nil. Most types also have a zero-length *empty* value, which is distinct
/// from null.
///
/// | type | bytes |
/// | --- | --- |
/// | tinyint, smallint, int, bigint, counter | 1, 2, 4, 8: two's complement, big-endian |
/// | varint | two's complement, big-endian, minimal length |
/// | decimal | the scale as an int, then the unscaled value as a varint |
/// | float, double | IEEE 754, 4 or 8, big-endian |
/// | boolean | 1: 00 or 01 |
/// | ascii, text, blob | the raw bytes |
/// | timestamp | milliseconds since 1970 as a bigint |
/// | date | days since 1970 plus 2³¹, unsigned, 4 |
/// | time | nanoseconds since midnight as a bigint |
/// | uuid, timeuuid | 16 |
/// | inet | 4 or 16 |
/// | duration | months, days, nanoseconds, each a zigzag vint |
/// | list, set | the count as an int, then each element: its size as an int, its bytes |
/// | map | the count as an int, then each key and value in the same form |
/// | tuple, user type | each field: size as an int (-1: null), bytes; trailing ones are optional |
/// | vector | each element: its size as an unsigned vint unless that is fixed, its bytes |
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 6.
indirect enum CQLType: Hashable, Sendable {
  case ascii, bigint, blob, boolean, counter, date, decimal, double, duration, empty, float, inet
  case int, smallint, text, time, timestamp, timeuuid, tinyint, uuid, varint
  case list(CQLType, isFrozen: Bool)
  case set(CQLType, isFrozen: Bool)
  case map(key: CQLType, value: CQLType, isFrozen: Bool)
  /// A tuple, which is always frozen.
  case tuple([CQLType])
  case user(UserType)
  /// A vector, which is always frozen, as are its elements.
  case vector(CQLType, dimension: Int)
}

/// A user-defined type, with the fields that it had when it was resolved.
struct UserType: Hashable, Sendable {
  struct Field: Hashable, Sendable {
    var name: String
    var type: CQLType
  }

  var keyspace: String
  var name: String
  var fields: [Field]
  var isFrozen: Bool

  /// The index of the named field; nil if there is no such field.
  func index(of field: String) -> Int? { fields.firstIndex { $0.name == field } }

  /// This type, recursively frozen.
  var frozen: UserType {
    UserType(
      keyspace: keyspace, name: name,
      fields: fields.map { Field(name: $0.name, type: $0.type.frozen) }, isFrozen: true)
  }
}
