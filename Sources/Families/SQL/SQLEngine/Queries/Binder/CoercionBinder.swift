import EngineAPI
import SQLSyntax

/// Type coercion of expressions.
struct CoercionBinder: BindingJob {
  let binder: Binder

  /// Coerces an expression to a type; nil if no cast is allowed in `context`.
  func coerced(
    _ expression: BoundExpression, to target: SQLType, in context: CoercionContext
  ) throws(EngineError) -> BoundExpression? {
    let source = expression.type
    if source == target { return expression }
    if source.id == .unknown, case .column(let id, _) = expression,
      let number = binder.inputs.parameterColumns[id],
      binder.inputs.parameterTypes[number - 1] != .text
    {
      return try coerced(
        .parameter(number, binder.inputs.parameterTypes[number - 1] ?? .unknown), to: target,
        in: context)
    }
    let target = derived(target, from: source.collation)
    if let info = typeInfo(target), case .domain(let base) = info.kind {
      if source.id == target.id { return expression }
      if binder.inputs.infersParameters, case .parameter(let number, _) = expression,
        source.id == .unknown
      {
        return parameter(number, as: target, isExplicit: context == .explicit)
      }
      guard let inner = try coerced(expression, to: base, in: context) else { return nil }
      return .domain(inner, target)
    }
    if case .constant(let value, _) = expression, source.id == .unknown {
      return try literal(value, as: target, isExplicit: context == .explicit)
    }
    if case .parameter(let number, _) = expression, source.id == .unknown {
      return parameter(number, as: target, isExplicit: context == .explicit)
    }
    if target.id == .any { return expression }
    if target.id.isPolymorphic {
      let types = PolymorphicTypes.resolve([target.id], [source.id], catalog: session.typeCatalog)
      return types == nil ? nil : expression
    }
    if source.id == target.id {
      guard target.modifier != SQLType.noModifier else { return expression }
      return .cast(expression, to: target, isExplicit: context == .explicit)
    }
    if case .row(let parts, _, _) = expression, let info = typeInfo(target),
      case .composite(let fields) = info.kind
    {
      return try row(parts, as: fields, target, in: context)
    }
    if target.id == .record, session.typeCatalog.isRow(source.id) { return expression }
    let path = CastRegistry.path(
      from: source.id, to: target.id, in: context, catalog: session.typeCatalog)
    guard path != nil || source.id == .unknown else { return nil }
    if case .routine(let id)? = path, let call = try castCall(expression, id) {
      return try coerced(call, to: target, in: context)
    }
    return BoundExpression.cast(expression, to: target, isExplicit: context == .explicit)
      .foldingCast(session)
  }

  /// Converts a quoted literal to a constant of the target type.
  private func literal(_ value: SQLValue, as target: SQLType, isExplicit: Bool)
    throws(EngineError) -> BoundExpression
  {
    guard case .text(let text) = value else { return .constant(.null, target) }
    if target.id == .unknown || target.id == .any { return .constant(value, target) }
    // Parse without the type modifier, which is applied afterward and may truncate or reject.
    let plain = SQLType(target.id, modifier: target.id == .interval ? target.modifier : -1)
    let name = NameTable.namesObjects(plain.id) ? String(decoding: text, as: UTF8.self) : nil
    if let name, let id = binder.lookup.storedNames?.object(literal: name, plain.id) {
      return .constant(session.oids.value(of: id), plain)
    }
    // Use a copy, because domain checks need the session's evaluation context during parsing.
    var evaluation = session.evaluation
    if let input = binder.inputs.literalInput {
      (evaluation.settings, evaluation.transactionTime) = input
    }
    if !plain.isText, text.count < 200, Self.namesRelativeTime(text) {
      binder.inputs.literalTime = evaluation.transactionTime
    }
    let parsed: SQLValue
    do throws(EngineError) { parsed = try TextForm.parse(text, as: plain, &evaluation) } catch {
      throw binder.positioned(
        error,
        at: binder.inputs.stringLiterals.last { $0.text.utf8.elementsEqual(text) }?.span ?? .none)
    }
    if let name, binder.lookup.storedNames == nil, case .int = parsed {
      binder.lookup.resolvedNames.record(
        session.oids.id(of: parsed.objectID), literal: name, plain.id)
    }
    let constant = BoundExpression.constant(parsed, session.collations.defaulted(plain))
    guard plain != target else { return constant }
    return .constant(
      try CastRegistry.cast(
        parsed, from: plain, to: target, isExplicit: isExplicit, &evaluation), target)
  }

  private static func namesRelativeTime(_ text: [UInt8]) -> Bool {
    text.split { !ASCII.isLetter($0) }.contains { word in
      ["now", "today", "tomorrow", "yesterday"].contains(
        String(decoding: word, as: UTF8.self).lowercased())
    }
  }

