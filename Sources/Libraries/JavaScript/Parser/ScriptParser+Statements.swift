/// Parses statements.
extension ScriptParser {
  mutating func parseStatement() throws(ParseError) -> Statement {
    try checkDepth()
    let start = token.range.lowerBound
    return Statement(kind: try parseStatementKind(), start: start, end: previousEnd)
  }

  private mutating func parseStatementKind() throws(ParseError) -> Statement.Kind {
    switch token.kind {
    case .punctuator(.openBrace): return .block(try parseBlock())
    case .punctuator(.semicolon):
      advance()
      return .empty
    case .name: if let kind = try parseKeyword() { return kind }
    default: break
    }
    let expression = try parseExpression()
    try endStatement()
    return .expression(expression)
  }

  /// Parses a statement that starts with a keyword; nil for any other.
  private mutating func parseKeyword() throws(ParseError) -> Statement.Kind? {
    switch word(of: token) {
    case "const": return try parseVariables(.constant)
    case "var": return try parseVariables(.hoisted)
    case "let":
      switch peek().kind {
      case .name, .punctuator(.openBracket), .punctuator(.openBrace):
        return try parseVariables(.variable)
      default: return nil
      }
    case "function": return .function(try parseFunction(isDeclaration: true))
    case "async":
      let next = peek()
      guard next.kind == .name, word(of: next) == "function", !next.startsLine else { return nil }
      return .function(try parseFunction(isDeclaration: true))
    case "class": return .classDefinition(try parseClass(isDeclaration: true))
    case "if": return try parseCondition()
    case "while", "do", "for": return try parseLoop()
    case "return", "break", "continue", "throw": return try parseJump()
    case "try": return try parseTry()
    case "switch": return try parseSwitch()
    case "debugger":
      advance()
      try endStatement()
      return .empty
    case "import", "export":
      let next = peek()
      if next.isPunctuator(.openParenthesis) || next.isPunctuator(.dot) { return nil }
      let isImport = word(of: token) == "import"
      throw syntaxError(
        isImport ? "Cannot use import statement outside a module" : "Unexpected token 'export'",
        token.range)
    case "with":
      throw syntaxError("'with' is not supported: refer to the object explicitly", token.range)
    default: return try parseLabel()
    }
  }

  private mutating func parseLabel() throws(ParseError) -> Statement.Kind? {
    let name = token
    guard peek().isPunctuator(.colon), !Self.reserved.contains(word(of: name)) else { return nil }
    advance()
    advance()
    let label = word(of: name)
    context.labels.append(label)
    defer { context.labels.removeLast() }
    return .labelled(label, try parseStatement())
  }

  mutating func parseBlock() throws(ParseError) -> Block {
    try expect(.openBrace)
    let before = functionCount
    var statements: [Statement] = []
    while !isPunctuator(.closeBrace) {
      if token.kind == .end { throw unexpected() }
      statements.append(try parseStatement())
    }
    advance()
    return Block(statements: statements, hasFunctions: functionCount > before)
  }

  /// Parses a variable declaration such as `let a = 1, {b} = c;`.
  private mutating func parseVariables(_ kind: VariableKind) throws(ParseError) -> Statement.Kind {
    let variables = try parseDeclarators(kind)
    try endStatement()
    return .variables(kind, variables)
  }

  private mutating func parseDeclarators(_ kind: VariableKind) throws(ParseError) -> [(
    pattern: Pattern, value: Expression?
  )] {
    advance()
    var variables: [(pattern: Pattern, value: Expression?)] = []
    repeat {
      let pattern = try parseBinding()
      let value = skip(.assign) ? try parseAssignment() : nil
      variables.append((pattern, value))
      let isHeadOfLoop = !allowsIn && (isWord("of") || isWord("in"))
      guard value == nil, !isHeadOfLoop else { continue }
      if case .name = pattern {
        if kind == .constant {
          throw syntaxError("Missing initializer in const declaration", token.range)
        }
      } else {
        throw syntaxError("Missing initializer in destructuring declaration", token.range)
      }
    } while skip(.comma)
    return variables
  }

  private mutating func parseParenthesized() throws(ParseError) -> Expression {
    try expect(.openParenthesis)
    let expression = try parseExpression()
    try expect(.closeParenthesis)
    return expression
  }

  private mutating func parseCondition() throws(ParseError) -> Statement.Kind {
    advance()
    let condition = try parseParenthesized()
    let body = try parseStatement()
    return .condition(condition, body, skipWord("else") ? try parseStatement() : nil)
  }

  private mutating func parseBody() throws(ParseError) -> Statement {
    context.loopCount += 1
    defer { context.loopCount -= 1 }
    return try parseStatement()
  }

