import EngineAPI

/// A running flush or compaction. It merges its sources in key order, drops obsolete versions and
/// writes SSTables. It runs incrementally, and its output takes effect only once it is in the
/// manifest.
///
///     memtable or tables ─► MergingCursor ─► versions of a key ─► RetentionRule ─► builder
final class MergeJob {
  /// The job's progress counters.
  struct Progress: Equatable, Sendable {
    /// The total number of input entries, for reporting progress.
    var entryCount = 0
    var readEntryCount = 0
    var writtenEntryCount = 0
    var droppedVersionCount = 0
    var droppedTombstoneCount = 0
    var expiredCount = 0
    var writtenSizeBytes = 0
  }

  struct Output {
    var number: UInt64
    var properties: TableProperties
    var sizeBytes: Int
  }

  struct Settings {
    var table: SortedTableBuilder.Settings
    var tableSizeBytesMax: Int
    var nowMilliseconds: Int64
  }

  let inputs: Set<UInt64>
  let outputLevel: Int
  private(set) var progress = Progress()
  private(set) var outputs: [Output] = []
  /// The numbers of the files created so far, which are deleted if the job is abandoned.
  private(set) var numbers: [UInt64] = []
  /// The outcomes for the first few keys, for views.
  private(set) var samples: [MergeRecord.Sample] = []
  /// While a key is sampled: the sources of its versions, by their trailers.
  private var sampledSources: [UInt64: EntrySource] = [:]
  private var cursor: MergingCursor
  private let meter: ReadMeter
  private let retention: RetentionRule
  var older: OlderData
  private let settings: Settings
  /// The range tombstones of all inputs, used to drop covered entries. Only ``keptTombstones`` are
  /// written out.
  private let tombstones: RangeTombstones
  private var keptTombstones: RangeTombstones
  private var builder: SortedTableBuilder?
  /// The lower key bound of the current output table; nil for the first one.
  private var outputStart: [UInt8]?
  private var isStarted = false
  private var keyBuffer = RawBuffer(capacity: 256)
  private var valueBuffer = RawBuffer(capacity: 1 << 10)
  private var candidates: [RetentionRule.Candidate] = []

  /// Creates a job without starting it.
  /// - Parameters:
  ///   - sources: the cursors to merge.
  ///   - tombstones: the range tombstones of the sources.
  ///   - inputs: the numbers of the input tables.
  init(
    _ sources: [SourceCursor], meter: ReadMeter, entryCount: Int, tombstones: RangeTombstones,
    inputs: Set<UInt64>, outputLevel: Int, retention: RetentionRule, older: OlderData,
    settings: Settings
  ) {
    cursor = MergingCursor(sources)
    self.meter = meter
    self.inputs = inputs
    self.outputLevel = outputLevel
    self.retention = retention
    self.older = older
    self.settings = settings
    self.tombstones = tombstones
    keptTombstones = tombstones
    progress.entryCount = entryCount
    keptTombstones.reduce { piece in
      retention.retained(piece.marks).filter { !Self.mayDrop($0, piece, retention, older) }
    }
  }

  deinit {
    cursor.free()
    keyBuffer.free()
    valueBuffer.free()
  }

  private static func mayDrop(
    _ mark: RangeMark, _ piece: RangeTombstones.Piece, _ retention: RetentionRule,
    _ older: OlderData
  ) -> Bool {
    guard retention.stripe(of: mark.sequence) == 0 else { return false }
    if retention.rule == .cell,
      mark.deletedAtMilliseconds >= retention.purgeBeforeMilliseconds
    {
      return false
    }
    return !older.mayHold(from: piece.start, to: piece.end, mark)
  }

  /// Merges up to `maxEntries` entries.
  /// - Parameter makeFile: creates the file for the next output table.
  /// - Returns: whether the merge is finished and ``outputs`` is complete.
  func step(
    maxEntries: Int, makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) -> Bool {
    if !isStarted {
      try cursor.seekToFirst()
      isStarted = true
    }
    var budget = maxEntries
    while cursor.isValid {
      if budget <= 0 { return false }
      budget -= try mergeKey(makeFile)
    }
    try finishOutput(before: nil, makeFile)
    return true
  }

