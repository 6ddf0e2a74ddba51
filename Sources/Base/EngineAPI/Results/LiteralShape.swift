/// How a value that a cell holds as JSON is written in its family's own language: `{'a', 'b'}`
/// where JSON has `["a", "b"]`.
///
/// Programs get the JSON, people get what they could type.
public indirect enum LiteralShape: Equatable, Sendable {
  /// As JSON has it, a string without its quotes: `1`, `0xff`.
  case plain
  /// `'ann'`
  case quoted
  /// An array between two signs: `[1, 2]`, `{1, 2}`.
  case elements(opening: String, LiteralShape, closing: String)
  /// An array whose elements differ: `(1, 'a')`.
  case fields([LiteralShape])
  /// An object: `{'a': 1}`.
  case entries(key: LiteralShape, value: LiteralShape)
  /// An object whose members differ: `{x: 1, y: 'a'}`.
  case members([Member])

  /// A member by its name, as the language writes it.
  public struct Member: Equatable, Sendable {
    public var name: String
    public var shape: LiteralShape

    public init(_ name: String, _ shape: LiteralShape) {
      self.name = name
      self.shape = shape
    }
  }

  /// The value as a literal; JSON where it has another form than the shape says.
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

  /// Names of members are texts: a key of another kind is JSON within one.
  private func text(ofName name: String) -> String {
    switch self {
    case .plain, .quoted: text(of: .string(name))
    default: (try? JSON(parsing: Array(name.utf8))).map(text) ?? name
    }
  }
}
