import EngineAPI

/// Reads the records that a log retains, in its segment files and in its buffer, without writing
/// to the disk. A browser is valid until the log's next change.
final class LogBrowser {
  typealias LSN = WriteAheadLog.LSN

  /// One read of this size finds all headers of an index block.
  private static let chunkSizeBytes = LogIndex.blockSizeBytes + LogFormat.recordHeaderSize

  let log: WriteAheadLog
  /// The earlier segment that was read last.
  private var earlier: (base: LSN, file: any DiskFile)?

  /// Brings the log's index up to date.
  /// - Complexity: linear in the records that were appended since the previous browser was made.
  init(_ log: WriteAheadLog) throws(StorageError) {
    self.log = log
    let bases = try WriteAheadLog.segmentBases(on: log.disk, prefix: log.prefix).filter {
      $0 >= log.index.start && $0 < log.segmentBase
    }
    log.index.removeSegments(before: bases.first ?? log.segmentBase)
    for base in bases + [log.segmentBase] {
      let last = log.index.blocks.last
      let indexedEnd = last?.range.upperBound ?? 0
      // A failed segment switch can leave an empty segment that begins inside the previous one.
      guard base == last?.segmentBase || base >= indexedEnd else { continue }
      let start = max(base, indexedEnd)
      try visitFrames(in: start..<max(start, try end(ofSegment: base)), of: base) {
        log.index.append($0)
      }
    }
  }

  /// Visits records until `visit` returns false.
  /// - Parameter start: the first LSN to consider, which need not be a record boundary.
  func scan(from start: LSN, isBackward: Bool, _ visit: (LogFrame) throws(StorageError) -> Bool)
    throws(StorageError)
  {
    let blocks = log.index.blocks
    var number = log.index.firstBlock(endingAfter: start)
    if isBackward { number = min(number, blocks.count - 1) }
    while blocks.indices.contains(number) {
      var frames: [LogFrame] = []
      try visitFrames(in: blocks[number].range, of: blocks[number].segmentBase) {
        if !$0.header.isMark, isBackward ? $0.lsn <= start : $0.lsn >= start { frames.append($0) }
      }
      if isBackward { frames.reverse() }
      for frame in frames {
        guard try visit(frame) else { return }
      }
      number += isBackward ? -1 : 1
    }
  }

  /// The record that begins at an LSN; nil if there is none.
  func frame(at lsn: LSN) throws(StorageError) -> LogFrame? {
    var found: LogFrame?
    try scan(from: lsn, isBackward: false) {
      found = $0
      return false
    }
    return found?.lsn == lsn ? found : nil
  }

  /// Reads part of a record. Offset 0 is the start of its header.
  func bytes(_ range: Range<Int>, of frame: LogFrame) throws(StorageError) -> [UInt8] {
    try read(at: frame.lsn + LSN(range.lowerBound), count: range.count, in: frame.segmentBase)
  }

  /// Returns nil if the payload does not match the record's checksum.
  func payload(of frame: LogFrame) throws(StorageError) -> [UInt8]? {
    let payload = try bytes(LogFormat.recordHeaderSize..<frame.sizeBytes, of: frame)
    let checksum = payload.withUnsafeBytes {
      LogFormat.checksum(
        lsn: frame.lsn, size: UInt32(frame.header.size),
        unsyncedSize: UInt32(frame.header.unsyncedSize), payload: $0)
    }
    return checksum == frame.header.checksum ? payload : nil
  }

  /// Follows the headers from a record boundary to the end of a range or of the segment's records.
  private func visitFrames(in range: Range<LSN>, of base: LSN, _ visit: (LogFrame) -> Void)
    throws(StorageError)
  {
    var lsn = range.lowerBound
    while lsn < range.upperBound {
      let count = min(Self.chunkSizeBytes, Int(range.upperBound - lsn))
      let (chunk, chunkStart) = (try read(at: lsn, count: count, in: base), lsn)
      guard chunk.count >= LogFormat.recordHeaderSize else { return }
      while Int(lsn - chunkStart) + LogFormat.recordHeaderSize <= chunk.count {
        let header = RecordHeader(chunk, at: Int(lsn - chunkStart))
        let frame = LogFrame(segmentBase: base, lsn: lsn, header: header)
        // The records of a recycled segment are followed by zeros.
        let isPadding = header.checksum == 0 && header.size == 0 && !header.isMark
        guard !isPadding, frame.endLSN <= range.upperBound else { return }
        visit(frame)
        lsn = frame.endLSN
      }
    }
  }

  /// Reads up to `count` bytes. A read ends where the buffer begins, which is a record boundary.
  private func read(at lsn: LSN, count: Int, in base: LSN) throws(StorageError) -> [UInt8] {
    guard lsn < log.writtenLSN else {
      return Array(log.buffer.dropFirst(Int(lsn - log.writtenLSN)).prefix(count))
    }
    let file = try file(ofSegment: base)
    let offset = LogFormat.segmentHeaderSize + Int(lsn - base)
    return try onDisk { () throws(DiskError) in
      try file.read(at: offset, count: min(count, Int(log.writtenLSN - lsn)))
    }
  }

  /// An upper bound for the end of a segment's records.
  private func end(ofSegment base: LSN) throws(StorageError) -> LSN {
    if base == log.segmentBase { return log.endLSN }
    let file = try file(ofSegment: base)
    let size = try onDisk { () throws(DiskError) in try file.sizeBytes }
    return min(log.segmentBase, base + LSN(max(0, size - LogFormat.segmentHeaderSize)))
  }

  private func file(ofSegment base: LSN) throws(StorageError) -> any DiskFile {
    if base == log.segmentBase { return log.file }
    if let earlier, earlier.base == base { return earlier.file }
    let name = LogFormat.fileName(prefix: log.prefix, base: base)
    let file = try onDisk { () throws(DiskError) in try log.disk.open(name, create: false) }
    earlier = (base, file)
    return file
  }
}
