/// The 8 kB pages that PostgreSQL would keep a table's row versions in.
///
/// The values stay in the ``Heap``'s columns. The layout only follows PostgreSQL's rules for where
/// each tuple goes and when its space is freed. `ctid`, the size functions, the statistics views,
/// `pageinspect` and `EXPLAIN (BUFFERS)` all read it.
///
///     Heap        versions   0   1   2   3   4        an index is never reused
///                            │   │   │   │   │
///     HeapLayout  page 0     1   2   3   4   2        VACUUM has freed line pointer 2
///
/// Inserts and updates are not logged again: recovery repeats the same rules on the same versions.
/// Everything that depends on timing, such as pruning, is a ``LayoutRecord`` in the WAL.
///
/// The heap may remove a dead version before the layout frees its tuple. Such a tuple counts as
/// dead, and keeps its size.
///
/// Invariants:
/// 1. Every version that a snapshot may see has its own normal line pointer, and never moves.
/// 2. An all-visible page has no ended tuple and no dead line pointer.
/// 3. The result of ``catchUp()`` does not depend on when it runs between two layout records.
///
/// **Source:** PostgreSQL 15, `hio.c`, `heap_update` and `README.HOT`. **Differs:** all sessions
/// share one insertion target, and a scan returns rows in the heap's order, not in page order.
final class HeapLayout {
  /// The figures that VACUUM and ANALYZE store, which stay unchanged between their runs.
  struct Statistics: Equatable, Sendable {
    var pageCount = 0
    /// -1 until the table is first vacuumed or analyzed.
    var rowCount = -1
    var allVisibleCount = 0
    /// What `n_dead_tup` reports beyond the dead tuples and line pointers in the pages.
    var deadCountOffset = 0
    var rowCountAtVacuum = 0
    var versionCountAtAnalyze = 0
  }

  /// From this page on, consecutive inserts are stored as runs, and the space that they leave at
  /// the end of a page is not offered to smaller rows until VACUUM.
  static let firstRunBlock = 128
  /// A page with this much free space takes any tuple, whatever the fill factor.
  private static let nearlyEmptySizeBytes = 8016

  /// The owner. A checked reference would cost two atomic operations for each tuple.
  unowned(unsafe) let heap: Heap
  /// Nil until the table is first written, and during recovery until it is known.
  var shape: HeapShape?
  /// Whether the WAL has ``shape``. Until then it is the shape that the catalog gives.
  var isShapeLogged = false
  /// The catalog version that ``shape`` was last checked against.
  var catalogVersion = -1
  var blocks: [HeapBlock] = []
  var locations = TupleLocations()
  var freeSpace = FreeSpaceMap()
  var toast = ToastTable()
  var statistics = Statistics()
  /// The page that the last insert went to.
  var targetBlock: Int?
  /// Set when a row was too big for a page, until its writer has reported that.
  var excessBytes = 0
  /// The number of pages with a prune hint.
  var hintedCount = 0
  /// `relfilenode`. It differs from the heap's ID after a change that PostgreSQL makes in place.
  var fileNode: ObjectID
  var hasVisibilityMap = false
  /// Whether the table is UNLOGGED, so that the ``WALModel`` ignores it.
  var isUnlogged = false
  var walModel: WALModel?
  let file = BufferFile()
  /// For each new version of an update that recovery has replayed, the old one.
  var pendingUpdates: [Int: Int] = [:]

  init(_ heap: Heap) {
    self.heap = heap
    fileNode = heap.id
  }

  /// A copy with no pages in a buffer cache.
  init(copying other: HeapLayout, for heap: Heap) {
    self.heap = heap
    shape = other.shape
    isShapeLogged = other.isShapeLogged
    catalogVersion = other.catalogVersion
    blocks = other.blocks
    locations = other.locations
    freeSpace = other.freeSpace
    toast = other.toast
    statistics = other.statistics
    targetBlock = other.targetBlock
    hintedCount = other.hintedCount
    fileNode = other.fileNode
    hasVisibilityMap = other.hasVisibilityMap
    isUnlogged = other.isUnlogged
    pendingUpdates = other.pendingUpdates
  }

  /// Follows a change of the table's definition. Existing tuples stay as they are.
  func adopt(_ new: HeapShape) {
    guard new != shape else { return }
    if shape != nil, heap.versionCount > 0 || isShapeLogged {
      commit(.shape(new))
    } else {
      shape = new
      catchUp()
    }
  }

  // MARK: - Inserts

  /// Assigns a page to the heap's newest version.
  func insert(_ row: [SQLValue], as version: Int) {
    guard version == locations.count, let tuple = shape?.tuples.tuple(of: row) else { return }
    if tuple.excessBytes > 0 { excessBytes = tuple.excessBytes }
    if !tuple.toasted.isEmpty { addToasted(tuple.toasted, of: version) }
    withUnsafePointer(to: tuple.sizeBytes) { append(UnsafeBufferPointer(start: $0, count: 1)) }
  }

