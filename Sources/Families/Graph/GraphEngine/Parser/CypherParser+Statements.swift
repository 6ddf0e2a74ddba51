import EngineAPI

extension CypherParser {
  /// Parses a complete statement with an optional trailing `;`.
  /// - Parameter isVerbatim: false if the prompt may have removed a leading `CYPHER`.
  mutating func statement(isVerbatim: Bool = false) throws(EngineError) -> GraphStatement {
    if !isVerbatim { try optionsAfterFamilyName() }
    while takeSymbol(";") {}
    let statement = try anyStatement()
    _ = takeSymbol(";")
    guard isAtEnd else { throw unexpected("the end of the statement") }
    try checkVariableSpellings()
    noteRemovedTokens()
    if let removedSyntax { throw removedSyntax }
    return statement
  }

  private mutating func anyStatement() throws(EngineError) -> GraphStatement {
    let mode = try queryPrefix()
    if mode == .run {
      if take("BEGIN") {
        _ = take("TRANSACTION")
        return .begin
      }
      if isAt("START", "TRANSACTION") {
        index += 2
        return .begin
      }
      if take("COMMIT") { return .commit }
      if take("ROLLBACK") { return .rollBack }
    }
    if isAt("SHOW") || isAt("TERMINATE") { return .query(try listings(), mode) }
    if let command = try schemaCommand() { return .schema(command, mode) }
    var query = try query()
    if query.parts.count == 1, query.parts[0].clauses.count == 1,
      case .call(var call) = query.parts[0].clauses[0]
    {
      call.isStandalone = true
      query.parts[0].clauses[0] = .call(call)
    }
    return .query(query, mode)
  }
}
