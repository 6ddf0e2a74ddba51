import EngineAPI
import SQLSyntax

/// Parses a client's SQL text and converts its parameters.
enum SQLText {
  /// The stack space needed to deallocate one level of a syntax tree.
  private static let levelSizeBytes = 2 << 10

  /// - Returns: nil if the text contains no statement.
  static func parse(_ text: Span<UInt8>, for session: any BindingContext) throws(EngineError)
    -> ParsedStatement?
  {
    let statements = try statements(text, for: session)
    guard statements.count <= 1 else {
      throw .sql(.syntaxError, "cannot insert multiple commands into a prepared statement")
    }
    return statements.first
  }

  /// Parses a text that may contain several statements.
  static func statements(_ text: Span<UInt8>, for session: any BindingContext) throws(EngineError)
    -> [ParsedStatement]
  {
    try SQLParser.parse(text, heightMax: heightMax(for: session), stack: session.stack)
  }

  static func statements(_ text: String, for session: any BindingContext) throws(EngineError)
    -> [ParsedStatement]
  {
    let bytes = Array(text.utf8)
    return try statements(bytes.span, for: session)
  }

  /// Parses a text that consists of a single expression.
  static func expression(_ text: String, for session: any BindingContext) throws(EngineError)
    -> Expression
  {
    try SQLParser.parseExpression(
      text, heightMax: heightMax(for: session), stack: session.stack)
  }

  private static func heightMax(for session: any BindingContext) -> Int {
    max(SQLParser.smallHeightMax, session.database.environment.stackSizeBytes / levelSizeBytes)
  }

  /// Converts parameters to text values, which are later parsed as each placeholder's type.
  static func values(_ parameters: Parameters) throws(EngineError) -> [SQLValue] {
    switch parameters {
    case .none: return []
    case .named:
      throw .sql(.undefinedParameter, "parameters of sql are positional: $1, or typed: $1::23")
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
