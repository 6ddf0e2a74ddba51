import EngineAPI

/// Records that a leader has appended, and that a client may have to wait for.
struct AppendReceipt: Equatable {
  var name: TopicPartition
  var partitionID: PartitionID
  var node: Int
  /// The leader epoch in the records' batches.
  var leaderEpoch: Int32
  var offsets: Range<Int64>

  var isInternal: Bool { partitionID.topicNumber < StreamTopic.firstNumber }
}

extension PartitionLog {
  /// Returns the receipt for records that were just appended; nil unless the log is on a cluster's
  /// broker.
  func receipt(for offsets: Range<Int64>) -> AppendReceipt? {
    guard let replica, let node = replica.broker?.node else { return nil }
    return AppendReceipt(
      name: name, partitionID: id, node: node, leaderEpoch: replica.state.leaderEpoch,
      offsets: offsets
    )
  }
}

/// The writes that must be replicated before a statement is acknowledged.
package struct StatementEffects {
  /// Changes for the controller, in order.
  package internal(set) var records: [MetadataRecord] = []
  var receipts: [AppendReceipt] = []
  /// False for `acks=0` and `acks=1`.
  var waitsForReplicas = true

  /// Whether records were appended to a topic that is not internal.
  package var hasProduced: Bool { receipts.contains { !$0.isInternal } }

  /// The brokers that appended those records.
  package var leaders: [Int] { Set(receipts.filter { !$0.isInternal }.map(\.node)).sorted() }

  mutating func add(_ receipt: AppendReceipt) {
    let index = receipts.lastIndex {
      $0.partitionID == receipt.partitionID && $0.leaderEpoch == receipt.leaderEpoch
        && $0.offsets.upperBound == receipt.offsets.lowerBound
    }
    guard let index else { return receipts.append(receipt) }
    receipts[index].offsets = receipts[index].offsets.lowerBound..<receipt.offsets.upperBound
  }
}

/// The replication state of appended records.
package enum ReplicationStatus: Equatable {
  case pending
  /// The high watermark has passed the records.
  case committed
  /// The new leader has none of the records, so the client can resend them.
  case lost
  case failed(EngineError)
}

/// Sends a statement's changes to the leaders and the controller, and tracks their replication.
extension ClusterGateway {
  /// Appends a set's records at their leaders, and proposes its other changes.
  /// - Throws: a retriable error if the set writes to a topic that it creates. The topic is then
  ///   proposed alone, so that the statement succeeds when it runs again.
  func commit(_ set: ChangeSet) throws(EngineError) {
    var sets: [Int: ChangeSet] = [:]
    var changes: [Change] = []
    for change in set.changes {
      guard let partitionID = change.partitionID else {
        changes.append(change)
        continue
      }
      if let topic = set.newTopics[partitionID.topicNumber] {
        let creations = set.newTopics.values.sorted { $0.number < $1.number }
        try changeMetadata(creations.map { .topicCreated($0.record) }, set.placement)
        throw .leaderNotAvailable(TopicPartition(topic.name, partitionID.partition))
      }
      guard let log = broker.partition(at: partitionID) else { continue }
      try log.checkLeader()
      if let node = log.replica?.broker?.node { sets[node, default: ChangeSet()].add(change) }
    }
    try changeMetadata(changes, set.placement)
    for (node, part) in sets.sorted(by: { $0.key < $1.key }) {
      try member(node)?.broker.commit(part)
      for case .appended(let partitionID, let batch) in part.changes
      where partitionID.topicNumber < StreamTopic.firstNumber {
        try broker.applyReplicatedBatch(batch, in: partitionID)
        if partitionID == broker.transactionsLog?.id { mayHavePreparedTransactions = true }
      }
    }
  }

  /// Throws the error with which the controller would reject some changes.
  func validate(_ changes: [Change], _ placement: ReplicaPlacement) throws(EngineError) {
    let added = changes.filter { change in
      // The name may belong to a topic whose deletion the controller has not committed yet.
      guard case .topicCreated(let record) = change else { return true }
      return metadata.topic(named: record.name) == nil
    }
    var copy = metadata
    if let error = copy.apply(.topics(TopicChanges(changes: added, placement: placement))) {
      throw error
    }
  }

  private func changeMetadata(_ all: [Change], _ placement: ReplicaPlacement) throws(EngineError) {
    var changes: [Change] = []
    for change in all {
      guard case .producerIDs(let next) = change else {
        changes.append(change)
        continue
      }
      broker.reserveProducerIDs(before: next)
      if next > producerIDLimit { propose(reserveProducerIDs()) }
    }
    guard !changes.isEmpty else { return }
    try validate(changes, placement)
    propose(.topics(TopicChanges(changes: changes, placement: placement)))
    for change in changes { applyLocally(change) }
    link(as: current)
  }

  // MARK: - Statements

  func begin(_ session: StreamSession) {
    refresh()
    session.effects = StatementEffects()
    current = session
    if session.hasOwnLinks { link(as: session) }
  }

  func end(_ session: StreamSession) {
    current = nil
    if session.hasOwnLinks { link(as: nil) }
    if !session.isDriver { shareFocus() }
  }

