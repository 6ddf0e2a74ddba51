import EngineAPI

/// The interface that the shard router needs from a broker's engine.
package protocol ShardBroker: AnyObject {
  /// Whether this broker stores a partition, such as `orders/0`; nil if it is not a shard.
  var ownsPartition: ((String) -> Bool)? { get set }
  func partitionNumber(ofKey key: [UInt8], among count: Int) -> Int
  /// Copies the partitions that another broker owns, with their offsets and their consumers'
  /// progress.
  func takePartitions(of source: any ShardBroker) throws(EngineError)
  func sendBufferedRecords() throws(EngineError)
  /// Returns restored consumers to their groups, at the positions that they had reached.
  func rejoinConsumers() throws(EngineError)
}

extension StreamEngine: ShardBroker {
  func owns(_ log: PartitionLog) -> Bool {
    ownsPartition?("\(log.name.topic)/\(log.name.partition)") ?? true
  }

  func partitionNumber(ofKey key: [UInt8], among count: Int) -> Int {
    Murmur2.partition(of: key, among: count)
  }

  func takePartitions(of source: any ShardBroker) throws(EngineError) {
    guard let source = source as? StreamEngine else { return }
    assert(source.sessions.allSatisfy(\.producer.pendingBatches.isEmpty), "buffers were sent")
    // Both brokers have assigned the same producer IDs, so new records would look like retries.
    var set = ChangeSet()
    set.add(.producerIDs(next: source.broker.nextProducerID))
    try broker.commit(set)
    for session in sessions { (session.producer.identity, session.producer.sequences) = (nil, [:]) }
    for topic in source.broker.sortedTopics where !topic.isInternal {
      let commits = [source, self].flatMap { $0.broker.groups.committedPartitions(of: topic.name) }
      for log in topic.partitions where source.owns(log) {
        try copyRecords(of: log)
        for (group, name) in commits where name == log.name {
          let committed = source.broker.groups[group]?.offsets[name]
          guard committed != broker.groups[group]?.offsets[name] else { continue }
          try commitOffsets([(name, committed)], group: group)
        }
        takePositions(in: log.name, from: source)
      }
    }
  }

  /// Each broker assigns partitions by itself, so this one may have chosen other consumers.
  private func takePositions(in name: TopicPartition, from source: StreamEngine) {
    for consumer in sessions.flatMap(\.consumers.sortedValues) { consumer.positions[name] = nil }
    for old in source.sessions.flatMap(\.consumers.sortedValues)
    where source.broker.groups[old.group]?.member(old.memberID) != nil {
      if let position = old.positions[name] { restore([name: position], of: old) }
    }
  }

  func sendBufferedRecords() throws(EngineError) {
    for session in sessions {
      for batch in session.producer.pendingBatches {
        do throws(EngineError) { try session.sendPending { $0.partition == batch.partition } } catch
        {
          // The producer does not see this error, so it keeps the records.
          session.producer.pendingBatches.append(batch)
          throw error
        }
      }
    }
  }

  func rejoinConsumers() throws(EngineError) {
    var reached: [(consumer: Consumer, positions: [TopicPartition: Int64])] = []
    var failure: EngineError?
    // Each join starts a rebalance, which would discard the positions of the earlier members.
    for session in sessions {
      for consumer in session.consumers.sortedValues where !consumer.memberID.isEmpty {
        reached.append((consumer, exchange(&consumer.positions, with: [:])))
        do throws(EngineError) { try join(consumer, session: session, isResuming: true) } catch {
          failure = error
        }
      }
    }
    for (consumer, positions) in reached { restore(positions, of: consumer) }
    if let failure { throw failure }
  }

  /// Gives each position to its partition's new owner. A crash may have shortened the log.
  private func restore(_ positions: [TopicPartition: Int64], of previous: Consumer) {
    for (name, position) in positions {
      guard let log = broker.existingPartition(name) else { continue }
      let member = broker.groups[previous.group]?.members.first { $0.owned.contains(name) }
      let owner = member.flatMap { consumer($0.id, of: previous.group) } ?? previous
      owner.positions[name] = min(position, log.endOffset)
    }
  }

  private func copyRecords(of old: PartitionLog) throws(EngineError) {
    let log = try broker.partition(old.name)
    let base = min(old.segments[0].summary.baseOffset, old.startOffset)
    if log.endOffset > 0 || base > 0 { try broker.reset(log, to: base) }
    try old.visitBatches(from: base) { (batch, header) throws(EngineError) in
      try broker.appendUnchanged(batch, to: log, isSynced: header.nextOffset == old.endOffset)
      return true
    }
    guard log.endOffset == old.endOffset else {
      throw .corruptRecord("the copy of \(log.name) ends before offset \(old.endOffset)")
    }
    try broker.deleteRecords(before: old.startOffset, in: log)
  }
}
