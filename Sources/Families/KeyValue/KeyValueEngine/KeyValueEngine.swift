import EngineAPI

/// The kv engine: a keyspace, the log and snapshots that persist it, and its sessions.
///
///     session ─► execute ─► command ─► keyspace
///                   │                     │ changed
///                   │◄────────────────────┘
///                   └─► log (append, write, sync) ─► served waits, pushes
///
/// A log record holds commands, the time at which they ran, and the database index. Replaying them
/// at those times rebuilds the same keyspace, so expirations and access clocks are not logged.
final class KeyValueEngine: Engine {
  let environment: Environment
  var keyspace: Keyspace
  let store: CommandLog
  private(set) var sessions: [KeyValueSession] = []
  private var nextSessionID: Int64 = 1
  var events = EventQueue()
  let pipelineReader = PipelineReader()
  /// The results of recovery at startup.
  var recoveryReport = RecoveryViewModel()
  /// The running EXEC's commands that made changes. They are logged as one record.
  var transactionRecord: [[[UInt8]]]?
  /// The frozen clock of the running EXEC or script. Its log record has a single timestamp, so a
  /// key that expired midway would make replay diverge.
  var executionUnitMilliseconds: Int64?
  /// Whether EXEC or a script is running. Other clients' commands can run only while it is paused.
  var isInExecutionUnit: Bool { executionUnitMilliseconds != nil }
  /// Work that must not run inside a command or transaction, and runs right after it.
  var deferredWork: [(KeyValueEngine) -> Void] = []
  /// Set while the engine is a shard.
  var clusterMode: ClusterMode?
  /// Set on a primary or a replica.
  var delegate: (any ServerDelegate)?
  /// Behind a shard router: returns a copy with the keys of all shards.
  var mergeShards: (() throws(EngineError) -> KeyValueNode?)?
  /// Set on a node of a ring: builds the keyspace of the whole cluster, for `\dump`.
  var dumpSource: (() throws(EngineError) -> Keyspace)?
  var isRingNode: Bool { dumpSource != nil }
  /// Set by the `raft` and `replicas` topologies.
  var replicaNodes = ReplicaNodes.single
  var isStandalone: Bool {
    delegate == nil && clusterMode == nil && !isRingNode && replicaNodes == .single
  }
  /// The script cache used by EVALSHA.
  var scripts = ScriptCache()
  private var cachedScriptRuntime: ScriptRuntime?
  /// The Lua runtime, created when the first script runs.
  var scriptRuntime: ScriptRuntime {
    if let cachedScriptRuntime { return cachedScriptRuntime }
    let runtime = ScriptRuntime(self)
    cachedScriptRuntime = runtime
    return runtime
  }
  var hasRunScripts: Bool { cachedScriptRuntime != nil }
  /// Set by CLIENT PAUSE.
  var pause: Pause?
  /// The pause of a disk image. It takes effect before the next statement, so that it does not
  /// postpone the commands that restore the sessions.
  var restoredPause: Pause?
  /// The number of sessions in MONITOR mode.
  var monitorCount = 0
  /// While a script runs, the error that prevents writing to the log, if any.
  var logWriteError: EngineError?
  /// The size of the empty keyspace.
  let startupMemoryBytes: Int
  /// No session's idle deadline is earlier.
  var idleCheckMilliseconds: Int64?
  /// False while the sessions of a disk image are restored, which `maxclients` must not refuse.
  var hasAdvanced = false

  init(environment: Environment) throws(EngineError) {
    self.environment = environment
    keyspace = Keyspace(
      environment: environment, hashSeed: Self.hashSeed(environment))
    store = CommandLog(disk: environment.disk, budget: environment.budget)
    startupMemoryBytes = keyspace.heap.usedBytes
    try recover()
  }

  func openSession(named name: String) -> any Session {
    let session = KeyValueSession(name: name, id: nextSessionID, engine: self)
    nextSessionID += 1
    // The prompt's first session can always raise the limit.
    session.isExcess =
      hasAdvanced && name != "main" && sessions.count >= keyspace.settings.pointee.clientCountMax
    sessions.append(session)
    keyspace.statistics.pointee.sessionsOpened += 1
    return session
  }

  /// Completes a blocked command and queues its result for the shell.
  func finish(_ session: KeyValueSession, _ result: Result<Outcome, EngineError>) {
    if case .failure(let error) = result { keyspace.statistics.pointee.noteError(error.code) }
    restartIdleTimer(of: session)
    events.append(FinishedWait(session: session.name, result: result))
  }

  var recovery: any ViewModel { recoveryReport }

  func closeSession(_ session: KeyValueSession) {
    keyspace.waits.remove(session)
    keyspace.watches.unwatch(session)
    keyspace.publications.unsubscribeAll(session)
    ClientCommand.stopTracking(session)
    session.isMonitoring = false
    sessions.removeAll { $0 === session }
  }

  /// Assigns a session a new client ID.
  func renumber(_ session: KeyValueSession) {
    session.id = nextSessionID
    nextSessionID += 1
  }
}
