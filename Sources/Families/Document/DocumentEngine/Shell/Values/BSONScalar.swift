import DataFormats
import EngineAPI
import JavaScript

/// A BSON value with no JavaScript equivalent, such as `ObjectId('…')` or `Long('5')`.
final class BSONScalar: HostObject {
  let value: BSONValue
  /// **Source:** js-bson 6, whose `Long` and `Decimal128` have no `valueOf`. The `NumberLong` of
  /// MongoDB's server-side scripts has one.
  let lacksValueOf: Bool

  init(_ value: BSONValue, isOnServer: Bool = false) {
    self.value = value
    lacksValueOf = value.type == .decimal128 || value.type == .int64 && !isOnServer
  }

  var className: String { BSONClass(value.type).rawValue }

  func inspected(in realm: Realm) -> String? { text }

  /// The value as mongosh prints it.
  var text: String {
    switch value {
    case .objectID(let id): "ObjectId('\(id.text)')"
    case .int64(let number): "Long('\(number)')"
    case .int32(let number): "\(number)"
    case .double(let number): NumberText.text(of: number)
    case .decimal128(let number): "Decimal128('\(number.text)')"
    case .binary(let bytes, let subtype):
      subtype == 4 && bytes.count == 16
        ? "UUID('\(UUIDText.text(bytes))')"
        : "Binary.createFromBase64('\(Base64.text(of: bytes))', \(subtype))"
    case .timestamp(let timestamp):
      "Timestamp({ t: \(timestamp.seconds), i: \(timestamp.increment) })"
    case .minKey: "MinKey()"
    case .maxKey: "MaxKey()"
    case .javascript(let code), .javascriptWithScope(let code, _): "Code('\(code)')"
    case .symbol(let text): "BSONSymbol('\(text)')"
    case .regex(let pattern, let options): "BSONRegExp('\(pattern)', '\(options)')"
    case .dbPointer(let collection, let id): "DBRef('\(collection)', ObjectId('\(id.text)'))"
    default: "undefined"
    }
  }

  /// The primitive value for operators. Numeric types become numbers.
  func primitive(in realm: Realm) -> ScriptValue? {
    switch value {
    case .int64, .int32, .double, .decimal128: .number(value.double ?? .nan)
    case .objectID(let id): .string(id.text)
    default: .string(plainText)
    }
  }

  /// The result of `toString()`.
  var plainText: String {
    switch value {
    case .objectID(let id): id.text
    case .int64(let number): "\(number)"
    case .decimal128(let number): number.text
    case .binary(let bytes, 4) where bytes.count == 16: UUIDText.text(bytes)
    case .binary(let bytes, _): String(decoding: bytes, as: UTF8.self)
    case .timestamp(let timestamp): "\(timestamp.word)"
    case .javascript(let code), .symbol(let code): code
    default: text
    }
  }

  /// The data properties of js-bson's classes.
  func missingProperty(_ name: String, in realm: Realm) -> ScriptValue? {
    func half(_ bits: some BinaryInteger) -> ScriptValue {
      .number(Double(Int32(truncatingIfNeeded: name == "high" ? bits >> 32 : bits)))
    }
    switch (value, name) {
    case (.int32, "value"), (.double, "value"), (.symbol, "value"): return primitive(in: realm)
    case (.int64(let number), "low"), (.int64(let number), "high"): return half(number)
    case (.timestamp(let timestamp), "low"), (.timestamp(let timestamp), "high"):
      return half(timestamp.word)
    case (.int64, "unsigned"): return .boolean(false)
    case (.timestamp(let timestamp), "t"): return .number(Double(timestamp.seconds))
    case (.timestamp(let timestamp), "i"): return .number(Double(timestamp.increment))
    case (.binary(_, let subtype), "sub_type"): return .number(Double(subtype))
    case (.javascript(let text), "code"), (.javascriptWithScope(let text, _), "code"),
      (.regex(let text, _), "pattern"), (.regex(_, let text), "options"):
      return .string(text)
    case (_, "_bsontype"): return .string(className)
    default: return nil
    }
  }

  /// The representation that `JSON.stringify` serializes.
  ///
  /// **Source:** js-bson 6. A class without `toJSON` is written with its data properties.
  var json: BSONValue {
    switch value {
    case .int32, .double: value
    case .int64(let number):
      [
        "low": .int32(Int32(truncatingIfNeeded: number)),
        "high": .int32(Int32(truncatingIfNeeded: number >> 32)), "unsigned": false,
      ]
    case .decimal128: ["$numberDecimal": .string(plainText)]
    case .timestamp: ["$timestamp": .string(plainText)]
    case .binary(let bytes, let subtype) where subtype != 4 || bytes.count != 16:
      .string(Base64.text(of: bytes))
    case .objectID, .binary, .symbol: .string(plainText)
    case .javascript(let code): ["code": .string(code)]
    case .javascriptWithScope(let code, let scope):
      ["code": .string(code), "scope": .document(scope)]
    case .regex(let pattern, let options):
      ["pattern": .string(pattern), "options": .string(options)]
    case .dbPointer(let collection, let id): ["$ref": .string(collection), "$id": .objectID(id)]
    default: [:]
    }
  }
}

/// The BSON wrapper classes. The raw values are their constructor names, as used with `instanceof`.
enum BSONClass: String {
  case objectID = "ObjectId"
  case long = "Long"
  case int32 = "Int32"
  case double = "Double"
  case decimal = "Decimal128"
  case binary = "Binary"
  case timestamp = "Timestamp"
  case minKey = "MinKey"
  case maxKey = "MaxKey"
  case code = "Code"
  case symbol = "BSONSymbol"
  case regex = "BSONRegExp"
  case reference = "DBRef"

  init(_ type: BSONType) {
    switch type {
    case .objectID: self = .objectID
    case .int64: self = .long
    case .int32: self = .int32
    case .double: self = .double
    case .decimal128: self = .decimal
    case .binary: self = .binary
    case .timestamp: self = .timestamp
    case .minKey: self = .minKey
    case .maxKey: self = .maxKey
    case .javascript, .javascriptWithScope: self = .code
    case .symbol: self = .symbol
    case .regex: self = .regex
    default: self = .reference
    }
  }
}
