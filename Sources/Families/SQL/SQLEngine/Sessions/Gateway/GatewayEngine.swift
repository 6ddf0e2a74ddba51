import EngineAPI
import SQLSyntax

/// The private engine of one session, whose tables are stored in a ``GatewayStore``.
///
///     statement ─► binder, planner, triggers, constraints ─► heaps and indexes ─► COMMIT
///                                                               ▲ CachedTable       │ WriteSet
///                                                               └── GatewayStore ◄──┘
///
/// Invariants:
/// 1. Between transactions, only the heaps of temporary tables have rows.
/// 2. A transaction keeps one committed catalog from its first query to its end.
/// 3. A transaction commits here only after it has committed in the store.
///
/// **Source:** Taft et al., "CockroachDB: The Resilient Geo-Distributed SQL Database", SIGMOD 2020.
/// **Differs:** no filter or aggregate is pushed down, and writes are buffered until the
/// commit, as in Spanner.
package final class GatewayEngine {
  package static let stalenessSetting = "spanner.read_only_staleness"

  let sql: SQLEngine
  let own: SQLSession
  /// Nil for an engine that only converts a database, or looks up names.
  private(set) weak var store: (any GatewayStore)?
  /// The stored form of the committed catalog's objects.
  var objects: [ObjectID: [UInt8]] = [:]
  /// By heap.
  private var cached: [ObjectID: CachedTable] = [:]
  private var knownLayouts: (version: Int, byHeap: [ObjectID: TableLayout]) = (-1, [:])
  /// By the storage of their sequences.
  var reservations: [ObjectID: SequenceReservation] = [:]
  /// The states from which the transaction has derived those of altered sequences.
  var alteredSequences: [(sequence: Relation, state: SequenceState?)] = []
  private(set) var hasResponse = false
  /// The last catalog in which the temporary objects had everything that they need.
  private var checkedCatalogVersion = -1
  /// By temporary object. They can hold again when the catalog of a stale read is replaced.
  var brokenAssumptions: [ObjectID: TemporaryAssumptions] = [:]

  package var engine: any Engine { sql }
  package var session: any Session { own }

  /// - Parameter number: the session's process ID.
  init(_ environment: Environment, _ inspector: any Inspector, session name: String, number: Int)
    throws(EngineError)
  {
    sql = try SQLEngine(environment: environment, inspector: inspector)
    own = sql.addSession(named: name)
    own.number = number
    for object in sql.database.catalog.sorted where object.isLogged {
      objects[object.id] = ObjectCodec.encoded(object)
    }
  }

  deinit { sql.database.remote = nil }

  /// Makes the engine's empty heaps a cache of a store, whose schema has been installed.
  package func attach(to store: any GatewayStore) throws(EngineError) {
    (self.store, sql.database.remote, sql.database.log.log) = (store, self, nil)
    _ = try StoredSettingCommands(session: own).applyInitialSettings()
  }

  /// The committed tables, by heap.
  var layouts: [ObjectID: TableLayout] {
    let catalog = sql.database.catalog
    if knownLayouts.version != catalog.version {
      let all = TableLayout.all(in: catalog).map { ($0.table.heap, $0) }
      knownLayouts = (catalog.version, Dictionary(uniqueKeysWithValues: all))
    }
    return knownLayouts.byHeap
  }

  // MARK: - The host's side

  /// Whether the next statement will be a transaction of its own.
  package var isIdle: Bool { own.transaction == nil && !own.isGrouping }
  /// Whether ``install(_:)`` would leave every transaction and statement with one catalog.
  package var acceptsSchema: Bool {
    own.run == nil && own.transaction?.hasQueried != true && own.transaction?.catalog == nil
  }
  package var isWaitingForStore: Bool { own.run?.wait == .store }
  package var lockTimeoutMilliseconds: Int64 { own.settings.lockTimeoutMilliseconds }
  package var statementTimeoutMilliseconds: Int64 { own.run?.timeoutMilliseconds ?? 0 }

  /// All gateways must continue from the highest value, because temporary objects use IDs too.
  package var nextObjectID: UInt32 {
    get { sql.database.catalog.numbers.nextID }
    set { sql.database.catalog.numbers.skip(to: newValue) }
  }

  /// Suspends the running statement until ``resume()``. Timeouts are up to the store.
  package func suspend() throws(EngineError) {
    hasResponse = false
    try own.wait(for: .store)
  }

  /// Continues the statement. Its result becomes an event of ``engine``.
  package func resume() {
    hasResponse = true
    sql.resumeUnblocked()
  }

  /// Cancels the statement and rolls back its transaction, as a lost connection does.
  package func abandonTransaction() {
    own.cancelWait()
    own.rollBack()
    own.isGrouping = false
  }

  // MARK: - The session's side

  func beginStatement(_ statement: Statement, in transaction: Transaction) throws(EngineError) {
    guard statement.requiresSnapshot else { return }
    let isQuery = !transaction.isExplicit && isPlainQuery(statement)
    try store?.beginStatement(transaction.isReadOnly ? .readOnly : isQuery ? .query : .readWrite)
    try requireDatabase()
    if case .drop = statement { return }
    guard checkedCatalogVersion != own.catalogVersion else { return }
    if let orphan = TemporaryObjects(own).firstOrphan {
      throw .sql(
        .undefinedObject,
        "temporary object \"\(orphan.name)\" depends on an object that does not exist",
        hint: "Another session has dropped it, or the snapshot is older. Run DISCARD TEMP.")
    }
    if let outdated = outdatedTemporaryObject {
      throw .sql(
        .objectNotInPrerequisiteState,
        "temporary object \"\(outdated.name)\" depends on a definition that has changed",
        hint: "Another session has altered it, or the snapshot is older. Run DISCARD TEMP.")
    }
    checkedCatalogVersion = own.catalogVersion
  }

  /// Whether the syntax shows no write or row lock. Those must not be bound with a stale catalog.
  private func isPlainQuery(_ statement: Statement) -> Bool {
    guard statement.returnsQueryRows, !statement.isDefinition else { return false }
    switch statement {
    case .query(let query):
      return query.locking.isEmpty && (query.with?.items ?? []).allSatisfy(\.statement.isQuery)
    case .execute(let execute):
      return own.prepared[execute.name.text].map { isPlainQuery($0.statement) } ?? true
    case .copy(let copy):
      guard case .statement(let source) = copy.source else { return true }
      return isPlainQuery(source)
    default: return true
    }
  }

  /// The gateway that has dropped or renamed the database could not see this session.
  private func requireDatabase() throws(EngineError) {
    if own.databaseID == 0, own.databaseName != Catalog.defaultDatabaseName {
      throw .sql(.invalidCatalogName, "database \"\(own.databaseName)\" does not exist")
    }
  }

  /// Checks a command, which may be inside a routine.
  func prepare(for statement: Statement) throws(EngineError) {
    if statement.commandRefusedIfReadOnly != nil { try requireLatestCatalog() }
    switch statement {
    case .listen, .notify: try require(.command(statement.commandName))
    case .lock(let lock) where ![.accessShare, .rowShare, .rowExclusive].contains(lock.mode):
      try require(.command("LOCK TABLE IN \(lock.mode.rawValue.uppercased()) MODE"))
    case .reassignOwned, .dropOwned: try fetchLargeObjectOwners()
    case .drop(let drop) where [.role, .user, .group].contains(drop.kind):
      try fetchLargeObjectOwners()
    default: break
    }
  }

  func endStatement() {
    returnReservations()
    for table in cached.values { table.statement = (0, false) }
  }

  /// Commits in the store, after all of the transaction's checks have passed.
  func commit(_ transaction: Transaction) throws(EngineError) {
    guard let store else { return }
    returnReservations()
    var set = WriteSet()
    guard transaction.hasWritten else { return try store.commit(set) }
    var tables = layouts.values.filter { sql.database.heaps[$0.table.heap]?.versionCount != 0 }
    if transaction.catalog != nil {
      if TemporaryObjects(own).hasPermanentDependents {
        try require(.command("a permanent object that depends on a temporary one"))
      }
      try moveRekeyedTables()
      try validateAlteredSequences()
      let ids = Set(transaction.catalogChanges.map(\.id)).sorted()
      set.addDefinitions(ids, since: sql.database.catalog, own)
      tables = TableLayout.all(in: own.catalog)
    }
    let definitions = set.writes
    for layout in tables.sorted(by: { $0.table.id < $1.table.id }) {
      try set.addRows(of: layout, cached[layout.table.heap], own, newKey: store.newRowKey)
    }
    try store.commit(set)
    for write in definitions {
      let id = SystemKeyspace.number(in: write.key)
      if write.key == SystemKeyspace.key(ofObject: id) { objects[id] = write.value }
    }
  }

  /// Gives new storage to the tables whose primary key has changed, and with it every row's key.
  private func moveRekeyedTables() throws(EngineError) {
    for new in TableLayout.all(in: own.catalog) {
      guard let old = layouts[new.table.heap], old.keyspace != new.keyspace else { continue }
      var moved = new.table
      moved.heap = try own.rewriter.copy(new.table)
      own.catalogEditor.put(.relation(moved))
      try own.rewriter.replaceIndexes(of: moved)
    }
  }

  /// Releases the store's locks, and empties the cache.
  func endTransaction() {
    store?.endTransaction()
    (cached, alteredSequences) = ([:], [])
    for (heap, layout) in layouts where sql.database.heaps[heap]?.versionCount != 0 {
      openStorage(of: layout.table)
      own.writePlans.removeAll()
    }
  }

  /// Replaces a table's heap and indexes with empty ones.
  func openStorage(of table: Relation) {
    let database = sql.database
    database.release([table.heap: 0])
    _ = database.openHeap(table.heap, isTemporary: false)
    for index in table.indexes.compactMap(database.catalog.index) {
      database.release([index.storage: 0])
      database.openIndex(index)
      guard index.isLossy else { continue }
      var home: ObjectID = 0
      if case .database(let id) = database.catalog.scope(of: .index(index)) { home = id }
      own.within(database: home) {
        database.indexes[index.storage]?.lossy = index.makeLossyIndex(own)
      }
    }
  }

  func fetchLargeObjectOwners() throws(EngineError) {
    for table in own.catalog.userRelations where table.name == LargeObjectStore.ownersName {
      try fetchAll(table.heap)
    }
  }
}

