import SQLSyntax

/// A row-level security policy, which limits the rows of a table that a role may read and write.
///
/// **Source:** PostgreSQL 15, manual, "Row Security Policies"; rowsecurity.c.
struct Policy {
  let id: ObjectID
  let table: ObjectID
  var name: String
  var command: PolicyStatement.Command
  var isRestrictive: Bool
  /// The roles that the policy applies to; ``Role/publicID`` for PUBLIC.
  var roles: [ObjectID]
  /// The USING condition.
  var filter: PolicyCondition?
  /// The WITH CHECK condition.
  var check: PolicyCondition?
  /// The columns that the two conditions reference.
  var columns: Set<ColumnAddress> = []
  var comment: String?

  init(_ entry: CatalogEntry) {
    id = entry.id
    table = entry.container
    name = entry.name
    comment = entry.comment
    command = entry["command"].flatMap(PolicyStatement.Command.init) ?? .all
    isRestrictive = entry[flag: "restrictive"]
    roles = entry[all: "roles"].compactMap { ObjectID($0) }
    filter = PolicyCondition(entry, "using")
    check = PolicyCondition(entry, "check")
    columns = entry.requiredColumns
  }

  init(id: ObjectID, table: ObjectID, _ statement: PolicyStatement, roles: [ObjectID]) {
    self.id = id
    self.table = table
    name = statement.name.text
    command = statement.command
    isRestrictive = statement.isRestrictive
    self.roles = roles
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: id, kind: .policy, container: table, name: name)
    entry.comment = comment
    entry["command"] = command.rawValue
    entry[flag: "restrictive"] = isRestrictive
    entry[all: "roles"] = roles.map { String($0) }
    filter?.write(to: &entry, "using")
    check?.write(to: &entry, "check")
    entry.requiredColumns = columns
    entry.requiredObjects = (filter?.dependencies ?? []).union(check?.dependencies ?? [])
      .subtracting([table])
    return entry
  }

  func appliesTo(_ command: PolicyStatement.Command, _ held: Set<ObjectID>) -> Bool {
    (self.command == .all || self.command == command)
      && roles.contains { $0 == Role.publicID || held.contains($0) }
  }
}

extension Catalog {
  func policies(of table: ObjectID) -> [Policy] {
    entries(of: .policy).filter { $0.container == table }.map(Policy.init)
      .sorted { $0.name < $1.name }
  }
}
