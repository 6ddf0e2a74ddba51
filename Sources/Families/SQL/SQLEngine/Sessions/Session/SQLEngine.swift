import EngineAPI
import Storage

/// The SQL engine: PostgreSQL's dialect on MVCC storage.
///
///     SQLSession ── Statement ─► Binder ─► LogicalPlan ─► Planner ─► PlanNode ─► batches
///          │                                                            │
///          └── Transaction ── Visibility ──────────────────► Heap, BTreeIndex
///
/// Invariants:
/// 1. A statement is atomic: it writes under a transaction ID that is marked as aborted if it
///    fails.
/// 2. ``Visibility`` alone decides which row versions a transaction can see.
final class SQLEngine: Engine {
  let environment: Environment
  let inspector: any Inspector
  /// The shared state. It is reloaded from disk after a commit fails to be written.
  private(set) var database: Database
  /// The replication state; nil for a standalone engine.
  let replication: Replication?
  /// Set if this engine routes statements to shards.
  unowned var router: RouterEngine?
  /// On a shard, the router's engine, whose snapshots have parts here.
  weak var routingEngine: SQLEngine?
  var sessions: [SQLSession] = []
  /// The prepared transactions, oldest first.
  var prepared: [PreparedTransaction] = []
  /// The report from recovery when the engine was opened.
  private(set) var recoveryReport = RecoveryViewModel()
  /// The fatal error that stopped the engine because memory and disk may differ; nil while healthy.
  private(set) var failure: EngineError?
  let slowStatements = SlowStatements()
  let statementStatistics = StatementStatistics()
  /// No idle timeout expires before this time; nil if none is running.
  var idleCheckMilliseconds: Int64?
  /// The number of the session that ran the last plan.
  var lastPlanned = 0
  /// Counts the externally triggered operations: statements and maintenance tasks.
  var stepCount = 0
  /// Whether no statement has run since the shell last waited for input, which suggests interactive
  /// use.
  var isInteractive = true
  var pace = StatementPace()
  /// The last value of `clock_timestamp()`. Sessions save it, so a replay continues from it.
  var lastClockReading = Int64.min
  /// When the next round of ``Autovacuum`` is due. Sessions save it too.
  var nextAutovacuumMicroseconds = Int64.min
  var seeds: SessionSeeds
  /// The change count of the `Database` instances that have been replaced.
  private var earlierChangeCount = 0
  /// The sessions with a blocked statement, in the order in which they began to wait.
  var waiting: [SQLSession] = []
  /// The most recent deadlock, for `\view sql.waits`.
  var lastDeadlock: Deadlock?

  /// Replaced heaps and indexes, which stay until the statements whose plans read them have ended.
  var retiredStorages: [RetiredStorage] = []

  var pausedRuns: [PausedRun] = []
  /// The number of times that any statement has started or continued.
  var runCount = 0
  /// An incremental vacuum in progress. `vacuumQueue` holds the tables that it has yet to process.
  var vacuum: Vacuum?
  var vacuumQueue: [ObjectID] = []
  var statementQueue = StatementQueue()
  var events = EventQueue()
  /// Signals sent by the running statement and not yet delivered. See ``SessionSignals``.
  var pendingSignals: [(signal: SessionSignals.Signal, target: SQLSession)] = []

  init(environment: Environment, inspector: any Inspector, replication: Replication? = nil)
    throws(EngineError)
  {
    self.environment = environment
    self.inspector = inspector
    self.replication = replication
    seeds = SessionSeeds(seed: environment.seed)
    database = Database(environment: environment, system: BuiltinObjects.self)
    do throws(StorageError) { try recover(using: environment.budget.recoveryCache) } catch {
      throw error.engineError
    }
  }

  deinit {
    for session in holders { session.tearDown() }
    replication?.heldCommits = []
    replication?.redo?.tearDown()
  }

  private func recover(using cache: RecoveryCache? = nil) throws(StorageError) {
    for part in prepared { part.holder.tearDown() }
    prepared = []
    replication?.heldCommits = []
    database.isReplicated = replication != nil
    let recovery = Recovery(self, database)
    if let cache { try recovery.run(using: cache) } else { try recovery.run() }
    recoveryReport = recovery.report
    if let redo = replication?.redo {
      redo.resume(after: recovery, at: database.log.log?.endLSN ?? 0)
    } else if replication != nil {
      logAborts(of: recovery.unfinished.map { (id: $0.id, parts: $0.open.transactionIDs) })
    }
  }

  func openSession(named name: String) -> any Session { addSession(named: name) }

  func addSession(named name: String) -> SQLSession {
    // Use the lowest free number, so that a replay assigns the same numbers.
    var number = 1
    while sessions.contains(where: { $0.number == number }) { number += 1 }
    let session = SQLSession(name: name, number: number, engine: self)
    sessions.append(session)
    session.branches = router.map { ShardBranches($0, session) }
    seeds.take(for: name)
    _ = try? StoredSettingCommands(session: session).applyInitialSettings()
    return session
  }

  var recovery: any ViewModel { recoveryReport }

  /// Sets the seed for future sessions, and discards in-memory state that can affect results:
  /// plans, automatic table samples and a partial VACUUM. Open sessions keep their generators,
  /// which are part of their saved state.
  func reseed(_ seed: UInt64) {
    seeds = SessionSeeds(seed: seed)
    if sessions.isEmpty { (lastClockReading, nextAutovacuumMicroseconds) = (.min, .min) }
    for session in sessions { session.forgetPlans() }
    database.statistics.forgetSamples()
    for heap in database.heaps.values { heap.noteImage() }
    vacuum = nil
    vacuumQueue = []
    forgetPreparedReads()
  }

  var changeCount: Int? {
    earlierChangeCount + database.changeCount + database.log.recordCount
  }

  /// Stops an engine that its host has dropped, so that unwinding statements write nothing.
  func detachFromDisk() {
    failure = .abandoned
    database.log.log = nil
    for branch in sessions.flatMap({ $0.branches?.all ?? [] }) { branch.engine.detachFromDisk() }
  }

  /// Handles a failed commit write: discards everything that is not durable, as a crash would, and
  /// reloads the database. All sessions lose their open transactions. If the reload fails too, the
  /// engine stops.
  func reloadFromDisk(after error: StorageError) throws(EngineError) {
    earlierChangeCount += database.changeCount + database.log.recordCount
    for session in sessions { session.pulledRows?.finish() }
    for statement in statementQueue.pausedStatements() { statement.interrupt() }
    do throws(StorageError) {
      try database.log.log?.rollBackAfterError()
      let recorder = database.itemRecorder
      defer { database.itemRecorder = recorder }
      database = Database(
        environment: environment, system: BuiltinObjects.self,
        lastVersion: database.catalog.numbers.lastVersion)
      (retiredStorages, vacuum, vacuumQueue) = ([], nil, [])
      for session in sessions { session.database = database }
      try recover()
    } catch {
      let broken = EngineError.logBroken(error)
      failure = broken
      throw broken
    }
    for session in sessions { session.abandonTransaction() }
    for session in waiting where session.run?.wait != nil { fail(session, .notDurable(error)) }
  }
}
