import EngineAPI
import SQLSyntax

/// Assigns the owner of each new object, and runs ALTER … OWNER TO, REASSIGN OWNED and DROP OWNED.
struct OwnerCommands {
  let session: SQLSession

  /// Resolves a new owner. The current role must be a member of it, because a SECURITY DEFINER
  /// function would otherwise allow privilege escalation.
  func ownerID(_ name: RoleName) throws(EngineError) -> ObjectID {
    let id = try session.roles.roleID(name)
    guard
      session.roles.isSuperuser
        || session.roles.rolesHeld(by: session.roles.current.id, all: true).contains(id)
    else {
      throw .sql(
        .insufficientPrivilege,
        "must be member of role \"\(session.roles.role(id)?.name ?? "public")\"")
    }
    return id
  }

  func setOwner(of object: ObjectID, to owner: ObjectID) {
    // Do nothing if the owner is unchanged, so that superuser-owned objects need no entry.
    guard owner != session.privileges.owner(of: object) else { return }
    session.grants.changeAccess(of: object) { rules in
      let before = rules.owner
      rules.owner = owner
      rules.grants = rules.grants?.map { grant in
        var grant = grant
        if grant.grantee == before { grant.grantee = owner }
        if grant.grantor == before { grant.grantor = owner }
        return grant
      }
      // The new owner has all privileges implicitly, so drop its explicit grants.
      rules.grants?.removeAll { $0.grantee == owner }
    }
    // Owned sequences change owner along with their table.
    for other in session.catalog.sequences(ownedBy: object) {
      setOwner(of: other.id, to: owner)
    }
  }

  /// Makes the creator the owner of a new object, and applies ALTER DEFAULT PRIVILEGES. A sequence
  /// owned by a column gets the table's owner.
  func assignOwner(of object: CatalogObject) {
    guard object.isOwned else { return }
    var owner = session.roles.current.id
    if case .relation(let relation) = object, let table = relation.owner?.relation,
      session.catalog.objects[table] != nil
    {
      owner = session.privileges.owner(of: table)
    }
    if owner != Role.superuserID { setOwner(of: object.id, to: owner) }
    guard let kind = object.defaultPrivilegeKind else { return }
    let defaults = session.names.entries(of: .defaultPrivileges).map(DefaultPrivileges.init)
      .filter {
        $0.owner == owner && $0.kind == kind && ($0.schema == 0 || $0.schema == object.schemaID)
      }
    guard !defaults.isEmpty else { return }
    var grants = session.privileges.grants(on: object.id)
    let withheld = Set(defaults.flatMap(\.revokedFromOwner))
    if defaults.contains(where: \.isRevokedFromPublic) {
      grants.removeAll { $0.grantee == Role.publicID }
    }
    for grant in defaults.flatMap(\.grants) where !grants.contains(grant) { grants.append(grant) }
    session.grants.changeAccess(of: object.id) {
      ($0.grants, $0.revokedFromOwner) = (grants, withheld)
    }
  }

  // MARK: - OWNER TO

  /// Runs ALTER … OWNER TO for objects other than relations.
  func setOwner(_ statement: SetOwnerStatement) throws(EngineError) -> Outcome {
    let owner = try ownerID(statement.owner)
    let result = session.tag("ALTER \(statement.kind.rawValue.uppercased())")
    let object: CatalogObject?
    switch (statement.kind, statement.object) {
    case (.type, .type(let name)), (.domain, .type(let name)):
      object = .type(try session.names.userType(name.name))
    case (let kind, .name(let name)) where kind.entryKind != nil:
      object = .entry(try session.namedEntries.require(name, kind))
    case (.collation, .name(let name)):
      object = .entry(try session.collationCommands.requireEntry(name))
    case (.largeObject, .number(let id)):
      try session.largeObjects.setOwner(of: id, to: owner)
      return result
    case (.schema, .name), (.database, .name), (_, .function):
      object = try session.grants.grantTarget(statement.object, statement.kind)
    default: object = nil
    }
    guard let object else { return result }
    if statement.kind == .database, owner != session.privileges.owner(of: object.id) {
      try session.databases.requireCreateDatabasePrivilege("change owner of database")
    }
    if object.schemaID != 0, statement.kind != .publication {
      try session.privileges.requireCreate(in: object.schemaID, as: owner)
    }
    setOwner(of: object.id, to: owner)
    return result
  }

