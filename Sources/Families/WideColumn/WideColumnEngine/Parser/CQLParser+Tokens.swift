import EngineAPI

extension CQLParser {
  var token: CQLToken { tokens[position] }

  /// The token `distance` positions after the next one, or the end token if the input is shorter.
  func token(ahead distance: Int) -> CQLToken {
    tokens[min(position + distance, tokens.count - 1)]
  }

  func string(of token: CQLToken) -> String { String(decoding: text[token.range], as: UTF8.self) }

  func span(of token: CQLToken) -> SourceSpan { SourceSpan(token.range) }

  /// The span from `start` to the end of the last consumed token.
  func span(from start: Int) -> SourceSpan {
    SourceSpan(start..<max(start, position > 0 ? tokens[position - 1].end : start))
  }

  /// The next token in uppercase if it is a word, otherwise an empty string.
  var keyword: String { keyword(ahead: 0) }

  func keyword(ahead distance: Int) -> String {
    let token = token(ahead: distance)
    guard token.kind == .word else { return "" }
    return String(decoding: text[token.range].map(ASCII.uppercased), as: UTF8.self)
  }

  /// Whether the token is the given word, ignoring case.
  func isAt(_ word: StaticString, ahead distance: Int = 0) -> Bool {
    let token = token(ahead: distance)
    return token.kind == .word && ByteScanner(text, at: token.start).isAt(word: word)
  }

  func isAt(symbol: StaticString, ahead distance: Int = 0) -> Bool {
    let token = token(ahead: distance)
    guard token.kind == .symbol, token.range.count == symbol.utf8CodeUnitCount else { return false }
    return symbol.withUTF8Buffer { expected in
      !expected.indices.contains { text[token.start + $0] != expected[$0] }
    }
  }

  /// Consumes the given word if it is next.
  @discardableResult
  mutating func accept(_ word: StaticString) -> Bool {
    guard isAt(word) else { return false }
    position += 1
    return true
  }

  @discardableResult
  mutating func accept(symbol: StaticString) -> Bool {
    guard isAt(symbol: symbol) else { return false }
    position += 1
    return true
  }

  mutating func expect(_ word: StaticString) throws(EngineError) {
    if !accept(word) { throw mismatch(expecting: "K_\(word)", word: "\(word)") }
  }

  mutating func expect(symbol: StaticString) throws(EngineError) {
    if !accept(symbol: symbol) { throw mismatch(expecting: "'\(symbol)'") }
  }

  /// Whether the token is a quoted identifier or an unreserved word.
  func isAtIdentifier(ahead distance: Int = 0) -> Bool {
    let token = token(ahead: distance)
    if token.kind == .quotedName { return token.range.count > 2 }
    return token.kind == .word && !Keywords.reserved.contains(keyword(ahead: distance))
  }

  mutating func identifier() throws(EngineError) -> Identifier {
    guard isAtIdentifier() else { throw noViableAlternative(among: []) }
    return takeIdentifier()
  }

  /// Consumes the next token as an identifier without checking its kind.
  mutating func takeIdentifier() -> Identifier {
    let token = token
    if token.kind != .end { position += 1 }
    let name =
      token.kind == .quotedName
      ? QuotedText.content(of: text[token.range])
      : String(decoding: text[token.range].map(ASCII.lowercased), as: UTF8.self)
    return Identifier(text: name, span: span(of: token))
  }

  /// The quoted identifiers among some tokens.
  func quotedNames(in positions: Range<Int>) -> [Identifier] {
    tokens[positions].filter { $0.kind == .quotedName }.map {
      Identifier(text: QuotedText.content(of: text[$0.range]), span: span(of: $0))
    }
  }

  mutating func keyspaceName() throws(EngineError) -> Identifier { asKeyspace(try identifier()) }

  /// Records that an identifier names a keyspace. The parser may read it again after backtracking.
  mutating func asKeyspace(_ name: Identifier) -> Identifier {
    if text[name.span.start] == UInt8(ascii: "\""),
      name.span.start > quotedKeyspaces.last?.span.start ?? -1
    {
      quotedKeyspaces.append(name)
    }
    return name
  }

  /// Parses `name` or `keyspace.name`, where a single name may refer to a keyspace.
  mutating func keyspaceOrQualifiedName() throws(EngineError) -> QualifiedName {
    let name = try qualifiedName()
    if name.keyspace == nil { _ = asKeyspace(Identifier(text: name.name, span: name.span)) }
    return name
  }

  /// Parses `name` or `keyspace.name`.
  mutating func qualifiedName() throws(EngineError) -> QualifiedName {
    let first = try identifier()
    guard accept(symbol: ".") else {
      return QualifiedName(keyspace: nil, name: first.text, span: first.span)
    }
    let second = try identifier()
    return QualifiedName(
      keyspace: asKeyspace(first).text, name: second.text,
      span: SourceSpan(first.span.start..<second.span.end))
  }

  /// Parses a comma-separated list: `a, b, c`.
  mutating func list<Element>(
    of element: (inout CQLParser) throws(EngineError) -> Element
  ) throws(EngineError) -> [Element] {
    var elements = [try element(&self)]
    while accept(symbol: ",") { elements.append(try element(&self)) }
    return elements
  }

  /// Parses a parenthesized list: `(a, b, c)`.
  mutating func parenthesized<Element>(
    _ element: (inout CQLParser) throws(EngineError) -> Element
  ) throws(EngineError) -> [Element] {
    try expect(symbol: "(")
    let elements = try list(of: element)
    try expect(symbol: ")")
    return elements
  }

  /// The unquoted content of a string literal.
  func content(ofString token: CQLToken) -> String {
    if text[token.start] == UInt8(ascii: "$") {
      return String(decoding: text[token.start + 2..<token.end - 2], as: UTF8.self)
    }
    return QuotedText.content(of: text[token.range])
  }
}
