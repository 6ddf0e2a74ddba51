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
      try heal()
      try isSynced || !set.isOnlyRecords || !due.isEmpty
        ? writeSynced(payload) : writeBuffered(payload)
    } catch { throw .storage(error) }
    for change in set.changes { try apply(change, set) }
    for partition in due where partition.unsyncedSizeBytes == 0 { partition.unflushedCount = 0 }
    changeCount += 1
    if log.isCheckpointDue { checkpointQuietly() }
  }

  /// Returns the partitions that reach their `flush.messages` limit with the records in `set`.
  private func partitionsDueForSync(_ set: ChangeSet) -> [PartitionLog] {
    set.changes.compactMap { change in
      guard case .appended(let place, let batch) = change, let partition = partition(at: place),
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
      isRollBackDue = true
      let cause = error
      do throws(StorageError) { try heal() } catch {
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
  func heal() throws(StorageError) {
    guard isRollBackDue else { return }
    try log.rollBackToDurable()
    isRollBackDue = false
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
    directSizeBytes += header.sizeBytes
    grown.insert(partition.place)
    if partition.segments[0] === partition.active { noteExpiry(of: partition) }
    member?.didAppend(to: partition, from: header.baseOffset)
    if directSizeBytes > Self.directSizeBytesMax { checkpointQuietly() }
  }

  // MARK: - Applying

  private func apply(_ change: Change, _ set: ChangeSet) throws(EngineError) {
    switch change {
    case .appended(let place, let batch):
      guard let partition = partition(at: place) else { return }
      grown.insert(place)
      defer { if partition.segments[0] === partition.active { noteExpiry(of: partition) } }
      let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
        guard let header = BatchHeader(bytes) else { return .success(()) }
        partition.accept(bytes, header)
        if let member { return .success(member.didAppend(to: partition, from: header.baseOffset)) }
        do throws(EngineError) { return .success(try note(bytes, header, in: place)) } catch {
          return .failure(error)
        }
      }
      try result.get()
    case .topicCreated(let record): register(set.newTopics[record.number] ?? topic(record))
    case .topicConfigured(let number, _):
      applyPlain(change)
      for partition in topicsByNumber[number]?.partitions ?? [] { noteExpiry(of: partition) }
      expiryOutdatedMilliseconds = now
    case .brokerConfigured:
      applyPlain(change)
      updateEarliestExpiry()
    case .topicDeleted(let number):
      guard let topic = unregister(number) else { return }
      removeFiles(of: topic.partitions.map { ($0, $0.segments) })
    case .replaced(let place, let list):
      guard let partition = partition(at: place) else { return }
      removeFiles(of: [(partition, partition.replace(with: list))])
    default: applyPlain(change)
    }
  }

  /// Applies the changes that are handled identically at commit time and during WAL replay.
  func applyPlain(_ change: Change) {
    switch change {
    case .topicConfigured(let number, let changes):
      topicsByNumber[number]?.configure(changes, defaults: topicDefaults)
    case .partitionsAdded(let number, let count): topicsByNumber[number]?.grow(to: count)
    case .brokerConfigured(let changes): configure(changes)
    case .rolled(let place, _): partition(at: place)?.roll()
    case .producerSet(let place, let producerID, let entry):
      partition(at: place)?.producers.set(producerID, entry)
    case .producerIDs(let next): reserveProducerIDs(before: next)
    case .defined(let name, let statement): define(name, as: statement)
    case .topicCreated, .topicDeleted, .appended, .replaced, .restored: break
    }
  }

  func partition(at place: LogPlace) -> PartitionLog? {
    guard let topic = topicsByNumber[place.topicNumber],
      topic.partitions.indices.contains(place.partition)
    else { return nil }
    return topic.partitions[place.partition]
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
  private func note(
    _ batch: UnsafeRawBufferPointer, _ header: BatchHeader, in place: LogPlace
  ) throws(EngineError) {
    switch place.topicNumber {
    case 0:
      try groups.note(batch, header)
      noteOffsets()
    case 1: try transactions.note(batch, header)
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
      try note(batch, header, in: partition.place)
      return true
    }
  }

  /// Applies a batch that another broker has appended to an internal topic.
  func noteInternal(_ batch: [UInt8], in place: LogPlace) throws(EngineError) {
    let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
      guard let header = BatchHeader(bytes) else { return .success(()) }
      do throws(EngineError) { return .success(try note(bytes, header, in: place)) } catch {
        return .failure(error)
      }
    }
    try result.get()
  }
}
