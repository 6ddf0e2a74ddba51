/// The 8 kB pages that PostgreSQL would keep a B-tree index in.
///
/// The entries stay in the engine's ``BTreeIndex``. A leaf here is only a range of keys and a byte
/// count. When an insert overflows it, the model reads the range's entries and does what PostgreSQL
/// does: delete dead entries, merge duplicates, and split if that is not enough.
///
/// Splits and deleted pages are logged. Recovery counts each leaf's bytes again, without the dead
/// entries.
///
/// **Source:** PostgreSQL 15, `nbtree/README`, `nbtinsert.c` and `nbtsplitloc.c`. **Differs:** a
/// leaf's dead entries are counted, not listed, and are deleted all at once.
final class IndexPages {
  /// The contents of a leaf.
  struct Fill {
    var sizeBytes = 0
    /// Includes dead entries.
    var entryCount = 0
    /// Whether a scan has had the chance to mark the leaf's dead entries since the last cleanup.
    var wasScanned = false
    /// The limit with which duplicates were last merged; 0 if they have not been.
    var postingSizeBytesMax = 0
    /// The heap's version count at that time. Later entries are in no posting list.
    var mergedVersionCount = 0
  }

  /// The fill factor of internal pages, and of a leaf that holds only one key.
  private static let internalFillPercent = 70
  private static let duplicateFillPercent = 96

  unowned let tree: BTreeIndex
  let heap: Heap
  let tuples: IndexTupleLayout
  private let storage: ObjectID
  private(set) var structure: IndexStructure
  /// One for each leaf.
  private(set) var fills: [Fill] = []
  /// Whether the tree has changed without the model, after recovery or on a standby.
  var isStale = false
  /// Whether the WAL has the structure, so that a split needs only a short record.
  private var isLogged = false
  let file = BufferFile()

  /// Packs sorted entries into leaves, as CREATE INDEX does.
  init(
    _ tree: BTreeIndex, storage: ObjectID, _ tuples: IndexTupleLayout, of heap: Heap,
    entries: [TreeKey]
  ) {
    (self.tree, self.storage, self.tuples, self.heap) = (tree, storage, tuples, heap)
    let pivot = entries.first.map { tuples.sizeBytes(of: $0, in: heap) } ?? tuples.fixedSizeBytes
    let fanOut =
      IndexTupleLayout.capacityBytes * Self.internalFillPercent / 100
      / ((pivot ?? 24).aligned(to: 8) + HeapBlock.linePointerSizeBytes)
    structure = IndexStructure(fanOut: max(2, fanOut), fileNode: storage)
    let postingMax = tuples.isUnique ? 0 : IndexTupleLayout.builtPostingSizeBytesMax
    let limit = tuples.fillSizeBytes
    let empty = Fill(
      postingSizeBytesMax: postingMax, mergedVersionCount: postingMax > 0 ? heap.versionCount : 0)
    var fill = empty
    tuples.forEachTuple(of: entries, in: heap, postingSizeBytesMax: postingMax) { tuple in
      if fill.entryCount > 0, fill.sizeBytes + tuple.sizeBytes > limit {
        fills.append(fill)
        fill = empty
      }
      if fill.entryCount == 0 { structure.addLeaf(from: entries[tuple.entries.lowerBound]) }
      fill.sizeBytes += tuple.sizeBytes
      fill.entryCount += tuple.entries.count
    }
    if fill.entryCount > 0 { fills.append(fill) }
    (structure.storedPageCount, structure.storedRowCount) = (structure.pageCount, entries.count)
  }

  /// A copy with no pages in a buffer cache.
  init(copying other: IndexPages, for tree: BTreeIndex, of heap: Heap) {
    (self.tree, self.heap) = (tree, heap)
    tuples = other.tuples
    storage = other.storage
    structure = other.structure
    fills = other.fills
    isStale = other.isStale
    isLogged = other.isLogged
  }

  /// Continues with the pages that were stored, or that the index had before its table was copied.
  func restore(_ stored: IndexStructure) {
    structure = stored
    fills = stored.leaves.map { _ in Fill() }
    (isStale, isLogged) = (true, false)
  }

