import EngineAPI
import Storage

/// Crash recovery: loads the latest checkpoint, scans the valid part of each segment file, and
/// replays the WAL.
extension Broker {
  static let checkpoints = CheckpointFormat(name: "checkpoint", magic: "LOUPEST1")

  /// Recovers topics and partitions from disk without writing anything.
  /// - Parameter records: the log records that follow the checkpoint.
  func recover(_ records: [[UInt8]]) throws(StorageError) {
    let names = Set(try onDisk { () throws(DiskError) in try environment.disk.names() })
    let checkpoint = try Self.checkpoints.loadNewest(on: environment.disk) { body in
      for change in try Change.all(in: body) { try redo(change, names) }
    }
    recovery.checkpointFile = checkpoint?.fileName
    var changes: [Change] = []
    for record in records {
      do throws(RecordError) { changes += try Change.all(in: record) } catch {
        throw environment.disk.damage(in: Self.logPrefix + "-*", at: error.offset, error.reason)
      }
    }
    let deleted = changes.compactMap {
      if case .topicDeleted(let number) = $0 { number } else { nil }
    }
    let gone = Set(deleted)
    // Skip changes to topics that are deleted later in the WAL, because their files are gone.
    for change in changes where !change.affects(gone) { try redo(change, names) }
    if environment.disk.salvage != nil { try adoptUnlistedSegments(among: names) }
    for topic in topicsByNumber.values.sorted(by: { $0.number < $1.number }) {
      for partition in topic.partitions {
        try partition.recover(names)
        if environment.disk.salvage != nil { try partition.salvageClosedSegments() }
      }
      recovery.recordCount += topic.partitions.reduce(0) { $0 + $1.recordCount }
    }
    recovery.topicCount = topics.count - StreamTopic.firstNumber
    removeOrphanedFiles(names)
  }

  private func redo(_ change: Change, _ names: Set<String>) throws(StorageError) {
    switch change {
    case .topicCreated(let record): register(topic(record))
    case .topicDeleted(let number): _ = unregister(number)
    case .restored(let partitionID, let state): partition(at: partitionID)?.restore(state)
    case .appended(let partitionID, let batch):
      guard let partition = partition(at: partitionID) else { return }
      if topicsByNumber[partitionID.topicNumber]?.isInternal == false {
        focus.use(topic: partitionID.topicNumber)
      }
      try partition.recover(names)
      batch.withUnsafeBytes { bytes in
        guard let header = BatchHeader(bytes), header.baseOffset >= partition.endOffset else {
          return
        }
        partition.accept(bytes, header)
      }
    case .rolled(let partitionID, let closed):
      guard let partition = partition(at: partitionID) else { return }
      try partition.recover(names)
      try partition.replayRoll(closed, names)
    case .replaced(let partitionID, let list):
      guard let partition = partition(at: partitionID) else { return }
      _ = partition.replace(with: list)
    case .producerSet(let partitionID, _, _):
      try partition(at: partitionID)?.recover(names)
      applyMetadataChange(change)
    default: applyMetadataChange(change)
    }
  }

  /// Removes orphaned segment files, whose deletion failed or was undone by a power failure.
  private func removeOrphanedFiles(_ names: Set<String>) {
    let segments = topicsByNumber.values.flatMap(\.partitions).flatMap(\.segments)
    let known = Set(segments.flatMap { [$0.fileName, $0.indexName] })
    for name in names.sorted()
    where (name.hasSuffix(LogSegment.ending) || name.hasSuffix(".index")) && !known.contains(name) {
      do throws(DiskError) { try environment.disk.remove(name) } catch {
        // The next startup retries the removal.
      }
    }
  }
}

extension Change {
  /// Whether the change affects the partition data of one of the given topics.
  fileprivate func affects(_ topicNumbers: Set<Int>) -> Bool {
    switch self {
    case .appended(let partitionID, _), .rolled(let partitionID, _), .replaced(let partitionID, _),
      .producerSet(let partitionID, _, _), .restored(let partitionID, _):
      topicNumbers.contains(partitionID.topicNumber)
    default: false
    }
  }
}

extension PartitionLog {
  /// Restores the partition's state from a checkpoint.
  func restore(_ state: Change.PartitionState) {
    segments = state.list.closed.map(closedSegment)
    let active = LogSegment(state.active, stem: stem)
    active.writtenSizeBytes = state.active.sizeBytes
    active.syncedSizeBytes = state.active.sizeBytes
    segments.append(active)
    advanceStartOffset(to: state.list.startOffset)
    cleanedOffset = state.list.cleanedOffset
    producers = state.producers
    restore(state.abortedTransactions)
  }