extension SQLSession {
  var gateway: GatewayEngine? { database.remote.flatMap { $0 as? GatewayEngine } }
}

extension GatewayEngine: RemoteStorage {
  /// - Returns: nil for a temporary table, and for a heap that the transaction has created.
  private func table(_ heap: ObjectID) -> CachedTable? {
    if let known = cached[heap] { return known }
    cached[heap] = layouts[heap].map { CachedTable($0, own) }
    return cached[heap]
  }

  func fetchAll(_ heap: ObjectID) throws(EngineError) {
    if let store { try table(heap)?.fetchAll(from: store) }
  }

  func fetch(_ intervals: [KeyInterval], in index: ObjectID, of heap: ObjectID) throws(EngineError)
  {
    if let store { try table(heap)?.fetch(intervals, in: index, from: store) }
  }

  func fetchNext(_ scan: inout PagedFetch, of heap: ObjectID) throws(EngineError) -> [UInt8]? {
    guard let store, let table = table(heap) else { return nil }
    return try table.fetchNext(&scan, from: store)
  }

  func fetchState(of relation: Relation) throws(EngineError) {
    guard relation.kind != .sequence else { return try fetchSequence(relation) }
    try require(.systemTable(relation.name))
    if relation.name == "pg_sequences" { try fetchSequences() }
    if relation.name == "pg_largeobject_metadata" { try fetchLargeObjectOwners() }
  }

  func lock(_ id: ObjectID, isExclusive: Bool) throws(EngineError) {
    let members = own.catalog.hierarchy(of: id).compactMap { table($0.heap) }
    if !members.isEmpty { try store?.beginStatement(.readWrite) }
    for member in members where isExclusive { member.statement.isExclusive = true }
  }

  func requireLatestCatalog() throws(EngineError) {
    if own.routineDepth > 0, own.transaction?.isReadOnly == false { try store?.willWrite() }
  }

  func rowCount(of heap: ObjectID) -> Int? {
    layouts[heap].flatMap { store?.rowCount(in: $0.keyspace) }
  }

  func require(_ feature: GatewayFeature) throws(EngineError) { try store?.require(feature) }
}
