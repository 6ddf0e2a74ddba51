import EngineAPI
import SQLSyntax

/// Binding of SET clauses, including assignments to fields and array elements.
extension WriteBinder {
  typealias BoundAssignment = (attribute: Int, value: BoundExpression)

  /// - Parameter shared: receives the values that must be computed before the assignments.
  func bindAssignments(
    _ assignments: [Assignment], _ target: WriteTarget, shared: inout [LogicalPlan.Computed]
  )
    throws(EngineError) -> [BoundAssignment]
  {
    var result: [BoundAssignment] = []
    var whole: Set<Int> = []
    func add(
      _ destination: AssignmentTarget, _ index: Int, _ value: BoundExpression, at span: SyntaxSpan
    )
      throws(EngineError)
    {
      let column = target.relation.columns[index]
      let known = result.firstIndex { $0.attribute == index }
      if known != nil, destination.path.isEmpty || whole.contains(index) {
        throw .sql(
          .syntaxError, "multiple assignments to same column \"\(column.name)\"",
          at: destination.span)
      }
      guard !destination.path.isEmpty else {
        whole.insert(index)
        result.append((index, value))
        return
      }
      let base: BoundExpression
      if let known { base = result[known].value } else { base = try currentValue(index, target) }
      let part = try partType(column.type, destination.path, destination.column)
      let changed = try replacing(
        destination.path, of: base, column.type,
        with: try binder.coercion.assigned(value, to: column.name, part, at: span))
      if let known { result[known].value = changed } else { result.append((index, changed)) }
    }
    for assignment in assignments {
      switch assignment {
      case .single(let destination, let value):
        let (index, bound) = try bindAssignment(destination, value, target)
        try add(destination, index, bound, at: value.span)
      case .multiple(let destinations, let source):
        for (destination, bound) in try bindMultiple(destinations, source, target, &shared) {
          let index = try attribute(destination.column, target, .update)
          try add(destination, index, bound, at: source.span)
        }
      }
    }
    return result
  }

  private func bindAssignment(
    _ destination: AssignmentTarget, _ value: Expression, _ target: WriteTarget
  ) throws(EngineError) -> (Int, BoundExpression) {
    let index = try attribute(destination.column, target, .update)
    let column = target.relation.columns[index]
    if case .defaultValue = value.kind {
      guard destination.path.isEmpty else {
        throw .sql(.featureNotSupported, "cannot set an array element to DEFAULT", at: value.span)
      }
      return (index, try defaultValue(of: index, target))
    }
    try rejectGeneratedColumn(column, at: destination.span)
    let bound = try inClause(.update) { () throws(EngineError) in try binder.bind(value) }
    guard destination.path.isEmpty else { return (index, bound) }
    return (
      index, try binder.coercion.assigned(bound, to: column.name, column.type, at: value.span)
    )
  }

  private func rejectGeneratedColumn(_ column: RelationColumn, at span: SyntaxSpan)
    throws(EngineError)
  {
    let reason: String
    if column.isGenerated {
      reason = "is a generated column."
    } else if column.identity == .always {
      reason = "is an identity column defined as GENERATED ALWAYS."
    } else {
      return
    }
    throw .sql(
      .generatedAlways, "column \"\(column.name)\" can only be updated to DEFAULT", at: span,
      detail: "Column \"\(column.name)\" \(reason)")
  }

  /// Binds a multiple-column assignment, `(a, b) = …`.
  private func bindMultiple(
    _ destinations: [AssignmentTarget], _ source: Expression, _ target: WriteTarget,
    _ shared: inout [LogicalPlan.Computed]
  ) throws(EngineError) -> [(AssignmentTarget, BoundExpression)] {
    func mismatch() -> EngineError {
      .syntax("number of columns does not match number of values", at: source.span)
    }
    var result: [(AssignmentTarget, BoundExpression)] = []
    switch source.kind {
    case .row(let values, _) where values.contains(where: \.isExpandable):
      guard case .row(let values, _, _) = try binder.bind(source),
        values.count == destinations.count
      else { throw mismatch() }
      for (destination, value) in zip(destinations, values) {
        let index = try attribute(destination.column, target, .update)
        let column = target.relation.columns[index]
        try rejectGeneratedColumn(column, at: destination.span)
        result.append(
          (
            destination,
            try binder.coercion.assigned(value, to: column.name, column.type, at: source.span)
          ))
      }
    case .row(let values, _):
      guard values.count == destinations.count else { throw mismatch() }
      for (destination, value) in zip(destinations, values) {
        result.append((destination, try bindAssignment(destination, value, target).1))
      }
    case .subquery(let query):
      let bound = try binder.queries.bindQuery(query, parent: level)
      guard bound.columns.count == destinations.count else { throw mismatch() }
      for (destination, value) in zip(destinations, columnValues(of: bound, &shared)) {
        let index = try attribute(destination.column, target, .update)
        let relation = target.relation.columns[index]
        try rejectGeneratedColumn(relation, at: destination.span)
        result.append(
          (
            destination,
            destination.path.isEmpty
              ? try binder.coercion.assigned(
                value, to: relation.name, relation.type, at: source.span) : value
          ))
      }
    default:
      throw .sql(
        .featureNotSupported,
        "source for a multiple-column UPDATE item must be a sub-SELECT or ROW() expression",
        at: source.span)
    }
    return result
  }

