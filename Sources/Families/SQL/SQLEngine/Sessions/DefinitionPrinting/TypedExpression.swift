/// An expression of a definition: its type, its text, and the form that decides whether the text
/// needs parentheses.
struct TypedExpression {
  indirect enum Form {
    case constant(TypedConstant)
    case column(FromEntry.Column)
    case wholeRow(PrintScope.Table)
    /// A function call.
    case call
    /// An aggregate or window function call.
    case aggregate
    /// COALESCE and the other constructs that are written like a call.
    case callLike
    /// CASE, ARRAY and other constructs that delimit themselves.
    case delimited
    case row([TypedExpression])
    case subscripts
    case field
    /// - Parameter isCall: whether a function converts the value.
    case cast(TypedExpression, isImplicit: Bool, isCall: Bool)
    case collate(TypedExpression, Layout)
    /// A binary operator's symbol; nil for a prefix operator.
    case operation(String?)
    /// IS NULL, IS DISTINCT FROM and the like.
    case test
    case subquery(isScalar: Bool)
    /// An AND or NOT expression.
    case conjunction
    case disjunction
    /// Any other form, which always needs parentheses as an operand.
    case other
  }

  /// The kind of expression that contains an operand.
  enum Parent {
    case operation(String?, isLeft: Bool)
    case and, or, not
    case other
  }

  var type: SQLType
  var form: Form
  /// The expression's text, with any implicit cast written out.
  var layout: Layout
  /// The columns of a value of type `record`, where they are known.
  var fields: [TypeInfo.Field]?

  init(_ type: SQLType, _ form: Form, _ layout: Layout) {
    self.type = type
    self.form = form
    self.layout = layout
  }

  init(_ constant: TypedConstant) {
    self.init(constant.type, .constant(constant), Layout(.constant(constant, .whereNeeded)))
  }

  var constant: TypedConstant? { if case .constant(let found) = form { found } else { nil } }

  var isColumn: Bool { if case .column = form { true } else { false } }

  /// Whether an index or partition key can hold it without parentheses.
  var isWrittenAsCall: Bool {
    switch form {
    case .call, .callLike: true
    default: false
    }
  }

  /// Whether the pretty style leaves out the parentheses around it.
  func isSimple(in parent: Parent) -> Bool {
    switch (form, parent) {
    case (.cast(let operand, _, let isCall), _): isCall || operand.isSimple(in: .other)
    case (.operation(let inner), .operation(let outer, let isLeft)):
      Self.bindsTighter(inner, than: outer, isLeft: isLeft)
    case (.operation, _), (.test, _), (.subquery, _): parent.isLogical
    case (.conjunction, .and), (.conjunction, .or), (.disjunction, .or): true
    case (.conjunction, _), (.disjunction, _), (.collate, _), (.other, _): false
    default: true
    }
  }

  /// Compares operator precedence. Only arithmetic operators are known; others keep their
  /// parentheses.
  private static func bindsTighter(_ inner: String?, than outer: String?, isLeft: Bool) -> Bool {
    let ranks = ["+": 1, "-": 1, "*": 2, "/": 2, "%": 2]
    guard let inner = ranks[inner ?? ""], let outer = ranks[outer ?? ""] else { return false }
    return inner > outer || inner == outer && isLeft
  }
}

extension TypedExpression.Parent {
  fileprivate var isLogical: Bool {
    switch self {
    case .and, .or, .not: true
    case .operation, .other: false
    }
  }
}
