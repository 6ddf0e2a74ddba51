import EngineAPI
import UnicodeText

/// Expression parsing, from the lowest operator precedence to the highest.
extension CypherParser {
  mutating func expression() throws(EngineError) -> Expression {
    try checkDepth()
    return try chain(of: [("OR", .or)]) { (parser) throws(EngineError) in
      try parser.chain(of: [("XOR", .xor)]) { (parser) throws(EngineError) in
        try parser.chain(of: [("AND", .and)]) { (parser) throws(EngineError) in
          try parser.negation()
        }
      }
    }
  }

  /// Parses a left-associative operator chain such as `a OR b OR c`.
  private mutating func chain(
    of words: [(StaticString, BinaryOperator)], areSymbols: Bool = false,
    _ operand: (inout CypherParser) throws(EngineError) -> Expression
  ) throws(EngineError) -> Expression {
    let start = index
    var left = try operand(&self)
    while let found = words.first(where: { areSymbols ? isAtSymbol($0.0) : isAt($0.0) }) {
      index += 1
      let right = try operand(&self)
      left = Expression(.binary(found.1, left, right), at: span(from: start))
      try checkDepth(of: left)
    }
    return left
  }

  private mutating func negation() throws(EngineError) -> Expression {
    let start = index
    var count = 0
    while take("NOT") { count += 1 }
    var result = try comparison()
    // Pairs of NOT cancel out, but at least one NOT is kept so that the operand is type-checked.
    for _ in 0..<(count > 2 ? 2 - count % 2 : count) {
      result = Expression(.not(result), at: span(from: start))
    }
    return result
  }

  private static let comparisons: [(StaticString, Comparison.Operator)] = [
    ("=", .equal), ("<>", .unequal), ("!=", .unequal), ("<=", .lessOrEqual),
    (">=", .greaterOrEqual), ("<", .less), (">", .greater),
  ]

  private mutating func comparison() throws(EngineError) -> Expression {
    let start = index
    let first = try predicate()
    var comparisons: [Comparison] = []
    while let found = Self.comparisons.first(where: { isAtSymbol($0.0) }) {
      index += 1
      comparisons.append(Comparison(operation: found.1, right: try predicate()))
    }
    return comparisons.isEmpty
      ? first : Expression(.comparison(first, comparisons), at: span(from: start))
  }

  /// Parses predicates such as `a IN b`, `a STARTS WITH b` and `a IS NULL`.
  private mutating func predicate() throws(EngineError) -> Expression {
    let start = index
    var left = try sum()
    while let longer = try predicate(on: left, from: start) {
      left = longer
      try checkDepth(of: left)
    }
    return left
  }

  /// - Returns: nil if no predicate operator follows the operand.
  private mutating func predicate(on operand: Expression, from start: Int) throws(EngineError)
    -> Expression?
  {
    let operation: BinaryOperator
    if take("IN") {
      operation = .isIn
    } else if isAt("STARTS", "WITH") {
      index += 2
      operation = .startsWith
    } else if isAt("ENDS", "WITH") {
      index += 2
      operation = .endsWith
    } else if take("CONTAINS") {
      operation = .contains
    } else if takeSymbol("=~") {
      operation = .matches
    } else if isAtSymbol("::") || take("IS") {
      return try isPredicate(operand, from: start)
    } else {
      return nil
    }
    return Expression(.binary(operation, operand, try sum()), at: span(from: start))
  }

  /// One item after the WHEN of a simple CASE, as a predicate on the subject: `1`, `> 5`, `IS
  /// NULL`.
  mutating func caseCondition() throws(EngineError) -> Expression {
    let start = index
    let subject = Expression(.variable(CypherCase.subjectName), at: token.span)
    if !isWord(token(ahead: 1), "THEN"), let test = try predicate(on: subject, from: start) {
      return test
    }
    let operation = Self.comparisons.first { isAtSymbol($0.0) }?.1
    if operation != nil { index += 1 }
    let comparison = Comparison(operation: operation ?? .equal, right: try inBrackets())
    return Expression(.comparison(subject, [comparison]), at: span(from: start))
  }

  /// Parses the predicate after `IS`: `NULL`, `NOT NULL`, `NFC NORMALIZED`, `:: INTEGER`, `Person`.
  private mutating func isPredicate(_ operand: Expression, from start: Int) throws(EngineError)
    -> Expression
  {
    let isNegated = take("NOT")
    if take("NULL") {
      return Expression(.isNull(operand, isNegated: isNegated), at: span(from: start))
    }
    let form: NormalizationForm? =
      take("NFC") ? .nfc : take("NFD") ? .nfd : take("NFKC") ? .nfkc : take("NFKD") ? .nfkd : nil
    if form != nil || isAt("NORMALIZED") {
      try expect("NORMALIZED")
      let name = Expression(.text(Array((form ?? .nfc).rawValue.utf8)), at: span(from: start))
      let test = Expression(
        .function("is normalized", [operand, name], isDistinct: false), at: span(from: start))
      return isNegated ? Expression(.not(test), at: test.span) : test
    }
    if takeSymbol("::") || take("TYPED") {
      let type = try cypherType()
      return Expression(.isType(operand, type, isNegated: isNegated), at: span(from: start))
    }
    // `IS TRUE` would otherwise test for a label of that name.
    if isNegated || isAt("TRUE") || isAt("FALSE") { throw unexpected("NULL, NORMALIZED or ::") }
    return Expression(.hasLabels(operand, try labelPredicate()), at: span(from: start))
  }

