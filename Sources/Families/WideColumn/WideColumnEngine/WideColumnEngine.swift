import EngineAPI
import Storage

/// The cql engine: what was created, the trees that hold the rows, and the sessions.
///
///     session ─► parser ─► plan (restrictions, changes) ─┬─► row producer ─► cells of a tree
///                                                        └─► mutation ─► commit log ─► trees
///
/// A row is nothing but its cells, each with its own timestamp; what a statement reads is what the
/// newest cells say. Nothing is changed in place: an UPDATE adds cells, a DELETE adds tombstones.
final class WideColumnEngine: Engine {
  let environment: Environment
  let store: CellStore
  let schemaStore: SchemaStore
  private(set) var catalog = Catalog()
  private(set) var tablesByID: [UInt32: TableSchema] = [:]
  /// Ids of tables by the names of their indexes, behind those of their keyspaces.
  private var tableIDsByIndex: [[String]: UInt32] = [:]
  /// Ids of the tables that have materialized views.
  private var basesOfViews: Set<UInt32> = []
  var clock = WriteClock()
  var sources: ValueSources
  private(set) var sessions: [WideColumnSession] = []
  /// Statements that wrote something, for ``changeCount``.
  var writeCount = 0
  /// What the last read of any session touched.
  var lastRead: ReadTrace?
  /// What the last write of any session did.
  var lastWrite: WriteTrace?
  /// The table that was last written or read: what views show unless they are told.
  var lastTableID: UInt32 = 0
  /// Where the driver that asks has found this engine.
  var place = ServerPlace()
  /// What drivers have had traced.
  var traces = EventLog<QueryTrace>(countMax: QueryTrace.countMax)
  var plans = PlanCache()
  /// Set while this engine coordinates a statement in a cluster.
  var coordinator: (any Coordinator)?
  /// Set while this engine coordinates a statement from the prompt in a cluster.
  var cluster: (any ClusterAccess)?
  /// The names that NetworkTopologyStrategy accepts.
  var dataCenters = [ReplicationReader.dataCenter]
  /// Nil until somebody asks for it.
  private var knownSchemaVersion: [UInt8]?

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

  /// Takes a changed catalog for the present one, in the store first.
  func adopt(_ changed: Catalog) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try schemaStore.write(changed, insteadOf: catalog, lastTimestamp: clock.last)
    }
    catalog = changed
    indexTables()
    didChangeSchema()
  }

  /// Puts one table into the catalog, in the store first. However many others there are, that costs
  /// the same, as long as no copy of the catalog is held.
  func put(_ table: TableSchema) throws(EngineError) {
    try changingSchema { () throws(StorageError) in
      try schemaStore.put(table, in: catalog, lastTimestamp: clock.last)
    }
    if let old = catalog.table(table.keyspace, table.name) {
      forget(old)
      if basesOfViews.remove(old.id) != nil { basesOfViews.insert(table.id) }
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
    forget(table)
    if table.isView { indexTables() }
    didChangeSchema()
  }

  /// What was written before a change of the schema reaches the disk before it: no change is there
  /// without those that came first.
  private func changingSchema(_ change: () throws(StorageError) -> Void) throws(EngineError) {
    try storing { () throws(StorageError) in
      try store.log.write()
      try change()
    }
  }

  private func didChangeSchema() {
    store.note(lastTimestamp: clock.last)
    writeCount += 1
    knownSchemaVersion = nil
    plans.removeAll()
  }

  /// Another one for every schema: drivers compare it.
  var schemaVersion: [UInt8] {
    let version = knownSchemaVersion ?? newSchemaVersion()
    knownSchemaVersion = version
    return version
  }

  private func indexTables() {
    tablesByID = [:]
    tableIDsByIndex = [:]
    basesOfViews = []
    for keyspace in catalog.keyspaces.values {
      for table in keyspace.tables.values { index(table) }
    }
  }

  private func forget(_ table: TableSchema) {
    tablesByID[table.id] = nil
    for index in table.indexes { tableIDsByIndex[[table.keyspace, index.name]] = nil }
  }

  private func index(_ table: TableSchema) {
    tablesByID[table.id] = table
    for index in table.indexes { tableIDsByIndex[[table.keyspace, index.name]] = table.id }
    if let base = table.view.flatMap({ catalog.table(table.keyspace, $0.baseName) }) {
      basesOfViews.insert(base.id)
    }
  }

  /// The table that has an index of this name.
  func table(withIndex index: String, in keyspace: String) -> TableSchema? {
    tableIDsByIndex[[keyspace, index]].flatMap { tablesByID[$0] }
  }

  /// The materialized views of a table, by name.
  func views(of base: TableSchema) -> [TableSchema] {
    guard basesOfViews.contains(base.id) else { return [] }
    return catalog.keyspaces[base.keyspace]?.views(of: base.name) ?? []
  }

  /// Runs a piece of work of the store.
  func storing<Result>(
    _ work: () throws(StorageError) -> Result
  ) throws(EngineError) -> Result {
    do throws(StorageError) { return try work() } catch { throw error.engineError }
  }

  // MARK: - Names

  /// The table, or view, that a statement names.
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

  /// What a statement of a session may look at.
  func context(
    for session: WideColumnSession, text: [UInt8], _ markers: MarkerSource
  ) -> StatementContext {
    // Timestamps go on from what the disk knows: a statement that wrote nothing leaves no trace.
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

  /// Puts a mutation into the store, with what follows from it for indexes and views.
  /// A coordinator sends it to the replicas instead.
  /// - Parameter isLogged: it is a logged batch.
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
    note(mutation)
    writeCount += 1
  }

  /// Half of what a segment of Cassandra's commit log takes, as it is set there.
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

  /// Puts a mutation into the store as it is.
  func write(_ mutation: Mutation) throws(EngineError) {
    try checkSize(of: mutation)
    try storing { () throws(StorageError) in
      try store.apply(mutation, lastTimestamp: clock.last)
    }
  }
}
