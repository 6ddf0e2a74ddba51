import EngineAPI
import SQLSyntax

/// Runs DROP. ``DropPlan`` finds the dependent objects, which CASCADE drops too and RESTRICT
/// reports.
struct DropCommand {
  let session: SQLSession

  func drop(_ statement: DropStatement) throws(EngineError) -> Outcome {
    if statement.isConcurrent {
      if statement.objects.count > 1 {
        throw .sql(
          .featureNotSupported, "DROP INDEX CONCURRENTLY does not support dropping multiple objects"
        )
      }
      if statement.behavior == .cascade {
        throw .sql(.featureNotSupported, "DROP INDEX CONCURRENTLY does not support CASCADE")
      }
      try session.preventInTransactionBlock("DROP INDEX CONCURRENTLY")
    }
    var parts: [CatalogPart] = []
    for object in statement.objects {
      guard let part = try resolveTarget(object, statement), !parts.contains(part) else { continue }
      parts.append(part)
    }
    if statement.isConcurrent, let index = parts.first.flatMap({ session.catalog.index($0.object) })
    {
      _ = try plan(parts, isCascade: false)
      ConcurrentIndexChange.schedule(.drop, index, session)
    } else {
      try drop(parts, isCascade: statement.behavior == .cascade)
    }
    return session.tag("DROP \(statement.kind.rawValue.uppercased())")
  }

  /// Drops objects with CASCADE, without the notices that list their dependents.
  func dropQuietly(_ parts: [CatalogPart]) throws(EngineError) {
    let before = session.notices
    try drop(parts, isCascade: true)
    session.notices = before
  }

  /// Drops the parts along with their automatic and internal dependents.
  /// - Parameter isCascade: whether other dependents are dropped too, instead of causing an error.
  func drop(_ parts: [CatalogPart], isCascade: Bool) throws(EngineError) {
    guard !parts.isEmpty else { return }
    let targets = try plan(parts, isCascade: isCascade).targets.map(\.part)
    // A cascade locks each table that it drops, or from which it drops a part.
    for target in targets where isCascade {
      let id = session.catalog.index(target.object)?.relation ?? target.object
      if session.catalog.relation(id) != nil { try session.lock(id, .accessExclusive) }
    }
    let fields = CascadedFields(targets, named: parts, session)
    for target in targets { discard(target) }
    try fields.convertStoredValues()
  }

  /// Checks that the parts can be dropped, and reports their dependents.
  private func plan(_ parts: [CatalogPart], isCascade: Bool) throws(EngineError) -> DropPlan {
    for part in parts where part.object < Catalog.firstUserID {
      guard session.catalog.routine(part.object) != nil else { continue }
      throw .sql(
        .dependentObjectsStillExist,
        "cannot drop \(session.describer.describe(part)) because it is required by the database "
          + "system")
    }
    let plan: DropPlan
    do throws(DropPlan.OwnedPartError) { plan = try DropPlan(session.catalog, parts) } catch {
      throw .sql(
        .dependentObjectsStillExist,
        "cannot drop \(session.describer.describe(error.part)) because "
          + "\(session.describer.describe(error.owner)) requires it",
        hint: "You can drop \(session.describer.describe(error.owner)) instead.")
    }
    if DatabaseDefinition.templateSchemas.contains(where: { parts.contains(.object($0)) }) {
      throw .unsupported("dropping the schema public of a built-in template")
    }
    let reported = plan.reported
    if !reported.isEmpty {
      guard isCascade else { throw dependentObjectsError(reported, to: parts) }
      let lines = reported.map { "drop cascades to \(session.describer.describe($0.part))" }
      if lines.count == 1 {
        session.notice(lines[0])
      } else {
        session.notice(
          "drop cascades to \(lines.count) other objects",
          detail: Self.shortened(lines).joined(separator: "\n"))
      }
    }
    for target in plan.targets where target.part == .object(target.part.object) {
      try session.cursors.requireUnused(target.part.object, by: "DROP TABLE")
    }
    return plan
  }

  /// Truncates a list of dependents to the 100 lines that are reported to the client.
  private static func shortened(_ lines: [String]) -> [String] {
    let limit = 100
    guard lines.count > limit else { return lines }
    return lines.prefix(limit)
      + ["and \(lines.count - limit) other objects (see server log for list)"]
  }

  private func dependentObjectsError(_ targets: [DropPlan.Target], to parts: [CatalogPart])
    -> EngineError
  {
    let lines = targets.map { target in
      "\(session.describer.describe(target.part)) depends on "
        + (target.cause.map { session.describer.describe($0) } ?? "what is dropped")
    }
    return .sql(
      .dependentObjectsStillExist,
      parts.count == 1
        ? "cannot drop \(session.describer.describe(parts[0])) because other objects depend on it"
        : "cannot drop desired object(s) because other objects depend on them",
      hint: "Use DROP ... CASCADE to drop the dependent objects too.",
      detail: Self.shortened(lines).joined(separator: "\n"))
  }

  // MARK: - Name resolution

