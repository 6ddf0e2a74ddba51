import SQLSyntax

extension DumpScript {
  /// Emits the stored database and role settings, and the privileges on settings. They come last,
  /// so that a setting such as `default_transaction_read_only` cannot disrupt the restore.
  mutating func addStoredSettings() {
    for stored in session.catalog.storedSettings {
      let scope = stored.scope
      guard scope.database == nil || scope.database == session.databaseID else { continue }
      let target = "ALTER ROLE " + (scope.role.map(role) ?? "ALL")
      for (name, value) in stored.items {
        let parts = name.lowercased().split(separator: ".").map { Deparser.quoted(String($0)) }
        let values = SettingNames.items(of: value, for: name).map(Deparser.literal)
        let clause = " SET \(parts.joined(separator: ".")) TO \(values.joined(separator: ", "))"
        guard scope.database != nil else {
          add(target + clause)
          continue
        }
        // The dump may be restored into a database with a different name.
        let head = scope.role == nil ? "ALTER DATABASE " : target + " IN DATABASE "
        let text = [
          Deparser.literal(head), "pg_catalog.quote_ident(pg_catalog.current_database())",
          Deparser.literal(clause),
        ]
        add("DO " + Deparser.literal("BEGIN EXECUTE \(text.joined(separator: " || ")); END"))
      }
    }
    for entry in session.catalog.entries(of: .parameter) {
      for grant in ParameterPrivileges(session: session).grants(in: entry) {
        let words = grant.privileges.map { $0.rawValue.uppercased() }.joined(separator: ", ")
        add("GRANT \(words) ON PARAMETER \(Deparser.quoted(entry.name)) TO \(role(grant.role))")
      }
    }
  }
}
