import EngineAPI

/// Parses names. Each kind of name allows different categories of keywords.
extension Parser {
  /// Whether the current token can name a table, column or alias (`ColId` in `gram.y`). This
  /// excludes keywords reserved for function and type names.
  var atColumnID: Bool {
    switch token.kind {
    case .identifier, .quotedIdentifier, .unicodeIdentifier: true
    case .keyword: token.keyword.category == .unreserved || token.keyword.category == .columnName
    default: false
    }
  }

  /// Whether `token` can name a type or function (`type_function_name` in `gram.y`).
  func isTypeOrFunctionName(_ token: LexicalToken) -> Bool {
    switch token.kind {
    case .identifier, .quotedIdentifier, .unicodeIdentifier: true
    case .keyword:
      token.keyword.category == .unreserved || token.keyword.category == .typeOrFunctionName
    default: false
    }
  }

  /// Whether `token` is an identifier or any keyword (`ColLabel` in `gram.y`).
  func isLabel(_ token: LexicalToken) -> Bool { token.isName || token.kind == .keyword }

  /// Whether the current token can name an output column without AS (`BareColLabel` in `gram.y`).
  var atBareLabel: Bool {
    switch token.kind {
    case .identifier, .quotedIdentifier, .unicodeIdentifier: true
    case .keyword: !lexer.keywords.needsAs[Int(token.keyword.rawValue)]
    default: false
    }
  }

  /// Parses a table, column or alias name (`ColId` in `gram.y`).
  mutating func columnID() throws(EngineError) -> Identifier {
    guard atColumnID else { throw unexpected() }
    return try takeName()
  }

  /// Parses the name of an object being created, as a `ColId`.
  mutating func newName() throws(EngineError) -> Identifier {
    note(.newName)
    return try columnID()
  }

  /// Parses an identifier or any keyword as a name (`ColLabel` in `gram.y`).
  mutating func label() throws(EngineError) -> Identifier {
    guard isLabel(token) else { throw unexpected() }
    return try takeName()
  }

  /// Parses a type or function name (`type_function_name` in `gram.y`).
  mutating func typeOrFunctionName() throws(EngineError) -> Identifier {
    guard isTypeOrFunctionName(token) else { throw unexpected() }
    return try takeName()
  }

  /// Parses an identifier or a non-reserved keyword (`NonReservedWord` in `gram.y`).
  mutating func nonReservedWord() throws(EngineError) -> Identifier {
    guard token.isName || (token.kind == .keyword && token.keyword.category != .reserved) else {
      throw unexpected()
    }
    return try takeName()
  }

  /// Consumes the current identifier or keyword as a name, regardless of its keyword category.
  mutating func takeName() throws(EngineError) -> Identifier {
    let word = token
    switch word.kind {
    case .identifier, .keyword:
      advance()
      return Identifier(lexer.name(word), span: word.span)
    case .quotedIdentifier:
      advance()
      return Identifier(lexer.quotedName(word), span: word.span)
    case .unicodeIdentifier:
      advance()
      return Identifier(try unicodeText(word, isName: true), span: word.span)
    default:
      throw unexpected()
    }
  }

  /// Parses a name with up to three parts (`any_name` or `qualified_name` in `gram.y`).
  mutating func qualifiedName(_ context: CompletionKind = .relation) throws(EngineError)
    -> QualifiedName
  {
    note(context)
    let first = try columnID()
    guard atToken(.dot) else { return QualifiedName(first) }
    return try dotted(after: first)
  }

  /// Parses the remaining dot-separated parts of a name that starts with `first`.
  mutating func dotted(after first: Identifier) throws(EngineError) -> QualifiedName {
    var parts = [first]
    while takeToken(.dot) { parts.append(try label()) }
    return try qualifiedName(of: parts)
  }

  func qualifiedName(of parts: [Identifier]) throws(EngineError) -> QualifiedName {
    switch parts.count {
    case 1: return QualifiedName(parts[0])
    case 2: return QualifiedName(schema: parts[0], parts[1])
    case 3: return QualifiedName(catalog: parts[0], schema: parts[1], parts[2])
    default:
      let text = parts.map(\.text).joined(separator: ".")
      let span = parts[0].span.through(parts[parts.count - 1].span)
      throw .grammar("improper qualified name (too many dotted names): \(text)", at: span)
    }
  }

  /// Parses a function name: either a `type_function_name` or a qualified name (`func_name` in
  /// `gram.y`).
  mutating func functionName() throws(EngineError) -> QualifiedName {
    note(.function)
    if peek().kind == .dot {
      let first = try columnID()
      return try dotted(after: first)
    }
    return QualifiedName(try typeOrFunctionName())
  }

  /// Parses one or more comma-separated elements.
  mutating func list<Element>(
    _ element: (inout Parser) throws(EngineError) -> Element
  ) throws(EngineError) -> [Element] {
    var elements = [try element(&self)]
    while takeToken(.comma) { elements.append(try element(&self)) }
    return elements
  }

  /// Parses a comma-separated list in parentheses.
  mutating func parenthesized<Element>(
    _ element: (inout Parser) throws(EngineError) -> Element
  ) throws(EngineError) -> [Element] {
    try expectToken(.leftParenthesis)
    let elements = try list(element)
    try expectToken(.rightParenthesis)
    return elements
  }

  /// Parses a parenthesized list of column names.
  mutating func columnNames() throws(EngineError) -> [Identifier] {
    try parenthesized { (parser: inout Parser) throws(EngineError) in
      parser.note(.column)
      return try parser.columnID()
    }
  }

  /// Parses an optional parenthesized list of column names.
  mutating func columnNamesIfAny() throws(EngineError) -> [Identifier] {
    atToken(.leftParenthesis) ? try columnNames() : []
  }

  mutating func qualifiedNames() throws(EngineError) -> [QualifiedName] {
    try list { (parser: inout Parser) throws(EngineError) in try parser.qualifiedName() }
  }

  mutating func names() throws(EngineError) -> [Identifier] {
    try list { (parser: inout Parser) throws(EngineError) in try parser.columnID() }
  }

  mutating func roleName() throws(EngineError) -> RoleName {
    switch token.keyword {
    case .currentRole:
      advance()
      return .currentRole
    case .currentUser:
      advance()
      return .currentUser
    case .sessionUser:
      advance()
      return .sessionUser
    default: break
    }
    let word = token
    let name = try nonReservedWord()
    if name.text == "public" { return .isPublic }
    if name.text == "none" {
      throw EngineError(
        .reservedName, .syntax, "role name \"none\" is reserved", at: word.span.source)
    }
    return .named(name)
  }

  mutating func roleNames() throws(EngineError) -> [RoleName] {
    try list { (parser: inout Parser) throws(EngineError) in try parser.roleName() }
  }
}
