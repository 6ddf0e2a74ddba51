import EngineAPI

/// A write-ahead log (WAL): an append-only sequence of records, each of which is made durable
/// before the change that it describes is acknowledged.
///
///     append ─► buffer ──write──► segment file ──sync──► stable storage
///               │                 │                      │
///               endLSN            writtenLSN             durableLSN
///
/// A log sequence number (LSN) is a record's byte position in the whole log, not counting segment
/// headers. The owner starts a new segment at each checkpoint, and a segment is recycled once a
/// snapshot covers its records (see `WriteAheadLog+Recycling`). Sync markers (``mark()``) are
/// internal and are never returned to the owner.
///
/// The owner implements group commit by appending any number of records before one ``write()`` and
/// ``sync()``. After a failed write or sync, nothing beyond `durableLSN` is guaranteed, and the
/// owner must retry or roll back. See ``LogFormat`` for the file format.
///
/// Invariants:
/// 1. `segmentBase <= durableLSN <= writtenLSN <= endLSN`. Asserted whenever one of the first three
///    moves.
/// 2. A segment is durable to its end before the next one begins, at that same LSN. So only the
///    last segment can have a torn tail. Asserted in ``startSegment()``; recovery reports a gap as
///    corruption. Only ``abandonSegment(beyond:)`` leaves a gap, after records that nothing needs.
/// 3. Recovery replays a prefix of the log that includes every synced record, or it reports
///    corruption. `LogRecoveryTests` checks this.
///
/// **Source:** ARIES (Mohan et al., 1992) for the write-ahead rule and LSNs; LevelDB's log for
/// checksummed records. **Differs:** payloads are opaque, so redo and undo are left to the owner.
/// A record is never split into blocks, and its header says how much of the log was unsynced, which
/// lets recovery distinguish corruption from a torn write.
public final class WriteAheadLog {
  /// A log sequence number: a byte position in the log, not counting segment headers.
  public typealias LSN = UInt64

  /// The size of the header that precedes each record's payload.
  public static let recordHeaderSizeBytes = LogFormat.recordHeaderSize

  let disk: any Disk
  let prefix: String
  var file: any DiskFile
  /// The file name of the current segment.
  public internal(set) var fileName: String
  /// The LSN of the first record of the current segment.
  public internal(set) var segmentBase: LSN
  /// Records at or after this LSN are only in the buffer.
  public private(set) var writtenLSN: LSN
  /// Records before this LSN have been synced and survive a power failure.
  public private(set) var durableLSN: LSN
  /// The highest LSN that any write, even a failed one, has tried to reach.
  private var highestLSN: LSN
  private(set) var buffer: [UInt8] = []
  /// One huge record must not keep its memory.
  private static let keptBufferSizeBytesMax = 16 << 20
  /// The number of records that have not been synced yet.
  public private(set) var unsyncedRecordCount = 0
  public private(set) var syncCount = 0
  /// Whether the disk refused the last ``write()``.
  public private(set) var hasFailedWrite = false
  /// The newest records that were appended or replayed.
  public internal(set) var newest = RecordRing()
  /// The number of records in the current segment, including buffered ones.
  public internal(set) var segmentRecordCount = 0
  /// The descriptions of the large records that a view showed last, so that a redraw need not
  /// decode them again.
  var largeRecordTexts: [LSN: String] = [:]
  /// The index with which views browse the log. It stays empty until a view needs it.
  var index = LogIndex()
  /// When the current sync interval started.
  public var lastSyncMilliseconds: Int64 = 0
  public var policy = LogPolicy()
  /// The size of the last checkpoint; see ``checkpointExcessBytes``.
  public var checkpointSizeBytes = 0

  init(disk: any Disk, prefix: String, file: any DiskFile, fileName: String, base: LSN, end: LSN) {
    self.disk = disk
    self.prefix = prefix
    self.file = file
    self.fileName = fileName
    segmentBase = base
    writtenLSN = end
    durableLSN = end
    highestLSN = end
  }

  /// Formats an LSN as all views do, in PostgreSQL's notation: `0/13AD`.
  public static func text(ofLSN lsn: LSN) -> String {
    String(lsn >> 32, radix: 16, uppercase: true) + "/"
      + String(lsn & 0xFFFF_FFFF, radix: 16, uppercase: true)
  }

  /// The LSN that the next record will get.
  public var endLSN: LSN { writtenLSN + LSN(buffer.count) }

  /// The number of bytes that a power failure would lose.
  public var unsyncedSizeBytes: Int { Int(endLSN - durableLSN) }

  /// The total size of the records in the current segment, including buffered ones.
  public var segmentSizeBytes: Int { Int(endLSN - segmentBase) }

  public var bufferedSizeBytes: Int { buffer.count }

  /// The records that a power failure would lose.
  public var unsyncedWrites: UnsyncedWrites {
    UnsyncedWrites(recordCount: unsyncedRecordCount, sizeBytes: unsyncedSizeBytes)
  }

