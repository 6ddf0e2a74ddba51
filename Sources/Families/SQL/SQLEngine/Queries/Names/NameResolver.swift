import EngineAPI
import SQLSyntax

/// Resolves the names of schemas, relations and types through a session's search path, and chooses
/// the schema and the default name of a new object.
///
/// A schema on which the current role lacks USAGE is left out of the search path.
///
/// **Source:** PostgreSQL 15, namespace.c.
struct NameResolver {
  let session: any BindingContext

  /// The effective search path: the temporary schema, `pg_catalog`, then `search_path`. The first
  /// two move if `search_path` lists them explicitly.
  var searchPath: [ObjectID] {
    let listed = listedSchemas
    var path: [ObjectID] = []
    if !listed.contains(session.temporarySchema) { path.append(session.temporarySchema) }
    if !listed.contains(Catalog.systemSchema) { path.append(Catalog.systemSchema) }
    return path + listed
  }

  /// The schemas in `search_path` that exist and on which the role has USAGE.
  var listedSchemas: [ObjectID] {
    var found: [ObjectID] = []
    let text = session.setting("search_path") ?? "public"
    if text != session.parsedSearchPath.text {
      session.parsedSearchPath = (text, IdentifierList.names(inList: text))
    }
    for name in session.parsedSearchPath.names {
      guard let id = schema(named: name == "$user" ? session.roles.currentUser : name),
        !found.contains(id),
        session.privileges.hasUsage(id)
      else { continue }
      found.append(id)
    }
    return found
  }

  func existingSchema(_ name: Identifier) throws(EngineError) -> ObjectID {
    if let id = schema(named: name.text) { return id }
    throw .undefinedSchema(name.text, at: name.span)
  }

  /// Looks up a schema by name. `pg_temp` is the session's temporary schema.
  func schema(named name: String) -> ObjectID? {
    if name == "pg_temp" { return session.temporarySchema }
    if name == Catalog.largeObjectSchemaName, !session.security.seesHiddenSchema { return nil }
    let database = session.databaseID
    guard database != 0 else { return session.catalog.schema(named: name) }
    if let own = session.catalog.schema(named: name, in: database) { return own }
    // System and temporary schemas are shared by all databases.
    return session.catalog.schema(named: name).flatMap {
      Catalog.isSystem(schema: $0) || Catalog.isTemporary($0) ? $0 : nil
    }
  }

  /// The schema in which a new object is created.
  func creationSchema(_ name: QualifiedName, isTemporary: Bool) throws(EngineError) -> ObjectID {
    try rejectOtherDatabase(name)
    guard let schema = name.schema else {
      if isTemporary {
        guard
          session.roles.isSuperuser
            || session.privileges.hasPrivilege(
              .temporary, session.databaseID, as: session.roles.current.id)
        else {
          throw .sql(
            .insufficientPrivilege,
            "permission denied to create temporary tables in database \"\(session.databaseName)\"")
        }
        session.makeTemporarySchema()
        return session.temporarySchema
      }
      guard let first = listedSchemas.first else {
        throw .sql(.invalidSchemaName, "no schema has been selected to create in", at: name.span)
      }
      if first == session.temporarySchema { session.makeTemporarySchema() }
      try rejectSystemSchema(first, name)
      try session.privileges.requireCreate(in: first)
      return first
    }
    let id = try self.existingSchema(schema)
    if isTemporary, !Catalog.isTemporary(id) {
      throw .sql(
        .invalidTableDefinition, "cannot create temporary relation in non-temporary schema",
        at: schema.span)
    }
    if id == session.temporarySchema { session.makeTemporarySchema() }
    try rejectSystemSchema(id, name)
    try session.privileges.requireCreate(in: id)
    return id
  }

  private func rejectSystemSchema(_ schema: ObjectID, _ name: QualifiedName) throws(EngineError) {
    guard schema == Catalog.systemSchema || schema == Catalog.informationSchema else { return }
    throw .sql(
      .insufficientPrivilege,
      "permission denied to create \"\(session.catalog.schemaName(schema)).\(name.name.text)\"",
      at: name.span, detail: "System catalog modifications are currently disallowed.")
  }

  /// Rejects a name that is qualified with a database other than the current one.
  func rejectOtherDatabase(_ name: QualifiedName) throws(EngineError) {
    guard let database = name.catalog, database.text != session.databaseName else { return }
    let parts = [name.catalog, name.schema, name.name].compactMap { $0?.text }
    throw .sql(
      .featureNotSupported,
      "cross-database references are not implemented: \"\(parts.joined(separator: "."))\"",
      at: name.span)
  }

