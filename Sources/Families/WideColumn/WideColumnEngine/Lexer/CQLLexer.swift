import EngineAPI

/// Splits CQL text into tokens, one at a time.
struct CQLLexer {
  var scanner: ByteScanner

  init(_ text: [UInt8], at offset: Int = 0) { scanner = ByteScanner(text, at: offset) }

  /// Tokenizes a whole text. The last token has the kind `end`.
  ///
  /// The parser needs unbounded lookahead to distinguish a type hint from a tuple, so it reads from
  /// an array that holds all tokens of one statement.
  static func tokens(of text: [UInt8]) -> [CQLToken] {
    var lexer = CQLLexer(text)
    var tokens: [CQLToken] = []
    tokens.reserveCapacity(text.count / 4 + 1)
    while true {
      let token = lexer.next()
      tokens.append(token)
      if token.kind == .end { return tokens }
    }
  }

  /// Returns the next token, skipping whitespace and comments.
  mutating func next() -> CQLToken {
    if let unclosed = skipWhitespaceAndComments() { return unclosed }
    let start = scanner.offset
    let kind = scanner.isAtEnd ? .end : scanToken()
    return CQLToken(kind: kind, start: start, end: scanner.offset)
  }

  /// Skips whitespace and comments.
  /// - Returns: an `unclosed` token if a comment is unterminated, otherwise nil.
  private mutating func skipWhitespaceAndComments() -> CQLToken? {
    while true {
      scanner.skip(while: ASCII.isSpace)
      let start = scanner.offset
      switch (scanner.peek(), scanner.peek(1)) {
      case (UInt8(ascii: "-"), UInt8(ascii: "-")), (UInt8(ascii: "/"), UInt8(ascii: "/")):
        scanner.skipLine()
      case (UInt8(ascii: "/"), UInt8(ascii: "*")):
        scanner.advance(by: 2)
        if !scanner.skip(past: UInt8(ascii: "*"), UInt8(ascii: "/")) {
          return CQLToken(kind: .unclosed, start: start, end: scanner.offset)
        }
      default: return nil
      }
    }
  }

  /// Scans one token. The scanner must be at its first byte.
  private mutating func scanToken() -> CQLToken.Kind {
    let byte = scanner.peek()
    if Hexadecimal.isDigit(byte), skipUUID() { return .uuid }
    if ASCII.isDigit(byte) { return number() }
    if byte == UInt8(ascii: "P"), skipDuration() { return .duration }
    if ASCII.isLetter(byte) {
      scanner.skip(while: ASCII.isWord)
      return .word
    }
    switch byte {
    case UInt8(ascii: "'"): return scanner.skipQuoted() ? .string : .unclosed
    case UInt8(ascii: "\""): return scanner.skipQuoted() ? .quotedName : .unclosed
    case UInt8(ascii: "$") where scanner.peek(1) == byte:
      scanner.advance(by: 2)
      return scanner.skip(past: byte, byte) ? .string : .unclosed
    case UInt8(ascii: "?"):
      scanner.advance()
      return .marker
    default: return scanSymbol()
    }
  }

  /// Scans a one- or two-byte symbol, or one whole character if it is not a valid symbol.
  private mutating func scanSymbol() -> CQLToken.Kind {
    let byte = scanner.peek()
    scanner.advance()
    switch byte {
    case UInt8(ascii: "!"):
      guard scanner.peek() == UInt8(ascii: "=") else { return .unknown }
      scanner.advance()
    case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "+"), UInt8(ascii: "-"):
      if scanner.peek() == UInt8(ascii: "=") { scanner.advance() }
    case UInt8(ascii: "."):
      if scanner.peek() == byte { scanner.advance() }
    case UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["), UInt8(ascii: "]"),
      UInt8(ascii: "{"), UInt8(ascii: "}"), UInt8(ascii: ","), UInt8(ascii: ";"),
      UInt8(ascii: ":"), UInt8(ascii: "="), UInt8(ascii: "*"), UInt8(ascii: "/"),
      UInt8(ascii: "%"):
      break
    default:
      scanner.skip { $0 & 0xC0 == 0x80 }
      return .unknown
    }
    return .symbol
  }
}
