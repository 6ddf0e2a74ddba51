import EngineAPI
import SQLSyntax

/// Runs CREATE, ALTER and DROP ROLE, and grants and revokes role memberships.
///
/// **Source:** PostgreSQL 15, user.c.
struct RoleCommands {
  let session: SQLSession

  func createRole(_ statement: CreateRoleStatement) throws(EngineError) -> Outcome {
    let name: Identifier
    switch statement.name {
    case .named(let given): name = given
    case .isPublic: throw .sql(.reservedName, "role name \"public\" is reserved")
    case .currentRole: throw Self.specialName("CURRENT_ROLE")
    case .currentUser: throw Self.specialName("CURRENT_USER")
    case .sessionUser: throw Self.specialName("SESSION_USER")
    }
    try requireCreateRole("create role")
    try refuseReserved(name.text, at: name.span)
    guard session.roles.role(named: name.text) == nil else {
      throw .sql(.duplicateObject, "role \"\(name.text)\" already exists", at: name.span)
    }
    var role = Role(id: session.database.newObjectID(), name: name.text)
    if statement.kind == .user { role.attributes.insert(.login) }
    try apply(statement.options, to: &role)
    for attribute in Role.Attribute.superuserOnlyAttributes
    where role.has(attribute) && !session.roles.isSuperuser {
      let word = attribute == .superuser ? "superusers" : "\(attribute.rawValue) users"
      throw .sql(.insufficientPrivilege, "must be superuser to create \(word)")
    }
    session.catalogEditor.put(.entry(role.entry))
    session.login.warnOfOpenLogin(as: role)
    for option in statement.options where ["role", "user", "admin"].contains(option.name.text) {
      for member in Self.names(of: option) {
        try add(role, to: Identifier(member), isAdmin: option.name.text == "admin")
      }
    }
    return session.tag("CREATE ROLE")
  }

  private static func specialName(_ word: String) -> EngineError {
    .sql(.reservedName, "\(word) cannot be used as a role name here")
  }

  private func refuseReserved(_ name: String, at span: SyntaxSpan = .none) throws(EngineError) {
    guard name.hasPrefix("pg_") || name == "none" || name == "public" else { return }
    throw .sql(
      .reservedName, "role name \"\(name)\" is reserved", at: span,
      detail: name.hasPrefix("pg_") ? "Role names starting with \"pg_\" are reserved." : nil)
  }

  private func requireCreateRole(_ words: String) throws(EngineError) {
    guard session.roles.isSuperuser || session.roles.current.has(.createrole) else {
      throw .sql(.insufficientPrivilege, "permission denied to \(words)")
    }
  }

  private static func names(of option: OptionSetting) -> [String] {
    if case .list(let values)? = option.value { values.map(\.text) } else { [] }
  }

  /// The role attribute that an option refers to, and whether the option sets or clears it.
  private static func attribute(_ option: OptionSetting) -> (Role.Attribute, isSet: Bool)? {
    let name = option.name.text
    if let attribute = Role.Attribute(rawValue: name) { return (attribute, true) }
    guard name.hasPrefix("no"), let attribute = Role.Attribute(rawValue: String(name.dropFirst(2)))
    else { return nil }
    return (attribute, false)
  }

  private func apply(_ options: [OptionSetting], to role: inout Role) throws(EngineError) {
    for option in options {
      if let (attribute, isSet) = Self.attribute(option) {
        if isSet {
          role.attributes.insert(attribute)
        } else {
          role.attributes.remove(attribute)
        }
        continue
      }
      switch option.name.text {
      case "connection limit": role.connectionLimit = option.value.flatMap { Int($0.text) } ?? -1
      case "valid until":
        role.validUntil = try session.login.canonicalTimestamp(option.value?.text ?? "")
      case "password":
        role.passwordVerifier = session.login.passwordVerifier(for: option.value?.text, of: role)
      case "in role":
        for name in Self.names(of: option) {
          let group = try session.roles.requireRole(Identifier(name))
          try requireAdmin(of: group)
          role.memberships.append(Role.Membership(role: group.id, isAdmin: false))
        }
      default: break
      }
    }
  }

