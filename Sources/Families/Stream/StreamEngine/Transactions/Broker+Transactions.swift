import EngineAPI

/// The transaction coordinator.
///
///     init ─► Empty ─ first record ─► Ongoing ─ commit, abort ─► markers everywhere ─► Complete…
///                                        └─ init again, or time-out: aborted, greater epoch
///
/// In Kafka the decision (`PrepareCommit`) is durable before the markers are written, and a
/// coordinator that takes over writes what is missing. Here decision, markers and end are one
/// record of the broker's log, so there is never anything missing. A cluster does it as Kafka does
/// (`ClusterGateway+Transactions`).
///
/// **Source:** KIP-98; Kafka's `TransactionCoordinator`.
extension Broker {
  private static let epochMax: Int16 = Int16.max - 1

  /// Gives out a free producer id.
  func newProducer(in set: inout ChangeSet) -> ProducerIdentity {
    let id = nextProducerID
    set.add(.producerIDs(next: id + 1))
    return ProducerIdentity(id: id, epoch: 0)
  }

  /// Makes a producer the one that owns a transactional id. Its last producer is fenced off,
  /// and its open transaction is aborted.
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

  /// The state of a producer's transactional id; nil if it has none.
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

  /// Notes that an open transaction writes to partitions, and begins one if none is open.
  func join(
    _ partitions: [TopicPartition], of producer: ProducerIdentity, in set: inout ChangeSet
  ) throws(EngineError) {
    try transactionsLog?.checkLeader()
    guard var state = try transaction(of: producer) else { return }
    guard !state.isPrepared else { throw .concurrentTransactions }
    let new = partitions.filter { !state.partitions.contains($0) }
    guard state.status != .ongoing || !new.isEmpty else { return }
    if state.status != .ongoing {
      state.partitions = []
      state.startMilliseconds = now
    }
    state.status = .ongoing
    state.partitions += partitions.filter { !state.partitions.contains($0) }
    state.updateMilliseconds = now
    try stage([state.message], for: transactionsLog, in: &set)
  }

  /// Ends the transaction of a producer.
  /// - Throws: `InvalidTxnStateException` if there is none to end in this way.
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
      // Batches that were typed under an id of their own.
      let marker = TransactionMarker(isCommit: isCommit)
      for partition in partitions(openFor: producer.id) {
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

  /// Puts the markers of a transaction together.
  /// - Returns: what its log is to say: the decision, and that it has been carried out.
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
      // Large batches have gone to the file, and may not be durable yet.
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

  /// Aborts what has been open for too long, and fences its producer off.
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

  /// Adds offsets that count when the transaction is committed.
  func sendOffsets(
    _ offsets: [(TopicPartition, CommittedOffset)], group: String, of producer: ProducerIdentity
  ) throws(EngineError) {
    guard let partition = offsetsLog else { return }
    var set = ChangeSet()
    try join([partition.name], of: producer, in: &set)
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
