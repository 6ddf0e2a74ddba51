import EngineAPI
import SQLSyntax

/// Checks privileges and ownership against each object's access control list (``AccessRules``).
///
/// **Source:** PostgreSQL 15, manual, "Privileges"; aclchk.c.
struct AccessControl {
  let session: any BindingContext

  /// An object's owner and ACL; nil if it has no entry.
  func accessRules(of object: ObjectID) -> AccessRules? {
    guard case .entry(let entry)? = session.catalog.find(.entry(.access), "access", in: object)
    else { return nil }
    return AccessRules(entry)
  }

  /// The built-in default grants, which apply until an object's ACL is changed.
  private func defaultGrants(on object: ObjectID) -> [AccessRules.Grant] {
    func publicGrants(_ privileges: AccessRules.Privilege...) -> [AccessRules.Grant] {
      privileges.map {
        AccessRules.Grant(grantee: Role.publicID, grantor: owner(of: object), privilege: $0)
      }
    }
    // The first database has ID 0 and no catalog object.
    if object == 0 { return publicGrants(.temporary, .connect) }
    switch session.catalog.objects[object] {
    case .routine: return publicGrants(.execute)
    case .type: return publicGrants(.usage)
    case .schema(let schema) where schema.name == "public" || schema.id < Catalog.firstUserID:
      return publicGrants(.usage)
    case .relation(let relation) where relation.isSystem:
      return Self.restrictedCatalogs.contains(relation.name) ? [] : publicGrants(.select)
    case .entry(let entry) where entry.kind == .database:
      return entry.id < Catalog.firstUserID
        ? publicGrants(.connect) : publicGrants(.temporary, .connect)
    default: return []
    }
  }

  /// The system tables that PUBLIC may not read.
  private static let restrictedCatalogs = [
    "pg_authid", "pg_shadow", "pg_largeobject", "pg_statistic_ext_data", "pg_file_settings",
    "pg_hba_file_rules", "pg_ident_file_mappings", "pg_user_mapping",
    "pg_replication_origin_status",
  ]

  /// The built-in functions that PUBLIC may not call. Each checks for a superuser when it runs.
  static let restrictedFunctions = [
    "pg_reload_conf", "pg_promote", "pg_switch_wal", "pg_wal_replay_pause", "pg_wal_replay_resume",
    "pg_stat_reset", "pg_stat_reset_shared", "pg_stat_reset_single_table_counters",
    "pg_stat_statements_reset", "lo_import", "lo_export",
  ]

  func grants(on object: ObjectID) -> [AccessRules.Grant] {
    accessRules(of: object)?.grants ?? defaultGrants(on: object)
  }