  /// Merges all versions of one key.
  /// - Returns: the number of versions read.
  private func mergeKey(
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) -> Int {
    try collectKey()
    let count = candidates.count
    progress.readEntryCount += count
    try splitIfFull(makeFile)
    retention.retain(&candidates, values: valueBuffer.base)
    if isSampling {
      try emitAndSample(makeFile)
      return count
    }
    for index in candidates.indices {
      let candidate = candidates[index]
      guard candidate.isKept else {
        progress.droppedVersionCount += 1
        continue
      }
      try emit(candidate, valueBuffer.base + candidate.offset, makeFile)
    }
    return count
  }

  /// The first range deletes of the input.
  var rangeSamples: [MergeRecord.RangeSample] {
    tombstones.pieces.prefix(MergeRecord.sampleCountMax).flatMap { piece in
      let kept = piece.start.withUnsafeBytes { keptTombstones.marks(over: $0).map(\.sequence) }
      return piece.marks.map { mark in
        let delete = RangeDelete(
          start: piece.start, end: piece.end, sequence: mark.sequence, timestamp: mark.timestamp,
          deletedAtMilliseconds: mark.deletedAtMilliseconds, source: .memtable)
        return MergeRecord.RangeSample(delete: delete, isKept: kept.contains(mark.sequence))
      }
    }
  }

  private var isSampling: Bool { samples.count < MergeRecord.sampleCountMax }

  /// Emits the versions of the current key and records the outcome for each.
  private func emitAndSample(
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) {
    var sample = MergeRecord.Sample(key: Array(keyBuffer.bytes), versionCount: candidates.count)
    for candidate in candidates {
      let before = progress
      if candidate.isKept {
        try emit(candidate, valueBuffer.base + candidate.offset, makeFile)
      } else {
        progress.droppedVersionCount += 1
      }
      sample.add(
        UnsafeRawBufferPointer(start: valueBuffer.base + candidate.offset, count: candidate.count),
        from: sampledSources[candidate.trailer] ?? .flushing,
        candidate.isKept ? MergeRecord.Disposition(from: before, to: progress) : .overwritten)
    }
    samples.append(sample)
    sampledSources = [:]
  }

  private func collectKey() throws(StorageError) {
    keyBuffer.removeAll()
    valueBuffer.removeAll()
    candidates.removeAll(keepingCapacity: true)
    let first = cursor.entry
    keyBuffer.append(first.pointee.key, first.pointee.keyCount)
    while cursor.isValid {
      let entry = cursor.entry
      guard entry.pointee.keyCount == keyBuffer.count,
        compareBytes(
          entry.pointee.key, entry.pointee.keyCount, UnsafeRawPointer(keyBuffer.base),
          keyBuffer.count) == 0
      else { return }
      if isSampling { sampledSources[entry.pointee.trailer] = cursor.source }
      candidates.append(
        RetentionRule.Candidate(
          trailer: entry.pointee.trailer, offset: valueBuffer.count,
          count: entry.pointee.valueCount))
      valueBuffer.append(entry.pointee.value, entry.pointee.valueCount)
      try cursor.next()
    }
  }

  /// Writes one version, unless a range tombstone covers it or it is a purgeable tombstone.
  private func emit(
    _ candidate: RetentionRule.Candidate, _ value: UnsafeRawPointer,
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) {
    var trailer = candidate.trailer
    let bytes = UnsafeRawBufferPointer(start: value, count: candidate.count)
    if !tombstones.isEmpty, isHidden(candidate, bytes) {
      progress.droppedVersionCount += 1
      return
    }
    guard EntryVisibility.isDead(trailer, bytes, retention.rule, retention.nowMilliseconds) else {
      return try add(trailer, value, candidate.count, makeFile)
    }
    if mayPurge(candidate, bytes) {
      progress.droppedTombstoneCount += 1
      return
    }
    if retention.rule == .cell {
      if let tombstone = tombstone(ofExpired: bytes, candidate) {
        progress.expiredCount += 1
        // Appending may reallocate the buffer, but no pointer into it is used afterward.
        let start = valueBuffer.count
        valueBuffer.append(tombstone)
        return try add(trailer, valueBuffer.base + start, tombstone.count, makeFile)
      }
    } else if trailer & 0xFF == UInt64(EntryKind.expiringPut.rawValue) {
      progress.expiredCount += 1
      trailer = entryTrailer(candidate.sequence, .delete)
      return try add(trailer, value, 0, makeFile)
    }
    try add(trailer, value, candidate.count, makeFile)
  }

