import EngineAPI

extension CypherParser {
  /// Parses a path pattern with an optional variable: `p = shortestPath((a)-[*]-(b))`.
  mutating func pathPattern() throws(EngineError) -> PathPattern {
    let start = index
    var variable: String?
    if token.kind != .symbol, isAtSymbol("=", ahead: 1) {
      variable = try expectVariable()
      index += 1
    }
    var pattern = try selectedPattern()
    if pattern.variable != nil, !pattern.isSelective {
      throw .syntax(
        "Sub-path assignment is only supported with a selector such as SHORTEST", at: pattern.span,
        hint: "Move the path variable before the parentheses.")
    }
    if pattern.variable != nil, variable != nil {
      throw .unsupported("a path with two variables", at: span(from: start))
    }
    pattern.variable = pattern.variable ?? variable
    pattern.span = span(from: start)
    return pattern
  }

  private mutating func selectedPattern() throws(EngineError) -> PathPattern {
    let selectors: [(StaticString, PathPattern.Selector)] = [
      ("SHORTESTPATH", .anyShortest), ("ALLSHORTESTPATHS", .allShortest),
    ]
    for (word, selector) in selectors where isAt(word) && isAtSymbol("(", ahead: 1) {
      index += 2
      var pattern = try chain()
      pattern.selector = selector
      try expectSymbol(")")
      guard pattern.hops.count == 1 else {
        throw .syntax("\(word) needs a pattern with one relationship", at: pattern.span)
      }
      let link = pattern.hops[0].link
      if link.length?.min ?? 1 > 1 { note(.shortestMinimum, at: link.span) }
      if link.properties != nil { note(.shortestProperties, at: link.span) }
      return pattern
    }
    let selector = try selector()
    var pattern = try chain()
    pattern.selector = selector
    return pattern
  }

  /// Parses a path selector: `SHORTEST 2 PATHS`, `SHORTEST 2 GROUPS`, `ALL SHORTEST`, `ANY
  /// SHORTEST`, `ANY 2` or `ALL`.
  private mutating func selector() throws(EngineError) -> PathPattern.Selector {
    guard isAt("SHORTEST") || isAt("ANY") || isAt("ALL"), !isAtSymbol("=", ahead: 1) else {
      return .all
    }
    let isAll = take("ALL")
    let isAny = !isAll && take("ANY")
    let isShortest = take("SHORTEST")
    let span = token.span
    let count = isAll || isAny && isShortest ? nil : try bound()
    if count == 0 { throw .syntax("The path count needs to be greater than 0.", at: span) }
    _ = take("PATH") || take("PATHS")
    if isAll { return isShortest ? .shortestGroups(1) : .all }
    if !isAny, take("GROUP") || take("GROUPS") { return .shortestGroups(count ?? 1) }
    return .shortest(count ?? 1)
  }

  private mutating func chain() throws(EngineError) -> PathPattern {
    try checkDepth()
    let start = index
    var pattern = PathPattern(start: NodePattern(span: token.span), span: token.span)
    if isAtGroup {
      let (inner, condition) = try group()
      guard let length = try quantifier() else {
        // Parentheses without a quantifier do not change the pattern.
        var whole = inner
        whole.condition = .conjunction(of: [inner.condition, condition].compactMap { $0 })
        whole.span = span(from: start)
        return whole
      }
      pattern.hops.append(try hop(inner, condition, length, from: start))
    } else {
      pattern.start = try nodePattern()
    }
    while true {
      let start = index
      if isAtSymbol("-") || isAtSymbol("<") {
        let link = try relationshipPattern()
        pattern.hops.append(.init(link: link, node: try nodePattern()))
      } else if isAtGroup {
        let (inner, condition) = try group()
        guard let length = try quantifier() else { throw unexpected("+, * or {…}") }
        pattern.hops.append(try hop(inner, condition, length, from: start))
      } else {
        break
      }
    }
    pattern.span = span(from: start)
    return pattern
  }

  private var isAtGroup: Bool {
    isAtSymbol("(") && isAtSymbol("(", ahead: isAtSymbol("=", ahead: 2) ? 3 : 1)
  }

  /// Parses a parenthesized path pattern: `((a)-[r]->(b) WHERE …)`.
  private mutating func group() throws(EngineError) -> (PathPattern, Expression?) {
    index += 1
    let variable = isAtSymbol("(") ? nil : try expectVariable()
    if variable != nil { index += 1 }
    let start = index
    var pattern: PathPattern
    do throws(EngineError) { pattern = try chain() } catch {
      // Otherwise each of n nested parentheses of an expression would try all inner ones again.
      markDeadEnd(start)
      throw error
    }
    if variable != nil, pattern.variable != nil {
      throw .unsupported("a path with two variables", at: pattern.span)
    }
    pattern.variable = pattern.variable ?? variable
    let condition = take("WHERE") ? try inBrackets() : nil
    try expectSymbol(")")
    return (pattern, condition)
  }

  /// Builds a hop from a quantified path pattern and the optional node pattern after it.
  private mutating func hop(
    _ inner: PathPattern, _ condition: Expression?, _ length: RelationshipPattern.Length,
    from start: Int
  ) throws(EngineError) -> PathPattern.Hop {
    guard !inner.hops.isEmpty else {
      throw .syntax(
        "A quantified path pattern needs to have at least one relationship", at: inner.span)
    }
    if let nested = inner.hops.first(where: { $0.link.length != nil }) {
      throw .syntax("Quantified path patterns are not allowed to be nested", at: nested.link.span)
    }
    guard inner.variable == nil else {
      throw .syntax(
        "Assigning a path in a quantified path pattern is not supported", at: inner.span)
    }
    let link = RelationshipPattern(
      direction: .right, length: length, group: .path(inner, where: condition),
      span: span(from: start))
    let hasNode = isAtSymbol("(") && !isAtGroup
    return .init(link: link, node: hasNode ? try nodePattern() : NodePattern(span: token.span))
  }

