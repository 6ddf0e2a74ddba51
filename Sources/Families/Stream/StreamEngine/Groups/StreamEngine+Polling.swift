import EngineAPI

/// Polling and offset commits for group consumers.
extension StreamEngine {
  /// A polled record and its partition.
  struct PolledRecord {
    var partition: TopicPartition
    var message: Message
  }

  /// Returns the next records for a consumer.
  func poll(_ consumer: Consumer, session: StreamSession, countMax: Int) throws(EngineError)
    -> [PolledRecord]
  {
    try broker.offsetsLog?.checkLeader()
    let group = broker.groups.group(consumer.group)
    if group.member(consumer.memberID) == nil { try rejoin(consumer, session, group) }
    recordHeartbeat(of: consumer, in: group)
    broker.focus.use(group: group.name)
    if consumer.isAutoCommitEnabled, now >= consumer.nextCommit {
      try commitPositions(of: consumer)
      consumer.nextCommit = now.later(
        by: consumer.configuration.number(ClientKeys.autoCommitInterval))
    }
    let owned = (group.member(consumer.memberID)?.owned ?? [])
      .filter { !consumer.paused.contains($0) && !isOffline($0) && !isUnstable($0, for: consumer) }
    guard !owned.isEmpty else { return [] }
    try resolvePositions(of: consumer, owned, group)
    var polled: [PolledRecord] = []
    // A failed poll must not skip the records that it has read so far.
    var positions = consumer.positions
    let start = max(0, consumer.nextPartitionIndex) % owned.count
    for index in 0..<owned.count where polled.count < countMax {
      let partition = owned[(start + index) % owned.count]
      let fetched = try fetch(partition, for: consumer, countMax: countMax - polled.count)
      positions[partition] = fetched.nextOffset
      polled += fetched.messages.map { PolledRecord(partition: partition, message: $0) }
      if polled.count >= countMax {
        consumer.nextPartitionIndex = (start + index + 1) % owned.count
      }
    }
    consumer.positions = positions
    return polled
  }

  /// A consumer without a position waits for a transaction that is committing one. Otherwise it
  /// would read the records that the transaction has processed (KIP-447).
  private func isUnstable(_ partition: TopicPartition, for consumer: Consumer) -> Bool {
    consumer.positions[partition] == nil && broker.groups.isPending(partition, of: consumer.group)
  }

  /// A consumer keeps reading its other partitions while one has no leader.
  private func isOffline(_ partition: TopicPartition) -> Bool {
    guard let state = broker.existingPartition(partition)?.replica?.state else { return false }
    return state.leader == nil && !state.replicas.isEmpty
  }

  /// Rejoins an evicted consumer, unless another one has taken over its `group.instance.id`.
  private func rejoin(_ consumer: Consumer, _ session: StreamSession, _ group: ConsumerGroup)
    throws(EngineError)
  {
    let instance = consumer.configuration.text(ClientKeys.instanceID)
    if !instance.isEmpty, group.members.contains(where: { $0.instanceID == instance }) {
      throw .kafka(
        "FencedInstanceIdException", .conflict,
        "The broker rejected this static consumer since another consumer with the same "
          + "group.instance.id has registered with a different member.id.")
    }
    consumer.positions.removeAll()
    try join(consumer, session: session)
  }

  /// Sets missing positions from the committed offsets, or else from `auto.offset.reset`.
  private func resolvePositions(
    of consumer: Consumer, _ partitions: [TopicPartition], _ group: ConsumerGroup
  ) throws(EngineError) {
    let reset = consumer.configuration.text(ClientKeys.offsetReset)
    let open = partitions.filter { consumer.positions[$0] == nil && group.offsets[$0] == nil }
    if reset == "none", !open.isEmpty { throw .noOffset(for: open) }
    for partition in partitions where consumer.positions[partition] == nil {
      let log = try broker.partition(partition)
      _ = try log.readableEnd()
      consumer.positions[partition] =
        group.offsets[partition]?.offset
        ?? (reset == "earliest" ? log.startOffset : end(of: log, for: consumer))
      let isReset = group.offsets[partition] == nil && reset == "latest"
      consumer.latestStarts[partition] = isReset ? consumer.positions[partition] : nil
    }
  }

  private func end(of log: PartitionLog, for consumer: Consumer) -> Int64 {
    consumer.isCommittedOnly ? log.lastStableOffset : log.highWatermark
  }

