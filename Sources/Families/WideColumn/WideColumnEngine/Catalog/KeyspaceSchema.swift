/// A keyspace: tables, views and types that share one replication strategy.
struct KeyspaceSchema: Equatable, Sendable {
  var name: String
  var replication: Replication
  /// Tables and materialized views, keyed by name.
  var tables: [String: TableSchema] = [:]
  /// User-defined types, keyed by name.
  var types: [String: UserType] = [:]
  /// Type names in creation order, except that each type follows the types that it depends on.
  var typeOrder: [String] = []

  /// The tables, excluding materialized views, sorted by name.
  var sortedTables: [TableSchema] { sorted { !$0.isView } }

  /// The materialized views, sorted by name.
  var sortedViews: [TableSchema] { sorted(where: \.isView) }

  func views(of base: String) -> [TableSchema] { sorted { $0.view?.baseName == base } }

  /// Whether two keyspaces are equal except for their tables.
  func isEqualIgnoringTables(to other: KeyspaceSchema) -> Bool {
    name == other.name && replication == other.replication
      && types == other.types
      && typeOrder == other.typeOrder
  }

  private func sorted(where included: (TableSchema) -> Bool) -> [TableSchema] {
    tables.values.filter(included)
      .sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
  }
}

/// A keyspace's replication strategy and its options.
struct Replication: Equatable, Sendable {
  /// The strategy's class name without the Java package, such as `SimpleStrategy`.
  var strategy: String
  /// The strategy's options, sorted by name.
  var options: [Property.Entry]

  static let package = "org.apache.cassandra.locator."

  /// The replication map as a CQL literal, as DESCRIBE prints it.
  var literal: String {
    let entries = [Property.Entry(key: "class", value: strategy)] + options
    return "{" + entries.map { "'\($0.key)': '\($0.value)'" }.joined(separator: ", ") + "}"
  }
}

/// The schema of all keyspaces. It is a value type: a change is made to a copy, which replaces the
/// original once it has been persisted.
struct Catalog: Equatable, Sendable {
  var keyspaces: [String: KeyspaceSchema] = [:]
  var nextTableID: UInt32 = 1

  func table(_ keyspace: String, _ name: String) -> TableSchema? {
    keyspaces[keyspace]?.tables[name]
  }

  mutating func put(_ table: TableSchema) {
    keyspaces[table.keyspace]?.tables[table.name] = table
    nextTableID = max(nextTableID, table.id + 1)
  }

  mutating func remove(_ table: TableSchema) {
    keyspaces[table.keyspace]?.tables[table.name] = nil
  }

  func userType(_ keyspace: String, _ name: String) -> UserType? {
    keyspaces[keyspace]?.types[name]
  }

  /// The keyspaces, sorted by name.
  var sortedKeyspaces: [KeyspaceSchema] {
    keyspaces.values.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
  }
}
