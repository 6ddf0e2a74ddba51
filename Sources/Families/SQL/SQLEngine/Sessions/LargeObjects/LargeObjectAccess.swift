import EngineAPI
import SQLSyntax

/// Owners, privileges and comments of large objects.
///
/// Creating an object does not change the catalog. The first GRANT or COMMENT gives it a
/// ``CatalogEntry``, on which those commands then work as on any other object.
///
/// Invariant: an object's entry has the same owner as its row.
struct LargeObjectAccess {
  let store: LargeObjectStore

  private var session: SQLSession { store.session }

  /// The large objects in the session's database.
  var all: [(id: Int64, owner: ObjectID)] {
    store.objects(in: store.table(LargeObjectStore.ownersName))
  }

  /// - Returns: nil if the object has neither privileges nor a comment.
  func existingEntry(of id: Int64) -> CatalogEntry? {
    guard let home = store.table(LargeObjectStore.ownersName)?.id,
      case .entry(let entry)? = session.catalog.find(.entry(.largeObject), String(id), in: home)
    else { return nil }
    return entry
  }

  /// The object's entry, which is created if necessary.
  /// - Throws: 42704.
  func entry(of id: Int64) throws(EngineError) -> CatalogEntry {
    let owner = try store.owner(of: id, locks: true)
    if let entry = existingEntry(of: id) { return entry }
    let entry = CatalogEntry(
      id: session.database.newObjectID(), kind: .largeObject,
      container: store.table(LargeObjectStore.ownersName)?.id ?? 0, name: String(id))
    session.catalogEditor.put(.entry(entry))
    session.owners.setOwner(of: entry.id, to: owner)
    return entry
  }

  private func actsAs(_ owner: ObjectID) -> Bool {
    session.roles.isSuperuser
      || session.roles.rolesHeld(by: session.roles.current.id).contains(owner)
  }

  /// - Throws: 42704, 42501.
  func require(_ privileges: [AccessRules.Privilege], on id: Int64) throws(EngineError) {
    let owner = try store.owner(of: id)
    let isAllowed =
      existingEntry(of: id).map { entry in
        privileges.allSatisfy {
          session.privileges.hasPrivilege($0, entry.id, as: session.roles.current.id)
        }
      } ?? actsAs(owner)
    guard isAllowed else {
      throw .sql(.insufficientPrivilege, "permission denied for large object \(id)")
    }
  }

  /// - Throws: 42704, 42501.
  func requireOwner(of id: Int64) throws(EngineError) {
    guard actsAs(try store.owner(of: id, locks: true)) else {
      throw .sql(.insufficientPrivilege, "must be owner of large object \(id)")
    }
  }

  func setOwner(of id: Int64, to owner: ObjectID) throws(EngineError) {
    _ = try store.owner(of: id, locks: true)
    try store.setOwner(of: id, to: owner)
    if let entry = existingEntry(of: id) { session.owners.setOwner(of: entry.id, to: owner) }
  }

  func remove(_ id: Int64) throws(EngineError) {
    try store.remove(id)
    guard let entry = existingEntry(of: id) else { return }
    if let rules = session.privileges.accessRules(of: entry.id) {
      session.catalogEditor.remove(rules.id)
    }
    session.catalogEditor.remove(entry.id)
  }

  /// The objects that a role owns in any database, which keep it from being dropped.
  func objects(ownedBy role: ObjectID) -> [Int64] {
    session.catalog.userRelations.filter {
      $0.name == LargeObjectStore.ownersName
        && session.catalog.schemaName($0.schema) == Catalog.largeObjectSchemaName
    }.flatMap { store.objects(in: $0) }.filter { $0.owner == role }.map(\.id)
  }
}

extension SQLSession {
  var largeObjects: LargeObjectAccess { LargeObjectAccess(store: LargeObjectStore(session: self)) }
}
