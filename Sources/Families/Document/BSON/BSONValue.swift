/// A BSON value, decoded one level deep. Embedded documents stay encoded.
///
///     let total: BSONValue = .int32(3)
///     let user: BSONValue = ["name": "Ann", "tags": ["a", "b"]]
///
/// `==` requires the same type and the same bytes; ``BSONOrder`` compares as MongoDB does.
package enum BSONValue: Sendable {
  case double(Double)
  case string(String)
  case document(BSONDocument)
  case array([BSONValue])
  case binary([UInt8], subtype: UInt8)
  case undefined
  case objectID(ObjectID)
  case bool(Bool)
  /// Milliseconds since 1970 in UTC.
  case date(Int64)
  case null
  indirect case regex(pattern: String, options: String)
  indirect case dbPointer(collection: String, ObjectID)
  case javascript(String)
  case symbol(String)
  indirect case javascriptWithScope(String, scope: BSONDocument)
  case int32(Int32)
  case timestamp(BSONTimestamp)
  case int64(Int64)
  case decimal128(Decimal128)
  case minKey, maxKey

  package var type: BSONType {
    switch self {
    case .double: .double
    case .string: .string
    case .document: .document
    case .array: .array
    case .binary: .binary
    case .undefined: .undefined
    case .objectID: .objectID
    case .bool: .bool
    case .date: .date
    case .null: .null
    case .regex: .regex
    case .dbPointer: .dbPointer
    case .javascript: .javascript
    case .symbol: .symbol
    case .javascriptWithScope: .javascriptWithScope
    case .int32: .int32
    case .timestamp: .timestamp
    case .int64: .int64
    case .decimal128: .decimal128
    case .minKey: .minKey
    case .maxKey: .maxKey
    }
  }
}

/// An oplog timestamp: seconds since 1970, and an ordinal within that second.
package struct BSONTimestamp: Hashable, Sendable, Comparable {
  package var seconds: UInt32
  package var increment: UInt32

  package init(seconds: UInt32, increment: UInt32) {
    self.seconds = seconds
    self.increment = increment
  }

  /// - Parameter word: as it is encoded.
  package init(_ word: UInt64) {
    self.init(seconds: UInt32(word >> 32), increment: UInt32(truncatingIfNeeded: word))
  }

  package var word: UInt64 { UInt64(seconds) << 32 | UInt64(increment) }

  package static func < (a: BSONTimestamp, b: BSONTimestamp) -> Bool { a.word < b.word }
}

extension BSONValue {
  /// An integer in the smallest type that holds it.
  package static func integer(_ value: Int) -> BSONValue {
    Int32(exactly: value).map { .int32($0) } ?? .int64(Int64(value))
  }

  package var isNumber: Bool { type.isNumber }

  /// Null and undefined; a value that is missing is no value at all.
  package var isNull: Bool {
    switch self {
    case .null, .undefined: true
    default: false
    }
  }

  /// The text of a string or a symbol.
  package var text: String? {
    switch self {
    case .string(let text), .symbol(let text): text
    default: nil
    }
  }

  package var document: BSONDocument? {
    if case .document(let document) = self { document } else { nil }
  }

  package var array: [BSONValue]? { if case .array(let elements) = self { elements } else { nil } }

  /// The content of a binary value.
  package var binary: [UInt8]? { if case .binary(let bytes, _) = self { bytes } else { nil } }

  /// A number as a double; decimals are rounded.
  package var double: Double? {
    switch self {
    case .double(let value): value
    case .int32(let value): Double(value)
    case .int64(let value): Double(value)
    case .decimal128(let value): value.double
    default: nil
    }
  }

  /// The whole number that this is, whatever its type; nil for all else and beyond 64 bits.
  package var integer: Int? {
    switch self {
    case .int32(let value): Int(value)
    case .int64(let value): Int(value)
    case .double(let value): Int(exactly: value)
    case .decimal128(let value): value.integer.map { Int($0) }
    default: nil
    }
  }

  /// What counts as true where a condition stands: all but false, zero, null, undefined.
  package var isTrue: Bool {
    switch self {
    case .bool(let value): value
    case .null, .undefined: false
    case .int32(let value): value != 0
    case .int64(let value): value != 0
    case .double(let value): value != 0
    case .decimal128(let value): !value.isZero
    default: true
    }
  }
}

extension BSONValue: Equatable {
  package static func == (a: BSONValue, b: BSONValue) -> Bool {
    guard a.type == b.type else { return false }
    let (first, second): (BSONDocument, BSONDocument) = (["": a], ["": b])
    return first == second
  }
}

extension BSONValue: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
  ExpressibleByFloatLiteral, ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral,
  ExpressibleByDictionaryLiteral
{
  package init(stringLiteral value: String) { self = .string(value) }

  package init(integerLiteral value: Int) { self = .integer(value) }

  package init(floatLiteral value: Double) { self = .double(value) }

  package init(booleanLiteral value: Bool) { self = .bool(value) }

  package init(arrayLiteral elements: BSONValue...) { self = .array(elements) }

  package init(dictionaryLiteral elements: (String, BSONValue)...) {
    self = .document(BSONDocument(elements))
  }
}
