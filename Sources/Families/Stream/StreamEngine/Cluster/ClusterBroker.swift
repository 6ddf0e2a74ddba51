import EngineAPI

/// One broker of a cluster: an engine that stores its replicas, and leads or follows each of them.
/// It does no networking; its owner delivers metadata and fetches.
///
/// Every append is synced, so a broker that is stopped keeps its log, as a killed Kafka process
/// keeps its page cache. ``losePageCache()`` removes what a power failure would.
///
/// **Source:** Kafka's `ReplicaManager`.
package final class ClusterBroker {
  package let node: Int
  /// The metadata that this broker has applied.
  package private(set) var metadata: ClusterMetadata
  /// Whether an append or a new high watermark may allow a delayed fetch to complete.
  package var mayCompleteFetches = false
  /// Whether it has proposed an ISR that ``isrRequest()`` has not returned yet.
  package private(set) var hasNewProposal = false
  /// False from startup until the broker has caught up with the metadata log.
  private(set) var hasMetadata = false
  let stream: StreamEngine
  let gateway: ClusterGateway
  /// The partitions that this broker follows, keyed by leader.
  private(set) var followed: [Int: [PartitionLog]] = [:]
  private var led: [PartitionLog] = []
  private var hasUnsavedWatermarks = false

  /// Opens a broker's data. It leads and follows nothing until ``apply(_:)``.
  /// - Parameter watermarks: the last result of ``takeWatermarks()``.
  package init(
    node: Int, _ environment: Environment, gateway: ClusterGateway, metadata: ClusterMetadata,
    watermarks: [UInt8]?
  ) throws(EngineError) {
    (self.node, self.gateway, self.metadata) = (node, gateway, metadata)
    stream = try StreamEngine(environment)
    broker.member = self
    (broker.groups, broker.transactions) = (gateway.broker.groups, gateway.broker.transactions)
    for log in broker.topicsByNumber.values.flatMap(\.partitions) { _ = replica(of: log) }
    guard let watermarks else { return }
    let saved = try RecordReader.metadata(watermarks) { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) -> (PartitionID, Int64) in
        (try PartitionID(&reader), try reader.number())
      }
    }
    for (partitionID, offset) in saved {
      guard let log = broker.partition(at: partitionID) else { continue }
      log.replica?.highWatermark = max(log.startOffset, min(offset, log.endOffset))
    }
  }

  var broker: Broker { stream.broker }
  /// The engine, for views and maintenance.
  package var engine: any Engine { stream }
  /// The leaders that this broker fetches from.
  package var leaders: [Int] { followed.keys.sorted() }

  private func replica(of log: PartitionLog) -> PartitionReplica {
    if let replica = log.replica { return replica }
    let replica = PartitionReplica()
    (replica.broker, replica.highWatermark) = (self, log.startOffset)
    replica.writtenBackOffset = log.endOffset
    log.replica = replica
    return replica
  }

  /// Assumes the leader and follower roles in the metadata. The metadata must include this broker's
  /// current registration, so that it is at least as new as anything the broker acted on before a
  /// restart.
  package func apply(_ new: ClusterMetadata) throws(EngineError) {
    (metadata, hasMetadata) = (new, true)
    var set = ChangeSet()
    for change in broker.changes(toMatch: new) { set.add(change) }
    try broker.commit(set)
    (followed, led, mayCompleteFetches) = ([:], [], true)
    for partitionID in new.partitionIDs {
      guard let state = new[partitionID], let log = broker.partition(at: partitionID) else {
        continue
      }
      applyPartitionState(state, log)
      if state.leader == node {
        led.append(log)
        advanceHighWatermark(of: log)
      } else if !state.replicas.contains(node) {
        if log.endOffset > 0 { try broker.reset(log, to: 0) }
      } else if let leader = state.leader {
        followed[leader, default: []].append(log)
      }
    }
    gateway.invalidateLinks()
  }

  private func applyPartitionState(_ state: ClusterMetadata.Partition, _ log: PartitionLog) {
    let replica = replica(of: log)
    let leads = state.leader == node
    if leads, !replica.isLeader || replica.state.leaderEpoch != state.leaderEpoch {
      (replica.epochStartOffset, replica.followers) = (log.endOffset, [:])
    }
    if replica.state.partitionEpoch != state.partitionEpoch { replica.proposedISR = nil }
    (replica.state, replica.isLeader) = (state, leads)
    replica.minInSyncCount = gateway.minInSyncCount(of: log, state)
    for other in state.replicas where leads && other != node && replica.followers[other] == nil {
      replica.followers[other] = .init(caughtUpMilliseconds: gateway.clock())
    }
  }

  /// Makes the logs that clients still hold refuse all requests, because the broker has stopped.
  package func stop() {
    for log in led { log.replica?.isLeader = false }
  }

  /// Applies retention and compaction to segments that have been closed and replicated.
  package func cleanUpLogs() { stream.finishStatement() }

  /// The high watermarks as a list of partitions and offsets; nil if none has changed.
  package func takeWatermarks() -> [UInt8]? {
    guard hasUnsavedWatermarks else { return nil }
    hasUnsavedWatermarks = false
    var output: [UInt8] = []
    output.append(list: metadata.partitionIDs.compactMap(broker.partition(at:))) { output, log in
      log.id.encode(to: &output)
      output.append(number: log.highWatermark)
    }
    return output
  }

  // MARK: - Leading

  /// Called after a leader has appended the records from an offset to the end of its log.
  func didAppend(to log: PartitionLog, from offset: Int64) {
    guard let replica = log.replica, replica.isLeader else { return }
    mayCompleteFetches = true
    gateway.addReceipt(
      AppendReceipt(
        name: log.name, partitionID: log.id, node: node, leaderEpoch: replica.state.leaderEpoch,
        offsets: offset..<log.endOffset))
    advanceHighWatermark(of: log)
  }

  func advanceHighWatermark(of log: PartitionLog) {
    guard let replica = log.replica, !replica.isUnderMinISR else { return }
    var offset = log.endOffset
    for other in replica.state.isr + (replica.proposedISR ?? []) where other != node {
      offset = min(offset, replica.followers[other]?.endOffset ?? -1)
    }
    guard raiseHighWatermark(of: log, to: offset) else { return }
    mayCompleteFetches = true
    gateway.didCommit(to: log.id)
  }

  @discardableResult
  func raiseHighWatermark(of log: PartitionLog, to offset: Int64) -> Bool {
    guard offset > log.highWatermark else { return false }
    log.replica?.highWatermark = offset
    hasUnsavedWatermarks = true
    return true
  }

  /// Records that a follower's log matches the leader's up to an offset.
  func recordProgress(of other: Int, to offset: Int64, in log: PartitionLog, at now: Int) {
    guard let replica = log.replica, var follower = replica.followers[other] else { return }
    if offset >= log.endOffset {
      follower.caughtUpMilliseconds = max(follower.caughtUpMilliseconds, now)
    } else if offset >= follower.leaderEndAtFetch {
      follower.caughtUpMilliseconds = max(follower.caughtUpMilliseconds, follower.fetchMilliseconds)
    }
    (follower.endOffset, follower.fetchMilliseconds) = (offset, now)
    follower.leaderEndAtFetch = log.endOffset
    if !replica.state.isr.contains(other), replica.proposedISR == nil, metadata.isLive(other),
      offset >= max(replica.highWatermark, replica.epochStartOffset)
    {
      (replica.proposedISR, hasNewProposal) = (replica.state.isr + [other], true)
      follower.caughtUpMilliseconds = max(follower.caughtUpMilliseconds, now)
    }
    replica.followers[other] = follower
    advanceHighWatermark(of: log)
  }

  /// Proposes removing lagging followers from their ISRs.
  /// - Returns: all proposals that still await the controller's response; nil if there are none.
  package func isrRequest() -> MetadataRecord? {
    hasNewProposal = false
    let oldest = gateway.clock() - Int(metadata.configuration.number(BrokerKeys.replicaLag))
    var requests: [PartitionRequest] = []
    for log in led {
      guard let replica = log.replica else { continue }
      if replica.proposedISR == nil {
        let current = replica.state.isr.filter { other in
          guard let follower = replica.followers[other] else { return true }
          return follower.endOffset == log.endOffset || follower.caughtUpMilliseconds >= oldest
        }
        if current.count < replica.state.isr.count { replica.proposedISR = current }
      }
      guard let nodes = replica.proposedISR else { continue }
      requests.append(
        PartitionRequest(log.id, nodes: nodes, partitionEpoch: replica.state.partitionEpoch))
    }
    return requests.isEmpty ? nil : .alterPartitions(requests)
  }
}
