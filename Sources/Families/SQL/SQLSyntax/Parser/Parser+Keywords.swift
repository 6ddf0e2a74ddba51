import EngineAPI

/// Parses expressions that start with a keyword.
extension Parser {
  mutating func keywordExpression() throws(EngineError) -> Expression {
    let keyword = token.keyword
    switch keyword.category {
    case .reserved: return try reservedExpression(keyword)
    case .columnName: return try columnNameExpression(keyword)
    case .typeOrFunctionName:
      if keyword == .currentSchema, peek().kind != .leftParenthesis {
        return valueFunction(.currentSchema)
      }
      if keyword == .collation, peek().keyword == .for { return try collationFor() }
      return try functionKeywordExpression()
    case .unreserved:
      if keyword == .double, peek().keyword == .precision { return try keywordTypeLiteral() }
      return try nameExpression()
    }
  }

  private mutating func reservedExpression(_ keyword: Keyword) throws(EngineError) -> Expression {
    switch keyword {
    case .null: return constant(.null)
    case .true: return constant(.boolean(true))
    case .false: return constant(.boolean(false))
    case .default:
      advance()
      return Expression(.defaultValue, span: previous.span)
    case .case: return try caseExpression()
    case .cast: return try castExpression()
    case .array: return try arrayExpression()
    case .unique:
      let start = token.span
      advance()
      _ = try parenthesizedQuery()
      throw .notSupported("UNIQUE predicate is not yet implemented", at: start)
    default:
      if let function = Parser.valueFunctions(keyword) {
        return try valueFunctionCall(function)
      }
      noteOperands()
      throw unexpected()
    }
  }

  private mutating func constant(_ literal: Literal) -> Expression {
    advance()
    return Expression(.literal(literal), span: previous.span)
  }

  /// Maps a keyword to the SQL value function it names, such as CURRENT_DATE, which takes no
  /// parentheses.
  static func valueFunctions(_ keyword: Keyword) -> Expression.ValueFunction? {
    switch keyword {
    case .currentDate: .currentDate
    case .currentTime: .currentTime
    case .currentTimestamp: .currentTimestamp
    case .localtime: .localTime
    case .localtimestamp: .localTimestamp
    case .currentRole: .currentRole
    case .currentUser: .currentUser
    case .user: .user
    case .sessionUser: .sessionUser
    case .currentCatalog: .currentCatalog
    default: nil
    }
  }

  private mutating func valueFunction(_ function: Expression.ValueFunction) -> Expression {
    advance()
    return Expression(.value(function, precision: nil), span: previous.span)
  }

  private mutating func valueFunctionCall(
    _ function: Expression.ValueFunction
  ) throws(EngineError) -> Expression {
    let start = token
    advance()
    var precision: Int?
    switch function {
    case .currentTime, .currentTimestamp, .localTime, .localTimestamp:
      if takeToken(.leftParenthesis) {
        precision = try integerConstant()
        try expectToken(.rightParenthesis)
      }
    default: break
    }
    return Expression(.value(function, precision: precision), span: span(from: start))
  }

  private mutating func caseExpression() throws(EngineError) -> Expression {
    let start = token
    advance()
    let operand = token.keyword == .when ? nil : try expression()
    var branches: [Expression.CaseExpression.Branch] = []
    while take(.when) {
      let condition = try expression()
      try expect(.then)
      branches.append(.init(condition: condition, result: try expression()))
    }
    guard !branches.isEmpty else { throw unexpected() }
    let otherwise = take(.else) ? try expression() : nil
    try expect(.end)
    let value = Expression.CaseExpression(
      operand: operand, branches: branches, otherwise: otherwise)
    return Expression(.caseExpression(value), span: span(from: start))
  }

  private mutating func castExpression() throws(EngineError) -> Expression {
    let start = token
    advance()
    try expectToken(.leftParenthesis)
    let value = try expression()
    try expect(.as)
    let type = try typeName()
    try expectToken(.rightParenthesis)
    return Expression(.cast(value, type), span: span(from: start))
  }

