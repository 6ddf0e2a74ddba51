/// Describes how to print a JSON cell value as a literal in the family's query language, such as
/// `{'a', 'b'}` for `["a", "b"]`.
///
/// Machine-readable output uses the JSON, and human-readable output uses the literal.
public indirect enum LiteralShape: Equatable, Sendable {
  /// Printed as in JSON, but with strings unquoted: `1`, `0xff`.
  case plain
  /// A string in single quotes: `'ann'`.
  case quoted
  /// A homogeneous array between two delimiters: `[1, 2]`, `{1, 2}`.
  case elements(opening: String, LiteralShape, closing: String)
  /// A tuple, with one shape per element: `(1, 'a')`.
  case fields([LiteralShape])
  /// A map with uniform keys and values: `{'a': 1}`.
  case entries(key: LiteralShape, value: LiteralShape)
  /// A record, with one shape per member: `{x: 1, y: 'a'}`.
  case members([Member])

  /// A record member's shape and its name as written in the query language.
  public struct Member: Equatable, Sendable {
    public var name: String
    public var shape: LiteralShape

    public init(_ name: String, _ shape: LiteralShape) {
      self.name = name
      self.shape = shape
    }
  }

  /// Formats `json` as a literal, falling back to JSON if it does not match the shape.
  public func text(of json: JSON) -> String {
    switch (self, json) {
    case (_, .null): return "null"
    case (.plain, .string(let text)): return text
    case (.quoted, .string(let text)): return QuotedText.quoted(text, with: UInt8(ascii: "'"))
    case (.elements(let opening, let shape, let closing), .array(let elements)):
      return opening + elements.map(shape.text).joined(separator: ", ") + closing
    case (.fields(let shapes), .array(let values)):
      return "(\(zip(shapes, values).map { $0.text(of: $1) }.joined(separator: ", ")))"
    case (.entries(let key, let value), .object(let members)):
      let entries = members.map { "\(key.text(ofName: $0.name)): \(value.text(of: $0.value))" }
      return "{\(entries.joined(separator: ", "))}"
    case (.members(let shapes), .object(let members)):
      let parts = zip(shapes, members).map { "\($0.name): \($0.shape.text(of: $1.value))" }
      return "{\(parts.joined(separator: ", "))}"
    default: return String(decoding: json.serialized(spaced: true).utf8, as: UTF8.self)
    }
  }

  /// Formats a map key. JSON member names are strings, so a collection key is stored as serialized
  /// JSON.
  private func text(ofName name: String) -> String {
    switch self {
    case .plain, .quoted: text(of: .string(name))
    default: (try? JSON(parsing: Array(name.utf8))).map(text) ?? name
    }
  }
}
