/// A token, stored as a range of the source text. Its value is decoded on demand.
struct LexicalToken {
  var kind: Kind
  var keyword: Keyword
  /// The token's start and end, as UTF-8 byte offsets.
  var start: Int32
  var end: Int32

  enum Kind: UInt8 {
    case end
    /// An unquoted name that is not a keyword.
    case identifier
    case keyword
    case quotedIdentifier
    /// An identifier with Unicode escapes: `U&"…"`.
    case unicodeIdentifier
    case integer
    /// A number that has a decimal point or an exponent, or does not fit in 64 bits.
    case numeric
    case string
    /// A string with backslash escapes: `E'…'`.
    case escapeString
    /// A string with Unicode escapes: `U&'…'`.
    case unicodeString
    case dollarString
    /// `N'…'`: a string of type `bpchar`.
    case nationalString
    case bitString
    case hexString
    /// A positional parameter, such as `$1`.
    case parameter
    /// Any operator that has no dedicated token in the grammar.
    case operatorSymbol
    case leftParenthesis, rightParenthesis, leftBracket, rightBracket
    case comma, semicolon, colon, dot
    case plus, minus, star, slash, percent, caret, less, greater, equals
    case lessEquals, greaterEquals, notEquals
    /// `::`
    case typecast
    /// `..`
    case dotDot
    /// `:=`
    case colonEquals
    /// `=>`
    case equalsGreater
    /// A character that cannot start any token.
    case other
    case unterminatedComment, unterminatedString, unterminatedBits, unterminatedHex
    case unterminatedIdentifier, unterminatedDollar
    case emptyIdentifier
    case junkAfterNumber, junkAfterParameter
    case operatorTooLong
  }

  var span: SyntaxSpan { SyntaxSpan(Int(start), Int(end)) }

  var isString: Bool {
    switch kind {
    case .string, .escapeString, .unicodeString, .dollarString: true
    default: false
    }
  }

  var isName: Bool {
    switch kind {
    case .identifier, .quotedIdentifier, .unicodeIdentifier: true
    default: false
    }
  }

  /// PostgreSQL's error message for a malformed token, or nil if the token is valid.
  var lexicalError: String? {
    switch kind {
    case .unterminatedComment: "unterminated /* comment"
    case .unterminatedString: "unterminated quoted string"
    case .unterminatedBits: "unterminated bit string literal"
    case .unterminatedHex: "unterminated hexadecimal string literal"
    case .unterminatedIdentifier: "unterminated quoted identifier"
    case .unterminatedDollar: "unterminated dollar-quoted string"
    case .emptyIdentifier: "zero-length delimited identifier"
    case .junkAfterNumber: "trailing junk after numeric literal"
    case .junkAfterParameter: "trailing junk after parameter"
    case .operatorTooLong: "operator too long"
    default: nil
    }
  }
}
