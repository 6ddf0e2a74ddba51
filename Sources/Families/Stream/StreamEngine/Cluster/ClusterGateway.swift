import EngineAPI

/// The client-facing side of a cluster. It runs the prompt's commands, the queries, and the group
/// and transaction coordinators in an engine that stores nothing itself.
///
///     command ─► gateway's engine ─┬─ reads and appends ─► the leader's log, on its broker
///                                  └─ topic changes ─────► MetadataRecord ─► controller
///
/// Each partition of the engine is linked to its leader's log, or to a placeholder that rejects
/// requests. The gateway reaches every running broker, regardless of partitions in the network
/// between brokers, but a client's command uses only those that the client reaches. A topic change
/// takes effect here immediately, and is undone if the controller does not commit it.
///
/// **Differs:** in Kafka each coordinator keeps its tables in its own broker's memory. Here there
/// is one copy, which is reloaded from the internal topic whenever that gets a new leader.
package final class ClusterGateway {
  /// Kafka's controller hands out producer IDs in blocks of this size.
  private static let producerIDBlockSize: Int64 = 1000

  /// The newest metadata that any broker has applied.
  package private(set) var metadata: ClusterMetadata
  /// The address that clients are given for a node.
  package var address: (Int) -> (host: String, port: Int) = { _ in ("localhost", 9092) }
  /// The state of the controller quorum; nil without an active controller.
  package var quorum: () -> QuorumStatus? = { nil }
  /// Whether two brokers can exchange messages.
  package var areLinked: (Int, Int) -> Bool = { _, _ in true }
  /// Called after the engine's timers have run.
  package var didAdvance: () -> Void = {}
  /// Increases with every append, metadata change and advance of a high watermark.
  package private(set) var changeCount = 0
  let stream: StreamEngine
  /// The network's time in milliseconds.
  let clock: () -> Int
  /// The session whose statement is running.
  var current: StreamSession?
  /// The effects of queries, timers and coordinators, for which no client waits.
  var background = StatementEffects()
  /// Metadata records that have taken effect here and await the controller.
  var proposalCount = 0
  var completions: NameTable<TransactionCompletion> = [:]
  var mayHavePreparedTransactions = false
  /// Queries must not run before they have reloaded their state.
  private(set) var needsQueryReload = true
  private(set) var producerIDLimit: Int64 = 0
  private let defaultMinInSyncCount: (_ replicationFactor: Int) -> Int
  private var members: [Int: Member] = [:]
  private var needsMatching = true
  private var needsLinking = true
  /// The leader epoch in which the coordinator's tables were loaded, for each internal topic.
  private var loadedEpochs: [Int: Int32] = [:]

  private struct Member {
    weak var broker: ClusterBroker?
  }

  /// - Parameter environment: its disk must be empty.
  package init(
    _ environment: Environment, metadata: ClusterMetadata, clock: @escaping () -> Int,
    defaultMinInSyncCount: @escaping (_ replicationFactor: Int) -> Int
  ) throws(EngineError) {
    (self.metadata, self.clock) = (metadata, clock)
    self.defaultMinInSyncCount = defaultMinInSyncCount
    stream = try StreamEngine(environment)
    broker.gateway = self
  }

  /// Prepares the data of a single broker for a cluster.
  /// - Returns: the cluster's first metadata. The disk is left with the files for each broker.
  package static func convert(_ environment: Environment, nodeCount: Int) throws(EngineError)
    -> ClusterMetadata
  {
    let engine = try StreamEngine(environment)
    let metadata = ClusterMetadata(engine.broker, nodeCount: nodeCount)
    var set = ChangeSet()
    for (name, _) in metadata.definitions { set.add(.defined(name: name, statement: nil)) }
    try engine.broker.commit(set)
    try engine.close()
    return metadata
  }

  var broker: Broker { stream.broker }
  /// The engine, for views and timers.
  package var engine: any Engine { stream }

  // MARK: - Brokers and metadata

  /// Sets the broker that serves clients at a node; nil while the node is stopped or paused.
  package func setBroker(_ broker: ClusterBroker?, at node: Int) {
    guard members[node]?.broker !== broker || broker == nil else { return }
    members[node] = Member(broker: broker)
    needsLinking = true
  }

  func member(_ node: Int) -> ClusterBroker? { members[node]?.broker }

  /// Adopts newer metadata.
  package func update(_ new: ClusterMetadata) {
    (metadata, needsMatching, needsLinking) = (new, true, true)
    changeCount += 1
  }

  /// The metadata that a session is served: that of its broker, if it is connected to one.
  func metadata(for session: StreamSession) -> ClusterMetadata {
    // A Kafka broker without metadata accepts no connections, so its clients use another broker.
    guard let member = session.node.flatMap(member), member.hasMetadata else { return metadata }
    return member.metadata
  }

  /// Takes the next block of producer IDs. The result must be committed.
  package func reserveProducerIDs() -> MetadataRecord {
    broker.reserveProducerIDs(before: metadata.nextProducerID)
    producerIDLimit = broker.nextProducerID + Self.producerIDBlockSize
    return .topics(TopicChanges(changes: [.producerIDs(next: producerIDLimit)]))
  }

  /// Reports that a record from ``StatementEffects/records`` was committed or abandoned.
  package func endProposal(hasFailed: Bool) {
    proposalCount -= 1
    needsMatching = true
    if hasFailed { needsQueryReload = true }
  }

  func minInSyncCount(of log: PartitionLog, _ state: ClusterMetadata.Partition) -> Int {
    // `transaction.state.log.min.isr`, which a cluster of fewer than three brokers must lower.
    if log.id == broker.transactionsLog?.id { return state.replicas.count < 3 ? 1 : 2 }
    let own = log.settings.effective[TopicKeys.minInSyncReplicas.name].flatMap { Int($0) }
    return min(own ?? defaultMinInSyncCount(state.replicationFactor), state.replicas.count)
  }

  func invalidateLinks() { needsLinking = true }

  func didCommit(to partitionID: PartitionID) {
    changeCount += 1
    broker.appendedPartitions.insert(partitionID)
  }

  func addReceipt(_ receipt: AppendReceipt) {
    changeCount += 1
    if let current { current.effects.add(receipt) } else { background.add(receipt) }
  }

  func propose(_ record: MetadataRecord) {
    proposalCount += 1
    if let current {
      current.effects.records.append(record)
    } else {
      background.records.append(record)
    }
  }

  // MARK: - Links

  /// Brings the engine's topics, links and coordinators up to date.
  func refresh() {
    if needsMatching, proposalCount == 0 { matchMetadata() }
    guard needsLinking else { return }
    needsLinking = false
    link(as: nil)
    loadCoordinators()
    stream.hasRebalanced = true
    stream.wakeQueries()
  }

  private func matchMetadata() {
    (needsMatching, needsLinking) = (false, true)
    for change in broker.changes(toMatch: metadata) { applyLocally(change) }
    broker.nextTopicNumber = max(broker.nextTopicNumber, metadata.nextTopicNumber)
    guard !broker.definitions.elementsEqual(metadata.definitions, by: { $0 == $1 }) else { return }
    for (name, _) in broker.definitions { broker.define(name, as: nil) }
    for (name, statement) in metadata.definitions { broker.define(name, as: statement) }
    needsQueryReload = true
  }

  /// Changes the engine's topics without touching any broker's files.
  func applyLocally(_ change: Change) {
    switch change {
    case .topicCreated(let record): broker.register(broker.topic(record))
    case .topicDeleted(let number): _ = broker.unregister(number)
    default: broker.applyMetadataChange(change)
    }
  }

  /// Links every partition to its leader's log, or to the log that one session can use.
  func link(as session: StreamSession?) {
    for topic in broker.topicsByNumber.values {
      for index in topic.partitions.indices {
        let partitionID = PartitionID(topicNumber: topic.number, partition: index)
        let leader = leaderLog(at: partitionID)
        guard let node = session?.linkedNode else {
          let known =
            session?.reachedBrokers.map { leaderLog(at: partitionID, among: $0) } ?? leader
          // The coordinators' tables belong to the current leader.
          let usable = !topic.isInternal || known === leader ? known : nil
          let name = TopicPartition(topic.name, index)
          let refusal: EngineError =
            topic.isInternal ? .coordinatorNotAvailable : .leaderNotAvailable(name)
          topic.link(usable ?? placeholder(partitionID, topic, refusal), at: index)
          continue
        }
        let own = member(node)?.broker.partition(at: partitionID)
        if let own, !topic.isInternal || own === leader {
          topic.link(own, at: index)
        } else {
          let refusal: EngineError =
            topic.isInternal
            ? .notCoordinator : .leaderNotAvailable(TopicPartition(topic.name, index))
          topic.link(placeholder(partitionID, topic, refusal), at: index)
        }
      }
    }
  }

  /// - Parameter reached: the only brokers that a client can ask for metadata and send records to.
  func leaderLog(at partitionID: PartitionID, among reached: [Int]? = nil) -> PartitionLog? {
    var state = metadata[partitionID]
    if let reached {
      state = reached.compactMap { member($0)?.metadata[partitionID] }
        .max { $0.leaderEpoch < $1.leaderEpoch }
    }
    guard let state, let leader = state.leader, reached?.contains(leader) != false,
      let log = member(leader)?.broker.partition(at: partitionID), log.isLeader,
      log.replica?.state.leaderEpoch == state.leaderEpoch
    else { return nil }
    return log
  }

  private func placeholder(_ partitionID: PartitionID, _ topic: StreamTopic, _ refusal: EngineError)
    -> PartitionLog
  {
    let log = PartitionLog(
      partitionID, topic: topic.name, settings: topic.settings, disk: broker.environment.disk)
    let replica = PartitionReplica()
    (replica.state, replica.refusal) = (metadata[partitionID] ?? replica.state, refusal)
    log.replica = replica
    return log
  }

  // MARK: - Coordinators

  private func loadCoordinators() {
    for log in [broker.offsetsLog, broker.transactionsLog].compactMap({ $0 }) where log.isLeader {
      let number = log.id.topicNumber
      guard let epoch = log.replica?.state.leaderEpoch, loadedEpochs[number] != epoch else {
        continue
      }
      do throws(EngineError) {
        try log === broker.offsetsLog ? loadGroups(from: log) : loadTransactions(from: log)
        loadedEpochs[number] = epoch
      } catch {
        guard let topic = broker.topicsByNumber[number] else { continue }
        topic.link(placeholder(log.id, topic, error), at: 0)
      }
    }
  }

  /// Offsets are read from the new leader's log. Members stay in their groups, as they do when
  /// Kafka's new coordinator loads the groups' records, and get a new session timeout.
  private func loadGroups(from log: PartitionLog) throws(EngineError) {
    let saved = stream.savedGroups
    stream.failWaits(with: .notCoordinator)
    broker.groups.removeAll()
    try broker.readInternalTopic(log)
    if !saved.isEmpty { try stream.restoreGroups(saved) }
    let now = stream.now
    for group in broker.groups.sorted {
      for index in group.members.indices where group.members[index].driver != nil {
        group.change(index) { $0.recordHeartbeat(now: now) }
      }
      if group.state == .preparingRebalance || group.state == .completingRebalance {
        try stream.beginRebalance(group, "the coordinator changed")
      }
    }
    broker.updateEarliestExpiry()
    needsQueryReload = true
  }

  private func loadTransactions(from log: PartitionLog) throws(EngineError) {
    broker.transactions.removeAll()
    try broker.readInternalTopic(log)
    (completions, mayHavePreparedTransactions) = ([:], true)
  }

  /// Runs the work that has become possible since the last call: completes transactions, runs
  /// queries, and serves waiting consumers.
  package func runPendingWork() {
    refresh()
    completeTransactions()
    if needsQueryReload, proposalCount == 0, isQueryStateReadable {
      needsQueryReload = false
      stream.reloadQueries()
    }
    stream.finishStatement()
    if !background.receipts.isEmpty {
      background.receipts = background.receipts.filter { status(of: $0) == .pending }
    }
  }

  private var isQueryStateReadable: Bool {
    guard !broker.definitions.isEmpty else { return true }
    let topics = broker.topics.values.filter {
      $0.number == 0 || $0.name == SchemaRegistry.topicName || $0.name.hasSuffix("-changelog")
    }
    return topics.flatMap(\.partitions).allSatisfy {
      $0.isLeader && $0.highWatermark == $0.endOffset
    }
  }

  /// Whether the writes of queries, timers and coordinators are all replicated.
  package var isFullyReplicated: Bool { background.receipts.isEmpty && completions.isEmpty }

  /// The metadata records that queries and timers have produced.
  package func takeBackgroundRecords() -> [MetadataRecord] {
    defer { background.records = [] }
    return background.records
  }

  /// Shows the topic that was used last in every broker's views.
  func shareFocus() {
    for member in members.values { member.broker?.broker.focus = broker.focus }
  }
}
