import EngineAPI
import Storage

/// The cql engine. It owns the catalog, the LSM trees that store the rows, and the sessions.
///
///     session ─► parser ─► plan (restrictions, changes) ─┬─► row producer ─► cells of a tree
///                                                        └─► mutation ─► commit log ─► trees
///
/// A row is a set of cells, each with its own timestamp, and reads return the newest version of
/// each cell. Nothing is updated in place: an UPDATE adds cells, and a DELETE adds tombstones.
final class WideColumnEngine: Engine {
  let environment: Environment
  let store: CellStore
  let schemaStore: SchemaStore
  private(set) var catalog = Catalog()
  private(set) var tablesByID: [UInt32: TableSchema] = [:]
  /// Table IDs, keyed by `[keyspace, index name]`.
  private var tableIDsByIndex: [[String]: UInt32] = [:]
  /// The IDs of the tables that have materialized views.
  private var baseTableIDs: Set<UInt32> = []
  var clock = WriteClock()
  var sources: ValueSources
  private(set) var sessions: [WideColumnSession] = []
  /// The number of statements that wrote data, for ``changeCount``.
  var writeCount = 0
  /// The trace of the most recent read in any session.
  var lastRead: ReadTrace?
  /// The trace of the most recent write in any session.
  var lastWrite: WriteTrace?
  /// The most recently read or written table, which views show by default.
  var lastTableID: UInt32 = 0
  /// The address at which the current driver reached this engine.
  var serverAddress = InetEndpoint()
  /// Traces of the requests for which drivers enabled tracing.
  var traces = EventLog<QueryTrace>(countMax: QueryTrace.countMax)
  var plans = PlanCache()
  /// Set while this engine coordinates a statement in a cluster.
  var coordinator: (any Coordinator)?
  /// Set while this engine coordinates a statement from the prompt in a cluster.
  var cluster: (any ClusterAccess)?
  /// The names that NetworkTopologyStrategy accepts.
  var dataCenters = [ReplicationReader.dataCenter]
  /// The cached schema version; nil until it is first needed.
  private var cachedSchemaVersion: [UInt8]?