  func reassignOwned(from roles: [RoleName], to role: RoleName) throws(EngineError) -> Outcome {
    var from = try heldRoles(roles + [role], "reassign")
    let owner = from.removeLast()
    try refusePinned(from, "reassign ownership of")
    for rules in session.catalog.entries(of: .access).map(AccessRules.init)
    where from.contains(rules.owner) && session.names.isInCurrentDatabase(rules.object) {
      setOwner(of: rules.object, to: owner)
    }
    for object in session.largeObjects.all where from.contains(object.owner) {
      try session.largeObjects.setOwner(of: object.id, to: owner)
    }
    return session.tag("REASSIGN OWNED")
  }

  private func refusePinned(_ roles: [ObjectID], _ verb: String) throws(EngineError) {
    guard roles.contains(Role.superuserID) else { return }
    throw .sql(
      .dependentObjectsStillExist,
      "cannot \(verb) objects owned by role postgres because they are required by the database "
        + "system")
  }

  private func heldRoles(_ names: [RoleName], _ verb: String) throws(EngineError) -> [ObjectID] {
    try names.map { (name) throws(EngineError) in
      let id = try session.roles.roleID(name)
      guard
        session.roles.isSuperuser
          || session.roles.rolesHeld(by: session.roles.current.id).contains(id)
      else { throw .sql(.insufficientPrivilege, "permission denied to \(verb) objects") }
      return id
    }
  }

  func dropOwned(by roles: [RoleName], _ behavior: DropBehavior?) throws(EngineError) -> Outcome {
    let ids = try heldRoles(roles, "drop")
    try refusePinned(ids, "drop")
    for object in session.largeObjects.all where ids.contains(object.owner) {
      try session.largeObjects.remove(object.id)
    }
    let rules = session.catalog.entries(of: .access).map(AccessRules.init)
    let databases = Set(session.catalog.entries(of: .database).map(\.id))
    let owned = rules.filter {
      ids.contains($0.owner) && $0.object != 0 && !databases.contains($0.object)
        && session.names.isInCurrentDatabase($0.object)
    }.map { CatalogPart.object($0.object) }
    try session.dropper.drop(owned, isCascade: behavior == .cascade)
    for rule in rules
    where session.catalog.objects[rule.id] != nil && rule.grants != nil
      && session.names.isInCurrentDatabase(rule.object)
    {
      session.grants.changeAccess(of: rule.object) {
        $0.grants?.removeAll { ids.contains($0.grantee) }
      }
    }
    for var policy in session.catalog.entries(of: .policy).map(Policy.init)
    where policy.roles.contains(where: ids.contains)
      && session.names.isInCurrentDatabase(policy.table)
    {
      policy.roles.removeAll(where: ids.contains)
      if policy.roles.isEmpty {
        session.catalogEditor.remove(policy.id)
      } else {
        session.catalogEditor.put(.entry(policy.entry))
      }
    }
    for entry in session.names.entries(of: .defaultPrivileges) {
      var rules = DefaultPrivileges(entry)
      rules.grants.removeAll { ids.contains($0.grantee) }
      if ids.contains(rules.owner) || rules.isEmpty {
        session.catalogEditor.remove(entry.id)
      } else {
        session.catalogEditor.put(.entry(rules.entry))
      }
    }
    return session.tag("DROP OWNED")
  }
}

extension CatalogObject {
  /// Whether the object has its own owner, rather than being part of another object.
  var isOwned: Bool {
    switch self {
    case .relation, .routine, .schema, .extension: true
    case .type(let type): type.relation == nil && !type.info.isArray
    case .index: false
    case .entry(let entry): [.database, .publication].contains(entry.kind) || entry.isInSchema
    }
  }

  /// The object's kind in ALTER DEFAULT PRIVILEGES; nil if that command does not cover it.
  fileprivate var defaultPrivilegeKind: ObjectKind? {
    switch self {
    case .relation(let relation): relation.kind == .sequence ? .sequence : .table
    case .routine: .function
    case .schema: .schema
    case .type: .type
    case .index, .extension, .entry: nil
    }
  }
}
