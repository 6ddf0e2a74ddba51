import EngineAPI

/// The interface that the shard router needs from a broker's engine.
package protocol ShardBroker: AnyObject {
  /// Whether this broker stores a partition, such as `orders/0`; nil if it is not a shard.
  var ownsPartition: ((String) -> Bool)? { get set }
  func partitionNumber(ofKey key: [UInt8], among count: Int) -> Int
  /// Copies the partitions that another broker owns, with their offsets and their consumers'
  /// progress.
  func takePartitions(of source: any ShardBroker) throws(EngineError)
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
    for session in source.sessions { try session.sendPending() }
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
        for session in sessions {
          let old = source.sessions.first { $0.name == session.name }
          for consumer in session.consumers.sortedValues {
            consumer.positions[log.name] = old?.consumers[consumer.group]?.positions[log.name]
          }
        }
      }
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
