import EngineAPI

/// The log of one partition: record batches in offset order, split into segments.
///
///     start                                                             end
///       │  ┌─ 0 … 999 ─┐┌─ 1000 … 1999 ─┐┌─ 2000 … ────────┬─────────┐   │
///       └─▶│  segment  ││    segment    ││  active, in file │ buffer  │◀──┘
///          └───────────┘└───────────────┘└──────────────────┴─────────┘
///             closed: durable and immutable               ▲ also in the broker's WAL
///
/// Small batches stay in the buffer until the next checkpoint (`Broker+Checkpoint`); large ones are
/// written to the file immediately.
///
/// Invariants:
/// 1. Offsets only increase. There may be gaps, because compaction removes records and records
///    acknowledged before they were durable may be lost.
/// 2. A closed segment is durable.
/// 3. Offsets below ``startOffset`` are never read, even if the files still contain them.
///
/// **Source:** Kafka's `UnifiedLog` and `LocalLog`. On a single broker the high watermark is the
/// log end offset.
final class PartitionLog {
  let id: PartitionID
  let name: TopicPartition
  let disk: any Disk
  let stem: String
  var settings: TopicSettings
  /// The segments in offset order. The last one is the active segment.
  var segments: [LogSegment]
  private(set) var startOffset: Int64 = 0
  var producers = ProducerTable()
  /// The aborted transactions, sorted by last offset. Compaction may have removed the batches and
  /// the marker of one, so only its offsets say where it ends.
  private(set) var abortedTransactions: [AbortedTransaction] = []
  /// The largest offset span of any aborted transaction.
  private(set) var abortedSpanMax: Int64 = 0
  /// Incremented whenever records may have been removed, which invalidates indexes built on them.
  private(set) var removalCount = 0
  /// The offset below which the log has been compacted.
  var cleanedOffset: Int64 = 0
  /// The report of the last compaction in this process.
  var lastCleaning: LogCleaner.Report?
  /// The tail of the active segment that has not been written to its file yet.
  private(set) var buffer: [UInt8] = []
  /// Whether a file was created whose directory entry has not been synced yet.
  var hasUnsyncedName = false
  /// The number of records appended since the last sync.
  var unflushedCount: Int64 = 0
  /// Whether the file may contain a complete batch from a write that was reported as failed.
  private var hasFailedBatch = false
  /// Whether recovery has scanned the active segment's file.
  var isRecovered = false
  /// Nil on a single broker.
  var replica: PartitionReplica?
  /// The leader epoch of the last batch; nil until it has been read.
  var cachedLastEpoch: Int32?

  init(_ id: PartitionID, topic: String, settings: TopicSettings, disk: any Disk) {
    self.id = id
    name = TopicPartition(topic, id.partition)
    self.settings = settings
    self.disk = disk
    stem = LogSegment.stem(id, topic: topic)
    segments = [LogSegment(SegmentSummary(baseOffset: 0), stem: stem)]
  }

  var active: LogSegment { segments[segments.count - 1] }

  /// The log end offset, which the next record receives.
  var endOffset: Int64 { active.summary.endOffset }

  /// The last stable offset (LSO), at which a `read_committed` consumer stops.
  var lastStableOffset: Int64 {
    min(max(producers.firstUnstableOffset ?? .max, startOffset), highWatermark)
  }

  var sizeBytes: Int { segments.reduce(0) { $0 + $1.summary.sizeBytes } }

  var recordCount: Int { segments.reduce(0) { $0 + $1.summary.recordCount } }

  var isEmpty: Bool { segments.count == 1 && active.summary.sizeBytes == 0 }

  // MARK: - Appending and rolling

  /// Adds a batch to the active segment.
  /// - Parameter isWritten: whether the batch is already in the file.
  func accept(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader, isWritten: Bool = false) {
    let segment = active
    segment.index?.add(
      header, baseOffset: segment.summary.baseOffset, intervalBytes: settings.indexIntervalBytes)
    segment.summary.add(header)
    cachedLastEpoch = header.leaderEpoch
    unflushedCount += Int64(header.recordCount)
    if isWritten {
      segment.writtenSizeBytes += header.sizeBytes
    } else {
      buffer.append(contentsOf: batch)
    }
    updateProducerState(of: batch, header)
  }

  /// Updates the producer state and the aborted transactions from a batch.
  func updateProducerState(of batch: UnsafeRawBufferPointer, _ header: BatchHeader) {
    guard header.hasProducer else { return }
    guard header.isControl else { return producers.recordAppend(header) }
    guard let marker = TransactionMarker(batch: batch, header),
      let aborted = producers.recordAppend(marker, header)
    else { return }
    abortedTransactions.append(aborted)
    abortedSpanMax = max(abortedSpanMax, aborted.lastOffset - aborted.firstOffset)
  }

  /// Closes the active segment, which must be durable, and starts a new one.
  func roll() {
    assert(buffer.isEmpty, "a segment is closed when its file has all of it")
    active.file = nil
    segments.append(LogSegment(SegmentSummary(baseOffset: endOffset), stem: stem))
  }

  /// Whether a batch requires a new segment, because of size, age or offset range.
  func needsRoll(adding size: Int, timestamp: Int64) -> Bool {
    let summary = active.summary
    guard summary.sizeBytes > 0 else { return false }
    return summary.sizeBytes + size > settings.segmentSizeBytes
      || timestamp.subtractingClamped(summary.firstTimestamp) > settings.segmentMilliseconds
      || summary.endOffset - summary.baseOffset > Int64(Int32.max) - 1_000_000
  }

