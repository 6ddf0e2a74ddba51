import EngineAPI
import SQLSyntax

/// Runs ALTER … RENAME and ALTER … SET SCHEMA for all kinds of object.
struct RenameCommands {
  let session: SQLSession

  func rename(_ statement: RenameStatement) throws(EngineError) -> Outcome {
    let old = statement.object.nameInDefinitions(statement.kind)
    return try RenameFollower.following(old, in: session) { () throws(EngineError) in
      try changeName(statement)
    }
  }

  private func changeName(_ statement: RenameStatement) throws(EngineError) -> Outcome {
    let new = statement.newName.text
    var word = statement.kind
    switch (statement.kind, statement.object) {
    case (.column, .column(let name, let column)):
      word = statement.relationKind ?? .table
      try renameColumn(column, of: name, to: new, statement)
    case (.constraint, .on(let constraint, let table)):
      word = .table
      try renameConstraint(constraint, of: table, to: new, statement)
    case (.constraint, .constraintOnDomain(let constraint, let domain)):
      word = .domain
      try session.domains.renameCheck(constraint, of: domain.name, to: new)
    case (.table, .name(let name)), (.index, .name(let name)), (.view, .name(let name)),
      (.sequence, .name(let name)), (.materializedView, .name(let name)):
      try renameRelation(name, to: new, statement)
    case (.type, .type(let name)), (.domain, .type(let name)):
      try renameType(name.name, to: new, statement.kind)
    case (.type, .name(let name)), (.domain, .name(let name)):
      try renameType(name, to: new, statement.kind)
    case (.collation, .name(let name)): try session.collationCommands.move(name, to: new)
    case (let kind, .name(let name)) where kind.entryKind != nil:
      try session.namedEntries.change(name, kind) { $0.name = new }
    case (.schema, .name(let name)): try renameSchema(name.name, to: new)
    case (.database, .name(let name)):
      try session.databases.rename(name.name, to: statement.newName)
    case (.role, .name(let name)): try session.roleCommands.renameRole(name.name, to: new)
    case (.policy, .on(let name, let table)):
      try session.policies.renamePolicy(name, on: table, to: new)
    case (.trigger, .on(let name, let table)), (.rule, .on(let name, let table)):
      try rename(statement.kind, name, on: table, to: new)
    case (.function, .function(let signature)), (.procedure, .function(let signature)),
      (.routine, .function(let signature)), (.aggregate, .function(let signature)):
      try changeRoutine(signature, statement.kind) { $0.name = new }
    default: throw .unsupported("ALTER \(statement.kind.rawValue.uppercased()) RENAME")
    }
    return session.tag("ALTER \(word.rawValue.uppercased())")
  }

  private func renameRelation(_ name: QualifiedName, to new: String, _ statement: RenameStatement)
    throws(EngineError)
  {
    guard let found = try session.names.target(name, ifExists: statement.ifExists) else { return }
    if session.catalog.find(.relation, new, in: found.schemaID) != nil {
      throw .duplicateRelation(new)
    }
    switch found {
    case .index(var index):
      guard [.index, .table].contains(statement.kind) else {
        throw session.names.wrongKind(index.name, statement.kind, at: name.span)
      }
      session.catalogEditor.change(index.relation) { relation in
        for position in relation.constraints.indices
        where relation.constraints[position].index == index.id {
          relation.constraints[position].name = new
        }
      }
      index.name = new
      session.catalogEditor.put(.index(index))
    case .relation(let relation):
      if statement.kind != .index {
        try session.names.checkKind(relation, statement.kind, at: name.span)
      }
      if statement.kind == .index, relation.kind != .table {
        throw session.names.wrongKind(relation.name, .index, at: name.span)
      }
      try session.names.rejectSystemRelation(relation)
      try moveArrayTypeAside(forType: new, in: relation.schema)
      session.catalogEditor.change(relation.id) { $0.name = new }
      session.types.refreshRowType(of: relation.id)
    default: break
    }
  }

  /// Renames an array type whose name is needed. Any other type with that name is an error.
  private func moveArrayTypeAside(forType name: String, in schema: ObjectID) throws(EngineError) {
    guard case .type(var type)? = session.catalog.find(.type, name, in: schema) else { return }
    guard case .array = type.info.kind else {
      throw .sql(.duplicateObject, "type \"\(name)\" already exists")
    }
    type.info.name = session.types.unusedTypeName("_" + name, in: schema)
    session.catalogEditor.put(.type(type))
  }