  /// The columns of a subquery's only row. A volatile subquery must supply them all in one run.
  private func columnValues(of query: BoundQuery, _ shared: inout [LogicalPlan.Computed])
    -> [BoundExpression]
  {
    func scalar(_ plan: LogicalPlan, _ id: ColumnID, _ type: SQLType) -> BoundExpression {
      binder.value(of: BoundSubquery(kind: .scalar, plan: PlanBox(plan), columns: [id], type: type))
    }
    guard query.plan.isVolatile else {
      return query.columns.map { scalar(query.plan, $0.id, $0.type) }
    }
    let fields = query.columns.map { TypeInfo.Field(name: $0.name, type: $0.type) }
    let row = BoundExpression.row(query.columns.map { .column($0.id, $0.type) }, fields, .record)
    let item = LogicalPlan.Computed(id: newColumn(), expression: row)
    let id = newColumn()
    shared.append(.init(id: id, expression: scalar(.project(query.plan, [item]), item.id, .record)))
    return fields.indices.map { .field(.column(id, .record), $0, fields[$0].type) }
  }

  /// The current value of a column of the target table.
  private func currentValue(_ index: Int, _ target: WriteTarget) throws(EngineError)
    -> BoundExpression
  {
    guard let table = level.source.tables.first,
      let position = target.attributes.firstIndex(of: index)
    else { throw .internalError("an assignment without a table") }
    let live = target.columns.indices.filter { !target.columns[$0].isDropped }
    guard let column = live.firstIndex(of: position), column < table.columns.count else {
      throw .internalError("an assignment without a column")
    }
    return table.columns[column].expression
  }

  // MARK: - Field and subscript assignment

  /// The type of the field or element that `path` selects.
  func partType(_ type: SQLType, _ path: [AssignmentTarget.Step], _ column: Identifier)
    throws(EngineError) -> SQLType
  {
    guard let step = path.first else { return type }
    let base = baseType(type)
    let rest = Array(path.dropFirst())
    switch step {
    case .field(let name):
      let (_, fields) = try field(name, of: base, column)
      let type = fields.first { $0.name == name.text }?.type ?? .unknown
      return try partType(type, rest, column)
    case .subscripted:
      if base.id == .jsonb { return base }
      guard let element = typeInfo(base)?.elementID else {
        throw .mismatch(
          "cannot subscript type \(typeName(type)) because it does not support subscripting",
          at: column.span)
      }
      let run = subscriptRun(path)
      let after = Array(path.dropFirst(run.count))
      if run.contains(where: \.isSlice) { return base }
      return try partType(SQLType(element, modifier: base.modifier), after, column)
    }
  }

  private func baseType(_ type: SQLType) -> SQLType {
    if case .domain(let base)? = typeInfo(type)?.kind { return baseType(base) }
    return type
  }

  private func field(_ name: Identifier, of type: SQLType, _ column: Identifier)
    throws(EngineError) -> (Int, [TypeInfo.Field])
  {
    guard case .composite(let fields)? = typeInfo(type)?.kind else {
      throw .mismatch(
        "cannot assign to field \"\(name.text)\" of column \"\(column.text)\" because its type "
          + "\(typeName(type)) is not a composite type", at: name.span)
    }
    guard let index = fields.firstIndex(where: { $0.name == name.text }) else {
      throw .sql(
        .undefinedColumn,
        "cannot assign to field \"\(name.text)\" of column \"\(column.text)\" because there is no "
          + "such column in data type \(typeName(type))", at: name.span)
    }
    return (index, fields)
  }

  private func subscriptRun(_ path: [AssignmentTarget.Step]) -> [Expression.Subscript] {
    var run: [Expression.Subscript] = []
    for step in path {
      guard case .subscripted(let part) = step else { break }
      run.append(part)
    }
    return run
  }

