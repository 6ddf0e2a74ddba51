import EngineAPI

/// Reads the records of one segment in order, and detects a torn or corrupt tail.
struct LogReader {
  /// The state of a segment after its last readable record.
  enum End: Equatable {
    /// The last record is followed by the end of the file, or only by zeros.
    case clean
    /// A torn tail: a record is truncated or unreadable, and no later record shows that it was
    /// synced.
    case torn(offset: Int, reason: String)
    /// Corruption: a record is unreadable although a later record shows that it was synced.
    case damaged(offset: Int, reason: String)
  }

  /// Segments are read in chunks of this size, so replaying a large log needs constant memory.
  static let windowSizeBytes = 1 << 20
  /// How far past an unreadable record the byte-by-byte search for a valid record extends.
  static let searchSizeBytesMax = 16 << 20

  let file: any DiskFile
  let base: UInt64
  let sizeBytes: Int
  private var window: [UInt8] = []
  private var windowStart = 0
  private(set) var offset = LogFormat.segmentHeaderSize

  init(file: any DiskFile, base: UInt64) throws(StorageError) {
    self.file = file
    self.base = base
    sizeBytes = try onDisk { () throws(DiskError) in try file.sizeBytes }
  }

  /// Creates a reader for a range of LSNs within a segment.
  /// - Parameter range: must start and end on record boundaries.
  init(file: any DiskFile, base: UInt64, range: Range<UInt64>) throws(StorageError) {
    self.file = file
    self.base = base
    let end = LogFormat.segmentHeaderSize + Int(range.upperBound - base)
    sizeBytes = min(end, try onDisk { () throws(DiskError) in try file.sizeBytes })
    offset = LogFormat.segmentHeaderSize + Int(range.lowerBound - base)
  }

  var lsn: UInt64 { lsn(at: offset) }

  private func lsn(at position: Int) -> UInt64 {
    base + UInt64(position - LogFormat.segmentHeaderSize)
  }

  /// Returns the next record, skipping sync markers; nil at the end or at an unreadable record.
  mutating func next() throws(StorageError) -> (lsn: UInt64, payload: [UInt8])? {
    while case .record(let header) = try record(at: offset) {
      let found = lsn
      let body = offset + LogFormat.recordHeaderSize - windowStart
      offset += LogFormat.recordHeaderSize + header.size
      if !header.isMark { return (found, Array(window[body..<body + header.size])) }
    }
    return nil
  }

  /// Classifies the tail of the segment after ``next()`` has returned nil.
  /// - Complexity: may read the rest of the file.
  mutating func end() throws(StorageError) -> End {
    guard offset < sizeBytes else { return .clean }
    guard case .unreadable(let reason) = try record(at: offset) else { return .clean }
    if try isZeroFilled(from: offset) { return .clean }
    var wasSynced = try isSyncProvenByNextRecords()
    if !wasSynced { wasSynced = try isSyncProvenByScan() }
    return wasSynced
      ? .damaged(offset: offset, reason: reason) : .torn(offset: offset, reason: reason)
  }

  /// Whether the file contains only zeros from `start` to its end.
  private mutating func isZeroFilled(from start: Int) throws(StorageError) -> Bool {
    var position = start
    while position < sizeBytes {
      let count = min(Self.windowSizeBytes, sizeBytes - position)
      try fill(from: position, count: count)
      let first = position - windowStart
      guard window[first..<first + count].allSatisfy({ $0 == 0 }) else { return false }
      position += count
    }
    return true
  }

  /// Whether a later record shows that the unreadable record was synced. Later records are located
  /// by trusting the unreadable record's size field.
  private mutating func isSyncProvenByNextRecords() throws(StorageError) -> Bool {
    guard offset + LogFormat.recordHeaderSize <= sizeBytes else { return false }
    try fill(from: offset, count: LogFormat.recordHeaderSize)
    let header = RecordHeader(window, at: offset - windowStart)
    guard header.size <= LogFormat.payloadSizeMax else { return false }
    var position = offset + LogFormat.recordHeaderSize + header.size
    while case .record(let header) = try record(at: position) {
      if position - header.unsyncedSize > offset { return true }
      position += LogFormat.recordHeaderSize + header.size
    }
    return false
  }

  /// Like ``isSyncProvenByNextRecords()``, but tries every byte offset because the size field may
  /// be corrupt.
  private func isSyncProvenByScan() throws(StorageError) -> Bool {
    let count = min(sizeBytes - offset, Self.searchSizeBytesMax)
    let bytes = try onDisk { () throws(DiskError) in try file.read(at: offset, count: count) }
    return bytes.withUnsafeBytes { bytes in
      let index = ChecksumIndex(bytes)
      var position = 1
      while position + LogFormat.recordHeaderSize <= bytes.count {
        let header = RecordHeader(bytes, at: position)
        let end = position + LogFormat.recordHeaderSize + header.size
        if header.unsyncedSize < position, end <= bytes.count {
          let lsn = LogFormat.checksum(lsn: lsn(at: offset + position))
          if index.checksum(position + 4, end, after: lsn) == header.checksum { return true }
        }
        position += 1
      }
      return false
    }
  }

  private enum ReadResult {
    case record(RecordHeader)
    case unreadable(reason: String)
  }

  /// Reads a record into the window.
  private mutating func record(at position: Int) throws(StorageError) -> ReadResult {
    guard position + LogFormat.recordHeaderSize <= sizeBytes else {
      return .unreadable(reason: "a record's header is truncated")
    }
    try fill(from: position, count: LogFormat.recordHeaderSize)
    let header = RecordHeader(window, at: position - windowStart)
    let size = LogFormat.recordHeaderSize + header.size
    guard header.size <= LogFormat.payloadSizeMax, position + size <= sizeBytes else {
      return .unreadable(reason: "a record extends past the end of the file")
    }
    try fill(from: position, count: size)
    let start = position - windowStart
    let found = window.withUnsafeBytes { bytes in
      LogFormat.checksum(
        lsn: lsn(at: position),
        body: UnsafeRawBufferPointer(rebasing: bytes[start + 4..<start + size]))
    }
    guard found == header.checksum else {
      return .unreadable(reason: "a record's checksum is wrong")
    }
    return .record(header)
  }

  /// Ensures that the window holds the `count` bytes that start at `position`.
  private mutating func fill(from position: Int, count: Int) throws(StorageError) {
    if position >= windowStart, position + count <= windowStart + window.count { return }
    let wanted = min(max(count, Self.windowSizeBytes), sizeBytes - position)
    window = try onDisk { () throws(DiskError) in try file.read(at: position, count: wanted) }
    windowStart = position
    guard window.count >= count else {
      throw .damaged(
        file: "log", offset: position, reason: "the file is shorter than its reported size")
    }
  }
}

/// The 12-byte header that precedes a record's payload, decoded but not validated.
struct RecordHeader {
  let checksum: UInt32
  /// The payload size in bytes; 0 for a sync marker.
  let size: Int
  let unsyncedSize: Int
  let isMark: Bool

  init(_ bytes: UnsafeRawBufferPointer, at start: Int) {
    func number(_ offset: Int) -> UInt32 {
      UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: start + offset, as: UInt32.self))
    }
    checksum = number(0)
    isMark = number(4) == LogFormat.markSize
    size = isMark ? 0 : Int(number(4))
    unsyncedSize = Int(number(8))
  }

  init(_ bytes: [UInt8], at start: Int) {
    self = bytes.withUnsafeBytes { RecordHeader($0, at: start) }
  }
}
