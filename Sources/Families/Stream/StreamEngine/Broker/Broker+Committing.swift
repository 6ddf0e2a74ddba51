import EngineAPI
import Storage

/// Commits a change set: writes it to the WAL, then applies it in memory.
extension Broker {
  /// The size at which buffered, unsynced WAL records are written to the disk.
  private static let bufferSizeBytesMax = 1 << 20

  /// Makes a change set durable atomically and applies it.
  /// - Parameter isSynced: if false, records wait for the next sync and a power failure can lose
  ///   them.
  func commit(_ set: ChangeSet, isSynced: Bool = true) throws(EngineError) {
    guard !set.isEmpty else { return }
    if let gateway { return try gateway.commit(set) }
    var payload: [UInt8] = []
    for change in set.changes { change.encode(to: &payload) }
    let due = partitionsDueForSync(set)
    do throws(StorageError) {
      try rollBackFailedWrite()
      try isSynced || !set.hasOnlyRecords || !due.isEmpty
        ? writeSynced(payload) : writeBuffered(payload)
    } catch { throw .storage(error) }
    for change in set.changes { try apply(change, set) }
    for partition in due where partition.unsyncedSizeBytes == 0 { partition.unflushedCount = 0 }
    changeCount += 1
    if log.isCheckpointDue { checkpointAutomatically() }
  }

  /// Returns the partitions that reach their `flush.messages` limit with the records in `set`.
  private func partitionsDueForSync(_ set: ChangeSet) -> [PartitionLog] {
    set.changes.compactMap { change in
      guard case .appended(let partitionID, let batch) = change,
        let partition = partition(at: partitionID),
        partition.settings.flushCount < .max,
        let header = batch.withUnsafeBytes({ BatchHeader($0) }),
        partition.unflushedCount + Int64(header.recordCount) >= partition.settings.flushCount
      else { return nil }
      return partition
    }
  }

  private func writeSynced(_ payload: [UInt8]) throws(StorageError) {
    // Sync earlier records first, so that rolling back a failed write does not discard them.
    if log.unsyncedRecordCount > 0 { try log.sync() }
    log.append(payload)
    do throws(StorageError) { try log.sync() } catch {
      needsRollback = true
      let cause = error
      do throws(StorageError) { try rollBackFailedWrite() } catch {
        // The rollback is retried before the next change.
      }
      throw cause
    }
  }

  private func writeBuffered(_ payload: [UInt8]) throws(StorageError) {
    let lsn = log.append(payload)
    guard log.bufferedSizeBytes > Self.bufferSizeBytesMax || log.hasFailedWrite else { return }
    do throws(StorageError) { try log.write() } catch {
      log.removeBuffered(from: lsn)
      throw error
    }
  }

  /// Removes a failed record from the WAL before anything is appended after it.
  func rollBackFailedWrite() throws(StorageError) {
    guard needsRollback else { return }
    try log.rollBackToDurable()
    needsRollback = false
  }

  /// Appends a large batch directly to its partition file, bypassing the WAL to avoid writing it
  /// twice.
  func appendDirectly(
    _ batch: UnsafeRawBufferPointer, _ header: BatchHeader, to partition: PartitionLog,
    isSynced: Bool
  ) throws(EngineError) {
    do throws(DiskError) {
      try partition.appendDirectly(batch, header, isSynced: isSynced)
    } catch { throw .storage(.device(error)) }
    changeCount += 1
    noteWrite(batch, to: partition.id)
    directSizeBytes += header.sizeBytes
    itemRecorder?.noteAppend(header, to: partition)
    appendedPartitions.insert(partition.id)
    scheduleExpiry(afterAppendTo: partition)
    member?.didAppend(to: partition, from: header.baseOffset)
    if directSizeBytes > Self.directSizeBytesMax { checkpointAutomatically() }
  }

  /// Adds a user topic's records and their partition to the write digest. The header is left out,
  /// because producer IDs can differ after a restart.
  private func noteWrite(_ batch: UnsafeRawBufferPointer, to partitionID: PartitionID) {
    guard partitionID.topicNumber >= StreamTopic.firstNumber else { return }
    let budget = environment.budget
    budget.noteWrite(UnsafeRawBufferPointer(rebasing: batch.dropFirst(BatchHeader.headerSizeBytes)))
    withUnsafeBytes(of: partitionID.partition) { budget.noteWrite($0) }
  }

  // MARK: - Applying

