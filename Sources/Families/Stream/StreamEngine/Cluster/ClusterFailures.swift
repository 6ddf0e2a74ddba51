import EngineAPI

/// The page cache. Kafka leaves it to the operating system to write records to the disk.
extension ClusterBroker {
  private var logs: [PartitionLog] { metadata.partitionIDs.compactMap(broker.partition(at:)) }

  package func writeBack() { for log in logs { log.replica?.writtenBackOffset = log.endOffset } }

  /// Removes the records since the last write-back, segment roll or `flush.messages` sync.
  /// - Returns: the number of offsets that were lost.
  package func losePageCache() throws(EngineError) -> Int {
    var count: Int64 = 0
    for log in logs {
      var kept = max(
        log.replica?.writtenBackOffset ?? 0, log.active.summary.baseOffset, log.startOffset)
      if log.settings.flushCount < .max { kept = max(kept, log.endOffset - log.unflushedCount) }
      count += max(0, log.endOffset - kept)
      try broker.truncate(log, to: kept)
    }
    return Int(count)
  }
}

extension ClusterGateway {
  /// Brings the timeouts of some group members and transactional IDs closer.
  package func age(_ names: Set<String>, byMilliseconds duration: Int64) {
    for name in names { broker.transactions.shortenDeadline(of: name, by: duration) }
    for group in broker.groups.sorted {
      for index in group.members.indices where names.contains(group.members[index].id) {
        group.change(index) { $0.pollDeadline? -= duration }
      }
    }
  }
}

extension ClusterMetadata {
  /// The highest leader epoch, and the next producer ID.
  package var epochs: [Int] {
    [Int(topics.values.flatMap(\.partitions).map(\.leaderEpoch).max() ?? 0), Int(nextProducerID)]
  }

  /// Continues after the ``epochs`` of an earlier cluster.
  package mutating func exceed(_ earlier: [Int]) {
    guard earlier.count == 2 else { return }
    for id in partitionIDs {
      topics[id.topicNumber]?.partitions[id.partition].leaderEpoch = Int32(earlier[0] + 1)
    }
    nextProducerID = max(nextProducerID, Int64(earlier[1]))
  }
}
