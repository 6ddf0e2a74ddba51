import EngineAPI
import SQLSyntax

/// Binding of aggregates and window functions. A plan node computes each call, and the expression
/// refers to that node's output column.
extension CallBinder {
  func bindAggregate(
    _ call: FunctionCall, _ candidates: [FunctionDefinition], at span: SyntaxSpan
  ) throws(EngineError) -> BoundExpression {
    let name = call.name.name.text
    let wasInAggregate = level.isInAggregate
    level.isInAggregate = true
    defer { level.isInAggregate = wasInAggregate }
    let arguments = try disallowingSetCalls(
      "aggregate function calls cannot contain set-returning function calls", at: span
    ) { () throws(EngineError) in try binder.bindAll(call.arguments.map(\.value)) }
    var terms = try sortTerms(of: call)
    let sorted = call.isWithinGroup ? terms.map(\.expression) : []
    if ["min", "max"].contains(name), arguments.first?.type.collation?.isConflict == true {
      throw .indeterminateCollation(for: "string comparison")
    }
    let resolved = try resolve(call, candidates, arguments + sorted)
    guard case .aggregate(let definition) = resolved.definition.implementation else {
      return try plainCall(resolved, for: call, at: span)
    }
    try checkKind(call, definition, at: span)
    let filter = try call.filter.map { (condition) throws(EngineError) in
      try binder.bindCondition(condition, of: "FILTER")
    }
    var bound = resolved.call.arguments
    var direct: [BoundExpression] = []
    if call.isWithinGroup {
      direct = Array(bound.prefix(arguments.count))
      bound = Array(bound.dropFirst(arguments.count))
      if case .hypothetical = definition.kind {
        // An untyped literal takes the type of the sort column that it is compared with.
        direct = arguments
        try unify(&direct, &bound, name, at: call.name.span)
      }
      for (index, value) in bound.enumerated() where index < terms.count {
        terms[index].expression = value
      }
    }
    if call.isDistinct, !call.isWithinGroup {
      // If an argument was coerced, sort by the coerced value.
      for index in terms.indices {
        let argumentIndex = arguments.firstIndex { $0.matches(terms[index].expression) }
        if let argumentIndex, argumentIndex < bound.count {
          terms[index].expression = bound[argumentIndex]
        }
      }
    }
    let aggregate = AggregateCall(
      id: newColumn(), name: name, definition: definition, types: resolved.call.types,
      arguments: bound, directArguments: direct, isDistinct: call.isDistinct, orderBy: terms,
      filter: filter)
    try checkDistinct(call, bound, terms, at: span)
    return try register(aggregate, isNested: wasInAggregate, at: span)
  }

  /// Adds an aggregate to the query level that it belongs to, unless that has an equal one.
  private func register(_ aggregate: AggregateCall, isNested: Bool, at span: SyntaxSpan)
    throws(EngineError) -> BoundExpression
  {
    let owner = try aggregateLevel(of: aggregate, at: span)
    guard !(owner === level ? isNested : owner.isInAggregate) else {
      throw .sql(.groupingError, "aggregate function calls cannot be nested", at: span)
    }
    if let same = owner.aggregates.first(where: { $0.isSame(as: aggregate) }) {
      return .column(same.id, same.types.result)
    }
    owner.aggregates.append(aggregate)
    return .column(aggregate.id, aggregate.types.result)
  }

  /// Resolves a call to one of the aggregate's overloads.
  private func resolve(
    _ call: FunctionCall, _ candidates: [FunctionDefinition], _ arguments: [BoundExpression]
  ) throws(EngineError) -> ResolvedCall {
    try resolve(
      call.name.name.text, candidates, arguments, isVariadic: call.isVariadic, at: call.name.span)
  }

  private func sortTerms(of call: FunctionCall) throws(EngineError) -> [SortTerm] {
    var terms: [SortTerm] = []
    for key in call.orderBy {
      // Leave a literal untyped, because WITHIN GROUP keys are also arguments.
      terms.append(
        call.isWithinGroup
          ? try sortTerm(binder.bind(key.expression), key) : try bindSortKey(key))
    }
    return terms
  }

  /// Binds a call that resolved to a plain function, although an aggregate has the same name.
  private func plainCall(_ resolved: ResolvedCall, for call: FunctionCall, at span: SyntaxSpan)
    throws(EngineError) -> BoundExpression
  {
    let name = call.name.name.text
    if call.isStar || call.isDistinct || call.filter != nil {
      throw .sql(.wrongObjectType, "\(name) is not an aggregate function", at: span)
    }
    if resolved.isWindow {
      throw .sql(.wrongObjectType, "window function \(name) requires an OVER clause", at: span)
    }
    return try hoistSetCall(.call(resolved.call), at: span)
  }

