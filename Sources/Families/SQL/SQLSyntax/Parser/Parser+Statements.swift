import EngineAPI

/// Parses statements, dispatching on the first keyword.
extension Parser {
  /// Parses all statements in the text.
  mutating func statements() throws(EngineError) -> [ParsedStatement] {
    var statements: [ParsedStatement] = []
    while true {
      while takeToken(.semicolon) {}
      if atToken(.end) {
        expect(noteAny: Parser.statementKeywords)
        return statements
      }
      statements.append(try parsedStatement())
      guard atToken(.semicolon) || atToken(.end) else { throw unexpected() }
    }
  }

  private mutating func parsedStatement() throws(EngineError) -> ParsedStatement {
    let start = token
    height = 0
    parameterCount = 0
    let statement = try self.statement()
    return ParsedStatement(
      statement: statement, span: span(from: start), parameterCount: parameterCount)
  }

  /// Parses one statement (`stmt` in `gram.y`).
  mutating func statement() throws(EngineError) -> Statement {
    switch token.keyword {
    case .select, .insert, .update, .delete, .values, .with, .table, .merge:
      return try preparableStatement()
    case .create: return try create()
    case .alter: return try alter()
    case .drop: return try drop()
    default: break
    }
    if atToken(.leftParenthesis) { return try preparableStatement() }
    if let statement = try transactionStatement() { return statement }
    if let statement = try sessionStatement() { return statement }
    if let statement = try maintenanceStatement() { return statement }
    expect(noteAny: Parser.statementKeywords)
    throw unexpected()
  }

  /// The keywords that can start a statement, used for error hints and completion.
  static let statementKeywords: [Keyword] = [
    .select, .insert, .update, .delete, .values, .with, .table, .merge, .create, .alter, .drop,
    .begin, .commit, .rollback, .start, .savepoint, .release, .abort, .end, .set, .show, .reset,
    .discard, .explain, .prepare, .execute, .deallocate, .declare, .fetch, .move, .close, .call,
    .do, .copy, .truncate, .comment, .lock, .vacuum, .analyze, .reindex, .cluster, .checkpoint,
    .refresh, .listen, .notify, .unlisten, .grant, .revoke,
  ]

  /// Skips to the end of a statement that is recognized by its first keywords but not supported.
  mutating func unsupported(_ tag: String) throws(EngineError) -> Statement {
    var depth = 0
    while !atToken(.end), depth > 0 || !atToken(.semicolon) {
      if token.lexicalError != nil { throw unexpected() }
      if atToken(.leftParenthesis) { depth += 1 }
      if atToken(.rightParenthesis) {
        depth -= 1
        if depth < 0 { throw unexpected() }
      }
      advance()
    }
    if depth > 0 { throw unexpected() }
    return .unsupported(UnsupportedStatement(tag: tag))
  }
}
