/// One line of text whose parts have different roles.
///
///     let text: FigureText = "replicas \("n4 ●", .good) \("n5 ○ down", .bad)"
public struct FigureText: Equatable, Sendable, ExpressibleByStringInterpolation {
  /// A run of text with one role.
  public struct Piece: Equatable, Sendable {
    public var text: String
    public var role: Figure.Role
  }

  public private(set) var pieces: [Piece] = []

  public init(_ text: String, _ role: Figure.Role = .plain) { append(text, role) }

  public init(stringLiteral text: String) { self.init(text, .plain) }

  public init(stringInterpolation: StringInterpolation) { self = stringInterpolation.text }

  public init(joining texts: [FigureText], separator: String = " ") {
    for (index, text) in texts.enumerated() {
      if index > 0 { append(separator) }
      append(text)
    }
  }

  /// A bar for a table cell or a note: `▕████····▏`. Any fraction above 0 fills at least one cell.
  public static func bar(_ fraction: Double, columns: Int, _ role: Figure.Role) -> FigureText {
    let filled = fraction > 0 ? max(1, Int(min(1, fraction) * Double(columns) + 0.5)) : 0
    var text = FigureText("▕", .dim)
    text.append(String(repeating: "█", count: filled), role)
    text.append(String(repeating: "·", count: max(0, columns - filled)) + "▏", .dim)
    return text
  }

  /// The text without its roles.
  public var plain: String { pieces.map(\.text).joined() }

  /// Adds text at the end.
  public mutating func append(_ text: String, _ role: Figure.Role = .plain) {
    if !text.isEmpty { pieces.append(Piece(text: text, role: role)) }
  }

  /// Adds text at the end, with its roles.
  public mutating func append(_ text: FigureText) { pieces += text.pieces }

  /// Builds a text from a string literal.
  public struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var text = FigureText("", .plain)

    public init(literalCapacity: Int, interpolationCount: Int) {}

    /// Adds the literal text between interpolations.
    public mutating func appendLiteral(_ literal: String) { text.append(literal) }

    /// Adds a value in a role.
    public mutating func appendInterpolation(
      _ value: some CustomStringConvertible, _ role: Figure.Role = .plain
    ) {
      text.append(value.description, role)
    }

    /// Adds a text with its roles.
    public mutating func appendInterpolation(_ other: FigureText) { text.append(other) }
  }
}

/// A labeled line of a figure: `replicas  n4 ●  n5 ○`.
public struct FigureNote: Equatable, Sendable {
  /// The text in the label column; may be empty.
  public var label: String
  public var text: FigureText

  public init(_ label: String, _ text: FigureText) {
    self.label = label
    self.text = text
  }
}
