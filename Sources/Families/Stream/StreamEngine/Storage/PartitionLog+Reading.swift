import EngineAPI
import Storage

/// Reads a partition's batches and records from an offset.
extension PartitionLog {
  /// The first read size. Reads start small and grow, because most consumers fetch only the newest
  /// records.
  private static let firstChunkSizeBytes = 64 << 10
  private static let chunkSizeBytesMax = 1 << 20

  /// The limits on one fetch.
  struct FetchLimit {
    var recordCount = Int.max
    /// The size limit. The first batch is returned even if it exceeds the limit.
    var sizeBytes = 50 << 20
    /// The budget charged for the fetched records; nil if the limits are small.
    var budget: StatementBudget?
  }

  /// The records of a fetch, and the offset at which to continue.
  struct FetchResult {
    var messages: [Message] = []
    var nextOffset: Int64
  }

  /// Fetches records from an offset. With `isCommittedOnly`, skips open and aborted transactions.
  /// - Throws: `OffsetOutOfRangeException` if the offset is below the log start or above the log
  ///   end.
  func fetch(
    from offset: Int64, isCommittedOnly: Bool, limit: FetchLimit = FetchLimit()
  ) throws(EngineError) -> FetchResult {
    let end = try readableEnd(isCommittedOnly: isCommittedOnly)
    guard offset >= startOffset, offset <= endOffset else {
      throw .offsetOutOfRange(offset, in: self)
    }
    var filter = AbortedFilter(self, from: offset)
    var fetched = FetchResult(nextOffset: offset)
    guard offset < end, limit.recordCount > 0 else { return fetched }
    var size = 0
    try visitBatches(from: offset) { (batch, header) throws(EngineError) in
      guard header.baseOffset < end else { return false }
      if header.isControl || isCommittedOnly && filter.isAborted(header) {
        fetched.nextOffset = header.nextOffset
        return true
      }
      if size > 0, size + header.sizeBytes > limit.sizeBytes { return false }
      size += header.sizeBytes
      let isWhole = try RecordCursor.withRecords(of: batch, header) {
        (cursor) throws(EngineError) in
        while let record = try cursor.next() {
          guard record.offset >= offset else { continue }
          guard fetched.messages.count < limit.recordCount else { return false }
          try limit.budget?.charge(256 + (record.value?.count ?? 0))
          fetched.messages.append(record.message)
          fetched.nextOffset = record.offset + 1
        }
        return true
      }
      if isWhole { fetched.nextOffset = header.nextOffset }
      return isWhole
    }
    return fetched
  }

