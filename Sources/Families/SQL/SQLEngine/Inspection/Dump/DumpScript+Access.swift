import SQLSyntax

/// Dumps ownership, privileges, and row security policies.
extension DumpScript {
  mutating func access(to object: CatalogObject) {
    guard let rules = session.privileges.accessRules(of: object.id) else { return }
    let place: String
    /// Whether PUBLIC has access to the object by default.
    var isOpen = false
    switch object {
    case .relation(let relation):
      place = (relation.kind == .sequence ? "SEQUENCE " : "TABLE ") + name(relation)
    case .routine(let routine):
      place = (routine.kind == .procedure ? "PROCEDURE " : "FUNCTION ") + signature(of: routine)
      isOpen = true
    case .schema(let schema):
      place = "SCHEMA " + Deparser.quoted(schema.name)
      isOpen = schema.name == "public"
    case .type(let type):
      place = (type.info.isDomain ? "DOMAIN " : "TYPE ") + session.printer.qualifiedName(object)
      isOpen = true
    case .entry(let entry) where entry.kind == .largeObject: place = "LARGE OBJECT " + entry.name
    case .entry(let entry): place = title(of: entry)
    case .index, .extension: return
    }
    if isOpen, rules.grants?.contains(where: { $0.grantee == Role.publicID }) == false {
      add("REVOKE ALL ON \(place) FROM PUBLIC")
    }
    var isPart = false
    if case .relation(let relation) = object { isPart = relation.owner != nil }
    if ![Role.superuserID, Role.databaseOwnerID].contains(rules.owner), !isPart {
      add("ALTER \(place) OWNER TO \(role(rules.owner))")
    }
    if rules.hasRowSecurity { add("ALTER \(place) ENABLE ROW LEVEL SECURITY") }
    if rules.isRowSecurityForced { add("ALTER \(place) FORCE ROW LEVEL SECURITY") }
    for policy in session.policies.policies(of: object.id) { add(text(of: policy, on: place)) }
    for privilege in AccessRules.Privilege.allCases where rules.withheld.contains(privilege) {
      add("REVOKE \(privilege.rawValue.uppercased()) ON \(place) FROM \(role(rules.owner))")
    }
    for grant in (rules.grants ?? []).inGrantingOrder(owner: rules.owner) {
      let grantee = role(grant.grantee)
      var privilege = grant.privilege.rawValue.uppercased()
      if let column = grant.column, case .relation(let relation) = object {
        privilege += " (\(Deparser.quoted(relation.columns[column].name)))"
      }
      if grant.grantor != rules.owner { add("SET SESSION AUTHORIZATION " + role(grant.grantor)) }
      add(
        "GRANT \(privilege) ON \(place) TO \(grantee)"
          + (grant.isGrantable ? " WITH GRANT OPTION" : ""))
      if grant.grantor != rules.owner { add("RESET SESSION AUTHORIZATION") }
    }
  }

  func role(_ id: ObjectID) -> String {
    id == Role.publicID ? "PUBLIC" : Deparser.quoted(session.roles.role(id)?.name ?? "")
  }

  private func text(of policy: Policy, on place: String) -> String {
    var text =
      "CREATE POLICY \(Deparser.quoted(policy.name)) ON \(place.dropFirst("TABLE ".count))"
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
