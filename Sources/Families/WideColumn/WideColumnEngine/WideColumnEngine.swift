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
  let clock: WriteClock
  let schema: SchemaManager
  let node: NodeContext
  let activity = RecentActivity()
  let planner: StatementPlanner
  private(set) var sources: ValueSources
  private(set) var sessions: [WideColumnSession] = []

  /// - Parameters:
  ///   - timestamps: nil for a standalone engine.
  ///   - dataCenters: empty for a standalone engine.
  init(
    environment: Environment, timestamps: (any TimestampSource)? = nil, dataCenters: [String] = []
  ) throws(EngineError) {
    self.environment = environment
    sources = ValueSources(random: environment.random(for: "cql.values"))
    let catalog: Catalog
    do throws(StorageError) {
      let schemaStore = try SchemaStore(environment.disk)
      catalog = try schemaStore.catalog()
      let tables = catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews }
      store = try CellStore(environment, schema: schemaStore, tables: tables)
      let policy = try schemaStore.setting("commitlog_sync")
      store.log.policy = policy.flatMap(CommitLogSync.init) ?? .periodic
    } catch { throw error.engineError }
    clock = WriteClock(last: store.lastTimestamp, source: timestamps)
    schema = SchemaManager(catalog, store: store, clock: clock)
    node = NodeContext(dataCenters: dataCenters)
    planner = StatementPlanner(schema: schema)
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

  var changeCount: Int? { activity.changeCount + schema.changeCount }

  /// Creates the execution context for a session's statement.
  func context(
    for session: WideColumnSession, text: [UInt8], _ markers: MarkerSource
  ) -> StatementContext {
    // Timestamps resume from the last stored one, so a statement that wrote nothing does not
    // advance the clock.
    clock.resume(from: store.lastTimestamp)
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
        userType: { [schema] in schema.catalog.userType($0, $1) }, budget: environment.budget))
  }

  // MARK: - Writing

  /// Stores a mutation together with the index and view updates derived from it. A coordinator
  /// sends it to the replicas instead.
  /// - Parameter isLogged: whether the mutation comes from a logged batch.
  func commit(_ mutation: Mutation, isLogged: Bool = false, _ context: StatementContext)
    throws(EngineError)
  {
    guard !mutation.isEmpty else { return }
    if let coordinator = node.coordinator {
      try validate(mutation, context)
      return try coordinator.write(mutation, isLogged: isLogged)
    }
    var mutation = mutation
    if let table = mutation.parts.first?.table { activity.noteUse(of: table) }
    try addDerived(to: &mutation, context)
    try write(mutation)
    activity.record(WriteTrace(mutation, lsn: store.log.log.newest.last?.lsn ?? 0))
  }

  /// Cassandra's default limit: half the size of a commit log segment.
  static let mutationSizeBytesMax = 16 << 20

  /// Refuses a mutation that the replicas could not store.
  func validate(_ mutation: Mutation, _ context: StatementContext) throws(EngineError) {
    var whole = mutation
    try node.locally { () throws(EngineError) in try addDerived(to: &whole, context) }
    try checkSize(of: whole)
  }

  private func checkSize(of mutation: Mutation) throws(EngineError) {
    let size = mutation.sizeBytes
    guard size <= Self.mutationSizeBytesMax else {
      throw .oversizedMutation(
        size, max: Self.mutationSizeBytesMax,
        tables: mutation.parts.compactMap { schema.tablesByID[$0.table]?.qualifiedName })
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
