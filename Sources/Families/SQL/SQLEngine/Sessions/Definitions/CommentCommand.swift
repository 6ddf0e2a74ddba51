import EngineAPI
import SQLSyntax

/// Runs COMMENT ON.
struct CommentCommand {
  let session: SQLSession

  func comment(_ statement: CommentStatement) throws(EngineError) -> Outcome {
    let text = statement.text.flatMap { $0.isEmpty ? nil : $0 }
    switch (statement.kind, statement.object) {
    case (.column, .column(let name, let column)):
      try commentOnColumn(column, of: name, text)
    case (.constraint, .on(let name, let table)): try commentOnConstraint(name, of: table, text)
    case (.constraint, .constraintOnDomain(let name, let domain)):
      var type = try session.names.userType(domain.name)
      guard type.domain?.checks.contains(where: { $0.name == name.text }) == true else {
        let message = "constraint \"\(name.text)\" for domain \(type.name) does not exist"
        throw .sql(.undefinedObject, message, at: name.span)
      }
      type.partComments[name.text] = text
      session.catalogEditor.put(.type(type))
    case (.type, .type(let name)), (.domain, .type(let name)):
      var type = try session.names.userType(name.name)
      if statement.kind == .domain, !type.info.isDomain {
        throw session.names.wrongKind(type.name, .domain, at: name.span)
      }
      type.comment = text
      session.catalogEditor.put(.type(type))
    case (.schema, .name(let name)):
      guard let id = session.names.schema(named: name.name.text),
        case .schema(var schema)? = session.catalog.objects[id]
      else { throw .undefinedSchema(name.name.text, at: name.span) }
      schema.comment = text
      session.catalogEditor.put(.schema(schema))
    case (.function, .function(let signature)), (.procedure, .function(let signature)),
      (.routine, .function(let signature)), (.aggregate, .function(let signature)):
      guard var routine = try session.routineCommands.findRoutine(signature, statement.kind) else {
        throw session.routineCommands.missingRoutine(signature, statement.kind)
      }
      routine.comment = text
      session.catalogEditor.put(.routine(routine))
    case (.extension, .name(let name)):
      let word = name.name.text
      guard case .extension(var found)? = session.installedExtensions.findExtension(word) else {
        throw .sql(.undefinedObject, "extension \"\(word)\" does not exist", at: name.span)
      }
      found.comment = text
      session.catalogEditor.put(.extension(found))
    case (.collation, .name(let name)): try session.collationCommands.comment(on: name, text)
    case (.language, .name): break
    case (.largeObject, .number(let id)):
      var entry = try session.largeObjects.entry(of: id)
      entry.comment = text
      session.catalogEditor.put(.entry(entry))
    case (let kind, .name(let name)) where kind.entryKind != nil:
      try session.namedEntries.change(name, kind) { $0.comment = text }
    case (.trigger, .on(let name, let table)), (.policy, .on(let name, let table)),
      (.rule, .on(let name, let table)):
      try commentOnRule(statement.kind, name, of: table, text)
    case (.role, _), (.database, _), (.cast, _):
      try commentOnEntry(statement.object, statement.kind, text)
    case (_, .name(let name)): try commentOnRelation(name, statement.kind, text)
    default:
      throw .unsupported("COMMENT ON \(statement.kind.rawValue.uppercased())")
    }
    return session.tag("COMMENT")
  }

  /// Sets the comment on a role, a database or a cast.
  private func commentOnEntry(_ object: ObjectAddress, _ kind: ObjectKind, _ text: String?)
    throws(EngineError)
  {
    switch (kind, object) {
    case (.role, .name(let name)):
      let role = try session.roles.requireRole(name.name)
      guard
        session.roles.isSuperuser || !role.has(.superuser) && session.roles.current.has(.createrole)
      else {
        throw .sql(
          .insufficientPrivilege,
          role.has(.superuser) ? "must be superuser" : "must have CREATEROLE privilege")
      }
      guard role.id >= Catalog.firstUserID || role.id == Role.superuserID else {
        throw .unsupported("a comment on a predefined role", at: name.span)
      }
      var entry = role.entry
      entry.comment = text
      session.catalogEditor.put(.entry(entry))
    case (.database, .name(let name)):
      try session.databases.comment(on: name.name, text)
    case (.cast, .cast(let source, let target)):
      var cast = try session.casts.findCast(source, target)
      cast.comment = text
      session.catalogEditor.put(.entry(cast))
    default: throw .unsupported("COMMENT ON \(kind.rawValue.uppercased())")
    }
  }

