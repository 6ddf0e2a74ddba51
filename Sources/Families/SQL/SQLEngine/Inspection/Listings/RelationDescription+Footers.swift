import SQLSyntax

/// The `\d NAME` footers for a table's partitions, inheritance, policies, rules, and triggers.
///
/// **Source:** PostgreSQL 15, psql, describe.c.
extension RelationDescription {
  /// The partitioning lines, printed before the indexes.
  func partitionLines(_ relation: Relation) -> [String] {
    var lines: [String] = []
    if let bound = session.printer.partitionBound(of: relation),
      let parent = parents(of: relation).first
    {
      lines.append("Partition of: \(parent) \(bound)")
    }
    if let key = session.printer.partitionKey(of: relation) {
      lines.append("Partition key: \(key)")
    }
    return lines
  }

  /// The row security lines, printed after the constraints.
  func policyLines(_ relation: Relation) -> [String] {
    let policies = session.catalog.policies(of: relation.id)
    let rules = session.privileges.accessRules(of: relation.id)
    let isOn = rules?.hasRowSecurity == true
    guard isOn || !policies.isEmpty else { return [] }
    let forced = rules?.isRowSecurityForced == true ? "forced " : ""
    if policies.isEmpty { return ["Policies (\(forced)row security enabled): (none)"] }
    var lines = [
      isOn
        ? forced.isEmpty ? "Policies:" : "Policies (forced row security enabled):"
        : "Policies (row security disabled):"
    ]
    for policy in policies {
      var line = "    POLICY \"\(policy.name)\""
      if policy.isRestrictive { line += " AS RESTRICTIVE" }
      if policy.command != .all { line += " FOR \(policy.command.rawValue.uppercased())" }
      lines.append(line)
      let roles = policy.roles.filter { $0 != Role.publicID }.compactMap {
        session.roles.role($0)?.name
      }
      if !roles.isEmpty { lines.append("      TO \(roles.joined(separator: ","))") }
      if let filter = policy.filter { lines.append("      USING (\(filter))") }
      if let check = policy.check { lines.append("      WITH CHECK (\(check))") }
    }
    return lines
  }

  func ruleLines(_ relation: Relation) -> [String] {
    let rules = relation.triggers.filter { $0.rule != nil }.sorted { $0.name < $1.name }
    guard !rules.isEmpty else { return [] }
    return ["Rules:"]
      + rules.flatMap { rule in
        let text = session.printer.ruleDefinition(of: rule, in: relation, style: .pretty)
        let lines = ("    " + text.dropFirst("CREATE RULE ".count).dropLast()).split(
          separator: "\n")
        return lines.map(String.init)
      }
  }

  func triggerLines(_ relation: Relation) -> [String] {
    var lines: [String] = []
    let triggers = relation.triggers.filter { $0.rule == nil }.sorted { $0.name < $1.name }
    for (title, isOn) in [("Triggers:", true), ("Disabled user triggers:", false)] {
      let listed = triggers.filter { ($0.state != .disabled) == isOn }
      guard !listed.isEmpty else { continue }
      lines.append(title)
      for trigger in listed {
        let text = session.printer.triggerDefinition(of: trigger, in: relation, isShort: true)
        let owner = trigger.parent.flatMap { id in
          session.catalog.relations.first { $0.triggers.contains { $0.id == id } }
        }
        let ownerSuffix =
          owner.map { ", ON TABLE \(session.describer.displayName(.relation($0)))" } ?? ""
        lines.append("    " + text.part(after: "TRIGGER ") + ownerSuffix)
      }
    }
    return lines
  }

  private func parents(of relation: Relation) -> [String] {
    relation.parents.compactMap { id in
      session.catalog.relation(id).map { session.describer.displayName(.relation($0)) }
    }
  }

  /// The lines that list the table's parents and children, printed last.
  func inheritanceLines(_ relation: Relation) -> [String] {
    var lines: [String] = []
    let parents = parents(of: relation)
    if !parents.isEmpty, !relation.isPartition {
      lines.append("Inherits: \(parents.joined(separator: ",\n          "))")
    }
    let heirs = session.catalog.children(of: relation.id).compactMap {
      session.catalog.relation($0)
    }
    let isPartitioned = relation.isPartitioned
    guard !heirs.isEmpty || isPartitioned else { return lines }
    if isLong, !heirs.isEmpty {
      let names = heirs.map { heir in
        let bound = session.printer.partitionBound(of: heir).map { " " + $0 } ?? ""
        return session.describer.displayName(.relation(heir)) + bound
          + (heir.isPartitioned ? ", PARTITIONED" : "")
      }.sorted()
      let title = isPartitioned ? "Partitions: " : "Child tables: "
      let indent = String(repeating: " ", count: title.count)
      lines.append(title + names.joined(separator: ",\n" + indent))
    } else {
      let what = isPartitioned ? "partitions" : "child tables"
      lines.append(
        "Number of \(what): \(heirs.count)"
          + (heirs.isEmpty ? "" : " (Use \\d+ to list them.)"))
    }
    return lines
  }
}
