import EngineAPI
import Storage

/// From a set of changes to the state: the log first, then memory.
extension Broker {
  /// Unsynced records are handed to the disk when there are so many bytes of them.
  private static let bufferSizeBytesMax = 1 << 20

  /// Makes changes durable, all or none of them, and applies them.
  /// - Parameter isSynced: false leaves records to the next sync: a power cut may take them back.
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

  /// The partitions that reach their `flush.messages` with the records of a set.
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
    // What others wait for is not to be taken back with a change that fails.
    if log.unsyncedRecordCount > 0 { try log.sync() }
    log.append(payload)
    do throws(StorageError) { try log.sync() } catch {
      isRollBackDue = true
      let cause = error
      do throws(StorageError) { try heal() } catch {
        // It is tried again before the next change.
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

  /// Takes a refused record out of the log, before anything is written behind it.
  func heal() throws(StorageError) {
    guard isRollBackDue else { return }
    try log.rollBackToDurable()
    isRollBackDue = false
  }

  /// A batch that is so large that the log would only cost time: it goes to its file at once.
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

  /// Changes that mean the same when they are made and when the log is read again.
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

  /// What is left is found and removed by the next opening.
  private func removeFiles(of all: [(PartitionLog, [LogSegment])]) {
    for (partition, segments) in all {
      do throws(DiskError) { try partition.removeFiles(of: segments) } catch { continue }
    }
  }

  /// Keeps groups and transactions in step with their topics.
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

  /// Reads what groups and transactions were.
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
