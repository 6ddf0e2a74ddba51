import EngineAPI
import Storage

/// An in-process Neo4j: an in-memory graph, its on-disk log and its sessions.
final class GraphDatabase {
  let environment: Environment
  let store = GraphStore()
  let log: SnapshotLog
  var events = EventQueue()
  private var commitCount = 0
  var changeCount: Int? { commitCount + projections.changeCount }
  private var random: SeededRandom
  /// The session with uncommitted changes. No other session may write until its transaction ends.
  private(set) weak var writer: GraphSession?
  /// Statements waiting for the write lock, in FIFO order.
  private var waits: [Wait] = []
  /// The sessions with an open transaction, oldest first.
  private var openSessions: [WeakSession] = []
  /// The sessions whose transactions the running TERMINATE has targeted.
  private(set) var markedSessions: [GraphSession] = []
  let projections = Projections()
  /// Planner options, which tests override.
  lazy var choices = PlannerChoices(forcedBy: environment.budget)
  let plans = PlanCache()
  var pausedQueries: [PausedQuery] = []
  var statementQueue = StatementQueue()
  /// Set in the scratch database that runs `SHOW TRANSACTIONS` while a statement of the monitored
  /// database is paused.
  var monitored: GraphDatabase?
  /// The node that a query most recently changed or started from. Views show it by default.
  var lastNode: NodeID?
  /// The last query that ran or was explained, for `cypher.plan`.
  var lastQuery: (plan: PlanViewModel, branches: [PlanBranch])?
  var itemRecorder: ItemRecorder? {
    didSet {
      store.itemRecorder = itemRecorder
      // A plan has stages that report its reads only if it was compiled with a recorder.
      if (oldValue == nil) != (itemRecorder == nil) { plans.removeAll() }
    }
  }
  /// Nil unless this is one server's copy of a cluster's database.
  var replication: ReplicationState?

  struct Wait {
    let session: GraphSession
    let statement: [UInt8]
    let parameters: GraphMap
    let startMilliseconds: Int64
    /// When the timeout of its transaction expires.
    var deadlineMilliseconds: Int64?
  }

