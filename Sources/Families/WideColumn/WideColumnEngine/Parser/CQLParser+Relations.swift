import EngineAPI

extension CQLParser {
  /// Parses `a = 1 AND b > 2 …`.
  mutating func relations() throws(EngineError) -> [Relation] {
    var relations: [Relation] = []
    repeat { relations.append(try relation()) } while accept("AND")
    return relations
  }

  private mutating func relation() throws(EngineError) -> Relation {
    let start = token.start
    if isAt("EXPR"), isAt(symbol: "(", ahead: 1) {
      position += 2
      let index = try identifier()
      try expect(symbol: ",")
      let value = try term()
      try expect(symbol: ")")
      return Relation(
        left: .index(index), comparison: .equal, value: .term(value), span: span(from: start))
    }
    if isAt("TOKEN"), isAt(symbol: "(", ahead: 1) {
      position += 1
      let columns = try parenthesized { (parser) throws(EngineError) in try parser.identifier() }
      return Relation(
        left: .token(columns), comparison: try inequality(), value: .term(try term()),
        span: span(from: start))
    }
    if isAt(symbol: "(") { return try relationInParentheses() }
    let nameIndex = position
    let column = try identifier()
    let left: Relation.Left
    if accept(symbol: "[") {
      left = .mapEntry(column, key: try term())
      try expect(symbol: "]")
      return Relation(
        left: left, comparison: try inequality(), value: .term(try term()),
        span: span(from: start))
    }
    let (comparison, value) = try columnComparison(start: nameIndex)
    return Relation(
      left: .column(column), comparison: comparison, value: value, span: span(from: start))
  }

  /// Parses the operator and value that follow a column in a WHERE clause.
  private mutating func columnComparison(
    start: Int
  ) throws(EngineError) -> (RelationOperator, RelationValue) {
    if accept("IN") { return (.in, try inValues()) }
    if accept("CONTAINS") {
      return (accept("KEY") ? .containsKey : .contains, .term(try term()))
    }
    if accept("LIKE") { return (.like, .term(try term())) }
    if accept("IS") {
      try expect("NOT")
      let null = token
      try expect("NULL")
      return (.isNot, .term(Term(kind: .null, span: span(of: null))))
    }
    guard let sign = comparisonOperator else {
      throw noViableAlternative(
        among: ["AND", "CONTAINS", "IN", "IS", "LIKE"], start: start)
    }
    position += 1
    return (sign, .term(try term()))
  }

  /// Parses `(a, b) > (1, 2)`, `(a, b) IN (…)`, or a parenthesized relation.
  private mutating func relationInParentheses() throws(EngineError) -> Relation {
    let start = token.start
    let opening = position
    if isAtIdentifier(ahead: 1), isAt(symbol: ",", ahead: 2) || isAt(symbol: ")", ahead: 2) {
      let columns = try parenthesized { (parser) throws(EngineError) in try parser.identifier() }
      let comparison: RelationOperator
      let value: RelationValue
      if accept("IN") {
        (comparison, value) = (.in, try inValues())
      } else {
        (comparison, value) = (try inequality(), .term(try term()))
      }
      return Relation(
        left: .tuple(columns), comparison: comparison, value: value, span: span(from: start))
    }
    position += 1
    if isAt(symbol: ")") { throw noViableAlternative(among: [], start: opening) }
    let relation = try nested { (parser) throws(EngineError) in try parser.relation() }
    try expect(symbol: ")")
    return relation
  }

  /// Parses the right side of IN: `(1, 2)`, `()` or `?`.
  mutating func inValues() throws(EngineError) -> RelationValue {
    if let marker = try marker() { return .marker(marker) }
    guard isAt(symbol: "(") else { throw noViableAlternative(among: []) }
    position += 1
    if accept(symbol: ")") { return .list([]) }
    let values = try list { (parser) throws(EngineError) in try parser.term() }
    try expect(symbol: ")")
    return .list(values)
  }

  private var comparisonOperator: RelationOperator? {
    guard token.kind == .symbol else { return nil }
    switch string(of: token) {
    case "=": return .equal
    case "!=": return .notEqual
    case "<": return .less
    case "<=": return .lessOrEqual
    case ">": return .greater
    case ">=": return .greaterOrEqual
    default: return nil
    }
  }

  private mutating func inequality() throws(EngineError) -> RelationOperator {
    guard let sign = comparisonOperator else { throw noViableAlternative(among: []) }
    position += 1
    return sign
  }

  /// Parses the optional IF clause that follows a modification's WHERE clause.
  mutating func modificationCondition() throws(EngineError) -> ModificationCondition {
    guard accept("IF") else { return .none }
    let isColumn =
      token(ahead: 1).kind == .symbol && !isAt(symbol: ";", ahead: 1) || isAt("IN", ahead: 1)
    if !isColumn, accept("EXISTS") { return .ifExists }
    var conditions: [Condition] = []
    repeat { conditions.append(try condition()) } while accept("AND")
    return .ifAll(conditions)
  }

  private mutating func condition() throws(EngineError) -> Condition {
    let start = token.start
    let column = try identifier()
    let left: Condition.Left
    if accept(symbol: "[") {
      left = .element(column, try term())
      try expect(symbol: "]")
    } else if accept(symbol: ".") {
      left = .field(column, try identifier())
    } else {
      left = .column(column)
    }
    let comparison: RelationOperator
    let value: RelationValue
    if accept("IN") {
      (comparison, value) = (.in, try inValues())
    } else {
      (comparison, value) = (try inequality(), .term(try term()))
    }
    return Condition(left: left, comparison: comparison, value: value, span: span(from: start))
  }
}
