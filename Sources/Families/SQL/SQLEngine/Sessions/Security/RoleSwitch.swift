import EngineAPI
import SQLSyntax

/// Runs SET ROLE and SET SESSION AUTHORIZATION.
struct RoleSwitch {
  let session: SQLSession

  private var roles: SessionRoles { session.roles }

  /// - Parameter name: the new role; nil (or `none` for SET ROLE) restores the default.
  func changeRole(_ setting: String, to name: String?, isLocal: Bool) throws(EngineError) {
    let isRole = setting == "role"
    guard let name else {
      if !isRole { choose(roles.connectedRole, setting, isLocal: isLocal) }
      return choose(nil, "role", isLocal: isLocal)
    }
    if isRole, name == "none" { return chooseNoRole(isLocal: isLocal) }
    guard let role = roles.role(named: name) else {
      throw .sql(.invalidParameterValue, "role \"\(name)\" does not exist")
        .because(.unknownRole(name: name))
    }
    let own = isRole ? roles.sessionRole : roles.connectedRole ?? Role.superuser
    let isAllowed =
      own.has(.superuser) || own.id == role.id
      || isRole && roles.rolesHeld(by: own.id, all: true).contains(role.id)
    guard isAllowed else {
      throw .sql(
        .insufficientPrivilege,
        "permission denied to set " + (isRole ? "role \"\(name)\"" : "session authorization"))
    }
    choose(role, setting, isLocal: isLocal)
    if !isRole { chooseNoRole(isLocal: isLocal) }
  }

  /// Stores a role in the `role` or `session_authorization` setting; nil resets it to the default.
  func choose(_ role: Role?, _ setting: String, isLocal: Bool) {
    session.settings.put(setting, role?.name, isLocal: isLocal)
    session.settings.put("loupe." + setting, role.map { String($0.id) }, isLocal: isLocal)
    session.settings.put("is_superuser", roles.isSuperuser ? nil : "off", isLocal: isLocal)
  }

  /// Runs SET ROLE NONE, which also overrides the session's initial role.
  private func chooseNoRole(isLocal: Bool) {
    guard session.settings.layers.initial["role"] != nil else {
      return choose(nil, "role", isLocal: isLocal)
    }
    session.settings.put("role", "none", isLocal: isLocal)
    session.settings.put("is_superuser", roles.isSuperuser ? nil : "off", isLocal: isLocal)
  }
}
