import SQLSyntax

/// Dumps ownership, privileges, and row security policies.
extension DumpScript {
  mutating func access(to object: CatalogObject) {
    guard let rules = session.privileges.accessRules(of: object.id) else { return }
    let target: String
    /// Whether PUBLIC has access to the object by default.
    var isOpen = false
    switch object {
    case .relation(let relation):
      target = (relation.kind == .sequence ? "SEQUENCE " : "TABLE ") + name(relation)
    case .routine(let routine):
      target = (routine.kind == .procedure ? "PROCEDURE " : "FUNCTION ") + signature(of: routine)
      isOpen = true
    case .schema(let schema):
      target = "SCHEMA " + Deparser.quoted(schema.name)
      isOpen = schema.name == "public"
    case .type(let type):
      target = (type.info.isDomain ? "DOMAIN " : "TYPE ") + session.printer.qualifiedName(object)
      isOpen = true
    case .entry(let entry) where entry.kind == .largeObject: target = "LARGE OBJECT " + entry.name
    case .entry(let entry): target = title(of: entry)
    case .index, .extension: return
    }
    if isOpen, rules.grants?.contains(where: { $0.grantee == Role.publicID }) == false {
      add("REVOKE ALL ON \(target) FROM PUBLIC")
    }
    var isPart = false
    if case .relation(let relation) = object { isPart = relation.owner != nil }
    if ![Role.superuserID, Role.databaseOwnerID].contains(rules.owner), !isPart {
      add("ALTER \(target) OWNER TO \(role(rules.owner))")
    }
    if rules.hasRowSecurity { add("ALTER \(target) ENABLE ROW LEVEL SECURITY") }
    if rules.isRowSecurityForced { add("ALTER \(target) FORCE ROW LEVEL SECURITY") }
    for policy in session.catalog.policies(of: object.id) { add(text(of: policy, on: target)) }
    for privilege in AccessRules.Privilege.allCases where rules.revokedFromOwner.contains(privilege)
    {
      add("REVOKE \(privilege.rawValue.uppercased()) ON \(target) FROM \(role(rules.owner))")
    }
    for grant in (rules.grants ?? []).inGrantingOrder(owner: rules.owner) {
      let grantee = role(grant.grantee)
      var privilege = grant.privilege.rawValue.uppercased()
      if let column = grant.column, case .relation(let relation) = object {
        privilege += " (\(Deparser.quoted(relation.columns[column].name)))"
      }
      if grant.grantor != rules.owner { add("SET SESSION AUTHORIZATION " + role(grant.grantor)) }
      add(
        "GRANT \(privilege) ON \(target) TO \(grantee)"
          + (grant.isGrantable ? " WITH GRANT OPTION" : ""))
      if grant.grantor != rules.owner { add("RESET SESSION AUTHORIZATION") }
    }
  }

  func role(_ id: ObjectID) -> String {
    id == Role.publicID ? "PUBLIC" : Deparser.quoted(session.roles.role(id)?.name ?? "")
  }

  private func text(of policy: Policy, on target: String) -> String {
    var text =
      "CREATE POLICY \(Deparser.quoted(policy.name)) ON \(target.dropFirst("TABLE ".count))"
    if policy.isRestrictive { text += " AS RESTRICTIVE" }
    if policy.command != .all { text += " FOR \(policy.command.rawValue.uppercased())" }
    text += " TO \(policy.roles.map(role).joined(separator: ", "))"
    if let filter = session.printer.text(of: policy.filter, on: policy.table) {
      text += " USING (\(filter))"
    }
    if let check = session.printer.text(of: policy.check, on: policy.table) {
      text += " WITH CHECK (\(check))"
    }
    return text
  }
}
