/// The settings that ALTER ROLE or ALTER DATABASE has stored for future sessions: one row of
/// pg_db_role_setting.
struct StoredSettings {
  struct Scope: Equatable {
    /// Nil for all databases.
    var database: ObjectID?
    /// Nil for all roles.
    var role: ObjectID?

    /// The name of the catalog entry.
    var name: String {
      [database, role].map { $0.map { String($0) } ?? "all" }.joined(separator: " ")
    }

    /// pg_settings.source.
    var source: String {
      if database == nil { return role == nil ? "global" : "user" }
      return role == nil ? "database" : "database user"
    }
  }

  let id: ObjectID
  let scope: Scope
  /// The settings, in the order in which they were first set.
  var items: [(name: String, value: String)] = []

  init(id: ObjectID, scope: Scope) {
    self.id = id
    self.scope = scope
  }

  init(_ entry: CatalogEntry) {
    id = entry.id
    scope = Scope(
      database: entry["database"].flatMap { ObjectID($0) },
      role: entry["role"].flatMap { ObjectID($0) })
    items = zip(entry[all: "names"], entry[all: "values"]).map { ($0, $1) }
  }

  /// The entry belongs to its database, so DROP DATABASE removes it.
  var entry: CatalogEntry {
    var entry = CatalogEntry(
      id: id, kind: .settings, container: scope.database ?? 0, name: scope.name)
    entry["database"] = scope.database.map { String($0) }
    entry["role"] = scope.role.map { String($0) }
    entry[all: "names"] = items.map(\.name)
    entry[all: "values"] = items.map(\.value)
    return entry
  }

  /// The array of `name=value` that the system catalogs show.
  var configuration: SQLValue { CatalogReader.names(items.map { "\($0.name)=\($0.value)" }) }
}

extension Catalog {
  var storedSettings: [StoredSettings] {
    entries(of: .settings).filter { $0.name != Self.serverSettingsName }.map(StoredSettings.init)
  }

  func storedSettings(_ scope: StoredSettings.Scope) -> StoredSettings? {
    guard case .entry(let entry)? = find(.entry(.settings), scope.name, in: scope.database ?? 0)
    else { return nil }
    return StoredSettings(entry)
  }
}
