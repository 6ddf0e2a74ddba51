import Core

/// An AMQP field table: the headers of a message, the arguments of a queue. Its order is kept, and
/// no name is there twice.
typealias FieldTable = [Value.Field]

extension [Value.Field] {
  /// The value of a name; nil if there is none.
  subscript(field name: String) -> Value? {
    for field in self where field.name == name { return field.value }
    return nil
  }

  /// Gives a name a value, in its place if it is there.
  mutating func set(_ name: String, _ value: Value) {
    if let index = firstIndex(where: { $0.name == name }) {
      self[index].value = value
    } else {
      append(Value.Field(name, value))
    }
  }

  mutating func remove(_ name: String) { removeAll { $0.name == name } }

  /// Whether two tables say the same, in whatever order.
  func isSame(as other: FieldTable) -> Bool {
    count == other.count && allSatisfy { other[field: $0.name] == $0.value }
  }
}

extension Value {
  /// A whole number of either size; nil for everything else.
  var integer: Int64? {
    switch self {
    case .int32(let number): Int64(number)
    case .int64(let number): number
    default: nil
    }
  }

  var string: String? {
    if case .text(let text) = self { text } else { nil }
  }

  var flag: Bool? {
    if case .boolean(let flag) = self { flag } else { nil }
  }

  /// What AMQP calls the type, as RabbitMQ's messages have it.
  var typeName: String {
    switch self {
    case .null, .special: "void"
    case .boolean: "bool"
    case .int32: "signedint"
    case .int64: "long"
    case .double: "double"
    case .decimal: "decimal"
    case .text: "longstr"
    case .bytes, .objectID: "binary"
    case .date: "timestamp"
    case .array: "array"
    case .document, .encoded: "table"
    }
  }

  /// A value of a field table that was written as JSON.
  /// - Returns: nil for a number that AMQP has no type for.
  init?(_ json: JSON) {
    switch json {
    case .null: self = .null
    case .bool(let flag): self = .boolean(flag)
    case .string(let text): self = .text(text)
    case .number(let digits):
      if let number = Int64(digits) {
        self = Int32(exactly: number).map { .int32($0) } ?? .int64(number)
      } else if digits.contains(where: { ".eE".contains($0) }), let number = Double(digits) {
        self = .double(number)
      } else {
        return nil
      }
    case .array(let elements):
      var values: [Value] = []
      for element in elements {
        guard let value = Value(element) else { return nil }
        values.append(value)
      }
      self = .array(values)
    case .object(let members):
      var fields: FieldTable = []
      for member in members {
        guard let value = Value(member.value) else { return nil }
        fields.set(member.name, value)
      }
      self = .document(fields)
    }
  }

  /// The value as JSON, as RabbitMQ's definitions have it.
  var json: JSON {
    switch self {
    case .null, .special: .null
    case .boolean(let flag): .bool(flag)
    case .int32(let number): .int(number)
    case .int64(let number): .int(number)
    case .double(let number): .number(String(number))
    case .decimal(let digits): .number(digits)
    case .text(let text): .string(text)
    case .bytes(let bytes, _), .objectID(let bytes): .string(String(decoding: bytes, as: UTF8.self))
    case .date(let milliseconds): .int(milliseconds / 1000)
    case .array(let elements): .array(elements.map(\.json))
    case .document(let fields): .object(fields.map { JSON.Member($0.name, $0.value.json) })
    case .encoded(let encoded): encoded.document.decoded.json
    }
  }
}
