import EngineAPI

/// Parses statements for row security policies, procedural languages and text search objects.
extension Parser {
  /// Parses CREATE POLICY or ALTER POLICY, starting at `POLICY`.
  mutating func policy(isAlter: Bool) throws(EngineError) -> Statement {
    advance()
    let name = try columnID()
    try expect(.on)
    var policy = PolicyStatement(name: name, table: try qualifiedName(), isAlter: isAlter)
    if isAlter, take(.rename) {
      try expect(.to)
      return .rename(
        RenameStatement(
          kind: .policy, object: .on(name, table: policy.table), newName: try newName()))
    }
    if !isAlter, take(.as) {
      let word = try label()
      guard ["permissive", "restrictive"].contains(word.text) else {
        throw .grammar("unrecognized row security option \"\(word.text)\"", at: word.span)
      }
      policy.isRestrictive = word.text == "restrictive"
    }
    if !isAlter, take(.for) {
      let word = try label()
      guard let command = PolicyStatement.Command(rawValue: word.text) else { throw unexpected() }
      policy.command = command
    }
    if take(.to) { policy.roles = try roleNames() }
    if take(.using) { policy.filter = try expressionInParentheses() }
    if take(.with) {
      try expect(.check)
      policy.check = try expressionInParentheses()
    }
    return .policy(policy)
  }

  /// Parses CREATE LANGUAGE, starting at `TRUSTED`, `PROCEDURAL` or `LANGUAGE`.
  mutating func createLanguage(orReplace: Bool) throws(EngineError) -> Statement {
    _ = take(.trusted)
    _ = take(.procedural)
    try expect(.language)
    let name = token.isString ? Identifier(try stringConstant()) : try nonReservedWord()
    if take(.handler) { _ = try functionName() }
    if take(.inline) { _ = try functionName() }
    if take(.validator) { _ = try functionName() }
    return .createLanguage(CreateLanguageStatement(name: name, orReplace: orReplace))
  }

  /// Parses CREATE TEXT SEARCH, starting at `TEXT`.
  mutating func createTextSearch() throws(EngineError) -> Statement {
    let kind = try objectKind()
    return .define(
      DefineStatement(
        kind: kind, object: .name(try qualifiedName(.newName)), options: try settings()))
  }

  /// Parses ADD, ALTER or DROP MAPPING after the name of a text search configuration. Returns nil
  /// if none follows.
  mutating func searchMapping(_ name: QualifiedName) throws(EngineError) -> Statement? {
    let action: SearchMappingStatement.Action
    switch token.keyword {
    case .add: action = .add
    case .alter: action = .alter
    case .drop: action = .drop
    default: return nil
    }
    advance()
    try expect(.mapping)
    var statement = SearchMappingStatement(configuration: name, action: action)
    if action == .drop { statement.ifExists = try takeIfExists() }
    if take(.for) {
      statement.tokens = try list { (parser: inout Parser) throws(EngineError) in
        try parser.label()
      }
    }
    if action == .alter, take(.replace) {
      statement.action = .replace
      statement.dictionaries = [try qualifiedName()]
      try expect(.with)
      statement.dictionaries.append(try qualifiedName())
    } else if action != .drop {
      try expect(.with)
      statement.dictionaries = try list { (parser: inout Parser) throws(EngineError) in
        try parser.qualifiedName()
      }
    }
    return .searchMapping(statement)
  }
}