  mutating func nodePattern() throws(EngineError) -> NodePattern {
    let start = index
    try expectSymbol("(")
    var node = NodePattern(span: token.span)
    if token.kind == .quotedName || token.kind == .name && !isAt("WHERE") && !isAt("IS")
      || token.kind == .name && isAtSymbol(")", ahead: 1)
    {
      node.variable = try expectVariable()
    }
    if takeSymbol(":") || take("IS") { node.labels = try labelExpression() }
    node.properties = try patternProperties()
    if take("WHERE") { node.condition = try inBrackets() }
    try expectSymbol(")")
    node.span = span(from: start)
    return node
  }

  private mutating func patternProperties() throws(EngineError) -> Expression? {
    isAtSymbol("{") || token.kind == .parameter ? try atom() : nil
  }

  mutating func relationshipPattern() throws(EngineError) -> RelationshipPattern {
    let start = index
    let pointsLeft = takeSymbol("<")
    try expectSymbol("-")
    var link = RelationshipPattern(direction: .either, span: token.span)
    if takeSymbol("[") {
      if token.kind == .quotedName || token.kind == .name && !isAt("WHERE") && !isAt("IS") {
        link.variable = try expectVariable()
      }
      if takeSymbol(":") || take("IS") { link.types = try labelExpression() }
      let colonCount = (start..<index).count { isAtSymbol(":", ahead: $0 - index) }
      if takeSymbol("*") { link.length = try length() }
      link.properties = try patternProperties()
      if colonCount > 1, case .or? = link.types,
        link.variable != nil || link.length != nil || link.properties != nil
      {
        note(.typeSeparator, at: span(from: start))
      }
      if link.length != nil, isAt("WHERE") {
        throw .syntax(
          "Relationship pattern predicates are not supported for variable-length relationships.",
          at: token.span, hint: "Use a quantified relationship, such as -[r WHERE …]->{1,3}.")
      }
      if take("WHERE") { link.condition = try inBrackets() }
      try expectSymbol("]")
    }
    try expectSymbol("-")
    let pointsRight = takeSymbol(">")
    link.direction = pointsLeft == pointsRight ? .either : pointsLeft ? .left : .right
    if link.length == nil { link.length = try quantifier() }
    link.span = span(from: start)
    return link
  }

  /// Parses the length after the `*` in `*`, `*2`, `*1..3` or `*..3`.
  private mutating func length() throws(EngineError) -> RelationshipPattern.Length {
    let first = try bound()
    guard takeSymbol("..") else {
      return first.map { .init(min: $0, max: $0) } ?? .init(min: 1, max: nil)
    }
    return .init(min: first ?? 1, max: try bound())
  }

  private mutating func bound() throws(EngineError) -> Int? {
    guard token.kind == .integer else { return nil }
    defer { index += 1 }
    guard let value = CypherText.integer(text(of: token), isNegative: false).value else {
      throw unexpected("a number of relationships")
    }
    return Int(clamping: value)
  }

  /// Parses a quantifier after a relationship: `+`, `*`, `{2}` or `{1,3}`.
  private mutating func quantifier() throws(EngineError) -> RelationshipPattern.Length? {
    if takeSymbol("+") { return .init(min: 1, max: nil) }
    if takeSymbol("*") { return .init(min: 0, max: nil) }
    let start = index
    guard takeSymbol("{") else { return nil }
    let first = try bound()
    guard first != nil || isAtSymbol(",") else { throw unexpected("a number or ','") }
    var length = RelationshipPattern.Length(min: first ?? 0, max: first)
    if takeSymbol(",") { length.max = try bound() }
    try expectSymbol("}")
    if let max = length.max, max < length.min || max == 0 {
      throw .syntax(
        "A quantifier for a path pattern must not be limited by 0, and its lower bound must "
          + "not exceed its upper bound", at: span(from: start))
    }
    return length
  }

  // Label and relationship type expressions.

  static let labelCountMax = 1000

  /// Parses a label expression such as `A|B`, `A&!B`, `A:B` or `%`.
  mutating func labelExpression() throws(EngineError) -> LabelExpression {
    try checkDepth()
    var result = try labelConjunction()
    var count = 0
    while takeSymbol("|") {
      _ = takeSymbol(":")
      result = .or(result, try labelConjunction())
      count += 1
      if count > Self.labelCountMax { throw .tooDeep() }
    }
    return result
  }

  mutating func labelConjunction() throws(EngineError) -> LabelExpression {
    var result = try labelAtom()
    var count = 0
    while takeSymbol("&") || takeSymbol(":") {
      result = .and(result, try labelAtom())
      count += 1
      if count > Self.labelCountMax { throw .tooDeep() }
    }
    return result
  }

  private mutating func labelAtom() throws(EngineError) -> LabelExpression {
    try checkDepth()
    if takeSymbol("!") { return .not(try labelAtom()) }
    if takeSymbol("%") { return .any }
    if isAtDynamicLabel {
      throw .unsupported("a dynamic label or type outside of SET and REMOVE", at: token.span)
    }
    if takeSymbol("(") {
      let inner = try labelExpression()
      try expectSymbol(")")
      return inner
    }
    return .name(try expectName())
  }
}
