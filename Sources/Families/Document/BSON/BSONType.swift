/// The type of a value, encoded as the byte before its field name.
///
/// **Source:** bsonspec.org, version 1.1; MongoDB 7.0, `$type` for the names and numbers.
package struct BSONType: Hashable, Sendable {
  package let rawValue: UInt8

  package init(_ rawValue: UInt8) { self.rawValue = rawValue }

  package static let double = BSONType(0x01)
  package static let string = BSONType(0x02)
  package static let document = BSONType(0x03)
  package static let array = BSONType(0x04)
  package static let binary = BSONType(0x05)
  package static let undefined = BSONType(0x06)
  package static let objectID = BSONType(0x07)
  package static let bool = BSONType(0x08)
  package static let date = BSONType(0x09)
  package static let null = BSONType(0x0A)
  package static let regex = BSONType(0x0B)
  package static let dbPointer = BSONType(0x0C)
  package static let javascript = BSONType(0x0D)
  package static let symbol = BSONType(0x0E)
  package static let javascriptWithScope = BSONType(0x0F)
  package static let int32 = BSONType(0x10)
  package static let timestamp = BSONType(0x11)
  package static let int64 = BSONType(0x12)
  package static let decimal128 = BSONType(0x13)
  package static let maxKey = BSONType(0x7F)
  package static let minKey = BSONType(0xFF)

  /// Every type, with its `$type` alias and number.
  package static let named: [(type: BSONType, name: String, number: Int)] = [
    (.double, "double", 1), (.string, "string", 2), (.document, "object", 3),
    (.array, "array", 4), (.binary, "binData", 5), (.undefined, "undefined", 6),
    (.objectID, "objectId", 7), (.bool, "bool", 8), (.date, "date", 9), (.null, "null", 10),
    (.regex, "regex", 11), (.dbPointer, "dbPointer", 12), (.javascript, "javascript", 13),
    (.symbol, "symbol", 14), (.javascriptWithScope, "javascriptWithScope", 15),
    (.int32, "int", 16), (.timestamp, "timestamp", 17), (.int64, "long", 18),
    (.decimal128, "decimal", 19), (.minKey, "minKey", -1), (.maxKey, "maxKey", 127),
  ]

  /// The `$type` alias, such as `objectId`.
  package var name: String { Self.named.first { $0.type == self }?.name ?? "unknown" }

  package var isNumber: Bool {
    self == .int32 || self == .double || self == .int64 || self == .decimal128
  }

  /// The type's rank in the BSON sort order. Types that compare by value, such as all numbers,
  /// share a rank. Ranks are within 2 ... 253 so that they can be the first byte of a key (see
  /// ``KeyEncoder``).
  ///
  /// **Source:** MongoDB 7.0 manual, "Comparison/Sort Order". The numbers are from key_string.cpp.
  package var order: UInt8 {
    switch self {
    case .int32, .double, .int64, .decimal128: 30
    case .string, .symbol: 60
    case .document: 70
    case .array: 80
    case .objectID: 100
    case .bool: 110
    case .date: 120
    case .null: 20
    case .undefined: 15
    case .binary: 90
    case .timestamp: 130
    case .regex: 140
    case .dbPointer: 150
    case .javascript: 160
    case .javascriptWithScope: 170
    case .minKey: 10
    default: 240
    }
  }
}