  // MARK: - Acknowledgment

  /// The status of all appends that a statement waits for.
  /// - Parameters:
  ///   - followsLeader: whether the client checks with a new leader, or only with the broker that
  ///     accepted the records.
  ///   - reached: the brokers on the client's side of a partition; nil for all.
  package func status(
    of effects: StatementEffects, followsLeader: Bool, among reached: [Int]? = nil
  )
    -> ReplicationStatus
  {
    let statuses = effects.receipts.filter { effects.waitsForReplicas || $0.isInternal }.map {
      status(of: $0, followsLeader: followsLeader, among: reached)
    }
    if statuses.contains(.pending) { return .pending }
    for case .failed(let error) in statuses { return .failed(error) }
    guard statuses.contains(.lost) else { return .committed }
    let isPartial = effects.hasProduced && statuses.contains(.committed)
    return isPartial ? .failed(.partiallyLost) : .lost
  }

  func status(of receipt: AppendReceipt, followsLeader: Bool = true, among reached: [Int]? = nil)
    -> ReplicationStatus
  {
    guard metadata[receipt.partitionID] != nil else { return .committed }
    let log =
      followsLeader
      ? leaderLog(at: receipt.partitionID, among: reached)
      : member(receipt.node)?.broker.partition(at: receipt.partitionID)
    guard let log, let replica = log.replica else { return .pending }
    let moved: EngineError =
      receipt.isInternal
      ? .notCoordinator : .notLeader(of: receipt.name, leader: replica.state.leader)
    guard replica.isLeader else { return .failed(moved) }
    if replica.state.leaderEpoch != receipt.leaderEpoch {
      func has(_ offset: Int64) -> Bool {
        offset < log.startOffset || (try? log.leaderEpoch(at: offset)) == receipt.leaderEpoch
      }
      guard has(receipt.offsets.upperBound - 1) else {
        guard followsLeader else { return .failed(moved) }
        return !receipt.isInternal && has(receipt.offsets.lowerBound)
          ? .failed(.partiallyLost) : .lost
      }
    }
    guard replica.highWatermark >= receipt.offsets.upperBound else { return .pending }
    return replica.isUnderMinISR ? .failed(.notEnoughReplicasAfterAppend) : .committed
  }

  /// The error for a command that has stopped waiting for its records to be committed.
  package func timeoutError(of effects: StatementEffects) -> EngineError {
    let isUnderMinISR = effects.receipts.contains {
      leaderLog(at: $0.partitionID)?.replica?.isUnderMinISR == true
    }
    return isUnderMinISR ? .notEnoughReplicasAfterAppend : .replicationTimeout
  }

  /// The response to a Produce request, with an error for each partition that is not committed.
  package func response(to request: KafkaRequest, _ outcome: Outcome, _ effects: StatementEffects)
    throws(EngineError) -> Outcome
  {
    var errors: [TopicPartition: EngineError] = [:]
    for receipt in effects.receipts where effects.waitsForReplicas {
      switch status(of: receipt, followsLeader: false) {
      case .committed: break
      case .failed(let error): errors[receipt.name] = error
      case .pending, .lost: errors[receipt.name] = .replicationTimeout
      }
    }
    guard !errors.isEmpty, case .reply(.bulk(let bytes)) = outcome else { return outcome }
    let topics = try request.decoded(response: bytes).list("topics").map { topic -> Value in
      let partitions = topic.list("partitions").map { part -> Value in
        guard let error = errors[TopicPartition(topic.text("name"), part.partition)] else {
          return part.value
        }
        return part.replacing(DriverError.fields(of: error)).value
      }
      return ["name": .text(topic.text("name")), "partitions": .array(partitions)]
    }
    return .reply(.bulk(request.encoded(["topics": .array(topics)])))
  }
}

extension Change {
  /// The partition whose log this change affects; nil for a metadata change.
  fileprivate var partitionID: PartitionID? {
    switch self {
    case .appended(let partitionID, _), .rolled(let partitionID, _), .replaced(let partitionID, _),
      .producerSet(let partitionID, _, _), .restored(let partitionID, _):
      partitionID
    default: nil
    }
  }
}

extension Broker {
  /// The gateway of the cluster that this broker belongs to or is a proxy for.
  var cluster: ClusterGateway? { gateway ?? member?.gateway }

  /// For a gateway's broker, returns the broker that stores a log; otherwise nil.
  func owner(of log: PartitionLog) throws(EngineError) -> Broker? {
    guard gateway != nil else { return nil }
    try log.checkLeader()
    return log.replica?.broker?.broker
  }

  /// Makes a retried request wait until the batch that it duplicates is replicated.
  func awaitOriginalBatch(_ placement: AppendResult, in log: PartitionLog) throws(EngineError) {
    guard let member, let epoch = try log.leaderEpoch(at: placement.lastOffset) else { return }
    member.gateway.addReceipt(
      AppendReceipt(
        name: log.name, partitionID: log.id, node: member.node, leaderEpoch: epoch,
        offsets: placement.baseOffset..<placement.lastOffset + 1))
  }
}
