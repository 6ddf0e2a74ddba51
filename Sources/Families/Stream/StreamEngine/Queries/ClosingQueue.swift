import Containers

/// The open windows of a query, ordered by the stream time at which they close.
///
/// Each record postpones a session window's close, but its entry is not moved. The caller must
/// check each window that it pops, and add it again if it is still open.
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

  /// Removes and returns a window whose scheduled close is at or before `time`.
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
