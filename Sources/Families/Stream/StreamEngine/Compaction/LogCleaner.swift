import EngineAPI

/// One pass of compaction over the closed segments of a partition.
///
///     1. read: key ─► its newest offset           OffsetMap
///     2. read again, and write retained records   a@0 a@1 b@2 a@3  ─►  b@2 a@3
///
/// The cleaner retains the newest record of each key; a tombstone for `delete.retention.ms` after
/// the first pass that saw it; the markers of transactions that still have records; and each
/// producer's last batch, even if empty, because it determines the next sequence number.
///
/// **Source:** Kafka's `LogCleaner.Cleaner` and KIP-534.
struct LogCleaner {
  /// Record counts and sizes before and after compaction.
  struct Report: Equatable, Sendable {
    var recordCountBefore = 0
    var recordCountAfter = 0
    var sizeBytesBefore = 0
    var sizeBytesAfter = 0
  }

  static let droppedCountMax = 100_000

  let partition: PartitionLog
  let now: Int64
  let budget: StatementBudget
  private var offsetMap = OffsetMap()
  private(set) var report = Report()
  /// Whether to collect the ``dropped`` records, which an open view marks as removed.
  var collectsDropped = false
  private(set) var dropped: [ListedRecord] = []

  init(_ partition: PartitionLog, now: Int64, budget: StatementBudget) {
    self.partition = partition
    self.now = now
    self.budget = budget
  }

  /// The number of leading closed segments that can be compacted: below the last stable offset and
  /// older than `min.compaction.lag.ms`.
  private var segmentCount: Int {
    let lag = partition.settings.minCompactionLagMilliseconds
    let stable = partition.lastStableOffset
    return partition.segments.dropLast().prefix { segment in
      segment.summary.endOffset <= stable
        && (lag == 0 || segment.summary.maxTimestamp <= now - lag)
    }.count
  }

  /// Runs the compaction and passes the retained batches to `body`.
  /// - Parameters:
  ///   - begin: called at the start of each output segment, with the indices of its input segments.
  ///   - body: called with each retained batch, in order.
  mutating func run(
    begin: (Range<Int>) throws(EngineError) -> Void,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Void
  ) throws(EngineError) {
    let count = segmentCount
    guard count > 0 else { return }
    try buildOffsetMap(in: count)
    var transactions = CleanedTransactions(partition)
    for group in groups(of: count) {
      try begin(group)
      for number in group {
        _ = try partition.visitBatches(of: number, from: 0) { (batch, header) throws(EngineError) in
          report.recordCountBefore += Int(header.recordCount)
          report.sizeBytesBefore += header.sizeBytes
          try stopIfInterrupted()
          try clean(batch, header, &transactions, body)
          return true
        }
      }
    }
  }

  private func stopIfInterrupted() throws(EngineError) {
    if budget.interrupt.isSet { throw .interrupted() }
  }

  /// Groups adjacent segments whose combined size fits into one segment.
  private func groups(of count: Int) -> [Range<Int>] {
    var groups: [Range<Int>] = []
    var start = 0
    var size = 0
    for number in 0..<count {
      let more = partition.segments[number].summary.sizeBytes
      if number > start, size + more > partition.settings.segmentSizeBytes {
        groups.append(start..<number)
        (start, size) = (number, 0)
      }
      size += more
    }
    return groups + [start..<count]
  }