  func alterRole(_ statement: AlterRoleStatement) throws(EngineError) -> Outcome {
    let role = try statement.role.map { (name) throws(EngineError) -> Role in
      guard let role = session.roles.role(try session.roles.roleID(name)) else {
        throw .sql(.reservedName, "role name \"public\" is reserved")
      }
      return role
    }
    if statement.set != nil || statement.reset != nil {
      return try StoredSettingCommands(session: session).alterRole(role, statement)
    }
    guard var role else { throw .syntax("ALTER ROLE ALL only takes a setting") }
    try requireChange(of: role, by: statement.options)
    if role.id == Role.superuserID { role = session.roles.storedSuperuser }
    let before = role
    try apply(statement.options, to: &role)
    if role.id == Role.superuserID {
      // The bootstrap superuser keeps its attributes, even if a cluster dump tries to change them.
      if role.attributes != before.attributes {
        session.notice(
          "the attributes of role \"\(role.name)\" cannot be changed, and were kept")
      }
      (role.attributes, role.memberships) = (before.attributes, before.memberships)
    }
    session.catalogEditor.put(.entry(role.entry))
    if role.passwordVerifier != before.passwordVerifier || role.has(.login) && !before.has(.login) {
      session.login.warnOfOpenLogin(as: role, hadPassword: before.passwordVerifier != nil)
    }
    return session.tag("ALTER ROLE")
  }

  private func requireChange(of role: Role, by options: [OptionSetting]) throws(EngineError) {
    guard !session.roles.isSuperuser else { return }
    let changed = options.compactMap { Self.attribute($0)?.0 }
    if role.has(.superuser) || changed.contains(.superuser) {
      throw .sql(
        .insufficientPrivilege,
        "must be superuser to alter superuser roles or change superuser attribute")
    }
    if role.has(.replication) || changed.contains(.replication) {
      throw .sql(
        .insufficientPrivilege,
        "must be superuser to alter replication roles or change replication attribute")
    }
    if changed.contains(.bypassrls) {
      throw .sql(.insufficientPrivilege, "must be superuser to change bypassrls attribute")
    }
    let isOwnPassword =
      role.id == session.roles.current.id && options.allSatisfy { $0.name.text == "password" }
    guard session.roles.current.has(.createrole) || isOwnPassword else {
      throw .sql(.insufficientPrivilege, "permission denied")
    }
  }

  func renameRole(_ name: Identifier, to new: String) throws(EngineError) {
    var role = try session.roles.requireRole(name)
    if role.id == session.roles.sessionRole.id {
      throw .sql(.featureNotSupported, "session user cannot be renamed")
    }
    if role.id == session.roles.current.id {
      throw .sql(.featureNotSupported, "current user cannot be renamed")
    }
    try refuseReserved(role.name, at: name.span)
    try refuseReserved(new)
    guard session.roles.role(named: new) == nil else {
      throw .sql(.duplicateObject, "role \"\(new)\" already exists")
    }
    if role.has(.superuser), !session.roles.isSuperuser {
      throw .sql(.insufficientPrivilege, "must be superuser to rename superusers")
    }
    try requireCreateRole("rename role")
    // The bootstrap superuser has no catalog entry to rename.
    guard role.id != Role.superuserID else { throw .unsupported("renaming this role") }
    role.name = new
    // An MD5 verifier is salted with the role name, so renaming invalidates it.
    if role.passwordVerifier.map(PasswordVerifier.isMD5) == true {
      role.passwordVerifier = nil
      session.notice("MD5 password cleared because of role rename")
      session.login.warnOfOpenLogin(as: role, hadPassword: true)
    }
    session.catalogEditor.put(.entry(role.entry))
  }

  func dropRoles(_ statement: DropStatement) throws(EngineError) -> Outcome {
    try requireCreateRole("drop role")
    for case .name(let name) in statement.objects {
      guard let role = session.roles.role(named: name.name.text) else {
        let message = "role \"\(name.name.text)\" does not exist"
        guard statement.ifExists else { throw .sql(.undefinedObject, message, at: name.span) }
        session.notice(message + ", skipping")
        continue
      }
      if role.id == session.roles.current.id {
        throw .sql(.objectInUse, "current user cannot be dropped")
      }
      if role.id == session.roles.sessionRole.id {
        throw .sql(.objectInUse, "session user cannot be dropped")
      }
      if role.has(.superuser), !session.roles.isSuperuser {
        throw .sql(.insufficientPrivilege, "must be superuser to drop superusers")
      }
      guard role.id >= Catalog.firstUserID else {
        throw .sql(
          .dependentObjectsStillExist,
          "cannot drop role \(role.name) because it is required by the database system")
      }
      try refuseOwner(role)
      StoredSettingCommands(session: session).removeSettings(ofRole: role.id)
      session.catalogEditor.remove(role.id)
      var initial = session.roles.storedSuperuser
      if !exchange(&initial.hasOutlivedRole, with: true) {
        session.catalogEditor.put(.entry(initial.entry))
      }
      for var other in session.catalog.entries(of: .role).map(Role.init)
      where other.memberships.contains(where: { $0.role == role.id }) {
        other.memberships.removeAll { $0.role == role.id }
        session.catalogEditor.put(.entry(other.entry))
      }
    }
    return session.tag("DROP ROLE")
  }

