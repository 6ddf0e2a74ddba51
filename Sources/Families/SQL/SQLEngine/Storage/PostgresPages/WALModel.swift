/// The WAL that a statement or a server has written, as `EXPLAIN (WAL)` reports it.
struct WALUsage: Equatable, Sendable {
  var recordCount = 0
  /// The number of full-page images.
  var imageCount = 0
  var sizeBytes = 0

  static func + (a: Self, b: Self) -> Self { a.combined(b, +) }
  static func - (a: Self, b: Self) -> Self { a.combined(b, -) }

  private func combined(_ other: Self, _ operation: (Int, Int) -> Int) -> Self {
    Self(
      recordCount: operation(recordCount, other.recordCount),
      imageCount: operation(imageCount, other.imageCount),
      sizeBytes: operation(sizeBytes, other.sizeBytes))
  }
}

/// Counts the WAL records that PostgreSQL would write for the changes in the page model.
///
/// Each change of a heap or index page is one record. A page's first change after a checkpoint also
/// logs an image of the page, without its free space. Loupe's own log is ``TransactionLog``.
///
/// **Source:** PostgreSQL 15, `xlogrecord.h`, `heapam_xlog.h` and `nbtxlog.h`. **Differs:** an
/// update always logs the whole tuple, and COPY logs each row like an INSERT.
final class WALModel {
  /// The size of each kind of record without its tuples. Most begin with a header of 24 bytes, a
  /// page reference of 20 and a length of 2. A heap tuple is logged without 18 bytes of its header.
  enum RecordSize {
    static let insert = 46 + 3 - 18
    static let update = 46 + 14 - 18
    /// Also the lock that an update takes before it moves a row to another page.
    static let delete = 46 + 8
    static let prune = 46 + 8
    static let visible = 46 + furtherPage + 5
    static let indexInsert = 46 + 2
    static let split = 46 + furtherPage + 10
    static let hashInsert = 46 + furtherPage + 2 + 16
    static let invertedInsert = 46 + furtherPage + 88
    static let transactionEnd = 26 + 8
    static let furtherPage = 8
    /// The headers of a full-page image and of its page.
    static let image = 5 + 24
  }

  private(set) var usage = WALUsage()
  /// The length of the modeled WAL, in which records are aligned to eight bytes.
  private(set) var endOffset = 0
  /// Numbers the intervals between checkpoints.
  private var epoch: UInt32 = 1

  @inline(__always)
  func add(_ sizeBytes: Int, count: Int = 1) {
    usage.recordCount &+= count
    usage.sizeBytes &+= count &* sizeBytes
    endOffset &+= count &* sizeBytes.aligned(to: 8)
  }

  /// Call before a page changes.
  /// - Parameter usedBytes: the size of its tuples and line pointers. An empty page needs no image.
  @inline(__always)
  func touch(_ block: Int, of file: BufferFile, usedBytes: @autoclosure () -> Int) {
    if block < file.imageEpochs.count, file.imageEpochs[block] == epoch { return }
    addImage(block, of: file, usedBytes: usedBytes())
  }

  private func addImage(_ block: Int, of file: BufferFile, usedBytes: Int) {
    while file.imageEpochs.count <= block { file.imageEpochs.append(0) }
    file.imageEpochs[block] = epoch
    guard usedBytes > 0 else { return }
    usage.imageCount += 1
    usage.sizeBytes += RecordSize.image + usedBytes
    endOffset += (RecordSize.image + usedBytes).aligned(to: 8)
  }

  func noteCheckpoint() { epoch &+= 1 }
}

extension HeapLayout {
  /// Nil for an unlogged or temporary table, during recovery and on a standby.
  @inline(__always)
  var wal: WALModel? { isUnlogged ? nil : walModel }

  /// Counts a full-page image if one is due. Call before the page changes.
  func touch(_ number: Int) {
    wal?.touch(
      number, of: file,
      usedBytes: Int(blocks[number].usedSizeBytes)
        + blocks[number].lineCount * HeapBlock.linePointerSizeBytes)
  }

  /// Counts the chunks that the TOAST table has gained, and their index entries.
  func logChunks(since before: ToastTable.Chunks) {
    let new = toast.used - before
    guard new.count > 0, let wal else { return }
    wal.add(WALModel.RecordSize.insert + new.sizeBytes / new.count, count: new.count)
    wal.add(WALModel.RecordSize.indexInsert + 16, count: new.count)
  }

  /// Counts the records of pruning and VACUUM, one for each page that changes.
  func logCleanup(_ record: LayoutRecord) {
    guard let wal else { return }
    switch record {
    case .prune(let range, let dead, _) where range.count == 1 && !dead.isEmpty:
      touch(range.lowerBound)
      wal.add(WALModel.RecordSize.prune + 2 * dead.count)
    case .prune(_, let dead, _):
      var counts: [Int: Int] = [:]
      for version in dead.ranges.joined() {
        if let number = locations[version]?.block { counts[number, default: 0] += 1 }
      }
      for (number, count) in counts where number < blocks.count {
        touch(number)
        wal.add(WALModel.RecordSize.prune + 2 * count)
      }
    case .vacuum(_, _, let visible): wal.add(WALModel.RecordSize.visible, count: visible.count)
    default: break
    }
  }
}

extension IndexPages {
  /// Call before the entries are added to the leaf.
  /// - Parameter sizeBytes: the size of each, with its line pointer.
  func logInsert(intoLeaf position: Int, sizeBytes: Int, count: Int = 1) {
    guard let wal = heap.layout.wal else { return }
    wal.touch(structure.leaves[position].block, of: file, usedBytes: fills[position].sizeBytes)
    let tuple = sizeBytes - HeapBlock.linePointerSizeBytes
    wal.add(WALModel.RecordSize.indexInsert + tuple, count: count)
  }

  /// A split logs the tuples that move to the new leaf.
  func logSplit(toLeaf position: Int) {
    guard let wal = heap.layout.wal else { return }
    wal.touch(structure.leaves[position].block, of: file, usedBytes: 0)
    wal.add(WALModel.RecordSize.split + fills[position].sizeBytes)
  }

  /// A build logs an image of each page.
  func logBuild() {
    guard let wal = heap.layout.wal else { return }
    for (leaf, fill) in zip(structure.leaves, fills) {
      wal.touch(leaf.block, of: file, usedBytes: fill.sizeBytes)
    }
    wal.add(WALModel.RecordSize.indexInsert, count: fills.count)
  }
}
