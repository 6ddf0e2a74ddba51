import EngineAPI

/// The log of one partition: record batches in the order of their offsets, cut into segments.
///
///     start                                                             end
///       │  ┌─ 0 … 999 ─┐┌─ 1000 … 1999 ─┐┌─ 2000 … ────────┬─────────┐   │
///       └─▶│  segment  ││    segment    ││  active, in file │ buffer  │◀──┘
///          └───────────┘└───────────────┘└──────────────────┴─────────┘
///             closed: durable, never written again        ▲ also in the broker's log
///
/// Small batches stay in the buffer until the broker's log is shortened (`Broker+Checkpoint`);
/// large ones go to the file at once.
///
/// Invariants:
/// 1. Offsets only grow. There may be gaps: compaction takes records out, and records that were
///    acknowledged before they were durable may be lost.
/// 2. A closed segment is durable.
/// 3. Offsets below ``startOffset`` are not read, whatever the files still hold.
///
/// **Source:** Kafka's `UnifiedLog` and `LocalLog`. On a single broker the high watermark is the
/// end.
final class PartitionLog {
  let place: LogPlace
  let name: TopicPartition
  let disk: any Disk
  let stem: String
  var settings: TopicSettings
  /// The last one is active.
  var segments: [LogSegment]
  private(set) var startOffset: Int64 = 0
  var producers = ProducerTable()
  /// In the order of their ends.
  private(set) var abortedTransactions: [AbortedTransaction] = []
  /// The greatest distance between the first and the last offset of one of them.
  private(set) var abortedSpanMax: Int64 = 0
  /// Grows whenever records may have been removed, which outdates an index of them.
  private(set) var removalCount = 0
  /// Compaction has seen everything in front of this offset.
  var cleanedOffset: Int64 = 0
  /// What the last compaction has done, if this process has seen it.
  var lastCleaning: LogCleaner.Report?
  /// The end of the active segment, which its file has not been handed yet.
  private(set) var buffer: [UInt8] = []
  /// A file has been made whose name a power cut might lose.
  var hasNewName = false
  /// Records since the last sync.
  var unflushedCount: Int64 = 0
  /// The file may hold a whole batch that was refused.
  private var hasRefusedBatch = false
  /// What the file held when the process began has been read.
  var isRecovered = false
  /// Nil on a single broker.
  var replica: PartitionReplica?
  /// The leader epoch of the last batch; nil until it has been read.
  var knownLastEpoch: Int32?

  init(_ place: LogPlace, topic: String, settings: TopicSettings, disk: any Disk) {
    self.place = place
    name = TopicPartition(topic, place.partition)
    self.settings = settings
    self.disk = disk
    stem = LogSegment.stem(place, topic: topic)
    segments = [LogSegment(SegmentSummary(baseOffset: 0), stem: stem)]
  }

  var active: LogSegment { segments[segments.count - 1] }

  /// Where the next record goes.
  var endOffset: Int64 { active.summary.endOffset }

  /// Where a reader of committed records has to stop.
  var lastStableOffset: Int64 { min(producers.firstUnstableOffset ?? .max, highWatermark) }

  var sizeBytes: Int { segments.reduce(0) { $0 + $1.summary.sizeBytes } }

  var recordCount: Int { segments.reduce(0) { $0 + $1.summary.recordCount } }

  var isEmpty: Bool { segments.count == 1 && active.summary.sizeBytes == 0 }

  // MARK: - Changing

  /// Adds a batch to the active segment.
  /// - Parameter isWritten: the file has it already.
  func accept(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader, isWritten: Bool = false) {
    let segment = active
    segment.index?.note(
      header, baseOffset: segment.summary.baseOffset, intervalBytes: settings.indexIntervalBytes)
    segment.summary.note(header)
    knownLastEpoch = header.leaderEpoch
    unflushedCount += Int64(header.recordCount)
    if isWritten {
      segment.writtenSizeBytes += header.sizeBytes
    } else {
      buffer.append(contentsOf: batch)
    }
    noteProducer(of: batch, header)
  }

  /// What a batch says of its producer.
  func noteProducer(of batch: UnsafeRawBufferPointer, _ header: BatchHeader) {
    guard header.hasProducer else { return }
    guard header.isControl else { return producers.note(header) }
    guard let marker = TransactionMarker(batch: batch, header),
      let aborted = producers.note(marker, header)
    else { return }
    abortedTransactions.append(aborted)
    abortedSpanMax = max(abortedSpanMax, aborted.lastOffset - aborted.firstOffset)
  }

