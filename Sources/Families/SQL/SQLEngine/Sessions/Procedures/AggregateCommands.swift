import EngineAPI
import SQLSyntax

/// Runs CREATE AGGREGATE.
struct AggregateCommands {
  let session: SQLSession

  func createAggregate(_ statement: DefineStatement) throws(EngineError) -> Outcome {
    guard case .function(let signature) = statement.object else {
      throw .internalError("an aggregate without a name")
    }
    var options: [String: OptionValue] = [:]
    for option in statement.options {
      options[option.name.text.lowercased()] = option.value ?? .word("true")
    }
    var parameters: [Routine.Parameter] = []
    for parameter in signature.parameters ?? [] {
      parameters.append(
        Routine.Parameter(
          name: parameter.name?.text ?? "", mode: parameter.mode == .variadic ? .variadic : .input,
          type: SQLType(try session.names.resolve(parameter.type).id)))
    }
    // The old syntax gives the single argument's type in the BASETYPE option.
    if signature.parameters == nil, let base = options["basetype"], base.text.lowercased() != "any"
    {
      parameters = [Routine.Parameter(name: "", mode: .input, type: try type(base))]
    }
    guard signature.orderedParameters.isEmpty else {
      throw .unsupported("an aggregate with WITHIN GROUP", at: signature.name.span)
    }
    guard let step = options["sfunc"] ?? options["sfunc1"] else {
      throw .sql(.invalidFunctionDefinition, "aggregate sfunc must be specified")
    }
    guard let state = options["stype"] ?? options["stype1"] else {
      throw .sql(.invalidFunctionDefinition, "aggregate stype must be specified")
    }
    let stateType = try type(state)
    let transition = try functionName(step)
    let final = try options["finalfunc"].map { (value) throws(EngineError) in
      try functionName(value)
    }
    var aggregate = UserAggregate(
      stateType: stateType, initial: (options["initcond"] ?? options["initcond1"])?.text,
      transition: transition, final: final)
    try addOptimizations(options, to: &aggregate)
    let types = CallTypes(arguments: parameters.map(\.type), result: stateType)
    let result = try resultType(aggregate, types, isPolymorphic: stateType.id.isPolymorphic)
    let schema = try session.names.creationSchema(signature.name, isTemporary: false)
    var routine = Routine(
      id: 0, schema: schema, name: signature.name.name.text, kind: .aggregate,
      parameters: parameters, result: result, language: .internal, body: .aggregate(aggregate),
      source: "aggregate_dummy")
    routine.volatility = .immutable
    if let word = options["parallel"] { try routine.setParallel(word.text) }
    for name in [transition, final].compactMap({ $0 }) + aggregate.helpers.values {
      let functions = session.catalog.routines(named: name.name.text)
        .filter { session.catalog.schemaName($0.schema) == name.schema?.text }
      routine.referencedObjects.formUnion(functions.map(\.id))
    }
    try store(routine, orReplace: statement.orReplace)
    return session.tag("CREATE AGGREGATE")
  }

  /// Updates the names of the functions in all aggregates after a function or schema was renamed or
  /// moved.
  func followRenames(since before: Catalog) {
    for case .routine(var routine) in session.catalog.sorted {
      guard case .aggregate(var aggregate) = routine.body else { continue }
      func name(_ id: ObjectID, in catalog: Catalog) -> QualifiedName? {
        catalog.routine(id).map {
          QualifiedName(schema: Identifier(catalog.schemaName($0.schema)), Identifier($0.name))
        }
      }
      var isChanged = false
      func followed(_ old: QualifiedName) -> QualifiedName {
        let key = NameTable.key(old)
        let now = routine.referencedObjects.sorted().filter {
          name($0, in: before).map(NameTable.key) == key
        }
        .compactMap { name($0, in: session.catalog) }
        guard let new = now.first, !now.contains(where: { NameTable.key($0) == key }) else {
          return old
        }
        isChanged = true
        return new
      }
      aggregate.transition = followed(aggregate.transition)
      aggregate.final = aggregate.final.map(followed)
      aggregate.helpers = aggregate.helpers.mapValues(followed)
      routine.body = .aggregate(aggregate)
      if isChanged { session.catalogEditor.put(.routine(routine)) }
    }
  }

  private func addOptimizations(_ options: [String: OptionValue], to aggregate: inout UserAggregate)
    throws(EngineError)
  {
    for name in UserAggregate.helperNames {
      if let value = options[name] { aggregate.helpers[name] = try functionName(value) }
    }
    for name in UserAggregate.hintNames { aggregate.hints[name] = options[name]?.text.lowercased() }
    if let state = options["mstype"] {
      aggregate.moving = (try type(state), options["minitcond"]?.text)
    }
  }

  private func store(_ aggregate: Routine, orReplace: Bool) throws(EngineError) {
    var routine = aggregate
    let found = session.catalog.find(.function, routine.identity, in: routine.schema)
    if case .routine(let old)? = found {
      guard orReplace, old.kind == .aggregate else {
        throw .sql(
          .duplicateFunction, "function \"\(routine.name)\" already exists with same argument types"
        )
      }
      try session.privileges.requireOwner(of: .routine(old), as: "function")
      routine.id = old.id
    } else {
      routine.id = session.database.newObjectID()
    }
    session.catalogEditor.put(.routine(routine))
  }

  private func type(_ value: OptionValue) throws(EngineError) -> SQLType {
    let name: TypeName
    if case .type(let given) = value {
      name = given
    } else {
      name = TypeName(QualifiedName(Identifier(value.text)))
    }
    return SQLType(try session.names.resolve(name).id)
  }

  /// Schema-qualifies a support function's name, so that it does not depend on the search path.
  private func functionName(_ value: OptionValue) throws(EngineError) -> QualifiedName {
    var name: QualifiedName
    if case .type(let given) = value {
      name = given.name
    } else {
      name = QualifiedName(Identifier(value.text))
    }
    if name.schema == nil,
      let routine = session.catalog.routines(named: name.name.text).first(where: {
        session.names.searchPath.contains($0.schema)
      })
    {
      name.schema = Identifier(session.catalog.schemaName(routine.schema))
    }
    guard try !Binder(session: session).calls.functions(named: name).isEmpty else {
      throw .sql(
        .undefinedFunction, "function \(NameTable.key(name)) does not exist", at: name.span)
    }
    return name
  }

  private func resultType(
    _ aggregate: UserAggregate, _ types: CallTypes, isPolymorphic: Bool
  ) throws(EngineError) -> SQLType {
    if isPolymorphic { return aggregate.stateType }
    let binder = Binder(session: session)
    let arguments = types.arguments.enumerated().map { BoundExpression.column($0 + 1, $1) }
    let state = BoundExpression.column(0, aggregate.stateType)
    if !types.arguments.contains(where: \.id.isPolymorphic) {
      let name = aggregate.transition
      _ = try binder.calls.resolve(
        name.name.text, try binder.calls.functions(named: name), [state] + arguments, at: name.span)
    }
    guard let final = aggregate.final else { return aggregate.stateType }
    return try binder.calls.resolve(
      final.name.text, try binder.calls.functions(named: final), [state], at: final.span
    ).call.types.result
  }
}