  /// Whether a role has a privilege.
  /// - Parameter column: an attribute index. A privilege on the whole table also suffices.
  func hasPrivilege(
    _ privilege: AccessRules.Privilege, _ object: ObjectID, as id: ObjectID, column: Int? = nil,
    grantable: Bool = false
  ) -> Bool {
    if session.roles.role(id)?.has(.superuser) == true { return true }
    let held = session.roles.rolesHeld(by: id)
    if held.contains(owner(of: object)),
      grantable || accessRules(of: object)?.revokedFromOwner.contains(privilege) != true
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

  /// Whether membership in `pg_read_all_data` or `pg_write_all_data` implies the privilege.
  private static func isImplied(_ privilege: AccessRules.Privilege, by held: Set<ObjectID>) -> Bool
  {
    switch privilege {
    case .select: held.contains(6181)
    case .insert, .update, .delete: held.contains(6182)
    case .usage: held.contains(6181) || held.contains(6182)
    default: false
    }
  }

  /// Checks that the current role has a privilege on an object.
  /// - Parameter privileges: any one of these suffices.
  /// - Throws: 42501.
  func require(_ privileges: AccessRules.Privilege..., on object: CatalogObject)
    throws(EngineError)
  {
    guard !session.roles.isSuperuser else { return }
    let role = session.roles.current.id
    guard privileges.contains(where: { hasPrivilege($0, object.id, as: role) }) else {
      throw denied(object)
    }
  }

  func denied(_ object: CatalogObject) -> EngineError {
    .sql(
      .insufficientPrivilege, "permission denied for \(accessWord(object)) \(accessName(object))")
  }

  /// The object's kind, as worded in a permission error.
  func accessWord(_ object: CatalogObject) -> String {
    switch object {
    case .relation(let relation):
      relation.kind == .composite ? "type" : relation.kind.objectKind.rawValue
    case .routine(let routine): routine.kind.displayName
    case .schema: "schema"
    case .type: "type"
    case .index: "index"
    case .extension: "extension"
    case .entry(let entry): entry.kind.rawValue
    }
  }

  /// The object's name in a permission error. A function's name omits its argument types.
  func accessName(_ object: CatalogObject) -> String {
    if case .routine(let routine) = object { routine.name } else { object.name }
  }

  // MARK: - Schemas

  /// Whether the current role may look up names in a schema (USAGE).
  func hasUsage(_ schema: ObjectID) -> Bool {
    session.roles.isSuperuser || Catalog.isSystem(schema: schema)
      || Catalog.isTemporary(schema) || hasPrivilege(.usage, schema, as: session.roles.current.id)
  }

  /// Checks the USAGE privilege on the schema of a qualified name.
  func requireUsage(of schema: Identifier?) throws(EngineError) {
    guard let schema, let id = session.names.schema(named: schema.text), !hasUsage(id) else {
      return
    }
    throw .sql(
      .insufficientPrivilege, "permission denied for schema \(schema.text)", at: schema.span)
  }

  /// Checks the CREATE privilege on a schema.
  func requireCreate(in schema: ObjectID, as role: ObjectID? = nil) throws(EngineError) {
    guard !session.roles.isSuperuser, !Catalog.isTemporary(schema),
      !hasPrivilege(.create, schema, as: role ?? session.roles.current.id)
    else { return }
    throw .sql(
      .insufficientPrivilege, "permission denied for schema \(session.catalog.schemaName(schema))")
  }

  func owner(of object: ObjectID) -> ObjectID {
    // An index has the same owner as its table.
    if case .index(let index)? = session.catalog.objects[object] {
      return owner(of: index.relation)
    }
    if let rules = accessRules(of: object) { return rules.owner }
    let isPublic =
      object == Catalog.publicSchema || DatabaseDefinition.templateSchemas.contains(object)
    return isPublic ? Role.databaseOwnerID : Role.superuserID
  }

  /// Whether the current role is a superuser or has the privileges of the object's owner.
  func owns(_ object: CatalogObject) -> Bool {
    session.roles.isSuperuser
      || session.roles.rolesHeld(by: session.roles.current.id).contains(owner(of: object.id))
  }

  /// Checks that the current role has the owner's privileges, as ALTER and DROP require.
  /// - Parameter word: the object kind for the error message; nil for its actual kind.
  func requireOwner(of object: CatalogObject, as word: String? = nil) throws(EngineError) {
    guard !owns(object) else { return }
    throw .sql(
      .insufficientPrivilege, "must be owner of \(word ?? accessWord(object)) \(accessName(object))"
    )
  }

  /// Checks the table or column privileges of a request. Throws 42501 if they are missing.
  func require(_ request: AccessRequest) throws(EngineError) {
    guard request.isUnconditional || !request.attributes.isEmpty,
      let relation = session.catalog.relation(request.relation)
    else { return }
    func isGranted(_ column: Int?) -> Bool {
      hasPrivilege(request.privilege, relation.id, as: request.role, column: column)
    }
    if isGranted(nil) { return }
    let isGrantedByColumn =
      request.attributes.isEmpty
      ? relation.liveColumns.contains { isGranted($0.index) }
      : request.attributes.allSatisfy { isGranted($0) }
    guard isGrantedByColumn else { throw denied(.relation(relation)) }
  }

  /// The role that reads a view's tables: its owner, or the caller with `security_invoker`.
  func actingRole(within view: Relation) -> ObjectID? {
    view.hasFlag("security_invoker") ? nil : owner(of: view.id)
  }

  /// An object's ACL items, such as `ann=arwdDxt/ann`, `bob=r*/ann` or `=r/ann`: grantee,
  /// privileges and grantor. `*` marks the grant option.
  /// - Parameter column: an attribute index for a column's ACL; nil for the object's own.
  /// - Returns: nil if the object has the default ACL.
  func accessList(of object: CatalogObject, column: Int? = nil) -> [String]? {
    let rules = accessRules(of: object.id)
    let all = grants(on: object.id)
    let granted = all.filter { $0.column == column }
    guard column == nil else { return granted.isEmpty ? nil : accessItems(granted) }
    var isChanged = rules?.grants != nil && (all.isEmpty || !granted.isEmpty)
    if case .schema = object, !granted.isEmpty { isChanged = true }
    let withheld = rules?.revokedFromOwner ?? []
    guard isChanged || !withheld.isEmpty else { return nil }
    let owner = owner(of: object.id)
    let own = Self.applicablePrivileges(on: object).filter { !withheld.contains($0) }.map {
      AccessRules.Grant(grantee: owner, grantor: owner, privilege: $0)
    }
    switch object {
    case .relation, .schema: return accessItems(own + granted)
    case .entry(let entry) where entry.kind == .largeObject: return accessItems(own + granted)
    default:
      // The privileges that PUBLIC starts with precede the owner's.
      let initial = granted.prefix { $0.grantee == Role.publicID }
      return accessItems(initial + own + granted.dropFirst(initial.count))
    }
  }

  /// One item for each pair of grantee and grantor, in the order of their first grants.
  func accessItems(_ grants: [AccessRules.Grant]) -> [String] {
    var lines: [(grantee: ObjectID, grantor: ObjectID, letters: [Character: Bool])] = []
    for grant in grants {
      let position = lines.firstIndex { $0.grantee == grant.grantee && $0.grantor == grant.grantor }
      if position == nil { lines.append((grant.grantee, grant.grantor, [:])) }
      lines[position ?? lines.count - 1].letters[grant.privilege.letter] = grant.isGrantable
    }
    func name(_ id: ObjectID) -> String {
      id == Role.publicID ? "" : Self.itemName(session.roles.role(id)?.name ?? "\(id)")
    }
    return lines.map { line in
      let letters = AccessRules.Privilege.aclOrder.map(\.letter).compactMap { letter in
        line.letters[letter].map { "\(letter)\($0 ? "*" : "")" }
      }
      return "\(name(line.grantee))=\(letters.joined())/\(name(line.grantor))"
    }
  }

  /// A role's name in an ACL item, quoted if it has more than letters, digits and underscores.
  static func itemName(_ name: String) -> String {
    if name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }) { return name }
    return "\"" + name.flatMap { $0 == "\"" ? [$0, $0] : [$0] } + "\""
  }

  static func applicablePrivileges(on object: CatalogObject) -> [AccessRules.Privilege] {
    switch object {
    case .relation(let relation) where relation.kind == .sequence: [.usage, .select, .update]
    case .relation, .index: [.select, .insert, .update, .delete, .truncate, .references, .trigger]
    case .schema: [.usage, .create]
    case .routine: [.execute]
    case .type, .extension: [.usage]
    case .entry(let entry) where entry.kind == .largeObject: [.select, .update]
    case .entry: [.create, .connect, .temporary]
    }
  }
}

extension Relation {
  /// Whether a Boolean option, such as `security_barrier`, is on.
  func hasFlag(_ name: String) -> Bool {
    options.contains { option in
      ["true", "on", "yes", "1", "t", "y"].contains { option == name + "=" + $0 }
    }
  }
}
