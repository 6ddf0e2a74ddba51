import EngineAPI
import SQLSyntax

/// Creates, alters and drops functions and procedures, and runs CALL and DO. ``RoutineRunner``
/// executes their bodies.
struct RoutineCommands {
  let session: SQLSession

  func createFunction(_ statement: CreateFunctionStatement) throws(EngineError) -> Outcome {
    let schema = try session.names.creationSchema(statement.name, isTemporary: false)
    let word = statement.isProcedure ? "CREATE PROCEDURE" : "CREATE FUNCTION"
    let builder = RoutineBuilder(session: session, statement: statement)
    var routine = try builder.routine(id: 0, schema: schema)
    let existing = session.catalog.find(.function, routine.identity, in: schema)
    if case .routine(let old)? = existing {
      guard statement.orReplace else {
        throw .sql(
          .duplicateFunction, "function \"\(routine.name)\" already exists with same argument types"
        )
      }
      try checkReplacement(of: old, with: routine)
      routine.id = old.id
    } else {
      routine.id = session.database.newObjectID()
    }
    // Add the routine before validating its body, because it may call itself.
    session.catalogEditor.put(.routine(routine))
    let isText = !routine.source.isEmpty
    let body = !isText || checksFunctionBodies ? try validate(routine) : nil
    guard !isText || routine.parameters.contains(where: { $0.defaultValue != nil }) else {
      return session.tag(word)
    }
    if !isText, let body = body as? CompiledSQLFunction {
      routine.referencedObjects = body.referencedObjects
    }
    session.catalogEditor.put(.routine(try resolvingNames(in: routine)))
    return session.tag(word)
  }

  /// As in PostgreSQL, the names in a body that is a string are resolved when it runs.
  private func resolvingNames(in old: Routine) throws(EngineError) -> Routine {
    var new = old
    var resolver = DefinitionResolver(session)
    for (index, parameter) in old.parameters.enumerated() {
      guard let value = parameter.defaultValue else { continue }
      let context = DefinitionContext(homeSchema: old.schema, type: parameter.type)
      new.parameters[index].defaultValue = try resolver.resolved(value, context)
    }
    if old.source.isEmpty, case .statements(let statements) = old.body {
      new.body = .statements(
        try statements.map { (statement) throws(EngineError) in
          try resolver.resolved(statement, DefinitionContext(bodyOf: old))
        })
    }
    new.dependencies = resolver.needs
    new.dependencies.objects.subtract(old.referencedObjects.union([old.id]))
    return new
  }

  /// Compiles the body, so that errors are reported at creation.
  private func validate(_ routine: Routine) throws(EngineError) -> (any CompiledRoutine)? {
    guard !routine.isPolymorphic else { return nil }
    let types = CallTypes(arguments: routine.arguments.map(\.type), result: routine.result)
    let isDefinition = session.security.isValidatingOnly
    session.security.isValidatingOnly = true
    defer { session.security.isValidatingOnly = isDefinition }
    do throws(EngineError) {
      guard !routine.settings.isEmpty, !routine.source.isEmpty else {
        return try session.routines.compile(routine, types)
      }
      return try session.settingCommands.applying(routine.settings) { () throws(EngineError) in
        try session.routines.compile(routine, types)
      }
    } catch {
      guard routine.language == .sql, !routine.source.isEmpty else { throw error.withoutPosition }
      if error.span == nil { session.routines.addErrorContext("SQL function \"\(routine.name)\"") }
      throw error.inInternalQuery(routine.source)
    }
  }

  /// Whether bodies are validated at creation rather than only when called.
  var checksFunctionBodies: Bool { session.setting("check_function_bodies") != "off" }

  private func checkReplacement(of old: Routine, with new: Routine) throws(EngineError) {
    try session.privileges.requireOwner(of: .routine(old), as: "function")
    guard old.kind == new.kind else {
      throw .sql(
        .wrongObjectType, "cannot change routine kind",
        detail: "\"\(old.name)\" is a \(old.kind == .procedure ? "procedure" : "function").")
    }
    let hint =
      "Use DROP \(old.kind == .procedure ? "PROCEDURE" : "FUNCTION") "
      + "\(signature(of: old)) first."
    guard old.result.id == new.result.id, old.returnsSet == new.returnsSet else {
      throw .sql(
        .invalidFunctionDefinition,
        old.kind == .procedure
          ? "cannot change whether a procedure has output parameters"
          : "cannot change return type of existing function", hint: hint)
    }
    guard old.outputs == new.outputs else {
      throw .sql(
        .invalidFunctionDefinition, "cannot change return type of existing function", hint: hint,
        detail: "Row type defined by OUT parameters is different.")
    }
    let inputs = new.parameters.filter(\.isInput)
    for (before, after) in zip(old.parameters.filter(\.isInput), inputs) {
      if !before.name.isEmpty, before.name != after.name {
        throw .sql(
          .invalidFunctionDefinition, "cannot change name of input parameter \"\(before.name)\"",
          hint: hint)
      }
      if before.defaultValue != nil, after.defaultValue == nil {
        throw .sql(
          .invalidFunctionDefinition, "cannot remove parameter defaults from existing function",
          hint: hint)
      }
    }
  }

