import EngineAPI
import SQLSyntax

/// Looks up roles and their memberships, and determines the session user and the current user.
///
/// The chosen roles are stored as settings, so a rollback also undoes SET ROLE.
struct SessionRoles {
  let session: any BindingContext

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
          ?? "CREATE ROLE \(Deparser.quoted(name.text)) makes it."
      ).because(.unknownRole(name: name.text))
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
}
