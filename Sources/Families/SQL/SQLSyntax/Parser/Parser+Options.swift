import EngineAPI

/// Parses option lists, such as `WITH (fillfactor = 70)` and `EXPLAIN (ANALYZE, FORMAT json)`.
extension Parser {
  /// Parses `(name value, …)`, the option syntax without `=` used by EXPLAIN, VACUUM, COPY and
  /// others.
  mutating func optionList() throws(EngineError) -> [OptionSetting] {
    try parenthesized { (parser: inout Parser) throws(EngineError) in
      let name = try parser.optionName()
      return OptionSetting(name: name, value: try parser.genericOptionValue())
    }
  }

  private mutating func optionName() throws(EngineError) -> Identifier {
    guard token.keyword == .analyze || token.keyword == .analyse else { return try label() }
    advance()
    return Identifier("analyze", span: previous.span)
  }

  private mutating func genericOptionValue() throws(EngineError) -> OptionValue? {
    if atToken(.comma) || atToken(.rightParenthesis) { return nil }
    if takeToken(.star) { return .star }
    if atToken(.leftParenthesis) {
      let words = try parenthesized { (parser: inout Parser) throws(EngineError) -> OptionValue in
        .word(try parser.optionWord())
      }
      return .list(words)
    }
    if atSignedNumber { return .number(try signedNumber()) }
    if token.isString { return .string(try stringConstant()) }
    return .word(try optionWord())
  }

  /// Parses a word or string as an option value (`opt_boolean_or_string` in `gram.y`).
  private mutating func optionWord() throws(EngineError) -> String {
    if token.isString { return try stringConstant() }
    if token.keyword == .true || token.keyword == .false || token.keyword == .on {
      return try takeName().text
    }
    return try nonReservedWord().text
  }

  /// Parses an optional `WITH (…)` clause.
  mutating func withOptionsIfAny() throws(EngineError) -> [OptionSetting] {
    guard at(.with), peek().kind == .leftParenthesis else { return [] }
    advance()
    return try settings()
  }

  /// Parses `(name = value, namespace.name = value, name)`.
  mutating func settings() throws(EngineError) -> [OptionSetting] {
    try parenthesized { (parser: inout Parser) throws(EngineError) in
      var namespace: Identifier?
      var name = try parser.label()
      if parser.takeToken(.dot) {
        namespace = name
        name = try parser.label()
      }
      let value = parser.takeToken(.equals) ? try parser.definitionValue() : nil
      return OptionSetting(namespace: namespace, name: name, value: value)
    }
  }

  /// Parses an option value: a type, word, number, string, operator or NONE (`def_arg` in
  /// `gram.y`).
  mutating func definitionValue() throws(EngineError) -> OptionValue {
    if atSignedNumber, !startsOperator { return .number(try signedNumber()) }
    if token.isString { return .string(try stringConstant()) }
    if isSymbol(token.kind) || (token.keyword == .operator && peek().kind == .leftParenthesis) {
      return .operatorName(try operatorName())
    }
    if token.keyword == .none { return .word(try takeName().text) }
    if token.kind == .keyword, token.keyword.category == .reserved {
      return .word(try takeName().text)
    }
    let start = token
    let type = try functionType()
    let isWord =
      start.span.end == previous.end && type.modifiers.isEmpty && !type.isSetOf
      && type.name.schema == nil
    return isWord ? .word(type.name.name.text) : .type(type)
  }

  /// Whether the current token is a `+` or `-` that is not followed by a number, and so is an
  /// operator.
  private var startsOperator: Bool {
    guard token.kind == .plus || token.kind == .minus else { return false }
    let following = peek().kind
    return following != .integer && following != .numeric
  }

  /// Parses a type name or `name%TYPE` (`func_type` in `gram.y`).
  mutating func functionType() throws(EngineError) -> TypeName { try typeName() }
}