  /// Adds a record to the buffer.
  /// - Returns: the record's LSN.
  @discardableResult
  public func append(_ payload: [UInt8]) -> LSN { payload.withUnsafeBufferPointer { append($0) } }

  /// Adds a record to the buffer, copying the payload from a pointer, and returns its LSN.
  @discardableResult
  public func append(_ payload: UnsafeBufferPointer<UInt8>) -> LSN {
    defer { buffer.append(contentsOf: payload) }
    return beginRecord(of: payload)
  }

  /// Adds a record and writes it, as ``append(_:)`` and ``write()`` do, but does not copy a large
  /// payload into the buffer.
  public func write(appending payload: [UInt8]) throws(StorageError) {
    payload.withUnsafeBufferPointer { _ = beginRecord(of: $0) }
    if payload.count > Self.keptBufferSizeBytesMax {
      let end = endLSN + LSN(payload.count)
      highestLSN = max(highestLSN, end)
      // After a failure, the buffered write below tries again and reports the error.
      if (try? file.write(buffer, at: fileOffset(of: writtenLSN))) != nil,
        (try? file.write(payload, at: fileOffset(of: endLSN))) != nil
      {
        (writtenLSN, hasFailedWrite) = (end, false)
        return buffer.removeAll(keepingCapacity: true)
      }
    }
    buffer += payload
    try write()
  }

  /// Adds the header of a record, whose payload must follow.
  private func beginRecord(of payload: UnsafeBufferPointer<UInt8>) -> LSN {
    precondition(payload.count <= LogFormat.payloadSizeMax, "a record has at most 1 GiB")
    unsyncedRecordCount += 1
    segmentRecordCount += 1
    let lsn = appendHeader(of: payload, size: UInt32(payload.count))
    newest.append(lsn: lsn, sizeBytes: LogFormat.recordHeaderSize + payload.count)
    return lsn
  }

  private func appendHeader(of payload: UnsafeBufferPointer<UInt8>, size: UInt32) -> LSN {
    let lsn = endLSN
    // Recovery uses this size to find out which earlier records were already durable.
    let unsyncedSize = UInt32(min(lsn - durableLSN, LSN(UInt32.max)))
    let checksum = LogFormat.checksum(
      lsn: lsn, size: size, unsyncedSize: unsyncedSize, payload: UnsafeRawBufferPointer(payload))
    buffer.append(atMost: LogFormat.recordHeaderSize) { header in
      header.put(littleEndian: checksum)
      header.put(littleEndian: size)
      header.put(littleEndian: unsyncedSize)
    }
    return lsn
  }

  /// Writes the buffer to the segment file without syncing. On error the buffer is unchanged, so
  /// the call can be retried.
  public func write() throws(StorageError) {
    guard !buffer.isEmpty else { return }
    highestLSN = max(highestLSN, endLSN)
    // The flag stays set if either attempt throws.
    hasFailedWrite = true
    do throws(DiskError) { try file.write(buffer, at: fileOffset(of: writtenLSN)) } catch {
      // On a full disk, delete the spare segment to free space, and try once more.
      guard error.code == .full, removeSpare() else { throw .device(error) }
      try onDisk { () throws(DiskError) in
        try file.write(buffer, at: fileOffset(of: writtenLSN))
      }
    }
    hasFailedWrite = false
    writtenLSN += LSN(buffer.count)
    buffer.removeAll(keepingCapacity: buffer.capacity <= Self.keptBufferSizeBytesMax)
    assertLSNOrder()
  }

  /// Makes everything appended so far durable.
  public func sync() throws(StorageError) {
    try write()
    guard durableLSN < writtenLSN else { return }
    try onDisk { () throws(DiskError) in try file.sync() }
    durableLSN = writtenLSN
    unsyncedRecordCount = 0
    syncCount += 1
    assertLSNOrder()
  }

  /// Removes the end of the buffer, usually its newest record. Used after a failed ``write()``.
  /// - Parameter lsn: the LSN of the first record to remove.
  public func removeBuffered(from lsn: LSN) {
    precondition(lsn >= writtenLSN && lsn <= endLSN, "only buffered records can be removed")
    guard lsn < endLSN else { return }
    buffer.removeSubrange(Int(lsn - writtenLSN)...)
    newest.removeAll(from: lsn)
    index.removeAll(from: lsn)
    largeRecordTexts = [:]
    unsyncedRecordCount -= 1
    segmentRecordCount -= 1
  }

  /// Syncs the log, then appends a sync marker: an empty record that proves that all earlier
  /// records were durable. Recovery can then distinguish corruption of the last record from a torn
  /// write.
  public func mark() throws(StorageError) {
    try sync()
    guard endLSN > segmentBase else { return }
    _ = appendHeader(of: UnsafeBufferPointer(start: nil, count: 0), size: LogFormat.markSize)
    try write()
  }

