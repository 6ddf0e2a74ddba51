import EngineAPI

/// An expression that appends to a variable: `a || x` or `array_append(a, x)`.
///
/// If the result is assigned back to the variable, the append happens in place. A loop that builds
/// a value then takes linear rather than quadratic time.
///
/// **Source:** PostgreSQL 15, `exec_check_rw_parameter`, which does this for arrays.
struct AppendExpression {
  let variable: Int
  private let suffix: any Evaluator
  /// Whether this is text concatenation, where a NULL on either side makes the result NULL.
  let isText: Bool
  private let elementType: TypeID

  /// - Returns: nil for an expression of another form.
  init?(_ expression: BoundExpression, _ compiler: ExpressionCompiler) throws(EngineError) {
    guard case .call(let call) = expression, call.arguments.count == 2,
      call.isOperator && call.name == "||" || call.name == "array_append",
      case .parameter(let number, let type) = call.arguments[0], type == call.types.result
    else { return nil }
    let element = compiler.planner.session.typeCatalog.typeInfo(type.id)?.elementID
    isText = type.id == .text && call.types.arguments[1].id == .text
    guard isText || element == call.arguments[1].type.id else { return nil }
    elementType = element ?? .text
    variable = number - 1
    suffix = try compiler.compile(call.arguments[1])
  }

  /// Appends to `value` in place. To avoid a copy, the variable must no longer reference it.
  func applied(to value: inout SQLValue, _ context: ExecutionContext, _ end: SQLValue)
    throws(EngineError)
  {
    if case .text(var text) = value, case .text(let more) = end {
      value = .null
      defer { value = .text(text) }
      let size = text.count + more.count
      if size > text.capacity { try LargeValues.check(size, context.budget) }
      text += more
      return
    }
    guard case .array(var array) = value, array.dimensions.count == 1 else {
      value = .array(try ArrayFunctions.append(ArrayFunctions.orEmpty(value, elementType), end))
      return
    }
    value = .null
    defer { value = .array(array) }
    if array.elements.count == array.elements.capacity {
      try LargeValues.check(elementCount: array.elements.count * 2, context.budget)
    }
    array.dimensions[0].count += 1
    array.elements.append(end)
  }

  func suffix(_ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try suffix.evaluate(.single, context)[0]
  }
}

extension PLpgSQLFrame {
  /// Performs an assignment as an in-place append if possible, and returns whether it did.
  func append(_ code: PLpgSQLCode, to target: PLpgSQLTargetCode) throws(EngineError) -> Bool {
    guard let type = target.type(self),
      case .expression(_, _, let appending?) = try code.body(self, as: type),
      appending.variable == target.variable
    else { return false }
    let end: SQLValue
    do throws(EngineError) { end = try appending.suffix(freshContext()) } catch {
      throw error.withoutPosition
    }
    if appending.isText, end.isNull || self[target.variable].isNull {
      try assign(.null, of: type, to: target.variable)
      return true
    }
    var value = self[target.variable]
    self[target.variable] = .null
    defer { self[target.variable] = value }
    try appending.applied(to: &value, currentContext(), end)
    return true
  }
}