  private func renameColumn(
    _ column: Identifier, of name: QualifiedName, to new: String, _ statement: RenameStatement
  ) throws(EngineError) {
    if statement.relationKind == .type { return try renameField(column, of: name, to: new) }
    guard let found = try session.names.target(name, ifExists: statement.ifExists) else { return }
    guard case .relation(let relation) = found, relation.kind != .sequence else {
      throw .sql(
        .wrongObjectType, "cannot rename columns of relation \"\(found.name)\"", at: name.span,
        detail: "This operation is not supported for "
          + (found.isSequence ? "sequences." : "indexes."))
    }
    try session.names.rejectSystemRelation(relation)
    if let kind = statement.relationKind {
      try session.names.checkKind(relation, kind, at: name.span)
    }
    guard relation.attribute(named: column.text) != nil else {
      if FromBinder.systemColumns.contains(where: { $0.0 == column.text }) {
        throw .sql(
          .featureNotSupported, "cannot rename system column \"\(column.text)\"", at: column.span)
      }
      throw .undefinedColumn(column.text, at: column.span)
    }
    for member in session.catalog.hierarchy(of: relation.id)
    where member.attribute(named: new) != nil {
      throw .sql(
        .duplicateColumn, "column \"\(new)\" of relation \"\(member.name)\" already exists")
    }
    if FromBinder.systemColumns.contains(where: { $0.0 == new }) {
      throw .sql(.duplicateColumn, "column name \"\(new)\" conflicts with a system column name")
    }
    try session.inheritance.rejectInheritedRename(column, relation, isOnly: statement.isOnly)
    for member in session.catalog.hierarchy(of: relation.id) {
      guard let index = member.attribute(named: column.text) else { continue }
      renameColumn(index, of: member, column.text, to: new)
    }
  }

  private func renameColumn(
    _ index: Int, of relation: Relation, _ old: String, to new: String
  ) {
    session.catalogEditor.change(relation.id) { relation in
      relation.columns[index].name = new
      relation.renameInExpressions(old, to: new)
    }
    for id in relation.indexes {
      guard var index = session.catalog.index(id) else { continue }
      index.renameColumn(old, to: new, of: relation.name)
      session.catalogEditor.put(.index(index))
    }
    session.types.refreshRowType(of: relation.id)
    session.policies.renameInPolicies(of: relation, old, to: new)
  }

  /// Renames a rule, or a trigger and its clones in partitions.
  private func rename(
    _ kind: ObjectKind, _ name: Identifier, on table: QualifiedName, to new: String
  ) throws(EngineError) {
    let relation = try session.names.relation(named: table)
    let own = try relation.position(of: kind, named: name)
    let clones = session.catalog.clones(of: relation.triggers[own], below: relation.id)
    for (member, position) in [(table: relation, position: own)] + clones {
      try member.requireUnusedName(new, for: kind)
      session.catalogEditor.change(member.id) { $0.triggers[position].name = new }
    }
  }

  private func changeRoutine(
    _ signature: FunctionSignature, _ kind: ObjectKind, _ change: (inout Routine) -> Void
  ) throws(EngineError) {
    guard var routine = try session.routineCommands.findRoutine(signature, kind) else {
      throw session.routineCommands.missingRoutine(signature, kind)
    }
    change(&routine)
    if let other = session.catalog.find(.function, routine.identity, in: routine.schema),
      other.id != routine.id
    {
      throw .sql(
        .duplicateFunction,
        "function \(session.routineCommands.signature(of: routine)) already exists in schema "
          + "\"\(session.catalog.schemaName(routine.schema))\"")
    }
    putRenamed(.routine(routine))
  }

  /// Stores a renamed function or schema, and updates the aggregates that reference it.
  private func putRenamed(_ object: CatalogObject) {
    let before = session.catalog
    session.catalogEditor.put(object)
    AggregateCommands(session: session).followRenames(since: before)
  }

