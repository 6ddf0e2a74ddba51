import Core
import SQLSyntax

/// CREATE AGGREGATE: a state, what a row makes of it, and what is made of it in the end.
///
///     state = SFUNC(state, row…)   …   result = FINALFUNC(state)
///
/// **Source:** PostgreSQL 15, manual, "CREATE AGGREGATE". Differs: what only serves speed
/// (COMBINEFUNC, MSFUNC and their kin) is read and forgotten.
struct UserAggregate {
  var stateType: SQLType
  /// INITCOND; nil for NULL.
  var initial: String?
  /// SFUNC and FINALFUNC, by name: with the schema, if they are users' functions.
  var transition: QualifiedName
  var final: QualifiedName?
}

/// The states of one user's aggregate.
///
/// Its functions take the session's own evaluation: see ``ExecutionContext/lending(to:_:)``.
struct UserAggregateStates: GroupedAccumulator {
  private let session: SQLSession
  private let transition: any Evaluator
  private let final: (any Evaluator)?
  private let initial: SQLValue
  /// SFUNC is strict: rows with NULL are passed over, and the first value begins a state that has
  /// none.
  private let isStrict: Bool
  private var states: [SQLValue] = []

  init(_ aggregate: UserAggregate, _ types: CallTypes, _ session: SQLSession) throws(EngineError) {
    self.session = session
    let binder = Binder(session: session, firstColumn: types.arguments.count + 1)
    binder.level.clause = .execute
    func call(_ name: QualifiedName, _ arguments: [BoundExpression]) throws(EngineError)
      -> BoundExpression
    {
      let resolved = try binder.resolve(
        name.name.text, try binder.functions(named: name), arguments, at: .none)
      return .call(resolved.call)
    }
    let state = BoundExpression.column(0, aggregate.stateType)
    let arguments = types.arguments.enumerated().map { BoundExpression.column($0 + 1, $1) }
    let step = try call(aggregate.transition, [state] + arguments)
    let layout = Array(0...types.arguments.count)
    let compiler = ExpressionCompiler(layout, session.plainPlanner())
    transition = try compiler.compile(try binder.require(step, aggregate.stateType))
    if case .call(let bound) = step { isStrict = bound.isStrict } else { isStrict = false }
    final = try aggregate.final.map { (name) throws(EngineError) in
      try compiler.compile(try call(name, [state]))
    }
    var evaluation = session.evaluation
    initial =
      try aggregate.initial.map { (text) throws(EngineError) in
        try TextForm.parse(Array(text.utf8), as: aggregate.stateType, &evaluation)
      } ?? .null
  }

  mutating func reserve(groupCount count: Int) {
    while states.count < count { states.append(initial) }
  }

  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError) {
    for (row, group) in zip(rows, groups) {
      try step(arguments.map { $0[Int(row)] }, group: Int(group), &context)
    }
  }

  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    if isStrict {
      if arguments.contains(where: \.isNull) { return }
      if states[group].isNull, initial.isNull, let first = arguments.first {
        states[group] = first
        return
      }
    }
    let state = states[group]
    states[group] = .null
    states[group] = try transition.value([state] + arguments, session.plainContext())
  }

  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
    try final?.value([states[group]], session.plainContext()) ?? states[group]
  }

  mutating func reset(group: Int) { states[group] = initial }
}

