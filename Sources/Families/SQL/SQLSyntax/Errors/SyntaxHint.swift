import EngineAPI

/// Adds a hint to a syntax error: the keyword that was meant, or the version that has the syntax.
enum SyntaxHint {
  /// These are never suggested, because users tend to run whatever a hint suggests.
  private static let destructive: [Keyword] = [
    .delete, .drop, .truncate, .reset, .discard, .rollback, .abort,
  ]

  /// Adds a hint if the word at the error, or the one before it, looks like a misspelling of an
  /// expected keyword.
  static func improved(
    _ error: EngineError, in text: UnsafeBufferPointer<UInt8>, failing parser: Parser
  ) -> EngineError {
    guard error.sqlState == .syntaxError else { return error }
    let offset = error.span.map { Int32(clamping: $0.start) } ?? parser.token.start
    if let hint = NewerFeature.hint(forErrorAt: offset, in: text) {
      var improved = error
      improved.hint = hint
      return improved
    }
    guard error.hint == nil, error.reason == .unexpectedToken else { return error }
    for word in [parser.token, parser.previous] where word.kind == .identifier {
      let written = parser.lexer.name(word)
      let keywords = expected(at: word.start, in: text)
      guard let near = NearestName.find(written, among: keywords) else {
        continue
      }
      var improved = error
      improved.hint = "Did you mean `\(near.uppercased())`?"
      return improved
    }
    return error
  }

  /// The keywords that the parser expects at an offset, found by parsing the text again.
  private static func expected(
    at offset: Int32, in text: UnsafeBufferPointer<UInt8>
  ) -> [String] {
    Expectations.collect(in: text, at: offset).keywords.filter { !destructive.contains($0) }
      .map(\.spelling)
  }
}

extension Expectations {
  /// Parses the text again, and records what the parser expects at an offset.
  static func collect(in text: UnsafeBufferPointer<UInt8>, at offset: Int32) -> Expectations {
    var parser = Parser(text)
    parser.expectations = Expectations(offset: offset)
    do throws(EngineError) {
      _ = try parser.statements()
    } catch {
      // The error is expected. Only the expectations recorded before it matter.
    }
    return parser.expectations ?? Expectations(offset: offset)
  }
}
