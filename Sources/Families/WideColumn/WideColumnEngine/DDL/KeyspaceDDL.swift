import EngineAPI

/// CREATE, ALTER and DROP KEYSPACE.
struct KeyspaceDDL {
  let schema: SchemaManager
  let store: CellStore
  /// The names that NetworkTopologyStrategy accepts.
  let dataCenters: [String]

  func create(_ definition: KeyspaceDefinition) throws(EngineError) {
    let name = definition.name.text
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    try ReplicationReader.checkForm(definition.properties, isNew: true)
    guard schema.catalog.keyspaces[name] == nil else {
      if definition.isTolerant { return }
      throw .alreadyExists("Cannot add existing keyspace \"\(name)\"")
    }
    try SchemaName.check(name, "keyspace", at: definition.name.span)
    var keyspace = KeyspaceSchema(name: name, replication: Replication(strategy: "", options: []))
    try ReplicationReader.apply(definition.properties, to: &keyspace, dataCenters: dataCenters)
    try schema.replace(keyspace)
  }

  func alter(_ definition: KeyspaceDefinition) throws(EngineError) {
    let name = definition.name.text
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    try ReplicationReader.checkForm(definition.properties, isNew: false)
    guard var keyspace = schema.catalog.keyspaces[name] else {
      if definition.isTolerant { return }
      throw .invalidRequest("Keyspace '\(name)' doesn't exist", at: definition.name.span)
    }
    try ReplicationReader.apply(definition.properties, to: &keyspace, dataCenters: dataCenters)
    try schema.replace(keyspace)
  }

  func drop(_ drop: DropStatement) throws(EngineError) {
    let name = drop.name.name
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    guard let keyspace = schema.catalog.keyspaces[name] else {
      if drop.toleratesAbsence { return }
      throw .invalidRequest("Keyspace '\(name)' doesn't exist", at: drop.name.span)
    }
    var changed = schema.catalog
    changed.keyspaces[name] = nil
    try schema.adopt(changed)
    for table in keyspace.tables.values.map(\.id).sorted() { store.dropTable(table) }
  }
}