  /// Assigns pages to a batch of new versions.
  func insert(_ columns: [ColumnVector], as versions: Range<Int>) {
    guard versions.lowerBound == locations.count, let tuples = shape?.tuples else { return }
    var sizes = tuples.plainSizes(of: columns, count: versions.count)
    for row in sizes.indices where sizes[row] > TupleLayout.toastThresholdBytes {
      let tuple = tuples.tuple(of: columns.map { $0[row] })
      if tuple.excessBytes > 0 { excessBytes = tuple.excessBytes }
      if !tuple.toasted.isEmpty { addToasted(tuple.toasted, of: versions.lowerBound + row) }
      sizes[row] = tuple.sizeBytes
    }
    sizes.withUnsafeBufferPointer { append($0) }
  }

  private func addToasted(
    _ values: [TupleLayout.ToastedValue], of version: Int,
    sharing shared: [TupleLayout.ToastedValue] = []
  ) {
    let before = toast.used
    toast.add(values, of: version, sharing: shared)
    logChunks(since: before)
  }

  /// Fills page after page with the tuples of the next versions.
  private func append(_ sizes: UnsafeBufferPointer<Int>) {
    let reserved = shape?.reservedSizeBytes ?? 0
    if let wal { for size in sizes { wal.add(WALModel.RecordSize.insert &+ size) } }
    var done = 0
    while done < sizes.count {
      let number = block(withRoomFor: Self.neededSizeBytes(sizes[done], reserved))
      touch(number)
      let (version, first) = (locations.count, done)
      let isRun = blocks[number].lineCount == 0 || blocks[number].run.upperBound == version
      if number >= Self.firstRunBlock, isRun {
        done += extendRun(of: number, UnsafeBufferPointer(rebasing: sizes[done...]), reserved)
      } else {
        add(LinePointer(version: version, sizeBytes: sizes[done]), to: number)
        done += 1
      }
      file.read(number, weight: done - first)
      file.markDirty(number)
    }
  }

  /// - Returns: the number of tuples that fit, at least one.
  private func extendRun(of number: Int, _ sizes: UnsafeBufferPointer<Int>, _ reserved: Int) -> Int
  {
    var block = blocks[number]
    if block.runCount == 0 {
      (block.runStart, block.runTupleSizeBytes) = (UInt32(locations.count), UInt16(sizes[0]))
    }
    let start = block.lineCount
    var count = 0
    repeat {
      if sizes[count] != block.runTupleSizeBytes { block.runTupleSizeBytes = 0 }
      block.usedSizeBytes &+= UInt16(truncatingIfNeeded: sizes[count].aligned(to: 8))
      block.runCount &+= 1
      count &+= 1
    } while count < sizes.count
      && Self.neededSizeBytes(sizes[count], reserved) <= block.freeSizeBytes
    block.isAllVisible = false
    blocks[number] = block
    locations.append(TupleLocation(block: number, offset: start + 1), count: count)
    return count
  }

  @inline(__always)
  private static func neededSizeBytes(_ tuple: Int, _ reserved: Int) -> Int {
    let size = tuple.aligned(to: 8)
    return size &+ reserved > nearlyEmptySizeBytes
      ? max(size, nearlyEmptySizeBytes) : size &+ reserved
  }

  /// Tries the page of the last insert, then those that the free space map offers, and otherwise
  /// extends the table.
  private func block(withRoomFor needed: Int) -> Int {
    var candidate = targetBlock ?? freeSpace.search(for: needed) ?? blocks.indices.last
    while let number = candidate {
      let free = blocks[number].freeSizeBytes
      if needed <= free {
        targetBlock = number
        return number
      }
      let isOffered = number < Self.firstRunBlock || freeSpace.freeSizeBytes(in: number) > 0
      freeSpace.record(isOffered ? free : 0, in: number)
      candidate = freeSpace.search(for: needed)
    }
    blocks.append(HeapBlock())
    targetBlock = blocks.count - 1
    file.cache?.extend(file, with: blocks.count - 1)
    return blocks.count - 1
  }

  /// Adds the next version's tuple.
  /// - Returns: its offset number.
  @discardableResult
  private func add(_ line: LinePointer, to number: Int) -> Int {
    expand(number)
    let offset = blocks[number].add(line)
    locations.append(TupleLocation(block: number, offset: offset))
    return offset
  }

  // MARK: - Updates and deletes

  /// Records that a transaction has deleted or updated a version.
  func end(_ version: Int, by writer: TransactionID) {
    guard let location = locations[version] else { return }
    end(version, at: location, by: writer)
  }