  private func refuseOwner(_ role: Role) throws(EngineError) {
    var lines: [String] = []
    var countsElsewhere: [ObjectID: Int] = [:]
    func add(_ line: String, for entry: CatalogEntry) {
      guard case .database(let id) = session.catalog.scope(of: .entry(entry)),
        id != session.databaseID
      else { return lines.append(line) }
      countsElsewhere[id, default: 0] += 1
    }
    for entry in session.catalog.entries(of: .access) {
      let rules = AccessRules(entry)
      guard rules.object == 0 || session.catalog.objects[rules.object] != nil else { continue }
      let thing =
        session.catalog.objects[rules.object].map { session.describer.describe($0) }
        ?? "database \(Catalog.defaultDatabaseName)"
      if rules.owner == role.id {
        add("owner of \(thing)", for: entry)
      } else if rules.grants?.contains(where: { $0.grantee == role.id }) == true {
        add("privileges for \(thing)", for: entry)
      }
    }
    for entry in session.catalog.entries(of: .policy) where Policy(entry).roles.contains(role.id) {
      add("target of policy \(Policy(entry).name)", for: entry)
    }
    for entry in session.catalog.entries(of: .defaultPrivileges)
    where DefaultPrivileges(entry).mentions(role.id) {
      add("default privileges", for: entry)
    }
    for id in session.largeObjects.objects(ownedBy: role.id) {
      let line = "owner of large object \(id)"
      if session.largeObjects.existingEntry(of: id) == nil { lines.append(line) }
    }
    for database in session.catalog.databases {
      guard let count = countsElsewhere[database.id] else { continue }
      lines.append("\(count) object\(count == 1 ? "" : "s") in database \(database.name)")
    }
    guard !lines.isEmpty else { return }
    throw .sql(
      .dependentObjectsStillExist,
      "role \"\(role.name)\" cannot be dropped because some objects depend on it",
      hint: "DROP OWNED BY \(Deparser.quoted(role.name)) takes them away.",
      detail: lines.joined(separator: "\n"))
  }

  // MARK: - Memberships

  /// Checks that the current role may change a group's members. A superuser group requires a
  /// superuser, to prevent privilege escalation.
  private func requireAdmin(of group: Role) throws(EngineError) {
    guard !session.roles.isSuperuser else { return }
    if group.has(.superuser) {
      throw .sql(.insufficientPrivilege, "must be superuser to alter superusers")
    }
    let held = session.roles.rolesHeld(by: session.roles.current.id, all: true)
    let isAdmin = held.contains { id in
      session.roles.role(id)?.memberships.contains { $0.role == group.id && $0.isAdmin } == true
    }
    guard session.roles.current.has(.createrole) || isAdmin else {
      throw .sql(.insufficientPrivilege, "must have admin option on role \"\(group.name)\"")
    }
  }

  private func add(_ group: Role, to member: Identifier, isAdmin: Bool) throws(EngineError) {
    var role = try session.roles.requireRole(member)
    if session.roles.rolesHeld(by: group.id, all: true).contains(role.id) {
      throw .sql(
        .invalidGrantOperation, "role \"\(group.name)\" is a member of role \"\(role.name)\"")
    }
    let known = role.memberships.first { $0.role == group.id }
    role.memberships.removeAll { $0.role == group.id }
    role.memberships.append(
      Role.Membership(role: group.id, isAdmin: isAdmin || known?.isAdmin == true))
    if role.id != Role.superuserID { session.catalogEditor.put(.entry(role.entry)) }
  }

  func grantRole(_ statement: GrantRoleStatement) throws(EngineError) -> Outcome {
    for name in statement.roles {
      let group = try session.roles.requireRole(name)
      var members: [Role] = []
      for grantee in statement.grantees {
        guard let role = session.roles.role(try session.roles.roleID(grantee)) else {
          throw .sql(.undefinedObject, "role \"public\" does not exist")
        }
        members.append(role)
      }
      try requireAdmin(of: group)
      for var member in members {
        if statement.isGrant {
          try add(group, to: Identifier(member.name), isAdmin: statement.withAdminOption)
          continue
        }
        if statement.withAdminOption {
          for position in member.memberships.indices
          where member.memberships[position].role == group.id {
            member.memberships[position].isAdmin = false
          }
        } else {
          member.memberships.removeAll { $0.role == group.id }
        }
        if member.id != Role.superuserID { session.catalogEditor.put(.entry(member.entry)) }
      }
    }
    return session.tag(statement.isGrant ? "GRANT ROLE" : "REVOKE ROLE")
  }
}

extension Role.Attribute {
  /// The attributes that only a superuser can grant.
  fileprivate static let superuserOnlyAttributes: [Role.Attribute] = [
    .superuser, .replication, .bypassrls,
  ]
}
