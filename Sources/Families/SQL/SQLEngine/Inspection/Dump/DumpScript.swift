import EngineAPI
import SQLSyntax

/// Builds the statements of a dump in dependency order.
///
/// All names are schema-qualified. Only quoted function bodies keep their original text, so each
/// schema's objects are created with that schema first in the search path.
struct DumpScript {
  let session: SQLSession
  private let catalog: Catalog
  private(set) var parts: [DumpSource.Part] = []
  private var schemas: [SchemaDefinition] = []
  private var lastSchema: ObjectID?
  /// The index IDs of the key constraints that were added before the table data.
  private var addedKeys: Set<ObjectID> = []

  init(_ session: SQLSession) throws(EngineError) {
    self.session = session
    catalog = session.catalog
    let before = session.settings
    session.settings.put("search_path", "pg_catalog", isLocal: false)
    defer { session.settings = before }
    schemas = catalog.sorted.compactMap { object in
      guard case .schema(let schema) = object, schema.database == session.databaseID,
        schema.name == "public" || schema.id >= Catalog.firstUserID,
        !Catalog.isTemporary(schema.id), !schema.isHidden
      else { return nil }
      return schema
    }
    addHeader()
    let objects = DumpOrder(catalog, schemas: Set(schemas.map(\.id))).objects
    for schema in schemas {
      for statement in searchObjects(in: schema.id) { add(statement) }
    }
    for statement in searchMappings { add(statement) }
    var casts = session.casts.all
    var defined: Set<ObjectID> = []
    for object in objects {
      define(object)
      defined.insert(object.id)
      // Emit each cast as soon as its types and function are defined, because later objects may
      // depend on it.
      casts.removeAll { cast in
        guard cast.entry(in: 0).requiredObjects.isSubset(of: defined) else { return false }
        add(text(of: cast))
        return true
      }
    }
    for cast in casts { add(text(of: cast)) }
    let relations = objects.compactMap { object -> Relation? in
      if case .relation(let relation) = object { relation } else { nil }
    }
    for relation in relations where relation.kind == .table && !relation.isPartitioned {
      parts.append(.rows(relation.id))
    }
    parts += try largeObjects()
    for relation in relations where relation.kind == .sequence { addSequenceState(of: relation) }
    for relation in relations { finish(relation) }
    for relation in relations { references(of: relation) }
    for relation in relations where relation.kind == .materializedView && relation.isPopulated {
      add("REFRESH MATERIALIZED VIEW \(session.printer.qualifiedName(.relation(relation)))")
    }
    finish(objects)
  }

  /// Emits everything that follows the table data and indexes.
  private mutating func finish(_ objects: [CatalogObject]) {
    for case .type(let type) in objects { addUnvalidatedChecks(of: type) }
    for statement in statisticsObjects + session.publications.all.flatMap(statements) {
      add(statement)
    }
    let entries = catalog.sorted.filter { object in
      guard case .entry(let entry) = object else { return false }
      if entry.kind == .publication { return entry.container == session.databaseID }
      return entry.isInSchema && schemas.contains { $0.id == entry.container }
    }
    for object in schemas.map({ CatalogObject.schema($0) }) + objects + entries {
      access(to: object)
      comment(on: object)
    }
    for object in LargeObjectFunctions.routines { access(to: object) }
    for entry in session.names.entries(of: .cast) { comment(on: .entry(entry)) }
    largeObjectAccess()
    for statement in defaultPrivileges { add(statement) }
    addStoredSettings()
  }

  mutating func add(_ statement: String) { parts.append(.text(statement + ";\n")) }

  /// The schema-qualified type name, with its modifier.
  func typeName(_ type: SQLType) -> String { TypeNames.exact(type, session.access) }

  func name(_ relation: Relation) -> String { session.printer.qualifiedName(.relation(relation)) }

  // Emits the statements at the start of the dump.