  /// The routine's name and input types, such as `f(integer,text)`.
  func signature(of routine: Routine) -> String {
    let types = routine.parameters.filter(\.isInput).map { session.access.displayName(of: $0.type) }
    return "\(routine.name)(\(types.joined(separator: ",")))"
  }

  /// Looks up the routine with the given signature.
  /// - Returns: nil if there is none.
  func findRoutine(_ signature: FunctionSignature, _ kind: ObjectKind) throws(EngineError)
    -> Routine?
  {
    let name = signature.name.name.text
    let schemas =
      try signature.name.schema.map { (schema) throws(EngineError) -> [ObjectID] in
        let id = try session.names.existingSchema(schema)
        return [id]
      } ?? session.names.searchPath
    let candidates = session.catalog.routines(named: name).filter { schemas.contains($0.schema) }
    guard let parameters = signature.parameters else {
      let fitting = candidates.filter { $0.isA(kind) }
      if fitting.count > 1 {
        throw .sql(
          .ambiguousFunction, "\(kind.rawValue) name \"\(name)\" is not unique",
          at: signature.name.span,
          hint: "Specify the argument list to select the \(kind.rawValue) unambiguously.")
      }
      return fitting.first
    }
    var types: [TypeID] = []
    for parameter in parameters where parameter.mode != .output {
      types.append(try session.names.resolve(parameter.type).id)
    }
    return candidates.first { routine in
      routine.parameters.filter(\.isInput).map(\.type.id) == types
    }
  }

  /// The error for an unknown signature: `function f(integer) does not exist`.
  func missingRoutine(_ signature: FunctionSignature, _ kind: ObjectKind) -> EngineError {
    let name = signature.name.name.text
    guard let parameters = signature.parameters else {
      return .sql(
        .undefinedFunction, "could not find a \(kind.rawValue) named \"\(name)\"",
        at: signature.name.span)
    }
    let types = parameters.filter { $0.mode != .output }.map { parameter in
      (try? session.names.resolve(parameter.type)).map { session.access.displayName(of: $0) }
        ?? parameter.type.name.name.text
    }
    return .sql(
      .undefinedFunction,
      "\(kind.rawValue) \(name)(\(types.joined(separator: ", "))) does not exist",
      at: signature.name.span)
  }

  func dropRoutines(_ statement: DropStatement) throws(EngineError) -> Outcome {
    var parts: [CatalogPart] = []
    for case .function(let signature) in statement.objects {
      if statement.ifExists, let schema = signature.name.schema,
        session.names.schema(named: schema.text) == nil
      {
        session.notice("schema \"\(schema.text)\" does not exist, skipping")
        continue
      }
      guard let routine = try findRoutine(signature, statement.kind) else {
        let error = missingRoutine(signature, statement.kind)
        guard statement.ifExists else { throw error }
        session.notice(error.message + ", skipping")
        continue
      }
      guard routine.isA(statement.kind) else {
        throw .sql(
          .wrongObjectType,
          "\(self.signature(of: routine)) is not a \(statement.kind.rawValue)",
          at: signature.name.span)
      }
      if !parts.contains(.object(routine.id)) { parts.append(.object(routine.id)) }
    }
    try session.dropper.drop(parts, isCascade: statement.behavior == .cascade)
    return session.tag("DROP \(statement.kind.rawValue.uppercased())")
  }

  func alterFunction(_ statement: AlterFunctionStatement) throws(EngineError) -> Outcome {
    guard var routine = try findRoutine(statement.function, statement.kind) else {
      throw missingRoutine(statement.function, statement.kind)
    }
    for option in statement.options { try routine.apply(session.settingCommands.resolved(option)) }
    session.catalogEditor.put(.routine(routine))
    return session.tag("ALTER \(statement.kind.rawValue.uppercased())")
  }

