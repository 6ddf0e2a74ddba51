@_exported import BSON
import DateTime
import EngineAPI
import Storage

/// The doc engine: collections with their indexes, the journal that keeps them, and its clients.
///
///     run ─► command ─┬─► planner ─► producer ─► stages ─► answer
///                     └─► writer ─► collections ─► journal ─► disk
///
/// It speaks MongoDB's own commands, as a driver would send them.
final class DocumentEngine {
  let environment: Environment
  var catalog = Catalog()
  /// The write-ahead log; nil until recovery has read it.
  var wal: WriteAheadLog?
  /// Set while memory holds a change that the disk rejected. The state must then be reloaded.
  var walFailure: StorageError?
  var operations = OperationLog()
  var recoveryReport = RecoverySnapshot()
  var identifiers: IdentifierSource
  private(set) var random: SeededRandom
  /// Runs what users write in JavaScript; set by the shell.
  var scriptRunner: ScriptRunner?
  /// Receives commands in place of the engine, on a shard router and on its shards.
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
  /// Sessions of drivers, by the ids that those have chosen.
  var logicalSessions: [[UInt8]: LogicalSession] = [:]
  var profiler = Profiler()
  var events = EventQueue()
  var waits: [TransactionWait] = []
  var pausedCommands: [PausedCommand] = []
  var statementQueue = StatementQueue()
  /// The open transaction that made the last command fail, if that command can wait for it.
  var blockingTransaction: Transaction?
  /// Changes to documents and definitions.
  private(set) var changeCounter = 0
  /// When documents with a time to live are looked for next.
  var nextExpiryMilliseconds: Int64
  var expiryIdle: ExpiryIdlePeriod?
  let openedMilliseconds: Int64
  /// See ``updatePlan(_:_:)``.
  var lastUpdate: (document: BSONDocument, plan: UpdatePlan)?
  /// Commands so far, by their names.
  var commandCounts: [String: Int] = [:]
  /// The time within the running statement that a script has last seen. Commands add it to their
  /// clock, so that `$$NOW` is never before an earlier `new Date()`.
  var elapsedMilliseconds: Int64 = 0
  var nowMilliseconds: Int64 { environment.time.nowMilliseconds + elapsedMilliseconds }

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    identifiers = IdentifierSource(environment.random(for: "doc.identifiers"))
    random = environment.random(for: "doc.random")
    openedMilliseconds = environment.time.nowMilliseconds
    nextExpiryMilliseconds = Self.nextMinute(environment.time.nowMilliseconds)
    do throws(StorageError) { try read() } catch { throw error.engineError }
  }

  static func nextMinute(_ now: Int64) -> Int64 {
    (Calendar.floorDivide(now, 60_000).quotient + 1) * 60_000
  }

  // MARK: - Clients

  func openClient(named name: String) -> ClientSession {
    let client = ClientSession(name: name, id: nextClientID)
    nextClientID += 1
    clients.append(client)
    return client
  }

  /// Gives up a client's transaction and cursors.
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

  /// What a command needs besides the data.
  /// - Parameter seed: drawn for each command that a client runs, and for nothing else: so what
  ///   opening does leaves the generators where they were.
  func context(for database: String, _ catalog: Catalog, seed: UInt64 = 0) -> CommandContext {
    CommandContext(
      nowMilliseconds: nowMilliseconds, clusterTime: operations.last,
      random: SeededRandom(seed: seed), budget: environment.budget,
      scriptRunner: scriptRunner, engine: self, database: database, catalog: catalog,
      stackSizeBytes: environment.stackSizeBytes)
  }

  // MARK: - The journal

  /// Puts a record into the journal. If the disk refuses it, everything is read anew.
  func log(_ bytes: [UInt8], _ timestamp: BSONTimestamp, count: Int, isDurable: Bool)
    throws(EngineError)
  {
    wal?.append(bytes)
    do throws(StorageError) {
      // Nothing stays in the buffer, because a later error would discard it.
      if isDurable { try syncWAL() } else { try wal?.write() }
    } catch {
      takeBack(after: error)
      throw error.engineError
    }
    operations.append(bytes, timestamp, count: count)
    changeCounter += count
    replica?.unappliedSizeBytes += bytes.count
    checkpointIfDue()
  }
}
