import EngineAPI
import UnicodeText

extension CypherParser {
  /// Parses a literal, variable, function call or bracketed expression.
  mutating func atom() throws(EngineError) -> Expression {
    let start = index
    let kind = try atomKind()
    return Expression(kind, at: span(from: start))
  }

  private mutating func atomKind() throws(EngineError) -> Expression.Kind {
    let token = token
    switch token.kind {
    case .integer: return try integerLiteral(isNegative: false)
    case .float:
      let digits = text(of: token).filter { $0 != UInt8(ascii: "_") }
      guard let value = Double(String(decoding: digits, as: UTF8.self)), value.isFinite else {
        throw .syntax("floating point number is too large", at: token.span)
      }
      index += 1
      return .float(value)
    case .text:
      guard let value = CypherText.unquoted(text(of: token)) else {
        throw .syntax("Invalid Unicode or escape sequence in a string", at: token.span)
      }
      index += 1
      return .text(value)
    case .parameter:
      index += 1
      let name = CypherText.name(text(of: token).dropFirst())
      guard !name.isEmpty else { throw .syntax("a parameter needs a name", at: token.span) }
      return .parameter(name)
    case .quotedName: return .variable(try expectVariable())
    case .name: return try nameExpression()
    case .symbol:
      if isAtSymbol("[") { return try bracketed() }
      if isAtSymbol("{") { return try map() }
      if isAtSymbol("(") { return try parenthesized() }
      throw unexpected("an expression")
    case .end: throw unexpected("an expression")
    }
  }

  // Bracketed expressions.

  private mutating func parenthesized() throws(EngineError) -> Expression.Kind {
    if let pattern = attemptPattern() { return .pattern(pattern) }
    try expectSymbol("(")
    let inner = try inBrackets()
    try expectSymbol(")")
    return inner.kind
  }

  mutating func map() throws(EngineError) -> Expression.Kind {
    try expectSymbol("{")
    if takeSymbol("}") { return .map([]) }
    let items = try list { (parser) throws(EngineError) -> MapItem in
      let name = try parser.expectName()
      try parser.expectSymbol(":")
      return MapItem(name: name, value: try parser.inBrackets())
    }
    try expectSymbol("}")
    return .map(items)
  }

  /// Parses a list literal, a list comprehension or a pattern comprehension.
  private mutating func bracketed() throws(EngineError) -> Expression.Kind {
    if let comprehension = try patternComprehension() { return comprehension }
    try expectSymbol("[")
    if takeSymbol("]") { return .list([]) }
    if isAtComprehension {
      let variable = try expectVariable()
      index += 1
      let (list, condition, result) = try comprehensionParts()
      return .comprehension(
        Comprehension(variable: variable, list: list, condition: condition, result: result))
    }
    let values = try list { (parser) throws(EngineError) in try parser.inBrackets() }
    try expectSymbol("]")
    return .list(values)
  }

  /// After `[`: `x IN list …]`, but not `1 IN list]` or `x IN list, y]`, which are list literals.
  private var isAtComprehension: Bool {
    guard token.kind == .name || token.kind == .quotedName, isWord(token(ahead: 1), "IN"),
      !isAt("NULL"), !isAt("TRUE"), !isAt("FALSE")
    else { return false }
    var depth = 0
    for later in tokens[index...] {
      // Commas inside a CASE do not separate list elements.
      if depth == 0, isWord(later, "WHERE") || isWord(later, "CASE") { return true }
      guard later.kind == .symbol else { continue }
      switch Unicode.Scalar(text[later.start]) {
      case "(", "[", "{": depth += 1
      case ")", "]", "}": depth -= 1
      case "," where depth == 0: return false
      case "|" where depth == 0 && later.end == later.start + 1: return true
      default: break
      }
      if depth < 0 { break }
    }
    return true
  }

  /// `list WHERE condition | result]`
  private mutating func comprehensionParts() throws(EngineError) -> (
    Expression, Expression?, Expression?
  ) {
    let list = try beforeBar()
    let condition = take("WHERE") ? try beforeBar() : nil
    let result = takeSymbol("|") ? try inBrackets() : nil
    try expectSymbol("]")
    return (list, condition, result)
  }