  /// Closes the active segment, which must be durable, and begins the next.
  func roll() {
    assert(buffer.isEmpty, "a segment is closed when its file has all of it")
    active.file = nil
    segments.append(LogSegment(SegmentSummary(baseOffset: endOffset), stem: stem))
  }

  /// Whether a batch has to go into a new segment.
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

  /// The aborted transactions that end at an offset or after it.
  func abortedTransactions(from offset: Int64) -> ArraySlice<AbortedTransaction> {
    abortedTransactions[abortedTransactions.partitionPoint { $0.lastOffset < offset }...]
  }

  /// Takes other segments after a truncation. The buffer must be empty, and the producers' state
  /// must be read again afterward.
  func restart(with kept: [LogSegment], startOffset: Int64) {
    (segments, self.startOffset, knownLastEpoch) = (kept, startOffset, nil)
    (producers, abortedTransactions) = (ProducerTable(), [])
    removalCount += 1
    cleanedOffset = max(startOffset, min(cleanedOffset, active.summary.baseOffset))
    if let replica {
      replica.highWatermark = max(startOffset, min(replica.highWatermark, endOffset))
    }
  }

  /// Forgets everything in front of an offset.
  func moveStart(to offset: Int64) {
    removalCount += 1
    startOffset = max(startOffset, offset)
    cleanedOffset = max(cleanedOffset, offset)
    let start = startOffset
    if abortedTransactions.first.map({ $0.lastOffset < start }) == true {
      restore(Array(abortedTransactions(from: start)))
    }
  }

  // MARK: - Files

  /// Hands the buffer to the file. After an error the buffer is as before.
  func flush() throws(DiskError) {
    guard !buffer.isEmpty else { return }
    let bytes = buffer
    try bytes.withBytes { (bytes) throws(DiskError) in try write(bytes) }
    active.writtenSizeBytes += bytes.count
    buffer.removeAll(keepingCapacity: bytes.count <= 1 << 20)
  }

  /// Writes bytes behind all that the active segment's file holds.
  func write(_ bytes: UnsafeRawBufferPointer) throws(DiskError) {
    let segment = active
    let file = try openForWriting(segment)
    try cutLeftover()
    do throws(DiskError) { try file.write(bytes, at: segment.writtenSizeBytes) } catch {
      segment.hasLeftover = true
      throw error
    }
  }

  /// Takes out of the active file what does not count. It must be gone for good before anything is
  /// acknowledged that stands at its place.
  func cutLeftover() throws(DiskError) {
    let segment = active
    guard segment.hasLeftover else { return }
    let file = try openForWriting(segment)
    try file.truncate(toSizeBytes: segment.writtenSizeBytes)
    try file.sync()
    segment.hasLeftover = false
    segment.syncedSizeBytes = segment.writtenSizeBytes
    hasRefusedBatch = false
  }

  /// Must have been called before anything is added.
  func prepare() throws(DiskError) { if hasRefusedBatch { try cutLeftover() } }

  private func openForWriting(_ segment: LogSegment) throws(DiskError) -> any DiskFile {
    if let file = segment.file { return file }
    let isNew = segment.writtenSizeBytes == 0
    let file = try disk.open(segment.fileName, create: true)
    // What is there behind the end has been refused once, or torn.
    if try file.sizeBytes > segment.writtenSizeBytes { segment.hasLeftover = true }
    if isNew { hasNewName = true }
    segment.file = file
    return file
  }

  /// Makes the active segment durable. New names are left to the caller: see ``hasNewName``.
  func sync() throws(DiskError) {
    try flush()
    let segment = active
    guard segment.syncedSizeBytes < segment.writtenSizeBytes else { return }
    try openForWriting(segment).sync()
    segment.syncedSizeBytes = segment.writtenSizeBytes
    unflushedCount = 0
  }

  /// Writes a batch to the file at once.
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
        if hasNewName { try disk.syncNames() }
        hasNewName = false
      }
    } catch {
      active.hasLeftover = true
      hasRefusedBatch = true
      throw error
    }
    accept(batch, header, isWritten: true)
    if isDue {
      active.syncedSizeBytes = active.writtenSizeBytes
      unflushedCount = 0
    }
  }

  /// What a power cut would take out of the files, where the broker's log does not have it.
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
  /// Runs a body that throws the disk's errors over the bytes.
  func withBytes(
    _ body: (UnsafeRawBufferPointer) throws(DiskError) -> Void
  ) throws(DiskError) {
    let result = withUnsafeBytes { bytes -> Result<Void, DiskError> in
      do throws(DiskError) { return .success(try body(bytes)) } catch { return .failure(error) }
    }
    try result.get()
  }
}
