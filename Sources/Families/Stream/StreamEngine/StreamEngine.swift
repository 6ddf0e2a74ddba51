import EngineAPI
import Storage

/// The stream engine: a broker, and the producers and consumers that sessions are.
///
///     session ─► command ─► producer ─► broker ─► partitions
///                       └─► consumer ◄── group ◄────┘
///                                        queries ◄──┘  read what has come, and write on
final class StreamEngine: Engine {
  let environment: Environment
  let broker: Broker
  /// Draws the parts of names that tell members apart, and partitions for records without a key.
  var random: SeededRandom
  var events = EventQueue()
  private(set) var sessions: [StreamSession] = []
  /// Polls that wait for records, first come, first served.
  var waits: [PollWait] = []
  /// A group has come a step further since waits were looked at.
  var hasRegrouped = false
  private(set) lazy var queries = QueryRunner(self)

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    broker = try Broker(environment)
    random = environment.random(for: "stream")
    // What a query had not taken yet when the last process ended.
    if !broker.definitions.isEmpty { queries.goOn() }
  }

  var now: Int64 { environment.time.nowMilliseconds }

  func openSession(named name: String) -> any Session { newSession(named: name) }

  func newSession(named name: String) -> StreamSession {
    let session = StreamSession(name: name, engine: self)
    sessions.append(session)
    return session
  }

  func forget(_ session: StreamSession) {
    waits.removeAll { $0.session === session }
    sessions.removeAll { $0 === session }
  }

  /// The consumer that is a member of a group, if its session is open.
  func consumer(_ memberID: String, of group: String) -> Consumer? {
    for session in sessions {
      if let consumer = session.consumers[group], consumer.memberID == memberID { return consumer }
    }
    return nil
  }

  /// Whether this engine keeps the groups. In a cluster the gateway does, if it has a coordinator.
  var coordinatesGroups: Bool { broker.member == nil && broker.offsetsLog?.isLeader == true }

  private var coordinatesTransactions: Bool {
    broker.member == nil && broker.transactionsLog?.isLeader == true
  }

  /// Rebuilds the queries from their definitions, offsets and changelogs.
  func reloadQueries() {
    queries = QueryRunner(self, replacing: queries.running)
    wakeQueries()
  }

  /// Makes the next ``settleStatement()`` run the queries.
  func wakeQueries() {
    if let log = broker.offsetsLog { broker.grown.insert(log.place) }
  }

  /// What follows from a statement, or from time having passed: queries go on, waits end.
  func settleStatement() {
    if !broker.grown.isEmpty, !broker.definitions.isEmpty, coordinatesGroups,
      broker.gateway?.needsQueryReload != true
    {
      queries.goOn()
    }
    broker.tidyRolledPartitions()
    if !waits.isEmpty, !broker.grown.isEmpty || hasRegrouped { serveWaits() }
    hasRegrouped = false
    broker.grown.removeAll(keepingCapacity: true)
  }
}

/// What the shell asks of the engine between statements.
extension StreamEngine {
  func advance() throws(EngineError) {
    guard let deadline = nextDeadlineMilliseconds, deadline <= now else { return }
    broker.gateway?.refresh()
    defer { broker.gateway?.didAdvance() }
    if coordinatesGroups { try removeDeadMembers() }
    if coordinatesTransactions { try broker.abortExpiredTransactions() }
    for session in sessions { try session.sendDue() }
    endDueWaits()
    try broker.advanceRetention()
    settleStatement()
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

  func settle() throws(EngineError) {
    do throws(StorageError) {
      try broker.heal()
      try broker.log.write()
    } catch { throw .storage(error) }
  }

  var exposure: Exposure {
    var exposure = broker.log.exposure
    if broker.directSizeBytes > 0 {
      let partitions = broker.topicsByNumber.values.flatMap(\.partitions)
      exposure.sizeBytes += partitions.reduce(0) { $0 + $1.unsyncedSizeBytes }
      exposure.recordCount += partitions.count { $0.unsyncedSizeBytes > 0 }
    }
    return exposure
  }

  var recovery: any Snapshot { broker.recovery }

  /// A short log is read again at the next start; a long one, and what went past it, goes to the
  /// files.
  func close() throws(EngineError) {
    do throws(StorageError) {
      try broker.heal()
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
  }

  var changeCount: Int? { broker.changeCount }

  /// The members of groups are in memory only: a process that ends takes its consumers with it.
  var preamble: [String]? {
    let state = savedGroups
    let hasMembers = broker.groups.sorted.contains { !$0.members.isEmpty || $0.state != .empty }
    let name = hasMembers ? StateCommand.name : StateCommand.viewsName
    return state.isEmpty ? [] : ["\(name) \(Hexadecimal.text(of: state))"]
  }
}
