import EngineAPI
import SQLSyntax

/// Binding of scalar and row operators.
extension CallBinder {
  func bindBinary(_ name: OperatorName, _ a: Expression, _ b: Expression)
    throws(EngineError) -> BoundExpression
  {
    if case .row(let lefts, _) = a.kind, case .row(let rights, _) = b.kind {
      return try bindRowComparison(
        name, try binder.bindRow(lefts).children, try binder.bindRow(rights).children)
    }
    if case .row = a.kind, case .subquery(let query) = b.kind {
      return try binder.bindRowSubquery(a, name, query)
    }
    return try bindOperator(name, try binder.bind(a), try binder.bind(b))
  }

  func bindOperator(_ name: OperatorName, _ left: BoundExpression?, _ right: BoundExpression)
    throws(EngineError) -> BoundExpression
  {
    try resolveOperator(name.symbol, left, right, at: name.span)
  }

  func resolveOperator(
    _ symbol: String, _ left: BoundExpression?, _ right: BoundExpression, at span: SyntaxSpan
  ) throws(EngineError) -> BoundExpression {
    do throws(EngineError) {
      let found = try session.typeCatalog.binaryOperator(
        symbol, left: left?.type.id, right: right.type.id)
      let operands = left.map { [$0, right] } ?? [right]
      var arguments: [BoundExpression] = []
      for (operand, type) in zip(operands, found.argumentTypes) {
        // A literal or parameter that is compared with a row is a row of the same type.
        let takesRow = operand.type.id == .unknown && found.definition.right == .record
        let row = takesRow ? operands.first { isRow($0.type) }?.type.id : nil
        arguments.append(try argument(operand, row ?? type))
      }
      let call = BoundCall(
        name: symbol, body: .typed(found.definition.body),
        vectorBody: found.definition.vectorBody, arguments: arguments,
        types: CallTypes(arguments: arguments.map(\.type), result: SQLType(found.resultType)),
        isStrict: found.definition.isStrict, volatility: found.definition.volatility,
        isOperator: true)
      return .call(try binder.coercion.collated(call))
    } catch {
      throw binder.positioned(error, at: span)
    }
  }

  private func isRow(_ type: SQLType) -> Bool {
    type.id == .record || binder.fields(ofType: type) != nil
  }

  /// Coerces an argument to the parameter type of the chosen overload.
  func argument(_ expression: BoundExpression, _ type: TypeID) throws(EngineError)
    -> BoundExpression
  {
    if type == expression.type.id || type == .any { return expression }
    if type == .unknown { return expression }
    if type.isPolymorphic, expression.type.id == .unknown {
      throw .sql(
        .datatypeMismatch, "could not determine polymorphic type because input has type unknown")
    }
    if typeInfo(SQLType(type))?.kind.isPseudo == true, expression.type.id != .unknown {
      return expression
    }
    return try binder.coercion.require(expression, SQLType(type))
  }

  /// Binds `(a, b) < (c, d)`. Equality compares all pairs; ordering uses the first unequal pair.
  func bindRowComparison(
    _ name: OperatorName, _ lefts: [BoundExpression], _ rights: [BoundExpression]
  ) throws(EngineError) -> BoundExpression {
    guard lefts.count == rights.count else {
      throw .syntax("unequal number of entries in row expressions", at: name.span)
    }
    guard !lefts.isEmpty else {
      throw .sql(.featureNotSupported, "cannot compare rows of zero length", at: name.span)
    }
    var pairs: [BoundExpression] = []
    switch name.symbol {
    case "=", "<>":
      for (a, b) in zip(lefts, rights) { pairs.append(try bindOperator(name, a, b)) }
      if pairs.count == 1 { return pairs[0] }
      return name.symbol == "=" ? .and(pairs) : .or(pairs)
    case "<", "<=", ">", ">=":
      let strict = String(name.symbol.prefix(1))
      let last = lefts.count - 1
      var result = try bindOperator(name, lefts[last], rights[last])
      for index in stride(from: last - 1, through: 0, by: -1) {
        let (left, right) = (lefts[index].asSharedOperand, rights[index].asSharedOperand)
        let less = try resolveOperator(strict, left, right, at: name.span)
        let equal = try resolveOperator("=", left, right, at: name.span)
        result = .or([less, .and([equal, result])])
      }
      return result
    default:
      throw .sql(
        .featureNotSupported,
        "could not determine interpretation of row comparison operator \(name.symbol)",
        at: name.span,
        hint: "Row comparison operators must be associated with btree operator families.")
    }
  }

  /// Builds `left op ANY (array)` or `ALL` from operands that are already bound.
  func quantified(
    _ left: BoundExpression, _ name: OperatorName, _ array: BoundExpression, isAll: Bool,
    element: SQLType
  ) throws(EngineError) -> BoundExpression {
    let slot = BoundExpression.column(-1, element.collated(array.type.collation))
    let resolved = try resolveOperator(name.symbol, left, slot, at: name.span)
    guard case .call(let call) = resolved, call.arguments.count == 2 else {
      throw .internalError("an operator that is no call")
    }
    guard call.types.result.id == .bool else {
      throw .sql(
        .wrongObjectType, "op ANY/ALL (array) requires operator to yield boolean", at: name.span)
    }
    var list = array
    let wanted = call.arguments[1].type
    if wanted.id != element.id, let arrayID = typeInfo(wanted)?.arrayID, arrayID != .none {
      list = try binder.coercion.coerced(array, to: SQLType(arrayID), in: .explicit) ?? array
    }
    return .quantified(
      BoundQuantified(left: call.arguments[0], array: list, call: call, isAll: isAll))
  }

  func bindQuantifiedArray(
    _ operand: Expression, _ name: OperatorName, _ isAll: Bool, _ array: Expression
  ) throws(EngineError) -> BoundExpression {
    let left = try binder.bind(operand)
    var list = try binder.bind(array)
    if list.type.id == .unknown {
      var element = session.typeCatalog.baseType(of: left.type)
      if element.id == .unknown || element.id == .varchar && binder.inputs.infersParameters {
        element = .text
      }
      let id = typeInfo(element)?.arrayID ?? .textArray
      list = try binder.coercion.require(list, SQLType(id))
    }
    if case let base = session.typeCatalog.baseType(of: list.type), base.id != list.type.id {
      list = .cast(list, to: base, isExplicit: true)
    }
    guard let element = typeInfo(list.type)?.elementID else {
      throw .sql(.wrongObjectType, "op ANY/ALL (array) requires array on right side", at: name.span)
    }
    return try quantified(left, name, list, isAll: isAll, element: SQLType(element))
  }
}

extension TypeInfo.Kind {
  var isPseudo: Bool { if case .pseudo = self { true } else { false } }
}