  /// Parses `ARRAY[…]`, `ARRAY[[…], […]]` or `ARRAY(SELECT …)`.
  private mutating func arrayExpression() throws(EngineError) -> Expression {
    let start = token
    advance()
    if atToken(.leftParenthesis) {
      let query = try parenthesizedQuery()
      return Expression(.arrayQuery(query), span: span(from: start))
    }
    return try arrayElements(from: start)
  }

  private mutating func arrayElements(from start: LexicalToken) throws(EngineError) -> Expression {
    try enter()
    try expectToken(.leftBracket)
    var elements: [Expression] = []
    if atToken(.leftBracket) {
      repeat { elements.append(try arrayElements(from: token)) } while takeToken(.comma)
    } else if !atToken(.rightBracket) {
      elements = try expressions()
    }
    try expectToken(.rightBracket)
    leave()
    return Expression(.array(elements), span: span(from: start))
  }

  /// Parses an expression that starts with a `col_name_keyword`, which is either a column name or
  /// special syntax.
  private mutating func columnNameExpression(
    _ keyword: Keyword
  ) throws(EngineError) -> Expression {
    switch keyword {
    case .int, .integer, .smallint, .bigint, .real, .boolean, .float, .decimal, .dec, .numeric,
      .bit, .character, .char, .nchar, .varchar, .national, .time, .timestamp:
      return startsTypedLiteral ? try keywordTypeLiteral() : try keywordAsColumn()
    case .interval: return try intervalLiteral()
    case .row:
      return peek().kind == .leftParenthesis ? try rowExpression() : try keywordAsColumn()
    case .exists:
      guard peek().kind == .leftParenthesis else { return try keywordAsColumn() }
      let start = token
      advance()
      return Expression(.exists(try parenthesizedQuery()), span: span(from: start))
    default:
      return peek().kind == .leftParenthesis ? try specialCall(keyword) : try keywordAsColumn()
    }
  }

  /// Parses a keyword as a column name. It cannot be a function name or the type of a literal.
  private mutating func keywordAsColumn() throws(EngineError) -> Expression {
    let following = peek()
    if following.kind == .leftParenthesis || following.isString {
      advance()
      throw unexpected()
    }
    return try nameExpression()
  }

  /// Whether the current keyword starts a typed literal, such as `timestamp '…'`.
  private var startsTypedLiteral: Bool {
    let following = peek()
    if following.isString || following.kind == .leftParenthesis { return true }
    switch token.keyword {
    case .bit, .character, .char, .nchar: return following.keyword == .varying
    case .national: return following.keyword == .character || following.keyword == .char
    case .time, .timestamp: return following.keyword == .with || following.keyword == .without
    default: return false
    }
  }

  private mutating func keywordTypeLiteral() throws(EngineError) -> Expression {
    guard var type = try keywordType() else { throw unexpected() }
    type.span = SyntaxSpan(Int(type.name.name.span.start), Int(previous.end))
    return try typedLiteral(type)
  }

  /// Parses an interval literal, such as `INTERVAL '1' DAY` or `INTERVAL(3) '1.5 s'`.
  private mutating func intervalLiteral() throws(EngineError) -> Expression {
    let following = peek()
    guard following.isString || following.kind == .leftParenthesis else {
      return try nameExpression()
    }
    let start = token
    advance()
    var type = TypeName(.system("interval", span: start.span), span: start.span)
    let precision = try intervalPrecision()
    if let precision { type.modifiers = [precision] }
    let literal = token
    guard literal.isString else { throw unexpected() }
    let value = Expression(.literal(.string(try stringConstant())), span: span(from: literal))
    if precision == nil { try intervalFields(of: &type) }
    return Expression(.cast(value, type), span: span(from: start))
  }

  private mutating func rowExpression() throws(EngineError) -> Expression {
    let start = token
    advance()
    try expectToken(.leftParenthesis)
    let elements = atToken(.rightParenthesis) ? [] : try expressions()
    try expectToken(.rightParenthesis)
    return Expression(.row(elements, isExplicit: true), span: span(from: start))
  }
}