  private mutating func sum() throws(EngineError) -> Expression {
    try chain(of: [("+", .add), ("-", .subtract), ("||", .concatenate)], areSymbols: true) {
      (parser) throws(EngineError) in
      try parser.chain(of: [("*", .multiply), ("/", .divide), ("%", .remainder)], areSymbols: true)
      {
        (parser) throws(EngineError) in
        try parser.chain(of: [("^", .power)], areSymbols: true) { (parser) throws(EngineError) in
          try parser.signed()
        }
      }
    }
  }

  private mutating func signed() throws(EngineError) -> Expression {
    try checkDepth()
    let start = index
    if takeSymbol("-") {
      // Parse the sign with the literal: the magnitude of `Int64.min` alone would overflow.
      if token.kind == .integer {
        let number = try integerLiteral(isNegative: true)
        return try postfix(Expression(number, at: span(from: start)), from: start)
      }
      return Expression(.negated(try signed()), at: span(from: start))
    }
    if takeSymbol("+") { return try signed() }
    return try postfixExpression()
  }

  mutating func integerLiteral(isNegative: Bool) throws(EngineError) -> Expression.Kind {
    let (value, isTooLarge) = CypherText.integer(text(of: token), isNegative: isNegative)
    guard let value else {
      throw .syntax(
        isTooLarge ? "integer is too large" : "Invalid number literal", at: token.span)
    }
    index += 1
    return .integer(value)
  }

  // Postfix operators.

  mutating func postfixExpression() throws(EngineError) -> Expression {
    let start = index
    return try postfix(try atom(), from: start)
  }

  private mutating func postfix(_ operand: Expression, from start: Int) throws(EngineError)
    -> Expression
  {
    var result = operand
    while true {
      try checkDepth(of: result)
      if isAtSymbol("."), token(ahead: 1).kind == .name || token(ahead: 1).kind == .quotedName {
        index += 1
        result = Expression(.property(result, try expectName()), at: span(from: start))
      } else if takeSymbol("[") {
        result = Expression(try subscripted(result), at: span(from: start))
      } else if isAtSymbol("{"), case .variable = result.kind {
        result = Expression(.mapProjection(result, try projectedFields()), at: span(from: start))
      } else if isAtSymbol(":") {
        index += 1
        result = Expression(.hasLabels(result, try labelPredicate()), at: span(from: start))
      } else {
        return result
      }
    }
  }

  /// Parses a label test such as `n:A&B`. In `[n IN nodes WHERE n:A|B | n.name]`, the last `|` ends
  /// the condition.
  private mutating func labelPredicate() throws(EngineError) -> LabelExpression {
    guard barEndsExpression else { return try labelExpression() }
    var result = try labelConjunction()
    for _ in 0..<Self.labelCountMax {
      var probe = self
      guard probe.takeSymbol("|"), let other = try? probe.labelConjunction(), probe.isAtSymbol("|")
      else { return result }
      (result, index) = (.or(result, other), probe.index)
    }
    throw .tooDeep()
  }

  private mutating func subscripted(_ owner: Expression) throws(EngineError) -> Expression.Kind {
    if takeSymbol("..") {
      let end = isAtSymbol("]") ? nil : try inBrackets()
      try expectSymbol("]")
      return .slice(owner, from: nil, to: end)
    }
    let first = try inBrackets()
    if takeSymbol("..") {
      let end = isAtSymbol("]") ? nil : try inBrackets()
      try expectSymbol("]")
      return .slice(owner, from: first, to: end)
    }
    try expectSymbol("]")
    return .index(owner, first)
  }

  /// Parses an expression inside its own brackets, where `|` separates labels again.
  mutating func inBrackets() throws(EngineError) -> Expression {
    try reading(barEnds: false) { (parser) throws(EngineError) in try parser.expression() }
  }

  /// An expression that a `|` may follow, as in `[x IN list | x]`.
  mutating func beforeBar() throws(EngineError) -> Expression {
    try reading(barEnds: true) { (parser) throws(EngineError) in try parser.expression() }
  }

  mutating func reading<Result>(
    barEnds: Bool, _ read: (inout CypherParser) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let wasEnding = barEndsExpression
    barEndsExpression = barEnds
    defer { barEndsExpression = wasEnding }
    return try read(&self)
  }

  private mutating func projectedFields() throws(EngineError) -> [ProjectedField] {
    try expectSymbol("{")
    if takeSymbol("}") { return [] }
    let fields = try list { (parser) throws(EngineError) -> ProjectedField in
      if parser.takeSymbol(".") {
        return parser.takeSymbol("*") ? .allProperties : .property(try parser.expectName())
      }
      let span = parser.token.span
      let name =
        try parser.isAtSymbol(":", ahead: 1) ? parser.expectName() : parser.expectVariable()
      return parser.takeSymbol(":") ? .value(name, try parser.inBrackets()) : .variable(name, span)
    }
    try expectSymbol("}")
    return fields
  }
}
