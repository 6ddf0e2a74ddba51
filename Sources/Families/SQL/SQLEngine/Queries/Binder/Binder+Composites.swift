import EngineAPI
import SQLSyntax

/// Binding of row and array constructors, field selections and subscripts.
extension Binder {
  func bindRow(_ parts: [Expression]) throws(EngineError) -> BoundExpression {
    try session.typeCatalog.refuse(CountLimit.rowEntries.error(for: parts.count))
    var values: [BoundExpression] = []
    var fields: [TypeInfo.Field] = []
    for part in parts {
      if let columns = try expanded(part) {
        values += columns.map(\.expression)
        for column in columns {
          fields.append(
            TypeInfo.Field(name: "f\(fields.count + 1)", type: column.expression.type))
        }
        continue
      }
      let value = try bind(part)
      values.append(value)
      fields.append(TypeInfo.Field(name: "f\(values.count)", type: value.type))
    }
    return .row(values, fields, .record)
  }

  /// The columns that `*`, `t.*` or `(x).*` expands to; nil for any other expression.
  func expanded(_ expression: Expression) throws(EngineError) -> [SourceColumn]? {
    switch expression.kind {
    case .star(let qualifier): return try expandStar(qualifier, at: expression.span)
    case .fields(let base):
      let value = try bind(base)
      guard let fields = fields(of: value) else {
        throw .mismatch(
          "type \(typeName(value.type)) is not composite", at: expression.span)
      }
      return fields.enumerated().map { index, field in
        SourceColumn(name: field.name, expression: part(index, of: value, field))
      }
    default: return nil
    }
  }

  private func part(_ index: Int, of value: BoundExpression, _ field: TypeInfo.Field)
    -> BoundExpression
  {
    if case .row(let parts, _, _) = value, index < parts.count { return parts[index] }
    return .field(value, index, field.type)
  }

  /// The values of a row's fields; the value itself if it is not a row.
  func fieldValues(of value: BoundExpression) -> [BoundExpression] {
    fields(of: value)?.enumerated().map { part($0, of: value, $1) } ?? [value]
  }

  /// `row.f` where `f` is not a field: a call of the function `f(row)`, if there is one.
  func attributeCall(_ name: Identifier, on row: BoundExpression) throws(EngineError)
    -> BoundExpression?
  {
    let candidates = try calls.functions(named: QualifiedName(name)).filter { !$0.isAggregate }
    guard let resolved = try? calls.resolve(name.text, candidates, [row], at: name.span),
      !resolved.isWindow
    else { return nil }
    return try calls.hoistSetCall(.call(resolved.call), at: name.span)
  }

  /// The fields of a composite value; nil if it is not composite or its fields are unknown.
  func fields(of value: BoundExpression) -> [TypeInfo.Field]? {
    if case .row(_, let fields, _) = value { return fields }
    if case .call(let call) = value, !call.outputs.isEmpty { return fields(of: call) }
    if case .parameter(let number, _) = value,
      let fields = variables?.fields(ofParameter: number)
    {
      return fields
    }
    if case .column(let id, _) = value, let set = level.sets.first(where: { $0.id == id }),
      case .call(let call) = set.expression, !call.outputs.isEmpty
    {
      return fields(of: call)
    }
    if case .column(let id, .record) = value, let fields = planColumns.recordFields[id] {
      return fields
    }
    return fields(ofType: value.type)
  }

  /// The output parameters of a call, or the fields of its only one if that is composite.
  private func fields(of call: BoundCall) -> [TypeInfo.Field] {
    fields(ofType: call.types.result) ?? call.outputs
  }

  /// The fields of a composite type, or of a domain over one.
  func fields(ofType type: SQLType) -> [TypeInfo.Field]? {
    switch typeInfo(type)?.kind {
    case .composite(let fields): fields
    case .domain(let base): fields(ofType: base)
    default: nil
    }
  }

  func bindField(_ base: Expression, _ name: Identifier) throws(EngineError) -> BoundExpression {
    let value = try bind(base)
    guard let fields = fields(of: value) else {
      if value.type.id == .record {
        throw .sql(
          .undefinedColumn,
          "could not identify column \"\(name.text)\" in record data type", at: name.span)
      }
      throw .mismatch(
        "column notation .\(name.text) applied to type \(typeName(value.type)), "
          + "which is not a composite type", at: name.span)
    }
    guard let index = fields.firstIndex(where: { $0.name == name.text }) else {
      if let call = try attributeCall(name, on: value) { return call }
      throw .sql(
        .undefinedColumn, "column \"\(name.text)\" not found in data type \(typeName(value.type))",
        at: name.span)
    }
    return part(index, of: value, fields[index])
  }

  func bindArray(_ parts: [Expression]) throws(EngineError) -> BoundExpression {
    guard !parts.isEmpty else {
      throw .sql(
        .indeterminateDatatype, "cannot determine type of empty array",
        hint: "Explicitly cast to the desired type, for example ARRAY[]::integer[].")
    }
    let (values, element) = try coercion.unify(try bindAll(parts), context: "ARRAY")
    let info = typeInfo(element)
    if info?.isArray == true { return .array(values, SQLType(element.id), isNested: true) }
    guard let id = info?.arrayID, id != .none else {
      throw .sql(.undefinedObject, "could not find array type for data type \(typeName(element))")
    }
    return .array(values, SQLType(id), isNested: false)
  }

