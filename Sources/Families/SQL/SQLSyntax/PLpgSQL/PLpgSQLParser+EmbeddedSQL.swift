import EngineAPI

/// Extracts the SQL embedded in a function body and passes it to `SQLParser`.
extension PLpgSQLParser {
  /// The tokens and keywords that terminate a fragment of embedded SQL.
  struct Terminator {
    var tokenKinds: [LexicalToken.Kind] = []
    var words: [StaticString] = []

    static let semicolon = Terminator(tokenKinds: [.semicolon])
    static let then = Terminator(words: ["then"])
    static let loop = Terminator(words: ["loop"])
    static let listItem = Terminator(tokenKinds: [.comma, .semicolon])
    static let using = Terminator(tokenKinds: [.semicolon], words: ["using"])
  }

  /// Advances to the token that terminates a SQL fragment.
  /// - Returns: the text of the fragment.
  mutating func text(until stop: Terminator) throws(EngineError) -> String {
    let start = token
    var depth = 0
    var caseDepth = 0
    while true {
      if token.kind == .end || token.lexicalError != nil {
        if depth > 0, token.kind == .end {
          throw EngineError(.syntaxError, .syntax, "mismatched parentheses", at: start.span.source)
        }
        throw unexpected()
      }
      if depth <= 0, caseDepth <= 0, atTerminator(stop) { break }
      switch token.kind {
      case .leftParenthesis, .leftBracket: depth += 1
      case .rightParenthesis, .rightBracket:
        depth -= 1
        if depth < 0 { throw unexpected() }
      case .semicolon where depth > 0 || caseDepth > 0: throw unexpected()
      case .keyword where token.keyword == .case: caseDepth += 1
      case .keyword where token.keyword == .end: caseDepth -= 1
      default: break
      }
      advance()
    }
    return slice(Int(start.start), Int(previous.end))
  }

  private func atTerminator(_ stop: Terminator) -> Bool {
    stop.tokenKinds.contains(token.kind) || stop.words.contains { atWord($0) }
  }

  /// Parses a non-empty SQL expression up to the terminator `stop`.
  mutating func expression(until stop: Terminator) throws(EngineError) -> PLpgSQLExpression {
    guard !atTerminator(stop) else {
      throw EngineError(.syntaxError, .syntax, "missing expression", at: token.span.source)
        .near(token, lexer)
    }
    return try expression(of: try text(until: stop))
  }

  func parsed(_ text: String) throws(EngineError) -> Statement {
    let statements: [ParsedStatement]
    do throws(EngineError) { statements = try SQLParser.parse(text) } catch {
      var error = error
      error.span = error.span.flatMap { position(of: $0, in: text) }
      throw error
    }
    guard statements.count == 1 else {
      throw EngineError(.syntaxError, .syntax, "syntax error at or near \";\"")
    }
    return statements[0].statement
  }

  /// Maps a span in the SQL fragment just read to its span in the function body. Returns nil if the
  /// fragment differs from the body after that position.
  private func position(of span: SourceSpan, in text: String) -> SourceSpan? {
    let rest = text.utf8.dropFirst(span.start)
    let start = [Int(previous.end), Int(token.start)].map { $0 - rest.count }.first {
      $0 >= 0 && slice($0, $0 + rest.count).utf8.elementsEqual(rest)
    }
    return start.map { SourceSpan($0..<$0 + span.end - span.start) }
  }

  mutating func expression(of text: String) throws(EngineError) -> PLpgSQLExpression {
    makeExpression(text, try parsed("SELECT " + text))
  }

  mutating func makeExpression(_ text: String, _ statement: Statement) -> PLpgSQLExpression {
    defer { expressionCount += 1 }
    return PLpgSQLExpression(text: text, statement: statement, number: expressionCount)
  }

  /// Parses a complete SQL statement up to the terminator `stop`.
  mutating func query(until stop: Terminator) throws(EngineError) -> PLpgSQLExpression {
    guard !atTerminator(stop) else { throw unexpected() }
    let text = try text(until: stop)
    return makeExpression(text, try parsed(text))
  }

  /// Parses either a dynamic query, `EXECUTE text USING a, b`, or a static one.
  mutating func anyQuery(until stop: Terminator) throws(EngineError) -> PLpgSQLQuery {
    guard takeWord("execute") else { return .fixed(try query(until: stop)) }
    var first = stop
    first.words.append("using")
    let text = try expression(until: first)
    return .dynamic(text, using: try using(until: stop))
  }

  /// Parses an optional `USING a, b` clause.
  mutating func using(until stop: Terminator) throws(EngineError) -> [PLpgSQLExpression] {
    guard takeWord("using") else { return [] }
    var item = stop
    item.tokenKinds.append(.comma)
    var values = [try expression(until: item)]
    while takeToken(.comma) { values.append(try expression(until: item)) }
    return values
  }

  // MARK: - Assignment targets

  /// Parses an assignment target: a variable, or a field, element or slice of one.
  mutating func target() throws(EngineError) -> PLpgSQLTarget {
    var target = PLpgSQLTarget(path: [try targetName()])
    while true {
      if takeToken(.dot) {
        let name = try self.name()
        if target.parts.isEmpty {
          target.path.append(name)
        } else {
          target.parts.append(.field(name))
        }
      } else if takeToken(.leftBracket) {
        target.parts.append(try subscriptPart())
      } else {
        return target
      }
    }
  }

  private mutating func targetName() throws(EngineError) -> Identifier {
    guard token.kind == .parameter else { return try name() }
    defer { advance() }
    return Identifier(slice(Int(token.start), Int(token.end)), span: token.span)
  }

  private mutating func subscriptPart() throws(EngineError) -> PLpgSQLTarget.Part {
    let bound = Terminator(tokenKinds: [.colon, .rightBracket])
    let lower = token.kind == .colon ? nil : try expression(until: bound)
    guard takeToken(.colon) else {
      try expectToken(.rightBracket)
      guard let lower else { throw unexpected() }
      return .element(lower)
    }
    let upper = token.kind == .rightBracket ? nil : try expression(until: bound)
    try expectToken(.rightBracket)
    return .slice(lower, upper)
  }

  mutating func targets() throws(EngineError) -> [PLpgSQLTarget] {
    var targets = [try target()]
    while takeToken(.comma) { targets.append(try target()) }
    return targets
  }
}

extension EngineError {
  /// Returns this error with PostgreSQL's "at or near" suffix appended to its message.
  fileprivate func near(_ token: LexicalToken, _ lexer: Lexer) -> EngineError {
    .syntax(message, near: token.span, lexer)
  }
}
