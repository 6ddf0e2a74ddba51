import DataFormats
import EngineAPI

/// Lenient accessors for requests. Elasticsearch accepts `"5"` for 5 and `"true"` for true nearly
/// everywhere.
extension JSON {
  var members: [Member] { if case .object(let members) = self { members } else { [] } }

  /// The value serialized on one line, as UTF-8.
  var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(1024)
    write(to: &bytes)
    return bytes
  }

  var isObject: Bool { if case .object = self { true } else { false } }

  /// The value of a string, or the text of a number or a Boolean.
  var text: String? {
    switch self {
    case .string(let text): text
    case .number(let digits): digits
    case .bool(let value): value ? "true" : "false"
    default: nil
    }
  }

  var double: Double? {
    switch self {
    case .number(let digits): Double(digits)
    case .string(let text): Double(text)
    default: nil
    }
  }

  var int: Int? {
    switch self {
    case .number(let text), .string(let text):
      Int(text) ?? Double(text).flatMap { $0.magnitude < 9e18 ? Int($0) : nil }
    default: nil
    }
  }

  /// Reads a count option, which Elasticsearch stores in 32 bits.
  /// - Parameter owner: the name of the enclosing object, for error messages.
  func count(
    _ name: String, _ defaultValue: Int, from least: Int = 0, of owner: String? = nil
  ) throws(SearchError) -> Int {
    guard let value = self[name], value != .null else { return defaultValue }
    guard let count = value.int else {
      throw .illegalArgument("failed to parse [\(name)]: For input string: \"\(value.javaText)\"")
    }
    guard Int(Int32.min)...Int(Int32.max) ~= count else {
      throw .illegalArgument("Value [\(count)] of [\(name)] is out of range for an integer")
    }
    guard count >= least else {
      let bound = least > 0 ? "greater than \(least - 1)" : "greater than or equal to \(least)"
      throw .illegalArgument(
        "[\(name)] must be \(bound). Found [\(count)]" + (owner.map { " in [\($0)]" } ?? ""))
    }
    return count
  }

  var bool: Bool? {
    switch self {
    case .bool(let value): value
    case .string("true"): true
    case .string("false"), .string(""): false
    default: nil
    }
  }

  /// The elements of an array. A single value is treated as a one-element array, and null as empty.
  var list: [JSON] {
    switch self {
    case .array(let values): values
    case .null: []
    default: [self]
    }
  }

  /// A list of names, given as `["a", "b"]` or `"a,b"`.
  var names: [String] {
    if case .string(let text) = self {
      return text.split(separator: ",").map { $0.trimmed }.filter { !$0.isEmpty }
    }
    return list.compactMap(\.text)
  }

  /// Formats a double as Elasticsearch does, such as `76.0`. A non-finite value becomes null.
  static func double(_ value: Double) -> JSON {
    value.isFinite ? .number(JavaNumber.text(value)) : .null
  }

  static func float(_ value: Float) -> JSON {
    value.isFinite ? .number(JavaNumber.text(value)) : .null
  }

  /// Sets a member. An existing member keeps its position.
  mutating func set(_ name: String, _ value: JSON) {
    var members = self.members
    if let index = members.firstIndex(where: { $0.name == name }) {
      members[index].value = value
    } else {
      members.append(Member(name, value))
    }
    self = .object(members)
  }

  /// The value at a dotted path through nested objects.
  func value(at path: String) -> JSON? {
    var current = self
    var rest = path[...]
    while true {
      if let found = current[String(rest)] { return found }
      guard let dot = rest.firstIndex(of: "."), let next = current[String(rest[..<dot])] else {
        return nil
      }
      current = next
      rest = rest[rest.index(after: dot)...]
    }
  }
}
