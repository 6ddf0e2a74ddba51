import EngineAPI

/// An append-only log of records, each durable before what it describes is acknowledged.
///
///     append ─► buffer ──write──► segment file ──sync──► stable storage
///               │                 │                      │
///               endLSN            writtenLSN             durableLSN
///
/// An LSN is the position of a record in the whole log, counted in bytes of records. Segments are
/// cut where the owner says (at a checkpoint), and used again once a snapshot holds what they
/// describe (`WriteAheadLog+Recycling`). Marks (``mark()``) are the log's own and not shown to the
/// owner.
///
/// Invariants:
/// 1. `durableLSN <= writtenLSN <= endLSN`.
/// 2. The segments are contiguous: each begins at the LSN where the one before it ends.
/// 3. After a failed write or sync nothing beyond `durableLSN` is promised; the owner rolls back,
///    or retries.
///
/// Group commit is the owner's: any number of records may be appended before one ``write()`` and
/// ``sync()``. Format: ``LogFormat``.
public final class WriteAheadLog {
  /// A position in the log, in bytes of records since it began.
  public typealias LSN = UInt64

  /// What a record takes besides its payload.
  public static let recordHeaderSizeBytes = LogFormat.recordHeaderSize

  let disk: any Disk
  let prefix: String
  var file: any DiskFile
  /// The current segment.
  public internal(set) var fileName: String
  /// The LSN of the first record of the current segment.
  public internal(set) var segmentBase: LSN
  /// Records from here on are in the buffer only.
  public private(set) var writtenLSN: LSN
  /// Records before this survive a power cut.
  public private(set) var durableLSN: LSN
  /// No write ever reached beyond this.
  private var highestLSN: LSN
  private var buffer: [UInt8] = []
  /// How many records are not durable yet.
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

  /// Where the next record will stand.
  public var endLSN: LSN { writtenLSN + LSN(buffer.count) }

  /// Bytes that a power cut would lose now.
  public var unsyncedSizeBytes: Int { Int(endLSN - durableLSN) }

  /// Bytes of records in the current segment, the buffered ones too.
  public var segmentSizeBytes: Int { Int(endLSN - segmentBase) }

  public var bufferedSizeBytes: Int { buffer.count }

  /// What a power cut would lose now.
  public var exposure: Exposure {
    Exposure(recordCount: unsyncedRecordCount, sizeBytes: unsyncedSizeBytes)
  }

  /// Adds a record to the buffer.
  /// - Returns: its LSN.
  @discardableResult
  public func append(_ payload: [UInt8]) -> LSN { payload.withUnsafeBufferPointer { append($0) } }

  /// The same for bytes that lie anywhere.
  @discardableResult
  public func append(_ payload: UnsafeBufferPointer<UInt8>) -> LSN {
    precondition(payload.count <= LogFormat.payloadSizeMax, "a record has at most 1 GiB")
    unsyncedRecordCount += 1
    segmentRecordCount += 1
    let lsn = append(payload, size: UInt32(payload.count))
    newest.append(lsn: lsn, sizeBytes: LogFormat.recordHeaderSize + payload.count)
    return lsn
  }

  private func append(_ payload: UnsafeBufferPointer<UInt8>, size: UInt32) -> LSN {
    let lsn = endLSN
    let undurable = UInt32(min(lsn - durableLSN, LSN(UInt32.max)))
    let checksum = LogFormat.checksum(
      lsn: lsn, size: size, undurable: undurable, payload: UnsafeRawBufferPointer(payload))
    buffer.append(atMost: LogFormat.recordHeaderSize) { header in
      header.put(littleEndian: checksum)
      header.put(littleEndian: size)
      header.put(littleEndian: undurable)
    }
    buffer.append(contentsOf: payload)
    return lsn
  }

  /// Hands the buffer to the disk. After an error the buffer is as before and the call can be
  /// repeated.
  public func write() throws(StorageError) {
    guard !buffer.isEmpty else { return }
    highestLSN = max(highestLSN, endLSN)
    hasFailedWrite = true
    do throws(DiskError) { try file.write(buffer, at: fileOffset(of: writtenLSN)) } catch {
      guard error.code == .full, removeSpare() else { throw .device(error) }
      try onDisk { () throws(DiskError) in
        try file.write(buffer, at: fileOffset(of: writtenLSN))
      }
    }
    hasFailedWrite = false
    writtenLSN += LSN(buffer.count)
    buffer.removeAll(keepingCapacity: true)
  }

