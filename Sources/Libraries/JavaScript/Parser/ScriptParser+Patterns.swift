/// Parses destructuring patterns: directly in declarations, and by converting expressions
/// elsewhere.
extension ScriptParser {
  /// Parses a binding identifier or pattern, without its default value.
  mutating func parseBinding() throws(ParseError) -> Pattern {
    try checkDepth()
    let start = token.range.lowerBound
    if skip(.openBracket) {
      var parts: [Pattern?] = []
      var rest: Pattern?
      while !isPunctuator(.closeBracket) {
        if skip(.spread) {
          rest = try parseBinding()
          break
        }
        parts.append(isPunctuator(.comma) ? nil : try parseDefaultedBinding())
        if !isPunctuator(.closeBracket) { try expect(.comma) }
      }
      try expect(.closeBracket)
      return .array(parts, rest: rest, start..<previousEnd)
    }
    if skip(.openBrace) {
      var parts: [(key: ObjectPart.Key, Pattern)] = []
      var rest: Pattern?
      while !isPunctuator(.closeBrace) {
        if skip(.spread) {
          rest = try parseBinding()
          break
        }
        parts.append(try parseBindingMember())
        if !isPunctuator(.closeBrace) { try expect(.comma) }
      }
      try expect(.closeBrace)
      return .object(parts, rest: rest, start..<previousEnd)
    }
    let range = token.range
    return .name(try parseName(), range)
  }

  mutating func parseDefaultedBinding() throws(ParseError) -> Pattern {
    let pattern = try parseBinding()
    guard skip(.assign) else { return pattern }
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    return .defaulted(pattern, try parseAssignment())
  }

  private mutating func parseBindingMember() throws(ParseError) -> (key: ObjectPart.Key, Pattern) {
    let first = token
    let key = try parseKey()
    if skip(.colon) { return (key, try parseDefaultedBinding()) }
    guard case .name(let name) = key, first.kind == .name, !Self.reserved.contains(name) else {
      throw unexpected()
    }
    let pattern = Pattern.name(name, first.range)
    return (key, skip(.assign) ? .defaulted(pattern, try parseAssignment()) : pattern)
  }

  /// Converts an expression into the assignment pattern that it denotes.
  func pattern(from expression: Expression) throws(ParseError) -> Pattern {
    switch expression.kind {
    case .name(let name): return .name(name, expression.range)
    case .member(_, _, isOptional: false), .element(_, _, isOptional: false), .privateMember,
      .superMember:
      return .reference(expression)
    case .assign(let target, let value): return .defaulted(target, value)
    case .parenthesized(let inner):
      switch inner.kind {
      case .name, .member, .element, .privateMember: return try pattern(from: inner)
      default: break
      }
    case .array(let elements):
      var parts: [Pattern?] = []
      var rest: Pattern?
      for (index, element) in elements.enumerated() {
        if case .spread(let inner)? = element?.kind {
          guard index == elements.count - 1 else {
            throw syntaxError("Rest element must be last element", inner.range)
          }
          rest = try pattern(from: inner)
        } else if let element {
          parts.append(try pattern(from: element))
        } else {
          parts.append(nil)
        }
      }
      return .array(parts, rest: rest, expression.range)
    case .object(let members): return try pattern(from: members, expression.range)
    case .data(_, let isArray):
      // In `[{}, x] = …` a constant literal turns out to be a pattern, so parse it again normally.
      var parser = self
      parser.literalReader = nil
      parser.lexer.offset = expression.range.lowerBound
      parser.advance()
      return try pattern(from: isArray ? parser.parseArray() : parser.parseObject())
    default: break
    }
    throw syntaxError("Invalid left-hand side in assignment", expression.range)
  }

  private func pattern(from members: [ObjectPart], _ range: Range<Int>) throws(ParseError)
    -> Pattern
  {
    var parts: [(key: ObjectPart.Key, Pattern)] = []
    var rest: Pattern?
    for member in members {
      switch member.value {
      case .value(let value): parts.append((member.key, try pattern(from: value)))
      case .shorthand(let value):
        if case .defaulted(let name, let initial) = value.kind {
          parts.append((member.key, .defaulted(.name(name, value.range), initial)))
        } else {
          parts.append((member.key, try pattern(from: value)))
        }
      case .spread(let value): rest = try pattern(from: value)
      case .getter(let function), .setter(let function):
        throw syntaxError("Invalid destructuring assignment target", function.range)
      }
    }
    return .object(parts, rest: rest, range)
  }
}
