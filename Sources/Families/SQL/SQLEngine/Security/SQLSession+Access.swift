import Core
import SQLSyntax

/// Who may do what.
///
/// **Source:** PostgreSQL 15, manual, "Privileges"; aclchk.c.
extension SQLSession {
  /// Whose an object is, and what has been granted on it.
  func accessRules(of object: ObjectID) -> AccessRules? {
    guard case .entry(let entry)? = catalog.find(.entry(.access), "access", in: object) else {
      return nil
    }
    return AccessRules(entry)
  }

  /// What holds for an object of which nobody has said anything.
  private func usualGrants(on object: ObjectID) -> [AccessRules.Grant] {
    func everybody(_ privileges: AccessRules.Privilege...) -> [AccessRules.Grant] {
      privileges.map {
        AccessRules.Grant(grantee: Role.publicID, grantor: owner(of: object), privilege: $0)
      }
    }
    // The first database is no object of the catalog.
    if object == 0 { return everybody(.temporary, .connect) }
    switch catalog.objects[object] {
    case .routine: return everybody(.execute)
    case .type: return everybody(.usage)
    case .schema(let schema) where schema.name == "public" || schema.id < Catalog.firstUserID:
      return everybody(.usage)
    case .relation(let relation) where SystemTables.isSystem(relation): return everybody(.select)
    case .entry(let entry) where entry.kind == .database: return everybody(.temporary, .connect)
    default: return []
    }
  }

  func grants(on object: ObjectID) -> [AccessRules.Grant] {
    accessRules(of: object)?.grants ?? usualGrants(on: object)
  }

  /// Whether a role has a privilege.
  /// - Parameter column: an attribute index; a privilege on the whole table does, too.
  func mayUse(
    _ privilege: AccessRules.Privilege, _ object: ObjectID, as id: ObjectID, column: Int? = nil,
    grantable: Bool = false
  ) -> Bool {
    if role(id)?.has(.superuser) == true { return true }
    let held = rolesHeld(by: id)
    if held.contains(owner(of: object)),
      grantable || accessRules(of: object)?.withheld.contains(privilege) != true
    {
      return true
    }
    if !grantable, Self.isImplied(privilege, by: held) { return true }
    return grants(on: object).contains { grant in
      grant.privilege == privilege && (grant.column == nil || grant.column == column)
        && (grant.isGrantable || !grantable)
        && (grant.grantee == Role.publicID || held.contains(grant.grantee))
    }
  }

  /// `pg_read_all_data` and `pg_write_all_data`.
  private static func isImplied(_ privilege: AccessRules.Privilege, by held: Set<ObjectID>) -> Bool
  {
    switch privilege {
    case .select: held.contains(6181)
    case .insert, .update, .delete: held.contains(6182)
    case .usage: held.contains(6181) || held.contains(6182)
    default: false
    }
  }

  /// Refuses what the session's role may not do.
  /// - Parameter privileges: one of them is enough.
  /// - Throws: 42501.
  func require(_ privileges: AccessRules.Privilege..., on object: CatalogObject)
    throws(EngineError)
  {
    guard !isSuperuser else { return }
    let role = currentRole.id
    guard privileges.contains(where: { mayUse($0, object.id, as: role) }) else {
      throw denied(object)
    }
  }

  func denied(_ object: CatalogObject) -> EngineError {
    .sql("42501", "permission denied for \(accessWord(object)) \(accessName(object))")
  }

  /// How an object is called where it is refused.
  func accessWord(_ object: CatalogObject) -> String {
    switch object {
    case .relation(let relation):
      relation.kind == .composite ? "type" : relation.kind.objectKind.rawValue
    case .routine(let routine): routine.kind.words
    case .schema: "schema"
    case .type: "type"
    case .index: "index"
    case .extension: "extension"
    case .entry(let entry): entry.kind.rawValue
    }
  }

  /// The catalog knows a function by its name and its types.
  func accessName(_ object: CatalogObject) -> String {
    if case .routine(let routine) = object { routine.name } else { object.name }
  }

  // Schemas.

  /// Whether names may be looked up in a schema.
  func maySee(_ schema: ObjectID) -> Bool {
    isSuperuser || schema < Catalog.firstUserID && schema != Catalog.publicSchema
      || Catalog.isTemporary(schema) || mayUse(.usage, schema, as: currentRole.id)
  }

  /// Refuses a name that is written with a schema in which the role may look nothing up.
  func requireUsage(of schema: Identifier?) throws(EngineError) {
    guard let schema, let id = self.schema(named: schema.text), !maySee(id) else { return }
    throw .sql("42501", "permission denied for schema \(schema.text)", at: schema.span)
  }

  /// Refuses to make something where the role may not.
  func requireCreation(in schema: ObjectID, as role: ObjectID? = nil) throws(EngineError) {
    guard !isSuperuser, !Catalog.isTemporary(schema),
      !mayUse(.create, schema, as: role ?? currentRole.id)
    else { return }
    throw .sql("42501", "permission denied for schema \(catalog.schemaName(schema))")
  }

  /// Changes the rules of an object, which are made if there are none.
  func changeAccess(of object: ObjectID, _ edit: (inout AccessRules) -> Void) {
    var rules =
      accessRules(of: object) ?? AccessRules(id: database.newObjectID(), object: object)
    edit(&rules)
    put(.entry(rules.entry))
  }
}
