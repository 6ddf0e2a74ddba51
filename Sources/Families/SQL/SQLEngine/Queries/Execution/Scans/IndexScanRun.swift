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
  /// Replaces ``ranges`` on a gateway, if a LIMIT may stop the scan.
  private var pager: IndexPager?

  init(_ probe: IndexProbe, _ heap: Heap, _ context: ExecutionContext) throws(EngineError) {
    let index = try context.session.database.tree(probe.storage)
    self.heap = heap
    let wanted = context.wantedRowCount.take()
    batchSize = max(1, min(wanted ?? .max, Self.initialBatchSize))
    self.index = index
    self.context = context
    storage = probe.storage
    pages = PageReader(heap, context)
    (isBackward, isUnique) = (probe.isBackward, probe.isUnique)
    reads = SerializableReads(context)
    let remote = context.session.database.remote
    if reads != nil || remote != nil || !probe.isSingleLookup {
      ranges = try probe.ranges(context)[...]
      if let remote { try fetch(from: remote, pageSize: probe.firstRowCount.map { wanted ?? $0 }) }
    } else if let key = try probe.key([], context) {
      (from, end) = isBackward ? (.above(key), .below(key)) : (.below(key), .above(key))
    }
    index.usage.scanCount += 1
    heap.recorder?.noteSearch(of: storage, in: heap)
  }

  /// Fetches the ranges now, or prepares to fetch a single one in pages.
  private func fetch(from remote: any RemoteStorage, pageSize: Int?) throws(EngineError) {
    let intervals = ranges.compactMap { $0.interval(index.order) }
    guard let pageSize, !isUnique, ranges.count == 1, let keys = intervals.first,
      let range = ranges.popFirst()
    else { return try remote.fetch(intervals, in: storage, of: heap.id) }
    pager = IndexPager(
      PagedFetch(keys, in: storage, isBackward: isBackward, rowCount: pageSize), of: heap.id,
      lower: index.lowerKey(range.lower, isInclusive: range.isLowerInclusive),
      upper: index.upperKey(range.upper, isInclusive: range.isUpperInclusive))
  }

  /// Returns the next batch of visible row versions, or nil at the end of the scan.
  func nextVersions() throws(EngineError) -> [Int]? {
    if from == nil, try !beginNextRange() { return nil }
    let start = isBackward || hasDescended ? nil : from
    if let start, let dead = index.deadRange, dead.contains(start) { from = dead.upperBound }
    var hiddenCount = 0
    defer { if hiddenCount >= Self.initialBatchSize, let start { findDeadRange(at: start) } }
    return try nextBatch { (found) throws(EngineError) in
      context.work.countLookup(in: index, found: found)
      if !isUnique { pages.fetch(found) }
      try recordReads(found)
      hiddenCount += found.count
      found.removeAll { !isVisible($0) }
      hiddenCount -= found.count
      if let pager { found = found.filter(pager.isNew) }
      // PostgreSQL has pruned or marked most of a unique key's old versions.
      if isUnique { pages.fetch(found) }
      index.usage.fetchCount += found.count
    }
  }

  /// Lets later scans skip the entries from `start` on that VACUUM could remove.
  private func findDeadRange(at start: TreeKey) {
    let (limits, transactions) = (
      context.session.snapshotRegistry.vacuumLimits, context.visibility.manager
    )
    var next: TreeKey? =
      index.deadRange?.contains(start) == true ? index.deadRange?.upperBound : start
    while let key = next, let end {
      var entries: [TreeKey] = []
      next = index.collect(from: key, to: end, limit: .max, into: &entries)
      for entry in entries {
        guard entry.version < heap.versionCount,
          limits.allowRemoval(of: heap.version(entry.version), transactions)
        else { return }
        index.deadRange = start..<entry
      }
    }
  }

  /// Like ``nextVersions()``, but also returns the keys, for index-only scans.
  func nextEntries() throws(EngineError) -> [TreeKey]? {
    try nextBatch { (found) throws(EngineError) in
      context.work.countEntries(in: index, count: found.count)
      let fetchCount = pages.checkVisibility(of: found)
      context.work.heapFetches += fetchCount
      index.usage.fetchCount += fetchCount
      if reads != nil { try recordReads(found.map(\.version)) }
      found.removeAll { !isVisible($0.version) }
      if let pager { found = found.filter { pager.isNew($0.version) } }
    }
  }

  /// Reads leaf pages until the batch is full or the current range ends.
  ///
  /// The order of an outer join's rows depends on where batches end. That must not depend on leaves
  /// or dead entries, which differ after recovery, or a replay would write rows in another order.
  private func nextBatch<Item: IndexItem>(_ keepVisible: (inout [Item]) throws(EngineError) -> Void)
    throws(EngineError) -> [Item]?
  {
    var batch: [Item] = []
    while batch.isEmpty || batch.count < batchSize && from != nil {
      try context.budget.check(taking: batchSize << 10)
      if from == nil, try !beginNextRange() { return nil }
      var found: [Item] = []
      found.reserveCapacity(min(batchSize, Self.initialBatchSize))
      readLeaf(limit: batchSize - batch.count, into: &found)
      try keepVisible(&found)
      if batch.isEmpty { batch = found } else { batch += found }
    }
    batchSize = min(batchSize * 4, ColumnVector.batchRowCountMax)
    return batch
  }

  private func readLeaf(limit: Int, into found: inout [some IndexItem]) {
    guard let key = from, let end else { return }
    pages.read(index, at: key, continues: hasDescended)
    hasDescended = true
    from =
      isBackward
      ? index.collectDescending(below: key, downTo: end, limit: limit, into: &found)
      : index.collect(from: key, to: end, limit: limit, into: &found)
  }

  private func isVisible(_ version: Int) -> Bool {
    version < heap.versionCount && context.visibility.sees(heap.version(version))
  }

  /// Returns all row versions in the scanned ranges without checking visibility, for bitmap scans.
  func allVersions() throws(EngineError) -> [Int] {
    var found: [Int] = []
    while true {
      if from == nil, try !beginNextRange() { break }
      try context.checkInterrupt()
      readLeaf(limit: .max, into: &found)
    }
    context.work.countEntries(in: index, count: found.count)
    try recordReads(found)
    return found
  }

  /// Advances to the next index range. Returns false if none is left.
  private func beginNextRange() throws(EngineError) -> Bool {
    guard let stretch = ranges.popFirst() else {
      guard let pager, let remote = context.session.database.remote,
        let part = try pager.next(from: remote)
      else { return false }
      (from, end, hasDescended) = (part.from, part.end, false)
      return true
    }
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
    for version in versions where version < heap.versionCount {
      try reads.readRow(heap, version)
    }
  }
}