  /// Builds the offset map until memory runs out. Records after that point are retained unchanged.
  private mutating func buildOffsetMap(in count: Int) throws(EngineError) {
    var transactions = CleanedTransactions(partition)
    for number in 0..<count {
      let continues = try partition.visitBatches(of: number, from: 0) {
        (batch, header) throws(EngineError) in
        try stopIfInterrupted()
        let growth = offsetMap.growthSizeBytes
        if growth > 1 << 20, budget.poll(taking: growth) != nil { return false }
        let marker = header.isControl ? TransactionMarker(batch: batch, header) : nil
        let isNeedless = transactions.isDiscardable(header, marker: marker)
        if !header.isControl, !isNeedless {
          try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
            while let record = try cursor.next() {
              if let key = record.key { offsetMap.set(key, record.offset) }
            }
          }
        }
        offsetMap.latestOffset = header.lastOffset
        return true
      }
      guard continues else { return }
    }
  }

  // MARK: - Cleaning a batch

  private mutating func clean(
    _ batch: UnsafeRawBufferPointer, _ header: BatchHeader,
    _ transactions: inout CleanedTransactions,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Void
  ) throws(EngineError) {
    let marker = header.isControl ? TransactionMarker(batch: batch, header) : nil
    let isNeedless = transactions.isDiscardable(header, marker: marker)
    let isPastHorizon = header.deleteHorizon.map { $0 <= now } ?? false
    let losesAll = isNeedless && (!header.isControl || isPastHorizon)
    var kept: [Message] = []
    var hasTombstone = false
    if !losesAll {
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while let record = try cursor.next() {
          guard header.isControl || isKept(record, isPastHorizon) else { continue }
          if record.value == nil { hasTombstone = true }
          kept.append(record.message)
        }
      }
    }
    if collectsDropped { collectDropped(from: batch, header, keeping: kept) }
    guard !kept.isEmpty else {
      if isLastOfProducer(header) { try write([], header, horizon: nil, body) }
      return
    }
    report.recordCountAfter += kept.count
    let needsHorizon =
      header.deleteHorizon == nil && (hasTombstone || header.isControl && isNeedless)
    if kept.count == Int(header.recordCount), !needsHorizon {
      report.sizeBytesAfter += header.sizeBytes
      return try body(batch, header)
    }
    let horizon =
      needsHorizon
      ? now.later(by: partition.settings.deleteRetentionMilliseconds) : header.deleteHorizon
    try write(kept, header, horizon: horizon, body)
  }

  /// A batch that cannot be decoded must not fail a compaction that would drop it unread.
  @inline(never)
  private mutating func collectDropped(
    from batch: UnsafeRawBufferPointer, _ header: BatchHeader, keeping kept: [Message]
  ) {
    var kept = kept[...]
    try? RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
      while dropped.count < Self.droppedCountMax, let record = try cursor.next() {
        if record.offset == kept.first?.offset {
          kept.removeFirst()
        } else if record.offset >= partition.startOffset {
          dropped.append(ListedRecord(record, header, partition: partition.id.partition))
        }
      }
    }
  }

  private func isKept(_ record: RecordCursor.View, _ isPastHorizon: Bool) -> Bool {
    if record.offset > offsetMap.latestOffset { return true }
    guard let key = record.key, record.offset >= offsetMap.offset(of: key) else { return false }
    return record.value != nil || !isPastHorizon
  }

  private func isLastOfProducer(_ header: BatchHeader) -> Bool {
    guard header.hasProducer,
      let entry = partition.producers.entry(of: header.producerID, now: now)
    else { return false }
    if let last = entry.batches.last { return header.lastOffset == last.lastOffset }
    return header.isControl && header.producerEpoch == entry.epoch
  }

  /// Rewrites a batch with a subset of its records, preserving offsets and sequence numbers.
  private mutating func write(
    _ messages: [Message], _ header: BatchHeader, horizon: Int64?,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Void
  ) throws(EngineError) {
    let bytes = Self.batch(messages, like: header, horizon: horizon)
    let result = bytes.withUnsafeBytes { bytes -> Result<Void, EngineError> in
      guard let header = BatchHeader(bytes) else { return .success(()) }
      report.sizeBytesAfter += header.sizeBytes
      do throws(EngineError) { return .success(try body(bytes, header)) } catch {
        return .failure(error)
      }
    }
    try result.get()
  }

  private static func batch(
    _ messages: [Message], like header: BatchHeader, horizon: Int64?
  ) -> [UInt8] {
    var builder = BatchBuilder()
    builder.removeAll(baseTimestamp: horizon ?? header.baseTimestamp)
    for message in messages {
      builder.append(message, offsetDelta: Int32(message.offset - header.baseOffset))
    }
    builder.compress(header.attributes.compression ?? .none)
    var attributes = header.attributes
    if horizon != nil { attributes.insert(.hasDeleteHorizon) }
    builder.finish(
      BatchBuilder.Frame(
        baseOffset: header.baseOffset, attributes: attributes, producerID: header.producerID,
        producerEpoch: header.producerEpoch, baseSequence: header.baseSequence,
        lastOffsetDelta: header.lastOffsetDelta, leaderEpoch: header.leaderEpoch))
    return Array(builder.bytes)
  }
}
