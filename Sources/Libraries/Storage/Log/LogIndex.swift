import EngineAPI

/// A sparse index of a log's records, with which views read the log in both directions. A record's
/// header locates only the next record, so reading backward needs a known boundary to start from.
///
///     segment   ├─────────────────────────────┤├───────────────────────┄┄ buffer ┄┄┤
///     blocks    [ 64 records ][ 64 records ][3][ 64 records ][ 17 ]   not indexed yet
///
/// Only ``LogBrowser`` extends the index, so appending to the log does not pay for it.
///
/// Invariants:
/// 1. Blocks are in ascending order. Each lies within one segment, between two record boundaries.
/// 2. No block covers a record that has been rolled back, because its LSN will be used again.
struct LogIndex {
  typealias LSN = WriteAheadLog.LSN

  /// A run of consecutive records.
  struct Block {
    var segmentBase: LSN
    var range: Range<LSN>
    /// The number of records, not counting sync markers.
    var recordCount = 0
  }

  static let blockRecordCountMax = 64
  /// A block ends with the record that brings it to this size.
  static let blockSizeBytes = 32 << 10

  /// Earlier segments have been abandoned, and are not listed.
  let start: LSN
  private(set) var blocks: [Block] = []
  /// The descriptions of large records, so that a redraw need not decode them again.
  var largeRecordCells: [LSN: [String]] = [:]
  /// Whether the bytes of the record that was opened last are withheld.
  var lastOpened: (lsn: LSN, isWithheld: Bool)?

  init(start: LSN = 0) { self.start = start }

  var recordCount: Int { blocks.reduce(0) { $0 + $1.recordCount } }

  /// Adds the record or sync marker that follows the last indexed one.
  mutating func append(_ frame: LogFrame) {
    let count = frame.header.isMark ? 0 : 1
    guard let last = blocks.last, last.segmentBase == frame.segmentBase,
      last.recordCount < Self.blockRecordCountMax, last.range.count < Self.blockSizeBytes
    else {
      blocks.append(
        Block(segmentBase: frame.segmentBase, range: frame.lsn..<frame.endLSN, recordCount: count))
      return
    }
    blocks[blocks.count - 1].range = last.range.lowerBound..<frame.endLSN
    blocks[blocks.count - 1].recordCount += count
  }

  /// Forgets the records at or after `lsn`, and the rest of their first block.
  mutating func removeAll(from lsn: LSN) {
    while let last = blocks.last, last.range.upperBound > lsn { blocks.removeLast() }
    largeRecordCells = largeRecordCells.filter { $0.key < lsn }
    lastOpened = nil
  }

  /// Forgets the segments that a checkpoint has removed.
  mutating func removeSegments(before base: LSN) {
    blocks.removeFirst(blocks.firstIndex { $0.segmentBase >= base } ?? blocks.count)
  }

  /// The index of the first block that ends after `lsn`; the number of blocks if there is none.
  func firstBlock(endingAfter lsn: LSN) -> Int {
    blocks.partitionPoint { $0.range.upperBound <= lsn }
  }
}

/// The position and header of a record.
struct LogFrame {
  var segmentBase: WriteAheadLog.LSN
  var lsn: WriteAheadLog.LSN
  var header: RecordHeader

  /// The record size, including its header.
  var sizeBytes: Int { LogFormat.recordHeaderSize + header.size }
  var endLSN: WriteAheadLog.LSN { lsn + WriteAheadLog.LSN(sizeBytes) }
}
