import EngineAPI

/// Parses constant object and array literals directly into the host's own representation.
public protocol LiteralReader: AnyObject {
  /// - Parameter offset: the offset of the opening bracket. It is advanced past the closing
  ///   bracket, or to the point where the literal turned out not to be constant.
  /// - Returns: nil if the literal is not constant.
  func read(_ text: UnsafeBufferPointer<UInt8>, at offset: inout Int) -> (any DeferredProperties)?
}

/// Parses a script into a syntax tree.
///
///     bytes ─► ScriptLexer ─► ScriptParser ─► [Statement] ─► Compiler ─► closures
///
/// An expression that turns out to be a destructuring pattern (`[a, b] = …`, `({a}) => …`) is
/// parsed as an expression and converted afterward.
///
/// **Source:** ECMAScript 2024, chapters 13 to 16; error messages follow Node.js 20.
struct ScriptParser {
  /// A syntax error and its source range.
  struct ParseError: Error {
    var message: String
    var range: Range<Int>
    /// Whether the error is caused by nesting too deep for the stack.
    var isTooDeep = false
  }

  /// The enclosing function, loops and labels, which determine the statements that are allowed.
  struct EnclosingContext {
    var isFunction = false
    var isAsynchronous = true
    var isGenerator = false
    var loopCount = 0
    var switchCount = 0
    var labels: [String] = []
    var suspensionOffsets: [Int] = []
  }

  /// The maximum length of a member chain. Each link adds a stack frame when it is evaluated.
  static let chainLengthMax = 1000

  let text: UnsafeBufferPointer<UInt8>
  var lexer: ScriptLexer
  private(set) var token: ScriptToken
  private(set) var previousEnd = 0
  var context = EnclosingContext()
  /// The number of functions parsed so far, used to detect whether a block contains any.
  var functionCount = 0
  /// Whether `in` is parsed as an operator. It is not in the head of a `for`.
  var allowsIn = true
  let stack: StackMeter
  /// Cached lookahead results: for the offset of each `(`, whether `=>` follows its `)`.
  var arrowGroups: [Int: Bool] = [:]
  var literalReader: (any LiteralReader)?
  /// The script's shape, which holds the literals that have already been parsed.
  private let shape: ScriptShape?
  /// The number of bytes that the literal reader scanned in failed attempts.
  private var wastedSizeBytes = 0

  /// - Parameter text: must outlive the parser.
  init(
    _ text: UnsafeBufferPointer<UInt8>, stack: StackMeter,
    _ literalReader: (any LiteralReader)? = nil, _ shape: ScriptShape? = nil
  ) {
    self.text = text
    self.stack = stack
    self.literalReader = literalReader
    self.shape = shape
    lexer = ScriptLexer(text)
    token = lexer.next()
  }

  mutating func parseScript() throws(ParseError) -> Block {
    var statements: [Statement] = []
    while token.kind != .end { statements.append(try parseStatement()) }
    return Block(statements: statements, hasFunctions: functionCount > 0)
  }

  // Token handling.

  mutating func advance() {
    previousEnd = token.range.upperBound
    token = lexer.next()
  }

  func isPunctuator(_ sign: Punctuator) -> Bool { token.kind == .punctuator(sign) }

  mutating func skip(_ sign: Punctuator) -> Bool {
    guard token.kind == .punctuator(sign) else { return false }
    advance()
    return true
  }

  mutating func expect(_ sign: Punctuator) throws(ParseError) {
    guard skip(sign) else { throw unexpected() }
  }

  func word(of token: ScriptToken) -> String { String(decoding: text[token.range], as: UTF8.self) }

  func isWord(_ word: StaticString) -> Bool {
    guard token.kind == .name, token.range.count == word.utf8CodeUnitCount else { return false }
    return word.withUTF8Buffer { $0.elementsEqual(text[token.range]) }
  }

  mutating func skipWord(_ word: StaticString) -> Bool {
    guard isWord(word) else { return false }
    advance()
    return true
  }