  /// The tombstone that replaces an expired cell; nil if the cell is already a tombstone. It is
  /// also nil while a version outside the merge may have the same timestamp, because a tombstone
  /// would win a tie that the expired cell loses.
  private func tombstone(
    ofExpired cell: UnsafeRawBufferPointer, _ candidate: RetentionRule.Candidate
  ) -> [UInt8]? {
    guard let header = StoredCell.Header(cell), case .expiring(let end, _) = header.kind,
      !older.mayHold(keyBuffer.bytes, sequence: candidate.sequence, timestamp: header.timestamp)
    else { return nil }
    return StoredCell.bytes(
      .tombstone(deletedAtMilliseconds: end), timestamp: header.timestamp, flags: header.flags)
  }

  private func isHidden(_ candidate: RetentionRule.Candidate, _ value: UnsafeRawBufferPointer)
    -> Bool
  {
    let rank = EntryVisibility.rank(candidate.trailer, value, retention.rule)
    return tombstones.marks(over: keyBuffer.bytes).contains {
      retention.isHidden(rank: rank, sequence: candidate.sequence, by: $0)
    }
  }

  private func mayPurge(
    _ candidate: RetentionRule.Candidate, _ value: UnsafeRawBufferPointer
  ) -> Bool {
    guard retention.stripe(of: candidate.sequence) == 0 else { return false }
    var timestamp = Int64.max
    if retention.rule == .cell {
      guard let header = StoredCell.Header(value) else { return false }
      timestamp = header.timestamp
      switch header.kind {
      case .live: return false
      case .expiring(let end, _):
        if end >= retention.purgeBeforeMilliseconds { return false }
      case .tombstone(let time):
        if time >= retention.purgeBeforeMilliseconds { return false }
      }
    }
    return !older.mayHold(keyBuffer.bytes, sequence: candidate.sequence, timestamp: timestamp)
  }

  @inline(__always)
  private func add(
    _ trailer: UInt64, _ value: UnsafeRawPointer, _ count: Int,
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) {
    let builder = try openBuilder(makeFile)
    try builder.add(keyBuffer.base, keyBuffer.count, trailer: trailer, value, count)
    progress.writtenEntryCount &+= 1
  }

  @inline(__always)
  private func openBuilder(
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) -> SortedTableBuilder {
    if let builder { return builder }
    let (number, file) = try makeFile()
    numbers.append(number)
    let new = SortedTableBuilder(file: file, number: number, settings: settings.table)
    builder = new
    return new
  }

  /// Finishes the current output table before the current key if it has reached its size limit.
  private func splitIfFull(
    _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) {
    guard let builder, builder.sizeBytes >= settings.tableSizeBytesMax else { return }
    let boundary = Array(keyBuffer.bytes)
    try finishOutput(before: boundary, makeFile)
    outputStart = boundary
  }

  /// Finishes the current output table, adding the range tombstones within its key range.
  private func finishOutput(
    before end: [UInt8]?, _ makeFile: () throws(StorageError) -> (UInt64, any DiskFile)
  ) throws(StorageError) {
    let ranges = keptTombstones.clipped(from: outputStart, to: end).all
    if builder == nil && ranges.isEmpty { return }
    let builder = try openBuilder(makeFile)
    for tombstone in ranges { builder.add(tombstone) }
    let (properties, size) = try builder.finish(at: settings.nowMilliseconds)
    outputs.append(Output(number: builder.number, properties: properties, sizeBytes: size))
    progress.writtenSizeBytes += size
    self.builder = nil
  }
}
