/// Parses primary expressions, member accesses and calls.
extension ScriptParser {
  /// Parses a primary expression followed by any member accesses and calls.
  mutating func parseMembers() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    var value = isWord("new") ? try parseNew() : try parseValue()
    var isChain = false
    var length = 0
    while let next = try parseMember(of: value, start, allowsCalls: true, &isChain) {
      value = next
      length += 1
      if length > Self.chainLengthMax { throw tooDeep }
    }
    return isChain ? Expression(.chain(value), start..<previousEnd) : value
  }

  /// Parses one member access, subscript or call after `value`; nil if none follows.
  private mutating func parseMember(
    of value: Expression, _ start: Int, allowsCalls: Bool, _ isChain: inout Bool
  ) throws(ParseError) -> Expression? {
    switch token.kind {
    case .punctuator(.dot):
      advance()
      return try parseMemberName(of: value, start, isOptional: false)
    case .punctuator(.optionalDot) where allowsCalls:
      advance()
      isChain = true
      if isPunctuator(.openParenthesis) {
        let arguments = try parseArguments()
        return Expression(.call(value, arguments, isOptional: true), start..<previousEnd)
      }
      if skip(.openBracket) { return try parseElement(of: value, start, isOptional: true) }
      return try parseMemberName(of: value, start, isOptional: true)
    case .punctuator(.openBracket):
      advance()
      return try parseElement(of: value, start, isOptional: false)
    case .punctuator(.openParenthesis) where allowsCalls:
      let arguments = try parseArguments()
      return Expression(.call(value, arguments, isOptional: false), start..<previousEnd)
    // Only a backtick starts a tagged template; a `}` continues an enclosing template.
    case .template where text[token.range.lowerBound] == UInt8(ascii: "`"):
      return try parseTemplate(tag: value, start)
    default: return nil
    }
  }

  private mutating func parseMemberName(of value: Expression, _ start: Int, isOptional: Bool)
    throws(ParseError) -> Expression
  {
    let name = token
    if name.kind == .privateName {
      advance()
      return Expression(
        .privateMember(value, word(of: name), isOptional: isOptional), start..<previousEnd)
    }
    guard name.kind == .name else { throw unexpected() }
    let text = try nameText(of: name)
    advance()
    return Expression(.member(value, text, isOptional: isOptional), start..<previousEnd)
  }

  private mutating func parseElement(of value: Expression, _ start: Int, isOptional: Bool)
    throws(ParseError) -> Expression
  {
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    let index = try parseExpression()
    try expect(.closeBracket)
    return Expression(.element(value, index, isOptional: isOptional), start..<previousEnd)
  }

  mutating func parseArguments() throws(ParseError) -> [Expression] {
    try expect(.openParenthesis)
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    var arguments: [Expression] = []
    while !isPunctuator(.closeParenthesis) {
      arguments.append(try parseSpreadable())
      if isPunctuator(.closeParenthesis) { break }
      guard skip(.comma) else {
        throw token.kind == .end || token.kind == .invalid
          ? unexpected() : syntaxError("missing ) after argument list", token.range)
      }
    }
    advance()
    return arguments
  }

  private mutating func parseSpreadable() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    guard skip(.spread) else { return try parseAssignment() }
    let value = try parseAssignment()
    return Expression(.spread(value), start..<previousEnd)
  }

  private mutating func parseNew() throws(ParseError) -> Expression {
    try checkDepth()
    let start = token.range.lowerBound
    advance()
    if skip(.dot) {
      guard skipWord("target") else { throw unexpected() }
      return Expression(.newTarget, start..<previousEnd)
    }
    var callee = isWord("new") ? try parseNew() : try parseValue()
    var isChain = false
    while let next = try parseMember(of: callee, start, allowsCalls: false, &isChain) {
      callee = next
    }
    let arguments = isPunctuator(.openParenthesis) ? try parseArguments() : []
    return Expression(.new(callee, arguments), start..<previousEnd)
  }

  // Primary expressions.

  private mutating func parseValue() throws(ParseError) -> Expression {
    let found = token
    func expression(_ kind: Expression.Kind) -> Expression { Expression(kind, found.range) }
    switch found.kind {
    case .name: return try parseWord()
    case .number:
      let value = try numberValue(of: found)
      advance()
      return expression(.number(value))
    case .bigInteger:
      advance()
      return expression(.bigInteger(String(word(of: found).dropLast())))
    case .string:
      let value = try stringValue(of: found)
      advance()
      return expression(.string(value))
    case .template: return try parseTemplate(tag: nil, found.range.lowerBound)
    case .regularExpression:
      advance()
      let text = word(of: found)
      let end = text.lastIndex(of: "/") ?? text.startIndex
      let pattern = String(text[text.index(after: text.startIndex)..<end])
      return expression(
        .regularExpression(pattern: pattern, flags: String(text[text.index(after: end)...])))
    case .punctuator(.openParenthesis): return try parseGroup()
    case .punctuator(.openBracket), .punctuator(.openBrace):
      if let data = parseConstantLiteral() { return data }
      return isPunctuator(.openBracket) ? try parseArray() : try parseObject()
    case .privateName:
      advance()
      guard isWord("in") else { throw unexpected(found) }
      return expression(.string(word(of: found)))
    default: throw unexpected()
    }
  }

  private mutating func parseWord() throws(ParseError) -> Expression {
    let found = token
    func expression(_ kind: Expression.Kind) -> Expression { Expression(kind, found.range) }
    let word = try nameText(of: found)
    switch word {
    case "function": return try parseFunctionValue()
    case "class":
      let definition = try parseClass(isDeclaration: false)
      return Expression(.classDefinition(definition), definition.range)
    case "async": if let function = try parseAsynchronous() { return function }
    case "super": return try parseSuper()
    case "import":
      throw syntaxError(
        "Cannot use import outside a module: modules are not supported", found.range)
    case "true", "false", "null", "this":
      advance()
      let kind: Expression.Kind =
        word == "this" ? .this : word == "null" ? .null : .boolean(word == "true")
      return expression(kind)
    default: if Self.reserved.contains(word) { throw unexpected() }
    }
    advance()
    return expression(.name(word))
  }

  private mutating func parseFunctionValue() throws(ParseError) -> Expression {
    let function = try parseFunction(isDeclaration: false)
    return Expression(.function(function), function.range)
  }

  /// Parses `async function`, `async x =>` or `async (…) =>`; nil if `async` is an identifier.
  private mutating func parseAsynchronous() throws(ParseError) -> Expression? {
    let start = token.range.lowerBound
    let next = peek()
    guard !next.startsLine else { return nil }
    if next.kind == .name {
      if word(of: next) == "function" { return try parseFunctionValue() }
      advance()
      let range = token.range
      let name = try parseName()
      return try parseArrow([.name(name, range)], rest: nil, start, isAsynchronous: true)
    }
    guard next.isPunctuator(.openParenthesis) else { return nil }
    var ahead = lexer
    guard isArrowGroup(at: ahead.next().range.lowerBound, before: ahead) else { return nil }
    advance()
    let (parameters, rest) = try parseParameters()
    return try parseArrow(parameters, rest: rest, start, isAsynchronous: true)
  }

  private mutating func parseSuper() throws(ParseError) -> Expression {
    let found = token
    advance()
    if isPunctuator(.openParenthesis) {
      let arguments = try parseArguments()
      return Expression(.superCall(arguments), found.range.lowerBound..<previousEnd)
    }
    if skip(.dot) {
      guard token.kind == .name else { throw unexpected() }
      let name = Expression(.string(try nameText(of: token)), token.range)
      advance()
      return Expression(.superMember(name), found.range.lowerBound..<previousEnd)
    }
    guard skip(.openBracket) else {
      throw syntaxError("'super' keyword unexpected here", found.range)
    }
    let name = try parseExpression()
    try expect(.closeBracket)
    return Expression(.superMember(name), found.range.lowerBound..<previousEnd)
  }

  /// Parses a parenthesized expression or an arrow function with parenthesized parameters.
  private mutating func parseGroup() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    if isArrowGroup(at: start, before: lexer) {
      let (parameters, rest) = try parseParameters()
      return try parseArrow(parameters, rest: rest, start, isAsynchronous: false)
    }
    advance()
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    let value = try parseExpression()
    try expect(.closeParenthesis)
    return Expression(.parenthesized(value), start..<previousEnd)
  }

  /// Whether `=>` follows the parentheses that open at `start`. One lookahead also caches the
  /// result for all nested parentheses.
  /// - Parameter rest: a lexer that has just read the opening parenthesis.
  private mutating func isArrowGroup(at start: Int, before rest: ScriptLexer) -> Bool {
    if let known = arrowGroups[start] { return known }
    var ahead = rest
    var open = [start]
    var next = ahead.next()
    while !open.isEmpty, next.kind != .end {
      if next.isPunctuator(.openParenthesis) { open.append(next.range.lowerBound) }
      let isClosing = next.isPunctuator(.closeParenthesis)
      next = ahead.next()
      if isClosing, let group = open.popLast() { arrowGroups[group] = next.isPunctuator(.arrow) }
    }
    // Otherwise each group that is never closed would be read to the end of the text again.
    for group in open { arrowGroups[group] = false }
    return arrowGroups[start] ?? false
  }

  mutating func parseArray() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    advance()
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    var elements: [Expression?] = []
    while !isPunctuator(.closeBracket) {
      if skip(.comma) {
        elements.append(nil)
        continue
      }
      elements.append(try parseSpreadable())
      if !isPunctuator(.closeBracket) { try expect(.comma) }
    }
    advance()
    return Expression(.array(elements), start..<previousEnd)
  }

  private mutating func parseTemplate(tag: Expression?, _ start: Int) throws(ParseError)
    -> Expression
  {
    var texts: [String?] = []
    var raw: [String] = []
    var values: [Expression] = []
    while case .template(let isLast) = token.kind {
      let piece = try templatePiece(of: token)
      if tag == nil, piece.cooked == nil {
        throw syntaxError("Invalid escape sequence in template", token.range)
      }
      texts.append(piece.cooked)
      raw.append(piece.raw)
      advance()
      if isLast {
        let range = start..<previousEnd
        guard let tag else { return Expression(.template(texts.map { $0 ?? "" }, values), range) }
        return Expression(.taggedTemplate(tag, texts: texts, raw: raw, values), range)
      }
      values.append(try parseExpression())
    }
    throw unexpected()
  }
}