  private func renameField(_ field: Identifier, of name: QualifiedName, to new: String)
    throws(EngineError)
  {
    guard let id = session.access.typeID(named: name.name.text, schema: name.schema?.text),
      var type = session.access.userType(id), case .composite(var fields) = type.info.kind
    else { throw .undefinedType(NameTable.key(name), at: name.span) }
    guard let index = fields.firstIndex(where: { $0.name == field.text }) else {
      throw .undefinedColumn(field.text, at: field.span)
    }
    if fields.contains(where: { $0.name == new }) {
      throw .sql(.duplicateColumn, "column \"\(new)\" of relation \"\(type.name)\" already exists")
    }
    fields[index].name = new
    type.partComments[new] = type.partComments.removeValue(forKey: field.text)
    type.info.kind = .composite(fields: fields)
    session.catalogEditor.put(.type(type))
  }

  private func renameConstraint(
    _ name: Identifier, of table: QualifiedName, to new: String, _ statement: RenameStatement
  ) throws(EngineError) {
    guard let found = try session.names.target(table, ifExists: statement.ifExists) else { return }
    guard case .relation(let relation) = found else {
      throw session.names.wrongKind(found.name, .table, at: table.span)
    }
    guard let position = relation.constraints.firstIndex(where: { $0.name == name.text }) else {
      throw .sql(
        .undefinedObject,
        "constraint \"\(name.text)\" for table \"\(relation.name)\" does not exist",
        at: name.span)
    }
    if let id = relation.constraints[position].index, var index = session.catalog.index(id) {
      if session.catalog.find(.relation, new, in: index.schema) != nil {
        throw .duplicateRelation(new)
      }
      index.name = new
      session.catalogEditor.put(.index(index))
    } else if case .check = relation.constraints[position].kind,
      !session.catalog.parents(of: relation.constraints[position], in: relation).isEmpty
    {
      throw .sql(.invalidTableDefinition, "cannot rename inherited constraint \"\(name.text)\"")
    }
    try rename(constraint: position, of: relation, to: new)
  }

  /// Inherited checks and foreign keys are matched by name, so rename the children's copies too.
  private func rename(constraint position: Int, of relation: Relation, to new: String)
    throws(EngineError)
  {
    if relation.constraints.contains(where: { $0.name == new }) {
      throw .sql(
        .duplicateObject, "constraint \"\(new)\" for relation \"\(relation.name)\" already exists")
    }
    let old = relation.constraints[position]
    for child in session.catalog.children(of: relation.id).compactMap(session.catalog.relation) {
      let copy = child.constraints.firstIndex {
        $0.index == nil && $0.name == old.name
          && session.catalog.parents(of: $0, in: child).contains { $0.id == old.id }
      }
      if let copy { try rename(constraint: copy, of: child, to: new) }
    }
    session.catalogEditor.change(relation.id) { $0.constraints[position].name = new }
  }

  private func renameType(_ name: QualifiedName, to new: String, _ kind: ObjectKind)
    throws(EngineError)
  {
    var type = try session.names.userType(name)
    if kind == .domain, !type.info.isDomain {
      throw session.names.wrongKind(type.name, .domain, at: name.span)
    }
    if type.relation != nil {
      throw .sql(
        .wrongObjectType, "\(type.name) is a table's row type", hint: "Use ALTER TABLE instead.")
    }
    if case .array = type.info.kind {
      throw .sql(.wrongObjectType, "cannot alter array type \(type.info.displayName)")
    }
    try moveArrayTypeAside(forType: new, in: type.schema)
    session.types.rename(&type, to: new, schema: type.schema)
  }

  private func renameSchema(_ name: Identifier, to new: String) throws(EngineError) {
    guard let id = session.names.schema(named: name.text),
      case .schema(var schema)? = session.catalog.objects[id]
    else { throw .undefinedSchema(name.text, at: name.span) }
    if session.names.schema(named: new) != nil {
      throw .sql(.duplicateSchema, "schema \"\(new)\" already exists")
    }
    if new.hasPrefix("pg_") {
      throw .sql(
        .reservedName, "unacceptable schema name \"\(new)\"",
        detail: "The prefix \"pg_\" is reserved for system schemas.")
    }
    schema.name = new
    putRenamed(.schema(schema))
  }

  // MARK: - SET SCHEMA

  func setSchema(_ statement: SetSchemaStatement) throws(EngineError) -> Outcome {
    let old = statement.object.nameInDefinitions(statement.kind)
    return try RenameFollower.following(old, in: session) { () throws(EngineError) in
      try changeSchema(statement)
    }
  }