  private mutating func patternComprehension() throws(EngineError) -> Expression.Kind? {
    let start = index
    let isNamed = token(ahead: 1).kind != .symbol && isAtSymbol("=", ahead: 2)
    guard isNamed ? isAtSymbol("(", ahead: 3) : isAtSymbol("(", ahead: 1) else { return nil }
    index += 1
    guard let pattern = attemptPattern(before: { $0.isAt("WHERE") || $0.isAtSymbol("|") }) else {
      index = start
      return nil
    }
    let condition = take("WHERE") ? try beforeBar() : nil
    try expectSymbol("|")
    let result = try inBrackets()
    try expectSymbol("]")
    return .patternComprehension(
      PatternComprehension(pattern: pattern, condition: condition, result: result))
  }

  // Expressions that start with a name.

  private mutating func nameExpression() throws(EngineError) -> Expression.Kind {
    if !isAtSymbol("(", ahead: 1), !isAtSymbol(".", ahead: 1) {
      if take("TRUE") { return .boolean(true) }
      if take("FALSE") { return .boolean(false) }
      if take("NULL") { return .null }
    }
    if isAt("CASE"), !isAtSymbol(".", ahead: 1) { return try caseExpression() }
    if isAtSymbol("{", ahead: 1), let subquery = try subquery() { return subquery }
    if isAtSymbol("(", ahead: 1), let special = try specialCall() { return special }
    if let name = functionName() { return try call(name) }
    return .variable(try expectVariable())
  }

  /// `EXISTS { … }`, `COUNT { … }`, `COLLECT { … }`
  private mutating func subquery() throws(EngineError) -> Expression.Kind? {
    let uses: [(StaticString, SubqueryUse)] = [
      ("EXISTS", .exists), ("COUNT", .count), ("COLLECT", .collect),
    ]
    guard let (_, use) = uses.first(where: { isAt($0.0) }) else { return nil }
    index += 2
    let query = try reading(barEnds: false) { (parser) throws(EngineError) in
      try parser.queryOrPatterns()
    }
    try expectSymbol("}")
    return .subquery(use, query)
  }

  /// Parses a subquery body. Bare patterns are an implicit MATCH.
  private mutating func queryOrPatterns() throws(EngineError) -> Query {
    let selectors: [StaticString] = ["SHORTEST", "ANY", "ALL", "SHORTESTPATH", "ALLSHORTESTPATHS"]
    guard isAtSymbol("(") || isAtSymbol("=", ahead: 1) || selectors.contains(where: isAt) else {
      return try query()
    }
    let start = index
    let patterns = try patterns()
    var match = Match(isOptional: false, patterns: patterns, span: span(from: start))
    if take("WHERE") { match.condition = try expression() }
    return Query(parts: [.init(clauses: [.match(match)], span: span(from: start))])
  }

  /// Parses constructs that look like function calls but bind a variable or take a pattern.
  private mutating func specialCall() throws(EngineError) -> Expression.Kind? {
    let quantifiers: [(StaticString, Quantifier)] = [
      ("ALL", .all), ("ANY", .any), ("NONE", .none), ("SINGLE", .single),
    ]
    if let (_, quantifier) = quantifiers.first(where: { isAt($0.0) }),
      isWord(token(ahead: 3), "IN")
    {
      index += 2
      let variable = try expectVariable()
      index += 1
      let list = try inBrackets()
      guard take("WHERE") else {
        throw .syntax("\(quantifier.rawValue)(...) requires a WHERE predicate", at: token.span)
      }
      let condition = try inBrackets()
      try expectSymbol(")")
      return .quantified(quantifier, variable: variable, in: list, where: condition)
    }
    if isAt("REDUCE") { return try reduction() }
    if isAt("TRIM") { return try trim() }
    if isAt("COUNT"), isAtSymbol("*", ahead: 2), isAtSymbol(")", ahead: 3) {
      index += 4
      return .countAll
    }
    if isAt("SHORTESTPATH") || isAt("ALLSHORTESTPATHS") { return .pattern(try pathPattern()) }
    return nil
  }

