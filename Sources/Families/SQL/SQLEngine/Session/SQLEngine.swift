import EngineAPI
import Storage

/// PostgreSQL's dialect over multi-version rows.
///
///     SQLSession ── Statement ─► Binder ─► LogicalPlan ─► Planner ─► PlanNode ─► batches
///          │                                                            │
///          └── Transaction ── Visibility ──────────────────► Heap, BTreeIndex
///
/// Invariants:
/// 1. A statement happens whole or not at all: each runs under a number of its own that is marked
///    as aborted if it fails.
/// 2. What a transaction may see is decided by ``Visibility`` alone.
final class SQLEngine: Engine {
  let environment: Environment
  /// Replaced by what the disk holds when the disk has refused a commit.
  private(set) var database: Database
  /// Nil for a standalone engine.
  let replication: Replication?
  var sessions: [SQLSession] = []
  /// In the order in which they were prepared.
  var prepared: [PreparedTransaction] = []
  /// What opening found.
  private(set) var recoveryReport = RecoverySnapshot()
  /// Why nothing runs any more: memory may not hold what the disk does. Nil while all is well.
  private(set) var failure: EngineError?
  let slowStatements = SlowStatements()
  let statementStatistics = StatementStatistics()
  /// No idle timeout expires before this time; nil if none is running.
  var idleCheckMilliseconds: Int64?
  /// The number of the session that ran the last plan.
  var lastPlanned = 0
  /// Counts what was done from outside: statements and housekeeping.
  var stepCount = 0
  /// Nobody has run a statement since the shell waited for input: a person may be typing.
  var isAttended = true
  var pace = StatementPace()
  /// The last value of `clock_timestamp()`. Sessions save it, so a replay continues from it.
  var lastClockReading = Int64.min
  /// What sessions' randomness is derived from.
  private var seed: UInt64
  /// Of databases that were given up.
  private var earlierChangeCount = 0
  /// Sessions whose statement waits, in the order in which their statements began to.
  var waiting: [SQLSession] = []
  /// The rows of the last query, if they are still being made and read.
  weak var pulledRows: PulledRows?
  var pausedRuns: [PausedRun] = []
  /// How often a statement has started or continued.
  var runCount = 0
  var statementQueue = StatementQueue()
  var events = EventQueue()
  /// Sent by the statement that runs. See ``SessionSignals``.
  var pendingSignals: [(signal: SessionSignals.Signal, target: SQLSession)] = []

  init(environment: Environment, replication: Replication? = nil) throws(EngineError) {
    self.environment = environment
    self.replication = replication
    seed = environment.seed
    database = Database(environment: environment)
    do throws(StorageError) { try recover() } catch { throw error.engineError }
  }

  deinit {
    for session in holders { session.letGo() }
    replication?.heldCommits = []
    replication?.redo?.letGo()
  }

  private func recover() throws(StorageError) {
    for part in prepared { part.holder.letGo() }
    prepared = []
    replication?.heldCommits = []
    let recovery = Recovery(self, database)
    try recovery.run()
    recoveryReport = recovery.report
    if let redo = replication?.redo {
      redo.resume(after: recovery, at: database.log.log?.endLSN ?? 0)
    } else if replication != nil {
      logAborts(of: recovery.unfinished.map { (id: $0.id, parts: $0.open.parts) })
    }
  }

  func openSession(named name: String) -> any Session {
    // Numbers follow from the sessions that are open, so they are the same after a replay.
    var number = 1
    while sessions.contains(where: { $0.number == number }) { number += 1 }
    let session = SQLSession(name: name, number: number, engine: self)
    sessions.append(session)
    _ = try? StoredSettingCommands(session: session).applyInitialSettings()
    return session
  }

  var recovery: any Snapshot { recoveryReport }

  /// What a session's `random()` draws from.
  func random(for session: String) -> SeededRandom {
    SeededRandom(seed: StableHash.hash("sql.random.\(session)", seed: seed))
  }

  /// Besides new generators for sessions to come, all goes that only memory holds and answers hang
  /// on: plans, small samples of tables, a VACUUM that is half done. Sessions that are open keep
  /// their generators, which are part of what they save.
  func reseed(_ seed: UInt64) {
    self.seed = seed
    if sessions.isEmpty { lastClockReading = .min }
    for session in sessions { session.forgetPlans() }
    database.statistics.forgetSamples()
    for heap in database.heaps.values { heap.noteImage() }
    database.vacuum = nil
    database.vacuumQueue = []
    forgetPreparedReads()
  }

  var changeCount: Int? {
    earlierChangeCount + database.changeCount + database.log.recordCount
  }

  /// The disk has refused what a commit needs: takes back all that is not durable, as a crash at
  /// this moment would, and reads the database anew. Transactions that are open are lost, in all
  /// sessions. If the disk refuses that too, nothing runs any more.
  func takeBack(after error: StorageError) throws(EngineError) {
    earlierChangeCount += database.changeCount + database.log.recordCount
    pulledRows?.finish()
    for statement in statementQueue.pausedStatements() { statement.interrupt() }
    do throws(StorageError) {
      try database.log.log?.rollBackAfterError()
      database = Database(
        environment: environment, lastVersion: database.catalog.numbers.lastVersion)
      for session in sessions { session.database = database }
      try recover()
    } catch {
      let broken = EngineError.logBroken(error)
      failure = broken
      throw broken
    }
    for session in sessions { session.loseTransaction() }
    for session in waiting where session.run?.wait != nil { fail(session, .notDurable(error)) }
  }
}
