import EngineAPI
import SQLSyntax

/// A statement's text and parameters, as the engine takes them.
enum SQLText {
  /// Of the stack, for each level of a tree of syntax: as much as its release takes.
  private static let levelSizeBytes = 2 << 10

  /// - Returns: nil for a text without a statement.
  static func parse(_ text: Span<UInt8>, for session: SQLSession) throws(EngineError)
    -> ParsedStatement?
  {
    let statements = try statements(text, for: session)
    guard statements.count <= 1 else {
      throw .sql("42601", "cannot insert multiple commands into a prepared statement")
    }
    return statements.first
  }

  /// All statements of a text.
  static func statements(_ text: Span<UInt8>, for session: SQLSession) throws(EngineError)
    -> [ParsedStatement]
  {
    try SQLParser.parse(text, heightMax: heightMax(for: session), stack: session.stack)
  }

  static func statements(_ text: String, for session: SQLSession) throws(EngineError)
    -> [ParsedStatement]
  {
    let bytes = Array(text.utf8)
    return try statements(bytes.span, for: session)
  }

  /// A text that is an expression and nothing else.
  static func expression(_ text: String, for session: SQLSession) throws(EngineError)
    -> Expression
  {
    try SQLParser.parseExpression(
      text, heightMax: heightMax(for: session), stack: session.stack)
  }

  private static func heightMax(for session: SQLSession) -> Int {
    max(SQLParser.smallHeightMax, session.engine.environment.stackSizeBytes / levelSizeBytes)
  }

  /// Parameters as text, to be read as the types of their places.
  static func values(_ parameters: Parameters) throws(EngineError) -> [SQLValue] {
    switch parameters {
    case .none: return []
    case .named: throw .sql("42P02", "parameters of sql are positional: $1, or typed: $1::23")
    case .positional(let items):
      return items.map { item -> SQLValue in
        switch item {
        case .null: return .null
        case .bool(let flag): return .text(flag ? "t" : "f")
        case .number(let digits): return .text(digits)
        case .string(let text): return .text(text)
        case .array, .object: return .text(item.serialized())
        }
      }
    }
  }
}
