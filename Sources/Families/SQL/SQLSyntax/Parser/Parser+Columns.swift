import EngineAPI

/// Parses expressions that start with a name: column references, function calls and typed literals.
extension Parser {
  mutating func nameExpression() throws(EngineError) -> Expression {
    let start = token
    note(.column)
    note(.function)
    let first = try takeName()
    if !atToken(.dot) {
      if atToken(.leftParenthesis) { return try functionCall(QualifiedName(first), from: start) }
      if token.isString {
        return try typedLiteral(TypeName(QualifiedName(first), span: first.span))
      }
      return try columnWithIndirection(ColumnReference(first))
    }
    return try dottedExpression(first, from: start)
  }

  /// Parses a call or typed literal that starts with a keyword allowed only as a function or type
  /// name.
  mutating func functionKeywordExpression() throws(EngineError) -> Expression {
    let start = token
    let name = try takeName()
    if atToken(.leftParenthesis) { return try functionCall(QualifiedName(name), from: start) }
    return try typedLiteral(TypeName(QualifiedName(name), span: name.span))
  }

  private mutating func dottedExpression(
    _ first: Identifier, from start: LexicalToken
  ) throws(EngineError) -> Expression {
    var parts = [first]
    while takeToken(.dot) {
      if takeToken(.star) {
        let table = try relationName(parts)
        return Expression(.star(table), span: span(from: start))
      }
      note(.column)
      note(.relation)
      parts.append(try label())
    }
    if atToken(.leftParenthesis) {
      return try functionCall(try qualifiedName(of: parts), from: start)
    }
    if token.isString {
      let name = try qualifiedName(of: parts)
      return try typedLiteral(TypeName(name, span: name.span))
    }
    let column = parts.removeLast()
    return try columnWithIndirection(ColumnReference(table: try relationName(parts), column))
  }

  private func relationName(_ parts: [Identifier]) throws(EngineError) -> QualifiedName {
    guard parts.count <= 3 else {
      let text = parts.map(\.text).joined(separator: ".")
      throw .grammar(
        "improper qualified name (too many dotted names): \(text)", at: parts[0].span)
    }
    return try qualifiedName(of: parts)
  }

  /// Parses any subscripts and field selections after a column reference.
  private mutating func columnWithIndirection(_ column: ColumnReference) throws(EngineError)
    -> Expression
  {
    let expression = Expression(.column(column), span: column.span)
    return atToken(.leftBracket) ? try indirection(expression) : expression
  }

  /// Parses the string constant after a type name, as in `date '2020-01-01'`.
  mutating func typedLiteral(_ type: TypeName) throws(EngineError) -> Expression {
    let literal = token
    guard literal.isString else { throw unexpected() }
    let value = Expression(.literal(.string(try stringConstant())), span: span(from: literal))
    return Expression(.cast(value, type), span: span(from: type.span))
  }
}