  private func checkDistinct(
    _ call: FunctionCall, _ arguments: [BoundExpression], _ terms: [SortTerm], at span: SyntaxSpan
  ) throws(EngineError) {
    guard call.isDistinct, !call.isWithinGroup else { return }
    for term in terms where !arguments.contains(where: { $0.matches(term.expression) }) {
      throw .sql(
        .invalidColumnReference,
        "in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list",
        at: span)
    }
  }

  /// Coerces a hypothetical row's values and the matching sort columns to common types.
  private func unify(
    _ direct: inout [BoundExpression], _ sorted: inout [BoundExpression], _ name: String,
    at span: SyntaxSpan
  ) throws(EngineError) {
    guard direct.count == sorted.count else {
      let types = (direct + sorted).map { typeName($0.type) }.joined(separator: ", ")
      throw .sql(
        .undefinedFunction, "function \(name)(\(types)) does not exist", at: span,
        hint: "To use the hypothetical-set aggregate \(name), the number of hypothetical direct "
          + "arguments (here \(direct.count)) must match the number of ordering columns (here "
          + "\(sorted.count)).")
    }
    for index in direct.indices {
      let type = try binder.queries.commonType(
        sorted[index].type, direct[index].type, "WITHIN GROUP", at: span)
      direct[index] = try binder.coercion.require(direct[index], type)
      sorted[index] = try binder.coercion.require(sorted[index], type)
    }
  }

  /// The query level that computes an aggregate: the innermost one whose columns it references, or
  /// the current one if it references none. That level's clause must allow aggregates.
  ///
  /// **Source:** PostgreSQL 15, check_agglevels_and_constraints.
  private func aggregateLevel(of aggregate: AggregateCall, at span: SyntaxSpan)
    throws(EngineError) -> QueryLevel
  {
    let sorted = aggregate.orderBy.map(\.expression)
    let named = Set(
      (aggregate.arguments + sorted + (aggregate.filter.map { [$0] } ?? [])).flatMap(\.columns))
    let owner = level(referencing: named)
    var below: Set<ColumnID> = []
    var inner = level
    while inner !== owner, let parent = inner.parent {
      below.formUnion(inner.sourceColumns)
      inner = parent
    }
    if owner.aggregates.contains(where: { named.contains($0.id) }) {
      throw .sql(.groupingError, "aggregate function calls cannot be nested", at: span)
    }
    if owner !== level,
      aggregate.directArguments.contains(where: { !$0.columns.isDisjoint(with: below) })
    {
      throw .sql(
        .groupingError,
        "outer-level aggregate cannot contain a lower-level variable in its direct arguments",
        at: span)
    }
    guard owner.isInWindow || owner.clause.allowsAggregates else {
      throw .sql(
        .groupingError, "aggregate functions are not allowed in \(owner.clause.name)", at: span)
    }
    return owner
  }

  /// The innermost query level that owns one of `columns`, or the current level if none does.
  private func level(referencing columns: Set<ColumnID>) -> QueryLevel {
    var next: QueryLevel? = level
    while let candidate = next {
      let levelColumns = candidate.sourceColumns.union(candidate.aggregates.map(\.id))
      if !columns.isDisjoint(with: levelColumns) { return candidate }
      next = candidate.parent
    }
    return level
  }

  private func checkKind(
    _ call: FunctionCall, _ definition: AggregateDefinition, at span: SyntaxSpan
  ) throws(EngineError) {
    let name = call.name.name.text
    if case .normal = definition.kind {
      guard call.isWithinGroup else {
        guard call.arguments.isEmpty, !call.isStar else { return }
        throw .sql(
          .wrongObjectType, "\(name)(*) must be used to call a parameterless aggregate function",
          at: span)
      }
      throw .sql(
        .wrongObjectType, "\(name) is not an ordered-set aggregate, so it cannot have WITHIN GROUP",
        at: span)
    }
    guard call.isWithinGroup else {
      throw .sql(
        .wrongObjectType, "WITHIN GROUP is required for ordered-set aggregate \(name)", at: span)
    }
    if call.isDistinct {
      throw .sql(.wrongObjectType, "cannot use DISTINCT with WITHIN GROUP", at: span)
    }
  }

  private func checkWindowCall(_ call: FunctionCall, at span: SyntaxSpan) throws(EngineError) {
    guard level.clause.allowsWindows else {
      throw .sql(
        .windowingError, "window functions are not allowed in \(level.clause.name)", at: span)
    }
    guard !level.isInWindow else {
      throw .sql(.windowingError, "window function calls cannot be nested", at: span)
    }
    guard !level.isInAggregate else {
      throw .sql(
        .groupingError, "aggregate function calls cannot contain window function calls", at: span)
    }
    if call.isDistinct {
      throw .sql(.featureNotSupported, "DISTINCT is not implemented for window functions", at: span)
    }
    if !call.orderBy.isEmpty {
      throw .sql(
        .featureNotSupported, "aggregate ORDER BY is not implemented for window functions", at: span
      )
    }
  }

