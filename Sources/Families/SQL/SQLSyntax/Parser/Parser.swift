import EngineAPI

/// Parses statements by recursive descent and expressions by precedence climbing.
///
/// The parser holds one current token (``token``) and, where the grammar requires it, looks further
/// ahead by copying the lexer. It stops at the first error.
///
/// Invariants:
/// 1. Each parsing method starts at the first token of its construct and ends after the last.
/// 2. Nesting is bounded by the available stack, and the height of any expression or join by
///    ``heightMax``, so no input can overflow the stack in the parser or in code that walks the
///    tree.
///
/// **Source:** PostgreSQL 15, `gram.y`.
struct Parser {
  /// The maximum nesting depth of parentheses, subqueries and statements when the stack size is
  /// unknown.
  static let nestingMax = 400

  var lexer: Lexer
  /// The current token.
  var token: LexicalToken
  /// The most recently consumed token.
  var previous: LexicalToken
  var nesting = 0
  /// Caches the last lookahead past a run of opening parentheses: their offsets, and whether a
  /// query follows.
  var parenthesisRun: (offsets: Range<Int32>, startsQuery: Bool)?
  var stack: StackMeter?
  var heightMax = SQLParser.smallHeightMax
  /// The height of the tallest expression tree parsed since the last reset.
  var height = 0
  /// The highest `$n` seen.
  var parameterCount = 0
  /// Collects the valid continuations at the cursor position. Nil unless parsing for completion.
  var expectations: Expectations?

  init(_ text: UnsafeBufferPointer<UInt8>, from position: Int = 0) {
    lexer = Lexer(text, from: position)
    token = lexer.next()
    previous = LexicalToken(kind: .end, keyword: .notKeyword, start: 0, end: 0)
  }

  // MARK: - Lookahead

  @inline(__always)
  mutating func at(_ keyword: Keyword) -> Bool {
    if token.keyword == keyword { return true }
    if expectations != nil { expect(note: keyword) }
    return false
  }

  @inline(__always)
  func atToken(_ kind: LexicalToken.Kind) -> Bool { token.kind == kind }

  /// Returns the token after the current one without consuming anything.
  func peek() -> LexicalToken {
    var copy = lexer
    return copy.next()
  }

  func peekTwo() -> (LexicalToken, LexicalToken) {
    var copy = lexer
    let first = copy.next()
    return (first, copy.next())
  }

  /// Whether the current token is the keyword `first` and the next one is `second`.
  mutating func at(_ first: Keyword, _ second: Keyword) -> Bool {
    at(first) && peek().keyword == second
  }

  // MARK: - Consuming tokens

  @inline(__always)
  mutating func advance() {
    previous = token
    token = lexer.next()
  }

  @inline(__always)
  mutating func take(_ keyword: Keyword) -> Bool {
    guard at(keyword) else { return false }
    advance()
    return true
  }

  /// Consumes the two keywords if both are present, and otherwise neither.
  mutating func take(_ first: Keyword, _ second: Keyword) -> Bool {
    guard at(first, second) else { return false }
    advance()
    advance()
    return true
  }

  @inline(__always)
  mutating func takeToken(_ kind: LexicalToken.Kind) -> Bool {
    guard token.kind == kind else { return false }
    advance()
    return true
  }

  mutating func expect(_ keyword: Keyword) throws(EngineError) {
    guard take(keyword) else { throw unexpected() }
  }

  mutating func expect(_ first: Keyword, _ second: Keyword) throws(EngineError) {
    try expect(first)
    try expect(second)
  }

  mutating func expectToken(_ kind: LexicalToken.Kind) throws(EngineError) {
    guard takeToken(kind) else { throw unexpected() }
  }

  // MARK: - Spans

  /// Returns the span from `start` to the end of the last consumed token.
  func span(from start: LexicalToken) -> SyntaxSpan {
    SyntaxSpan(Int(start.start), Int(previous.end))
  }

  func span(from start: SyntaxSpan) -> SyntaxSpan {
    SyntaxSpan(Int(start.start), Int(previous.end))
  }

  // MARK: - Errors

  /// Returns a syntax error at the current token.
  func unexpected() -> EngineError {
    EngineError.syntax(token.lexicalError ?? "syntax error", near: token.span, lexer)
      .because(token.lexicalError == nil ? .unexpectedToken : nil)
  }

  /// Enters a nesting level and checks the depth limit. Balanced by ``leave()``.
  mutating func enter() throws(EngineError) {
    nesting += 1
    if nesting > Parser.nestingMax, stack?.isExhausted ?? true {
      throw .tooDeep(at: token.span)
    }
  }

  mutating func leave() { nesting -= 1 }
}