  func findRelation(_ name: QualifiedName) -> CatalogObject? {
    if let database = name.catalog, database.text != session.databaseName { return nil }
    if let schema = name.schema {
      return self.schema(named: schema.text).flatMap {
        session.catalog.find(.relation, name.name.text, in: $0)
      }
    }
    for schema in searchPath {
      if let found = session.catalog.find(.relation, name.name.text, in: schema) { return found }
    }
    return nil
  }

  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    try rejectOtherDatabase(name)
    try session.privileges.requireUsage(of: name.schema)
    switch findRelation(name) {
    case .relation(let relation): return relation
    case .index(let index):
      throw .sql(.wrongObjectType, "\"\(index.name)\" is an index", at: name.span)
    default:
      let shown = name.schema.map { "\($0.text).\(name.name.text)" } ?? name.name.text
      let names = session.catalog.relations.filter { searchPath.contains($0.schema) }.map(\.name)
      throw .undefinedTable(
        shown, at: name.span, hint: NearestName.hint(name.name.text, among: names))
    }
  }

  /// - Parameter resolvedID: a previously resolved type ID, which overrides the name lookup.
  func resolve(_ name: TypeName, resolvedID: TypeID? = nil) throws(EngineError) -> SQLType {
    if let column = name.columnOfTable { return try columnType(name, column) }
    let serial = TypeName.serials
    let text = serial[name.serialWord] ?? name.name.name.text
    if resolvedID == nil, let schema = name.name.schema, self.schema(named: schema.text) == nil {
      throw .undefinedSchema(schema.text, at: schema.span)
    }
    if resolvedID == nil { try session.privileges.requireUsage(of: name.name.schema) }
    guard
      var id = resolvedID.map(session.typeCatalog.resolved)
        ?? session.typeCatalog.typeID(named: text, schema: name.name.schema?.text)
    else {
      throw .undefinedType(NameTable.key(name.name), at: name.name.span)
    }
    let modifier = try typeModifier(name, id)
    if name.isArray, session.typeCatalog.typeInfo(id)?.elementID == nil {
      guard let array = session.typeCatalog.typeInfo(id)?.arrayID, array != .none else {
        throw .undefinedType("\(text)[]", at: name.span)
      }
      id = array
    }
    return SQLType(id, modifier: modifier)
  }

  /// Resolves `table.column%TYPE`.
  private func columnType(_ name: TypeName, _ column: Identifier) throws(EngineError) -> SQLType {
    let relation = try relation(named: name.name)
    let index = try relation.existingAttribute(column)
    let type = relation.columns[index].type
    session.notice(
      "type reference \(NameTable.key(name.name)).\(column.text)%TYPE converted to "
        + session.typeCatalog.displayName(of: type))
    return type
  }

  private func typeModifier(_ name: TypeName, _ id: TypeID) throws(EngineError) -> Int32 {
    var numbers: [Int] = []
    for modifier in name.modifiers {
      guard case .literal(.integer(let number)) = modifier.kind else {
        throw .sql(
          .syntaxError, "type modifiers must be simple constants or identifiers", at: name.span)
      }
      numbers.append(Int(max(min(number, 1 << 30), -(1 << 30))))
    }
    if id == .interval, let fields = name.intervalFields,
      let mask = IntervalFields.mask(named: fields.rawValue)
    {
      return mask << 16 | Int32(numbers.first.map { max(0, min($0, 6)) } ?? 0xFFFF)
    }
    return try TypeModifiers.encode(
      numbers, id, typeName: session.typeCatalog.displayName(of: SQLType(id)), at: name.span)
  }

  func rowType(of relation: Relation) -> SQLType {
    if case .type(let type)? = session.catalog.find(.type, relation.name, in: relation.schema),
      type.relation == relation.id
    {
      return SQLType(type.info.id)
    }
    return .record
  }

  /// Resolves a DDL target. With `ifExists`, a missing relation gives a notice and nil.
  func target(_ name: QualifiedName, ifExists: Bool) throws(EngineError) -> CatalogObject? {
    try rejectOtherDatabase(name)
    try session.privileges.requireUsage(of: name.schema)
    if let found = findRelation(name) { return found }
    let shown = NameTable.key(name)
    if let schema = name.schema, self.schema(named: schema.text) == nil, !ifExists {
      throw .undefinedSchema(schema.text, at: schema.span)
    }
    guard ifExists else { throw .undefinedTable(shown, at: name.span) }
    session.notice("relation \"\(shown)\" does not exist, skipping")
    return nil
  }

  /// A statement on a parent table skips such a child.
  func belongsToOtherSession(_ table: Relation) -> Bool {
    table.isTemporary && table.schema != session.temporarySchema
  }

  func rejectSystemRelation(_ relation: Relation) throws(EngineError) {
    guard [Catalog.systemSchema, Catalog.informationSchema].contains(relation.schema) else {
      return
    }
    throw .sql(
      .insufficientPrivilege, "permission denied: \"\(relation.name)\" is a system catalog")
  }

  func wrongKind(_ name: String, _ kind: ObjectKind, at span: SyntaxSpan) -> EngineError {
    let word = kind == .type ? "composite type" : kind.rawValue
    return .sql(
      .wrongObjectType,
      "\"\(name)\" is not \("aeiou".contains(word.prefix(1)) ? "an" : "a") \(word)",
      at: span)
  }

  /// Checks the relation kind. ALTER TABLE accepts all but composite types; others need a match.
  func checkKind(_ relation: Relation, _ kind: ObjectKind, at span: SyntaxSpan)
    throws(EngineError)
  {
    if kind == .table {
      if relation.kind == .composite {
        throw .sql(
          .wrongObjectType, "\"\(relation.name)\" is a composite type", at: span,
          hint: "Use ALTER TYPE instead.")
      }
      return
    }
    if relation.kind.objectKind != kind { throw wrongKind(relation.name, kind, at: span) }
  }

  /// Resolves the name of a user-defined type.
  func userType(_ name: QualifiedName) throws(EngineError) -> UserType {
    guard let id = session.typeCatalog.typeID(named: name.name.text, schema: name.schema?.text)
    else {
      throw .undefinedType(NameTable.key(name), at: name.span)
    }
    guard let type = session.typeCatalog.userType(id) else {
      throw .sql(
        .insufficientPrivilege,
        "must be owner of type \(session.typeCatalog.displayName(of: SQLType(id)))")
    }
    return type
  }

  /// Generates an unused name for a constraint, index or sequence: `t_a_key`, `t_a_key1`.
  /// - Parameter parts: the table name, the column names and a label such as `key`.
  func unusedName(_ parts: [String], in schema: ObjectID, taken: [String] = []) -> String {
    var number = 0
    while true {
      let name = Self.joined(parts, number == 0 ? "" : String(number))
      if session.catalog.find(.relation, name, in: schema) == nil, !taken.contains(name) {
        return name
      }
      number += 1
    }
  }

  /// Joins parts with `_`, like PostgreSQL's makeObjectName. To fit the length limit, it truncates
  /// the longer of the table part and the column part.
  private static func joined(_ parts: [String], _ suffix: String) -> String {
    guard parts.count > 1, let label = parts.last else { return parts.joined(separator: "_") }
    let first = Array((parts.first ?? "").utf8)
    let second = Array(parts.dropFirst().dropLast().joined(separator: "_").utf8)
    let available =
      Catalog.nameByteCountMax - label.utf8.count - suffix.utf8.count - (second.isEmpty ? 1 : 2)
    var sizes = [first.count, second.count]
    while sizes[0] + sizes[1] > available { sizes[sizes[0] > sizes[1] ? 0 : 1] -= 1 }
    let pieces = zip([first, second], sizes).filter { $1 > 0 }.map {
      String(decoding: ScalarText.fitName($0, sizeBytes: $1), as: UTF8.self)
    }
    return (pieces + [label + suffix]).joined(separator: "_")
  }
}