  /// Binds `ARRAY[…]::t[]` by casting each element instead of the array.
  func bindArray(_ parts: [Expression], as element: SQLType, _ target: SQLType)
    throws(EngineError) -> BoundExpression
  {
    var values: [BoundExpression] = []
    var isNested = false
    for part in parts {
      if case .array(let inner) = part.kind {
        isNested = true
        values.append(try bindArray(inner, as: element, target))
        continue
      }
      let value = try bind(part)
      if typeInfo(value.type)?.isArray == true {
        isNested = true
        guard let cast = try coercion.coerced(value, to: target, in: .explicit) else {
          throw .sql(
            .cannotCoerce, "cannot cast type \(typeName(value.type)) to \(typeName(target))")
        }
        values.append(cast)
        continue
      }
      guard let cast = try coercion.coerced(value, to: element, in: .explicit) else {
        throw .sql(
          .cannotCoerce, "cannot cast type \(typeName(value.type)) to \(typeName(element))",
          at: part.span)
      }
      values.append(cast)
    }
    return .array(values, target, isNested: isNested)
  }

  func bindSubscripts(_ base: Expression, _ parts: [Expression.Subscript])
    throws(EngineError) -> BoundExpression
  {
    var value = try bind(base)
    if case let inner = session.typeCatalog.baseType(of: value.type), inner.id != value.type.id {
      value = .cast(value, to: inner, isExplicit: true)
    }
    if value.type.id == .jsonb { return try bindMembers(value, parts) }
    if value.type.id == .name, parts.count == 1, case .element(let index) = parts[0] {
      return try character(of: value, at: try subscriptIndex(index), base.span)
    }
    let coordinate = GeometricText.elementType(of: value.type.id)
    if coordinate != nil, parts.contains(where: \.isSlice) {
      throw .sql(.featureNotSupported, "slices of fixed-length arrays not implemented")
    }
    guard let element = coordinate ?? typeInfo(value.type)?.elementID else {
      throw .mismatch(
        "cannot subscript type \(typeName(value.type)) because it does not support subscripting",
        at: base.span)
    }
    try SQLArray.checkDimensionCount(parts.count)
    var isSlice = false
    var bound: [BoundExpression.Subscript] = []
    for part in parts {
      switch part {
      case .element(let index):
        bound.append(.element(try subscriptIndex(index)))
      case .slice(let low, let high):
        isSlice = true
        bound.append(.slice(try low.map(subscriptIndex), try high.map(subscriptIndex)))
      }
    }
    return .subscripts(value, bound, isSlice ? value.type : SQLType(element))
  }

  /// Subscripts a `name` as a zero-based `"char"` array, as catalog queries do to test its first
  /// letter.
  private func character(of name: BoundExpression, at index: BoundExpression, _ span: SyntaxSpan)
    throws(EngineError) -> BoundExpression
  {
    let position = try calls.resolveOperator("+", index, .constant(.int(1), .int4), at: span)
    let text = try calls.resolveCall(
      "substr", [try coercion.require(name, .text), position, .constant(.int(1), .int4)], at: span)
    return .cast(text, to: SQLType(.internalChar), isExplicit: true)
  }

  func subscriptIndex(_ expression: Expression) throws(EngineError) -> BoundExpression {
    let bound = try bind(expression)
    guard let index = try coercion.coerced(bound, to: .int4, in: .assignment) else {
      throw .mismatch("array subscript must have type integer", at: expression.span)
    }
    return index
  }

  private func bindMembers(_ base: BoundExpression, _ parts: [Expression.Subscript])
    throws(EngineError) -> BoundExpression
  {
    var value = base
    for part in parts {
      guard case .element(let index) = part else {
        throw .mismatch("jsonb subscript does not support slices")
      }
      // Only a key that is not a number is certain to name an object's member.
      if case .literal(.string(let name)) = index.kind, name.utf8.contains(where: ASCII.isLetter) {
        value = try calls.resolveOperator(
          "->", value, .constant(.text(name), .text), at: index.span)
        continue
      }
      let bound = try bind(index)
      let key =
        bound.type.id == .unknown || typeInfo(bound.type)?.category == .string
        ? try coercion.require(bound, .text) : try coercion.require(bound, .int4)
      let step = try coercion.coerced(key, to: .text, in: .explicit) ?? key
      let path = BoundExpression.array([step], SQLType(.textArray), isNested: false)
      value = try calls.resolveOperator("#>", value, path, at: index.span)
    }
    return value
  }
}

extension Expression {
  /// `ROW(…)` or `(a, b)`, also with a cast. Such rows are compared field by field.
  var isRowConstructor: Bool {
    switch kind {
    case .row: true
    case .cast(let operand, _): operand.isRowConstructor
    default: false
    }
  }
}