  private mutating func addHeader() {
    parts.append(
      .text(
        """
        --
        -- PostgreSQL database dump, written by Loupe
        --

        SET statement_timeout = 0;
        SET client_encoding = 'UTF8';
        SET standard_conforming_strings = on;
        SET check_function_bodies = false;
        SET client_min_messages = warning;
        SET row_security = off;

        """))
    addRoles()
    addSchemasAndExtensions()
  }

  /// Emits the role definitions, without passwords.
  private mutating func addRoles() {
    let made = session.roles.all.filter { $0.id >= Catalog.firstUserID }
    for role in made {
      var words = role.attributes.map { $0.rawValue.uppercased() }.sorted()
      if !role.attributes.contains(.inherit) { words.append("NOINHERIT") }
      if role.connectionLimit >= 0 { words.append("CONNECTION LIMIT \(role.connectionLimit)") }
      if let time = role.validUntil { words.append("VALID UNTIL " + Deparser.literal(time)) }
      let attributes = words.joined(separator: " ")
      add(
        "DO $$ BEGIN CREATE ROLE \(Deparser.quoted(role.name)) WITH \(attributes); "
          + "EXCEPTION WHEN duplicate_object THEN NULL; END $$")
    }
    for role in made {
      for membership in role.memberships {
        add(
          "GRANT \(self.role(membership.role)) TO \(Deparser.quoted(role.name))"
            + (membership.isAdmin ? " WITH ADMIN OPTION" : ""))
      }
      comment(role.comment, on: "ROLE " + Deparser.quoted(role.name))
    }
  }

  private mutating func addSchemasAndExtensions() {
    for schema in schemas where schema.name != "public" {
      add("CREATE SCHEMA \(Deparser.quoted(schema.name))")
    }
    for object in catalog.sorted {
      guard case .extension(let found) = object, found.id >= Catalog.firstUserID,
        found.database == session.databaseID
      else { continue }
      add(
        "CREATE EXTENSION IF NOT EXISTS \(Deparser.quoted(found.name)) WITH SCHEMA "
          + Deparser.quoted(catalog.schemaName(found.schema)))
      comment(on: object)
    }
  }

  /// Puts `schema` first in the search path, so that unqualified names in function bodies resolve
  /// to it.
  private mutating func enter(_ schema: ObjectID) {
    guard schema != lastSchema else { return }
    lastSchema = schema
    let others = schemas.filter { $0.id != schema }.map { Deparser.quoted($0.name) }
    let path = [Deparser.quoted(catalog.schemaName(schema))] + others
    add("SET search_path = \(path.joined(separator: ", "))")
  }

  // Definitions.

  private mutating func define(_ object: CatalogObject) {
    enter(object.schemaID)
    switch object {
    case .type(let type): define(type)
    case .routine(let routine): add(session.printer.functionDefinition(of: routine).trimmingLineEnd)
    case .relation(let relation):
      // A view that groups by a primary key needs that key.
      for index in (relation.view?.dependencies ?? []).compactMap(catalog.index) { addKey(index) }
      switch relation.kind {
      case .table: define(relation)
      case .sequence: defineSequence(relation)
      case .view:
        define(view: relation)
      case .materializedView:
        add(
          "CREATE MATERIALIZED VIEW \(name(relation))\(options(of: relation)) AS"
            + "\(query(of: relation))\nWITH NO DATA")
      case .composite: break
      }
    default: break
    }
  }

  private func options(of relation: Relation) -> String {
    relation.options.isEmpty ? "" : "\nWITH (\(relation.options.joined(separator: ", ")))"
  }

  private mutating func define(view: Relation) {
    let check =
      switch view.view?.checkOption {
      case .local?: "\nWITH LOCAL CHECK OPTION"
      case .cascaded?: "\nWITH CASCADED CHECK OPTION"
      case nil: ""
      }
    add("CREATE VIEW \(name(view))\(options(of: view)) AS\(query(of: view))\(check)")
    for (_, column) in view.liveColumns {
      guard let value = session.printer.defaultText(of: column, in: view) else { continue }
      add(
        "ALTER VIEW \(name(view)) ALTER COLUMN \(Deparser.quoted(column.name)) SET DEFAULT "
          + value)
    }
  }