  init(environment: Environment) throws(EngineError) {
    self.environment = environment
    sources = ValueSources(random: environment.random(for: "cql.values"))
    do throws(StorageError) {
      schemaStore = try SchemaStore(environment.disk)
      catalog = try schemaStore.catalog()
      let tables = catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews }
      store = try CellStore(environment, schema: schemaStore, tables: tables)
      clock = WriteClock(last: store.lastTimestamp)
      let policy = try schemaStore.setting("commitlog_sync")
      store.log.policy = policy.flatMap(CommitLogSync.init) ?? .periodic
    } catch { throw error.engineError }
    indexTables()
  }

  var events = EventQueue()
  var statementQueue = StatementQueue()

  func openSession(named name: String) -> any Session {
    let session = WideColumnSession(name: name, engine: self)
    add(session)
    return session
  }

  func add(_ session: WideColumnSession) { sessions.append(session) }

  func closeSession(_ session: WideColumnSession) { sessions.removeAll { $0 === session } }

  func reseed(_ seed: UInt64) {
    sources = ValueSources(
      random: SeededRandom(seed: StableHash.hash("cql.values", seed: seed)))
  }

  var changeCount: Int? { writeCount }

  // MARK: - Catalog

  /// Persists a modified catalog and then makes it current.
  func adopt(_ changed: Catalog) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try schemaStore.write(changed, replacing: catalog, lastTimestamp: clock.last)
    }
    catalog = changed
    indexTables()
    didChangeSchema()
  }

  /// Persists one table and then adds it to the catalog. The cost is independent of the number of
  /// tables, provided that no copy of the catalog is held.
  func put(_ table: TableSchema) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try schemaStore.put(table, in: catalog, lastTimestamp: clock.last)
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
      try schemaStore.remove(table, from: catalog, lastTimestamp: clock.last)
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
    writeCount += 1
    cachedSchemaVersion = nil
    plans.removeAll()
  }

  /// A UUID that changes with the schema. Drivers compare it to check for schema agreement.
  var schemaVersion: [UInt8] {
    let version = cachedSchemaVersion ?? newSchemaVersion()
    cachedSchemaVersion = version
    return version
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

  /// The table that owns the named index.
  func table(withIndex index: String, in keyspace: String) -> TableSchema? {
    tableIDsByIndex[[keyspace, index]].flatMap { tablesByID[$0] }
  }

  /// The materialized views of a table, sorted by name.
  func views(of base: TableSchema) -> [TableSchema] {
    guard baseTableIDs.contains(base.id) else { return [] }
    return catalog.keyspaces[base.keyspace]?.views(of: base.name) ?? []
  }

  /// Runs a storage operation and converts its error to an `EngineError`.
  func withStorageErrors<Result>(
    _ work: () throws(StorageError) -> Result
  ) throws(EngineError) -> Result {
    do throws(StorageError) { return try work() } catch { throw error.engineError }
  }

  // MARK: - Names

  /// Resolves a table or view name in a statement.
  func table(
    _ name: QualifiedName, _ context: StatementContext
  ) throws(EngineError) -> TableSchema {
    guard let keyspace = name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: name.span)
    }
    if let table = VirtualTables.table(keyspace, name.name) { return table }
    guard let schema = catalog.keyspaces[keyspace] else {
      let nearest = NearestName.find(keyspace, among: catalog.keyspaces.keys.sorted())
      throw .unknownKeyspace(keyspace, at: name.span, nearest: nearest)
    }
    guard let table = schema.tables[name.name] else {
      let nearest = NearestName.find(name.name, among: schema.tables.keys.sorted())
      throw .unknownTable(name.name, at: name.span, nearest: nearest)
    }
    return table
  }

  /// Creates the execution context for a session's statement.
  func context(
    for session: WideColumnSession, text: [UInt8], _ markers: MarkerSource
  ) -> StatementContext {
    // Timestamps resume from the last stored one, so a statement that wrote nothing does not
    // advance the clock.
    clock.last = store.lastTimestamp
    return context(keyspace: session.keyspace, text: text, markers)
  }

  func context(keyspace: String?, text: [UInt8] = [], _ markers: MarkerSource = .none)
    -> StatementContext
  {
    StatementContext(
      text: text,
      evaluation: EvaluationContext(
        keyspace: keyspace, markers: markers,
        nowMilliseconds: environment.time.nowMilliseconds, sources: sources,
        userType: { [self] in catalog.userType($0, $1) }, budget: environment.budget))
  }

  // MARK: - Writing

  /// Stores a mutation together with the index and view updates derived from it. A coordinator
  /// sends it to the replicas instead.
  /// - Parameter isLogged: whether the mutation comes from a logged batch.
  func commit(_ mutation: Mutation, isLogged: Bool = false, _ context: StatementContext)
    throws(EngineError)
  {
    guard !mutation.isEmpty else { return }
    if let coordinator {
      try validate(mutation, context)
      return try coordinator.write(mutation, isLogged: isLogged)
    }
    var mutation = mutation
    lastTableID = mutation.parts.first?.table ?? lastTableID
    try addDerived(to: &mutation, context)
    try write(mutation)
    recordWriteTrace(mutation)
    writeCount += 1
  }

  /// Cassandra's default limit: half the size of a commit log segment.
  static let mutationSizeBytesMax = 16 << 20

  /// Refuses a mutation that the replicas could not store.
  func validate(_ mutation: Mutation, _ context: StatementContext) throws(EngineError) {
    var whole = mutation
    try locally { () throws(EngineError) in try addDerived(to: &whole, context) }
    try checkSize(of: whole)
  }

  private func checkSize(of mutation: Mutation) throws(EngineError) {
    let size = mutation.sizeBytes
    guard size <= Self.mutationSizeBytesMax else {
      throw .oversizedMutation(
        size, max: Self.mutationSizeBytesMax,
        tables: mutation.parts.compactMap { tablesByID[$0.table]?.qualifiedName })
    }
  }

  /// Stores a mutation without deriving index or view updates.
  func write(_ mutation: Mutation) throws(EngineError) {
    try checkSize(of: mutation)
    try withStorageErrors { () throws(StorageError) in
      try store.apply(mutation, lastTimestamp: clock.last)
    }
  }
}
