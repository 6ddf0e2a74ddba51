import EngineAPI

/// The ranges of a statement's tokens, up to the first lexical error.
package func cypherTokenRanges(in text: [UInt8]) -> [Range<Int>] {
  CypherLexer.tokensSoFar(of: text).map { $0.start..<$0.end }
}

/// Splits a Cypher statement into tokens.
struct CypherLexer {
  private static let pairs: Set<[UInt8]> = Set(
    ["<=", ">=", "<>", "=~", "+=", "..", "||", "::", "!="].map { Array($0.utf8) })

  private let bytes: [UInt8]
  private var offset = 0
  private var tokens: [CypherToken] = []

  static func tokens(of text: [UInt8]) throws(EngineError) -> [CypherToken] {
    var lexer = CypherLexer(bytes: text)
    while try lexer.next() {}
    return lexer.tokens
  }

  /// Tokenizes incomplete input, returning the tokens before the first error.
  static func tokensSoFar(of text: [UInt8]) -> [CypherToken] {
    var lexer = CypherLexer(bytes: text)
    do throws(EngineError) { while try lexer.next() {} } catch {}
    return lexer.tokens
  }

  private init(bytes: [UInt8]) { self.bytes = bytes }

  private func peek(_ distance: Int = 0) -> UInt8 {
    offset + distance < bytes.count ? bytes[offset + distance] : 0
  }

  private mutating func add(_ kind: CypherToken.Kind, from start: Int) {
    tokens.append(CypherToken(kind: kind, start: start, end: offset))
  }

  /// - Returns: false at the end of the input.
  private mutating func next() throws(EngineError) -> Bool {
    try skipWhitespace()
    let start = offset
    guard offset < bytes.count else {
      add(.end, from: start)
      return false
    }
    let byte = peek()
    if Self.beginsName(byte) {
      skipName()
      add(.name, from: start)
    } else if ASCII.isDigit(byte) || byte == UInt8(ascii: ".") && ASCII.isDigit(peek(1)) {
      try readNumber()
    } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
      try skipQuoted(byte, "unterminated string")
      add(.text, from: start)
    } else if byte == UInt8(ascii: "`") {
      try skipQuoted(byte, "unterminated name")
      add(.quotedName, from: start)
    } else if byte == UInt8(ascii: "$") {
      offset += 1
      if peek() == UInt8(ascii: "`") {
        try skipQuoted(peek(), "unterminated name")
      } else {
        skipName()
      }
      add(.parameter, from: start)
    } else {
      offset += Self.pairs.contains([byte, peek(1)]) ? 2 : 1
      add(.symbol, from: start)
    }
    return true
  }

  private static func beginsName(_ byte: UInt8) -> Bool {
    ASCII.isLetter(byte) || byte == UInt8(ascii: "_") || byte >= 0x80
  }

  private mutating func skipName() {
    while Self.beginsName(peek()) || ASCII.isDigit(peek()) { offset += 1 }
  }

  private mutating func skipWhitespace() throws(EngineError) {
    while offset < bytes.count {
      if ASCII.isSpace(peek()) {
        offset += 1
      } else if let length = unicodeSpaceLength {
        offset += length
      } else if peek() == UInt8(ascii: "/"), peek(1) == UInt8(ascii: "/") {
        while offset < bytes.count, peek() != 0x0A { offset += 1 }
      } else if peek() == UInt8(ascii: "/"), peek(1) == UInt8(ascii: "*") {
        let start = offset
        offset += 2
        while offset < bytes.count, peek() != UInt8(ascii: "*") || peek(1) != UInt8(ascii: "/") {
          offset += 1
        }
        guard offset < bytes.count else {
          throw .syntax("unterminated comment", at: CypherSpan(start: start, end: start + 2))
        }
        offset += 2
      } else {
        return
      }
    }
  }

  /// The byte length of a Unicode space, such as U+00A0, U+2028 or U+FEFF, at the current offset.
  private var unicodeSpaceLength: Int? {
    guard peek() >= 0xC2 else { return nil }
    if peek() == 0xC2, peek(1) == 0xA0 { return 2 }
    if peek() == 0xE2, peek(1) == 0x80, 0x80...0x8A ~= peek(2) || 0xA8...0xAF ~= peek(2) {
      return 3
    }
    return peek() == 0xEF && peek(1) == 0xBB && peek(2) == 0xBF ? 3 : nil
  }

  /// Skips a quoted token. Names escape a backtick by doubling it; strings use backslash escapes.
  private mutating func skipQuoted(_ quote: UInt8, _ message: String) throws(EngineError) {
    let start = offset
    offset += 1
    while offset < bytes.count {
      if peek() == quote {
        offset += 1
        guard quote == UInt8(ascii: "`"), peek() == quote else { return }
        offset += 1
      } else {
        offset += peek() == UInt8(ascii: "\\") && quote != UInt8(ascii: "`") ? 2 : 1
      }
    }
    offset = bytes.count
    throw .syntax(message, at: CypherSpan(start: start, end: start + 1))
  }

  private mutating func readNumber() throws(EngineError) {
    let start = offset
    var kind = CypherToken.Kind.integer
    let second = peek(1) | 0x20
    if peek() == UInt8(ascii: "0"), second == UInt8(ascii: "x") || second == UInt8(ascii: "o") {
      offset += 2
    } else {
      skipDigits()
      // Require a digit after the dot, because `1..3` is a range.
      if peek() == UInt8(ascii: "."), ASCII.isDigit(peek(1)) {
        kind = .float
        offset += 1
        skipDigits()
      }
      let sign = peek(1) == UInt8(ascii: "-") || peek(1) == UInt8(ascii: "+") ? 1 : 0
      if peek() | 0x20 == UInt8(ascii: "e"), ASCII.isDigit(peek(1 + sign)) {
        kind = .float
        offset += 1 + sign
        skipDigits()
      }
    }
    let digitsEnd = offset
    skipName()
    guard kind == .integer || offset == digitsEnd else {
      throw .syntax("Invalid number literal", at: CypherSpan(start: start, end: offset))
    }
    add(kind, from: start)
  }

  private mutating func skipDigits() {
    while ASCII.isDigit(peek()) || peek() == UInt8(ascii: "_") && ASCII.isDigit(peek(1)) {
      offset += 1
    }
  }
}
