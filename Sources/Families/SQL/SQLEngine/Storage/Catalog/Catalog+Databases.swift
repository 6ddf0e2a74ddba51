/// Finds databases, and the database that an object belongs to.
extension Catalog {
  var databases: [DatabaseDefinition] {
    entries(of: .database).map(DatabaseDefinition.init).filter { $0.state != .dropped }
  }

  func database(named name: String) -> DatabaseDefinition? {
    find(.entry(.database), name, in: 0).flatMap { database($0.id) }
  }

  /// - Parameter id: ``DatabaseDefinition/id`` or ``DatabaseDefinition/oid``.
  func database(_ id: ObjectID) -> DatabaseDefinition? {
    storedDatabase(id).flatMap { $0.state == .dropped ? nil : $0 }
  }

  /// Also finds a built-in database that has been dropped.
  func storedDatabase(_ id: ObjectID) -> DatabaseDefinition? {
    guard case .entry(let entry)? = objects[DatabaseDefinition.oid(of: id)], entry.kind == .database
    else { return nil }
    return DatabaseDefinition(entry)
  }

  /// The OIDs of the database that an object belongs to.
  func oids(around id: ObjectID) -> OIDMap {
    guard hasCopies, case .database(let database) = scope(ofID: id) else { return OIDMap() }
    return oids(ofDatabase: database)
  }

  /// Whether a schema is one of the two that all databases share.
  static func isSystem(schema: ObjectID) -> Bool {
    schema == systemSchema || schema == informationSchema
  }

  /// Where an object is visible.
  enum Scope: Equatable {
    /// In all databases: roles, databases and the system's own objects.
    case shared
    case database(ObjectID)
    /// In the database of the session that owns this temporary schema.
    case temporary(schema: ObjectID)
  }

  func scope(of object: CatalogObject) -> Scope {
    switch object {
    case .schema(let schema):
      if Self.isTemporary(schema.id) { return .temporary(schema: schema.id) }
      return Self.isSystem(schema: schema.id) ? .shared : .database(schema.database)
    case .extension(let found):
      return found.id < Self.firstUserID ? .shared : .database(found.database)
    case .entry(let entry): return scope(of: entry)
    case .relation, .index, .type, .routine: return scope(ofID: object.schemaID)
    }
  }

  private func scope(ofID id: ObjectID) -> Scope { objects[id].map(scope(of:)) ?? .shared }

  private func scope(of entry: CatalogEntry) -> Scope {
    let isOfDatabase = entry.container == 0 || storedDatabase(entry.container) != nil
    switch entry.kind {
    case .role, .database, .settings, .parameter: return .shared
    case .access where isOfDatabase: return .shared
    case .defaultPrivileges where DefaultPrivileges(entry).schema != 0:
      return scope(ofID: DefaultPrivileges(entry).schema)
    default: return isOfDatabase ? .database(entry.container) : scope(ofID: entry.container)
    }
  }

  /// The permanent objects of a database, oldest first.
  func contents(ofDatabase id: ObjectID) -> [CatalogObject] {
    sorted.filter { scope(of: $0) == .database(id) }
  }
}

extension Catalog {
  func isTemporary(relation id: ObjectID) -> Bool {
    relation(id).map { $0.isTemporary || Catalog.isTemporary($0.schema) }
      ?? false
  }

  static let largeObjectSchemaName = "pg_storage"
}
