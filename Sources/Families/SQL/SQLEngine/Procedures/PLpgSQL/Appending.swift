import EngineAPI

/// An expression that adds to the end of a variable: `a || x`, `array_append(a, x)`.
///
/// Where its value goes back into the variable, the variable's own memory takes the new end, and a
/// loop that builds something costs what it builds. Copied each time, it would cost its square.
///
/// **Source:** PostgreSQL 15, `exec_check_rw_parameter`, which does so for arrays.
struct Appending {
  let variable: Int
  private let end: any Evaluator
  /// NULL on either side makes it all NULL.
  let isText: Bool
  private let elementType: TypeID

  /// - Returns: nil for an expression of another form.
  init?(_ expression: BoundExpression, _ compiler: ExpressionCompiler) throws(EngineError) {
    guard case .call(let call) = expression, call.arguments.count == 2,
      call.isOperator && call.name == "||" || call.name == "array_append",
      case .parameter(let number, let type) = call.arguments[0], type == call.types.result
    else { return nil }
    let element = compiler.planner.session.access.typeInfo(type.id)?.elementID
    isText = type.id == .text && call.types.arguments[1].id == .text
    guard isText || element == call.arguments[1].type.id else { return nil }
    elementType = element ?? .text
    variable = number - 1
    end = try compiler.compile(call.arguments[1])
  }

  /// The variable's value with the new end; the variable must have let go of it.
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

  func end(_ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try end.evaluate(.single, context)[0]
  }
}

extension PLpgSQLFrame {
  /// Adds to a variable in place, if that is what an assignment to it does.
  func append(_ code: PLpgSQLCode, to target: PLpgSQLTargetCode) throws(EngineError) -> Bool {
    guard let type = target.type(self),
      case .expression(_, _, let appending?) = try code.body(self, as: type),
      appending.variable == target.variable
    else { return false }
    let end: SQLValue
    do throws(EngineError) { end = try appending.end(changedContext()) } catch {
      throw error.withoutPlace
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
