/// A term or selector after name and type resolution.
indirect enum Expression: Sendable {
  case value([UInt8]?)
  /// A bind marker, whose value is read from the parameters during evaluation.
  case marker(index: Int, name: String?, Receiver)
  /// A fetched column, by its index in ``SelectionPlan/fetchedColumns``.
  case column(Int)
  case writeTime(Int)
  case timeToLive(Int)
  /// The result of an aggregate, by its index in the plan's aggregates.
  case aggregate(Int)
  case call(Function.Scalar, [Expression])
  case token([Expression])
  case toJSON(Expression, CQLType)
  case fromJSON(Expression, Receiver)
  case cast(Expression, from: CQLType, to: CQLType)
  case arithmetic(ArithmeticOperator, Typed, Typed)
  case negation(Expression, CQLType)
  case field(Expression, index: Int, count: Int)
  /// Element selection: a map's value for a key, or a set's element if it is present.
  case element(Expression, CQLType, key: Expression)
  case slice(Expression, CQLType, from: Expression?, to: Expression?)
  /// A collection literal. For a map, keys and values alternate.
  case collection(CQLType, [Expression])
  /// A tuple or user type literal.
  case fields([Expression])

  /// An expression and its result type.
  struct Typed: Sendable {
    var node: Expression
    var type: CQLType
  }
}

/// The inputs for evaluating an expression: a fetched row, aggregate results and parameters.
struct EvaluationRow {
  var input: SelectionPlan.Input?
  var aggregates: [[UInt8]?] = []
  var context: EvaluationContext
}