  private func changeSchema(_ statement: SetSchemaStatement) throws(EngineError) -> Outcome {
    let result = "ALTER \(statement.kind.rawValue.uppercased())"
    guard let schema = session.names.schema(named: statement.schema.text) else {
      throw .undefinedSchema(statement.schema.text, at: statement.schema.span)
    }
    switch (statement.kind, statement.object) {
    case (.table, .name(let name)), (.view, .name(let name)), (.sequence, .name(let name)),
      (.materializedView, .name(let name)), (.index, .name(let name)):
      guard let found = try session.names.target(name, ifExists: statement.ifExists) else {
        return session.tag(result)
      }
      guard case .relation(let relation) = found else {
        throw .sql(
          .wrongObjectType, "cannot change schema of index \"\(found.name)\"", at: name.span,
          hint: "Change the schema of the table instead.")
      }
      try session.names.checkKind(relation, statement.kind, at: name.span)
      try move(relation, to: schema)
    case (.type, .type(let name)), (.domain, .type(let name)):
      try moveType(name.name, to: schema)
    case (.type, .name(let name)), (.domain, .name(let name)): try moveType(name, to: schema)
    case (.function, .function(let signature)), (.procedure, .function(let signature)),
      (.routine, .function(let signature)), (.aggregate, .function(let signature)):
      try changeRoutine(signature, statement.kind) { $0.schema = schema }
    case (.collation, .name(let name)): try session.collationCommands.move(name, schema: schema)
    case (let kind, .name(let name)) where kind.entryKind != nil && kind != .publication:
      try session.namedEntries.change(name, kind) { $0.container = schema }
    case (.extension, .name(let name)):
      guard case .extension(var found)? = session.installedExtensions.findExtension(name.name.text)
      else {
        throw .sql(
          .undefinedObject, "extension \"\(name.name.text)\" does not exist", at: name.span)
      }
      found.schema = schema
      session.catalogEditor.put(.extension(found))
    default: throw .unsupported("ALTER \(statement.kind.rawValue.uppercased()) SET SCHEMA")
    }
    return session.tag(result)
  }

  private func move(_ relation: Relation, to schema: ObjectID) throws(EngineError) {
    if let owner = relation.owner, relation.kind == .sequence {
      throw .sql(
        .featureNotSupported, "cannot move an owned sequence into another schema",
        detail: "Sequence \"\(relation.name)\" is linked to table "
          + "\"\(session.catalog.relation(owner.relation)?.name ?? "")\".")
    }
    if Catalog.isTemporary(schema) || Catalog.isTemporary(relation.schema) {
      throw .sql(.featureNotSupported, "cannot move objects into or out of temporary schemas")
    }
    if relation.schema == schema { return }
    let parts =
      [relation.name] + relation.indexes.compactMap { session.catalog.index($0)?.name }
      + session.catalog.sequences(ownedBy: relation.id).map(\.name)
    for name in parts where session.catalog.find(.relation, name, in: schema) != nil {
      throw .sql(
        .duplicateTable,
        "relation \"\(name)\" already exists in schema \"\(session.catalog.schemaName(schema))\"")
    }
    if relation.kind != .sequence { try moveArrayTypeAside(forType: relation.name, in: schema) }
    session.catalogEditor.change(relation.id) { $0.schema = schema }
    session.types.refreshRowType(of: relation.id)
    for id in relation.indexes {
      guard var index = session.catalog.index(id) else { continue }
      index.schema = schema
      session.catalogEditor.put(.index(index))
    }
    for other in session.catalog.sequences(ownedBy: relation.id) {
      session.catalogEditor.change(other.id) { $0.schema = schema }
    }
  }

  private func moveType(_ name: QualifiedName, to schema: ObjectID) throws(EngineError) {
    var type = try session.names.userType(name)
    if type.relation != nil {
      throw .sql(
        .wrongObjectType, "\(type.name) is a table's row type", hint: "Use ALTER TABLE instead.")
    }
    if session.catalog.find(.type, type.name, in: schema) != nil {
      throw .sql(
        .duplicateObject,
        "type \"\(type.name)\" already exists in schema \"\(session.catalog.schemaName(schema))\"")
    }
    session.types.rename(&type, to: type.name, schema: schema)
  }
}