  /// Syncs the log and records its end LSN, so that the next recovery can detect a missing tail.
  /// The log remains usable.
  public func close() throws(StorageError) {
    try sync()
    let markers = try onDisk { () throws(DiskError) in
      try disk.names().filter { LogFormat.closedLSN(ofFile: $0, prefix: prefix) != nil }
    }
    let name = LogFormat.closeMarkerName(prefix: prefix, lsn: durableLSN)
    guard durableLSN > 0, markers.last != name else { return }
    try onDisk { () throws(DiskError) in
      if let old = markers.last {
        try disk.rename(old, to: name)
      } else {
        _ = try disk.open(name, create: true)
      }
      try disk.syncNames()
    }
  }

  /// Starts a new segment without touching the current one, which a failed sync may have left
  /// unreadable. The owner must ensure that no record before ``endLSN`` is still needed.
  /// - Parameter position: a lower bound for the new segment's base LSN.
  public func abandonSegment(beyond position: LSN = 0) throws(StorageError) {
    let base = nextBase(beyond: position)
    (file, fileName) = try Self.createSegment(on: disk, prefix: prefix, base: base)
    buffer.removeAll(keepingCapacity: true)
    segmentBase = base
    writtenLSN = base
    durableLSN = base
    index = LogIndex(start: base)
    unsyncedRecordCount = 0
    segmentRecordCount = 0
    assertLSNOrder()
  }

  /// The base LSN that ``abandonSegment(beyond:)`` would choose: past any data that the current
  /// file may contain.
  public func nextBase(beyond position: LSN = 0) -> LSN {
    max(endLSN, highestLSN, position) + 1
  }

  /// Discards all unsynced records, and truncates the file to match.
  ///
  /// Otherwise the remains of a failed write could be read as records after a later, shorter write.
  public func rollBackToDurable() throws(StorageError) {
    buffer.removeAll(keepingCapacity: true)
    writtenLSN = durableLSN
    largeRecordTexts = [:]
    segmentRecordCount -= unsyncedRecordCount
    unsyncedRecordCount = 0
    newest.removeAll(from: durableLSN)
    index.removeAll(from: durableLSN)
    assertLSNOrder()
    try onDisk { () throws(DiskError) in
      try file.truncate(toSizeBytes: fileOffset(of: durableLSN))
      try file.sync()
    }
  }

  /// Discards the records that an error has put in doubt. After a failed write, those are only the
  /// buffered ones: earlier records may have been acknowledged without a sync, and are kept.
  public func rollBackAfterError() throws(StorageError) {
    if hasFailedWrite {
      try clearFailedWrite()
      durableLSN = writtenLSN
    }
    try rollBackToDurable()
  }

  /// Ends the current segment and begins the next at ``endLSN``.
  public func startSegment() throws(StorageError) {
    try sync()
    let base = endLSN
    guard base != segmentBase else { return }
    assert(durableLSN == base, "a segment is durable before the next one begins")
    (file, fileName) = try Self.createSegment(on: disk, prefix: prefix, base: base)
    segmentBase = base
    segmentRecordCount = 0
    assertLSNOrder()
  }

  /// Reads the payload of a record in the current segment, for views; nil if the record is missing
  /// or unreadable.
  /// - Parameter size: the record size, including its header.
  public func payload(at lsn: LSN, sizeBytes size: Int) -> [UInt8]? {
    try? readPayload(at: lsn, sizeBytes: size)
  }

  func readPayload(at lsn: LSN, sizeBytes size: Int) throws(StorageError) -> [UInt8]? {
    guard lsn >= segmentBase, lsn + LSN(size) <= endLSN else { return nil }
    if lsn >= writtenLSN {
      let start = Int(lsn - writtenLSN)
      return Array(buffer[start + LogFormat.recordHeaderSize..<start + size])
    }
    let bytes = try onDisk { () throws(DiskError) in
      try file.read(at: fileOffset(of: lsn), count: size)
    }
    return bytes.count == size ? Array(bytes[LogFormat.recordHeaderSize...]) : nil
  }

  /// Asserts invariant 1. `writtenLSN <= endLSN` follows from the definition of ``endLSN``.
  private func assertLSNOrder() {
    assert(segmentBase <= durableLSN, "only the current segment has unsynced records")
    assert(durableLSN <= writtenLSN, "a record is written before it is durable")
  }

  /// The position of an LSN in the current segment's file.
  func fileOffset(of lsn: LSN) -> Int { LogFormat.segmentHeaderSize + Int(lsn - segmentBase) }

  /// The base LSNs of all segments on a disk, ascending.
  static func segmentBases(on disk: any Disk, prefix: String) throws(StorageError) -> [LSN] {
    try onDisk { () throws(DiskError) in
      try disk.names().compactMap { LogFormat.base(ofFile: $0, prefix: prefix) }.sorted()
    }
  }
}
