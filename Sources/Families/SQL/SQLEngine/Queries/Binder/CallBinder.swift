import EngineAPI
import SQLSyntax

/// Binding of function calls.
struct CallBinder: BindingJob {
  let binder: Binder

  func bindCall(_ call: FunctionCall, at span: SyntaxSpan) throws(EngineError)
    -> BoundExpression
  {
    let name = call.name.name.text
    let candidates = try functions(named: call.name, isSystem: call.isSpecialSyntax)
    let isAggregate = candidates.contains(where: \.isAggregate)
    // An aggregate binds its own arguments, and only a column reference is safe to bind twice.
    if isAggregate, call.isPlainUnary, case .column(let reference) = call.arguments[0].value.kind,
      let other = try castOrField(call.name, try binder.bindColumn(reference), candidates)
    {
      return other
    }
    if call.over == nil, isAggregate { return try bindAggregate(call, candidates, at: span) }
    if let over = call.over { return try bindWindow(call, over, candidates, at: span) }
    let isKnown = !candidates.isEmpty
    if isKnown, call.filter != nil {
      throw .sql(
        .wrongObjectType, "FILTER specified, but \(name) is not an aggregate function", at: span)
    }
    if isKnown, call.isStar {
      throw .sql(
        .wrongObjectType, "\(name)(*) specified, but \(name) is not an aggregate function", at: span
      )
    }
    if isKnown, call.isDistinct {
      throw .sql(
        .wrongObjectType, "DISTINCT specified, but \(name) is not an aggregate function", at: span)
    }
    if isKnown, !call.orderBy.isEmpty {
      throw .sql(
        .wrongObjectType, "ORDER BY specified, but \(name) is not an aggregate function", at: span)
    }
    let arguments = try binder.bindAll(call.arguments.map(\.value))
    if let special = try bindSpecial(call, arguments, at: span) { return special }
    if call.isPlainUnary, let other = try castOrField(call.name, arguments[0], candidates) {
      return other
    }
    try session.typeCatalog.refuse(CountLimit.arguments.error(for: arguments.count))
    let resolved = try resolve(
      name, candidates, arguments, names: call.arguments.compactMap(\.name?.text),
      isVariadic: call.isVariadic, at: call.name.span)
    if resolved.isWindow {
      throw .sql(.wrongObjectType, "window function \(name) requires an OVER clause", at: span)
    }
    if case .routine(let id) = resolved.definition.implementation,
      session.catalog.routine(id)?.kind == .procedure
    {
      let types = arguments.map { session.typeCatalog.displayName(of: $0.type) }
      throw .sql(
        .wrongObjectType, "\(name)(\(types.joined(separator: ", "))) is a procedure",
        at: call.name.span,
        hint: "To call a procedure, use CALL.")
    }
    return try hoistSetCall(.call(readingStoredForm(resolved.call)), at: span)
  }

  /// Makes `pg_column_size` and `pg_column_compression` report a column's stored form.
  private func readingStoredForm(_ call: BoundCall) -> BoundCall {
    guard call.name.hasPrefix("pg_column_"), case .column(let id, _)? = call.arguments.first,
      let origin = binder.planColumns.tableColumn(id), origin.attribute >= 0,
      let table = session.catalog.relation(origin.relation), table.kind != .view,
      let body = ColumnSizeFunctions.body(of: call.name, for: origin.attribute, of: table, session)
    else { return call }
    if case .routine = call.body { return call }
    var stored = call
    stored.body = .scalar(body)
    return stored
  }

  /// Binds `pg_typeof` and `pg_collation_for`, which the binder evaluates itself.
  private func bindSpecial(
    _ call: FunctionCall, _ arguments: [BoundExpression], at span: SyntaxSpan
  ) throws(EngineError) -> BoundExpression? {
    if call.name.name.text == "pg_collation_for", arguments.count == 1 {
      return try binder.coercion.collationName(of: arguments[0])
    }
    // An untyped literal is a C string.
    if call.name.name.text == "pg_column_size", arguments.count == 1,
      case .constant(.text(let text), let type) = arguments[0], type.id == .unknown
    {
      return .constant(.int(text.count + 1), .int4)
    }
    guard call.name.name.text == "pg_typeof", arguments.count == 1 else { return nil }
    // A record variable, such as NEW, has the type of the row that it holds.
    if arguments[0].isParameter, arguments[0].type == .record { return nil }
    return .constant(session.oids.value(of: arguments[0].type.id.rawValue), SQLType(.regtype))
  }

