import EngineAPI

/// A recursive-descent parser for PL/pgSQL function bodies.
///
/// Embedded SQL is extracted up to its terminating keyword or punctuation and passed to
/// `SQLParser`, so a body can contain any SQL expression or query.
///
/// Invariants:
/// 1. Each parsing method starts at the first token of its construct and ends after the last.
/// 2. Nesting is bounded by ``nestingMax``, so no input can overflow the stack.
///
/// **Source:** PostgreSQL 15, `pl_gram.y`, `pl_scanner.c`.
/// **Differs from the source:** names are resolved when the body is compiled, not while it is
/// parsed. THEN and LOOP inside CASE … END do not end an expression.
public struct PLpgSQLParser {
  /// The maximum nesting depth of blocks, loops and branches.
  static let nestingMax = 100

  var lexer: Lexer
  var token: LexicalToken
  var previous: LexicalToken
  var nesting = 0
  var expressionCount = 0
  var caseCount = 0
  /// The names of the bound cursors declared in each enclosing block.
  var cursors: [Set<String>] = []

  private init(_ text: UnsafeBufferPointer<UInt8>) {
    lexer = Lexer(text)
    token = lexer.next()
    previous = LexicalToken(kind: .end, keyword: .notKeyword, start: 0, end: 0)
  }

  /// Parses a function body.
  /// - Throws: 42601 at the first syntax error.
  public static func parse(_ source: String) throws(EngineError) -> PLpgSQLFunction {
    let bytes = Array(source.utf8)
    guard bytes.count < Int(Int32.max) else {
      throw EngineError(.programLimitExceeded, .limit, "function body is longer than 2 GB")
    }
    return try bytes.span.withUnsafeBufferPointer { (buffer) throws(EngineError) in
      var parser = PLpgSQLParser(buffer)
      do throws(EngineError) { return try parser.function() } catch var error {
        guard error.sqlState == .syntaxError, let start = error.span?.start else { throw error }
        error.hint = NewerFeature.hint(forErrorAt: Int32(clamping: start), in: buffer) ?? error.hint
        throw error
      }
    }
  }

  private mutating func function() throws(EngineError) -> PLpgSQLFunction {
    var conflict: PLpgSQLFunction.Conflict?
    while isSymbol("#") {
      advance()
      conflict = try option() ?? conflict
    }
    let label = try takeLabel()
    guard atWord("declare") || atWord("begin") else { throw unexpected() }
    let block = try self.block(label)
    _ = takeToken(.semicolon)
    guard token.kind == .end else { throw unexpected() }
    return PLpgSQLFunction(
      block: block, conflict: conflict, expressionCount: expressionCount)
  }

  /// Parses a compiler option: `#variable_conflict error`, `#print_strict_params on` or `#option
  /// dump`.
  private mutating func option() throws(EngineError) -> PLpgSQLFunction.Conflict? {
    if takeWord("variable_conflict") {
      if takeWord("error") { return .error }
      if takeWord("use_variable") { return .useVariable }
      if takeWord("use_column") { return .useColumn }
      throw unexpected()
    }
    if takeWord("print_strict_params") {
      guard takeWord("on") || takeWord("off") else { throw unexpected() }
      return nil
    }
    guard takeWord("option"), takeWord("dump") else { throw unexpected() }
    return nil
  }

  // MARK: - Token access

  mutating func advance() {
    previous = token
    token = lexer.next()
  }

  func peek() -> LexicalToken {
    var copy = lexer
    return copy.next()
  }

  /// Whether the current token is the unquoted word `word`, which must be given in lowercase.
  func atWord(_ word: StaticString) -> Bool { isWord(token, word) }

  func isWord(_ token: LexicalToken, _ word: StaticString) -> Bool {
    guard token.kind == .identifier || token.kind == .keyword,
      Int(token.end - token.start) == word.utf8CodeUnitCount
    else { return false }
    return word.withUTF8Buffer { letters in
      letters.indices.allSatisfy { letters[$0] == lowered(lexer.text[Int(token.start) + $0]) }
    }
  }

  mutating func takeWord(_ word: StaticString) -> Bool {
    guard atWord(word) else { return false }
    advance()
    return true
  }

  mutating func expectWord(_ word: StaticString) throws(EngineError) {
    guard takeWord(word) else { throw unexpected() }
  }

  mutating func takeToken(_ kind: LexicalToken.Kind) -> Bool {
    guard token.kind == kind else { return false }
    advance()
    return true
  }

  mutating func expectToken(_ kind: LexicalToken.Kind) throws(EngineError) {
    guard takeToken(kind) else { throw unexpected() }
  }

  /// Whether the current token is the operator `symbol`.
  func isSymbol(_ symbol: StaticString) -> Bool {
    guard Int(token.end - token.start) == symbol.utf8CodeUnitCount else { return false }
    return symbol.withUTF8Buffer { marks in
      marks.indices.allSatisfy { marks[$0] == lexer.text[Int(token.start) + $0] }
    }
  }

  mutating func name() throws(EngineError) -> Identifier {
    guard let name = takeName() else { throw unexpected() }
    return name
  }

  /// Consumes a name if there is one. Keywords are accepted as names.
  mutating func takeName() -> Identifier? {
    guard token.isName || token.kind == .keyword else { return nil }
    defer { advance() }
    return identifier(token)
  }

  private func identifier(_ token: LexicalToken) -> Identifier {
    let text = token.kind == .quotedIdentifier ? lexer.quotedName(token) : lexer.name(token)
    return Identifier(text, span: token.span)
  }

  /// Consumes an optional `<<label>>`.
  mutating func takeLabel() throws(EngineError) -> Identifier? {
    guard isSymbol("<<") else { return nil }
    advance()
    let label = try name()
    guard isSymbol(">>") else { throw unexpected() }
    advance()
    return label
  }

  /// Parses a string constant and returns its value.
  mutating func string() throws(EngineError) -> String {
    guard token.isString else { throw unexpected() }
    let text = slice(Int(token.start), Int(token.end))
    advance()
    guard case .literal(.string(let value)) = try SQLParser.parseExpression(text).kind else {
      throw unexpected()
    }
    return value
  }

  /// Returns the 1-based line number of a token.
  func line(of token: LexicalToken) -> Int {
    let end = min(Int(token.start), lexer.text.count)
    return lexer.text[..<end].reduce(1) { $1 == 10 ? $0 + 1 : $0 }
  }

  func unexpected() -> EngineError {
    .syntax(token.lexicalError ?? "syntax error", near: token.span, lexer)
  }

  func slice(_ start: Int, _ end: Int) -> String {
    guard start < end else { return "" }
    return String(decoding: UnsafeBufferPointer(rebasing: lexer.text[start..<end]), as: UTF8.self)
  }

  mutating func enter() throws(EngineError) {
    nesting += 1
    guard nesting <= Self.nestingMax else { throw .tooDeep(at: token.span) }
  }

  mutating func leave() { nesting -= 1 }
}
