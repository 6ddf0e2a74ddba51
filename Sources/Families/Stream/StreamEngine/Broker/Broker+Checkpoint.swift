import Core
import Storage

/// Checkpoints: what the log holds goes to the files, and the log begins anew.
extension Broker {
  /// Makes every partition's file durable, notes all that is known, and drops the log before it.
  ///
  /// The order makes every point in between recoverable: the files are durable, then the log goes
  /// on in a new segment, then the checkpoint is there under its name, and only then is anything
  /// removed.
  func checkpoint() throws(StorageError) {
    try heal()
    try log.sync()
    try syncFiles()
    let lsn = log.endLSN
    try log.startSegment()
    for topic in topicsByNumber.values {
      for partition in topic.partitions { partition.producers.removeExpired(now: now) }
    }
    do throws(StorageError) {
      try log.makingRoom { () throws(StorageError) in try writeCheckpoint(lsn: lsn) }
    } catch {
      Self.checkpoints.discard(on: environment.disk)
      throw error
    }
    directSizeBytes = 0
    checkpointSizeBytes = Self.logSizeBytesMax
    try log.removeSegments(before: lsn)
    try Self.checkpoints.remove(before: lsn, on: environment.disk)
  }

  /// A checkpoint that no user has asked for: if the disk refuses, it waits until there is more.
  func checkpointQuietly() {
    do throws(StorageError) { try checkpoint() } catch {
      checkpointSizeBytes = log.segmentSizeBytes + Self.logSizeBytesMax
      directSizeBytes = 0
    }
  }

  /// Hands every partition's buffer to its file, and makes the files durable.
  func syncFiles() throws(StorageError) {
    try onDisk { () throws(DiskError) in
      var hasNewNames = false
      for topic in topicsByNumber.values.sorted(by: { $0.number < $1.number }) {
        for partition in topic.partitions {
          try partition.sync()
          partition.saveIndex(of: partition.active)
          hasNewNames = hasNewNames || partition.hasNewName
        }
      }
      guard hasNewNames else { return }
      try environment.disk.syncNames()
      for topic in topicsByNumber.values {
        for partition in topic.partitions { partition.hasNewName = false }
      }
    }
  }

  private func writeCheckpoint(lsn: UInt64) throws(StorageError) {
    var writer = try CheckpointWriter(Self.checkpoints, lsn: lsn, on: environment.disk)
    var body: [UInt8] = []
    Change.producerIDs(next: nextProducerID).encode(to: &body)
    let changes = configuration.sorted.map { ConfigurationChange(name: $0.name, value: $0.value) }
    if !changes.isEmpty { Change.brokerConfigured(changes).encode(to: &body) }
    for (name, statement) in definitions {
      Change.defined(name: name, statement: statement).encode(to: &body)
    }
    for topic in topicsByNumber.values.sorted(by: { $0.number < $1.number }) {
      if !topic.isInternal { Change.topicCreated(topic.record).encode(to: &body) }
      for partition in topic.partitions where !partition.isUntouched {
        Change.restored(partition.place, partition.state).encode(to: &body)
        if body.count >= CheckpointFormat.chunkSizeBytes { try writer.write(&body) }
      }
    }
    if !body.isEmpty { try writer.write(&body) }
    try writer.finish()
    try Self.checkpoints.publish(lsn: lsn, on: environment.disk)
  }

  /// Makes all of a partition durable in its file, as its active segment must be to be closed.
  func seal(_ partition: PartitionLog) throws(EngineError) {
    do throws(DiskError) {
      try partition.sync()
      if partition.hasNewName {
        try environment.disk.syncNames()
        partition.hasNewName = false
      }
    } catch { throw .storage(.device(error)) }
    partition.saveIndex(of: partition.active)
  }
}

extension StreamTopic {
  /// As it would be made again.
  var record: Change.TopicRecord {
    Change.TopicRecord(
      number: number, name: name, partitionCount: partitions.count,
      configuration: settings.configuration.sorted.map {
        ConfigurationChange(name: $0.name, value: $0.value)
      }, createdMilliseconds: createdMilliseconds)
  }
}

extension PartitionLog {
  /// Nothing is known of it but that it is there.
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
