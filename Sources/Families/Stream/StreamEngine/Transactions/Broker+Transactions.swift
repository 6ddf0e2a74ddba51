import EngineAPI

/// The transaction coordinator.
///
///     init ─► Empty ─ first record ─► Ongoing ─ commit, abort ─► markers written ─► Complete…
///                                        └─ init again, or timeout: aborted, epoch bumped
///
/// In Kafka the decision (`PrepareCommit`) is durable before the markers are written, and a new
/// coordinator writes any missing markers. Here the decision, the markers and the completion form
/// one WAL record, so no marker is ever missing. A cluster follows Kafka's protocol
/// (`ClusterGateway+Transactions`).
///
/// **Source:** KIP-98; Kafka's `TransactionCoordinator`.
extension Broker {
  private static let epochMax: Int16 = Int16.max - 1

  /// Allocates a new producer ID.
  func newProducer(in set: inout ChangeSet) -> ProducerIdentity {
    let id = nextProducerID
    set.add(.producerIDs(next: id + 1))
    return ProducerIdentity(id: id, epoch: 0)
  }

  /// Assigns a producer to a transactional ID. Fences the previous producer and aborts its open
  /// transaction.
  func initTransactions(_ id: String, timeoutMilliseconds: Int32) throws(EngineError)
    -> ProducerIdentity
  {
    var set = ChangeSet()
    guard let old = transactions[id] else {
      let producer = newProducer(in: &set)
      let state = TransactionState(
        id: id, producerID: producer.id, producerEpoch: 0,
        timeoutMilliseconds: timeoutMilliseconds, updateMilliseconds: now)
      try stage([state.message], for: transactionsLog, in: &set)
      try commit(set)
      return producer
    }
    guard !old.isPrepared else { throw .concurrentTransactions }
    var state = old
    var records: [Message] = []
    if old.status == .ongoing {
      state.producerEpoch += 1
      records = try end(&state, isCommit: false, in: &set)
    }
    if state.isPrepared {
      try stage(records, for: transactionsLog, in: &set)
      try commit(set)
      throw .concurrentTransactions
    }
    var producer = ProducerIdentity(id: state.producerID, epoch: state.producerEpoch + 1)
    if state.producerEpoch >= Self.epochMax { producer = newProducer(in: &set) }
    state.producerID = producer.id
    state.producerEpoch = producer.epoch
    state.status = .empty
    state.timeoutMilliseconds = timeoutMilliseconds
    state.updateMilliseconds = now
    try stage(records + [state.message], for: transactionsLog, in: &set)
    try commit(set)
    return producer
  }

  /// Returns the state of a producer's transactional ID; nil if it has none.
  /// - Throws: `ProducerFencedException` if another producer has taken over.
  func transaction(of producer: ProducerIdentity) throws(EngineError) -> TransactionState? {
    guard let state = transactions.state(ofProducer: producer.id) else { return nil }
    guard producer.epoch == state.producerEpoch else {
      throw .producerFenced(
        "There is a newer producer with the same transactionalId '\(state.id)': epoch "
          + "\(producer.epoch) is fenced off by \(state.producerEpoch)")
    }
    return state
  }

  /// Adds partitions to the producer's transaction, beginning one if none is open.
  func addPartitions(
    _ partitions: [TopicPartition], of producer: ProducerIdentity, in set: inout ChangeSet
  ) throws(EngineError) {
    try transactionsLog?.checkLeader()
    guard var state = try transaction(of: producer) else { return }
    guard !state.isPrepared else { throw .concurrentTransactions }
    let new = partitions.filter { !state.partitions.contains($0) }
    guard state.status != .ongoing || !new.isEmpty else { return }
    if state.status != .ongoing {
      let lifetime = configuration.number(BrokerKeys.transactionalIDExpiration)
      if now >= state.updateMilliseconds.later(by: lifetime) {
        try environment.strictness.refuse(
          .unassignedProducer(
            hint: "'\(state.id)' was unused for transactional.id.expiration.ms (\(lifetime)). "
              + "Abort, and run `transaction init` again."))
      }
      state.partitions = []
      state.startMilliseconds = now
    }
    state.status = .ongoing
    state.partitions += partitions.filter { !state.partitions.contains($0) }
    state.updateMilliseconds = now
    try stage([state.message], for: transactionsLog, in: &set)
  }

