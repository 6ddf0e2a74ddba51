import Core
import SQLSyntax

/// Whose things are, from the moment they are made.
extension SQLSession {
  func owner(of object: ObjectID) -> ObjectID {
    // An index is whose its table is.
    if case .index(let index)? = catalog.objects[object] { return owner(of: index.relation) }
    return accessRules(of: object)?.owner ?? Role.superuserID
  }

  /// As whom a SECURITY DEFINER function runs, and whoever has all of a role's privileges acts.
  func owns(_ object: CatalogObject) -> Bool {
    isSuperuser || rolesHeld(by: currentRole.id).contains(owner(of: object.id))
  }

  /// Only the owner, and whoever has its privileges, may change or drop a thing.
  /// - Parameter word: how the error calls it; nil for what it is.
  func requireOwner(of object: CatalogObject, as word: String? = nil) throws(EngineError) {
    guard !owns(object) else { return }
    throw .sql("42501", "must be owner of \(word ?? accessWord(object)) \(accessName(object))")
  }

  /// Who is named as an owner: only somebody as whom the role may act, or a function that runs as
  /// its owner would do anything for anybody.
  func ownerID(_ name: RoleName) throws(EngineError) -> ObjectID {
    let id = try roleID(name)
    guard isSuperuser || rolesHeld(by: currentRole.id, all: true).contains(id) else {
      throw .sql("42501", "must be member of role \"\(role(id)?.name ?? "public")\"")
    }
    return id
  }

  func setOwner(of object: ObjectID, to owner: ObjectID) {
    // Who owns nothing in particular needs no entry.
    guard owner != self.owner(of: object) else { return }
    changeAccess(of: object) { rules in
      let before = rules.owner
      rules.owner = owner
      rules.grants = rules.grants?.map { grant in
        var grant = grant
        if grant.grantee == before { grant.grantee = owner }
        if grant.grantor == before { grant.grantor = owner }
        return grant
      }
      // The owner has everything without being given it.
      rules.grants?.removeAll { $0.grantee == owner }
    }
    // What draws a table's numbers goes with it.
    for other in catalog.relations where other.owner?.relation == object {
      setOwner(of: other.id, to: owner)
    }
  }

  /// What is made belongs to whoever makes it, with the privileges that ALTER DEFAULT PRIVILEGES
  /// has promised. What draws the numbers of a column belongs to whoever has the table.
  func settleOwner(of object: CatalogObject) {
    guard object.isOwned else { return }
    var owner = currentRole.id
    if case .relation(let relation) = object, let table = relation.owner?.relation,
      catalog.objects[table] != nil
    {
      owner = self.owner(of: table)
    }
    if owner != Role.superuserID { setOwner(of: object.id, to: owner) }
    guard let kind = object.defaultPrivilegeKind else { return }
    let defaults = catalog.entries(of: .defaultPrivileges).map(DefaultPrivileges.init).filter {
      $0.owner == owner && $0.kind == kind && ($0.schema == 0 || $0.schema == object.schemaID)
    }
    guard !defaults.isEmpty else { return }
    var grants = grants(on: object.id)
    if defaults.contains(where: \.isWithoutPublic) {
      grants.removeAll { $0.grantee == Role.publicID }
    }
    for grant in defaults.flatMap(\.grants) where !grants.contains(grant) { grants.append(grant) }
    changeAccess(of: object.id) { $0.grants = grants }
  }

  // OWNER TO.

  /// ALTER … OWNER TO, but for relations.
  func setOwner(_ statement: SetOwnerStatement) throws(EngineError) -> Outcome {
    let owner = try ownerID(statement.owner)
    let result = tag("ALTER \(statement.kind.rawValue.uppercased())")
    let object: CatalogObject?
    switch (statement.kind, statement.object) {
    case (.type, .type(let name)), (.domain, .type(let name)):
      object = .type(try userType(name.name))
    case (.textSearchConfiguration, .name(let name)):
      object = findSearchObject(name, .searchConfiguration).map { .entry($0) }
    case (.textSearchDictionary, .name(let name)):
      object = findSearchObject(name, .searchDictionary).map { .entry($0) }
    case (.schema, .name), (.database, .name), (_, .function):
      object = try grantTarget(statement.object, statement.kind)
    default: object = nil
    }
    guard let object else { return result }
    if object.schemaID != 0 { try requireCreation(in: object.schemaID, as: owner) }
    setOwner(of: object.id, to: owner)
    return result
  }

  func reassignOwned(from roles: [RoleName], to role: RoleName) throws(EngineError) -> Outcome {
    var from: [ObjectID] = []
    for name in roles + [role] {
      let id = try roleID(name)
      guard isSuperuser || rolesHeld(by: currentRole.id).contains(id) else {
        throw .sql("42501", "permission denied to reassign objects")
      }
      from.append(id)
    }
    let owner = from.removeLast()
    try refusePinned(from, "reassign ownership of")
    for rules in catalog.entries(of: .access).map(AccessRules.init)
    where from.contains(rules.owner) && isHere(rules.object) {
      setOwner(of: rules.object, to: owner)
    }
    return tag("REASSIGN OWNED")
  }

  private func refusePinned(_ roles: [ObjectID], _ verb: String) throws(EngineError) {
    guard roles.contains(Role.superuserID) else { return }
    throw .sql(
      "2BP01",
      "cannot \(verb) objects owned by role postgres because they are required by the database "
        + "system")
  }

  func dropOwned(by roles: [RoleName], _ behavior: DropBehavior?) throws(EngineError) -> Outcome {
    var ids: [ObjectID] = []
    for role in roles {
      let id = try roleID(role)
      guard isSuperuser || rolesHeld(by: currentRole.id).contains(id) else {
        throw .sql("42501", "permission denied to drop objects")
      }
      ids.append(id)
    }
    try refusePinned(ids, "drop")
    let rules = catalog.entries(of: .access).map(AccessRules.init)
    let databases = Set(catalog.entries(of: .database).map(\.id))
    let owned = rules.filter {
      ids.contains($0.owner) && $0.object != 0 && !databases.contains($0.object)
        && isHere($0.object)
    }.map { CatalogPart.object($0.object) }
    try drop(owned, isCascade: behavior == .cascade)
    for rule in rules
    where catalog.objects[rule.id] != nil && rule.grants != nil && isHere(rule.object) {
      changeAccess(of: rule.object) { $0.grants?.removeAll { ids.contains($0.grantee) } }
    }
    for var policy in catalog.entries(of: .policy).map(Policy.init)
    where policy.roles.contains(where: ids.contains) && isHere(policy.table) {
      policy.roles.removeAll(where: ids.contains)
      if policy.roles.isEmpty { remove(policy.id) } else { put(.entry(policy.entry)) }
    }
    for entry in catalog.entries(of: .defaultPrivileges)
    where isHere(DefaultPrivileges(entry).schema) {
      var rules = DefaultPrivileges(entry)
      rules.grants.removeAll { ids.contains($0.grantee) }
      if ids.contains(rules.owner) || rules.isEmpty {
        remove(entry.id)
      } else {
        put(.entry(rules.entry))
      }
    }
    return tag("DROP OWNED")
  }
}

extension CatalogObject {
  /// Whether it has an owner of its own, and is no part of another thing.
  var isOwned: Bool {
    switch self {
    case .relation, .routine, .schema, .extension: true
    case .type(let type): type.relation == nil && !type.info.isArray
    case .index: false
    case .entry(let entry): entry.kind == .database || entry.isInSchema
    }
  }

  /// Under which word ALTER DEFAULT PRIVILEGES speaks of it; nil if it does not.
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