  func bindWindow(
    _ call: FunctionCall, _ over: FunctionCall.Window, _ candidates: [FunctionDefinition],
    at span: SyntaxSpan
  ) throws(EngineError) -> BoundExpression {
    try checkWindowCall(call, at: span)
    level.isInWindow = true
    defer { level.isInWindow = false }
    let arguments = try binder.bindAll(call.arguments.map(\.value))
    let resolved = try resolve(call, candidates, arguments)
    let function: WindowCall.Function
    switch resolved.definition.implementation {
    case .window(let native): function = .native(native)
    case .aggregate(let definition):
      if case .normal = definition.kind {
        function = .aggregate(definition)
      } else {
        throw .sql(
          .featureNotSupported,
          "OVER is not supported for ordered-set aggregate \(call.name.name.text)",
          at: span)
      }
    default:
      throw .sql(
        .wrongObjectType,
        "OVER specified, but \(call.name.name.text) is not a window function nor an aggregate "
          + "function", at: span)
    }
    if call.filter != nil, case .native = function {
      throw .sql(
        .featureNotSupported, "FILTER is not implemented for non-aggregate window functions",
        at: span)
    }
    let filter = try call.filter.map { (condition) throws(EngineError) in
      try binder.bindCondition(condition, of: "FILTER")
    }
    let window = try bindWindowDefinition(over, at: span)
    let bound = WindowCall(
      id: newColumn(), name: call.name.name.text, function: function,
      types: resolved.call.types, arguments: resolved.call.arguments, filter: filter,
      partitionBy: window.partitionBy, orderBy: window.orderBy, frame: window.frame)
    for (other, syntax) in zip(level.windows, level.windowSyntax)
    where syntax == call
      && other.expressions.elementsEqual(
        bound.expressions, by: { $0.matches($1) && !$0.isVolatile })
    {
      return .column(other.id, other.types.result)
    }
    level.windows.append(bound)
    level.windowSyntax.append(call)
    return .column(bound.id, bound.types.result)
  }

  func bindSortKey(_ key: SortKey) throws(EngineError) -> SortTerm {
    try sortTerm(try binder.coercion.resolvingUnknown(try binder.bind(key.expression)), key)
  }

  func sortTerm(_ expression: BoundExpression, _ key: SortKey) throws(EngineError) -> SortTerm {
    try binder.coercion.requireCollation(of: expression.type, at: key.expression.span)
    var isDescending = key.direction == .descending
    if case .using(let name) = key.direction {
      guard ["<", ">", "<=", ">="].contains(name.symbol) else {
        throw .sql(
          .wrongObjectType, "operator \(name.symbol) is not a valid ordering operator",
          at: name.span,
          hint: "Ordering operators must be \"<\" or \">\" members of btree operator families.")
      }
      isDescending = name.symbol == ">" || name.symbol == ">="
    }
    if [.json, .xid].contains(expression.type.id) {
      throw .sql(
        .undefinedFunction,
        "could not identify an ordering operator for type \(typeName(expression.type))",
        at: key.expression.span,
        hint: "Use an explicit ordering operator or modify the query.")
    }
    return SortTerm(
      expression: expression,
      isDescending: isDescending,
      nullsFirst: key.nulls == .unspecified ? isDescending : key.nulls == .first)
  }

  func bindGrouping(_ parts: [Expression], at span: SyntaxSpan) throws(EngineError)
    -> BoundExpression
  {
    guard parts.count < 32 else {
      throw .sql(.tooManyArguments, "GROUPING must have fewer than 32 arguments", at: span)
    }
    let arguments = try binder.bindAll(parts)
    let owner = level(referencing: Set(arguments.flatMap(\.columns)))
    guard owner.clause.allowsAggregates else {
      throw .sql(
        .groupingError, "grouping operations are not allowed in \(owner.clause.name)", at: span)
    }
    for other in owner.groupings
    where other.arguments.elementsEqual(arguments, by: { $0.matches($1) }) {
      return .column(other.id, .int4)
    }
    let id = newColumn()
    owner.groupings.append((id, arguments))
    return .column(id, .int4)
  }
}

extension AggregateCall {
  /// Whether another call computes the same value, so that both can share one result.
  func isSame(as other: AggregateCall) -> Bool {
    guard name == other.name, definition.routine == other.definition.routine,
      isDistinct == other.isDistinct,
      types.arguments == other.types.arguments, orderBy.count == other.orderBy.count,
      (filter == nil) == (other.filter == nil)
    else { return false }
    let mine = expressions
    let theirs = other.expressions
    return mine.count == theirs.count
      && zip(mine, theirs).allSatisfy { $0.matches($1) && !$0.isVolatile }
      && zip(orderBy, other.orderBy).allSatisfy {
        $0.isDescending == $1.isDescending && $0.nullsFirst == $1.nullsFirst
      }
  }
}