  /// Builds a copy of `base` in which the field or element at `path` is replaced.
  func replacing(
    _ path: [AssignmentTarget.Step], of base: BoundExpression, _ type: SQLType,
    with value: BoundExpression
  ) throws(EngineError) -> BoundExpression {
    guard let step = path.first else { return value }
    let inner = baseType(type)
    if inner != type {
      // Check domain constraints only once, after all partial assignments have been applied.
      let plain: BoundExpression =
        if case .domain(let unchecked, _) = base { unchecked } else {
          .cast(base, to: inner, isExplicit: false)
        }
      return .domain(try replacing(path, of: plain, inner, with: value), type)
    }
    switch step {
    case .field(let name):
      let (index, fields) = try field(name, of: type, name)
      var parts: [BoundExpression] = []
      for (fieldIndex, field) in fields.enumerated() {
        let old = BoundExpression.field(base, fieldIndex, field.type)
        parts.append(
          fieldIndex == index
            ? try replacing(Array(path.dropFirst()), of: old, field.type, with: value) : old)
      }
      return .row(parts, fields, type)
    case .subscripted:
      let run = subscriptRun(path)
      let rest = Array(path.dropFirst(run.count))
      return try storing(run, rest, of: base, type, with: value)
    }
  }

  private func storing(
    _ run: [Expression.Subscript], _ rest: [AssignmentTarget.Step], of base: BoundExpression,
    _ type: SQLType, with value: BoundExpression
  ) throws(EngineError) -> BoundExpression {
    if type.id == .jsonb { return try storingMember(run, of: base, with: value) }
    guard let element = typeInfo(type)?.elementID else { return value }
    try SQLArray.checkDimensionCount(run.count)
    var arguments: [BoundExpression] = [base]
    let isSlice = run.contains(where: \.isSlice)
    var shapes: [ArrayAssignment.Subscript] = []
    for part in run {
      switch part {
      case .element(let index):
        shapes.append(isSlice ? .slice(hasLow: false, hasHigh: true) : .element)
        arguments.append(try assignedIndex(index))
      case .slice(let low, let high):
        shapes.append(.slice(hasLow: low != nil, hasHigh: high != nil))
        if let low { arguments.append(try assignedIndex(low)) }
        if let high { arguments.append(try assignedIndex(high)) }
      }
    }
    var stored = value
    if !rest.isEmpty {
      let elementType = SQLType(element)
      var indices: [BoundExpression.Subscript] = []
      for index in arguments.dropFirst() { indices.append(.element(index)) }
      stored = try replacing(
        rest, of: .subscripts(base, indices, elementType), elementType, with: value)
    }
    arguments.append(stored)
    let assignment = ArrayAssignment(subscripts: shapes, element: element, isSlice: isSlice)
    return .call(
      BoundCall(
        name: "array_assign",
        body: .scalar { (values, context) throws(EngineError) in
          try assignment.apply(values, context.budget)
        },
        arguments: arguments,
        types: CallTypes(arguments: arguments.map(\.type), result: type), isStrict: false,
        volatility: .immutable))
  }

  private func assignedIndex(_ expression: Expression) throws(EngineError) -> BoundExpression {
    try inClause(.update) { () throws(EngineError) in try binder.subscriptIndex(expression) }
  }

  /// Binds a jsonb subscript assignment, such as `j['a'][0] = …`.
  private func storingMember(
    _ run: [Expression.Subscript], of base: BoundExpression, with value: BoundExpression
  ) throws(EngineError) -> BoundExpression {
    var arguments = [base]
    for part in run {
      guard case .element(let key) = part else {
        throw .sql(.featureNotSupported, "jsonb subscript does not support slices")
      }
      let bound = try inClause(.update) { () throws(EngineError) in try binder.bind(key) }
      let isNumber = [.int2, .int4, .int8].contains(bound.type.id.base)
      guard
        let step = try binder.coercion.coerced(bound, to: isNumber ? .int4 : .text, in: .assignment)
      else {
        throw .mismatch(
          "subscript type \(typeName(bound.type)) is not supported", at: key.span,
          hint: "jsonb subscript must be coercible to either integer or text.")
      }
      arguments.append(step)
    }
    arguments.append(value)
    return .call(
      BoundCall(
        name: "jsonb_assign",
        body: .scalar { (values, _) throws(EngineError) in try JSONAssignment.apply(values) },
        arguments: arguments,
        types: CallTypes(arguments: arguments.map(\.type), result: .jsonb), isStrict: false,
        volatility: .immutable))
  }
}

extension Expression.Subscript {
  var isSlice: Bool { if case .slice = self { true } else { false } }
}

extension Expression {
  /// Whether the expression is `t.*` or `(x).*`, which expands to one value per column.
  var isExpandable: Bool {
    switch kind {
    case .star, .fields: true
    default: false
    }
  }
}