  private func resolveTarget(_ object: ObjectAddress, _ statement: DropStatement)
    throws(EngineError)
    -> CatalogPart?
  {
    switch (statement.kind, object) {
    case (.table, .name(let name)), (.view, .name(let name)), (.sequence, .name(let name)),
      (.materializedView, .name(let name)), (.index, .name(let name)),
      (.foreignTable, .name(let name)):
      return try resolveRelation(name, statement)
    case (.schema, .name(let name)): return try resolveSchema(name.name, statement)
    case (.extension, .name(let name)):
      return try session.extensions.resolveDropTarget(name.name, statement)
    case (.type, .type(let name)), (.domain, .type(let name)):
      return try resolveType(name.name, statement)
    case (.type, .name(let name)), (.domain, .name(let name)):
      return try resolveType(name, statement)
    default: return try resolveUnsupportedKind(object, statement)
    }
  }

  /// Handles object kinds that Loupe does not store, by reporting that the object does not exist.
  private func resolveUnsupportedKind(_ object: ObjectAddress, _ statement: DropStatement)
    throws(EngineError) -> CatalogPart?
  {
    let word = statement.kind.rawValue
    let missing: (message: String, code: SQLState)
    switch object {
    case .name(let name):
      if try !hasSchema(name, statement) { return nil }
      missing = ("\(word) \"\(NameTable.key(name))\" does not exist", .undefinedObject)
    case .on(let name, let table):
      guard session.names.findRelation(table) != nil || !statement.ifExists else {
        session.notice("relation \"\(NameTable.key(table))\" does not exist, skipping")
        return nil
      }
      let relation = try session.names.relation(named: table)
      missing = (
        "\(word) \"\(name.text)\" for \(relation.kind == .table ? "table" : "relation") "
          + "\"\(relation.name)\" does not exist", .undefinedObject
      )
    case .cast(let source, let target):
      let from = session.access.displayName(of: try session.names.resolve(source))
      let to = session.access.displayName(of: try session.names.resolve(target))
      missing = ("cast from type \(from) to type \(to) does not exist", .undefinedObject)
    case .function(let signature):
      if try !hasSchema(signature.name, statement) { return nil }
      missing = (try missingFunction(signature, statement.kind), .undefinedFunction)
    case .operatorName(let name, let left, let right):
      let a = try left.map { (type) throws(EngineError) in
        session.access.displayName(of: try session.names.resolve(type))
      }
      let b = try right.map { (type) throws(EngineError) in
        session.access.displayName(of: try session.names.resolve(type))
      }
      let words = [a, name.symbol, b].compactMap { $0 }.joined(separator: " ")
      missing = ("operator does not exist: \(words)", .undefinedFunction)
    case .using(let name, let method):
      missing = (
        "\(word) \"\(NameTable.key(name))\" does not exist for access method "
          + "\"\(method.text)\"", .undefinedObject
      )
    default: throw .unsupported("DROP \(word.uppercased())")
    }
    guard statement.ifExists else { throw .sql(missing.code, missing.message) }
    session.notice("\(missing.message), skipping")
    return nil
  }

  private func missingFunction(_ signature: FunctionSignature, _ kind: ObjectKind)
    throws(EngineError) -> String
  {
    let word = kind == .function || kind == .routine ? "function" : kind.rawValue
    guard let parameters = signature.parameters else {
      return "could not find a \(word) named \"\(NameTable.key(signature.name))\""
    }
    var types: [String] = []
    for parameter in parameters where parameter.mode != .output {
      types.append(session.access.displayName(of: try session.names.resolve(parameter.type)))
    }
    let list = types.isEmpty && kind == .aggregate ? "*" : types.joined(separator: ", ")
    return "\(word) \(NameTable.key(signature.name))(\(list)) does not exist"
  }

  /// Whether the name's schema exists. If not, throws, or adds a notice with IF EXISTS.
  private func hasSchema(_ name: QualifiedName, _ statement: DropStatement) throws(EngineError)
    -> Bool
  {
    guard let schema = name.schema, session.names.schema(named: schema.text) == nil else {
      return true
    }
    guard statement.ifExists else { throw .undefinedSchema(schema.text, at: schema.span) }
    session.notice("schema \"\(schema.text)\" does not exist, skipping")
    return false
  }

