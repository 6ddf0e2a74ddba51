import EngineAPI
import SQLSyntax

/// Runs ALTER ROLE … SET and ALTER DATABASE … SET, and gives a new session its initial settings.
///
/// **Source:** PostgreSQL 15, manual, "ALTER ROLE" and "ALTER DATABASE".
struct StoredSettingCommands {
  let session: SQLSession

  /// - Parameter role: nil for `ALL`.
  func alterRole(_ role: Role?, _ statement: AlterRoleStatement) throws(EngineError) -> Outcome {
    var scope = StoredSettings.Scope(role: role?.id)
    if let name = statement.database {
      scope.database = try session.databases.databaseObject(named: name).id
    }
    if !session.roles.isSuperuser {
      if let role {
        try requireChange(of: role)
      } else if let name = statement.database {
        _ = try ownedDatabase(name)
      } else {
        throw .sql(.insufficientPrivilege, "must be superuser to alter settings globally")
      }
    }
    try change(scope, statement.set, statement.reset)
    return session.tag("ALTER ROLE")
  }

  func alterDatabase(_ statement: AlterDatabaseStatement) throws(EngineError) -> Outcome {
    let scope = StoredSettings.Scope(database: try ownedDatabase(statement.name))
    try change(scope, statement.set, statement.reset)
    return session.tag("ALTER DATABASE")
  }

  private func requireChange(of role: Role) throws(EngineError) {
    if role.has(.superuser) {
      throw .sql(.insufficientPrivilege, "must be superuser to alter superusers")
    }
    let current = session.roles.current
    guard role.id == current.id || current.has(.createrole) else {
      throw .sql(.insufficientPrivilege, "permission denied")
    }
  }

  private func ownedDatabase(_ name: Identifier) throws(EngineError) -> ObjectID {
    let id = try session.databases.databaseObject(named: name).id
    let held = session.roles.rolesHeld(by: session.roles.current.id)
    guard session.roles.isSuperuser || held.contains(session.privileges.owner(of: id)) else {
      throw .sql(.insufficientPrivilege, "must be owner of database \(name.text)")
    }
    return id
  }

  private func change(_ scope: StoredSettings.Scope, _ set: SetStatement?, _ reset: ResetStatement?)
    throws(EngineError)
  {
    let before = session.catalog.storedSettings(scope)
    var items = before?.items ?? []
    var target = set?.target
    if case .variable(let name)? = reset { target = .variable(name, []) }
    if case .sessionAuthorization? = reset { target = .sessionAuthorization(nil) }
    if let target {
      let (key, value) = try session.settingCommands.validated(target)
      // A custom setting may turn out to be a privileged setting of an extension.
      if SettingDefinition.all[key] == nil {
        try SettingNames.requirePrivilege(on: key, in: session)
      }
      let new = value.map { [(name: SettingNames.displayName(key), value: $0)] } ?? []
      let index = items.firstIndex { $0.name.lowercased() == key }
      items.replaceSubrange(index.map { $0..<$0 + 1 } ?? items.count..<items.count, with: new)
    } else {
      // RESET ALL keeps the settings that the current role may not change.
      items.removeAll { item in
        let key = item.name.lowercased()
        return SettingDefinition.all[key]?.context == .user
          || (try? SettingNames.requirePrivilege(on: key, in: session)) != nil
      }
    }
    guard !items.isEmpty else {
      if let before { session.catalogEditor.remove(before.id) }
      return
    }
    var stored = before ?? StoredSettings(id: session.database.newObjectID(), scope: scope)
    stored.items = items
    session.catalogEditor.put(.entry(stored.entry))
  }

  /// DROP ROLE.
  func removeSettings(ofRole role: ObjectID) {
    ParameterPrivileges(session: session).revokeAll(from: role)
    for stored in session.catalog.storedSettings where stored.scope.role == role {
      session.catalogEditor.remove(stored.id)
    }
  }

  /// Applies the stored settings of the session's database and role, and then the client's own.
  /// - Returns: a warning for each stored value that is no longer valid.
  /// - Throws: if a value of the client is invalid.
  @discardableResult
  func applyInitialSettings(of client: [(name: String, value: String)] = []) throws(EngineError)
    -> [Notice]
  {
    var warnings: [Notice] = []
    let (database, role) = (session.databaseID, session.roles.sessionRole.id)
    let scopes: [StoredSettings.Scope] = [
      .init(), .init(database: database), .init(role: role), .init(database: database, role: role),
    ]
    for scope in scopes {
      for (name, value) in session.catalog.storedSettings(scope)?.items ?? [] {
        do throws(EngineError) { try apply(name.lowercased(), value, source: scope.source) } catch {
          warnings.append(Notice(error.message, severity: .warning, code: error.code))
        }
      }
    }
    for (name, value) in client {
      let key = try SettingNames.key(of: name)
      try SettingNames.requireChangeable(key, in: session)
      try apply(key, value, source: "client")
    }
    return warnings
  }

  private func apply(_ key: String, _ value: String, source: String) throws(EngineError) {
    try session.settingCommands.assign(key, value, isLocal: false)
    guard key != "session_authorization" else { return }
    session.settings.makeInitial(key == "role" ? [key, "loupe.role"] : [key], source: source)
  }
}
