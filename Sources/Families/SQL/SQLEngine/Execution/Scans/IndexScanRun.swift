import EngineAPI

/// One execution of an index scan. Returns the visible row versions in index order, in batches that
/// start small and grow.
final class IndexScanRun {
  private static let initialBatchSize = 32

  private let heap: Heap
  private let index: BTreeIndex
  private let storage: ObjectID
  private let isBackward: Bool
  private let isUnique: Bool
  private let context: ExecutionContext
  private let reads: SerializableReads?
  private var ranges: ArraySlice<IndexScanRange> = []
  /// The next key and the end key of the current index range.
  private var from: TreeKey?
  private var end: TreeKey?
  private var batchSize: Int
  private var pages: PageReader
  /// Whether ``pages`` has descended the index for the current range.
  private var hasDescended = false

  init?(_ probe: IndexProbe, _ heap: Heap, _ context: ExecutionContext) throws(EngineError) {
    guard let index = context.session.database.indexes[probe.storage] else { return nil }
    self.heap = heap
    batchSize = max(1, min(context.wantedRowCount ?? .max, Self.initialBatchSize))
    context.wantedRowCount = nil
    self.index = index
    self.context = context
    storage = probe.storage
    pages = PageReader(heap, context)
    (isBackward, isUnique) = (probe.isBackward, probe.isUnique)
    reads = SerializableReads(context)
    if reads != nil || !probe.isSingleLookup {
      ranges = try probe.ranges(context)[...]
    } else if let key = try probe.key([], context) {
      (from, end) = isBackward ? (.above(key), .below(key)) : (.below(key), .above(key))
    }
    index.usage.scanCount += 1
    heap.recorder?.noteSearch(of: storage, in: heap)
  }

  /// Returns the next batch of visible row versions, or nil at the end of the scan.
  func nextVersions() throws(EngineError) -> [Int]? {
    try nextBatch { (from, end, limit) throws(EngineError) in
      var found: [Int] = []
      found.reserveCapacity(min(limit, Self.initialBatchSize))
      self.from =
        isBackward
        ? index.collectDescending(below: from, downTo: end, limit: limit, into: &found)
        : index.collect(from: from, to: end, limit: limit, into: &found)
      context.work.countLookup(in: index, found: found)
      if !isUnique { pages.fetch(found) }
      try recordReads(found)
      found.removeAll { !isVisible($0) }
      // PostgreSQL has pruned or marked most of a unique key's old versions.
      if isUnique { pages.fetch(found) }
      index.usage.fetchCount += found.count
      return found
    }
  }

  /// Like ``nextVersions()``, but also returns the keys, for index-only scans.
  func nextEntries() throws(EngineError) -> [TreeKey]? {
    try nextBatch { (from, end, limit) throws(EngineError) in
      var found: [TreeKey] = []
      self.from =
        isBackward
        ? index.collectDescending(below: from, downTo: end, limit: limit, into: &found)
        : index.collect(from: from, to: end, limit: limit, into: &found)
      context.work.countEntries(in: index, count: found.count)
      let fetchCount = pages.checkVisibility(of: found)
      context.work.heapFetches += fetchCount
      index.usage.fetchCount += fetchCount
      if reads != nil { try recordReads(found.map(\.version)) }
      found.removeAll { !isVisible($0.version) }
      return found
    }
  }

  /// Reads leaf pages until the batch is full or the current range ends.
  ///
  /// The order of an outer join's rows depends on where batches end. That must not depend on leaves
  /// or dead entries, which differ after recovery, or a replay would write rows in another order.
  private func nextBatch<Item>(
    _ readLeaf: (_ from: TreeKey, _ end: TreeKey, _ limit: Int) throws(EngineError) -> [Item]
  ) throws(EngineError) -> [Item]? {
    var batch: [Item] = []
    while batch.isEmpty || batch.count < batchSize && from != nil {
      try context.budget.check(taking: batchSize << 10)
      if from == nil, !beginNextRange() { return nil }
      guard let from, let end else { return nil }
      readIndexPage(at: from)
      let found = try readLeaf(from, end, batchSize - batch.count)
      if batch.isEmpty { batch = found } else { batch += found }
    }
    batchSize = min(batchSize * 4, ColumnVector.batchRowCountMax)
    return batch
  }

  private func readIndexPage(at key: TreeKey) {
    pages.read(index, at: key, continues: hasDescended)
    hasDescended = true
  }

  private func isVisible(_ version: Int) -> Bool {
    version < heap.versionCount && context.visibility.sees(heap.version(version))
  }

  /// Returns all row versions in the scanned ranges without checking visibility, for bitmap scans.
  func allVersions() throws(EngineError) -> [Int] {
    var found: [Int] = []
    while from != nil || beginNextRange() {
      guard let from, let end else { break }
      try context.checkInterrupt()
      readIndexPage(at: from)
      self.from =
        isBackward
        ? index.collectDescending(below: from, downTo: end, limit: Int.max, into: &found)
        : index.collect(from: from, to: end, limit: Int.max, into: &found)
    }
    context.work.countEntries(in: index, count: found.count)
    try recordReads(found)
    return found
  }

  /// Advances to the next index range. Returns false if none is left.
  private func beginNextRange() -> Bool {
    guard let stretch = ranges.popFirst() else { return false }
    let lower = index.lowerKey(stretch.lower, isInclusive: stretch.isLowerInclusive)
    let upper = index.upperKey(stretch.upper, isInclusive: stretch.isUpperInclusive)
    hasDescended = false
    from = isBackward ? upper : lower
    end = isBackward ? lower : upper
    reads?.readIndex(
      storage, entryCount: heap.liveCount, from: stretch.lower,
      isLowerInclusive: stretch.isLowerInclusive, to: stretch.upper,
      isUpperInclusive: stretch.isUpperInclusive)
    return true
  }

  private func recordReads(_ versions: [Int]) throws(EngineError) {
    guard let reads else { return }
    for version in versions where version < heap.versionCount { try reads.readRow(heap, version) }
  }
}
