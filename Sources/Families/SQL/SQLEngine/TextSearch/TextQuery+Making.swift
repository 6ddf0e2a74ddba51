import EngineAPI

/// Queries from what people write.
extension TextQuery {
  /// How the words of one text hang together.
  enum Joining { case all, phrase }

  /// The words of a text.
  static func part(
    _ text: [UInt8], _ configuration: SearchConfiguration, _ joining: Joining,
    isPrefix: Bool = false, weights: Int = 0
  ) throws(EngineError) -> Part {
    guard text.count <= textSizeMaxBytes else { throw tooLarge }
    var last = 0
    let lexemes = configuration.lexemes(in: text, after: &last)
    var parts: [Part] = []
    var position = 0
    for lexeme in lexemes {
      while position + 1 < lexeme.position {
        parts.append(Part(node: nil))
        position += 1
      }
      parts.append(
        Part(node: .word(Word(lexeme: lexeme.bytes, isPrefix: isPrefix, weights: weights))))
      position = lexeme.position
    }
    while position < last {
      parts.append(Part(node: nil))
      position += 1
    }
    guard joining == .phrase, var phrase = parts.first else {
      return combined(parts) { .and($0, $1) }
    }
    for next in parts.dropFirst() { phrase = try following(phrase, next, distance: 1) }
    return phrase
  }

  /// to_tsquery: operators are written, and each word goes through the configuration.
  static func normalized(_ text: [UInt8], _ configuration: SearchConfiguration)
    throws(EngineError) -> TextQuery
  {
    try TextQuery(parsing: text) { (word) throws(EngineError) in
      try part(
        word.lexeme, configuration, .phrase, isPrefix: word.isPrefix, weights: word.weights)
    }
  }

  /// websearch_to_tsquery: quotes, `or` and `-` as in search engines; whatever is
  /// written means something.
  static func web(_ text: [UInt8], _ configuration: SearchConfiguration) throws(EngineError)
    -> TextQuery
  {
    guard text.count <= textSizeMaxBytes else { throw tooLarge }
    var alternatives: [Part] = []
    var current: [Part] = []
    var isNegated = false
    func add(_ part: Part) {
      var part = part
      if isNegated { part.node = part.node.map { .not($0) } }
      isNegated = false
      current.append(part)
    }
    func closeAlternative() {
      if !current.isEmpty { alternatives.append(combined(current) { .and($0, $1) }) }
      current = []
    }
    for piece in pieces(of: text) {
      switch piece {
      case .minus: isNegated = true
      case .or: closeAlternative()
      case .quoted(let words), .bare(let words): add(try part(words, configuration, .phrase))
      }
    }
    closeAlternative()
    return TextQuery(combined(alternatives) { .or($0, $1) }.node)
  }

  private enum Piece { case minus, or, quoted([UInt8]), bare([UInt8]) }

  private static func pieces(of text: [UInt8]) -> [Piece] {
    var pieces: [Piece] = []
    var index = 0
    while index < text.count {
      let byte = text[index]
      if byte == UInt8(ascii: "\"") {
        let end = text[(index + 1)...].firstIndex(of: byte) ?? text.count
        pieces.append(.quoted(Array(text[(index + 1)..<end])))
        index = end + 1
      } else if byte == UInt8(ascii: "-"), index + 1 < text.count, !ASCII.isSpace(text[index + 1]) {
        pieces.append(.minus)
        index += 1
      } else if ASCII.isSpace(byte) {
        index += 1
      } else {
        let end =
          text[index...].firstIndex { ASCII.isSpace($0) || $0 == UInt8(ascii: "\"") } ?? text.count
        let word = Array(text[index..<end])
        let isOr = word.map { ASCII.lowercased($0) } == Array("or".utf8)
        pieces.append(isOr && !pieces.isEmpty && end < text.count ? .or : .bare(word))
        index = end
      }
    }
    return pieces
  }
}
