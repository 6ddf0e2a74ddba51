import EngineAPI
import Storage

/// The stream engine: one broker, with sessions that act as producers and consumers.
///
///     session ─► command ─► producer ─► broker ─► partitions
///                       └─► consumer ◄── group ◄────┘
///                                        queries ◄──┘  read new records and write results
final class StreamEngine: Engine {
  let environment: Environment
  let broker: Broker
  /// Generates member ID suffixes and chooses partitions for records without a key.
  var random: SeededRandom
  /// Each load test generates its values from a copy of this generator.
  private(set) var loadRandom: SeededRandom
  var events = EventQueue()
  private(set) var sessions: [StreamSession] = []
  /// Polls that are waiting for records, in FIFO order.
  var waits: [PollWait] = []
  /// Whether a group's rebalance has advanced since the waiting polls were last checked.
  var hasRebalanced = false
  var ownsPartition: ((String) -> Bool)?
  private(set) lazy var queries = QueryRunner(self)

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    broker = try Broker(environment)
    random = environment.random(for: "stream")
    loadRandom = environment.random(for: "perf")
    // Process the records that queries had not consumed when the previous process exited.
    if !broker.definitions.isEmpty { queries.runUntilIdle() }
  }

  var now: Int64 { environment.time.nowMilliseconds }

  func openSession(named name: String) -> any Session { newSession(named: name) }

  func newSession(named name: String) -> StreamSession {
    let session = StreamSession(name: name, engine: self)
    sessions.append(session)
    return session
  }

  func removeSession(_ session: StreamSession) {
    waits.removeAll { $0.session === session }
    sessions.removeAll { $0 === session }
  }

  /// Returns the consumer with a group member ID, if its session is open.
  func consumer(_ memberID: String, of group: String) -> Consumer? {
    for session in sessions {
      if let consumer = session.consumers[group], consumer.memberID == memberID { return consumer }
    }
    return nil
  }

  /// Whether this engine is the group coordinator. In a cluster that is the gateway, if it has a
  /// coordinator.
  var coordinatesGroups: Bool { broker.member == nil && broker.offsetsLog?.isLeader == true }

  private var coordinatesTransactions: Bool {
    broker.member == nil && broker.transactionsLog?.isLeader == true
  }

  /// Rebuilds the queries from their definitions, offsets and changelogs.
  func reloadQueries() {
    queries = QueryRunner(self, replacing: queries.running)
    wakeQueries()
  }

  /// Makes the next ``finishStatement()`` run the queries.
  func wakeQueries() {
    if let log = broker.offsetsLog { broker.appendedPartitions.insert(log.id) }
  }

  /// Runs after a statement or a clock advance: resumes the queries and serves the waiting polls.
  func finishStatement() {
    if !broker.definitions.isEmpty, coordinatesGroups, broker.gateway?.needsQueryReload != true,
      !broker.appendedPartitions.isEmpty || queries.hasDiskFailure
    {
      queries.runUntilIdle()
    }
    broker.cleanUpRolledPartitions()
    if !waits.isEmpty, !broker.appendedPartitions.isEmpty || hasRebalanced { serveWaits() }
    hasRebalanced = false
    broker.appendedPartitions.removeAll(keepingCapacity: true)
  }
}

/// The hooks that the shell calls between statements.
extension StreamEngine {
  func advance() throws(EngineError) {
    guard let deadline = nextDeadlineMilliseconds, deadline <= now else { return }
    broker.gateway?.refresh()
    defer { broker.gateway?.didAdvance() }
    if coordinatesGroups { try removeDeadMembers() }
    if coordinatesTransactions { try broker.abortExpiredTransactions() }
    for session in sessions { try session.sendDue() }
    expireWaits()
    try broker.advanceRetention()
    finishStatement()
  }

  var nextDeadlineMilliseconds: Int64? {
    var deadline = coordinatesGroups ? broker.groups.deadline : nil
    for other in [
      coordinatesTransactions ? broker.transactions.deadline : nil, broker.retentionDeadline,
      waits.compactMap(\.deadline).min(),
      sessions.compactMap(\.producer.deadline).min(),
    ] {
      guard let other else { continue }
      deadline = min(deadline ?? other, other)
    }
    return deadline
  }

  func flushBuffers() throws(EngineError) {
    do throws(StorageError) {
      try broker.rollBackFailedWrite()
      try broker.log.write()
    } catch { throw .storage(error) }
  }

  var unsyncedWrites: UnsyncedWrites {
    var unsynced = broker.log.unsyncedWrites
    if broker.directSizeBytes > 0 {
      let partitions = broker.topicsByNumber.values.flatMap(\.partitions)
      unsynced.sizeBytes += partitions.reduce(0) { $0 + $1.unsyncedSizeBytes }
      unsynced.recordCount += partitions.count { $0.unsyncedSizeBytes > 0 }
    }
    return unsynced
  }

  var recovery: any ViewModel { broker.recovery }

  /// Closes the engine. A short WAL is replayed at the next start; a long one, or any write that
  /// bypassed it, triggers a checkpoint.
  func close() throws(EngineError) {
    do throws(StorageError) {
      try broker.rollBackFailedWrite()
      if broker.directSizeBytes > 0 || broker.log.segmentSizeBytes > Self.keptLogSizeBytes {
        try broker.checkpoint()
      }
      try broker.log.close()
    } catch { throw .storage(error) }
  }

  private static let keptLogSizeBytes = 1 << 20

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint, .flush:
      do throws(StorageError) { try broker.checkpoint() } catch { throw .storage(error) }
      return .tag(task == .flush ? "FLUSH" : "CHECKPOINT", notices: [])
    case .compact:
      for topic in broker.sortedTopics where topic.settings.isCompacted {
        for partition in topic.partitions where partition.segments.count > 1 {
          try broker.compact(partition)
        }
      }
      return .tag("COMPACT", notices: [])
    }
  }

  func reseed(_ seed: UInt64) {
    random = SeededRandom(seed: StableHash.hash("stream", seed: seed))
    loadRandom = SeededRandom(seed: StableHash.hash("perf", seed: seed))
  }

  var changeCount: Int? { broker.changeCount }

  /// Statements that restore group membership, which is held only in memory and lost when the
  /// process exits.
  var restoreStatements: [String]? {
    let state = savedGroups
    let hasMembers = broker.groups.sorted.contains { !$0.members.isEmpty || $0.state != .empty }
    let name = hasMembers ? StateCommand.name : StateCommand.viewsName
    return state.isEmpty ? [] : ["\(name) \(Hexadecimal.text(of: state))"]
  }
}