  /// `name(x)` as a cast or a field selection; nil if it calls a function.
  private func castOrField(
    _ name: QualifiedName, _ argument: BoundExpression, _ candidates: [FunctionDefinition]
  ) throws(EngineError) -> BoundExpression? {
    let fields = name.schema == nil ? binder.fields(of: argument) : nil
    let type = session.typeCatalog.typeID(named: name.name.text, schema: name.schema?.text)
    switch CallNotation(
      name.name.text, of: argument.type.id, among: candidates, fields: fields, type: type,
      session.typeCatalog)
    {
    case .function: return nil
    case .cast(let type):
      return try binder.coercion.coerced(argument, to: SQLType(type), in: .explicit)
    case .field(let index): return binder.fieldValues(of: argument)[index]
    }
  }

  /// Moves a set-returning call to the query level's list of sets to expand.
  func hoistSetCall(_ expression: BoundExpression, at span: SyntaxSpan) throws(EngineError)
    -> BoundExpression
  {
    guard case .call(let call) = expression, call.returnsSet else { return expression }
    guard level.clause.allowsSets else {
      throw .sql(
        .featureNotSupported, "set-returning functions are not allowed in \(level.clause.name)",
        at: span)
    }
    if level.clause.name == Clause.from.name { return expression }
    level.setCallCount += 1
    // Identical calls advance in lockstep and return the same rows, so reuse the first.
    if let same = level.sets.first(where: { $0.expression.matches(expression) }),
      !expression.isVolatile
    {
      return .column(same.id, call.types.result)
    }
    let id = newColumn()
    level.sets.append(LogicalPlan.Computed(id: id, expression: expression))
    return .column(id, call.types.result)
  }

  /// Runs `work`, and throws if it binds a set-returning call.
  func disallowingSetCalls<T>(
    _ message: String, at span: SyntaxSpan, _ work: () throws(EngineError) -> T
  ) throws(EngineError) -> T {
    let before = level.setCallCount
    let result = try work()
    guard level.setCallCount == before else {
      throw .sql(
        .featureNotSupported, message, at: span,
        hint: "You might be able to move the set-returning function into a LATERAL FROM item.")
    }
    return result
  }

  /// Resolves a built-in function by name, for calls that the parser or the binder generates.
  func resolveCall(_ name: String, _ arguments: [BoundExpression], at span: SyntaxSpan)
    throws(EngineError) -> BoundExpression
  {
    let candidates = session.catalog.system.functions(named: name)
    return .call(try resolve(name, candidates, arguments, at: span).call)
  }

  /// The result of overload resolution for a call.
  struct ResolvedCall {
    var call: BoundCall
    var definition: FunctionDefinition
    var isWindow: Bool { if case .window = definition.implementation { true } else { false } }
  }

  func resolve(
    _ name: String, _ candidates: [FunctionDefinition], _ arguments: [BoundExpression],
    names: [String] = [], isVariadic: Bool = false, at span: SyntaxSpan
  ) throws(EngineError) -> ResolvedCall {
    // JDBC drivers pass OUT parameters as arguments of type void, so drop those.
    let arguments = arguments.filter { value in
      if case .parameter(_, let type) = value { type.id != .void } else { true }
    }
    do throws(EngineError) {
      let found = try OverloadResolution.function(
        name, among: candidates, arguments: arguments.map(\.type.id), names: names,
        isVariadicArray: isVariadic, catalog: session.typeCatalog)
      var coerced: [BoundExpression] = []
      for (index, value) in arguments.enumerated() {
        let type = index < found.argumentTypes.count ? found.argumentTypes[index] : .any
        coerced.append(try argument(value, type))
      }
      let definition = found.definition
      if definition.routineID == nil { try session.database.remote?.require(.function(name)) }
      if binder.lookup.storedNames == nil,
        let routine = definition.routineID.flatMap(session.catalog.routine),
        routine.id >= Catalog.firstUserID
      {
        binder.lookup.resolvedNames.record(routine)
      }
      coerced = try arrange(coerced, names, definition, found.defaultCount)
      if let start = found.variadicStart, start <= coerced.count {
        coerced = collect(coerced, from: start, definition)
      }
      let types = CallTypes(
        arguments: coerced.map(\.type), result: SQLType(found.resultType),
        isVariadicArray: isVariadic)
      return ResolvedCall(
        call: try binder.coercion.collated(
          BoundCall(definition, coerced, types, access: session.typeCatalog)),
        definition: definition)
    } catch {
      throw binder.positioned(error, at: span)
    }
  }