  /// Continues after recovery with an index whose pages were not stored. It has never been counted,
  /// and had at most one leaf, unless it comes from a release without the page model.
  func restoreUnstored() {
    (structure.storedPageCount, structure.storedRowCount) = (1, 0)
    guard fills.count > 1 || (fills.isEmpty && isLeafImplied),
      fills.reduce(0, { $0 + $1.sizeBytes }) <= IndexTupleLayout.capacityBytes
    else { return }
    var single = IndexStructure(fanOut: structure.fanOut, fileNode: storage)
    single.addLeaf(from: .below([]))
    restore(single)
  }

  /// False if ``restoreUnstored()`` gives the same pages.
  var isWorthStoring: Bool {
    structure.pageCount > 2 || structure.fileNode != storage || structure.storedPageCount > 1
      || structure.leaves.isEmpty == isLeafImplied
  }

  /// Whether recovery assumes that the index has a leaf, even if all of its entries are dead.
  private var isLeafImplied: Bool { heap.versionCount > 0 && !tuples.isPartial }

  /// Logs all pages.
  func log() {
    guard isWorthStoring, let log = heap.changes?.log else { return }
    log.append(.indexPages(structure), of: storage)
    isLogged = true
  }

  // MARK: - Reads

  /// Reads the pages from the root to the leaf for a key.
  /// - Returns: the leaf's position; nil if the index has none.
  @discardableResult
  func descend(to key: TreeKey, weight: Int = 1) -> Int? {
    guard !fills.isEmpty else { return nil }
    let position = structure.position(of: key)
    for level in structure.levels.indices.reversed() {
      let pages = structure.levels[level]
      let index = pages.count == 1 ? 0 : structure.ancestor(ofLeaf: position, inLevel: level)
      file.read(pages[index], weight: weight)
    }
    file.read(structure.leaves[position].block, weight: weight)
    return position
  }

  func noteScan(ofLeaf position: Int) { fills[position].wasScanned = true }

  /// The entries of a leaf that PostgreSQL would keep: one for each HOT chain that is not dead.
  /// - Parameter includesDead: whether to add the dead ones that the engine's tree still has.
  func entries(ofLeaf position: Int, _ dead: inout DeadVersions, includesDead: Bool = false)
    -> [TreeKey]
  {
    let access = tree.lastAccess
    defer { tree.lastAccess = access }
    let isLast = position == structure.leaves.count - 1
    let end = isLast ? TreeKey.above([]) : structure.leaves[position + 1].lowest
    var entries: [TreeKey] = []
    entries.reserveCapacity(fills[position].entryCount + 1)
    var from: TreeKey? = structure.leaves[position].lowest
    while let lower = from {
      from = tree.collect(from: lower, to: end, limit: .max, into: &entries)
    }
    if entries.last == end { entries.removeLast() }
    let layout = heap.layout
    entries.removeAll { entry in
      let header = layout.header(of: entry.version)
      let isDead = dead.contains(header)
      guard isDead ? includesDead : header.xmax != TransactionManager.none,
        let line = layout.line(of: entry.version)?.line
      else { return isDead }
      return !layout.endsChain(line, dead.transactions)
    }
    return entries
  }

  // MARK: - Writes

  /// Accounts for an entry that has just been added to the tree.
  /// - Parameter isUpdate: whether the entry is for a new version of an existing row.
  func insert(_ key: TreeKey, isUpdate: Bool, _ engine: any SnapshotRegistry) {
    guard !isStale else { return refresh(engine) }
    if fills.isEmpty { addLeaf(from: key, Fill()) }
    guard let position = descend(to: key) else { return }
    file.markDirty(structure.leaves[position].block)
    let size = tuples.sizeBytes(of: key, in: heap) + HeapBlock.linePointerSizeBytes
    logInsert(intoLeaf: position, sizeBytes: size)
    fills[position].sizeBytes += size
    fills[position].entryCount += 1
    // Every leaf but the last also holds a high key.
    let capacity = IndexTupleLayout.capacityBytes - (position == fills.count - 1 ? 0 : size)
    guard fills[position].sizeBytes > capacity else { return }
    var dead = DeadVersions(engine)
    var entries = self.entries(ofLeaf: position, &dead)
    let deletes = isUpdate || fills[position].wasScanned
    var deadCount = deletes ? 0 : max(0, fills[position].entryCount - entries.count)
    if deadCount > entries.count {
      // After many rollbacks, a split among the few live entries would leave the leaf full.
      let all = self.entries(ofLeaf: position, &dead, includesDead: true)
      (entries, deadCount) = (all.suffix(fills[position].entryCount), 0)
    }
    makeRoom(inLeaf: position, entries, deadCount: deadCount, capacity: capacity)
  }

