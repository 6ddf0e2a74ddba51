import EngineAPI
import Storage

/// Checkpoints, which flush logged changes to the data files and truncate the WAL.
extension Broker {
  /// Syncs every partition file, writes the broker's state, and truncates the WAL before it.
  func checkpoint() throws(StorageError) {
    try rollBackFailedWrite()
    try log.sync()
    try syncFiles()
    for topic in topicsByNumber.values {
      for partition in topic.partitions { partition.producers.removeExpired(now: now) }
    }
    // Large batches bypass the log, so the state can change while the log does not grow.
    try log.checkpoint(Self.checkpoints, rewrites: true, contents: writeCheckpoint)
    directSizeBytes = 0
  }

  /// Runs an automatic checkpoint. If the disk fails, it is postponed until more data has been
  /// written.
  func checkpointAutomatically() {
    do throws(StorageError) { try checkpoint() } catch {
      log.postponeCheckpoint()
      directSizeBytes = 0
    }
  }

  /// Flushes every partition's buffer to its file and syncs the files.
  func syncFiles() throws(StorageError) {
    try onDisk { () throws(DiskError) in
      var hasNewNames = false
      for topic in topicsByNumber.values.sorted(by: { $0.number < $1.number }) {
        for partition in topic.partitions {
          try partition.sync()
          partition.saveIndex(of: partition.active)
          hasNewNames = hasNewNames || partition.hasUnsyncedName
        }
      }
      guard hasNewNames else { return }
      try environment.disk.syncNames()
      for topic in topicsByNumber.values {
        for partition in topic.partitions { partition.hasUnsyncedName = false }
      }
    }
  }

  private func writeCheckpoint(to writer: inout CheckpointRecordWriter) throws(StorageError) {
    func add(_ change: Change) throws(StorageError) { try writer.add { change.encode(to: &$0) } }
    try add(.producerIDs(next: nextProducerID))
    let changes = configuration.sorted.map { ConfigurationChange(name: $0.name, value: $0.value) }
    if !changes.isEmpty { try add(.brokerConfigured(changes)) }
    for (name, statement) in definitions { try add(.defined(name: name, statement: statement)) }
    for topic in topicsByNumber.values.sorted(by: { $0.number < $1.number }) {
      if !topic.isInternal { try add(.topicCreated(topic.record)) }
      for partition in topic.partitions where !partition.isUntouched {
        try add(.restored(partition.id, partition.state))
      }
    }
  }

  /// Syncs a partition's file, which is required before its active segment is rolled.
  func seal(_ partition: PartitionLog) throws(EngineError) {
    do throws(DiskError) {
      try partition.sync()
      if partition.hasUnsyncedName {
        try partition.disk.syncNames()
        partition.hasUnsyncedName = false
      }
    } catch { throw .storage(.device(error)) }
    partition.saveIndex(of: partition.active)
  }
}

extension StreamTopic {
  /// The record that would recreate this topic.
  var record: Change.TopicRecord {
    Change.TopicRecord(
      number: number, name: name, partitionCount: partitions.count,
      configuration: settings.configuration.sorted.map {
        ConfigurationChange(name: $0.name, value: $0.value)
      }, createdMilliseconds: createdMilliseconds)
  }
}

extension PartitionLog {
  /// Whether the partition is still in its initial state, with no records and no producers.
  var isUntouched: Bool { isEmpty && endOffset == 0 && producers.entries.isEmpty }

  var list: Change.SegmentList {
    Change.SegmentList(
      closed: segments.dropLast().map(\.summary), startOffset: startOffset,
      cleanedOffset: cleanedOffset)
  }

  var state: Change.PartitionState {
    Change.PartitionState(
      list: list, active: active.summary, producers: producers,
      abortedTransactions: abortedTransactions)
  }
}
