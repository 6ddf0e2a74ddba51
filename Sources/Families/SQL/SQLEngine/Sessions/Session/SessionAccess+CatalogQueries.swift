import EngineAPI
import SQLSyntax

/// Evaluates each kind of ``CatalogQuery``.
extension SessionAccess {
  func evaluate(_ query: CatalogQuery, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let catalog = session.catalog
    switch query {
    case .viewDefinition(let id, let style, let wrapColumn):
      return CatalogReader.optional(
        catalog.relation(id).flatMap {
          session.printer.viewDefinition(of: $0, style: style, wrapColumn: wrapColumn)
        })
    case .expression(let stored, let style):
      return CatalogReader.optional(session.printer.text(of: stored, style: style))
    case .indexDefinition(let id, let column, let style): return indexText(id, column, style)
    case .constraintDefinition(let id, let style): return constraintText(id, style)
    case .serialSequence(let table, let column): return try serialSequence(table, column)
    case .comment(let id, let part): return comment(id, part)
    case .largeObjectComment(let id):
      // The number of a large object is not an ID of the catalog.
      let entry = session.largeObjects.existingEntry(of: Int64(session.oids.oid(of: id)))
      return CatalogReader.optional(entry?.comment)
    case .isVisible(let id): return visibility(id, isBuiltin: false, owner: nil)
    case .searchObjectIsVisible(let id):
      return .bool(
        id < Catalog.firstUserID || catalog.objects[id].map(session.describer.isVisible) ?? true)
    case .statisticsDefinition(let id, let keysOnly): return statisticsText(id, keysOnly: keysOnly)
    case .isPublishable(let id):
      return catalog.relation(id).map { .bool($0.isPublishable) } ?? .null
    case .typeIsVisible(let id):
      let isBuiltin = BuiltinTypes.byID[TypeID(id)] != nil
      return visibility(id, isBuiltin: isBuiltin, owner: ExtensionLibrary.owner(of: TypeID(id)))
    case .functionIsVisible(let id):
      let isBuiltin = SystemTables.builtinFunction(id) != nil
      return visibility(id, isBuiltin: isBuiltin, owner: ExtensionFunction.find(id)?.owner)
    case .roleName(let id): return .text(session.roles.role(id)?.name ?? "unknown (OID=\(id))")
    case .schema(let name):
      return session.names.schema(named: Self.folded(name)).map { CatalogReader.id($0) } ?? .null
    case .role(let name):
      return session.roles.role(named: Self.folded(name)).map { CatalogReader.id($0.id) } ?? .null
    case .schemas(let withImplicit):
      let path = withImplicit ? session.names.searchPath : session.names.listedSchemas
      let found = path.filter { catalog.objects[$0] != nil }.map { catalog.schemaName($0) }
      return .array(SQLArray(found.map { .text($0) }, of: .name))
    case .routineText(let id, let part): return try routineText(id, part)
    case .routine(let text, let withTypes):
      return CatalogReader.id(try routineID(of: text, withTypes: withTypes))
    case .routineName(let id, let withTypes):
      return CatalogReader.optional(routineName(id, withTypes: withTypes))
    case .privilege(let query):
      return try PrivilegeInquiry(session: session).evaluate(query, &context)
    case .triggerDefinition(let id, let style): return triggerText(id, isRule: false, style)
    case .ruleDefinition(let id, let style): return triggerText(id, isRule: true, style)
    case .partitionAncestors(let id): return partitionAncestors(id)
    case .databaseSize:
      return .int(session.database.heaps.values.reduce(0) { $0 + $1.pages.count * 8192 })
    case .partitionKey(let id):
      return CatalogReader.optional(
        catalog.relation(id).flatMap { session.printer.partitionKey(of: $0) })
    }
  }

  /// - Parameter owner: the extension that provides the object, if any.
  private func visibility(_ id: UInt32, isBuiltin: Bool, owner: String?) -> SQLValue {
    if isBuiltin || owner != nil {
      return .bool(session.installedExtensions.areMembersVisible(of: owner))
    }
    return session.catalog.objects[id].map { .bool(session.describer.isVisible($0)) } ?? .null
  }

  private func statisticsText(_ id: UInt32, keysOnly: Bool) -> SQLValue {
    guard case .entry(let entry)? = session.catalog.objects[id], entry.kind == .statistics else {
      return .null
    }
    let objects = session.statisticsObjects
    return .text(keysOnly ? objects.keysText(of: entry) : objects.definition(of: entry))
  }

  private func partitionAncestors(_ id: UInt32) -> SQLValue {
    var line = [id]
    while let last = session.catalog.relation(line[line.count - 1]), last.isPartition,
      let parent = last.parents.first
    { line.append(parent) }
    return .array(SQLArray(line.map { CatalogReader.id($0) }, of: .regclass))
  }

  func schemaName(_ id: UInt32) -> String? {
    guard case .schema(let schema)? = session.catalog.objects[id] else { return nil }
    return Deparser.quoted(schema.name)
  }

  private static func folded(_ name: String) -> String {
    IdentifierList.names(inList: name).first ?? name
  }