  /// Adds a batch of new rows' entries to the tree, and accounts for them. Ascending unique keys of
  /// one size are counted by leaf.
  func insert(_ keys: [TreeKey], _ engine: any SnapshotRegistry) {
    let size = tuples.fixedSizeBytes.map { $0.aligned(to: 8) + HeapBlock.linePointerSizeBytes }
    guard let size, isAppend(keys) else {
      for key in keys {
        tree.insert(key)
        insert(key, isUpdate: false, engine)
      }
      return
    }
    var done = 0
    while done < keys.count {
      let last = fills.count - 1
      let room = max(0, IndexTupleLayout.capacityBytes - fills[last].sizeBytes) / size
      let end = min(keys.count, done + room)
      for index in done..<end { tree.insert(keys[index]) }
      descend(to: keys[done], weight: end - done)
      file.markDirty(structure.leaves[last].block)
      logInsert(intoLeaf: last, sizeBytes: size, count: end - done)
      fills[last].sizeBytes += (end - done) * size
      fills[last].entryCount += end - done
      guard end < keys.count else { return }
      tree.insert(keys[end])
      done = end + 1
      // The split needs no look at the leaf if it has nothing to delete, and moves only new keys.
      let keptCount = tuples.fillSizeBytes / size
      let movedCount = fills[last].entryCount + 1 - keptCount
      guard !fills[last].wasScanned, fills[last].sizeBytes == fills[last].entryCount * size,
        keptCount > 0, movedCount > 0, movedCount <= done
      else {
        insert(keys[end], isUpdate: false, engine)
        continue
      }
      descend(to: keys[end])
      logInsert(intoLeaf: last, sizeBytes: size)
      fills[last] = Fill(sizeBytes: keptCount * size, entryCount: keptCount)
      addLeaf(
        from: keys[done - movedCount], Fill(sizeBytes: movedCount * size, entryCount: movedCount))
    }
  }

  /// Whether keys ascend from above all entries of a unique index.
  private func isAppend(_ keys: [TreeKey]) -> Bool {
    guard tuples.isUnique, !isStale, let first = keys.first, let last = structure.leaves.last,
      last.lowest < first, tree.isEntirelyBelow(first)
    else { return false }
    return keys.withUnsafeBufferPointer { keys in
      (1..<keys.count).allSatisfy { keys[$0 - 1] < keys[$0] && !keys[$0].hasKey(of: keys[$0 - 1]) }
    }
  }

  /// Counts the bytes of every leaf again if the model has missed changes.
  func refresh(_ engine: any SnapshotRegistry) {
    guard isStale else { return }
    isStale = false
    var dead = DeadVersions(engine)
    if fills.isEmpty, tree.entries.contains(where: { !dead.contains(heap.version($0.version)) }) {
      addLeaf(from: .below([]), Fill())
    }
    for position in fills.indices.reversed() {
      let entries = self.entries(ofLeaf: position, &dead)
      makeRoom(inLeaf: position, entries, deadCount: 0, capacity: IndexTupleLayout.capacityBytes)
    }
  }

