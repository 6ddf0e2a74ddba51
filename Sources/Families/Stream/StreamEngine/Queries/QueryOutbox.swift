import EngineAPI

/// The writes of a query in a cluster that are not replicated yet.
///
/// Results, changelog and offsets go to different leaders, and a failover can lose any of them.
/// Like an idempotent producer, the outbox sends a batch again only if the new leader lacks it.
///
/// Invariants:
/// 1. The batches of a partition are appended in their order.
/// 2. Offsets are sent only when all results of the records before them are replicated.
/// 3. So is join state, which precedes the offsets. A query can therefore resume from either.
struct QueryOutbox {
  private struct Batch {
    let partitionID: PartitionID
    let messages: [Message]
    /// One receipt per attempt. A later leader may have the batch from any of them.
    var receipts: [AppendReceipt] = []

    /// Appends the batch unless a leader has it.
    /// - Returns: whether it is replicated, or its topic is gone.
    mutating func send(_ gateway: ClusterGateway) throws(EngineError) -> Bool {
      let broker = gateway.broker
      guard let log = broker.partition(at: partitionID) else { return true }
      let statuses = receipts.map { gateway.status(of: $0) }
      guard statuses.allSatisfy({ $0 == .lost }) else { return statuses.contains(.committed) }
      try log.checkLeader()
      let start = log.endOffset
      var set = ChangeSet()
      try broker.stage(queryOutput: messages, for: log, in: &set)
      try broker.commit(set)
      guard let receipt = log.receipt(for: start..<start + Int64(messages.count)) else {
        return false
      }
      receipts.append(receipt)
      return gateway.status(of: receipt) == .committed
    }
  }

  /// The query's consumed offsets. Empty once the coordinator has replicated them.
  private(set) var offsets: [TopicPartition: CommittedOffset] = [:]
  private var results: [Batch] = []
  private var joinStates: [Batch] = []
  private var commit: Batch?

  var isEmpty: Bool { commit == nil }

  /// Queues the writes of one step.
  mutating func add(
    _ writes: [(log: PartitionLog, messages: [Message])],
    joinState: (log: PartitionLog, messages: [Message])? = nil,
    offsets: [(TopicPartition, CommittedOffset)], as records: [Message], in log: PartitionLog
  ) {
    results += writes.map { Batch(partitionID: $0.log.id, messages: $0.messages) }
    if let (log, messages) = joinState {
      joinStates.append(Batch(partitionID: log.id, messages: messages))
    }
    for (partition, offset) in offsets { self.offsets[partition] = offset }
    commit = Batch(partitionID: log.id, messages: records)
  }

  /// Sends the batches that no leader has, and drops those that are replicated.
  mutating func send(_ gateway: ClusterGateway) throws(EngineError) {
    guard try Self.send(&results, gateway), try Self.send(&joinStates, gateway) else { return }
    if try commit?.send(gateway) == true { self = QueryOutbox() }
  }

  /// - Returns: whether all batches are replicated.
  private static func send(_ batches: inout [Batch], _ gateway: ClusterGateway) throws(EngineError)
    -> Bool
  {
    var index = 0
    while index < batches.count {
      if try batches[index].send(gateway) { batches.remove(at: index) } else { index += 1 }
    }
    return batches.isEmpty
  }
}
