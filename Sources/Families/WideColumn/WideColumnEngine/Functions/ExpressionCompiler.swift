import EngineAPI

/// Compiles terms and selectors to expressions by resolving their types, functions and columns.
///
/// Type inference is bidirectional, as in Cassandra: expected types flow down from the receiver (a
/// column or an argument), and exact types flow up from columns, casts and function results.
struct ExpressionCompiler {
  /// An aggregate function in the selection and its argument, which is nil for `count(*)`.
  struct AggregateCall: Sendable {
    var aggregate: Aggregate
    var argument: Expression?
  }

  let context: EvaluationContext
  /// The table being selected from; nil for terms, which cannot refer to columns.
  let scope: SelectionScope?
  /// The index of each fetched column in a row, by column name.
  var columnIndexes: [String: Int] = [:]
  var aggregates: [AggregateCall] = []
  var isInAggregate = false
  /// The source ranges of no-op casts, which are omitted from result column names.
  var redundantCasts: Set<Range<Int>> = []
  /// Memoized types by source range. Without them, overload resolution would take exponential time
  /// in the depth of nested calls.
  var knownTypes: [Range<Int>: CQLType?] = [:]

  var keyspace: String? { scope?.keyspace ?? context.keyspace }

  /// Compiles a selector to a typed expression.
  /// - Parameter receiver: the target of the value; nil in a selection clause.
  mutating func compile(
    _ selector: Selector, for receiver: Receiver?
  ) throws(EngineError) -> Expression.Typed {
    let result: Expression.Typed
    switch selector.kind {
    case .term(let term): return try compile(constant: term, selector, for: receiver)
    case .list, .set, .map, .tuple, .userValue:
      return try compile(literal: selector, for: receiver)
    case .hint(let type, let operand):
      result = try compile(hint: type, operand, selector, for: receiver)
    case .call(let name, let arguments):
      result = try compile(call: name, arguments, selector, for: receiver)
    case .arithmetic(let sign, let left, let right):
      result = try compile(sign, left, right, for: receiver)
    case .negation(let operand): result = try compile(negationOf: operand, for: receiver)
    default: return try compile(part: selector)
    }
    guard let receiver, receiver.type.assignability(of: result.type) == .none else {
      return result
    }
    throw .invalidRequest(
      "Type error: cannot assign result of function \(functionName(of: selector)) "
        + "(type \(result.type.name)) to \(receiver.name) (type \(receiver.type.name))",
      at: selector.span)
  }

  private func functionName(of selector: Selector) -> String {
    switch selector.kind {
    case .call(let name, _): "\(name.keyspace ?? "system").\(name.name)"
    case .arithmetic(let sign, _, _): "system.\(sign.functionName)"
    case .negation: "system._negate"
    default: selector.text
    }
  }

  private mutating func compile(
    constant term: Term, _ selector: Selector, for receiver: Receiver?
  ) throws(EngineError) -> Expression.Typed {
    guard let receiver else { throw cannotInfer(selector) }
    switch term.kind {
    case .marker(let index, let name):
      if case .preparing(let notes) = context.markers { notes.record(index, name, receiver) }
      return Expression.Typed(
        node: .marker(index: index, name: name, receiver), type: receiver.type)
    case .constant(let constant):
      return Expression.Typed(
        node: .value(try value(of: constant, for: receiver, at: term.span)), type: receiver.type)
    default: return Expression.Typed(node: .value(nil), type: receiver.type)
    }
  }

  private func value(
    of constant: Constant, for receiver: Receiver, at span: SourceSpan
  ) throws(EngineError) -> [UInt8] {
    guard receiver.type.accepts(constant.kind) else {
      throw .invalidRequest(
        "Invalid \(constant.kind.name) constant (\(constant.text)) for \"\(receiver.name)\" "
          + "of type \(receiver.type.name)", at: span)
    }
    if receiver.type == .timestamp, constant.text.lowercased() == "now" {
      return BigEndian.bytes(context.nowMilliseconds)
    }
    do throws(EngineError) { return try receiver.type.value(parsing: constant.text) } catch {
      var located = error
      located.span = span
      throw located
    }
  }

  func cannotInfer(_ selector: Selector) -> EngineError {
    .invalidRequest(
      "Cannot infer type for term \(selector.text) in selection clause "
        + "(try using a cast to force a type)", at: selector.span,
      hint: "Write a type before it: (int) \(selector.text)")
  }

  private mutating func compile(
    hint name: TypeName, _ operand: Selector, _ selector: Selector, for receiver: Receiver?
  ) throws(EngineError) -> Expression.Typed {
    let type = try resolved(name)
    if scope != nil, case .user(let user) = type, case .userValue(let fields) = operand.kind,
      let unknown = fields.first(where: { user.index(of: $0.name.text) == nil })
    {
      throw unknownField(unknown.name, of: user)
    }
    if assignability(of: operand, to: type) == .none {
      throw .invalidRequest(
        scope == nil
          ? "Cannot cast value \(operand.text) to type \(name.text)"
          : "Cannot assign value \(selector.text) to \(selector.text) of type \(type.name)",
        at: operand.span)
    }
    if let receiver, receiver.type.assignability(of: type) == .none {
      throw .invalidRequest(
        "Cannot assign value \(selector.text) to \(receiver.name) of type \(receiver.type.name)",
        at: selector.span)
    }
    let operandReceiver = Receiver(name: receiver?.name ?? operand.text, type: type)
    return Expression.Typed(node: try compile(operand, for: operandReceiver).node, type: type)
  }

  func resolved(_ name: TypeName) throws(EngineError) -> CQLType {
    try CQLType.resolved(
      name, keyspace: keyspace, userType: context.userType, isColumn: false)
  }

  private mutating func compile(
    negationOf operand: Selector, for receiver: Receiver?
  ) throws(EngineError) -> Expression.Typed {
    let operandReceiver = try exactType(of: operand) == nil ? receiver : nil
    let inner = try compile(operand, for: operandReceiver)
    guard inner.type.isNumeric else {
      throw .invalidRequest(
        "Invalid call to function _negate, none of its type signatures match", at: operand.span)
    }
    return Expression.Typed(node: .negation(inner.node, inner.type), type: inner.type)
  }
}

extension Constant.Kind {
  /// The name of the constant's kind in error messages.
  var name: String {
    switch self {
    case .string: "STRING"
    case .integer: "INTEGER"
    case .uuid: "UUID"
    case .float: "FLOAT"
    case .boolean: "BOOLEAN"
    case .hexadecimal: "HEX"
    case .duration: "DURATION"
    }
  }
}