  /// Reorders named arguments into positional order and fills in defaults.
  private func arrange(
    _ arguments: [BoundExpression], _ names: [String], _ definition: FunctionDefinition,
    _ defaultCount: Int
  ) throws(EngineError) -> [BoundExpression] {
    guard !names.isEmpty else {
      var result = arguments
      for _ in 0..<max(min(defaultCount, definition.defaults.count), 0) {
        result.append(try defaultArgument(definition, result.count))
      }
      return result
    }
    var slots = [BoundExpression?](repeating: nil, count: definition.arguments.count)
    let positional = arguments.count - names.count
    for (index, value) in arguments.enumerated() {
      let slot =
        index < positional
        ? index : definition.argumentNames.firstIndex(of: names[index - positional]) ?? index
      if slot < slots.count { slots[slot] = value }
    }
    var result: [BoundExpression] = []
    for (index, argument) in slots.enumerated() {
      if let argument {
        result.append(argument)
      } else {
        result.append(try defaultArgument(definition, index))
      }
    }
    return result
  }

  private func collect(
    _ arguments: [BoundExpression], from start: Int, _ definition: FunctionDefinition
  ) -> [BoundExpression] {
    let surplus = Array(arguments[start...])
    let element = surplus.first?.type ?? .text
    let id = typeInfo(element)?.arrayID ?? .textArray
    return Array(arguments[..<start]) + [.array(surplus, SQLType(id), isNested: false)]
  }
}

extension FunctionDefinition {
  var isAggregate: Bool { if case .aggregate = implementation { true } else { false } }

  /// Its ID in the catalog; nil for a built-in function.
  var routineID: ObjectID? {
    switch implementation {
    case .routine(let id): id
    case .aggregate(let aggregate): aggregate.routine
    default: nil
    }
  }
}

extension BoundCall {
  init(
    _ definition: FunctionDefinition, _ arguments: [BoundExpression], _ types: CallTypes,
    access: any CatalogAccess
  ) {
    name = definition.name
    switch definition.implementationWithOIDs {
    case .scalar(let body): self.body = .scalar(body)
    case .catalogLookup(let body): self.body = .reentrant(body)
    case .typedScalar(let body): self.body = .typed(body)
    case .set(let body): self.body = .set(body)
    case .routine(let id): body = .routine(id, returnsSet: definition.returnsSet)
    case .aggregate, .window: self.body = .scalar { (_, _) throws(EngineError) in .null }
    }
    vectorBody = definition.vectorBody
    self.arguments = arguments
    self.types = types
    isStrict = definition.isStrict
    volatility = definition.volatility
    outputs = definition.outputs.map {
      TypeInfo.Field(
        name: $0.name, type: SQLType(Self.concreteType($0.type, of: definition, types, access)))
    }
  }

  /// The concrete type of a polymorphic result in this call.
  static func concreteType(
    _ type: TypeID, of definition: FunctionDefinition, _ types: CallTypes,
    _ access: any CatalogAccess
  )
    -> TypeID
  {
    guard type.isPolymorphic, let first = types.arguments.first else { return type }
    let assignment = PolymorphicTypes.resolve(
      definition.arguments, types.arguments.map(\.id), catalog: access)
    if let actual = assignment?.actual(type, access) { return actual }
    let info = access.typeInfo(first.id)
    switch type {
    case .anyElement, .anyCompatible, .anyNonArray: return info?.elementID ?? first.id
    case .anyArray, .anyCompatibleArray:
      return info?.isArray == true ? first.id : info?.arrayID ?? type
    default: return first.id
    }
  }
}
