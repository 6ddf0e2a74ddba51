/// Parses operator expressions.
extension ScriptParser {
  /// Parses a full expression, including the comma operator.
  mutating func parseExpression() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    let first = try parseAssignment()
    guard isPunctuator(.comma) else { return first }
    var parts = [first]
    while skip(.comma) { parts.append(try parseAssignment()) }
    return Expression(.sequence(parts), start..<previousEnd)
  }

  mutating func parseAssignment() throws(ParseError) -> Expression {
    try checkDepth()
    let start = token.range.lowerBound
    if isWord("yield"), context.isGenerator { return try parseYield() }
    let left = try parseConditional()
    guard case .punctuator(let sign) = token.kind else { return left }
    if sign == .arrow, case .name(let name) = left.kind, !token.startsLine {
      return try parseArrow([.name(name, left.range)], rest: nil, start, isAsynchronous: false)
    }
    if sign == .assign {
      let target = try pattern(from: left)
      advance()
      return Expression(.assign(target, try parseAssignment()), start..<previousEnd)
    }
    guard let operation = sign.assignedOperator else { return left }
    guard case .reference = try pattern(from: left) else {
      guard case .name = left.kind else {
        throw syntaxError("Invalid left-hand side in assignment", left.range)
      }
      advance()
      return Expression(.update(operation, left, try parseAssignment()), start..<previousEnd)
    }
    advance()
    return Expression(.update(operation, left, try parseAssignment()), start..<previousEnd)
  }

  private mutating func parseYield() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    context.suspensionOffsets.append(start)
    advance()
    let isDelegating = !token.startsLine && skip(.times)
    let isAlone: Bool
    switch token.kind {
    case .end, .punctuator(.closeParenthesis), .punctuator(.closeBracket), .punctuator(.closeBrace),
      .punctuator(.semicolon), .punctuator(.comma), .punctuator(.colon):
      isAlone = true
    default: isAlone = token.startsLine && !isDelegating
    }
    let value = isAlone ? nil : try parseAssignment()
    return Expression(.yield(value, isDelegating: isDelegating), start..<previousEnd)
  }

  private mutating func parseConditional() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    let condition = try parseInfix(from: 1)
    guard skip(.question) else { return condition }
    let allowedIn = allowsIn
    allowsIn = true
    let first = try parseAssignment()
    allowsIn = allowedIn
    try expect(.colon)
    let second = try parseAssignment()
    return Expression(.conditional(condition, first, second), start..<previousEnd)
  }

  // Binary operators, from lowest to highest precedence.

  private static let powerPrecedence = 12

  private static func precedence(of sign: Punctuator) -> Int? {
    switch sign {
    case .coalesce: 1
    case .or: 2
    case .and: 3
    case .bitOr: 4
    case .bitXor: 5
    case .bitAnd: 6
    case .equal, .notEqual, .strictEqual, .strictNotEqual: 7
    case .less, .greater, .lessOrEqual, .greaterOrEqual: 8
    case .shiftLeft, .shiftRight, .shiftRightUnsigned: 9
    case .plus, .minus: 10
    case .times, .divide, .remainder: 11
    case .power: powerPrecedence
    default: nil
    }
  }

  private func infixOperator() -> (operation: Expression.Operator, rank: Int)? {
    if case .punctuator(let sign) = token.kind {
      return Self.precedence(of: sign).map { (.sign(sign), $0) }
    }
    if isWord("instanceof") { return (.isInstance, 8) }
    return allowsIn && isWord("in") ? (.isIn, 8) : nil
  }

  /// Parses binary operators with a precedence of at least `precedenceMin`. Operators of equal
  /// precedence form one flat list, so a sum of thousands of strings does not deepen the tree.
  private mutating func parseInfix(from precedenceMin: Int) throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    var left = try parsePrefix()
    while let (first, rank) = infixOperator(), rank >= precedenceMin {
      if rank == Self.powerPrecedence {
        if case .prefix = left.kind { throw unaryPower(left) }
        advance()
        let right = try parseInfix(from: rank)
        left = Expression(.infix(left, [(.sign(.power), right)]), start..<previousEnd)
        continue
      }
      var operations: [(sign: Expression.Operator, Expression)] = []
      while let (operation, next) = infixOperator(), next == rank {
        advance()
        operations.append((operation, try parseInfix(from: rank + 1)))
      }
      let range = start..<previousEnd
      if rank <= 3, case .sign = first {
        let logical = operations.compactMap { part -> (sign: Punctuator, Expression)? in
          if case .sign(let sign) = part.sign { (sign, part.1) } else { nil }
        }
        left = Expression(.logical(left, logical), range)
      } else {
        left = Expression(.infix(left, operations), range)
      }
    }
    return left
  }

  private func unaryPower(_ left: Expression) -> ParseError {
    syntaxError(
      "Unary operator used immediately before exponentiation expression."
        + " Parenthesis must be used to disambiguate operator precedence", left.range)
  }

  // Prefix and postfix operators.

  private mutating func parsePrefix() throws(ParseError) -> Expression {
    try checkDepth()
    let start = token.range.lowerBound
    switch token.kind {
    case .punctuator(let sign):
      switch sign {
      case .plus, .minus, .not, .bitNot:
        advance()
        let value = try parsePrefix()
        if sign == .minus, case .number(let number) = value.kind {
          return Expression(
            .prefix(.minus, Expression(.number(number), value.range)), start..<previousEnd)
        }
        return Expression(.prefix(sign, value), start..<previousEnd)
      case .increment, .decrement:
        advance()
        let target = try parsePrefix()
        return try step(sign, isPrefix: true, target, start)
      default: break
      }
    case .name: if let expression = try parsePrefixWord() { return expression }
    default: break
    }
    let value = try parseMembers()
    guard !token.startsLine, isPunctuator(.increment) || isPunctuator(.decrement) else {
      return value
    }
    let sign: Punctuator = isPunctuator(.increment) ? .increment : .decrement
    advance()
    return try step(sign, isPrefix: false, value, start)
  }

  private func step(_ sign: Punctuator, isPrefix: Bool, _ target: Expression, _ start: Int)
    throws(ParseError) -> Expression
  {
    switch target.kind {
    case .name, .member(_, _, isOptional: false), .element(_, _, isOptional: false),
      .privateMember:
      let difference = sign == .increment ? 1.0 : -1.0
      return Expression(.step(difference, isPrefix: isPrefix, target), start..<previousEnd)
    default:
      throw syntaxError(
        "Invalid left-hand side expression in \(isPrefix ? "prefix" : "postfix") operation",
        target.range)
    }
  }

  private mutating func parsePrefixWord() throws(ParseError) -> Expression? {
    let start = token.range.lowerBound
    switch word(of: token) {
    case "typeof":
      advance()
      let value = try parsePrefix()
      return Expression(.typeOf(value), start..<previousEnd)
    case "void":
      advance()
      let value = try parsePrefix()
      return Expression(.void(value), start..<previousEnd)
    case "delete":
      advance()
      let value = try parsePrefix()
      return Expression(.delete(value), start..<previousEnd)
    case "await":
      guard context.isAsynchronous else {
        if peek().startsLine || peek().kind != .name { return nil }
        throw syntaxError(
          "await is only valid in async functions and the top level bodies of modules", token.range)
      }
      context.suspensionOffsets.append(start)
      advance()
      let value = try parsePrefix()
      return Expression(.awaiting(value), start..<previousEnd)
    default: return nil
    }
  }
}
