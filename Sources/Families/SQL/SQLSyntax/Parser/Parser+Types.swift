import EngineAPI

/// Parses type names.
extension Parser {
  /// Parses a type name with optional SETOF and array bounds, written `[][3]` or `ARRAY[n]`
  /// (`Typename` in `gram.y`).
  mutating func typeName() throws(EngineError) -> TypeName {
    let start = token
    note(.type)
    let isSetOf = take(.setof)
    var type = try simpleTypeName()
    type.isSetOf = isSetOf
    if take(.array) {
      type.arrayBounds = [takeToken(.leftBracket) ? try bound() : nil]
    } else {
      while takeToken(.leftBracket) { type.arrayBounds.append(try bound()) }
    }
    type.span = span(from: start)
    return type
  }

  private mutating func bound() throws(EngineError) -> Int? {
    if takeToken(.rightBracket) { return nil }
    let bound = try integerConstant()
    try expectToken(.rightBracket)
    return bound
  }

  mutating func typeNames() throws(EngineError) -> [TypeName] {
    try list { (parser: inout Parser) throws(EngineError) in try parser.typeName() }
  }

  /// Parses a type name without array bounds.
  mutating func simpleTypeName() throws(EngineError) -> TypeName {
    if token.keyword == .interval { return try intervalType() }
    if let type = try keywordType() { return type }
    return try genericType()
  }

  /// Parses a possibly qualified type name and its modifiers (`GenericType` in `gram.y`), or
  /// `table.column%TYPE`.
  private mutating func genericType() throws(EngineError) -> TypeName {
    let start = token
    guard isTypeOrFunctionName(token) || (atColumnID && peek().kind == .dot) else {
      throw unexpected()
    }
    var parts = [try takeName()]
    while takeToken(.dot) { parts.append(try label()) }
    if atToken(.percent), peek().keyword == .type, parts.count > 1 {
      advance()
      advance()
      let column = parts.removeLast()
      let table = try qualifiedName(of: parts)
      return TypeName(table, columnOfTable: column, span: span(from: start))
    }
    let name = try qualifiedName(of: parts)
    let modifiers = try typeModifiers()
    return TypeName(name, modifiers: modifiers, span: span(from: start))
  }

  /// Parses optional type modifiers, such as `(10, 2)`.
  mutating func typeModifiers() throws(EngineError) -> [Expression] {
    guard takeToken(.leftParenthesis) else { return [] }
    let modifiers = try expressions()
    try expectToken(.rightParenthesis)
    return modifiers
  }

  /// Parses a built-in type whose name is a keyword, such as INTEGER or DOUBLE PRECISION.
  /// - Returns: nil if the current token does not start such a type.
  mutating func keywordType() throws(EngineError) -> TypeName? {
    let start = token
    switch token.keyword {
    case .int, .integer: return simple("int4")
    case .smallint: return simple("int2")
    case .bigint: return simple("int8")
    case .real: return simple("float4")
    case .boolean: return simple("bool")
    case .float: return try floatType()
    case .double:
      guard peek().keyword == .precision else { return nil }
      advance()
      return simple("float8")
    case .decimal, .dec, .numeric:
      advance()
      return .init(.system("numeric", span: start.span), modifiers: try typeModifiers())
    case .bit: return try bitType()
    case .character, .char, .nchar, .varchar: return try characterType()
    case .national:
      advance()
      guard token.keyword == .character || token.keyword == .char else { throw unexpected() }
      return try characterType()
    case .time, .timestamp: return try timeType()
    default: return nil
    }
  }

  private mutating func simple(_ name: String) -> TypeName {
    advance()
    return .system(name, span: previous.span)
  }

