import EngineAPI
import Storage

/// The cql engine. It creates the parts listed below, connects them, and owns the sessions.
///
///     session ─► parser ─► plan (restrictions, changes) ─┬─► row producer ─► cells of a tree
///                                                        └─► mutation ─► commit log ─► trees
///
/// A row is a set of cells, each with its own timestamp, and reads return the newest version of
/// each cell. Nothing is updated in place: an UPDATE adds cells, and a DELETE adds tombstones.
///
/// | Part | Owns or does |
/// | --- | --- |
/// | ``CellStore`` | The commit log and an LSM tree per table |
/// | ``SchemaManager`` | The catalog and its version |
/// | ``NodeContext`` | The link to the cluster |
/// | ``RecentActivity`` | The traces of the last statements |
/// | ``StatementPlanner`` | The plan cache |
/// | ``PartitionReader``, ``SystemTableReader`` | Supply the rows of a read |
/// | ``ModificationExecutor`` | Turns INSERT, UPDATE, DELETE and BATCH into mutations |
/// | ``MutationWriter``, ``DerivedUpdates`` | Store a mutation with its index and view updates |
/// | ``DDLExecutor`` | CREATE, ALTER, DROP and TRUNCATE |
/// | ``SchemaDescriber``, ``LocalNodetool`` | DESCRIBE and `nodetool` |
/// | ``StorageInspector``, ``TraceExplainer`` | `\view`, `\why` and TRACING |
///
/// Invariant: no part refers to the engine, and each refers only to parts created before it, so
/// there are no reference cycles.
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
  var events = EventQueue()
  var statementQueue = StatementQueue()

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
    planner = StatementPlanner(schema: schema, budget: environment.budget)
    partitionReader = PartitionReader(store: store, node: node)
    systemTables = SystemTableReader(
      store: store, schema: schema, node: node, activity: activity, settings: settings)
    derived = DerivedUpdates(schema: schema, partitionReader: partitionReader, clock: clock)
    mutationWriter = MutationWriter(store: store, derived: derived, node: node, activity: activity)
    indexEntries = IndexEntryWriter(store: store, clock: clock, mutationWriter: mutationWriter)
    modifications = ModificationExecutor(
      time: environment.time, clock: clock, schema: schema, node: node, planner: planner,
      partitionReader: partitionReader, mutationWriter: mutationWriter, settings: settings)
    try settings.load()
  }

  // MARK: - Parts that are created on demand

  var ddl: DDLExecutor {
    DDLExecutor(
      schema: schema,
      keyspaces: KeyspaceDDL(schema: schema, store: store, dataCenters: node.dataCenters),
      tables: TableDDL(schema: schema, store: store, clock: clock), types: TypeDDL(schema: schema),
      indexes: IndexDDL(schema: schema, indexEntries: indexEntries),
      views: ViewDDL(
        schema: schema, store: store, clock: clock, derived: derived,
        mutationWriter: mutationWriter))
  }

  var describer: SchemaDescriber { SchemaDescriber(schema: schema, node: node) }

  var explainer: TraceExplainer { TraceExplainer(store: store, schema: schema, node: node) }

  var nodetool: LocalNodetool {
    LocalNodetool(
      store: store, schema: schema, node: node, activity: activity,
      partition: partition(ofKeyText:in:))
  }

  var inspector: StorageInspector {
    StorageInspector(store: store, schema: schema, activity: activity, explainer: explainer)
  }

  // MARK: - Sessions

  func openSession(named name: String) -> any Session {
    let session = WideColumnSession(name: name, engine: self)
    add(session)
    return session
  }

  func add(_ session: WideColumnSession) { sessions.append(session) }

  func closeSession(_ session: WideColumnSession) { sessions.removeAll { $0 === session } }

  // MARK: - Statements

  func reseed(_ seed: UInt64) {
    sources = ValueSources(
      random: SeededRandom(seed: StableHash.hash("cql.values", seed: seed)))
  }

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
