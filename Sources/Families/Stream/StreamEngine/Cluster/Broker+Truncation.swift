import EngineAPI
import Storage

/// Log truncation on a follower.
extension Broker {
  /// Removes the batches that end after an offset, and rebuilds the producers' state.
  func truncate(_ log: PartitionLog, to offset: Int64) throws(EngineError) {
    guard offset < log.endOffset else { return }
    guard offset > log.startOffset else { return try reset(log, to: offset) }
    let number = log.segmentNumber(of: offset)
    let old = log.segments[number].summary
    var summary = SegmentSummary(baseOffset: old.baseOffset, version: old.version)
    _ = try log.visitBatches(of: number, from: 0) { _, header in
      guard header.nextOffset <= offset else { return false }
      summary.add(header)
      return true
    }
    guard summary.endOffset >= log.startOffset else { return try reset(log, to: log.startOffset) }
    try cut(log, keeping: number, active: summary, startOffset: log.startOffset)
  }

  /// Empties a log, so that it starts at an offset.
  func reset(_ log: PartitionLog, to offset: Int64) throws(EngineError) {
    try cut(log, keeping: 0, active: SegmentSummary(baseOffset: offset), startOffset: offset)
  }

  /// The first checkpoint empties the WAL, which would otherwise replay the removed batches. The
  /// second records the shorter log before any file shrinks, so a crash in between leaves a prefix
  /// of the old log.
  private func cut(
    _ log: PartitionLog, keeping closedCount: Int, active summary: SegmentSummary,
    startOffset: Int64
  ) throws(EngineError) {
    do throws(StorageError) { try checkpoint() } catch { throw .storage(error) }
    let active = log.closedSegment(summary)
    let removed = log.segments.dropFirst(closedCount).filter { $0.fileName != active.fileName }
    do throws(DiskError) {
      if try log.disk.names().contains(active.indexName) { try log.disk.remove(active.indexName) }
      try log.disk.syncNames()
    } catch { throw .storage(.device(error)) }
    itemRecorder?.noteDeletion(to: startOffset, in: log)
    itemRecorder?.noteDeletion(from: summary.endOffset, in: log)
    log.restart(with: log.segments.prefix(closedCount) + [active], startOffset: startOffset)
    try log.visitBatches(from: log.segments[0].summary.baseOffset) { batch, header in
      log.updateProducerState(of: batch, header)
      return true
    }
    do throws(StorageError) { try checkpoint() } catch { throw .storage(error) }
    do throws(DiskError) {
      try log.removeFiles(of: removed)
      active.hasTrailingGarbage = true
      try log.truncateGarbage()
      try log.disk.syncNames()
    } catch { throw .storage(.device(error)) }
    changeCount += 1
  }
}

/// Reconciliation with the cluster metadata.
extension Broker {
  /// The changes that would give this broker the topics and settings of the metadata.
  func changes(toMatch metadata: ClusterMetadata) -> [Change] {
    func matches(_ topic: StreamTopic) -> Bool {
      guard let record = metadata.topics[topic.number]?.record else { return false }
      return record.name == topic.name && record.partitionCount >= topic.partitions.count
    }
    var changes = topicsByNumber.values.filter { !matches($0) }.map(\.number).sorted().map {
      Change.topicDeleted(number: $0)
    }
    let settings = metadata.configuration.changes(from: configuration)
    if !settings.isEmpty { changes.append(.brokerConfigured(settings)) }
    for record in metadata.sortedTopics.map(\.record) {
      guard let topic = topicsByNumber[record.number], matches(topic) else {
        changes.append(.topicCreated(record))
        continue
      }
      if topic.partitions.count < record.partitionCount {
        changes.append(.partitionsAdded(number: record.number, count: record.partitionCount))
      }
      let wanted = Configuration().applying(record.configuration)
      let differences = wanted.changes(from: topic.settings.configuration)
      if !differences.isEmpty {
        changes.append(.topicConfigured(number: record.number, differences))
      }
    }
    return changes
  }
}

extension Configuration {
  /// Returns the changes that turn `old` into this configuration.
  func changes(from old: Configuration) -> [ConfigurationChange] {
    Set(values.keys).union(old.values.keys).sorted().filter { self[$0] != old[$0] }.map {
      ConfigurationChange(name: $0, value: self[$0])
    }
  }
}
