import Containers

/// The open windows of a query, ordered by the stream time at which they close.
///
/// A session closes later with each record. Its entry stays where it is, so the caller must check
/// each window that it takes out, and add it again if it is still open.
struct ClosingQueue {
  private struct Entry {
    var time: Int64
    var key: QueryPipeline.GroupKey
  }

  private struct Order: HeapOrder {
    func precedes(_ a: Entry, _ b: Entry) -> Bool { a.time < b.time }
  }

  private var heap = BinaryHeap(Order())
  /// The time of each window's valid entry in the heap.
  private var times: [QueryPipeline.GroupKey: Int64] = [:]

  mutating func add(_ key: QueryPipeline.GroupKey, closingAt time: Int64) {
    if let known = times[key], known <= time { return }
    times[key] = time
    heap.insert(Entry(time: time, key: key))
  }

  /// Takes out a window that may be closed at a time.
  mutating func pop(dueAt time: Int64) -> QueryPipeline.GroupKey? {
    while let entry = heap.first, entry.time <= time {
      heap.remove(at: 0)
      guard times[entry.key] == entry.time else { continue }
      times[entry.key] = nil
      return entry.key
    }
    return nil
  }
}
