import EngineAPI

/// Reads literals that are data alone into a form of the host's.
public protocol LiteralReader: AnyObject {
  /// - Parameter offset: of the opening bracket. Moved behind the closing one, or to where it
  ///   turned out that this is more than data.
  /// - Returns: nil if it is.
  func read(_ text: UnsafeBufferPointer<UInt8>, at offset: inout Int) -> (any DeferredProperties)?
}

/// Reads a script into statements.
///
///     bytes ─► ScriptLexer ─► ScriptParser ─► [Statement] ─► Compiler ─► closures
///
/// What looks like a value and turns out to be a pattern (`[a, b] = …`, `({a}) => …`) is read as a
/// value and changed into the pattern afterwards.
///
/// **Source:** ECMAScript 2024, chapters 13 to 16; messages as Node.js 20 has them.
struct ScriptParser {
  /// Why a text is no script, and where.
  struct Fault: Error {
    var message: String
    var range: Range<Int>
    /// It is nested deeper than the stack reaches.
    var isTooDeep = false
  }

  /// What the function around a place allows in it.
  struct Surroundings {
    var isFunction = false
    var isAsynchronous = true
    var isGenerator = false
    var loopCount = 0
    var switchCount = 0
    var labels: [String] = []
  }

  /// Members in a row: each is one more call when they are evaluated.
  static let chainLengthMax = 1000

  let text: UnsafeBufferPointer<UInt8>
  var lexer: ScriptLexer
  private(set) var token: ScriptToken
  private(set) var previousEnd = 0
  var around = Surroundings()
  /// Functions read so far: tells whether there are some in a block.
  var functionCount = 0
  /// `in` is an operator; not in the head of a `for`.
  var allowsIn = true
  let stack: StackMeter
  /// For each `(` that was looked at: whether `=>` follows its end.
  var arrowGroups: [Int: Bool] = [:]
  var literalReader: (any LiteralReader)?
  /// What has been read of the text's data.
  private let shape: ScriptShape?
  /// What the reader of literals has read in vain.
  private var vainSizeBytes = 0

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

  mutating func parseScript() throws(Fault) -> Block {
    var statements: [Statement] = []
    while token.kind != .end { statements.append(try parseStatement()) }
    return Block(statements: statements, hasFunctions: functionCount > 0)
  }

  // Tokens.

  mutating func advance() {
    previousEnd = token.range.upperBound
    token = lexer.next()
  }

  func isSign(_ sign: ScriptSign) -> Bool { token.kind == .sign(sign) }

  mutating func skip(_ sign: ScriptSign) -> Bool {
    guard token.kind == .sign(sign) else { return false }
    advance()
    return true
  }

  mutating func expect(_ sign: ScriptSign) throws(Fault) {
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

  /// The token after this one.
  func peek() -> ScriptToken {
    var ahead = lexer
    return ahead.next()
  }

  /// The end of a statement: `;`, or a place where one may be left out.
  mutating func endStatement() throws(Fault) {
    if skip(.semicolon) || token.startsLine || token.kind == .end || isSign(.closeBrace) { return }
    throw unexpected()
  }

  // Data.

  /// An array or object that begins here and is data alone, read past lexer and parser: thousands
  /// of documents in one statement are nothing else. nil if the parser is to read it.
  ///
  /// Where code may run again it is left to the parser, whose objects know their names at once.
  mutating func parseData() -> Expression? {
    guard let literalReader, !around.isFunction, around.loopCount == 0,
      vainSizeBytes <= 2 * text.count
    else { return nil }
    let start = token.range.lowerBound
    var end = start
    var data: (any DeferredProperties)?
    if let known = shape?.object(at: start) {
      (data, end) = (known.data, known.end)
    } else if shape?.isVain(at: start) != true {
      data = literalReader.read(text, at: &end)
    }
    guard let data else {
      // What fails within brackets fails again within each pair of them.
      vainSizeBytes += end - start
      return nil
    }
    let isArray = isSign(.openBracket)
    lexer.offset = end - 1
    advance()
    advance()
    return Expression(.data(data, isArray: isArray), start..<end)
  }

  // Faults.

  func unexpected(_ found: ScriptToken? = nil) -> Fault {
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
    return Fault(message: message, range: found.range)
  }

  private func invalidText(_ found: ScriptToken) -> String {
    switch text[found.range].first {
    case UInt8(ascii: "`"), UInt8(ascii: "}"): "Unterminated template literal"
    case UInt8(ascii: "/") where found.range.count > 1:
      "Invalid regular expression: missing /"
    default: "Invalid or unexpected token"
    }
  }

  func fault(_ message: String, _ range: Range<Int>) -> Fault {
    Fault(message: message, range: range)
  }

  /// Asked at every level of a nested text.
  func checkDepth() throws(Fault) {
    if stack.isExhausted { throw tooDeep }
  }

  var tooDeep: Fault {
    Fault(message: "Maximum call stack size exceeded", range: token.range, isTooDeep: true)
  }

  // Names.

  static let reserved: Set<String> = [
    "break", "case", "catch", "class", "const", "continue", "debugger", "default", "delete", "do",
    "else", "enum", "export", "extends", "false", "finally", "for", "function", "if", "import",
    "in", "instanceof", "new", "null", "return", "super", "switch", "this", "throw", "true", "try",
    "typeof", "var", "void", "while", "with",
  ]

  /// The name of a variable.
  mutating func parseName() throws(Fault) -> String {
    guard token.kind == .name else { throw unexpected() }
    let name = try nameText(of: token)
    if Self.reserved.contains(name) { throw unexpected() }
    advance()
    return name
  }

  /// A name with its escapes resolved.
  func nameText(of token: ScriptToken) throws(Fault) -> String {
    let bytes = text[token.range]
    guard bytes.contains(UInt8(ascii: "\\")) else { return String(decoding: bytes, as: UTF8.self) }
    return try unescaped(token.range, isTemplate: false) ?? ""
  }
}