extension SQLSession {
  func createAggregate(_ statement: DefineStatement) throws(EngineError) -> Outcome {
    guard case .function(let signature) = statement.object else {
      throw .internalError("an aggregate without a name")
    }
    var options: [String: OptionValue] = [:]
    for option in statement.options { options[option.name.text.lowercased()] = option.value }
    var parameters: [Routine.Parameter] = []
    for parameter in signature.parameters ?? [] {
      parameters.append(
        Routine.Parameter(
          name: parameter.name?.text ?? "", mode: parameter.mode == .variadic ? .variadic : .input,
          type: SQLType(try resolve(parameter.type).id)))
    }
    // The old form names the type of its one argument among the settings.
    if signature.parameters == nil, let base = options["basetype"], base.text.lowercased() != "any"
    {
      parameters = [Routine.Parameter(name: "", mode: .input, type: try type(base))]
    }
    guard signature.orderedParameters.isEmpty else {
      throw .unsupported("an aggregate with WITHIN GROUP", at: signature.name.span)
    }
    guard let step = options["sfunc"] ?? options["sfunc1"] else {
      throw .sql("42P13", "aggregate sfunc must be specified")
    }
    guard let state = options["stype"] ?? options["stype1"] else {
      throw .sql("42P13", "aggregate stype must be specified")
    }
    let stateType = try type(state)
    let transition = try functionName(step)
    let final = try options["finalfunc"].map { (value) throws(EngineError) in
      try functionName(value)
    }
    let aggregate = UserAggregate(
      stateType: stateType, initial: (options["initcond"] ?? options["initcond1"])?.text,
      transition: transition, final: final)
    let types = CallTypes(arguments: parameters.map(\.type), result: stateType)
    let result = try resultType(aggregate, types, isPolymorphic: stateType.id.isPolymorphic)
    let schema = try creationSchema(signature.name, isTemporary: false)
    var routine = Routine(
      id: 0, schema: schema, name: signature.name.name.text, kind: .aggregate,
      parameters: parameters, result: result, language: .internal, body: .aggregate(aggregate),
      source: "aggregate_dummy")
    for name in [transition, final].compactMap({ $0 }) {
      let functions = catalog.routines(named: name.name.text)
        .filter { catalog.schemaName($0.schema) == name.schema?.text }
      routine.named.formUnion(functions.map(\.id))
    }
    if case .routine(let old)? = catalog.find(.function, routine.identity, in: schema) {
      guard statement.orReplace, old.kind == .aggregate else {
        throw .sql(
          "42723", "function \"\(routine.name)\" already exists with same argument types")
      }
      try requireOwner(of: .routine(old), as: "function")
      routine.id = old.id
    } else {
      routine.id = database.newObjectID()
    }
    put(.routine(routine))
    return tag("CREATE AGGREGATE")
  }

  private func type(_ value: OptionValue) throws(EngineError) -> SQLType {
    let name: TypeName
    if case .type(let given) = value {
      name = given
    } else {
      name = TypeName(QualifiedName(Identifier(value.text)))
    }
    return SQLType(try resolve(name).id)
  }

  /// The function's name with its schema, so that no search path changes what it means.
  private func functionName(_ value: OptionValue) throws(EngineError) -> QualifiedName {
    var name: QualifiedName
    if case .type(let given) = value {
      name = given.name
    } else {
      name = QualifiedName(Identifier(value.text))
    }
    if name.schema == nil,
      let routine = catalog.routines(named: name.name.text).first(where: {
        searchPath.contains($0.schema)
      })
    {
      name.schema = Identifier(catalog.schemaName(routine.schema))
    }
    guard try !Binder(session: self).functions(named: name).isEmpty else {
      throw .sql("42883", "function \(NameTable.key(name)) does not exist", at: name.span)
    }
    return name
  }

  private func resultType(
    _ aggregate: UserAggregate, _ types: CallTypes, isPolymorphic: Bool
  ) throws(EngineError) -> SQLType {
    if isPolymorphic { return aggregate.stateType }
    let binder = Binder(session: self)
    let arguments = types.arguments.enumerated().map { BoundExpression.column($0 + 1, $1) }
    let state = BoundExpression.column(0, aggregate.stateType)
    if !types.arguments.contains(where: \.id.isPolymorphic) {
      let name = aggregate.transition
      _ = try binder.resolve(
        name.name.text, try binder.functions(named: name), [state] + arguments, at: name.span)
    }
    guard let final = aggregate.final else { return aggregate.stateType }
    return try binder.resolve(
      final.name.text, try binder.functions(named: final), [state], at: final.span
    ).call.types.result
  }
}
