import EngineAPI

/// Builds queries from user input: `to_tsquery` and its variants.
extension TextQuery {
  /// How a text's lexemes are combined: with AND, or as a phrase.
  enum Connective { case all, phrase }

  /// Normalizes a text and combines its lexemes into a subquery.
  static func part(
    _ text: [UInt8], _ configuration: SearchConfiguration, _ joining: Connective,
    isPrefix: Bool = false, weights: Int = 0
  ) throws(EngineError) -> Subquery {
    guard text.count <= textSizeMaxBytes else { throw tooLarge }
    var last = 0
    let lexemes = configuration.lexemes(in: text, after: &last)
    var parts: [Subquery] = []
    var position = lexemes.first?.position ?? 0
    for lexeme in lexemes {
      // Only the stop words between two lexemes leave a gap.
      while position + 1 < lexeme.position {
        parts.append(Subquery(node: nil))
        position += 1
      }
      parts.append(
        Subquery(node: .word(Word(lexeme: lexeme.bytes, isPrefix: isPrefix, weights: weights))))
      position = lexeme.position
    }
    guard joining == .phrase, var phrase = parts.first else {
      return combined(parts) { .and($0, $1) }
    }
    for next in parts.dropFirst() { phrase = try following(phrase, next, distance: 1) }
    return phrase
  }

  /// Implements `to_tsquery`: parses the operators and normalizes each word with the configuration.
  static func normalized(_ text: [UInt8], _ configuration: SearchConfiguration)
    throws(EngineError) -> TextQuery
  {
    try TextQuery(parsing: text) { (word) throws(EngineError) in
      try part(
        word.lexeme, configuration, .phrase, isPrefix: word.isPrefix, weights: word.weights)
    }
  }

  /// Implements `websearch_to_tsquery`: quotes, `or` and `-` work as in search engines. It never
  /// raises a syntax error.
  static func web(_ text: [UInt8], _ configuration: SearchConfiguration) throws(EngineError)
    -> TextQuery
  {
    guard text.count <= textSizeMaxBytes else { throw tooLarge }
    var alternatives: [[Subquery]] = [[]]
    var rest = text[...]
    while true {
      let prefix = rest.prefix { isWebSeparator($0) || $0 == UInt8(ascii: "-") }
      rest = rest.dropFirst(prefix.count)
      guard let words = takeWebOperand(from: &rest) else { break }
      var operand = try part(Array(words), configuration, .phrase)
      let negationCount = prefix.count { $0 == UInt8(ascii: "-") }
      operand.depth += negationCount
      guard operand.depth <= depthMax else { throw tooLarge }
      for _ in 0..<negationCount { operand.node = operand.node.map { .not($0) } }
      alternatives[alternatives.count - 1].append(operand)
      rest = rest.drop(while: isWebSeparator)
      if startsWithOr(rest) {
        rest = rest.dropFirst(2)
        alternatives.append([])
      }
    }
    let parts = alternatives.map { combined($0) { .and($0, $1) } }
    return TextQuery(combined(parts) { .or($0, $1) }.node)
  }

  /// The operators of `to_tsquery` count as white space.
  private static func isWebSeparator(_ byte: UInt8) -> Bool {
    ASCII.isSpace(byte) || "!&|()<".utf8.contains(byte)
  }

  /// A phrase in quotes or one word; nil at the end of the text.
  private static func takeWebOperand(from rest: inout ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let quote = UInt8(ascii: "\"")
    guard let first = rest.first else { return nil }
    let tail = rest.dropFirst().prefix {
      $0 != quote && (first == quote || !isWebSeparator($0) && $0 != UInt8(ascii: ":"))
    }
    defer { rest = rest.dropFirst(tail.count + (first == quote ? 2 : 1)) }
    return first == quote ? tail : rest.prefix(tail.count + 1)
  }

  /// `or` is an operator if it is a word of its own and more than one character follows it.
  private static func startsWithOr(_ text: ArraySlice<UInt8>) -> Bool {
    guard text.prefix(2).map(ASCII.lowercased).elementsEqual("or".utf8),
      let next = String(decoding: text.dropFirst(2).prefix(4), as: UTF8.self).unicodeScalars.first,
      next != "-", next != "_", !next.properties.isAlphabetic, !("0"..."9").contains(next)
    else { return false }
    return !text.dropFirst(2 + UTF8.width(next)).allSatisfy(ASCII.isSpace)
  }
}