  func restore(_ transactions: [AbortedTransaction]) {
    abortedTransactions = transactions
    abortedSpanMax = transactions.map { $0.lastOffset &- $0.firstOffset }.max() ?? 0
  }

  /// Returns the aborted transactions that end at or after an offset.
  func abortedTransactions(from offset: Int64) -> ArraySlice<AbortedTransaction> {
    abortedTransactions[abortedTransactions.partitionPoint { $0.lastOffset < offset }...]
  }

  /// Replaces the segments after a truncation. The buffer must be empty, and the producer state
  /// must be rebuilt afterward.
  func restart(with kept: [LogSegment], startOffset: Int64) {
    (segments, self.startOffset, cachedLastEpoch) = (kept, startOffset, nil)
    (producers, abortedTransactions) = (ProducerTable(), [])
    if let replica { replica.writtenBackOffset = min(replica.writtenBackOffset, endOffset) }
    removalCount += 1
    cleanedOffset = max(startOffset, min(cleanedOffset, active.summary.baseOffset))
    if let replica {
      replica.highWatermark = max(startOffset, min(replica.highWatermark, endOffset))
    }
  }

  /// Advances the log start offset, and drops the aborted transactions that end before it.
  func advanceStartOffset(to offset: Int64) {
    removalCount += 1
    startOffset = max(startOffset, offset)
    cleanedOffset = max(cleanedOffset, offset)
    let start = startOffset
    if abortedTransactions.first.map({ $0.lastOffset < start }) == true {
      restore(Array(abortedTransactions(from: start)))
    }
  }

  // MARK: - Files

  /// Writes the buffer to the file. On error the buffer is unchanged.
  func flush() throws(DiskError) {
    guard !buffer.isEmpty else { return }
    let bytes = buffer
    try bytes.withBytes { (bytes) throws(DiskError) in try write(bytes) }
    active.writtenSizeBytes += bytes.count
    buffer.removeAll(keepingCapacity: bytes.count <= 1 << 20)
  }

  /// Appends bytes to the active segment's file.
  func write(_ bytes: UnsafeRawBufferPointer) throws(DiskError) {
    let segment = active
    let file = try openForWriting(segment)
    try truncateGarbage()
    do throws(DiskError) { try file.write(bytes, at: segment.writtenSizeBytes) } catch {
      segment.hasTrailingGarbage = true
      throw error
    }
  }

  /// Truncates garbage from the end of the active file and syncs it. This must be durable before
  /// any write at that position is acknowledged.
  func truncateGarbage() throws(DiskError) {
    let segment = active
    guard segment.hasTrailingGarbage else { return }
    let file = try openForWriting(segment)
    try file.truncate(toSizeBytes: segment.writtenSizeBytes)
    try file.sync()
    segment.hasTrailingGarbage = false
    segment.syncedSizeBytes = segment.writtenSizeBytes
    hasFailedBatch = false
  }

  /// Removes a failed batch from the file. Must be called before any append.
  func prepare() throws(DiskError) { if hasFailedBatch { try truncateGarbage() } }

  private func openForWriting(_ segment: LogSegment) throws(DiskError) -> any DiskFile {
    if let file = segment.file { return file }
    let isNew = segment.writtenSizeBytes == 0
    let file = try disk.open(segment.fileName, create: true)
    // Bytes past the known end are from a failed or torn write.
    if try file.sizeBytes > segment.writtenSizeBytes { segment.hasTrailingGarbage = true }
    if isNew { hasUnsyncedName = true }
    segment.file = file
    return file
  }

  /// Makes the active segment durable. The caller must sync the directory; see ``hasUnsyncedName``.
  func sync() throws(DiskError) {
    try flush()
    let segment = active
    guard segment.syncedSizeBytes < segment.writtenSizeBytes else { return }
    try openForWriting(segment).sync()
    segment.syncedSizeBytes = segment.writtenSizeBytes
    unflushedCount = 0
  }

  /// Writes a batch directly to the file, bypassing the buffer.
  func appendDirectly(
    _ batch: UnsafeRawBufferPointer, _ header: BatchHeader, isSynced: Bool
  ) throws(DiskError) {
    try prepare()
    try flush()
    let isDue = isSynced || unflushedCount + Int64(header.recordCount) >= settings.flushCount
    do throws(DiskError) {
      try write(batch)
      if isDue {
        try openForWriting(active).sync()
        if hasUnsyncedName { try disk.syncNames() }
        hasUnsyncedName = false
      }
    } catch {
      active.hasTrailingGarbage = true
      hasFailedBatch = true
      throw error
    }
    accept(batch, header, isWritten: true)
    if isDue {
      active.syncedSizeBytes = active.writtenSizeBytes
      unflushedCount = 0
    }
  }

  /// The bytes written to the file but not synced, which a power failure loses unless the WAL has
  /// them.
  var unsyncedSizeBytes: Int { active.writtenSizeBytes - active.syncedSizeBytes }

  func removeFiles(of segments: [LogSegment]) throws(DiskError) {
    for segment in segments {
      segment.file = nil
      for name in [segment.fileName, segment.indexName] {
        do throws(DiskError) { try disk.remove(name) } catch {
          guard error.code == .missing else { throw error }
        }
      }
    }
  }
}

extension [UInt8] {
  /// Calls `body` with the raw bytes, propagating a typed `DiskError`.
  func withBytes(
    _ body: (UnsafeRawBufferPointer) throws(DiskError) -> Void
  ) throws(DiskError) {
    let result = withUnsafeBytes { bytes -> Result<Void, DiskError> in
      do throws(DiskError) { return .success(try body(bytes)) } catch { return .failure(error) }
    }
    try result.get()
  }
}
