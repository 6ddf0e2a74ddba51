/// A node of an expression's syntax tree.
struct Expression: Equatable, Sendable {
  indirect enum Kind: Equatable, Sendable {
    case null
    case boolean(Bool)
    case integer(Int64)
    case float(Double)
    case text([UInt8])
    case parameter(String)
    case variable(String)
    case list([Expression])
    case map([MapItem])
    case property(Expression, String)
    case index(Expression, Expression)
    case slice(Expression, from: Expression?, to: Expression?)
    case hasLabels(Expression, LabelExpression)
    case mapProjection(Expression, [ProjectedField])
    case negated(Expression)
    case not(Expression)
    case binary(BinaryOperator, Expression, Expression)
    /// A comparison chain such as `1 <= a < 9`, which compares each adjacent pair.
    case comparison(Expression, [Comparison])
    case isNull(Expression, isNegated: Bool)
    case isType(Expression, CypherType, isNegated: Bool)
    case function(String, [Expression], isDistinct: Bool)
    case countAll
    case caseExpression(CypherCase)
    case comprehension(Comprehension)
    case quantified(Quantifier, variable: String, in: Expression, where: Expression?)
    case reduce(Reduction)
    case pattern(PathPattern)
    case patternComprehension(PatternComprehension)
    case subquery(SubqueryUse, Query)
  }

  let kind: Kind
  var span: CypherSpan
  /// The height of this expression tree.
  let depth: Int

  init(_ kind: Kind, at span: CypherSpan) {
    self.kind = kind
    self.span = span
    depth = 1 + (kind.parts.lazy.map(\.depth).max() ?? 0)
  }
}

struct MapItem: Equatable, Sendable {
  var name: String
  var value: Expression
}

enum BinaryOperator: String, Sendable {
  case or = "OR"
  case xor = "XOR"
  case and = "AND"
  case add = "+"
  case subtract = "-"
  case multiply = "*"
  case divide = "/"
  case remainder = "%"
  case power = "^"
  case concatenate = "||"
  case isIn = "IN"
  case startsWith = "STARTS WITH"
  case endsWith = "ENDS WITH"
  case contains = "CONTAINS"
  case matches = "=~"
}

struct Comparison: Equatable, Sendable {
  enum Operator: String, Sendable {
    case equal = "="
    case unequal = "<>"
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
  }

  var operation: Operator
  var right: Expression
}

/// A CASE expression: `CASE x WHEN 1, > 5 THEN … ELSE … END`.
struct CypherCase: Equatable, Sendable {
  struct Branch: Equatable, Sendable {
    /// The branch is taken if one of these predicates is true.
    var conditions: [Expression]
    var result: Expression
  }

  /// The variable by which conditions refer to the subject: `WHEN 1` is `subject = 1`.
  static let subjectName = "\u{0}case"

  /// Nil for the generic form, `CASE WHEN …`.
  var subject: Expression?
  var branches: [Branch]
  var otherwise: Expression?
}

/// A list comprehension: `[x IN list WHERE condition | result]`.
struct Comprehension: Equatable, Sendable {
  var variable: String
  var list: Expression
  var condition: Expression?
  var result: Expression?
}

enum Quantifier: String, Sendable { case all, any, none, single }

/// `reduce(sum = 0, x IN list | sum + x)`
struct Reduction: Equatable, Sendable {
  var accumulator: String
  var initial: Expression
  var variable: String
  var list: Expression
  var result: Expression
}

/// `[p = (a)-->(b) WHERE condition | result]`
struct PatternComprehension: Equatable, Sendable {
  var pattern: PathPattern
  var condition: Expression?
  var result: Expression
}

/// An item of a map projection: `n {.name, .*, age: 3, other}`.
enum ProjectedField: Equatable, Sendable {
  case property(String)
  case allProperties
  case value(String, Expression)
  case variable(String, CypherSpan)
}

enum SubqueryUse: String, Sendable { case exists, count, collect }

/// A label expression such as `A&(B|!C)`; `A:B` means `A&B`. For relationships, the names are
/// types.
indirect enum LabelExpression: Equatable, Sendable {
  case name(String)
  case and(LabelExpression, LabelExpression)
  case or(LabelExpression, LabelExpression)
  case not(LabelExpression)
  /// `%`: matches any label or type.
  case any

  /// The names, if the expression is a plain disjunction such as `A|B`; otherwise nil.
  var alternatives: [String]? {
    switch self {
    case .name(let name): return [name]
    case .or(let a, let b):
      guard let first = a.alternatives, let second = b.alternatives else { return nil }
      return first + second
    case .and, .not, .any: return nil
    }
  }

  /// The names that every match must have.
  var required: [String] {
    switch self {
    case .name(let name): [name]
    case .and(let a, let b): a.required + b.required
    case .or, .not, .any: []
    }
  }
}
