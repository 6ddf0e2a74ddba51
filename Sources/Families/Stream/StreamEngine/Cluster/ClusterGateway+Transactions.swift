import EngineAPI

/// The progress of a transaction from its decision to its end.
struct TransactionCompletion {
  /// The offset that the high watermark of `__transaction_state` must reach for the decision to be
  /// durable.
  var decisionEnd: Int64
  var markers: [TopicPartition: AppendReceipt] = [:]
}

/// The second phase of a transaction in a cluster. The markers are written after the decision is
/// replicated, and again if a new leader lacks them. A new coordinator resumes from the decision.
///
/// **Source:** KIP-98; Kafka's `TransactionMarkerChannelManager`.
extension ClusterGateway {
  func completeTransactions() {
    guard mayHavePreparedTransactions, let log = broker.transactionsLog, log.isLeader else {
      return
    }
    for state in broker.transactions.states.filter(\.value.isPrepared).sortedValues {
      var completion = completions[state.id] ?? TransactionCompletion(decisionEnd: log.endOffset)
      // After an error, the next call continues with the markers that are missing.
      let isDone =
        log.highWatermark >= completion.decisionEnd && (try? complete(state, &completion)) == true
      completions[state.id] = isDone ? nil : completion
    }
    mayHavePreparedTransactions = !completions.isEmpty
  }

  private func complete(_ state: TransactionState, _ completion: inout TransactionCompletion)
    throws(EngineError) -> Bool
  {
    let isCommit = state.status == .prepareCommit
    let producer = ProducerIdentity(id: state.producerID, epoch: state.producerEpoch)
    var isDone = true
    for name in state.partitions {
      guard let log = broker.existingPartition(name) else { continue }
      if completion.markers[name].map({ status(of: $0) == .lost }) ?? true,
        let leader = log.replica?.broker?.node,
        areLinked(broker.transactionsLog?.replica?.broker?.node ?? leader, leader)
      {
        var set = ChangeSet()
        let marker = TransactionMarker(isCommit: isCommit)
        let offset = try broker.stage(marker, of: producer, for: log, in: &set)
        try broker.commit(set)
        completion.markers[name] = log.receipt(for: offset..<offset + 1)
      }
      if completion.markers[name].map({ status(of: $0) }) != .committed { isDone = false }
    }
    guard isDone else { return false }
    var (ended, set) = (state, ChangeSet())
    (ended.status, ended.partitions) = (isCommit ? .completeCommit : .completeAbort, [])
    ended.updateMilliseconds = broker.now
    try broker.stage([ended.message], for: broker.transactionsLog, in: &set)
    try broker.commit(set)
    return true
  }
}

extension TransactionState {
  /// Whether the outcome is decided but markers may still be missing.
  var isPrepared: Bool { status == .prepareCommit || status == .prepareAbort }
}

extension Broker {
  /// In a cluster, adds partitions to a transaction before anything is written to them. Otherwise
  /// a new coordinator might never send them a marker.
  /// - Throws: a retriable error until that is replicated.
  func joinDurably(_ partitions: [TopicPartition], of producer: ProducerIdentity)
    throws(EngineError)
  {
    guard gateway != nil, let log = transactionsLog else { return }
    var set = ChangeSet()
    try addPartitions(partitions, of: producer, in: &set)
    try commit(set)
    guard log.highWatermark == log.endOffset else { throw .concurrentTransactions }
  }
}