  /// Deduplicates a leaf, and splits it if it still does not fit.
  private func makeRoom(inLeaf position: Int, _ entries: [TreeKey], deadCount: Int, capacity: Int) {
    var items: [IndexTupleLayout.Tuple] = []
    items.reserveCapacity(entries.count)
    tuples.forEachTuple(
      of: entries, in: heap, postingSizeBytesMax: IndexTupleLayout.postingSizeBytesMax
    ) { items.append($0) }
    // Assume that the dead entries are spread evenly among the others.
    func scaled(_ amount: Int) -> Int { amount + amount * deadCount / max(1, entries.count) }
    let total = items.reduce(0) { $0 + $1.sizeBytes }
    func fill(_ sizeBytes: Int, _ entryCount: Int) -> Fill {
      var fill = Fill(sizeBytes: scaled(sizeBytes), entryCount: scaled(entryCount))
      guard items.count < entries.count else { return fill }
      fill.postingSizeBytesMax = IndexTupleLayout.postingSizeBytesMax
      fill.mergedVersionCount = heap.versionCount
      return fill
    }
    fills[position] = fill(total, entries.count)
    guard scaled(total) > capacity, items.count > 1 else { return }
    var limit = min(scaled(total) / 2, tuples.fillSizeBytes)
    if entries[0].hasKey(of: entries[entries.count - 1]) {
      limit = IndexTupleLayout.capacityBytes * Self.duplicateFillPercent / 100
    } else if position == fills.count - 1 {
      limit = tuples.fillSizeBytes
    }
    var (current, left, part) = (position, total, Fill())
    for item in items {
      if part.entryCount > 0, scaled(part.sizeBytes + item.sizeBytes) > limit {
        fills[current] = fill(part.sizeBytes, part.entryCount)
        left -= part.sizeBytes
        let first = item.entries.lowerBound
        current = addLeaf(from: entries[first], fill(left, entries.count - first))
        guard scaled(left) > capacity else { return }
        part = Fill()
      }
      part.sizeBytes += item.sizeBytes
      part.entryCount += item.entries.count
    }
  }

  @discardableResult
  private func addLeaf(from lowest: TreeKey, _ fill: Fill) -> Int {
    let before = structure.pageCount
    let position = structure.addLeaf(from: lowest)
    fills.insert(fill, at: position)
    logSplit(toLeaf: position)
    for block in before..<structure.pageCount { file.cache?.extend(file, with: block) }
    file.markDirty(structure.leaves[position].block)
    if isLogged { heap.changes?.log.append(.split(lowest), of: storage) } else { log() }
    return position
  }

  /// Removes the dead entries, and deletes the leaves that become empty. The file never shrinks.
  func vacuum(_ engine: any SnapshotRegistry) {
    refresh(engine)
    var dead = DeadVersions(engine)
    var (leaves, kept, deleted) = ([IndexStructure.Leaf](), [Fill](), [Int]())
    for (position, old) in fills.enumerated() {
      file.read(structure.leaves[position].block)
      let count = entries(ofLeaf: position, &dead).count
      // The rightmost leaf is never deleted.
      guard count > 0 || position == fills.count - 1 else {
        deleted.append(structure.leaves[position].block)
        continue
      }
      leaves.append(structure.leaves[position])
      let size = old.sizeBytes * min(count, old.entryCount) / max(1, old.entryCount)
      if count < old.entryCount { file.markDirty(structure.leaves[position].block) }
      var fill = old
      (fill.sizeBytes, fill.entryCount, fill.wasScanned) = (size, count, false)
      kept.append(fill)
    }
    guard !leaves.isEmpty else { return }
    leaves[0].lowest = .below([])
    let isChanged = !deleted.isEmpty || !structure.deleted.isEmpty
    structure.reusable = (structure.reusable + structure.deleted).sorted(by: >)
    (structure.leaves, structure.deleted, fills) = (leaves, deleted, kept)
    if isChanged { log() }
  }

  /// Stores the current page count in `pg_class`.
  func storeStatistics(rowCount: Int, _ engine: any SnapshotRegistry) {
    refresh(engine)
    guard structure.storedPageCount != structure.pageCount || structure.storedRowCount != rowCount
    else { return }
    (structure.storedPageCount, structure.storedRowCount) = (structure.pageCount, rowCount)
    log()
  }
}
