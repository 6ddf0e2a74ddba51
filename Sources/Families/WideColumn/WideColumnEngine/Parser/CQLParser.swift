import EngineAPI

/// A recursive descent parser for CQL.
///
/// **Invariants**
/// 1. Every method either advances or throws.
/// 2. The syntax tree is never deeper than ``nestingMax`` plus ``operatorCountMax``, so building,
///    walking or freeing it cannot overflow the stack.
/// 3. Every error has a source position.
///
/// **Source:** the grammar of Cassandra 4.0 (`Parser.g`) as given in its documentation, and the
/// commands of cqlsh. **Differs from the source:** parentheses group terms, and an error names the
/// reserved word where ANTLR would report an automaton state.
struct CQLParser {
  /// The maximum nesting depth of brackets, calls and types.
  static let nestingMax = 128
  /// The maximum number of operators and field or element selections in a statement. Each can
  /// deepen the tree by one level.
  static let operatorCountMax = 1_000

  let text: [UInt8]
  let tokens: [CQLToken]
  /// The index of the next token to read.
  var position = 0
  var markers: [String?] = []
  /// The quoted names read so far that name a keyspace.
  var quotedKeyspaces: [Identifier] = []
  /// Whether Loupe's own additions are allowed: `nodetool` and `USING CONSISTENCY`.
  var isAtPrompt = false
  var consistency: ConsistencyClause?
  private var nesting = 0
  private var operatorCount = 0

  init(_ text: [UInt8]) {
    self.text = text
    tokens = CQLLexer.tokens(of: text)
  }

  /// Parses one statement, with an optional trailing `;`.
  /// - Throws: `SyntaxException` with Cassandra's message and the source position.
  static func parse(_ text: [UInt8]) throws(EngineError) -> ParsedStatement {
    try CQLParser(text).parsed()
  }

  /// Parses the whole text as one statement.
  func parsed() throws(EngineError) -> ParsedStatement {
    var parser = self
    if let broken = parser.tokens.first(where: { $0.kind == .unclosed || $0.kind == .unknown }),
      !parser.isShellCommand
    {
      throw parser.badCharacter(broken)
    }
    let statement = try parser.statement()
    switch statement {
    case .select, .insert, .update, .delete, .batch: try parser.acceptConsistencyClause()
    default: break
    }
    while parser.accept(symbol: ";") {}
    if parser.token.kind != .end { throw parser.mismatch(expecting: "EOF") }
    return ParsedStatement(
      statement: statement, markers: parser.markers, quotedKeyspaces: parser.quotedKeyspaces,
      consistency: parser.consistency)
  }

  /// Runs `body` one nesting level deeper, enforcing ``nestingMax``.
  mutating func nested<Result>(
    _ body: (inout CQLParser) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard nesting < Self.nestingMax else {
      throw .syntax(
        "the statement is nested more than \(Self.nestingMax) levels deep", at: span(of: token))
    }
    nesting += 1
    defer { nesting -= 1 }
    return try body(&self)
  }

  /// Counts an operator, enforcing ``operatorCountMax``.
  mutating func countOperator() throws(EngineError) {
    operatorCount += 1
    guard operatorCount <= Self.operatorCountMax else {
      throw .syntax(
        "the statement has more than \(Self.operatorCountMax) operators", at: span(of: token))
    }
  }

  private mutating func statement() throws(EngineError) -> Statement {
    if let command = try shellCommand() { return .shell(command) }
    switch keyword {
    case "SELECT": return .select(try select())
    case "INSERT": return .insert(try insert())
    case "UPDATE": return .update(try update())
    case "DELETE": return .delete(try delete())
    case "BEGIN": return .batch(try batch())
    case "USE":
      position += 1
      return .use(try keyspaceName())
    case "TRUNCATE":
      position += 1
      if !accept("TABLE") { accept("COLUMNFAMILY") }
      return .truncate(try qualifiedName())
    case "CREATE": return try create()
    case "ALTER": return try alter()
    case "DROP": return try drop()
    case "GRANT", "REVOKE": return authorization(keyword)
    case "LIST": return unsupported(keyword)
    default: throw noViableAlternative(among: Self.statementWords)
    }
  }

  /// The keywords that can start a statement.
  static let statementWords = [
    "ALTER", "BEGIN", "CONSISTENCY", "CREATE", "DELETE", "DESCRIBE", "DROP", "EXIT", "EXPAND",
    "GRANT", "HELP", "INSERT", "LIST", "PAGING", "REVOKE", "SELECT", "SERIAL", "SHOW", "TRACING",
    "TRUNCATE", "UPDATE", "USE",
  ]

  /// These are never suggested, because users tend to run whatever a hint suggests.
  static let destructiveWords = ["DELETE", "DROP", "TRUNCATE"]

  /// Accepts a role or permission statement without parsing the rest of its text.
  mutating func authorization(_ name: String) -> Statement {
    position = tokens.count - 1
    return .authorization(name)
  }

  /// Accepts a recognized but unsupported statement without parsing the rest of its text.
  mutating func unsupported(_ name: String) -> Statement {
    let start = token.start
    position = tokens.count - 1
    return .unsupported(name, span: SourceSpan(start..<token.start))
  }
}