  /// Returns the first record at or after a timestamp; nil if there is none.
  func find(timestamp: Int64) throws(EngineError) -> (offset: Int64, timestamp: Int64)? {
    let end = try readableEnd()
    var found: (Int64, Int64)?
    for (number, segment) in segments.enumerated() where segment.summary.maxTimestamp >= timestamp {
      let position = try index(of: segment).position(ofTimestamp: timestamp)
      _ = try visitBatches(of: number, from: position) { (batch, header) throws(EngineError) in
        guard header.maxTimestamp >= timestamp, header.nextOffset > startOffset, !header.isControl
        else { return true }
        return try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
          while let record = try cursor.next() {
            guard record.timestamp >= timestamp, record.offset >= startOffset else { continue }
            found = (record.offset, record.timestamp)
            return false
          }
          return true
        }
      }
      if found != nil { break }
    }
    guard let found, found.0 < end else { return nil }
    return found
  }

  /// Calls `body` with each batch that contains or follows `offset`, until it returns false.
  func visitBatches(
    from offset: Int64,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Bool
  ) throws(EngineError) {
    var number = segmentNumber(of: offset)
    let segment = segments[number]
    var position = try index(of: segment).position(ofOffset: offset - segment.summary.baseOffset)
    while number < segments.count {
      let continues = try visitBatches(of: number, from: position) {
        (batch, header) throws(EngineError) in
        header.nextOffset <= offset ? true : try body(batch, header)
      }
      guard continues else { return }
      number += 1
      position = 0
    }
  }

  /// Returns the index of the last segment whose base offset is at most `offset`.
  func segmentNumber(of offset: Int64) -> Int {
    let low = segments.partitionPoint { $0.summary.baseOffset <= offset }
    return max(0, low - 1)
  }

  /// Calls `body` with the batches of one segment, starting at a byte position.
  /// - Returns: false if `body` stopped the iteration.
  func visitBatches(
    of number: Int, from start: Int,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    let segment = segments[number]
    // Capture the current end, so that appends during the iteration are not visited.
    let (written, buffered) = (segment.writtenSizeBytes, segment === active ? buffer : [])
    var position = start
    var pieceSize = Self.firstChunkSizeBytes
    while position < written {
      let piece = try read(segment, at: position, count: min(pieceSize, written - position))
      let (used, wanted, continues) = try Self.visit(piece[...], at: position, of: segment, body)
      guard continues else { return false }
      position += used
      guard used > 0 || wanted > piece.count, position + wanted <= written else {
        throw .corruptRecord("file '\(segment.fileName)' is damaged at offset \(position)")
      }
      pieceSize = max(min(pieceSize * 2, Self.chunkSizeBytesMax), wanted)
    }
    guard position - written < buffered.count else { return true }
    let rest = buffered[(position - written)...]
    let (used, _, continues) = try Self.visit(rest, at: position, of: segment, body)
    assert(!continues || used == rest.count, "the buffer holds whole batches")
    return continues
  }

  private func read(
    _ segment: LogSegment, at position: Int, count: Int
  ) throws(EngineError) -> [UInt8] {
    do throws(DiskError) {
      let file: any DiskFile
      if let open = segment.file {
        file = open
      } else {
        file = try disk.open(segment.fileName, create: false)
        segment.file = file
      }
      return try file.read(at: position, count: count)
    } catch { throw .storage(.device(error)) }
  }

  /// Calls `body` with each complete batch at the start of a chunk.
  /// - Returns: the bytes consumed, the bytes that the next batch needs, and whether to continue.
  private static func visit(
    _ piece: ArraySlice<UInt8>, at position: Int, of segment: LogSegment,
    _ body: (UnsafeRawBufferPointer, BatchHeader) throws(EngineError) -> Bool
  ) throws(EngineError) -> (used: Int, wanted: Int, continues: Bool) {
    typealias Visited = (used: Int, wanted: Int, continues: Bool)
    let result = piece.withUnsafeBytes { bytes -> Result<Visited, EngineError> in
      var used = 0
      do throws(EngineError) {
        while used < bytes.count {
          let rest = UnsafeRawBufferPointer(rebasing: bytes[used...])
          guard rest.count >= BatchHeader.headerSizeBytes else {
            return .success((used, BatchHeader.headerSizeBytes, true))
          }
          guard let header = BatchHeader(rest) else {
            throw corruptionError(segment, position + used)
          }
          guard header.sizeBytes <= rest.count else {
            return .success((used, header.sizeBytes, true))
          }
          guard header.isIntact(in: rest) else { throw corruptionError(segment, position + used) }
          let batch = UnsafeRawBufferPointer(rebasing: rest[..<header.sizeBytes])
          used += header.sizeBytes
          if try !body(batch, header) { return .success((used, 0, false)) }
        }
        return .success((used, 0, true))
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  private static func corruptionError(_ segment: LogSegment, _ position: Int) -> EngineError {
    .corruptRecord("file '\(segment.fileName)' is damaged at offset \(position)")
  }

  // MARK: - Segment index

  /// Returns a segment's index, loading it from its file and indexing any batches appended since.
  func index(of segment: LogSegment) throws(EngineError) -> SegmentIndex {
    if let index = segment.index { return index }
    guard let number = segments.firstIndex(where: { $0 === segment }) else { return SegmentIndex() }
    var index = savedIndex(of: segment) ?? SegmentIndex()
    _ = try visitBatches(of: number, from: index.coveredSizeBytes) { _, header in
      index.add(
        header, baseOffset: segment.summary.baseOffset, intervalBytes: settings.indexIntervalBytes)
      return true
    }
    segment.index = index
    return index
  }

  private func savedIndex(of segment: LogSegment) -> SegmentIndex? {
    do throws(DiskError) {
      let file = try disk.open(segment.indexName, create: false)
      let bytes = try file.read(at: 0, count: file.sizeBytes)
      guard let index = SegmentIndex(bytes), index.coveredSizeBytes <= segment.summary.sizeBytes
      else { return nil }
      return index
    } catch {
      // An unreadable index is rebuilt from the segment.
      return nil
    }
  }

  /// Writes a segment's index file. The part of the segment that the index covers must be durable.
  func saveIndex(of segment: LogSegment) {
    guard let index = segment.index, !index.entries.isEmpty else { return }
    do throws(DiskError) {
      let file = try disk.open(segment.indexName, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(index.encoded, at: 0)
    } catch {
      // Ignore the error: the next process rebuilds the index from the segment.
    }
  }
}
