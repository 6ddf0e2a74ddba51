/// The catalog as information_schema shows it to the current role.
final class InformationReader {
  typealias Privilege = AccessRules.Privilege

  let objects: CatalogReader
  let session: SQLSession
  let catalog: Catalog
  let databaseName: SQLValue
  private let role: ObjectID
  /// The roles whose privileges the current role has, or nil for a superuser, which has all
  /// privileges.
  private let enabledRoles: Set<ObjectID>?

  init(_ objects: CatalogReader) {
    self.objects = objects
    session = objects.session
    catalog = objects.catalog
    databaseName = .text(session.databaseName)
    role = session.roles.current.id
    enabledRoles = session.roles.isSuperuser ? nil : session.roles.rolesHeld(by: role)
  }

  // Visibility.

  func isEnabled(_ role: ObjectID) -> Bool { enabledRoles?.contains(role) ?? true }

  func owns(_ object: ObjectID) -> Bool {
    enabledRoles?.contains(session.privileges.owner(of: object)) ?? true
  }

  /// Whether the current role owns an object or has any of `privileges` on it.
  func sees(_ object: ObjectID, column: Int? = nil, by privileges: [Privilege]) -> Bool {
    owns(object)
      || privileges.contains {
        session.privileges.hasPrivilege($0, object, as: role, column: column)
      }
  }

  static let columnPrivileges: [Privilege] = [.insert, .select, .update, .references]

  func sees(column: Int, of relation: Relation) -> Bool {
    sees(relation.id, column: column, by: Self.columnPrivileges)
  }

  /// - Parameter countsSelect: false for constraints and triggers, which the SELECT privilege does
  ///   not make visible.
  func sees(_ relation: Relation, countsSelect: Bool = true) -> Bool {
    let ofColumns = Self.columnPrivileges.filter { countsSelect || $0 != .select }
    return sees(relation.id, by: ofColumns + [.delete, .truncate, .trigger])
      || relation.liveColumns.contains { sees(relation.id, column: $0.index, by: ofColumns) }
  }

  /// All relations except other sessions' temporary ones.
  var relations: [Relation] {
    objects.relations.filter {
      !Catalog.isTemporary($0.schema) || $0.schema == session.temporarySchema
    }
  }

  /// Tables and views. The standard has no materialized views.
  var tables: [Relation] { relations.filter { $0.kind == .table || $0.kind == .view } }

  var domains: [(type: UserType, base: SQLType)] {
    objects.types.compactMap { type in
      if case .domain(let base) = type.info.kind { (type, base) } else { nil }
    }
  }

  // Names.

  /// Returns the catalog, schema, and name values for a column group such as `table_*`.
  func name(_ name: String, in schema: ObjectID) -> [SQLValue] {
    [databaseName, objects.schemaName(schema), .text(name)]
  }

  static let noName: [SQLValue] = [.null, .null, .null]

  func name(of relation: Relation) -> [SQLValue] { name(relation.name, in: relation.schema) }

  func name(of type: UserType) -> [SQLValue] { name(type.name, in: type.schema) }

  func name(of type: TypeID) -> [SQLValue] {
    session.access.typeInfo(type).map { name($0.name, in: schema(of: type)) } ?? Self.noName
  }

  func name(of routine: Routine) -> [SQLValue] { name(routine.name, in: routine.schema) }

  /// Returns the routine's `specific_*` name, which is unique among overloads.
  func specificName(of routine: Routine) -> [SQLValue] {
    name(specificName(routine.name, routine.id), in: routine.schema)
  }

  func specificName(_ name: String, _ id: ObjectID) -> String {
    let suffix = "_\(session.oids.oid(of: id))"
    var name = name
    while name.utf8.count + suffix.utf8.count > Catalog.nameByteCountMax { name.removeLast() }
    return name + suffix
  }

  func roleName(_ id: ObjectID) -> SQLValue {
    id == Role.publicID ? .text("PUBLIC") : CatalogReader.optional(session.roles.role(id)?.name)
  }

  func schema(of type: TypeID) -> ObjectID { objects.schema(of: type) }

  // Types.

  /// Returns the value of the `data_type` column for a type.
  func dataType(_ type: TypeID) -> SQLValue {
    guard let info = session.access.typeInfo(type) else { return .null }
    if info.isArray { return .text("ARRAY") }
    return .text(schema(of: type) == Catalog.systemSchema ? info.displayName : "USER-DEFINED")
  }

  /// A domain's direct base type, or the type itself.
  func underlying(_ type: SQLType) -> SQLType {
    if case .domain(let base)? = session.access.typeInfo(type.id)?.kind { base } else { type }
  }

  /// The values of `collation_*`, which are null for the default collation.
  func collation(of type: SQLType) -> [SQLValue] {
    let id = session.collations.id(of: type)
    guard id != Collation.defaultID, let found = session.collations.definition(id) else {
      return Self.noName
    }
    return name(found.name, in: found.schema)
  }

  /// Returns the given columns of all rows of a pg_catalog table.
  func rows(of table: String, _ columns: String...) -> [[SQLValue]] {
    objects.rows(of: table, columns)
  }
}