  /// Infers a parameter's type from its context.
  private func parameter(_ number: Int, as target: SQLType, isExplicit: Bool) -> BoundExpression {
    if target.id == .unknown || target.id == .any { return .parameter(number, .unknown) }
    // Infer the type without its modifier, which a cast then applies.
    let plain = SQLType(
      target.id, modifier: target.id == .interval ? target.modifier : SQLType.noModifier)
    if let before = binder.inputs.parameterTypes[number - 1], before != plain {
      binder.inputs.literals?.isContradictory = true
    }
    binder.inputs.parameterTypes[number - 1] = plain
    let parameter = BoundExpression.parameter(number, session.collations.defaulted(plain))
    return plain == target ? parameter : .cast(parameter, to: target, isExplicit: isExplicit)
  }

  private func row(
    _ parts: [BoundExpression], as fields: [TypeInfo.Field], _ target: SQLType,
    in context: CoercionContext
  ) throws(EngineError) -> BoundExpression? {
    guard parts.count == fields.count else {
      throw .sql(
        .cannotCoerce, "cannot cast type record to \(typeName(target))",
        detail: parts.count < fields.count
          ? "Input has too few columns." : "Input has too many columns.")
    }
    var values: [BoundExpression] = []
    for (part, field) in zip(parts, fields) {
      guard let value = try coerced(part, to: field.type, in: context) else { return nil }
      values.append(value)
    }
    return .row(values, fields, target)
  }

  /// Coerces an expression implicitly, or throws 42846.
  func require(_ expression: BoundExpression, _ target: SQLType, at span: SyntaxSpan = .none)
    throws(EngineError) -> BoundExpression
  {
    if let result = try coerced(expression, to: target, in: .implicit) { return result }
    throw .sql(
      .cannotCoerce, "cannot cast type \(typeName(expression.type)) to \(typeName(target))",
      at: span)
  }

  /// Coerces an expression for assignment to a column.
  func assigned(
    _ expression: BoundExpression, to column: String, _ target: SQLType, at span: SyntaxSpan
  ) throws(EngineError) -> BoundExpression {
    if let result = try coerced(expression, to: target, in: .assignment) { return result }
    throw EngineError.mismatch(
      "column \"\(column)\" is of type \(typeName(target)) but expression is of type "
        + typeName(expression.type), at: span,
      hint: "You will need to rewrite or cast the expression."
    ).with([.routine: "transformAssignedExpr"])
  }

  /// Resolves an untyped literal to `text`, and leaves other expressions unchanged.
  func resolvingUnknown(_ expression: BoundExpression) throws(EngineError) -> BoundExpression {
    expression.type.id == .unknown ? try require(expression, .text) : expression
  }

  /// Coerces expressions to their common type.
  func unify(_ expressions: [BoundExpression], context: String) throws(EngineError)
    -> ([BoundExpression], SQLType)
  {
    let types = expressions.map(\.type)
    let collation = try commonCollation(types)
    if let first = types.first, first.id != .unknown, types.allSatisfy({ $0 == first }) {
      return (expressions, first.collated(collation))
    }
    let id = try OverloadResolution.commonType(
      types.map(\.id), context: context, catalog: session.typeCatalog)
    // The common type has no modifier, so a literal does not inherit a length or scale.
    let type = SQLType(id == .unknown ? .text : id)
    var result: [BoundExpression] = []
    for expression in expressions {
      guard let value = try coerced(expression, to: type, in: .implicit) else {
        throw .sql(
          .cannotCoerce,
          "\(context) could not convert type \(typeName(expression.type)) to \(typeName(type))")
      }
      result.append(value)
    }
    return (result, derived(type, from: collation))
  }

  func bindCast(_ operand: Expression, _ name: TypeName) throws(EngineError) -> BoundExpression {
    let target = try binder.lookup.type(named: name)
    if case .array(let elements) = operand.kind, let element = typeInfo(target)?.elementID {
      return try binder.bindArray(elements, as: SQLType(element, modifier: target.modifier), target)
    }
    let bound = try binder.bind(operand)
    if let result = try coerced(bound, to: target, in: .explicit) { return result }
    throw .sql(
      .cannotCoerce, "cannot cast type \(typeName(bound.type)) to \(typeName(target))",
      at: operand.span)
  }

  /// Builds a call to the function of a user-defined cast.
  func castCall(_ expression: BoundExpression, _ id: ObjectID) throws(EngineError)
    -> BoundExpression?
  {
    guard let routine = session.catalog.routine(id) else { return nil }
    binder.lookup.recordDependency(id)
    let resolved = try binder.calls.resolve(
      routine.name, [routine.definition], [expression], isVariadic: false, at: .none)
    return .call(resolved.call)
  }
}