  private mutating func parseLoop() throws(ParseError) -> Statement.Kind {
    if skipWord("while") {
      let condition = try parseParenthesized()
      return .whileLoop(condition, try parseBody())
    }
    if skipWord("do") {
      let body = try parseBody()
      guard skipWord("while") else { throw unexpected() }
      let condition = try parseParenthesized()
      _ = skip(.semicolon)
      return .doLoop(body, condition)
    }
    advance()
    let isAsynchronous = context.isAsynchronous && skipWord("await")
    if isAsynchronous { context.suspensionOffsets.append(previousEnd) }
    let before = functionCount
    try expect(.openParenthesis)
    let start = try parseLoopStart()
    if let start, isWord("of") || isWord("in") && !isAsynchronous {
      return try parseForEach(start, before, isAsynchronous: isAsynchronous)
    }
    if isAsynchronous { throw unexpected() }
    try expect(.semicolon)
    let condition = isPunctuator(.semicolon) ? nil : try parseExpression()
    try expect(.semicolon)
    let step = isPunctuator(.closeParenthesis) ? nil : try parseExpression()
    try expect(.closeParenthesis)
    let body = try parseBody()
    return .forLoop(
      ForLoop(
        start: start, condition: condition, step: step, body: body,
        hasFunctions: functionCount > before))
  }

  private mutating func parseLoopStart() throws(ParseError) -> Statement? {
    if isPunctuator(.semicolon) { return nil }
    allowsIn = false
    defer { allowsIn = true }
    let start = token.range.lowerBound
    let kind: VariableKind? =
      isWord("const") ? .constant : isWord("let") ? .variable : isWord("var") ? .hoisted : nil
    if let kind {
      return Statement(kind: .variables(kind, try parseDeclarators(kind)), start: start)
    }
    return Statement(kind: .expression(try parseExpression()), start: start)
  }

  private mutating func parseForEach(
    _ start: Statement, _ functionsBefore: Int, isAsynchronous: Bool
  ) throws(ParseError)
    -> Statement.Kind
  {
    let isOf = isWord("of")
    advance()
    let pattern: Pattern
    var kind: VariableKind?
    switch start.kind {
    case .variables(let declared, let variables):
      guard variables.count == 1, variables[0].value == nil else {
        throw syntaxError("Invalid left-hand side in for-loop", token.range)
      }
      (kind, pattern) = (declared, variables[0].pattern)
    case .expression(let expression): pattern = try self.pattern(from: expression)
    default: throw unexpected()
    }
    let values = isOf ? try parseAssignment() : try parseExpression()
    try expect(.closeParenthesis)
    let body = try parseBody()
    return .forEach(
      ForEach(
        kind: kind, pattern: pattern, isOf: isOf, isAsynchronous: isAsynchronous, values: values,
        body: body,
        hasFunctions: functionCount > functionsBefore))
  }

  /// Parses `return`, `break`, `continue` or `throw`.
  private mutating func parseJump() throws(ParseError) -> Statement.Kind {
    let word = word(of: token)
    let range = token.range
    advance()
    let isAlone =
      token.startsLine || isPunctuator(.semicolon) || isPunctuator(.closeBrace)
      || token.kind == .end
    switch word {
    case "return":
      guard context.isFunction else { throw syntaxError("Illegal return statement", range) }
      // An async generator awaits the value that it returns.
      let isAwaited = !isAlone && context.isAsynchronous && context.isGenerator
      if isAwaited { context.suspensionOffsets.append(range.lowerBound) }
      var value = isAlone ? nil : try parseExpression()
      if isAwaited, let operand = value {
        value = Expression(.awaiting(operand), range.lowerBound..<previousEnd)
      }
      try endStatement()
      return .returning(value)
    case "throw":
      if isAlone { throw syntaxError("Illegal newline after throw", range) }
      let value = try parseExpression()
      try endStatement()
      return .throwing(value)
    default:
      let isBreak = word == "break"
      let label = isAlone ? nil : try parseName()
      try endStatement()
      if let label, !context.labels.contains(label) {
        throw syntaxError("Undefined label '\(label)'", range)
      }
      if label == nil, context.loopCount + (isBreak ? context.switchCount : 0) == 0 {
        throw syntaxError(
          isBreak
            ? "Illegal break statement"
            : "Illegal continue statement: no surrounding iteration statement", range)
      }
      return isBreak ? .breaking(label: label) : .continuing(label: label)
    }
  }

  private mutating func parseTry() throws(ParseError) -> Statement.Kind {
    advance()
    let block = try parseBlock()
    var handler: Catch?
    if skipWord("catch") {
      var pattern: Pattern?
      if skip(.openParenthesis) {
        pattern = try parseBinding()
        try expect(.closeParenthesis)
      }
      handler = Catch(pattern: pattern, block: try parseBlock())
    }
    let finally = skipWord("finally") ? try parseBlock() : nil
    if handler == nil, finally == nil {
      throw syntaxError("Missing catch or finally after try", token.range)
    }
    return .trying(block, handler, finally: finally)
  }

  private mutating func parseSwitch() throws(ParseError) -> Statement.Kind {
    advance()
    let value = try parseParenthesized()
    try expect(.openBrace)
    context.switchCount += 1
    defer { context.switchCount -= 1 }
    let before = functionCount
    var cases: [SwitchCase] = []
    while !skip(.closeBrace) {
      var entry = SwitchCase(value: nil, statements: [])
      if skipWord("case") {
        entry.value = try parseExpression()
      } else if !skipWord("default") {
        throw unexpected()
      }
      try expect(.colon)
      while !isWord("case"), !isWord("default"), !isPunctuator(.closeBrace) {
        if token.kind == .end { throw unexpected() }
        entry.statements.append(try parseStatement())
      }
      cases.append(entry)
    }
    let all = Block(
      statements: cases.flatMap(\.statements), hasFunctions: functionCount > before)
    return .switching(value, cases, all)
  }
}
