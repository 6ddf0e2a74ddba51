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
  let activity: RecentActivity
  let settings: SettingsTable
  let planner: StatementPlanner
  let partitionReader: PartitionReader
  let systemTables: SystemTableReader
  let derived: DerivedUpdates
  let mutationWriter: MutationWriter
  let indexEntries: IndexEntryWriter
  let modifications: ModificationExecutor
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
    } catch { throw error.engineError }
    clock = WriteClock(last: store.lastTimestamp, source: timestamps)
    schema = SchemaManager(catalog, store: store, clock: clock)
    node = NodeContext(dataCenters: dataCenters)
    activity = RecentActivity()
    settings = SettingsTable(store: store, activity: activity)
    planner = StatementPlanner(schema: schema)
    partitionReader = PartitionReader(store: store, node: node)
    systemTables = SystemTableReader(
      schema: schema, node: node, activity: activity, settings: settings)
    derived = DerivedUpdates(schema: schema, partitionReader: partitionReader, clock: clock)
    mutationWriter = MutationWriter(store: store, derived: derived, node: node, activity: activity)
    indexEntries = IndexEntryWriter(store: store, clock: clock, mutationWriter: mutationWriter)
    modifications = ModificationExecutor(
      time: environment.time, clock: clock, schema: schema, node: node, planner: planner,
      partitionReader: partitionReader, mutationWriter: mutationWriter, settings: settings)
    try settings.load()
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

}