  func closedSegment(_ summary: SegmentSummary) -> LogSegment {
    let segment = LogSegment(summary, stem: stem)
    segment.writtenSizeBytes = summary.sizeBytes
    segment.syncedSizeBytes = summary.sizeBytes
    return segment
  }

  /// Replaces the closed segments with those in `list`.
  /// - Returns: the segments that are no longer needed.
  func replace(with list: Change.SegmentList) -> [LogSegment] {
    let old = segments.dropLast()
    let byOffset = Dictionary(grouping: old, by: \.summary.baseOffset)
    let kept = list.closed.map { summary in
      byOffset[summary.baseOffset]?.first { $0.summary == summary } ?? closedSegment(summary)
    }
    segments = kept + [active]
    advanceStartOffset(to: list.startOffset)
    cleanedOffset = list.cleanedOffset
    let identities = Set(kept.map { ObjectIdentifier($0) })
    return old.filter { !identities.contains(ObjectIdentifier($0)) }
  }

  /// Scans the active segment's file past its known size, up to the first incomplete batch. Runs
  /// only once.
  /// - Throws: `.damaged` if a file is shorter than its synced size.
  func recover(_ names: Set<String>) throws(StorageError) {
    guard !isRecovered else { return }
    isRecovered = true
    for segment in segments.dropLast() where disk.salvage == nil {
      try checkSize(of: segment, names)
    }
    try recoverActive(names)
  }

  private func recoverActive(_ names: Set<String>) throws(StorageError) {
    let size = try disk.salvage == nil ? checkSize(of: active, names) : salvage(active)
    var position = active.summary.sizeBytes
    while position < size {
      guard let used = try acceptChunk(at: position, before: size), used > 0 else { break }
      position += used
    }
    active.hasTrailingGarbage = position < size
  }

  /// - Returns: the size of a segment's file; 0 if it has none and needs none.
  @discardableResult
  private func checkSize(of segment: LogSegment, _ names: Set<String>) throws(StorageError) -> Int {
    let due = segment.summary.sizeBytes
    guard names.contains(segment.fileName) else {
      guard due == 0 else {
        throw disk.damage(in: segment.fileName, "it is missing, and held \(counted(due, "byte"))")
      }
      return 0
    }
    let size = try onDisk { () throws(DiskError) in
      try disk.open(segment.fileName, create: false).sizeBytes
    }
    guard size >= due else {
      throw disk.damage(
        in: segment.fileName, at: size,
        "it ends here, but it had \(counted(due - size, "byte")) more when it was made "
          + "durable")
    }
    return size
  }

  /// Accepts the complete batches at the start of a chunk of the active file.
  /// - Returns: their total size in bytes; nil if the next batch is incomplete.
  private func acceptChunk(at position: Int, before end: Int) throws(StorageError) -> Int? {
    let name = active.fileName
    func read(_ count: Int) throws(StorageError) -> [UInt8] {
      try onDisk { () throws(DiskError) in
        try disk.open(name, create: false).read(at: position, count: min(count, end - position))
      }
    }
    var piece = try read(1 << 20)
    if let header = piece.withUnsafeBytes({ BatchHeader($0) }), header.sizeBytes > piece.count {
      piece = try read(header.sizeBytes)
    }
    return piece.withUnsafeBytes { bytes -> Int? in
      var used = 0
      while used < bytes.count {
        let rest = UnsafeRawBufferPointer(rebasing: bytes[used...])
        guard let header = BatchHeader(rest), header.sizeBytes <= rest.count else { break }
        guard header.baseOffset >= endOffset, header.isIntact(in: rest) else {
          return used > 0 ? used : nil
        }
        accept(UnsafeRawBufferPointer(rebasing: rest[..<header.sizeBytes]), header, isWritten: true)
        used += header.sizeBytes
      }
      return used > 0 ? used : nil
    }
  }

  /// Replays a segment roll from the WAL.
  func replayRoll(_ closed: SegmentSummary, _ names: Set<String>) throws(StorageError) {
    guard closed.baseOffset == active.summary.baseOffset else { return }
    if disk.salvage != nil {
      try onDisk(flush)
      active.summary = closed
    }
    guard active.summary.sizeBytes == closed.sizeBytes, buffer.isEmpty else {
      throw disk.damage(
        in: active.fileName, at: active.writtenSizeBytes,
        "it ends here, but it had \(counted(closed.sizeBytes, "byte")) when it was closed")
    }
    active.syncedSizeBytes = active.writtenSizeBytes
    roll()
    try recoverActive(names)
  }
}
