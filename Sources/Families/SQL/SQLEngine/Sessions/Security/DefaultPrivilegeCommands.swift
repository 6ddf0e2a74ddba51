import EngineAPI
import SQLSyntax

/// Runs ALTER DEFAULT PRIVILEGES.
struct DefaultPrivilegeCommands {
  let session: SQLSession

  func alter(_ statement: DefaultPrivilegesStatement) throws(EngineError) -> Outcome {
    var owners = try statement.roles.map(session.owners.ownerID)
    if owners.isEmpty { owners = [session.roles.current.id] }
    var schemas: [ObjectID] = []
    for name in statement.schemas {
      let id = try session.names.existingSchema(name)
      schemas.append(id)
    }
    if schemas.isEmpty { schemas = [0] }
    let grant = statement.grant
    let kind = grant.kind == .routine || grant.kind == .procedure ? .function : grant.kind
    let wanted = try privileges(grant, onNew: kind)
    for owner in owners {
      for schema in schemas {
        let name = "\(owner) \(schema) \(kind.rawValue)"
        var rules = DefaultPrivileges(
          id: session.database.newObjectID(), owner: owner, schema: schema,
          database: session.databaseID, kind: kind)
        if let entry = session.names.entries(of: .defaultPrivileges).first(where: {
          $0.name == name
        }) {
          rules = DefaultPrivileges(entry)
        }
        for grantee in grant.grantees {
          try apply(grant, wanted, to: try session.roles.roleID(grantee), &rules)
        }
        if !rules.isEmpty {
          session.catalogEditor.put(.entry(rules.entry))
        } else if session.catalog.objects[rules.id] != nil {
          session.catalogEditor.remove(rules.id)
        }
      }
    }
    return session.tag("ALTER DEFAULT PRIVILEGES")
  }

  private func privileges(_ grant: GrantStatement, onNew kind: ObjectKind) throws(EngineError)
    -> [AccessRules.Privilege]
  {
    let possible = DefaultPrivileges.applicablePrivileges(on: kind)
    let names = grant.privileges.map(\.name)
    if let wrong = names.first(where: { name in !possible.contains { $0.rawValue == name } }) {
      let word = kind == .table ? "relation" : kind.rawValue
      throw .sql(.invalidGrantOperation, "invalid privilege type \(wrong.uppercased()) for \(word)")
    }
    return names.isEmpty ? possible : possible.filter { names.contains($0.rawValue) }
  }

  /// PUBLIC's default privileges on new functions and types are not stored as grants, so revoking
  /// them sets a flag. They cannot be revoked for a single schema.
  private func apply(
    _ grant: GrantStatement, _ wanted: [AccessRules.Privilege], to grantee: ObjectID,
    _ rules: inout DefaultPrivileges
  ) throws(EngineError) {
    if grantee == Role.publicID, rules.schema == 0, [.function, .type].contains(rules.kind) {
      rules.isRevokedFromPublic = !grant.isGrant
      return
    }
    if grantee == rules.owner, rules.schema == 0, !grant.withGrantOption {
      return grant.isGrant
        ? rules.revokedFromOwner.subtract(wanted) : rules.revokedFromOwner.formUnion(wanted)
    }
    for privilege in wanted {
      if grant.isGrant {
        rules.grants.grant(
          AccessRules.Grant(
            grantee: grantee, grantor: rules.owner, privilege: privilege,
            isGrantable: grant.withGrantOption))
      } else {
        try rules.grants.revoke(
          AccessRules.Grant(grantee: grantee, grantor: rules.owner, privilege: privilege),
          optionOnly: grant.withGrantOption, isCascade: true)
      }
    }
  }
}
