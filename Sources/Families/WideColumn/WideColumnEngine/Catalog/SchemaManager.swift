import EngineAPI
import Storage

/// Owns the current catalog, its lookup tables and the schema version, and persists every change.
///
/// Invariants:
/// 1. A change is durable before it becomes current. After an error, the catalog is unchanged.
/// 2. The lookup tables and ``version`` always describe ``catalog``.
/// 3. ``changeCount`` grows with every change, so it shows whether a derived value is outdated.
///
/// It neither validates a change nor opens or drops a table's LSM tree. The caller does both.
final class SchemaManager {
  private(set) var catalog: Catalog
  private(set) var tablesByID: [UInt32: TableSchema] = [:]
  /// The number of changes since the engine was opened.
  private(set) var changeCount = 0
  /// Table IDs, keyed by `[keyspace, index name]`.
  private var tableIDsByIndex: [[String]: UInt32] = [:]
  /// The IDs of the tables that have materialized views.
  private var baseTableIDs: Set<UInt32> = []
  /// Nil until ``version`` is first needed.
  private var cachedVersion: [UInt8]?
  private let store: CellStore
  private let clock: WriteClock

  /// - Parameter catalog: the catalog that is stored on disk.
  init(_ catalog: Catalog, store: CellStore, clock: WriteClock) {
    self.catalog = catalog
    self.store = store
    self.clock = clock
    indexTables()
  }

  // MARK: - Changes

  /// Persists a modified catalog and then makes it current.
  func adopt(_ changed: Catalog) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try store.schema.write(changed, replacing: catalog, lastTimestamp: clock.last)
    }
    catalog = changed
    indexTables()
    didChangeSchema()
  }

  /// Replaces a keyspace in the catalog.
  func replace(_ keyspace: KeyspaceSchema) throws(EngineError) {
    var changed = catalog
    changed.keyspaces[keyspace.name] = keyspace
    try adopt(changed)
  }

  /// Persists one table and then adds it to the catalog. The cost is independent of the number of
  /// tables, provided that no copy of the catalog is held.
  func put(_ table: TableSchema) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try store.schema.put(table, in: catalog, lastTimestamp: clock.last)
    }
    if let old = catalog.table(table.keyspace, table.name) {
      unindex(old)
      if baseTableIDs.remove(old.id) != nil { baseTableIDs.insert(table.id) }
    }
    catalog.put(table)
    index(table)
    didChangeSchema()
  }

  /// Removes one table from the catalog; see ``put(_:)``.
  func remove(_ table: TableSchema) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try store.schema.remove(table, from: catalog, lastTimestamp: clock.last)
    }
    catalog.remove(table)
    unindex(table)
    if table.isView { indexTables() }
    didChangeSchema()
  }

  /// Writes the commit log before a schema change, so that the change never reaches the disk ahead
  /// of earlier writes.
  private func changingSchema(_ change: () throws(StorageError) -> Void) throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in
      try store.log.write()
      try change()
    }
  }

  private func didChangeSchema() {
    store.note(lastTimestamp: clock.last)
    changeCount += 1
    cachedVersion = nil
  }

  // MARK: - Version

  /// A UUID that changes with the schema. Drivers compare it to check for schema agreement.
  var version: [UInt8] {
    let version = cachedVersion ?? computeVersion()
    cachedVersion = version
    return version
  }

  /// Computes the schema version as a hash of the whole schema.
  private func computeVersion() -> [UInt8] {
    let parts = catalog.sortedKeyspaces.flatMap { keyspace in
      [.string(keyspace.name), SchemaCodec.json(keyspace)]
        + (keyspace.sortedTables + keyspace.sortedViews).map { SchemaCodec.json($0) }
    }
    let text = Array(parts.map { $0.serialized() }.joined().utf8)
    return [UInt64(1), 2].flatMap { BigEndian.bytes(StableHash.hash(text, seed: $0)) }
  }

  // MARK: - Lookup tables

  /// The table that owns the named index.
  func table(withIndex index: String, in keyspace: String) -> TableSchema? {
    tableIDsByIndex[[keyspace, index]].flatMap { tablesByID[$0] }
  }

  /// The materialized views of a table, sorted by name.
  func views(of base: TableSchema) -> [TableSchema] {
    guard baseTableIDs.contains(base.id) else { return [] }
    return catalog.keyspaces[base.keyspace]?.views(of: base.name) ?? []
  }

  private func indexTables() {
    tablesByID = [:]
    tableIDsByIndex = [:]
    baseTableIDs = []
    for keyspace in catalog.keyspaces.values {
      for table in keyspace.tables.values { index(table) }
    }
  }

  private func unindex(_ table: TableSchema) {
    tablesByID[table.id] = nil
    for index in table.indexes { tableIDsByIndex[[table.keyspace, index.name]] = nil }
  }

  private func index(_ table: TableSchema) {
    tablesByID[table.id] = table
    for index in table.indexes { tableIDsByIndex[[table.keyspace, index.name]] = table.id }
    if let base = table.view.flatMap({ catalog.table(table.keyspace, $0.baseName) }) {
      baseTableIDs.insert(base.id)
    }
  }
}