  private func commentOnConstraint(
    _ name: Identifier, of table: QualifiedName, _ text: String?
  ) throws(EngineError) {
    let relation = try session.names.relation(named: table)
    guard let position = relation.constraints.firstIndex(where: { $0.name == name.text }) else {
      throw .sql(
        .undefinedObject,
        "constraint \"\(name.text)\" for table \"\(relation.name)\" does not exist",
        at: name.span)
    }
    session.catalogEditor.change(relation.id) { $0.constraints[position].comment = text }
  }

  /// Sets the comment on a trigger, a rule or a policy.
  private func commentOnRule(
    _ kind: ObjectKind, _ name: Identifier, of table: QualifiedName, _ text: String?
  ) throws(EngineError) {
    let relation = try session.names.relation(named: table)
    if kind == .policy { return try commentOnEntry(.policy, name, in: relation.id, text) }
    let position = try relation.position(of: kind, named: name)
    session.catalogEditor.change(relation.id) { $0.triggers[position].comment = text }
  }

  private func commentOnEntry(
    _ kind: CatalogEntry.Kind, _ name: Identifier, in home: ObjectID, _ text: String?
  ) throws(EngineError) {
    guard case .entry(var entry)? = session.catalog.find(.entry(kind), name.text, in: home) else {
      throw .sql(
        .undefinedObject, "\(kind.rawValue) \"\(name.text)\" does not exist", at: name.span)
    }
    entry.comment = text
    session.catalogEditor.put(.entry(entry))
  }

  private func commentOnColumn(_ column: Identifier, of name: QualifiedName, _ text: String?)
    throws(EngineError)
  {
    if session.names.findRelation(name) == nil,
      let id = session.access.typeID(named: name.name.text, schema: name.schema?.text),
      var type = session.access.userType(id), case .composite(let fields) = type.info.kind
    {
      guard fields.contains(where: { $0.name == column.text }) else {
        throw .undefinedColumn(column.text, of: type.name, at: column.span)
      }
      type.partComments[column.text] = text
      session.catalogEditor.put(.type(type))
      return
    }
    let relation = try session.names.relation(named: name)
    guard [.table, .view, .materializedView, .composite].contains(relation.kind) else {
      throw .sql(
        .wrongObjectType,
        "cannot set comment on relation \"\(relation.name)\"", at: name.span,
        detail: "This operation is not supported for sequences.")
    }
    let index = try relation.existingAttribute(column)
    session.catalogEditor.change(relation.id) { $0.columns[index].comment = text }
  }

  private func commentOnRelation(_ name: QualifiedName, _ kind: ObjectKind, _ text: String?)
    throws(EngineError)
  {
    guard [.table, .view, .materializedView, .index, .sequence].contains(kind) else {
      throw .unsupported("COMMENT ON \(kind.rawValue.uppercased())", at: name.span)
    }
    switch try session.names.target(name, ifExists: false) {
    case .index(var index):
      guard kind == .index else { throw session.names.wrongKind(index.name, kind, at: name.span) }
      index.comment = text
      session.catalogEditor.put(.index(index))
    case .relation(let relation):
      try checkExactKind(relation, kind, at: name.span)
      session.catalogEditor.change(relation.id) { $0.comment = text }
    default: break
    }
  }

  private func checkExactKind(_ relation: Relation, _ kind: ObjectKind, at span: SyntaxSpan)
    throws(EngineError)
  {
    if relation.kind.objectKind != kind {
      throw session.names.wrongKind(relation.name, kind, at: span)
    }
  }
}
