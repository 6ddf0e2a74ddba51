import EngineAPI

/// Resolves the names in statements.
extension SchemaManager {
  /// Resolves a table or view name in a statement.
  func table(
    _ name: QualifiedName, _ context: StatementContext
  ) throws(EngineError) -> TableSchema {
    guard let keyspace = name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: name.span)
    }
    if let table = VirtualTables.table(keyspace, name.name) { return table }
    if VirtualTables.isSystem(keyspace) {
      let names = VirtualTables.schema(of: keyspace).tables.keys.sorted()
      throw .invalidRequest(
        "table \(name.name) does not exist", at: name.span,
        hint: "Loupe has only some of Cassandra's system tables. In \(keyspace), it has "
          + (names.isEmpty ? "none." : "\(names.joined(separator: ", "))."))
    }
    guard let schema = catalog.keyspaces[keyspace] else {
      let nearest = NearestName.find(keyspace, among: catalog.keyspaces.keys.sorted())
      throw .unknownKeyspace(keyspace, at: name.span, nearest: nearest)
    }
    guard var table = schema.tables[name.name] else {
      let nearest = NearestName.find(name.name, among: schema.tables.keys.sorted())
      throw .unknownTable(name.name, at: name.span, nearest: nearest)
    }
    try Spelling.check(name.quotedNames, against: table.spellings)
    if let base = table.view.flatMap({ schema.tables[$0.baseName] }) {
      table.hasStrictLiveness = try !table.conditionIDs(in: base).isEmpty
    }
    return table
  }

  /// Resolves the keyspace of a qualified name, and throws if it does not exist.
  func keyspace(
    of name: QualifiedName, _ context: StatementContext
  ) throws(EngineError) -> KeyspaceSchema {
    guard let keyspace = name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: name.span)
    }
    if VirtualTables.isSystem(keyspace) { throw .systemKeyspace(keyspace) }
    guard let schema = catalog.keyspaces[keyspace] else {
      let nearest = NearestName.find(keyspace, among: catalog.keyspaces.keys.sorted())
      throw .unknownKeyspace(keyspace, at: name.span, nearest: nearest)
    }
    return schema
  }

  /// Whether IF EXISTS skips a statement, because its keyspace or its object there is missing.
  func lacks(_ name: QualifiedName, _ context: StatementContext, _ has: (KeyspaceSchema) -> Bool)
    -> Bool
  {
    guard let keyspace = name.keyspace ?? context.evaluation.keyspace,
      !VirtualTables.isSystem(keyspace)
    else { return false }
    return catalog.keyspaces[keyspace].map(has) != true
  }

  func checkKeyspace(_ name: Identifier) throws(EngineError) {
    guard catalog.keyspaces[name.text] != nil || VirtualTables.isSystem(name.text) else {
      let nearest = NearestName.find(name.text, among: catalog.keyspaces.keys.sorted())
      throw .unknownKeyspace(name.text, at: name.span, nearest: nearest)
    }
    try Spelling.check([name], against: [catalog.keyspaces[name.text]?.name ?? name.text])
  }
}
