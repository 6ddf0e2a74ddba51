import EngineAPI

/// The syntax tree of an expression.
indirect enum QueryExpression: Equatable, Sendable {
  case literal(QueryValue)
  /// A literal such as `1.50`: a DOUBLE that keeps its digits when it is converted to a string.
  case decimal(Double, digits: String)
  /// - Parameter source: the qualifier before the dot, a source name or an alias.
  case column(source: String?, name: String)
  /// An index into the input row. Binding replaces column names with slots.
  case slot(Int)
  case call(String, [QueryExpression])
  case unary(String, QueryExpression)
  case binary(String, QueryExpression, QueryExpression)
  case isNull(QueryExpression, isNegated: Bool)
  case isIn(QueryExpression, [QueryExpression], isNegated: Bool)
  case between(QueryExpression, QueryExpression, QueryExpression, isNegated: Bool)
  case choice([(condition: QueryExpression, value: QueryExpression)], otherwise: QueryExpression?)
  /// - Parameter from: the operand's type. Without it, the value converts as a record's field does.
  case cast(QueryExpression, QueryType, from: QueryType? = nil)
  /// Struct field access: `a->b`.
  case field(QueryExpression, String)
  /// A subscript such as `a[1]`. Arrays are 1-based, and maps are indexed by key.
  case element(QueryExpression, QueryExpression)

  static func == (a: QueryExpression, b: QueryExpression) -> Bool {
    switch (a, b) {
    case (.literal(let x), .literal(let y)): x == y
    case (.column(let s, let x), .column(let t, let y)): s == t && x == y
    case (.slot(let x), .slot(let y)): x == y
    case (.call(let f, let x), .call(let g, let y)): f == g && x == y
    case (.unary(let f, let x), .unary(let g, let y)): f == g && x == y
    case (.binary(let f, let x, let u), .binary(let g, let y, let v)): f == g && x == y && u == v
    case (.isNull(let x, let m), .isNull(let y, let n)): x == y && m == n
    case (.isIn(let x, let u, let m), .isIn(let y, let v, let n)): x == y && u == v && m == n
    case (.between(let x, let a, let b, let m), .between(let y, let c, let d, let n)):
      x == y && a == c && b == d && m == n
    case (.decimal(let x, _), .decimal(let y, _)): x == y
    case (.cast(let x, let t, _), .cast(let y, let u, _)): x == y && t == u
    case (.field(let x, let n), .field(let y, let m)): x == y && n == m
    case (.element(let x, let i), .element(let y, let j)): x == y && i == j
    case (.choice(let x, let e), .choice(let y, let f)):
      e == f && x.count == y.count
        && zip(x, y).allSatisfy { $0.condition == $1.condition && $0.value == $1.value }
    default: false
    }
  }

  /// The direct subexpressions.
  var children: [QueryExpression] {
    switch self {
    case .literal, .decimal, .column, .slot: []
    case .call(_, let arguments): arguments
    case .unary(_, let a), .isNull(let a, _), .cast(let a, _, _), .field(let a, _): [a]
    case .binary(_, let a, let b), .element(let a, let b): [a, b]
    case .isIn(let a, let list, _): [a] + list
    case .between(let a, let b, let c, _): [a, b, c]
    case .choice(let cases, let otherwise):
      cases.flatMap { [$0.condition, $0.value] } + (otherwise.map { [$0] } ?? [])
    }
  }

  /// Returns the expression with `change` applied to each direct subexpression.
  func mapped(
    _ change: (QueryExpression) throws(EngineError) -> QueryExpression
  ) throws(EngineError) -> QueryExpression {
    switch self {
    case .literal, .decimal, .column, .slot: return self
    case .call(let name, let list): return .call(name, try Self.map(list, change))
    case .unary(let sign, let a): return .unary(sign, try change(a))
    case .binary(let sign, let a, let b): return .binary(sign, try change(a), try change(b))
    case .isNull(let a, let isNegated): return .isNull(try change(a), isNegated: isNegated)
    case .isIn(let a, let list, let isNegated):
      return .isIn(try change(a), try Self.map(list, change), isNegated: isNegated)
    case .between(let a, let b, let c, let isNegated):
      return .between(try change(a), try change(b), try change(c), isNegated: isNegated)
    case .choice(let cases, let otherwise):
      var changed: [(condition: QueryExpression, value: QueryExpression)] = []
      for item in cases { changed.append((try change(item.condition), try change(item.value))) }
      return .choice(changed, otherwise: try otherwise.map(change))
    case .cast(let a, let type, let source): return .cast(try change(a), type, from: source)
    case .field(let a, let name): return .field(try change(a), name)
    case .element(let a, let index): return .element(try change(a), try change(index))
    }
  }

  private static func map(
    _ list: [QueryExpression],
    _ change: (QueryExpression) throws(EngineError) -> QueryExpression
  ) throws(EngineError) -> [QueryExpression] {
    var changed: [QueryExpression] = []
    for item in list { changed.append(try change(item)) }
    return changed
  }

  /// The aggregate calls in this expression, in source order.
  var aggregates: [QueryExpression] {
    if case .call(let name, _) = self, Aggregate.names.contains(name) { return [self] }
    return children.flatMap(\.aggregates)
  }

  /// The default output column name when there is no alias.
  var defaultName: String? {
    switch self {
    case .column(_, let name), .field(_, let name): name
    default: nil
    }
  }
}
