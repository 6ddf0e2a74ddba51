/// A lexical token of a Cypher statement.
struct CypherToken: Sendable {
  enum Kind: Equatable, Sendable {
    /// An identifier or a keyword; the parser decides from the context.
    case name
    /// A name in backticks, never a keyword.
    case quotedName
    case integer, float, text
    /// A parameter reference, such as `$name`.
    case parameter
    /// An operator or punctuation: one character, or one of `<= >= <> =~ += .. || ::`.
    case symbol
    case end
  }

  var kind: Kind
  var start: Int
  var end: Int

  var span: CypherSpan { CypherSpan(start: start, end: end) }
}
