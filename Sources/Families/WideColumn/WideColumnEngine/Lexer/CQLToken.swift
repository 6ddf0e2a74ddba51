/// A lexical token: its kind and its byte range in the statement.
struct CQLToken: Equatable, Sendable {
  enum Kind: UInt8, Equatable, Sendable {
    /// A keyword or an unquoted identifier.
    case word
    /// A quoted identifier: `"Name"`.
    case quotedName
    /// A string literal: `'text'` or `$$text$$`.
    case string
    case integer, float, uuid, hexadecimal, duration
    /// An anonymous bind marker: `?`.
    case marker
    /// Punctuation or an operator, such as `:`, `.`, `,`, `(`, `!=`, `<=`, `>=`, `+=`, `-=` or
    /// `..`.
    case symbol
    /// The end of the input.
    case end
    /// An unterminated string, quoted identifier or comment.
    case unclosed
    /// A character that cannot start a token.
    case unknown
  }

  var kind: Kind
  var start: Int
  var end: Int

  var range: Range<Int> { start..<end }
}