  private func fetch(_ partition: TopicPartition, for consumer: Consumer, countMax: Int)
    throws(EngineError) -> PartitionLog.FetchResult
  {
    let log = try broker.partition(partition)
    _ = try log.readableEnd()
    var position = consumer.positions[partition] ?? log.startOffset
    if position < log.startOffset || position > log.endOffset {
      switch consumer.configuration.text(ClientKeys.offsetReset) {
      case "earliest": position = log.startOffset
      case "latest": position = end(of: log, for: consumer)
      case _ where !owns(log): position = log.endOffset
      default: throw .offsetOutOfRange(position, in: log)
      }
    }
    let fetched = try log.fetch(
      from: position, isCommittedOnly: consumer.isCommittedOnly,
      limit: PartitionLog.FetchLimit(recordCount: countMax, budget: environment.budget))
    broker.itemRecorder?.noteReads(of: fetched.messages, in: log)
    return fetched
  }

  // MARK: - Committing

  /// Commits a consumer's positions for the given partitions, or for all of them.
  func commitPositions(of consumer: Consumer, _ partitions: [TopicPartition]? = nil)
    throws(EngineError)
  {
    let committed = broker.groups[consumer.group]?.offsets ?? [:]
    let wanted = partitions.map { Set($0) }
    let positions = consumer.positions.filter { item in
      wanted?.contains(item.key) != false && committed[item.key]?.offset != item.value
    }.sorted { $0.key < $1.key }
    try commitOffsets(positions.map { ($0.key, $0.value) }, group: consumer.group)
  }

  /// Commits offsets for a group, with the current time and the given metadata.
  func commitOffsets(_ offsets: [(TopicPartition, Int64)], group: String, metadata: String = "")
    throws(EngineError)
  {
    let now = now
    try commitOffsets(
      offsets.map { partition, offset in
        let committed = CommittedOffset(
          offset: offset, metadata: metadata, commitMilliseconds: now)
        return (partition, committed)
      }, group: group)
  }

  /// Commits offsets for a group. A nil offset deletes the commit.
  func commitOffsets(_ offsets: [(TopicPartition, CommittedOffset?)], group: String)
    throws(EngineError)
  {
    guard !offsets.isEmpty else { return }
    // A timer has no client to refuse, so its commit waits for the replicas instead.
    if broker.gateway?.current != nil, broker.offsetsLog?.replica?.isUnderMinISR == true {
      throw .coordinatorNotAvailable
    }
    broker.focus.use(group: group)
    let messages = offsets.map {
      OffsetRecord.offset(group: group, $0.0, $0.1).message(now: now)
    }
    var set = ChangeSet()
    try broker.stage(messages, for: broker.offsetsLog, in: &set)
    try broker.commit(set)
  }
}

// MARK: - Waiting

/// A poll that waits for records.
final class PollWait {
  let session: StreamSession
  let deadline: Int64?
  /// Retries the poll; returns nil if there are still no records.
  let attempt: () throws(EngineError) -> Outcome?
  /// The outcome to return on timeout.
  let timeoutOutcome: Outcome
  /// Called when the client stops waiting for the result.
  let cancel: () -> Void

  init(
    _ session: StreamSession, deadline: Int64?, timeoutOutcome: Outcome,
    cancel: @escaping () -> Void = {},
    attempt: @escaping () throws(EngineError) -> Outcome?
  ) {
    self.session = session
    self.deadline = deadline
    self.timeoutOutcome = timeoutOutcome
    self.cancel = cancel
    self.attempt = attempt
  }
}

extension StreamEngine {
  /// Retries the waiting polls after new records or a rebalance.
  func serveWaits() {
    for wait in waits {
      broker.gateway?.current = wait.session
      defer { broker.gateway?.current = nil }
      let result: Result<Outcome, EngineError>
      do throws(EngineError) {
        guard let outcome = try wait.attempt() else { continue }
        result = .success(outcome)
      } catch { result = .failure(error) }
      finish(wait, result)
    }
  }

  func failWaits(with error: EngineError) {
    for wait in waits { finish(wait, .failure(error)) }
  }

  func expireWaits() {
    for wait in waits where wait.deadline.map({ $0 <= now }) == true {
      finish(wait, .success(wait.timeoutOutcome))
    }
  }

  private func finish(_ wait: PollWait, _ result: Result<Outcome, EngineError>) {
    waits.removeAll { $0 === wait }
    events.append(FinishedWait(session: wait.session.name, result: result))
  }
}