  private func indexText(_ id: UInt32, _ column: Int, _ style: Deparser.Style) -> SQLValue {
    guard let index = session.catalog.index(id) else { return .null }
    guard column > 0 else {
      return CatalogReader.optional(session.printer.indexDefinition(of: index, style: style))
    }
    guard column <= index.keys.count else {
      let names = session.catalog.relation(index.relation).map(index.attributeNames) ?? []
      return .text(column <= names.count ? Deparser.quoted(names[column - 1]) : "")
    }
    let key = index.keys[index.declaredKeyOrder[column - 1]]
    guard let relation = session.catalog.relation(index.relation) else { return .null }
    return CatalogReader.optional(
      key.attribute.map { Deparser.quoted(relation.columns[$0].name) }
        ?? key.syntax.map { session.printer.keyText($0, key.bound, in: relation, style) })
  }

  private func triggerText(_ id: UInt32, isRule: Bool, _ style: Deparser.Style) -> SQLValue {
    if isRule, let view = session.catalog.relation(id) {
      return CatalogReader.optional(session.printer.ruleDefinition(ofView: view, style: style))
    }
    if let relation = session.catalog.holder(ofPart: id) {
      for trigger in relation.triggers where trigger.id == id && (trigger.rule != nil) == isRule {
        return .text(
          isRule
            ? session.printer.ruleDefinition(of: trigger, in: relation, style: style)
            : session.printer.triggerDefinition(
              of: trigger, in: relation, isShort: style == .pretty))
      }
    }
    return .null
  }

  private func constraintText(_ id: UInt32, _ style: Deparser.Style) -> SQLValue {
    if let relation = session.catalog.holder(ofPart: id) {
      if let constraint = session.catalog.declaredConstraints(of: relation).first(where: {
        $0.id == id
      }) {
        return .text(
          session.printer.constraintDefinition(of: constraint, in: relation, style: style))
      }
    }
    for (type, index, check) in CatalogReader(session: session).domainChecks
    where CatalogReader.checkID(type, index) == id {
      let text = session.printer.text(of: check, in: type, style: style)
      return .text("CHECK (\(text))" + (check.isValidated ? "" : " NOT VALID"))
    }
    return .null
  }

  private func serialSequence(_ table: String, _ column: String) throws(EngineError) -> SQLValue {
    guard let id = try relationID(named: table), let relation = session.catalog.relation(id) else {
      throw .undefinedTable(table, at: .none)
    }
    guard let index = relation.attribute(named: column) else {
      throw .undefinedColumn(column, of: relation.name)
    }
    for other in session.catalog.objects(with: .reference(id)).compactMap(session.catalog.relation)
    {
      guard let owner = other.owner, owner.relation == id, owner.attribute == index else {
        continue
      }
      return .text(
        Deparser.quoted(session.catalog.schemaName(other.schema)) + "."
          + Deparser.quoted(other.name))
    }
    return .null
  }

  private func comment(_ id: UInt32, _ part: Int) -> SQLValue {
    let holder =
      session.catalog.objects[id]
      ?? session.catalog.holder(ofPart: id).map(CatalogObject.relation)
      ?? session.catalog.objects[CatalogReader.domain(ofCheck: id)]
    return CatalogReader.optional(holder?.comments.first { $0.id == id && $0.part == part }?.text)
  }

  private func routineText(_ id: UInt32, _ part: CatalogQuery.RoutinePart) throws(EngineError)
    -> SQLValue
  {
    guard let routine = session.catalog.routine(id) ?? Routine(library: id, session) else {
      return .null
    }
    let printer = session.printer
    switch part {
    case .arguments: return .text(printer.argumentsText(of: routine))
    case .identityArguments: return .text(printer.argumentsText(of: routine, withDefaults: false))
    case .result: return routine.kind == .procedure ? .null : .text(printer.resultText(of: routine))
    case .body: return CatalogReader.optional(printer.sqlBody(of: routine))
    case .definition:
      if routine.kind == .aggregate {
        throw .sql(.wrongObjectType, "\"\(routine.name)\" is an aggregate function")
      }
      return .text(printer.functionDefinition(of: routine))
    case .argumentDefault(let number):
      guard routine.parameters.indices.contains(number - 1) else { return .null }
      return CatalogReader.optional(
        printer.defaultText(of: routine.parameters[number - 1], in: routine))
    }
  }
}

extension Routine {
  /// The declaration of a built-in function or of an extension's, for the `pg_get_…` functions.
  fileprivate init?(library id: ObjectID, _ session: SQLSession) {
    let (builtin, member) = (SystemTables.builtinFunction(id), ExtensionFunction.find(id))
    guard
      let found = builtin ?? member?.definition,
      let schema = session.installedExtensions.schema(ofMembersOf: member?.owner)
    else { return nil }
    self = .native(
      id, found.name, in: schema, found.arguments, result: found.result, symbol: found.name)
    (isStrict, volatility, returnsSet) = (found.isStrict, found.volatility, found.returnsSet)
    for (index, name) in zip(parameters.indices, found.argumentNames) {
      parameters[index].name = name
    }
    if found.isVariadic, let last = parameters.indices.last { parameters[last].mode = .variadic }
    if case .aggregate = found.implementation { kind = .aggregate }
  }
}
