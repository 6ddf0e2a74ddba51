import EngineAPI

/// Lexer and parser errors, with PostgreSQL's messages.
extension EngineError {
  /// 42601: the message, followed by PostgreSQL's "at or near …".
  static func syntax(
    _ message: String, near span: SyntaxSpan, _ lexer: Lexer, hint: String? = nil
  ) -> EngineError {
    let start = min(Int(span.start), lexer.text.count)
    let end = min(Int(span.end), lexer.text.count)
    guard end > start else {
      let position = SourceSpan(start..<start)
      return EngineError(
        .syntaxError, .syntax, "\(message) at end of input", at: position, hint: hint)
    }
    let word = String(
      decoding: UnsafeBufferPointer(rebasing: lexer.text[start..<end]), as: UTF8.self)
    return EngineError(
      .syntaxError, .syntax, "\(message) at or near \"\(word)\"", at: SourceSpan(start..<end),
      hint: hint)
  }

  /// 42601: the grammar accepts the construct, but a semantic action rejects it.
  static func grammar(_ message: String, at span: SyntaxSpan) -> EngineError {
    EngineError(.syntaxError, .syntax, message, at: span.source)
  }

  /// 0A000: the grammar rejects the construct as not implemented.
  static func notSupported(_ message: String, at span: SyntaxSpan) -> EngineError {
    EngineError(.featureNotSupported, .unsupported, message, at: span.source)
  }

  static func invalidUnicodeEscape(_ token: LexicalToken, at offset: Int) -> EngineError {
    let isEscapeString = token.kind == .escapeString
    return EngineError(
      isEscapeString ? .invalidEscapeSequence : .syntaxError, .syntax, "invalid Unicode escape",
      at: SourceSpan(offset..<(offset + 1)),
      hint: isEscapeString
        ? "Unicode escapes must be \\uXXXX or \\UXXXXXXXX."
        : "Unicode escapes must be \\XXXX or \\+XXXXXX.")
  }

  /// 22021: reports the first invalid UTF-8 sequence.
  static func invalidEncoding(_ bytes: [UInt8], at span: SyntaxSpan) -> EngineError {
    let bad = firstInvalid(bytes)
    let written = bad.map { "0x" + Hexadecimal.text(of: $0) }.joined(separator: " ")
    return EngineError(
      .characterNotInRepertoire, .syntax, "invalid byte sequence for encoding \"UTF8\": \(written)",
      at: span.source)
  }

  private static func firstInvalid(_ bytes: [UInt8]) -> ArraySlice<UInt8> {
    var offset = 0
    while offset < bytes.count {
      let first = bytes[offset]
      let size = first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF8 ? 4 : 1
      let end = min(offset + size, bytes.count)
      let isWhole = end - offset == size
      if first == 0 || !isWhole || String(validating: bytes[offset..<end], as: UTF8.self) == nil {
        return bytes[offset..<end]
      }
      offset = end
    }
    return []
  }

  /// 54001: the statement exceeds the parser's nesting limit.
  static func tooDeep(at span: SyntaxSpan) -> EngineError {
    EngineError(
      .statementTooComplex, .limit, "stack depth limit exceeded", at: span.source,
      hint: "Write the statement with fewer levels of nesting.")
  }
}
