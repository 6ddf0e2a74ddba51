/// A cursor over one input of a merge: a memtable or a sorted run of tables.
///
///     memtable: leaf and index ──┐
///                                ├─► entry ─► MergingCursor
///     run: RunCursor ────────────┘
///
/// Invariants:
/// 1. ``entry`` has a fixed address, which ``MergingCursor`` keeps. Every move overwrites it.
/// 2. Only a valid cursor can step, as ``next()`` and ``previous()`` assert. An error leaves the
///    cursor invalid.
/// 3. Inserts into a memtable do not change the current entry. They can shift it to another index
///    or leaf, so the next step finds it again and asserts that it is the same entry.
final class SourceCursor {
  /// The current entry. Its pointers are valid until the cursor moves.
  struct Entry {
    var isValid = false
    var key: UnsafeRawPointer
    var keyCount = 0
    /// The first eight bytes of the key; see `keyPrefix`.
    var prefix: UInt64 = 0
    /// The sequence number and kind; see `entryTrailer`.
    var trailer: UInt64 = 0
    var value: UnsafeRawPointer
    var valueCount = 0
  }

  private enum Kind {
    case memtable(Memtable, UnsafeMutablePointer<MemtablePosition>)
    case run(UnsafeMutablePointer<RunCursor>)
  }

  private struct MemtablePosition {
    var leaf: MemtableNode
    var index: Int
    /// The tree's ``MemtableTree/generation`` when the position was computed.
    var generation: Int
  }

  let entry: UnsafeMutablePointer<Entry>
  private let kind: Kind
  /// The source of the cursor's entries. For a run, `source` fills in the current table number.
  private let origin: EntrySource
  /// A prefix that passed a Bloom filter and is not yet known to be a true or false positive.
  private var unverifiedPrefix: [UInt8]?

  init(_ memtable: Memtable, isFlushing: Bool) {
    let start = UnsafeMutablePointer<MemtablePosition>.allocate(capacity: 1)
    start.initialize(
      to: MemtablePosition(leaf: memtable.tree.pointee.firstLeaf, index: 0, generation: 0))
    kind = .memtable(memtable, start)
    origin = isFlushing ? .flushing : .memtable
    entry = .allocate(capacity: 1)
    entry.initialize(to: Entry(key: UnsafeRawPointer(entry), value: UnsafeRawPointer(entry)))
  }

  /// Creates a cursor over a sorted run.
  /// - Parameters:
  ///   - level: the level of the tables.
  ///   - filterPrefix: the prefix that their Bloom filters were checked for.
  init(
    _ tables: [SortedTable], level: Int, meter: ReadMeter, fillsCache: Bool,
    filterPrefix: [UInt8]? = nil
  ) {
    unverifiedPrefix = filterPrefix
    let cursor = UnsafeMutablePointer<RunCursor>.allocate(capacity: 1)
    cursor.initialize(to: RunCursor(tables, meter: meter, fillsCache: fillsCache))
    kind = .run(cursor)
    origin = .table(number: 0, level: level)
    entry = .allocate(capacity: 1)
    entry.initialize(to: Entry(key: UnsafeRawPointer(entry), value: UnsafeRawPointer(entry)))
  }

  deinit {
    entry.deallocate()
    switch kind {
    case .memtable(_, let position): position.deallocate()
    case .run(let cursor):
      cursor.pointee.free()
      cursor.deinitialize(count: 1)
      cursor.deallocate()
    }
  }

  var source: EntrySource {
    guard case .table(_, let level) = origin, case .run(let cursor) = kind else { return origin }
    return .table(number: cursor.pointee.table?.number ?? 0, level: level)
  }

  /// The numbers of the run's tables; empty for a memtable.
  var tableNumbers: [UInt64] {
    guard case .run(let cursor) = kind else { return [] }
    return cursor.pointee.tables.map(\.number)
  }

  /// After a forward seek, counts the Bloom filter match as a true or false positive.
  /// - Parameter isFromStart: whether the seek targeted the first possible key with the prefix.
  func recordFilterResult(isFromStart: Bool, _ meter: ReadMeter) {
    guard let prefix = unverifiedPrefix else { return }
    let found = entry.pointee
    if found.isValid, found.keyCount >= prefix.count,
      prefix.elementsEqual(UnsafeRawBufferPointer(start: found.key, count: prefix.count))
    {
      meter.counters.pointee.bloomTruePositives &+= 1
    } else if isFromStart {
      meter.counters.pointee.bloomFalsePositives &+= 1
    } else {
      return
    }
    unverifiedPrefix = nil
  }

  /// Seeks to the first entry at or after the target's key and trailer.
  func seek(_ target: MemtableTarget) throws(StorageError) {
    switch kind {
    case .memtable(let memtable, let position):
      let (leaf, index) = memtable.tree.pointee.seek(target)
      move(memtable, position, leaf, index)
    case .run(let cursor):
      entry.pointee.isValid = false
      try cursor.pointee.seek(target)
      loadEntry(cursor)
    }
  }

