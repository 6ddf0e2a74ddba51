import EngineAPI

/// A value in an AMQP field table. It keeps the type that the client sent.
///
/// **Source:** AMQP 0-9-1, 4.2.5.5, with the type letters of RabbitMQ's errata.
package enum FieldValue: Equatable, Sendable {
  /// The width and signedness of an integer. The raw value is its letter on the wire.
  package enum IntegerType: Unicode.Scalar, Sendable {
    case int8 = "b"
    case uint8 = "B"
    case int16 = "s"
    case uint16 = "u"
    case int32 = "I"
    case uint32 = "i"
    case int64 = "l"
    /// The specification's own letter for `int64`, which some clients send.
    case longLong = "L"

    /// `name` is the name in RabbitMQ's error messages.
    package var format: (sizeBytes: Int, isSigned: Bool, name: String) {
      switch self {
      case .int8: (1, true, "byte")
      case .uint8: (1, false, "unsignedbyte")
      case .int16: (2, true, "short")
      case .uint16: (2, false, "unsignedshort")
      case .int32: (4, true, "signedint")
      case .uint32: (4, false, "unsignedint")
      case .int64, .longLong: (8, true, "long")
      }
    }
  }

  case void
  case boolean(Bool)
  case integer(Int64, IntegerType)
  case float(Float)
  case double(Double)
  /// `digits` divided by 10 to the power of `scale`.
  case decimal(digits: Int32, scale: UInt8)
  /// Seconds since the Unix epoch.
  case timestamp(UInt64)
  /// Usually UTF-8, but any bytes are allowed.
  case longString([UInt8])
  case bytes([UInt8])
  case array([FieldValue])
  case table(FieldTable)

  package static func text(_ text: String) -> FieldValue {
    .longString(ShortString.bytes(of: text))
  }

  /// An integer in the type that JSON input gets: 32 bits if it fits, otherwise 64.
  package static func number(_ number: Int64) -> FieldValue {
    .integer(number, Int32(exactly: number) == nil ? .int64 : .int32)
  }

  /// The value of an integer of any width.
  var integer: Int64? { if case .integer(let number, _) = self { number } else { nil } }

  package var string: String? {
    if case .longString(let bytes) = self { ShortString.text(of: bytes) } else { nil }
  }

  var flag: Bool? { if case .boolean(let flag) = self { flag } else { nil } }

  var table: FieldTable? { if case .table(let table) = self { table } else { nil } }

  /// The type's name in RabbitMQ's error messages.
  var typeName: String {
    switch self {
    case .void: "void"
    case .boolean: "bool"
    case .integer(_, let type): type.format.name
    case .float: "float"
    case .double: "double"
    case .decimal: "decimal"
    case .timestamp: "timestamp"
    case .longString: "longstr"
    case .bytes: "binary"
    case .array: "array"
    case .table: "table"
    }
  }

  /// The value without its wire type, which is what RabbitMQ compares. The elements of arrays and
  /// tables keep their types.
  var untyped: FieldValue {
    switch self {
    case .integer(let number, _): .number(number)
    case .timestamp(let seconds): Int64(exactly: seconds).map(Self.number) ?? self
    case .float(let number): .double(Double(number))
    case .bytes(let bytes): .longString(bytes)
    case .table([]): .array([])
    default: self
    }
  }
}

/// Conversions for the prompt and for definitions. JSON has fewer types than AMQP.
extension FieldValue {
  /// - Returns: nil for a number that no AMQP type can represent.
  init?(_ json: JSON) {
    switch json {
    case .null: self = .void
    case .bool(let flag): self = .boolean(flag)
    case .string(let text): self = .longString(Array(text.utf8))
    case .number(let digits):
      if let number = Int64(digits) {
        self = .number(number)
      } else if digits.contains(where: { ".eE".contains($0) }), let number = Double(digits) {
        self = .double(number)
      } else {
        return nil
      }
    case .array(let elements):
      let values = elements.compactMap(FieldValue.init)
      guard values.count == elements.count else { return nil }
      self = .array(values)
    case .object(let members):
      var fields: FieldTable = []
      for member in members {
        guard let value = FieldValue(member.value) else { return nil }
        fields.set(member.name, value)
      }
      self = .table(fields)
    }
  }

  var json: JSON {
    switch self {
    case .void: .null
    case .boolean(let flag): .bool(flag)
    case .integer(let number, _): .int(number)
    case .timestamp(let seconds): .int(seconds)
    case .float(let number): FieldValue.double(Double(number)).json
    case .double(let number): number.isFinite ? .number(String(number)) : .null
    case .decimal(let digits, let scale): .number("\(digits)E-\(scale)")
    case .longString(let bytes), .bytes(let bytes): .string(String(decoding: bytes, as: UTF8.self))
    case .array(let elements): .array(elements.map(\.json))
    case .table(let fields): fields.json
    }
  }

  /// Whether ``json`` converts back to exactly this value.
  var isJSON: Bool {
    switch self {
    case .void, .boolean: true
    case .integer(let number, _): self == .number(number)
    case .double(let number): number.isFinite
    case .longString(let bytes): String(validating: bytes, as: UTF8.self) != nil
    case .array(let elements): elements.allSatisfy(\.isJSON)
    case .table(let fields): fields.isJSON
    case .float, .decimal, .timestamp, .bytes: false
    }
  }

  /// The value as displayed at the prompt.
  var displayValue: Value {
    switch self {
    case .void: .null
    case .boolean(let flag): .boolean(flag)
    case .integer(let number, let type):
      type == .int64 ? .int64(number) : Value(integerLiteral: number)
    case .timestamp(let seconds):
      Int64(exactly: seconds).map { .int64($0) } ?? .decimal("\(seconds)")
    case .float(let number): .double(Double(number))
    case .double(let number): .double(number)
    case .decimal(let digits, let scale): .double(Double("\(digits)E-\(scale)") ?? 0)
    case .longString(let bytes), .bytes(let bytes): Value(textOrBytes: bytes)
    case .array(let elements): .array(elements.map(\.displayValue))
    case .table(let fields): .document(fields.map { Value.Field($0.name, $0.value.displayValue) })
    }
  }
}

extension Value {
  /// Creates a text value if the bytes are valid UTF-8, and a binary value otherwise.
  package init(textOrBytes bytes: [UInt8]) {
    self = String(validating: bytes, as: UTF8.self).map { .text($0) } ?? .bytes(bytes)
  }
}