  private func query(of relation: Relation) -> String {
    String((session.printer.viewDefinition(of: relation) ?? " SELECT NULL;").dropLast())
  }

  private mutating func define(_ type: UserType) {
    let name = session.printer.qualifiedName(.type(type))
    switch type.info.kind {
    case .enumeration:
      let labels = type.labels.map { "\n    " + Deparser.literal($0.name) }
      add("CREATE TYPE \(name) AS ENUM (\(labels.joined(separator: ","))\n)")
    case .composite(let fields):
      let columns = fields.map {
        "\n    \(Deparser.quoted($0.name)) \(typeName($0.type))"
          + session.collations.clause(of: $0.type)
      }
      add("CREATE TYPE \(name) AS (\(columns.joined(separator: ","))\n)")
    case .domain(let base):
      var text = "CREATE DOMAIN \(name) AS \(typeName(base))"
      text += session.collations.clause(of: base)
      if type.domain?.isNotNull == true { text += " NOT NULL" }
      if let value = session.printer.defaultText(of: type) { text += " DEFAULT " + value }
      for check in type.domain?.checks ?? [] where check.isValidated {
        text +=
          "\n    CONSTRAINT \(Deparser.quoted(check.name)) "
          + "CHECK (\(session.printer.text(of: check, in: type)))"
      }
      add(text)
    case .range: add(definition(ofRange: type))
    default: break
    }
  }

  private func options(_ sequence: SequenceParameters) -> String {
    "START WITH \(sequence.start) INCREMENT BY \(sequence.increment) MINVALUE \(sequence.minimum) "
      + "MAXVALUE \(sequence.maximum) CACHE \(sequence.cache)\(sequence.cycles ? " CYCLE" : "")"
  }

  private func isIdentitySequence(_ relation: Relation) -> Bool {
    guard let owner = relation.owner, let table = catalog.relation(owner.relation) else {
      return false
    }
    return table.columns[owner.attribute].identity != nil
  }

  private mutating func defineSequence(_ relation: Relation) {
    guard let sequence = relation.sequence, !isIdentitySequence(relation) else { return }
    let type = typeName(sequence.type)
    add(
      "CREATE \(relation.isUnlogged ? "UNLOGGED " : "")SEQUENCE \(name(relation)) "
        + "AS \(type) \(options(sequence))"
    )
  }

  private mutating func define(_ relation: Relation) {
    var lines = relation.liveColumns.filter { isWritten($0.column, of: relation) }.map {
      "    " + column($0.column, of: relation)
    }
    for constraint in relation.constraints
    where constraint.sqlName == "CHECK" && !isDeferred(constraint) {
      let isInherited = !catalog.parents(of: constraint, in: relation).isEmpty
      guard relation.isPartition || constraint.isAlsoLocal || !isInherited else { continue }
      lines.append(
        "    CONSTRAINT \(Deparser.quoted(constraint.name)) "
          + session.printer.constraintDefinition(of: constraint, in: relation))
    }
    let body = lines.isEmpty ? "" : "\n\(lines.joined(separator: ",\n"))\n"
    var text = "CREATE \(relation.isUnlogged ? "UNLOGGED " : "")TABLE \(name(relation)) (\(body))"
    let parents = relation.parents.compactMap { catalog.relation($0) }
    if !parents.isEmpty, !relation.isPartition {
      text += "\nINHERITS (\(parents.map(name).joined(separator: ", ")))"
    }
    if let key = session.printer.partitionKey(of: relation) { text += "\nPARTITION BY \(key)" }
    add(text + options(of: relation))
    for (_, column) in relation.liveColumns { addSettings(of: column, in: relation) }
    if let parent = parents.first, let bound = session.printer.partitionBound(of: relation) {
      add("ALTER TABLE ONLY \(name(parent)) ATTACH PARTITION \(name(relation)) \(bound)")
    }
  }