  /// Seeks to the last entry before the target's key and trailer.
  func seek(before target: MemtableTarget) throws(StorageError) {
    try seek(target)
    if entry.pointee.isValid { try previous() } else { try seekToLast() }
  }

  func seekToFirst() throws(StorageError) {
    switch kind {
    case .memtable(let memtable, let position):
      move(memtable, position, memtable.tree.pointee.firstLeaf, 0)
    case .run(let cursor):
      entry.pointee.isValid = false
      try cursor.pointee.seekToFirst()
      loadEntry(cursor)
    }
  }

  func seekToLast() throws(StorageError) {
    switch kind {
    case .memtable(let memtable, let position):
      let leaf = memtable.tree.pointee.lastLeaf
      moveBefore(memtable, position, leaf, leaf.count)
    case .run(let cursor):
      entry.pointee.isValid = false
      try cursor.pointee.seekToLast()
      loadEntry(cursor)
    }
  }

  @inline(__always)
  func next() throws(StorageError) {
    assert(entry.pointee.isValid, "next() requires a valid cursor")
    switch kind {
    case .memtable(let memtable, let position):
      reseekIfChanged(memtable, position)
      move(memtable, position, position.pointee.leaf, position.pointee.index &+ 1)
    case .run(let cursor):
      entry.pointee.isValid = false
      try cursor.pointee.next()
      loadEntry(cursor)
    }
  }

  func previous() throws(StorageError) {
    assert(entry.pointee.isValid, "previous() requires a valid cursor")
    switch kind {
    case .memtable(let memtable, let position):
      reseekIfChanged(memtable, position)
      moveBefore(memtable, position, position.pointee.leaf, position.pointee.index)
    case .run(let cursor):
      entry.pointee.isValid = false
      try cursor.pointee.previous()
      loadEntry(cursor)
    }
  }

  /// Points ``entry`` at the run's current entry, if it has one.
  @inline(__always)
  private func loadEntry(_ cursor: UnsafeMutablePointer<RunCursor>) {
    guard cursor.pointee.isValid else { return }
    let entries = cursor.pointee.entries
    let key = UnsafeRawPointer(entries.key)
    entry.pointee = Entry(
      isValid: true, key: key, keyCount: entries.keyCount,
      prefix: keyPrefix(key, entries.keyCount), trailer: entries.trailer, value: entries.value,
      valueCount: entries.valueCount)
  }

  /// Finds the current entry's position again if the memtable has changed.
  @inline(__always)
  private func reseekIfChanged(
    _ memtable: Memtable, _ position: UnsafeMutablePointer<MemtablePosition>
  ) {
    guard position.pointee.generation != memtable.tree.pointee.generation else { return }
    let current = entry.pointee
    let target = MemtableTarget(current.key, current.keyCount, trailer: current.trailer)
    let (leaf, index) = memtable.tree.pointee.seek(target)
    assert(
      index < leaf.count && leaf.entries[index].key == current.key,
      "a memtable never moves or removes an entry")
    position.pointee.leaf = leaf
    position.pointee.index = index
  }

  /// Positions the cursor on `index` in `leaf`, or on the next leaf if `index` is past the end.
  @inline(__always)
  private func move(
    _ memtable: Memtable, _ position: UnsafeMutablePointer<MemtablePosition>, _ leaf: MemtableNode,
    _ index: Int
  ) {
    if index < leaf.count {
      loadEntry(memtable, position, leaf, index)
    } else if let next = leaf.next, next.count > 0 {
      loadEntry(memtable, position, next, 0)
    } else {
      entry.pointee.isValid = false
    }
  }

  /// Positions the cursor on the entry before `index` in `leaf`.
  private func moveBefore(
    _ memtable: Memtable, _ position: UnsafeMutablePointer<MemtablePosition>, _ leaf: MemtableNode,
    _ index: Int
  ) {
    if index > 0 {
      loadEntry(memtable, position, leaf, index - 1)
    } else if let previous = leaf.previous {
      loadEntry(memtable, position, previous, previous.count - 1)
    } else {
      entry.pointee.isValid = false
    }
  }

  /// Points ``entry`` at an entry of a leaf, and records its position.
  @inline(__always)
  private func loadEntry(
    _ memtable: Memtable, _ position: UnsafeMutablePointer<MemtablePosition>, _ leaf: MemtableNode,
    _ index: Int
  ) {
    let found = leaf.entries[index]
    position.pointee = MemtablePosition(
      leaf: leaf, index: index, generation: memtable.tree.pointee.generation)
    entry.pointee = Entry(
      isValid: true, key: found.key, keyCount: found.keyCount, prefix: leaf.prefixes[index],
      trailer: found.trailer, value: found.value, valueCount: found.valueCount)
  }
}