  /// - Returns: false if the version's tuple has been pruned.
  @discardableResult
  private func end(_ version: Int, at location: TupleLocation, by writer: TransactionID) -> Bool {
    let (number, index) = (location.block, location.offset - 1)
    guard number < blocks.count else { return false }
    expand(number)
    guard index < blocks[number].lines.count, case var line = blocks[number].lines[index],
      line.version == version, line.state == .normal
    else { return false }
    touch(number)
    (line.isEnded, line.link) = (true, 0)
    blocks[number].lines[index] = line
    blocks[number].isAllVisible = false
    let hint = blocks[number].pruneHint
    if hint == TransactionManager.none { hintedCount += 1 }
    if hint == TransactionManager.none || writer < hint { blocks[number].pruneHint = writer }
    file.read(number)
    file.markDirty(number)
    return true
  }

  /// Puts the new version of an updated row in the old one's page if it fits.
  /// - Returns: whether the update is HOT, so that PostgreSQL would add no index entries.
  func update(
    _ old: Int, _ before: [SQLValue], to version: Int, _ row: [SQLValue], by writer: TransactionID
  ) -> Bool {
    guard version == locations.count, let shape else { return false }
    func isUnchanged(_ attribute: Int) -> Bool {
      (attribute < before.count ? before[attribute] : .null)
        .isIdentical(to: attribute < row.count ? row[attribute] : .null)
    }
    let kept = toast.values.isEmpty ? [] : toast.values[old]?.filter { isUnchanged($0.attribute) }
    let tuple = shape.tuples.tuple(of: row, keeping: kept ?? [])
    if tuple.excessBytes > 0 { excessBytes = tuple.excessBytes }
    if !tuple.toasted.isEmpty { addToasted(tuple.toasted, of: version, sharing: kept ?? []) }
    var line = LinePointer(version: version, sizeBytes: tuple.sizeBytes)
    line.isFromUpdate = true
    let recordSizeBytes = WALModel.RecordSize.update + tuple.sizeBytes
    if let location = locations[old], end(old, at: location, by: writer) {
      if tuple.sizeBytes.aligned(to: 8) <= blocks[location.block].freeSizeBytes {
        line.isHeapOnly = shape.indexedAttributes.allSatisfy(isUnchanged)
        let offset = add(line, to: location.block)
        if line.isHeapOnly { blocks[location.block].lines[location.offset - 1].link = offset }
        wal?.add(recordSizeBytes)
        return line.isHeapOnly
      }
      blocks[location.block].isFull = true
    }
    let number = block(withRoomFor: Self.neededSizeBytes(tuple.sizeBytes, shape.reservedSizeBytes))
    touch(number)
    wal?.add(WALModel.RecordSize.delete)
    wal?.add(recordSizeBytes + WALModel.RecordSize.furtherPage)
    add(line, to: number)
    file.read(number)
    file.markDirty(number)
    return false
  }

  /// Gives a run its line pointers.
  @inline(__always)
  func expand(_ number: Int) {
    guard blocks[number].runCount > 0 else { return }
    blocks[number].lines = lines(of: number)
    (blocks[number].runStart, blocks[number].runCount) = (0, 0)
    blocks[number].runTupleSizeBytes = 0
  }

  /// The line pointers of a page, also if it is a run.
  func lines(of number: Int) -> [LinePointer] {
    let block = blocks[number]
    guard block.runCount > 0 else { return block.lines }
    var sizes = [Int](repeating: Int(block.runTupleSizeBytes), count: block.lineCount)
    if block.runTupleSizeBytes == 0, let tuples = shape?.tuples {
      sizes = block.run.map { version in
        guard !header(of: version).isRemoved else { return 0 }
        return tuples.tuple(of: heap.row(version), keeping: toast.values[version] ?? []).sizeBytes
      }
    }
    // If values have been removed or columns added since, only the total is known.
    if sizes.reduce(0, { $0 + $1.aligned(to: 8) }) != block.usedSizeBytes {
      let (each, extra) = (Int(block.usedSizeBytes) / 8).quotientAndRemainder(
        dividingBy: sizes.count)
      sizes = sizes.indices.map { 8 * (each + ($0 < extra ? 1 : 0)) }
    }
    var lines: [LinePointer] = []
    lines.reserveCapacity(sizes.count + 2)
    for (version, size) in zip(block.run, sizes) {
      lines.append(LinePointer(version: version, sizeBytes: size))
      lines[lines.count - 1].isCommitted = block.isAllVisible
    }
    return lines
  }

  /// A version's header; that of a removed version if the heap does not have it.
  @inline(__always)
  func header(of version: Int) -> RowVersion {
    version < heap.versionCount
      ? heap.version(version) : RowVersion(xmin: TransactionManager.none, cmin: 0, next: version)
  }
}

extension Heap {
  var blockCount: Int { layout.blocks.count }

  /// The page of a version; 0 if it has none.
  func block(ofVersion version: Int) -> Int { layout.locations[version]?.block ?? 0 }
}
