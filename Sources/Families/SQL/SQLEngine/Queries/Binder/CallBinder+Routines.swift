import EngineAPI
import SQLSyntax

/// Resolves calls to user-defined functions.
extension CallBinder {
  /// All visible overloads of a name. Built-in functions come first, because `pg_catalog` is first
  /// in the search path.
  func functions(named name: QualifiedName, isSystem: Bool = false) throws(EngineError)
    -> [FunctionDefinition]
  {
    let text = name.name.text
    let library = session.catalog.system.functions(named: text)
    if isSystem { return library }
    let routines = session.catalog.routines(named: text)
    if library.isEmpty || !routines.isEmpty { binder.callsRoutines = true }
    // In a stored definition, a name resolves as it did at creation, regardless of the current
    // session.
    if let known = binder.lookup.storedNames?.routines(named: text, in: session.catalog) {
      // A schema-qualified name refers to that schema's function, even if a built-in has the same
      // name.
      let schema = name.schema.flatMap { session.names.schema(named: $0.text) }
      let own = known.filter { $0.schema == schema }
      if name.schema != nil, schema != Catalog.systemSchema, !known.isEmpty {
        return session.installedExtensions.bundledFunctions(named: text)
          + (own.isEmpty ? known : own).map { $0.definition }
      }
      if !known.isEmpty, UUIDFunctions.replaceableNames.contains(text) {
        return known.map { $0.definition }
      }
      let found =
        library + session.installedExtensions.bundledFunctions(named: text)
        + known.map { $0.definition }
      if !found.isEmpty { return found }
    }
    if let schema = name.schema {
      let id = try session.names.existingSchema(schema)
      try session.privileges.requireUsage(of: schema)
      let isLibrary =
        id == Catalog.systemSchema || id == Catalog.informationSchema && text.hasPrefix("_pg_")
      return (isLibrary ? library : [])
        + session.installedExtensions.bundledFunctions(named: text, in: id)
        + routines.filter { $0.schema == id }.map { $0.definition }
    }
    let bundled = session.installedExtensions.bundledFunctions(named: text, in: nil)
    guard !routines.isEmpty else { return library + bundled }
    var found = library + bundled
    var seen: Set<String> = []
    for schema in session.names.searchPath {
      for routine in routines
      where routine.schema == schema && seen.insert(routine.identity).inserted {
        found.append(routine.definition)
      }
    }
    let isReplaced = !seen.isEmpty && UUIDFunctions.replaceableNames.contains(text)
    return isReplaced ? Array(found.dropFirst(library.count)) : found
  }

  /// The default value for a parameter that a call omits.
  func defaultArgument(_ definition: FunctionDefinition, _ index: Int) throws(EngineError)
    -> BoundExpression
  {
    let type = definition.arguments.indices.contains(index) ? definition.arguments[index] : .any
    if case .routine(let id) = definition.implementation,
      let parameter = session.catalog.routine(id)?.arguments[index],
      let syntax = parameter.defaultValue
    {
      let inner = QueryLevel(parent: nil)
      inner.clause = .defaults
      let outer = (binder.variables, binder.inputs.literals)
      (binder.variables, binder.inputs.literals) = (nil, nil)
      defer { (binder.variables, binder.inputs.literals) = outer }
      let value = try inLevel(inner) { () throws(EngineError) in try binder.bind(syntax) }
      if parameter.type.id.isPolymorphic { return try binder.coercion.resolvingUnknown(value) }
      return try binder.coercion.require(value, parameter.type)
    }
    let defaultIndex = index - (definition.arguments.count - definition.defaults.count)
    let isKnown = definition.defaults.indices.contains(defaultIndex)
    return .constant(isKnown ? definition.defaults[defaultIndex] : .null, SQLType(type))
  }
}

extension Routine {
  /// The routine as a candidate for overload resolution.
  var definition: FunctionDefinition {
    let arguments = self.arguments
    let hasNames = arguments.contains { !$0.name.isEmpty }
    return FunctionDefinition(
      name: name, arguments: arguments.map(\.type.id),
      argumentNames: hasNames ? arguments.map(\.name) : [],
      isVariadic: arguments.last?.mode == .variadic,
      defaults: arguments.filter { $0.defaultValue != nil }.map { _ in .null },
      result: result.id,
      outputs: outputs.map { FunctionDefinition.Output(name: $0.name, type: $0.type.id) },
      returnsSet: returnsSet, isStrict: isStrict, volatility: volatility,
      implementation: implementation, vectorBody: nil)
  }

  private var implementation: FunctionDefinition.Implementation {
    guard case .aggregate = body else { return .routine(id) }
    return .aggregate(
      AggregateDefinition(
        kind: .normal, isStrict: false, emptyResult: .null, routine: id
      ) { _, _, _ throws(EngineError) in
        throw .internalError("only the executor can start a user-defined aggregate")
      })
  }
}
