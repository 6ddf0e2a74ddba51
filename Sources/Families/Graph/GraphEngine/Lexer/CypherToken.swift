/// A piece of a statement's text.
struct CypherToken: Sendable {
  enum Kind: Equatable, Sendable {
    /// A name, or a keyword: which of them it is depends on where it stands.
    case name
    /// A name in backticks, never a keyword.
    case quotedName
    case integer, float, text
    /// `$name`
    case parameter
    /// One character, or one of `<= >= <> =~ += .. || ::`.
    case symbol
    case end
  }

  var kind: Kind
  var start: Int
  var end: Int

  var place: Place { Place(start: start, end: end) }
}