  /// Commits or aborts a producer's transaction.
  /// - Throws: `InvalidTxnStateException` if the transaction's state does not allow that outcome.
  func endTransaction(of producer: ProducerIdentity, isCommit: Bool) throws(EngineError) {
    var set = ChangeSet()
    if var state = try transaction(of: producer) {
      let done: TransactionState.Status = isCommit ? .completeCommit : .completeAbort
      if state.status == done { return }
      guard !state.isPrepared else { throw .concurrentTransactions }
      guard state.status == .ongoing else {
        throw .invalidTransactionState(
          "The transaction of '\(state.id)' can't be \(isCommit ? "committed" : "aborted"): it "
            + "is in state \(state.status.name)")
      }
      let records = try end(&state, isCommit: isCommit, in: &set)
      try stage(records, for: transactionsLog, in: &set)
    } else {
      // The producer has no transactional ID: its batches were entered manually with an explicit
      // producer ID.
      let marker = TransactionMarker(isCommit: isCommit)
      let open = partitions(openFor: producer.id)
      if open.isEmpty {
        try environment.strictness.refuse(
          .unassignedProducer(
            hint:
              "Producer \(producer.id) has no open transaction. `transaction list` shows the IDs."))
      }
      for partition in open {
        try stage(marker, of: producer, for: partition, in: &set)
      }
    }
    try commit(set)
  }

  private func partitions(openFor producerID: Int64) -> [PartitionLog] {
    topicsByNumber.values.sorted { $0.number < $1.number }.flatMap(\.partitions).filter {
      $0.producers.entries[producerID]?.transactionStart != nil
    }
  }

  /// Stages a transaction's markers.
  /// - Returns: the records for the transaction log: the decision and, outside a cluster, its
  ///   completion.
  private func end(
    _ state: inout TransactionState, isCommit: Bool, in set: inout ChangeSet
  ) throws(EngineError) -> [Message] {
    if gateway != nil {
      (state.status, state.updateMilliseconds) = (isCommit ? .prepareCommit : .prepareAbort, now)
      return [state.message]
    }
    let producer = ProducerIdentity(id: state.producerID, epoch: state.producerEpoch)
    for name in state.partitions {
      guard let partition = existingPartition(name) else { continue }
      // Large batches bypassed the WAL and may not be durable yet, so sync them before committing.
      if isCommit, partition.unsyncedSizeBytes > 0 { try seal(partition) }
      try stage(TransactionMarker(isCommit: isCommit), of: producer, for: partition, in: &set)
    }
    state.updateMilliseconds = now
    state.status = isCommit ? .prepareCommit : .prepareAbort
    let decision = state.message
    state.status = isCommit ? .completeCommit : .completeAbort
    state.partitions = []
    return [decision, state.message]
  }

  /// Aborts the transactions that have timed out, and fences their producers.
  func abortExpiredTransactions() throws(EngineError) {
    for old in transactions.expired(now: now) {
      var set = ChangeSet()
      var state = old
      state.producerEpoch = min(state.producerEpoch + 1, Self.epochMax)
      let records = try end(&state, isCommit: false, in: &set)
      try stage(records, for: transactionsLog, in: &set)
      try commit(set)
    }
  }

  /// Adds offset commits that take effect when the transaction commits.
  func sendOffsets(
    _ offsets: [(TopicPartition, CommittedOffset)], group: String, of producer: ProducerIdentity
  ) throws(EngineError) {
    guard let partition = offsetsLog else { return }
    var set = ChangeSet()
    try addPartitions([partition.name], of: producer, in: &set)
    if let entry = partition.producers.entries[producer.id], producer.epoch < entry.epoch {
      throw .invalidProducerEpoch(
        "Epoch of producer \(producer.id) is \(producer.epoch), which is smaller than the last "
          + "seen epoch \(entry.epoch)")
    }
    let messages = offsets.map {
      OffsetRecord.offset(group: group, $0.0, $0.1).message(now: now)
    }
    try stage(messages, for: partition, in: &set, producer: producer)
    try commit(set)
  }
}

extension EngineError {
  fileprivate static func unassignedProducer(hint: String) -> EngineError {
    kafka(
      "InvalidPidMappingException", .reference,
      "The producer attempted to use a producer id which is not currently assigned to its "
        + "transactional id.", hint: hint)
  }
}