  /// Returns the next token without consuming the current one.
  func peek() -> ScriptToken {
    var ahead = lexer
    return ahead.next()
  }

  /// Consumes a statement's `;`, or applies automatic semicolon insertion.
  mutating func endStatement() throws(ParseError) {
    if skip(.semicolon) || token.startsLine || token.kind == .end || isPunctuator(.closeBrace) {
      return
    }
    throw unexpected()
  }

  // Constant literals.

  /// A fast path that reads a constant array or object literal without the lexer and parser, for
  /// statements with thousands of documents. Returns nil if normal parsing is needed.
  ///
  /// Literals in functions and loops are parsed normally, because they may run repeatedly and
  /// compiled literals have precomputed keys.
  mutating func parseConstantLiteral() -> Expression? {
    guard let literalReader, !context.isFunction, context.loopCount == 0,
      wastedSizeBytes <= 2 * text.count
    else { return nil }
    let start = token.range.lowerBound
    var end = start
    var data: (any DeferredProperties)?
    if let known = shape?.object(at: start) {
      (data, end) = (known.data, known.end)
    } else if shape?.isNonConstant(at: start) != true {
      data = literalReader.read(text, at: &end)
    }
    guard let data else {
      // Nested brackets would be rescanned after a failure, so count the wasted work to bound it.
      wastedSizeBytes += end - start
      return nil
    }
    let isArray = isPunctuator(.openBracket)
    lexer.offset = end - 1
    advance()
    advance()
    return Expression(.data(data, isArray: isArray), start..<end)
  }

  // Syntax errors.

  func unexpected(_ found: ScriptToken? = nil) -> ParseError {
    let found = found ?? token
    let message: String
    switch found.kind {
    case .end: message = "Unexpected end of input"
    case .number, .bigInteger: message = "Unexpected number"
    case .string: message = "Unexpected string"
    case .template: message = "Unexpected template string"
    case .name:
      let word = word(of: found)
      message =
        Self.reserved.contains(word)
        ? "Unexpected token '\(word)'" : "Unexpected identifier '\(word)'"
    case .invalid: message = invalidText(found)
    default: message = "Unexpected token '\(word(of: found))'"
    }
    return ParseError(message: message, range: found.range)
  }

  private func invalidText(_ found: ScriptToken) -> String {
    switch text[found.range].first {
    case UInt8(ascii: "`"), UInt8(ascii: "}"): "Unterminated template literal"
    case UInt8(ascii: "/") where found.range.count > 1:
      "Invalid regular expression: missing /"
    default: "Invalid or unexpected token"
    }
  }

  func syntaxError(_ message: String, _ range: Range<Int>) -> ParseError {
    ParseError(message: message, range: range)
  }

  /// Guards against stack overflow. Called at every nesting level.
  func checkDepth() throws(ParseError) {
    if stack.isExhausted { throw tooDeep }
  }

  var tooDeep: ParseError {
    ParseError(message: "Maximum call stack size exceeded", range: token.range, isTooDeep: true)
  }

  // Identifiers.

  static let reserved: Set<String> = [
    "break", "case", "catch", "class", "const", "continue", "debugger", "default", "delete", "do",
    "else", "enum", "export", "extends", "false", "finally", "for", "function", "if", "import",
    "in", "instanceof", "new", "null", "return", "super", "switch", "this", "throw", "true", "try",
    "typeof", "var", "void", "while", "with",
  ]

  /// Parses a variable name, rejecting reserved words.
  mutating func parseName() throws(ParseError) -> String {
    guard token.kind == .name else { throw unexpected() }
    let name = try nameText(of: token)
    if Self.reserved.contains(name) { throw unexpected() }
    advance()
    return name
  }

  /// An identifier's text, with its escapes decoded.
  func nameText(of token: ScriptToken) throws(ParseError) -> String {
    let bytes = text[token.range]
    guard bytes.contains(UInt8(ascii: "\\")) else { return String(decoding: bytes, as: UTF8.self) }
    return try unescaped(token.range, isTemplate: false) ?? ""
  }
}
