@_exported import BSON
import DateTime
import EngineAPI
import Storage

/// The document engine: collections and their indexes, the journal that makes them durable, and
/// client sessions.
///
///     run ─► command ─┬─► planner ─► producer ─► stages ─► reply
///                     └─► writer ─► collections ─► journal ─► disk
///
/// It accepts MongoDB commands in the form that a driver sends them.
final class DocumentEngine {
  let environment: Environment
  var catalog = Catalog()
  var itemRecorder: ItemRecorder? { didSet { catalog.itemRecorder = itemRecorder } }
  /// The last `aggregate` command, for `doc.pipeline`.
  var lastAggregation: LastAggregation?
  var aggregationCount = 0
  /// The write-ahead log; nil until recovery has read it.
  var wal: WriteAheadLog?
  /// Set while memory holds a change that the disk rejected. The state must then be reloaded.
  var walFailure: StorageError?
  var operations = OperationLog()
  var recoveryReport = RecoveryViewModel()
  var identifiers: IdentifierSource
  private(set) var random: SeededRandom
  /// Runs user-supplied JavaScript. Set by the shell.
  var scriptRunner: ScriptRunner?
  /// Intercepts commands before the engine runs them. Set on a shard router and on its shards.
  var interceptor: InterceptedCommand.Interceptor?
  /// Set while a shard runs an update that may change a shard key.
  var updateCheck: DocumentShard.UpdateCheck?
  /// Set on a member of a replica set.
  var replica: ReplicaState?
  /// Set on a ``ClientEngine``, to release a closed client's resources on the servers.
  var clientDidClose: ((String) -> Void)?
  private(set) var clients: [ClientSession] = []
  /// The client of the latest command. A script may use several, one for each logical session.
  var lastClient: ClientSession?
  private var nextClientID = 1
  var cursors = CursorTable()
  /// The drivers' logical sessions, keyed by the session ID that the driver chose.
  var logicalSessions: [[UInt8]: LogicalSession] = [:]
  var parameters = ServerParameters()
  /// No open transaction started before this time; nil if none is open.
  var oldestTransactionMilliseconds: Int64?
  var profiler = Profiler()
  var events = EventQueue()
  var waits: [TransactionWait] = []
  var pausedCommands: [PausedCommand] = []
  var statementQueue = StatementQueue()
  /// The open transaction that made the last command fail, if that command can wait for it.
  var blockingTransaction: Transaction?
  /// Incremented on every change to documents or definitions.
  private(set) var changeCounter = 0
  /// The time of the next TTL monitor pass.
  var nextExpiryMilliseconds: Int64
  var expiryIdle: ExpiryIdlePeriod?
  let openedMilliseconds: Int64
  /// The most recent update document and its compiled plan, cached by ``updatePlan(_:_:)``.
  var lastUpdate: (document: BSONDocument, plan: UpdatePlan)?
  /// The number of operations run, by command name.
  var commandCounts: [String: Int] = [:]
  /// The time elapsed in the running statement, as last observed by a script. Commands add it to
  /// their clock so that `$$NOW` never precedes an earlier `new Date()`.
  var elapsedMilliseconds: Int64 = 0
  var nowMilliseconds: Int64 { environment.time.nowMilliseconds + elapsedMilliseconds }

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    identifiers = IdentifierSource(environment.random(for: "doc.identifiers"))
    random = environment.random(for: "doc.random")
    openedMilliseconds = environment.time.nowMilliseconds
    nextExpiryMilliseconds = Self.nextMinute(environment.time.nowMilliseconds)
    do throws(StorageError) { try loadFromDisk() } catch { throw error.engineError }
  }

  static func nextMinute(_ now: Int64) -> Int64 {
    (Calendar.floorDivide(now, 60_000).quotient + 1) * 60_000
  }

  // MARK: - Clients

  func openClient(named name: String) -> ClientSession {
    let client = ClientSession(name: name, id: nextClientID)
    client.lastUseMilliseconds = nowMilliseconds
    nextClientID += 1
    clients.append(client)
    return client
  }

  /// Closes a client, discarding its transaction and cursors.
  func close(_ client: ClientSession) {
    client.transaction = nil
    cursors.removeAll(of: client)
    clients.removeAll { $0 === client }
    clientDidClose?(client.name)
  }

  /// Whether the interceptor sends the commands to a cluster of replica sets.
  var isClusterClient: Bool { clientDidClose != nil }

  var openTransactions: [Transaction] { clients.compactMap(\.transaction) }

  func makeObjectID() -> ObjectID {
    identifiers.objectID(atMilliseconds: nowMilliseconds)
  }

  func makeUUID() -> [UInt8] { identifiers.uuid() }

  func takeRandom() -> UInt64 { random.next() }

  func reseed(_ seed: UInt64) {
    expiryIdle = nil
    identifiers = IdentifierSource(
      SeededRandom(seed: StableHash.hash("doc.identifiers", seed: seed)))
    random = SeededRandom(seed: StableHash.hash("doc.random", seed: seed))
  }

  /// Creates the execution context for a command.
  /// - Parameter seed: the command's random seed. Only client commands draw one, so opening the
  ///   database does not advance the generators.
  func context(for database: String, _ catalog: Catalog, seed: UInt64 = 0) -> CommandContext {
    CommandContext(
      nowMilliseconds: nowMilliseconds, clusterTime: operations.last,
      random: SeededRandom(seed: seed), budget: environment.budget,
      scriptRunner: scriptRunner, engine: self, database: database, catalog: catalog,
      stackSizeBytes: environment.stackSizeBytes)
  }

  // MARK: - Journal

  /// Appends a record to the journal. If the write fails, the engine reloads its state from disk.
  func log(_ bytes: [UInt8], _ timestamp: BSONTimestamp, count: Int, isDurable: Bool)
    throws(EngineError)
  {
    do throws(StorageError) {
      // Always flush the buffer, because a later error would discard its contents.
      try wal?.write(appending: bytes)
      if isDurable { try syncWAL() }
    } catch {
      rollBack(after: error)
      throw error.engineError
    }
    operations.append(bytes, timestamp, count: count, streamPosition: slowestStreamPosition)
    changeCounter += count
    replica?.unappliedSizeBytes += bytes.count
    checkpointIfDue()
  }
}