  private func apply(_ change: Change, _ set: ChangeSet) throws(EngineError) {
    switch change {
    case .appended(let partitionID, let batch):
      guard let partition = partition(at: partitionID) else { return }
      appendedPartitions.insert(partitionID)
      defer { scheduleExpiry(afterAppendTo: partition) }
      let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
        guard let header = BatchHeader(bytes) else { return .success(()) }
        partition.accept(bytes, header)
        noteWrite(bytes, to: partitionID)
        itemRecorder?.noteAppend(header, to: partition)
        if let member { return .success(member.didAppend(to: partition, from: header.baseOffset)) }
        do throws(EngineError) {
          return .success(try applyInternalBatch(bytes, header, in: partitionID))
        } catch {
          return .failure(error)
        }
      }
      try result.get()
    case .topicCreated(let record): register(set.newTopics[record.number] ?? topic(record))
    case .topicConfigured(let number, _):
      applyMetadataChange(change)
      for partition in topicsByNumber[number]?.partitions ?? [] { scheduleExpiry(of: partition) }
      expiryOutdatedMilliseconds = now
    case .brokerConfigured:
      applyMetadataChange(change)
      updateEarliestExpiry()
    case .topicDeleted(let number):
      guard let topic = unregister(number) else { return }
      for partition in topic.partitions { itemRecorder?.noteDeletion(in: partition) }
      removeFiles(of: topic.partitions.map { ($0, $0.segments) })
    case .replaced(let partitionID, let list):
      guard let partition = partition(at: partitionID) else { return }
      itemRecorder?.noteDeletion(to: list.startOffset, in: partition)
      removeFiles(of: [(partition, partition.replace(with: list))])
    default: applyMetadataChange(change)
    }
  }

  /// Applies the changes that are handled identically at commit time and during WAL replay.
  func applyMetadataChange(_ change: Change) {
    switch change {
    case .topicConfigured(let number, let changes):
      topicsByNumber[number]?.configure(changes, defaults: topicDefaults)
    case .partitionsAdded(let number, let count): topicsByNumber[number]?.grow(to: count)
    case .brokerConfigured(let changes): configure(changes)
    case .rolled(let partitionID, _): partition(at: partitionID)?.roll()
    case .producerSet(let partitionID, let producerID, let entry):
      partition(at: partitionID)?.producers.set(producerID, entry)
    case .producerIDs(let next): reserveProducerIDs(before: next)
    case .defined(let name, let statement): define(name, as: statement)
    case .topicCreated, .topicDeleted, .appended, .replaced, .restored: break
    }
  }

  func partition(at partitionID: PartitionID) -> PartitionLog? {
    guard let topic = topicsByNumber[partitionID.topicNumber],
      topic.partitions.indices.contains(partitionID.partition)
    else { return nil }
    return topic.partitions[partitionID.partition]
  }

  func topic(_ record: Change.TopicRecord) -> StreamTopic {
    let configuration = Configuration().applying(record.configuration)
    return StreamTopic(
      number: record.number, name: record.name, partitionCount: record.partitionCount,
      settings: TopicSettings(configuration, defaults: topicDefaults),
      createdMilliseconds: record.createdMilliseconds,
      disk: environment.disk)
  }

  /// Deletes segment files, ignoring errors. The next startup removes any that remain.
  private func removeFiles(of all: [(PartitionLog, [LogSegment])]) {
    for (partition, segments) in all {
      do throws(DiskError) { try partition.removeFiles(of: segments) } catch { continue }
    }
  }

  /// Updates group and transaction state from a batch appended to an internal topic.
  private func applyInternalBatch(
    _ batch: UnsafeRawBufferPointer, _ header: BatchHeader, in partitionID: PartitionID
  ) throws(EngineError) {
    switch partitionID.topicNumber {
    case 0:
      try groups.apply(batch, header)
      scheduleOffsetExpiry()
    case 1: try transactions.apply(batch, header)
    default: break
    }
  }

  /// Rebuilds group and transaction state from the internal topics.
  func readInternalTopics() throws(EngineError) {
    groups.removeAll()
    transactions.removeAll()
    for partition in [offsetsLog, transactionsLog] {
      if let partition { try readInternalTopic(partition) }
    }
  }

  func readInternalTopic(_ partition: PartitionLog) throws(EngineError) {
    try partition.visitBatches(from: partition.startOffset) { (batch, header) throws(EngineError) in
      try applyInternalBatch(batch, header, in: partition.id)
      return true
    }
  }

  /// Applies a batch that another broker has appended to an internal topic.
  func applyReplicatedBatch(_ batch: [UInt8], in partitionID: PartitionID) throws(EngineError) {
    let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
      guard let header = BatchHeader(bytes) else { return .success(()) }
      if let log = offsetsLog, log.id == partitionID {
        groups.unreplicated.beginBatch(at: header.baseOffset, highWatermark: log.highWatermark)
      }
      defer { groups.unreplicated.endBatch() }
      do throws(EngineError) {
        return .success(try applyInternalBatch(bytes, header, in: partitionID))
      } catch {
        return .failure(error)
      }
    }
    try result.get()
  }
}
