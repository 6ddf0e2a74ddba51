import EngineAPI
import SQLSyntax

/// Runs GRANT and REVOKE … ON PARAMETER. Each setting with grants has one catalog entry, which
/// lists the grantees of each privilege.
///
/// **Source:** PostgreSQL 15, manual, "Privileges".
/// **Differs:** only a superuser can grant, and DROP ROLE revokes instead of failing.
struct ParameterPrivileges {
  enum Privilege: String, CaseIterable {
    case set
    case alterSystem = "alter system"

    var letter: String { self == .set ? "s" : "A" }
  }

  let session: SQLSession

  func has(_ privilege: Privilege, on key: String, role: ObjectID) -> Bool {
    if session.roles.role(role)?.has(.superuser) == true { return true }
    guard let entry = entry(of: key) else { return false }
    let held = session.roles.rolesHeld(by: role).union([Role.publicID])
    return !held.isDisjoint(with: grantees(of: privilege, in: entry))
  }

  func grant(_ statement: GrantStatement, to roles: [ObjectID]) throws(EngineError) {
    if statement.isGrant, statement.withGrantOption {
      throw .unsupported("WITH GRANT OPTION on a parameter")
    }
    var privileges = statement.privileges.isEmpty ? Privilege.allCases : []
    for given in statement.privileges {
      guard let privilege = Privilege(rawValue: given.name) else {
        throw .sql(
          .invalidGrantOperation, "invalid privilege type \(given.name.uppercased()) for parameter")
      }
      privileges.append(privilege)
    }
    for case .name(let name) in statement.objects {
      let key = try SettingNames.key(of: (name.schema.map { $0.text + "." } ?? "") + name.name.text)
      guard session.roles.isSuperuser else {
        throw .sql(.insufficientPrivilege, "permission denied for parameter \(key)")
      }
      if statement.withGrantOption { continue }
      let entry =
        entry(of: key)
        ?? CatalogEntry(id: session.database.newObjectID(), kind: .parameter, name: key)
      change(entry, privileges, of: roles, isGranted: statement.isGrant)
    }
  }

  func revokeAll(from role: ObjectID) {
    for entry in session.catalog.entries(of: .parameter) {
      change(entry, Privilege.allCases, of: [role], isGranted: false)
    }
  }

  /// The grants on one setting, by grantee.
  func grants(in entry: CatalogEntry) -> [(role: ObjectID, privileges: [Privilege])] {
    Set(Privilege.allCases.flatMap { grantees(of: $0, in: entry) }).sorted().map { role in
      (role, Privilege.allCases.filter { grantees(of: $0, in: entry).contains(role) })
    }
  }

  /// The rows of pg_parameter_acl.
  var rows: [[SQLValue]] {
    let owner = Role.superuserName
    return session.catalog.entries(of: .parameter).map { entry in
      let items = grants(in: entry).filter { $0.role != Role.superuserID }.map { role, privileges in
        let name = session.roles.role(role).map { Deparser.quoted($0.name) } ?? ""
        return "\(name)=\(privileges.map(\.letter).joined())/\(owner)"
      }
      let list = (["\(owner)=sA/\(owner)"] + items).map { SQLValue.text($0) }
      return [CatalogReader.id(entry.id), .text(entry.name), .array(SQLArray(list, of: .aclitem))]
    }
  }

  private func entry(of key: String) -> CatalogEntry? {
    guard case .entry(let entry)? = session.catalog.find(.entry(.parameter), key, in: 0) else {
      return nil
    }
    return entry
  }

  private func grantees(of privilege: Privilege, in entry: CatalogEntry) -> Set<ObjectID> {
    Set(entry[all: privilege.rawValue].compactMap { ObjectID($0) })
  }

  private func change(
    _ entry: CatalogEntry, _ privileges: [Privilege], of roles: [ObjectID], isGranted: Bool
  ) {
    var changed = entry
    for privilege in privileges {
      let before = grantees(of: privilege, in: entry)
      let after = isGranted ? before.union(roles) : before.subtracting(roles)
      changed[all: privilege.rawValue] = after.sorted().map { String($0) }
    }
    guard changed.attributes != entry.attributes else { return }
    if changed.attributes.isEmpty { return session.catalogEditor.remove(entry.id) }
    session.catalogEditor.put(.entry(changed))
  }
}
