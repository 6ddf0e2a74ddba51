import EngineAPI

/// A gateway's sequential scan below a LIMIT. It returns the rows that the heap already has, and
/// fetches more only when those run out.
struct PagedTableScan: PlanOperator {
  let whole: SequentialScan
  let firstRowCount: Int

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let (database, reading) = (context.session.database, whole.reading)
    let heap = try database.heap(reading.heapID)
    var fetch = PagedFetch(.all, in: nil, rowCount: firstRowCount)
    guard let remote = database.remote, try remote.fetchNext(&fetch, of: heap.id) != nil else {
      return try whole.open(context)
    }
    var (next, hasMore) = (0, true)
    return BatchStream { () throws(EngineError) in
      while next < heap.versionCount || hasMore {
        try context.checkInterrupt()
        guard next < heap.versionCount else {
          hasMore = try remote.fetchNext(&fetch, of: heap.id) != nil
          continue
        }
        let end = min(next + ColumnVector.batchRowCountMax, heap.versionCount)
        let versions = (next..<end).filter { heap.isVisible($0, to: context.visibility) }
        next = end
        guard !versions.isEmpty else { continue }
        context.work.countFetch(of: versions)
        let batch = reading.reader(heap).batch(of: versions)
        if let result = try whole.filter.apply(batch, of: versions, in: heap, context) {
          return result
        }
      }
      return nil
    }
  }
}

/// Divides one range of a gateway's index scan into the parts that are fetched one by one.
///
/// A page can end among entries with equal keys, so the next part starts at that key again.
final class IndexPager {
  private var fetch: PagedFetch
  private let heap: ObjectID
  /// The bounds of the rest of the range, in scan order. `from` is nil after the last part.
  private var from: TreeKey?
  private let end: TreeKey
  private var returned: Set<Int> = []

  init(_ fetch: PagedFetch, of heap: ObjectID, lower: TreeKey, upper: TreeKey) {
    (self.fetch, self.heap) = (fetch, heap)
    (from, end) = fetch.isBackward ? (upper, lower) : (lower, upper)
  }

  /// Fetches the next part, and returns its bounds in scan order.
  func next(from remote: any RemoteStorage) throws(EngineError) -> (from: TreeKey, end: TreeKey)? {
    guard let start = from else { return nil }
    guard let key = try remote.fetchNext(&fetch, of: heap) else {
      from = nil
      return (start, end)
    }
    from = fetch.isBackward ? .above(key) : .below(key)
    return (start, fetch.isBackward ? .below(key) : .above(key))
  }

  /// Whether the scan meets a row version for the first time.
  func isNew(_ version: Int) -> Bool { returned.insert(version).inserted }
}
