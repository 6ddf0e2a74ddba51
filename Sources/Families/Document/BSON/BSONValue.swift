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
  /// Milliseconds since the Unix epoch, in UTC.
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

  /// - Parameter word: the 64-bit encoding, with the seconds in the high half.
  package init(_ word: UInt64) {
    self.init(seconds: UInt32(word >> 32), increment: UInt32(truncatingIfNeeded: word))
  }

  package var word: UInt64 { UInt64(seconds) << 32 | UInt64(increment) }

  package static func < (a: BSONTimestamp, b: BSONTimestamp) -> Bool { a.word < b.word }
}

extension BSONValue {
  /// Returns `value` as an `int32` if it fits, and as an `int64` otherwise.
  package static func integer(_ value: Int) -> BSONValue {
    Int32(exactly: value).map { .int32($0) } ?? .int64(Int64(value))
  }

  package var isNumber: Bool { type.isNumber }

  /// Whether the value is null or undefined. A missing field has no `BSONValue` at all.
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

  /// The numeric value as a double, or nil if this is not a number. Decimals are rounded.
  package var double: Double? {
    switch self {
    case .double(let value): value
    case .int32(let value): Double(value)
    case .int64(let value): Double(value)
    case .decimal128(let value): value.double
    default: nil
    }
  }

  /// The value as an integer, for any numeric type. Nil if it is not a number, is not integral or
  /// exceeds 64 bits.
  package var integer: Int? {
    switch self {
    case .int32(let value): Int(value)
    case .int64(let value): Int(value)
    case .double(let value): Int(exactly: value)
    case .decimal128(let value): value.integer.map { Int($0) }
    default: nil
    }
  }

  /// The value's truthiness: everything except false, zero, null and undefined is true.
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
