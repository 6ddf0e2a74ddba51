import EngineAPI

/// The kv engine: a keyspace, the log and snapshots that keep it, and its sessions.
///
///     session ─► execute ─► command ─► keyspace
///                   │                     │ changed
///                   │◄────────────────────┘
///                   └─► log (append, write, sync) ─► served waits, pushes
///
/// Log records hold commands, the time at which they ran, and the database; replaying them at those
/// times gives the same keyspace, so nothing else is logged: no expirations, no access clocks.
final class KeyValueEngine: Engine {
  let environment: Environment
  var keyspace: Keyspace
  let store: CommandLog
  private(set) var sessions: [KeyValueSession] = []
  private var nextSessionID: Int64 = 1
  var events = EventQueue()
  let pipelineReader = PipelineReader()
  /// What opening found.
  var recoveryReport = RecoverySnapshot()
  /// Commands of the running EXEC that changed something, to be logged as one record.
  var transactionRecord: [[[UInt8]]]?
  /// The time of all that EXEC or a script does. Their record has one, so a key that expired on the
  /// way would make another keyspace when the log is read.
  var stepMilliseconds: Int64?
  /// Whether EXEC or a script is running. Only a paused one lets another client's command in.
  var isInStep: Bool { stepMilliseconds != nil }
  /// Set while the engine is a shard.
  var clusterMode: ClusterMode?
  /// Set on a primary or a replica.
  var delegate: (any ServerDelegate)?
  /// Set on a node of a ring: builds the keyspace of the whole cluster, for `\dump`.
  var dumpSource: (() throws(EngineError) -> Keyspace)?
  var isRingNode: Bool { dumpSource != nil }
  /// What EVALSHA finds.
  var scripts = ScriptCache()
  private var madeScriptRuntime: ScriptRuntime?
  /// Made for the first script.
  var scriptRuntime: ScriptRuntime {
    if let madeScriptRuntime { return madeScriptRuntime }
    let runtime = ScriptRuntime(self)
    madeScriptRuntime = runtime
    return runtime
  }
  var hasRunScripts: Bool { madeScriptRuntime != nil }
  /// Set by CLIENT PAUSE.
  var pause: Pause?
  /// Sessions that see every command.
  var monitorCount = 0
  /// Set while a script runs: why the disk takes nothing now.
  var logRefusal: EngineError?

  init(environment: Environment) throws(EngineError) {
    self.environment = environment
    keyspace = Keyspace(
      environment: environment, hashSeed: Self.hashSeed(environment))
    store = CommandLog(disk: environment.disk)
    try recover()
  }

  func openSession(named name: String) -> any Session {
    let session = KeyValueSession(name: name, id: nextSessionID, engine: self)
    nextSessionID += 1
    sessions.append(session)
    keyspace.statistics.pointee.sessionsOpened += 1
    return session
  }

  /// A wait has ended: its answer is taken by the shell.
  func finish(_ session: KeyValueSession, _ result: Result<Outcome, EngineError>) {
    if case .failure(let error) = result { keyspace.statistics.pointee.noteError(error.code) }
    events.append(FinishedWait(session: session.name, result: result))
  }

  var recovery: any Snapshot { recoveryReport }

  func closeSession(_ session: KeyValueSession) {
    keyspace.waits.remove(session)
    keyspace.watches.unwatch(session)
    keyspace.publications.unsubscribeAll(session)
    ClientCommand.stopTracking(session)
    session.isMonitoring = false
    sessions.removeAll { $0 === session }
  }

  /// Gives a session the number of a new one.
  func renumber(_ session: KeyValueSession) {
    session.id = nextSessionID
    nextSessionID += 1
  }
}
