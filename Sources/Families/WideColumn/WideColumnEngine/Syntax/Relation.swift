import EngineAPI

/// A comparison operator in a WHERE or IF clause.
enum RelationOperator: String, Equatable, Sendable {
  case equal = "="
  case notEqual = "!="
  case less = "<"
  case lessOrEqual = "<="
  case greater = ">"
  case greaterOrEqual = ">="
  case `in` = "IN"
  case contains = "CONTAINS"
  case containsKey = "CONTAINS KEY"
  case isNot = "IS NOT"
  case like = "LIKE"

  var isSlice: Bool {
    switch self {
    case .less, .lessOrEqual, .greater, .greaterOrEqual: true
    default: false
    }
  }
}

/// The right side of a comparison.
enum RelationValue: Equatable, Sendable {
  case term(Term)
  /// `IN (a, b)`. The list may be empty, and its terms are tuples if the left side is a tuple.
  case list([Term])
  /// `IN ?`
  case marker(Term)
}

/// One condition of a WHERE clause.
struct Relation: Equatable, Sendable {
  enum Left: Equatable, Sendable {
    case column(Identifier)
    /// `m['key'] = 1`
    case mapEntry(Identifier, key: Term)
    /// `(a, b) > (1, 2)`
    case tuple([Identifier])
    /// `token(a, b) > 10`
    case token([Identifier])
    /// A custom index expression: `expr(index, 'query')`.
    case index(Identifier)
  }

  var left: Left
  var comparison: RelationOperator
  /// The right side, which is the term `null` for `IS NOT`.
  var value: RelationValue
  var span: SourceSpan
}

/// One condition of an IF clause.
struct Condition: Equatable, Sendable {
  enum Left: Equatable, Sendable {
    case column(Identifier)
    /// `l[0]`, `m['key']`
    case element(Identifier, Term)
    /// `u.field`
    case field(Identifier, Identifier)
  }

  var left: Left
  var comparison: RelationOperator
  var value: RelationValue
  var span: SourceSpan

  /// The column that the condition tests.
  var column: Identifier {
    switch left {
    case .column(let name), .element(let name, _), .field(let name, _): name
    }
  }
}

/// The IF clause of a modification.
enum ModificationCondition: Equatable, Sendable {
  case none
  case ifExists
  case ifNotExists
  case ifAll([Condition])
}
