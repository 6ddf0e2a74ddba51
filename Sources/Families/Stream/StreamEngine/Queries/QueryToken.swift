import EngineAPI

/// A token of the query language: a word, a symbol or a literal.
struct QueryToken: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    /// An unquoted word, in its original case.
    case word(String)
    /// An identifier in backticks or double quotes, whose case is preserved.
    case quoted(String)
    case text(String)
    case number(String)
    case symbol(String)
    case end
  }

  var kind: Kind
  var span: Range<Int>

  /// Tokenizes a statement.
  static func all(in text: [UInt8]) throws(EngineError) -> [QueryToken] {
    var scanner = ByteScanner(text)
    var tokens: [QueryToken] = []
    while true {
      scanner.skip(while: ASCII.isSpace)
      if scanner.peek() == 0x2D, scanner.peek(1) == 0x2D {
        scanner.skipLine()
        continue
      }
      let start = scanner.offset
      guard !scanner.isAtEnd else {
        tokens.append(QueryToken(kind: .end, span: start..<start))
        return tokens
      }
      let kind = try next(&scanner)
      tokens.append(QueryToken(kind: kind, span: start..<scanner.offset))
    }
  }

  private static func next(_ scanner: inout ByteScanner) throws(EngineError) -> Kind {
    let start = scanner.offset
    let byte = scanner.peek()
    func taken() -> String {
      String(decoding: scanner.bytes[start..<scanner.offset], as: UTF8.self)
    }
    if ASCII.isLetter(byte) || byte == 0x5F {
      scanner.skip(while: ASCII.isWord)
      return .word(taken())
    }
    if ASCII.isDigit(byte) {
      scanner.skip(while: ASCII.isDigit)
      if scanner.peek() == 0x2E, ASCII.isDigit(scanner.peek(1)) {
        scanner.advance()
        scanner.skip(while: ASCII.isDigit)
      }
      return .number(taken())
    }
    if [UInt8(ascii: "'"), UInt8(ascii: "\""), UInt8(ascii: "`")].contains(byte) {
      guard scanner.skipQuoted() else {
        var error = EngineError.query("a quote is not closed")
        error.span = SourceSpan(start..<scanner.bytes.count)
        throw error
      }
      let content = QuotedText.content(of: scanner.bytes[start..<scanner.offset])
      return byte == UInt8(ascii: "'") ? .text(content) : .quoted(content)
    }
    let pair = String(decoding: [byte, scanner.peek(1)], as: UTF8.self)
    let isPair = ["<=", ">=", "<>", "!=", "->", "||", ":="].contains(pair)
    scanner.advance(by: isPair ? 2 : 1)
    return .symbol(taken())
  }
}

extension EngineError {
  /// Creates a `KsqlStatementException` for an invalid query statement.
  static func query(_ message: String, hint: String? = nil) -> EngineError {
    kafka("KsqlStatementException", .syntax, message, hint: hint)
  }
}