  private mutating func reduction() throws(EngineError) -> Expression.Kind {
    index += 2
    let accumulator = try expectVariable()
    try expectSymbol("=")
    let initial = try inBrackets()
    try expectSymbol(",")
    let variable = try expectVariable()
    try expect("IN")
    let list = try beforeBar()
    try expectSymbol("|")
    let result = try inBrackets()
    try expectSymbol(")")
    return .reduce(
      Reduction(
        accumulator: accumulator, initial: initial, variable: variable, list: list, result: result))
  }

  /// Whether an operand follows the current word, which is then a keyword and not a variable.
  private var isAtModifier: Bool {
    let operators: [StaticString] = ["IS", "IN", "AND", "OR", "XOR", "CONTAINS", "STARTS", "ENDS"]
    let next = token(ahead: 1)
    guard next.kind == .symbol else { return !operators.contains { isWord(next, $0) } }
    // `all(x IN list WHERE …)` is a predicate.
    return isAtSymbol("(", ahead: 1) && !isWord(token(ahead: 3), "IN")
  }

  /// `trim(text)`, and `trim(LEADING 'x' FROM text)`, which is `ltrim(text, 'x')`.
  private mutating func trim() throws(EngineError) -> Expression.Kind {
    index += 2
    let sides: [(StaticString, String)] = [
      ("BOTH", "btrim"), ("LEADING", "ltrim"), ("TRAILING", "rtrim"),
    ]
    let side = isAtModifier ? sides.first { isAt($0.0) }?.1 : nil
    if side != nil { index += 1 }
    var arguments = isAt("FROM") && (side != nil || isAtModifier) ? [] : [try inBrackets()]
    if side != nil || isAt("FROM") {
      try expect("FROM")
      arguments.insert(try inBrackets(), at: 0)
    }
    try expectSymbol(")")
    return .function(side ?? (arguments.count > 1 ? "btrim" : "trim"), arguments, isDistinct: false)
  }

  /// The function name if a call such as `name(` or `date.truncate(` starts here. Preserves its
  /// case.
  private func functionName() -> String? {
    var distance = 0
    while isAtSymbol(".", ahead: distance + 1), token(ahead: distance + 2).kind == .name {
      distance += 2
    }
    guard isAtSymbol("(", ahead: distance + 1) else { return nil }
    let end = token(ahead: distance)
    return String(decoding: text[token.start..<end.end], as: UTF8.self).filter { !$0.isWhitespace }
  }

  private mutating func call(_ name: String) throws(EngineError) -> Expression.Kind {
    while !isAtSymbol("(") { index += 1 }
    index += 1
    let isDistinct = take("DISTINCT")
    // `count(ALL x)` spells out the default.
    if !isDistinct, isAtModifier, isAt("ALL") { index += 1 }
    var arguments: [Expression] = []
    if !isAtSymbol(")") {
      arguments = try list { (parser) throws(EngineError) in try parser.inBrackets() }
    }
    try expectSymbol(")")
    noteRemovedCall(of: name, arguments)
    if name.lowercased() == "normalize", arguments.count == 2,
      case .variable(let word) = arguments[1].kind,
      let form = NormalizationForm(rawValue: word.uppercased())
    {
      arguments[1] = Expression(.text(Array(form.rawValue.utf8)), at: arguments[1].span)
    }
    return .function(name, arguments, isDistinct: isDistinct)
  }

  private mutating func caseExpression() throws(EngineError) -> Expression.Kind {
    index += 1
    var choice = CypherCase(subject: isAt("WHEN") ? nil : try inBrackets(), branches: [])
    while take("WHEN") {
      let conditions =
        choice.subject == nil
        ? [try inBrackets()]
        : try list { (parser) throws(EngineError) in try parser.caseCondition() }
      try expect("THEN")
      choice.branches.append(.init(conditions: conditions, result: try inBrackets()))
    }
    guard !choice.branches.isEmpty else { throw unexpected("WHEN") }
    if take("ELSE") { choice.otherwise = try inBrackets() }
    try expect("END")
    return .caseExpression(choice)
  }
}