  /// Runs CALL. Returns one row if the procedure has output parameters.
  func callProcedure(_ call: FunctionCall, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    let binder = Binder(session: session, parameterTypes: session.parameterTypes(of: values))
    binder.level.clause = .execute
    let bound = try binder.calls.bindProcedure(call)
    var arguments: [SQLValue] = []
    try binder.access.checkAccessRequests()
    for argument in bound.arguments {
      arguments.append(try session.evaluate(argument, parameters: values))
    }
    guard case .routine(let id, _) = bound.body, let routine = session.catalog.routine(id) else {
      throw .internalError("a procedure without a body")
    }
    let inputs = zip(routine.arguments, arguments).filter { $0.0.isInput }.map(\.1)
    let result = try session.routines.fromClient { () throws(EngineError) in
      try session.routines.call(routine, bound.types, inputs)
    }
    guard !bound.outputs.isEmpty else { return session.tag("CALL") }
    var rows = RowBatch(columnCount: bound.outputs.count)
    let record: [SQLValue]
    if case .record(let given) = result { record = given.values } else { record = [] }
    for (index, field) in bound.outputs.enumerated() {
      let value = index < record.count ? record[index] : .null
      rows.append(
        value.isNull
          ? nil : try session.results.cell(value, field.type, at: index, session.resultFormats))
    }
    let columns = bound.outputs.map { session.columnDescriber.column($0.name, $0.type) }
    return .rows(RowList(columns: columns, batch: rows, tag: "CALL"))
  }

  /// Runs DO, which executes an anonymous code block.
  func performBlock(_ statement: DoStatement) throws(EngineError) -> Outcome {
    let language = statement.language?.text.lowercased() ?? "plpgsql"
    guard language == "plpgsql" else {
      if language == "sql" {
        throw .sql(.featureNotSupported, "language \"sql\" does not support inline code execution")
      }
      throw .sql(.undefinedObject, "language \"\(language)\" does not exist")
    }
    let body = try RoutineBuilder.body(.plpgsql, statement.source)
    let routine = Routine(
      id: 0, schema: 0, name: "inline_code_block", kind: .procedure, parameters: [],
      result: SQLType(.void), language: .plpgsql, body: body, source: statement.source)
    _ = try session.routines.fromClient { () throws(EngineError) in
      try session.routines.call(routine, CallTypes(arguments: [], result: SQLType(.void)), [])
    }
    return session.tag("DO")
  }
}

extension CallBinder {
  /// Resolves the procedure of a CALL and binds its arguments.
  func bindProcedure(_ call: FunctionCall) throws(EngineError) -> BoundCall {
    let name = call.name.name.text
    let span = call.name.span
    let candidates = try functions(named: call.name)
    let procedures = candidates.filter { definition in
      guard case .routine(let id) = definition.implementation else { return false }
      return session.catalog.routine(id)?.kind == .procedure
    }
    let arguments = try binder.bindAll(call.arguments.map(\.value))
    do throws(EngineError) {
      return try resolve(
        name, procedures.isEmpty ? candidates : procedures, arguments,
        names: call.arguments.compactMap(\.name?.text), isVariadic: call.isVariadic, at: span
      ).checkedProcedure(session, at: span)
    } catch {
      guard error.sqlState == .undefinedFunction else { throw error }
      throw .sql(
        .undefinedFunction, error.message.replacingPrefix("function", with: "procedure"), at: span,
        hint: "No procedure matches the given name and argument types. "
          + "You might need to add explicit type casts.")
    }
  }
}

extension CallBinder.ResolvedCall {
  /// Returns the call if it resolved to a procedure; otherwise throws 42809.
  func checkedProcedure(_ session: any BindingContext, at span: SyntaxSpan) throws(EngineError)
    -> BoundCall
  {
    if case .routine(let id) = definition.implementation,
      session.catalog.routine(id)?.kind == .procedure
    {
      return call
    }
    let types = call.types.arguments.map { session.typeCatalog.displayName(of: $0) }
    throw .sql(
      .wrongObjectType, "\(definition.name)(\(types.joined(separator: ", "))) is not a procedure",
      at: span,
      hint: "To call a function, use SELECT.")
  }
}

extension Routine {
  func isA(_ kind: ObjectKind) -> Bool {
    switch kind {
    case .function: self.kind == .function
    case .procedure: self.kind == .procedure
    case .aggregate: self.kind == .aggregate
    default: true
    }
  }
}

extension ObjectKind {
  /// Whether this object kind is a kind of routine.
  var isRoutine: Bool { [.function, .procedure, .routine, .aggregate].contains(self) }
}
