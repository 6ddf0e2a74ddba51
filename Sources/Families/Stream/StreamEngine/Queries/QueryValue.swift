import EngineAPI
import UnicodeText

/// A value of the query language. Arrays, maps and structs are stored as JSON.
enum QueryValue: Equatable, Sendable {
  case null
  case boolean(Bool)
  case integer(Int64)
  case double(Double)
  case text(String)
  case nested(JSON)

  init(_ json: JSON) {
    switch json {
    case .null: self = .null
    case .bool(let flag): self = .boolean(flag)
    case .string(let text): self = .text(text)
    case .number(let digits):
      self = Int64(digits).map { .integer($0) } ?? Double(digits).map { .double($0) } ?? .null
    case .array, .object: self = .nested(json)
    }
  }

  var json: JSON {
    switch self {
    case .null: .null
    case .boolean(let flag): .bool(flag)
    case .integer(let number): .int(number)
    case .double(let number): number.isFinite ? .number("\(number)") : .null
    case .text(let text): .string(text)
    case .nested(let json): json
    }
  }

  /// The value as unquoted text, for a key or a delimited cell; nil for null.
  var plainText: String? {
    switch self {
    case .null: nil
    case .boolean(let flag): "\(flag)"
    case .integer(let number): "\(number)"
    case .double(let number): "\(number)"
    case .text(let text): text
    case .nested(let json): json.serialized()
    }
  }

  var isNull: Bool { self == .null }

  var isTrue: Bool { self == .boolean(true) }

  var integerValue: Int64? { if case .integer(let number) = self { number } else { nil } }

  /// The elements of an array; nil for any other value.
  var elements: [QueryValue]? {
    if case .nested(.array(let items)) = self { items.map { QueryValue($0) } } else { nil }
  }

  static func list(_ values: [QueryValue]) -> QueryValue { .nested(.array(values.map(\.json))) }

  var number: Double? {
    switch self {
    case .integer(let number): Double(number)
    case .double(let number): number
    default: nil
    }
  }

  private static func byName(_ members: [JSON.Member]) -> [ExactText: QueryValue] {
    Dictionary(members.map { (ExactText($0.name), QueryValue($0.value)) }) { $1 }
  }

  /// Strings are compared bytewise, and maps regardless of the order of their entries.
  static func == (a: QueryValue, b: QueryValue) -> Bool {
    switch (a, b) {
    case (.null, .null): true
    case (.boolean(let a), .boolean(let b)): a == b
    case (.integer(let a), .integer(let b)): a == b
    case (.double(let a), .double(let b)): a == b
    case (.text(let a), .text(let b)): ExactText(a) == ExactText(b)
    case (.nested(.array), .nested(.array)): a.elements == b.elements
    case (.nested(.object(let a)), .nested(.object(let b))): byName(a) == byName(b)
    default: false
    }
  }

  /// Returns a negative number, zero or a positive number; nil if the values are not comparable.
  func compare(_ other: QueryValue) -> Int? {
    switch (self, other) {
    case (.null, _), (_, .null): return nil
    case (.integer(let a), .integer(let b)): return a < b ? -1 : a == b ? 0 : 1
    case (.text(let a), .text(let b)): return ExactText(a).compare(ExactText(b)).signum()
    case (.boolean(let a), .boolean(let b)): return a == b ? 0 : a ? 1 : -1
    case (.nested, .nested): return self == other ? 0 : nil
    default:
      guard let a = number, let b = other.number else { return nil }
      return a < b ? -1 : a == b ? 0 : 1
    }
  }
}
