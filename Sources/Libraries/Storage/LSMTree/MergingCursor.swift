import Containers

/// The merge iterator: a k-way merge of sorted sources into one sorted sequence.
///
///     source 0   memtable   a·9            c·5
///     source 1   SSTable         a·4  b·7            key·sequence number
///     source 2   SSTable                        c·2
///     merged                a·9  a·4  b·7  c·5  c·2
///
/// A binary heap orders the sources by their current entries. A step advances the source at the top
/// and restores the heap, in O(log k) comparisons. The merge returns every version and tombstone;
/// ``ResolvingCursor`` and ``MergeJob`` decide which ones matter.
///
/// Invariants:
/// 1. Moving forward, keys ascend and the versions of a key come newest first. Moving backward,
///    both orders are reversed.
/// 2. The tie rule: of two entries with the same key and trailer (sequence number and kind), the
///    one from the lower source index comes first, in both directions. Otherwise the order of the
///    sources does not matter, because sequence numbers decide which version is newer.
/// 3. The heap holds exactly the valid sources, and none of them precedes its parent. Each step
///    asserts this order at the top.
/// 4. ``next()`` follows a forward seek and ``previous()`` a backward seek, so changing direction
///    requires a seek. Both assert this.
/// 5. After an error the cursor is invalid until the next seek.
///
/// Copies of this struct share its heap, so exactly one owner calls ``free()``: ``MergeJob`` in its
/// `deinit`, or ``ResolvingCursor`` when its ``LSMIterator`` is released. The sources are reference
/// counted.
///
/// **Source:** LevelDB's `MergingIterator`. **Differs:** LevelDB scans all sources at each step
/// instead of keeping a heap, and repositions them itself when the direction changes.
struct MergingCursor: HeapOrder {
  let sources: [SourceCursor]
  /// A heap of the indexes of the valid sources, with the current one at the top.
  private let heap: UnsafeMutablePointer<Int>
  /// The address of each source's current entry, so that a comparison need not access the source.
  private let entries: UnsafeMutablePointer<UnsafeMutablePointer<SourceCursor.Entry>>
  /// The number of sources in the heap.
  private var count = 0
  private var isForward = true

  init(_ sources: [SourceCursor]) {
    self.sources = sources
    heap = .allocate(capacity: max(1, sources.count))
    entries = .allocate(capacity: max(1, sources.count))
    for (index, source) in sources.enumerated() {
      (entries + index).initialize(to: source.entry)
    }
  }

  func free() {
    heap.deallocate()
    entries.deallocate()
  }

  var isValid: Bool { @inline(__always) get { count > 0 } }

  /// The current entry. Requires ``isValid``.
  var entry: UnsafeMutablePointer<SourceCursor.Entry> {
    @inline(__always) get {
      assert(isValid, "only a valid merge has a current entry")
      return entries[heap[0]]
    }
  }

  /// The memtable or SSTable that holds the current entry. Requires ``isValid``.
  var source: EntrySource { sources[heap[0]].source }

  mutating func seekToFirst() throws(StorageError) {
    count = 0
    for source in sources { try source.seekToFirst() }
    buildHeap(isForward: true)
  }

  /// Seeks to the first entry at or after the target's key and trailer.
  mutating func seek(_ target: MemtableTarget) throws(StorageError) {
    count = 0
    for source in sources { try source.seek(target) }
    buildHeap(isForward: true)
  }

  mutating func seekToLast() throws(StorageError) {
    count = 0
    for source in sources { try source.seekToLast() }
    buildHeap(isForward: false)
  }

  /// Seeks to the last entry before the target's key and trailer.
  mutating func seek(before target: MemtableTarget) throws(StorageError) {
    count = 0
    for source in sources { try source.seek(before: target) }
    buildHeap(isForward: false)
  }

  @inline(__always)
  mutating func next() throws(StorageError) {
    assert(isValid && isForward, "next() requires a valid merge that is moving forward")
    let top = heap[0]
    do throws(StorageError) { try sources[top].next() } catch {
      count = 0
      throw error
    }
    restoreHeap(afterMoving: top)
  }

  mutating func previous() throws(StorageError) {
    assert(isValid && !isForward, "previous() requires a valid merge that is moving backward")
    let top = heap[0]
    do throws(StorageError) { try sources[top].previous() } catch {
      count = 0
      throw error
    }
    restoreHeap(afterMoving: top)
  }

  /// Moves the top source down to its new position, or removes it if it is exhausted.
  @inline(__always)
  private mutating func restoreHeap(afterMoving top: Int) {
    if !entries[top].pointee.isValid {
      count &-= 1
      if count == 0 { return }
      heap[0] = heap[count]
    }
    if count > 1 { sink(0) }
    assert(isTopFirst, "the source at the top of the heap precedes its children")
  }

  /// Builds the heap from the valid sources after a seek, bottom-up in O(k).
  private mutating func buildHeap(isForward: Bool) {
    self.isForward = isForward
    for index in sources.indices where entries[index].pointee.isValid {
      heap[count] = index
      count += 1
    }
    for index in stride(from: count / 2 - 1, through: 0, by: -1) { sink(index) }
  }

  @inline(__always)
  private func sink(_ start: Int) {
    siftDown(start, in: UnsafeMutableBufferPointer(start: heap, count: count))
  }

  private var isTopFirst: Bool {
    (count < 2 || precedes(heap[0], heap[1])) && (count < 3 || precedes(heap[0], heap[2]))
  }

  /// Whether the entry of source `a` comes before that of source `b` (invariants 1 and 2).
  @inline(__always)
  func precedes(_ a: Int, _ b: Int) -> Bool {
    let x = entries[a]
    let y = entries[b]
    // The first eight bytes of the keys decide most comparisons.
    if x.pointee.prefix != y.pointee.prefix {
      return (x.pointee.prefix < y.pointee.prefix) == isForward
    }
    let order = compareBytes(
      x.pointee.key, x.pointee.keyCount, y.pointee.key, y.pointee.keyCount)
    if order != 0 { return (order < 0) == isForward }
    // The same key: a higher trailer is a newer version.
    if x.pointee.trailer != y.pointee.trailer {
      return (x.pointee.trailer > y.pointee.trailer) == isForward
    }
    return a < b
  }
}