  private mutating func floatType() throws(EngineError) -> TypeName {
    advance()
    let start = previous.span
    guard takeToken(.leftParenthesis) else { return .system("float8", span: start) }
    let digits = token.span
    let precision = try integerConstant()
    try expectToken(.rightParenthesis)
    guard precision >= 1 else {
      throw EngineError(
        .invalidParameterValue, .syntax, "precision for type float must be at least 1 bit",
        at: digits.source)
    }
    guard precision <= 53 else {
      throw EngineError(
        .invalidParameterValue, .syntax, "precision for type float must be less than 54 bits",
        at: digits.source)
    }
    return .system(precision <= 24 ? "float4" : "float8", span: start)
  }

  private mutating func bitType() throws(EngineError) -> TypeName {
    advance()
    let start = previous.span
    let isVarying = take(.varying)
    var modifiers = try typeModifiers()
    // BIT without a length means BIT(1), just as CHAR means CHAR(1).
    if modifiers.isEmpty, !isVarying { modifiers = [Expression(.literal(.integer(1)))] }
    return TypeName(.system(isVarying ? "varbit" : "bit", span: start), modifiers: modifiers)
  }

  private mutating func characterType() throws(EngineError) -> TypeName {
    let start = token.span
    var isVarying = token.keyword == .varchar
    advance()
    if !isVarying { isVarying = take(.varying) }
    var modifiers: [Expression] = []
    if takeToken(.leftParenthesis) {
      let digits = token
      let length = Int64(try integerConstant())
      modifiers = [Expression(.literal(.integer(length)), span: digits.span)]
      try expectToken(.rightParenthesis)
    } else if !isVarying {
      modifiers = [Expression(.literal(.integer(1)))]
    }
    return TypeName(
      .system(isVarying ? "varchar" : "bpchar", span: start), modifiers: modifiers,
      span: span(from: start))
  }

  private mutating func timeType() throws(EngineError) -> TypeName {
    let start = token.span
    let base = token.keyword == .time ? "time" : "timestamp"
    advance()
    var modifiers: [Expression] = []
    if takeToken(.leftParenthesis) {
      let digits = token
      let precision = Int64(try integerConstant())
      modifiers = [Expression(.literal(.integer(precision)), span: digits.span)]
      try expectToken(.rightParenthesis)
    }
    var hasZone = false
    if token.keyword == .with || token.keyword == .without, peek().keyword == .time {
      hasZone = token.keyword == .with
      advance()
      advance()
      try expect(.zone)
    }
    return TypeName(
      .system(hasZone ? base + "tz" : base, span: start), modifiers: modifiers,
      span: span(from: start))
  }

  private mutating func intervalType() throws(EngineError) -> TypeName {
    let start = token
    advance()
    let precision = try intervalPrecision()
    var type = TypeName(.system("interval", span: start.span))
    if let precision {
      type.modifiers = [precision]
    } else {
      try intervalFields(of: &type)
    }
    type.span = span(from: start)
    return type
  }

  /// Parses an optional precision, such as `(6)`, after INTERVAL or SECOND.
  mutating func intervalPrecision() throws(EngineError) -> Expression? {
    guard takeToken(.leftParenthesis) else { return nil }
    let digits = token
    let precision = Int64(try integerConstant())
    try expectToken(.rightParenthesis)
    return Expression(.literal(.integer(precision)), span: digits.span)
  }

  /// Parses optional interval fields, such as `DAY TO SECOND(3)`.
  mutating func intervalFields(of type: inout TypeName) throws(EngineError) {
    guard let first = fieldName(token.keyword) else { return }
    advance()
    var fields = first
    if token.keyword == .to {
      advance()
      guard let last = fieldName(token.keyword),
        let both = IntervalFields(rawValue: first.rawValue + " to " + last.rawValue)
      else { throw unexpected() }
      advance()
      fields = both
    }
    type.intervalFields = fields
    if previous.keyword == .second, let precision = try intervalPrecision() {
      type.modifiers = [precision]
    }
  }

  private func fieldName(_ keyword: Keyword) -> IntervalFields? {
    switch keyword {
    case .year: .year
    case .month: .month
    case .day: .day
    case .hour: .hour
    case .minute: .minute
    case .second: .second
    default: nil
    }
  }
}
