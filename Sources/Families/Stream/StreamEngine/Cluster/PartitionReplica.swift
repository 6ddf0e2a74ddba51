import EngineAPI

/// The replication state of one broker's copy of a partition.
///
/// Invariants:
/// 1. A leader's high watermark never falls, and every replica in the ISR has the records below it.
/// 2. Until the controller has responded to a proposal, the high watermark waits for the replicas
///    of both the current and the proposed ISR, because the controller could elect any of them.
///
/// **Source:** Kafka's `Partition` and `Replica`.
final class PartitionReplica {
  /// The end of the records that Kafka would have on disk, and not only in the page cache.
  var writtenBackOffset: Int64 = 0
  /// A leader's state for one follower in the current leader epoch.
  struct Follower {
    /// The follower's log end offset; -1 until its first fetch.
    var endOffset: Int64 = -1
    var caughtUpMilliseconds: Int
    var fetchMilliseconds = 0
    var leaderEndAtFetch = Int64.max
  }

  /// The broker that stores the replica; nil for the placeholder of an unreachable partition.
  weak var broker: ClusterBroker?
  var state = ClusterMetadata.Partition()
  var isLeader = false
  var highWatermark: Int64 = 0
  var minInSyncCount = 1
  /// The leader's log end offset when it was elected.
  var epochStartOffset: Int64 = 0
  var followers: [Int: Follower] = [:]
  var proposedISR: [Int]?
  /// The error that a placeholder returns for every request.
  var refusal: EngineError?

  var isUnderMinISR: Bool { state.isr.count < minInSyncCount }
}

/// Leadership and visibility checks for client requests. A single broker leads all of its
/// partitions.
extension PartitionLog {
  /// Consumers read only the records below this offset.
  var highWatermark: Int64 { replica?.highWatermark ?? endOffset }

  var isLeader: Bool { replica?.isLeader ?? true }

  func checkLeader() throws(EngineError) {
    guard let replica, !replica.isLeader else { return }
    throw replica.refusal ?? .notLeader(of: name, leader: replica.state.leader)
  }

  /// Checks that a write with `acks=all` may be appended.
  func checkInSyncReplicas() throws(EngineError) {
    guard let replica, replica.isUnderMinISR else { return }
    let brokers = replica.state.isr.map { "\($0 + 1)" }.joined(separator: ", ")
    throw .kafka(
      "NotEnoughReplicasException", .conflict,
      "The size of the current ISR Set(\(brokers)) is insufficient to satisfy the min.isr "
        + "requirement of \(replica.minInSyncCount) for partition \(name)")
  }

  /// Checks the leader epoch that a client has sent; -1 skips the check.
  func checkLeader(epoch: Int64) throws(EngineError) {
    if let current = replica?.state.leaderEpoch, epoch >= 0, epoch != Int64(current) {
      throw .kafka(
        epoch < Int64(current) ? "FencedLeaderEpochException" : "UnknownLeaderEpochException",
        .conflict, "The leader epoch of \(name) is \(current), not \(epoch)")
    }
    try checkLeader()
  }

  /// The offset at which a consumer stops.
  /// - Throws: if a new leader's high watermark may still lag that of the previous leader.
  func readableEnd(isCommittedOnly: Bool = false) throws(EngineError) -> Int64 {
    try checkLeader()
    if let replica, replica.highWatermark < replica.epochStartOffset, !replica.isUnderMinISR {
      throw .offsetNotAvailable(name)
    }
    return isCommittedOnly ? lastStableOffset : highWatermark
  }

  /// Writes the current leader epoch into a batch. The checksum does not cover that field.
  func stamp(_ batch: inout [UInt8]) throws(EngineError) {
    guard let replica else { return }
    try checkLeader()
    batch.replaceSubrange(12..<16, with: BigEndian.bytes(replica.state.leaderEpoch))
  }

  // MARK: - Leader epochs

  /// The leader epoch of the first batch that reaches an offset; nil if there is none.
  func leaderEpoch(at offset: Int64) throws(EngineError) -> Int32? {
    var epoch: Int32?
    try visitBatches(from: offset) { _, header in
      epoch = header.leaderEpoch
      return false
    }
    return epoch
  }

  /// The leader epoch of the last batch; -1 if the log has none.
  func lastLeaderEpoch() throws(EngineError) -> Int32 {
    if let cachedLastEpoch { return cachedLastEpoch }
    let epoch = try leaderEpoch(at: endOffset - 1) ?? -1
    cachedLastEpoch = epoch
    return epoch
  }

  /// The offset at which the epochs after `epoch` begin, and the epoch of the batch before it.
  ///
  /// Epochs never decrease along a log, so this is a binary search. Kafka keeps a leader epoch
  /// checkpoint file instead.
  func end(ofEpoch epoch: Int32) throws(EngineError) -> (epoch: Int32, offset: Int64) {
    var (low, high, found) = (startOffset, endOffset, epoch)
    while low < high {
      let middle = low + (high - low) / 2
      if let other = try leaderEpoch(at: middle), other <= epoch {
        (low, found) = (middle + 1, other)
      } else {
        high = middle
      }
    }
    return (found, low)
  }
}