  private struct WeakSession { weak var session: GraphSession? }

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    random = environment.random(for: "cypher")
    do throws(StorageError) {
      log = try SnapshotLog(
        GraphStore.format, of: store, on: environment.disk, subject: "cypher",
        segmentSizeBytesMax: 32 << 20)
    } catch { throw error.engineError }
    if log.recovery.log.recordCount > 0 { lastNode = store.lastReplayedNode }
  }

  func makeRandom() -> SeededRandom { random.split() }

  func reseed(_ seed: UInt64) {
    random = SeededRandom(seed: StableHash.hash("cypher", seed: seed))
  }

  // The write lock and commits.

  /// - Returns: the name of the session to wait for; nil if this one may write now.
  func writeLockHolder(for session: GraphSession) -> String? {
    if let writer, writer !== session { return writer.name }
    return replication?.committer
  }

  /// Runs `body` with other sessions' uncommitted changes hidden.
  func withCommittedState<Result>(
    _ session: GraphSession, _ body: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard let writer, writer !== session, let transaction = writer.transaction else {
      return try body()
    }
    return try transaction.withChangesHidden(copyingWithin: environment.budget, body)
  }

  /// Gives the write lock to a session whose open transaction has made changes.
  func acquireWriteLock(for session: GraphSession) { writer = session }

  func releaseWriteLock(_ session: GraphSession) {
    if writer === session { writer = nil }
    openSessions.removeAll { $0.session == nil || $0.session === session }
  }

  func noteBegin(of session: GraphSession) { openSessions.append(WeakSession(session: session)) }

  /// The sessions that have an open transaction, or a statement that is waiting, paused or queued.
  var activeSessions: [GraphSession] {
    let queued = statementQueue.statements.compactMap { $0.work.statementSession as? GraphSession }
    let others = waits.map(\.session) + pausedQueries.map(\.session) + queued
    return openSessions.compactMap(\.session) + others.filter { $0.transaction == nil }
  }

  func waitStart(of session: GraphSession) -> Int64? {
    waits.first { $0.session === session }?.startMilliseconds
  }

  /// The rollback is deferred until the statement ends, because the writer's changes are hidden
  /// while it runs.
  func markForTermination(_ session: GraphSession) {
    if !markedSessions.contains(where: { $0 === session }) { markedSessions.append(session) }
  }

  func takeMarkedSessions() -> [GraphSession] {
    defer { markedSessions = [] }
    return markedSessions
  }

  func terminateMarkedSessions() {
    while monitored == nil, let session = markedSessions.popLast() {
      if let queued = statementQueue.statement(of: session), session.transaction == nil {
        queued.failure = .terminated()
      } else if isWaiting(session) {
        session.cancelWait()
        events.append(FinishedWait(session: session.name, result: .failure(.terminated())))
      } else if session.transaction != nil {
        session.pendingError = .terminated()
      }
      session.abort()
    }
  }

  func wait(_ wait: Wait) { waits.append(wait) }

  func cancelWait(of session: GraphSession) { waits.removeAll { $0.session === session } }

  func isWaiting(_ session: GraphSession) -> Bool { waits.contains { $0.session === session } }

  /// Resumes the statements that were waiting for the write lock.
  func resumeWaits() {
    while !statementQueue.resumesWaits, let session = unblockedSessions.first {
      _ = continueStatement(of: session)
    }
  }

  /// Returns only the first waiter, because it may become the next writer.
  var unblockedSessions: [any Session] { writer == nil ? waits.prefix(1).map(\.session) : [] }

  func continueStatement(of session: any Session) -> EngineError? {
    guard unblockedSessions.first === session else { return nil }
    let wait = waits.removeFirst()
    if let deadline = wait.deadlineMilliseconds {
      environment.budget.startTimer(milliseconds: deadline - environment.time.nowMilliseconds)
    }
    defer { if wait.deadlineMilliseconds != nil { environment.budget.stopTimer() } }
    let result = Result { () throws(EngineError) in
      try wait.session.run(wait.statement, wait.parameters)
    }
    if case .success(.blocked) = result { return nil }
    events.append(FinishedWait(session: wait.session.name, result: result))
    guard case .failure(let error) = result else { return nil }
    return error
  }

  var nextTimerMilliseconds: Int64? {
    waits.isEmpty ? nil : waits.compactMap(\.deadlineMilliseconds).min()
  }

  /// Fails the waiting statements whose transactions have timed out. They have changed nothing.
  func runTimers() {
    for wait in waits where wait.deadlineMilliseconds ?? .max <= environment.time.nowMilliseconds {
      wait.session.cancelWait()
      wait.session.abort()
      events.append(FinishedWait(session: wait.session.name, result: .failure(.timedOut())))
    }
  }

  /// Makes the changes of a transaction durable.
  /// - Throws: `device` if the write fails, in which case none of the changes are on disk.
  func commit(_ transaction: GraphTransaction) throws(EngineError) {
    try transaction.checkRecordSize(environment.budget)
    guard transaction.hasChanges else { return }
    if let replication { return replication.prepare(transaction) }
    let record = transaction.record
    guard record.count <= 1 << 30 else {
      throw EngineError("LimitExceeded", .limit, "a transaction can write at most 1 GiB")
    }
    try write(record)
    transaction.markCommitted()
  }

  /// Logs schema changes and applies them.
  func commit(_ changes: [GraphChange]) throws(EngineError) {
    var record: [UInt8] = []
    for change in changes { change.append(to: &record) }
    if let replication { return replication.prepare(record) }
    try write(record)
    for change in changes { store.apply(change) }
  }

  func write(_ record: [UInt8]) throws(EngineError) {
    do throws(StorageError) { try log.commit(record) } catch { throw error.engineError }
    commitCount += 1
    environment.budget.noteWrite(record)
  }

  /// Checkpoints if the log needs it. This runs only between transactions, because a snapshot must
  /// contain only committed data.
  func checkpointIfNeeded() {
    guard writer == nil, pausedQueries.isEmpty, log.needsCheckpoint else { return }
    // If the disk is full, the log keeps growing and the next commit retries the checkpoint.
    do throws(StorageError) { try log.checkpoint() } catch {}
  }

  func checkpoint() throws(EngineError) {
    func write() throws(EngineError) {
      do throws(StorageError) { try log.checkpoint() } catch { throw error.engineError }
    }
    if let transaction = writer?.transaction {
      try transaction.withChangesHidden(write)
    } else {
      try write()
    }
  }
}

extension GraphDatabase: Engine {
  func openSession(named name: String) -> any Session { GraphSession(name: name, self) }

  func advance() { runTimers() }

  var nextDeadlineMilliseconds: Int64? { nextTimerMilliseconds }

  var restoreStatements: [String]? { projections.statements(atStoreVersion: store.version) }

  var recovery: any ViewModel { log.recovery }

  var unsyncedWrites: UnsyncedWrites { log.unsyncedWrites }

  func flushBuffers() throws(EngineError) { try log.flushBuffers() }

  func close() throws(EngineError) { try log.close() }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      try checkpoint()
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      try flushBuffers()
      return .tag("FLUSH", notices: [])
    case .compact:
      throw EngineError(
        "unsupported", .unsupported,
        "the cypher family keeps its graph in memory: nothing to compact",
        hint: "\\checkpoint writes a snapshot and truncates the log")
    }
  }
}