  private func column(_ column: RelationColumn, of relation: Relation) -> String {
    var text =
      "\(Deparser.quoted(column.name)) \(typeName(column.type))"
      + session.collations.clause(of: column.type)
    if let identity = column.identity {
      text += " GENERATED \(identity == .always ? "ALWAYS" : "BY DEFAULT") AS IDENTITY"
      let sequence = column.defaultValue?.sequence.flatMap { catalog.relation($0) }
      if let sequence, let parameters = sequence.sequence {
        text += " (SEQUENCE NAME \(name(sequence)) \(options(parameters)))"
      }
    } else if let value = session.printer.defaultText(of: column, in: relation) {
      text += column.isGenerated ? " GENERATED ALWAYS AS (\(value)) STORED" : " DEFAULT \(value)"
    }
    return column.isNotNull ? text + " NOT NULL" : text
  }

  // Statements that follow the table data.

  private mutating func addSequenceState(of relation: Relation) {
    if let owner = relation.owner, let table = catalog.relation(owner.relation),
      !isIdentitySequence(relation)
    {
      let column = Deparser.quoted(table.columns[owner.attribute].name)
      add("ALTER SEQUENCE \(name(relation)) OWNED BY \(name(table)).\(column)")
    }
    guard let state = session.database.sequences[relation.heap] else { return }
    add(
      "SELECT pg_catalog.setval(\(Deparser.literal(name(relation))), \(state.last), "
        + "\(state.isCalled))")
  }

  /// Emits a relation's keys, indexes, triggers, and rules.
  private mutating func finish(_ relation: Relation) {
    enter(relation.schema)
    for index in relation.constraints.compactMap({ $0.index.flatMap(catalog.index) }) {
      addKey(index)
    }
    for index in relation.indexes.compactMap({ catalog.index($0) })
    where index.parent == nil && !index.isConstraint && index.state == .valid {
      if let text = session.printer.indexDefinition(of: index, isRecursive: true) { add(text) }
    }
    if let index = relation.clusterIndex.flatMap({ catalog.index($0) }) {
      add("ALTER TABLE \(name(relation)) CLUSTER ON \(Deparser.quoted(index.name))")
    }
    for trigger in relation.triggers where trigger.parent == nil {
      add(
        trigger.rule == nil
          ? session.printer.triggerDefinition(of: trigger, in: relation)
          : String(session.printer.ruleDefinition(of: trigger, in: relation).dropLast()))
    }
    addSettings(of: relation)
  }

  private mutating func addKey(_ index: IndexDefinition) {
    guard index.parent == nil, let relation = catalog.relation(index.relation),
      let constraint = catalog.constraint(ofIndex: index.id), addedKeys.insert(index.id).inserted
    else { return }
    add(
      "ALTER TABLE \(relation.isPartitioned ? "" : "ONLY ")\(name(relation))\n    ADD CONSTRAINT "
        + "\(Deparser.quoted(constraint.name)) "
        + session.printer.constraintDefinition(of: constraint, in: relation))
  }

  private mutating func references(of relation: Relation) {
    for constraint in relation.constraints
    where constraint.sqlName == "FOREIGN KEY" || isDeferred(constraint) {
      guard catalog.parents(of: constraint, in: relation).isEmpty else { continue }
      add(
        "ALTER TABLE \(relation.isPartitioned || constraint.sqlName == "CHECK" ? "" : "ONLY ")"
          + "\(name(relation))\n    ADD CONSTRAINT "
          + "\(Deparser.quoted(constraint.name)) "
          + session.printer.constraintDefinition(of: constraint, in: relation))
    }
  }

  func signature(of routine: Routine) -> String {
    let types = routine.parameters.filter(\.isInput).map {
      typeName($0.type)
    }
    return "\(session.printer.qualifiedName(.routine(routine)))(\(types.joined(separator: ", ")))"
  }
}

extension String {
  fileprivate var trimmingLineEnd: String { hasSuffix("\n") ? String(dropLast()) : self }
}