  private func resolveRelation(_ name: QualifiedName, _ statement: DropStatement)
    throws(EngineError) -> CatalogPart?
  {
    let word = statement.kind.rawValue
    try session.names.rejectOtherDatabase(name)
    guard try hasSchema(name, statement) else { return nil }
    guard let found = session.names.findRelation(name) else {
      guard statement.ifExists else {
        throw .sql(
          statement.kind == .index ? .undefinedObject : .undefinedTable,
          "\(word) \"\(NameTable.key(name))\" does not exist", at: name.span)
      }
      session.notice("\(word) \"\(NameTable.key(name))\" does not exist, skipping")
      return nil
    }
    let kind: ObjectKind =
      if case .relation(let relation) = found { relation.kind.objectKind } else { .index }
    guard kind == statement.kind else {
      let hints: [ObjectKind: String] = [
        .table: "TABLE", .view: "VIEW", .index: "INDEX", .sequence: "SEQUENCE",
        .materializedView: "MATERIALIZED VIEW", .type: "TYPE",
      ]
      let article = "aeiou".contains(word.prefix(1)) ? "an" : "a"
      let other = "aeiou".contains(kind.rawValue.prefix(1)) ? "an" : "a"
      throw .sql(
        .wrongObjectType, "\"\(found.name)\" is not \(article) \(word)", at: name.span,
        hint: "Use DROP \(hints[kind] ?? "TABLE") to remove \(other) \(kind.rawValue).")
    }
    if found.schemaID == Catalog.systemSchema || found.schemaID == Catalog.informationSchema {
      throw .sql(.insufficientPrivilege, "permission denied: \"\(found.name)\" is a system catalog")
    }
    return .object(found.id)
  }

  private func resolveSchema(_ name: Identifier, _ statement: DropStatement) throws(EngineError)
    -> CatalogPart?
  {
    guard let id = session.names.schema(named: name.text) else {
      guard statement.ifExists else { throw .undefinedSchema(name.text, at: name.span) }
      session.notice("schema \"\(name.text)\" does not exist, skipping")
      return nil
    }
    if id == Catalog.systemSchema || id == Catalog.informationSchema {
      throw .sql(
        .dependentObjectsStillExist,
        "cannot drop schema \(name.text) because it is required by the database system")
    }
    return .object(id)
  }

  private func resolveType(_ name: QualifiedName, _ statement: DropStatement)
    throws(EngineError) -> CatalogPart?
  {
    guard try hasSchema(name, statement) else { return nil }
    guard let id = session.access.typeID(named: name.name.text, schema: name.schema?.text) else {
      guard statement.ifExists else {
        throw .sql(
          .undefinedObject, "type \"\(NameTable.key(name))\" does not exist", at: name.span)
      }
      session.notice("type \"\(NameTable.key(name))\" does not exist, skipping")
      return nil
    }
    guard let type = session.access.userType(id) else {
      throw .sql(
        .dependentObjectsStillExist,
        "cannot drop type \(session.access.displayName(of: SQLType(id))) because it is "
          + "required by the database system")
    }
    if statement.kind == .domain, !type.info.isDomain {
      throw .sql(.wrongObjectType, "\"\(type.name)\" is not a domain", at: name.span)
    }
    return .object(type.id)
  }

  // MARK: - Removal

  /// Removes one part from the catalog. Does nothing if its object has already been removed.
  func discard(_ part: CatalogPart) {
    switch part {
    case .object(let id): discardObject(id)
    case .column(let id, let index):
      session.catalogEditor.change(id) { relation in
        relation.columns[index].isDropped = true
        relation.columns[index].name = "........pg.dropped.\(index + 1)........"
        relation.columns[index].isNotNull = false
        relation.columns[index].defaultValue = nil
        relation.columns[index].identity = nil
        relation.columns[index].comment = nil
      }
      session.types.refreshRowType(of: id)
    case .columnDefault(let id, let index):
      session.catalogEditor.change(id) { $0.columns[index].defaultValue = nil }
    case .constraint(let id, let constraint):
      session.catalogEditor.change(id) { $0.constraints.removeAll { $0.id == constraint } }
    case .trigger(let id, let trigger):
      session.catalogEditor.change(id) { $0.triggers.removeAll { $0.id == trigger } }
    case .field(let id, let index):
      guard case .type(var type)? = session.catalog.objects[id],
        case .composite(var fields) = type.info.kind
      else { return }
      type.partComments[fields.remove(at: index).name] = nil
      type.info.kind = .composite(fields: fields)
      session.catalogEditor.put(.type(type))
    case .domainCheck(let id, let name):
      guard case .type(var type)? = session.catalog.objects[id] else { return }
      type.domain?.checks.removeAll { $0.name == name }
      type.partComments[name] = nil
      session.catalogEditor.put(.type(type))
    }
  }

  private func discardObject(_ id: ObjectID) {
    if let index = session.catalog.index(id) {
      session.catalogEditor.change(index.relation) { relation in
        relation.indexes.removeAll { $0 == id }
        if relation.clusterIndex == id { relation.clusterIndex = nil }
      }
    }
    if session.catalog.relation(id)?.kind == .sequence { detachSequence(id) }
    guard session.catalog.objects[id] != nil else { return }
    session.catalogEditor.remove(id)
  }

  /// Clears the default and identity of the column that owned a dropped sequence.
  private func detachSequence(_ id: ObjectID) {
    guard let owner = session.catalog.relation(id)?.owner else { return }
    session.catalogEditor.change(owner.relation) { relation in
      if relation.columns[owner.attribute].defaultValue?.sequence == id,
        relation.columns[owner.attribute].identity != nil
      {
        relation.columns[owner.attribute].defaultValue = nil
        relation.columns[owner.attribute].identity = nil
      }
    }
  }
}
