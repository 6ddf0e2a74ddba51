import Containers

/// Merges several sources into one ordered sequence, using a heap of cursors.
///
/// It is not reference counted, so its creator must free it. Call ``next()`` after a forward seek
/// and ``previous()`` after a backward seek. Changing direction requires a seek.
struct MergingCursor: HeapOrder {
  let sources: [SourceCursor]
  /// A heap of the indexes of the valid sources, with the current one at the top.
  private let heap: UnsafeMutablePointer<Int>
  private let entries: UnsafeMutablePointer<UnsafeMutablePointer<SourceCursor.Entry>>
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
    @inline(__always) get { entries[heap[0]] }
  }

  var source: EntrySource { sources[heap[0]].source }

  mutating func seekToFirst() throws(StorageError) {
    count = 0
    for source in sources { try source.seekToFirst() }
    rebuild(isForward: true)
  }

  mutating func seek(_ target: MemtableTarget) throws(StorageError) {
    count = 0
    for source in sources { try source.seek(target) }
    rebuild(isForward: true)
  }

  mutating func seekToLast() throws(StorageError) {
    count = 0
    for source in sources { try source.seekToLast() }
    rebuild(isForward: false)
  }

  /// Seeks to the last entry before the target's key and trailer.
  mutating func seek(before target: MemtableTarget) throws(StorageError) {
    count = 0
    for source in sources { try source.seek(before: target) }
    rebuild(isForward: false)
  }

  @inline(__always)
  mutating func next() throws(StorageError) {
    let top = heap[0]
    do throws(StorageError) { try sources[top].next() } catch {
      count = 0
      throw error
    }
    fixTop(top)
  }

  mutating func previous() throws(StorageError) {
    let top = heap[0]
    do throws(StorageError) { try sources[top].previous() } catch {
      count = 0
      throw error
    }
    fixTop(top)
  }

  @inline(__always)
  private mutating func fixTop(_ top: Int) {
    if !entries[top].pointee.isValid {
      count &-= 1
      if count == 0 { return }
      heap[0] = heap[count]
    }
    if count > 1 { sink(0) }
  }

  private mutating func rebuild(isForward: Bool) {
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

  @inline(__always)
  func precedes(_ a: Int, _ b: Int) -> Bool {
    let x = entries[a]
    let y = entries[b]
    if x.pointee.prefix != y.pointee.prefix {
      return (x.pointee.prefix < y.pointee.prefix) == isForward
    }
    let order = compareBytes(
      x.pointee.key, x.pointee.keyCount, y.pointee.key, y.pointee.keyCount)
    if order != 0 { return (order < 0) == isForward }
    if x.pointee.trailer != y.pointee.trailer {
      return (x.pointee.trailer > y.pointee.trailer) == isForward
    }
    return a < b
  }
}