  /// Makes everything appended so far durable.
  public func sync() throws(StorageError) {
    try write()
    guard durableLSN < writtenLSN else { return }
    try onDisk { () throws(DiskError) in try file.sync() }
    durableLSN = writtenLSN
    unsyncedRecordCount = 0
    syncCount += 1
  }

  /// Takes back the newest record, which must still be in the buffer: what a failed ``write()``
  /// leaves to do.
  /// - Parameter lsn: of that record.
  public func removeBuffered(from lsn: LSN) {
    precondition(lsn >= writtenLSN && lsn <= endLSN, "the record is not in the buffer")
    guard lsn < endLSN else { return }
    buffer.removeSubrange(Int(lsn - writtenLSN)...)
    newest.removeAll(from: lsn)
    largeRecordTexts = [:]
    unsyncedRecordCount -= 1
    segmentRecordCount -= 1
  }

  /// Syncs, and puts a record without payload behind all others. It tells whoever opens the log
  /// that they were durable, so that damage to the last of them is told from a write that a power
  /// cut tore.
  public func mark() throws(StorageError) {
    try sync()
    guard endLSN > segmentBase else { return }
    _ = append(UnsafeBufferPointer(start: nil, count: 0), size: LogFormat.markSize)
    try write()
  }

  /// Makes everything durable and notes how far the log reaches: if a later opening finds less, the
  /// end of the log is missing. The log may be used on.
  public func close() throws(StorageError) {
    try sync()
    let reached = try onDisk { () throws(DiskError) in
      try disk.names().filter { LogFormat.reach(ofFile: $0, prefix: prefix) != nil }
    }
    let name = LogFormat.reachName(prefix: prefix, lsn: durableLSN)
    guard durableLSN > 0, reached.last != name else { return }
    try onDisk { () throws(DiskError) in
      if let old = reached.last {
        try disk.rename(old, to: name)
      } else {
        _ = try disk.open(name, create: true)
      }
      try disk.syncNames()
    }
  }

  /// Leaves the current segment as it is, which a failed sync may have made unreadable, and begins
  /// another. The owner must have made sure that nothing before ``endLSN`` is needed any more.
  /// - Parameter position: the other begins there or later.
  public func abandonSegment(beyond position: LSN = 0) throws(StorageError) {
    let base = nextBase(beyond: position)
    (file, fileName) = try Self.createSegment(on: disk, prefix: prefix, base: base)
    buffer.removeAll(keepingCapacity: true)
    segmentBase = base
    writtenLSN = base
    durableLSN = base
    unsyncedRecordCount = 0
    segmentRecordCount = 0
  }

  /// Where the segment begins that ``abandonSegment(beyond:)`` would make: behind all that the file
  /// may hold.
  public func nextBase(beyond position: LSN = 0) -> LSN {
    max(endLSN, highestLSN, position) + 1
  }

  /// Takes back every record that is not durable, from the file too.
  ///
  /// What a failed write left behind could otherwise be read as records after a later, shorter one.
  public func rollBackToDurable() throws(StorageError) {
    buffer.removeAll(keepingCapacity: true)
    writtenLSN = durableLSN
    largeRecordTexts = [:]
    segmentRecordCount -= unsyncedRecordCount
    unsyncedRecordCount = 0
    newest.removeAll(from: durableLSN)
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
    (file, fileName) = try Self.createSegment(on: disk, prefix: prefix, base: base)
    segmentBase = base
    segmentRecordCount = 0
  }

  /// The payload of a record of the current segment, for views; nil if it is not there (any more),
  /// or can't be read.
  /// - Parameter size: of the record with its header.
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

  func fileOffset(of lsn: LSN) -> Int { LogFormat.segmentHeaderSize + Int(lsn - segmentBase) }

  /// The base LSNs of all segments on a disk, ascending.
  static func segmentBases(on disk: any Disk, prefix: String) throws(StorageError) -> [LSN] {
    try onDisk { () throws(DiskError) in
      try disk.names().compactMap { LogFormat.base(ofFile: $0, prefix: prefix) }.sorted()
    }
  }
}