extension AlterTableAction {
  /// The action's name in error messages.
  var displayName: String {
    switch self {
    case .addColumn: "ADD COLUMN"
    case .dropColumn: "DROP COLUMN"
    case .alterType: "ALTER COLUMN ... SET DATA TYPE"
    case .setDefault, .dropDefault: "ALTER COLUMN ... SET DEFAULT"
    case .setNotNull: "ALTER COLUMN ... SET NOT NULL"
    case .dropNotNull: "ALTER COLUMN ... DROP NOT NULL"
    case .dropExpression: "ALTER COLUMN ... DROP EXPRESSION"
    case .setStatistics: "ALTER COLUMN ... SET STATISTICS"
    case .setColumnOptions: "ALTER COLUMN ... SET"
    case .resetColumnOptions: "ALTER COLUMN ... RESET"
    case .setStorage: "ALTER COLUMN ... SET STORAGE"
    case .setCompression: "ALTER COLUMN ... SET COMPRESSION"
    case .addIdentity: "ALTER COLUMN ... ADD IDENTITY"
    case .setIdentity: "ALTER COLUMN ... SET"
    case .dropIdentity: "ALTER COLUMN ... DROP IDENTITY"
    case .addConstraint: "ADD CONSTRAINT"
    case .alterConstraint: "ALTER CONSTRAINT"
    case .validateConstraint: "VALIDATE CONSTRAINT"
    case .dropConstraint: "DROP CONSTRAINT"
    case .setOptions: "SET"
    case .resetOptions: "RESET"
    case .clusterOn: "CLUSTER ON"
    case .setWithoutCluster: "SET WITHOUT CLUSTER"
    case .setTablespace: "SET TABLESPACE"
    case .inherit: "INHERIT"
    case .noInherit: "NO INHERIT"
    case .setLogged(true): "SET LOGGED"
    case .setLogged(false): "SET UNLOGGED"
    default: "of this form"
    }
  }
}

extension TypeName {
  /// The serial pseudo-types and their underlying integer types.
  static let serials = [
    "serial": "int4", "serial4": "int4", "bigserial": "int8", "serial8": "int8",
    "smallserial": "int2", "serial2": "int2",
  ]

  /// The name to look up in ``serials``; empty if it is schema-qualified.
  var serialWord: String { name.schema == nil ? name.name.text : "" }
}
