import EngineAPI
import SQLSyntax

/// Looks up roles and their memberships, and determines the session user and the current user.
///
/// The chosen roles are stored as settings, so a rollback also undoes SET ROLE.
struct SessionRoles {
  let session: SQLSession

  /// The session user: the role that connected, unless SET SESSION AUTHORIZATION changed it.
  var sessionRole: Role { chosenRole("session_authorization") ?? Role.superuser }

  /// The role that `\connect` logged in as, ignoring SET SESSION AUTHORIZATION; nil for the
  /// superuser.
  var connectedRole: Role? {
    session.settings.values["loupe.user"].flatMap { ObjectID($0) }.map {
      role($0) ?? Role(id: $0, name: "")
    }
  }

  /// The current user: the owner of a running SECURITY DEFINER function, or else the role from SET
  /// ROLE, or else the session user.
  var current: Role {
    if let definer = session.security.definers.last {
      return role(definer) ?? Role(id: definer, name: "")
    }
    return chosenRole("role") ?? sessionRole
  }

  var sessionUser: String { sessionRole.name }
  var currentUser: String { current.name }

  /// The role stored in a setting. It is looked up by OID, because its name may have been changed
  /// or reused. A dropped role has no privileges.
  private func chosenRole(_ setting: String) -> Role? {
    guard let name = session.settings.values[setting], name != "none" else { return nil }
    guard let id = session.settings.values["loupe." + setting].flatMap({ ObjectID($0) }) else {
      return role(named: name) ?? Role(id: .max, name: name)
    }
    return role(id) ?? Role(id: id, name: name)
  }

  /// Stores a role in the `role` or `session_authorization` setting; nil resets it to the default.
  func choose(_ role: Role?, _ setting: String, isLocal: Bool) {
    session.settings.put(setting, role?.name, isLocal: isLocal)
    session.settings.put("loupe." + setting, role.map { String($0.id) }, isLocal: isLocal)
    session.settings.put("is_superuser", isSuperuser ? nil : "off", isLocal: isLocal)
  }

  /// Whether the current user is a superuser. The common case of no role change has a fast path.
  var isSuperuser: Bool {
    if session.security.definers.isEmpty, session.settings.values["role"] == nil,
      session.settings.values["session_authorization"] == nil
    {
      return true
    }
    return current.has(.superuser)
  }

  /// ``Role/superuser`` with its password, which is in the catalog once it has been set.
  var storedSuperuser: Role { role(named: Role.superuserName) ?? Role.superuser }

  var all: [Role] {
    [storedSuperuser] + Role.predefined
      + session.catalog.entries(of: .role).map(Role.init).filter { $0.id != Role.superuserID }
  }

  func role(named name: String) -> Role? {
    if case .entry(let entry)? = session.catalog.find(.entry(.role), name, in: 0) {
      return Role(entry)
    }
    if name == Role.superuserName { return Role.superuser }
    return Role.predefined.first { $0.name == name }
  }

  func role(_ id: ObjectID) -> Role? {
    if id == Role.superuserID { return Role.superuser }
    if case .entry(let entry)? = session.catalog.objects[id], entry.kind == .role {
      return Role(entry)
    }
    return Role.predefined.first { $0.id == id }
  }

  func requireRole(_ name: Identifier) throws(EngineError) -> Role {
    guard let role = role(named: name.text) else {
      let names = all.map(\.name)
      throw .sql(
        .undefinedObject, "role \"\(name.text)\" does not exist", at: name.span,
        hint: NearestName.hint(name.text, among: names)
          ?? "CREATE ROLE \(Deparser.quoted(name.text)) makes it.")
    }
    return role
  }

  /// Resolves a role specification to its OID; ``Role/publicID`` for PUBLIC.
  func roleID(_ name: RoleName) throws(EngineError) -> ObjectID {
    switch name {
    case .named(let name): try requireRole(name).id
    case .currentRole, .currentUser: current.id
    case .sessionUser: sessionRole.id
    case .isPublic: Role.publicID
    }
  }

  /// A role and all roles whose privileges it inherits.
  /// - Parameter all: whether to include roles that are available only through SET ROLE.
  func rolesHeld(by id: ObjectID, all: Bool = false) -> Set<ObjectID> {
    var held: Set<ObjectID> = [id]
    var open = [id]
    while let next = open.popLast() {
      guard let role = role(next), all || role.has(.inherit) else { continue }
      for membership in role.memberships where held.insert(membership.role).inserted {
        open.append(membership.role)
      }
    }
    if held.contains(session.privileges.owner(of: session.databaseID)) {
      held.insert(Role.databaseOwnerID)
    }
    return held
  }

  /// Runs SET ROLE or SET SESSION AUTHORIZATION.
  /// - Parameter name: the new role; nil (or `none` for SET ROLE) restores the default.
  func changeRole(_ setting: String, to name: String?, isLocal: Bool) throws(EngineError) {
    let isRole = setting == "role"
    guard let name else {
      if !isRole { choose(connectedRole, setting, isLocal: isLocal) }
      return choose(nil, "role", isLocal: isLocal)
    }
    if isRole, name == "none" { return chooseNoRole(isLocal: isLocal) }
    guard let role = role(named: name) else {
      throw .sql(.invalidParameterValue, "role \"\(name)\" does not exist")
    }
    let own = isRole ? sessionRole : connectedRole ?? Role.superuser
    let isAllowed =
      own.has(.superuser) || own.id == role.id
      || isRole && rolesHeld(by: own.id, all: true).contains(role.id)
    guard isAllowed else {
      throw .sql(
        .insufficientPrivilege,
        "permission denied to set " + (isRole ? "role \"\(name)\"" : "session authorization"))
    }
    choose(role, setting, isLocal: isLocal)
    if !isRole { chooseNoRole(isLocal: isLocal) }
  }

  /// Runs SET ROLE NONE, which also overrides the session's initial role.
  private func chooseNoRole(isLocal: Bool) {
    guard session.settings.layers.initial["role"] != nil else {
      return choose(nil, "role", isLocal: isLocal)
    }
    session.settings.put("role", "none", isLocal: isLocal)
    session.settings.put("is_superuser", isSuperuser ? nil : "off", isLocal: isLocal)
  }
}
