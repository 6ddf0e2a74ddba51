import EngineAPI

/// Fetches the rows found by bitmap index scans, in heap order and without duplicates.
struct BitmapHeapScan: PlanOperator {
  /// The bitmap node that supplies the row version numbers.
  let source: PlanNode
  let reading: TableReading
  /// The conditions of GIN and BRIN indexes, whose candidates may not satisfy them.
  let recheck: RowFilter
  /// All other conditions, because the bitmap does not record which OR branch matched.
  let filter: RowFilter
  /// Whether the bitmap is lossy: it has all rows of each heap block that may contain a match.
  let hasWholeBlocks: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let heap = context.session.heap(of: reading.relationID) else { return .empty }
    let reader = reading.reader(heap)
    var versions = try source.versions(context)
    context.work.countFetch(of: versions)
    var pages = PageReader(heap, context)
    let blockCount = pages.fetchInPageOrder(versions)
    if hasWholeBlocks {
      context.meter?.record(lossyBlockCount: blockCount)
    } else {
      context.work.heapBlocks += blockCount
    }
    versions.removeAll { $0 >= heap.versionCount || !context.visibility.sees(heap.version($0)) }
    heap.usage.fetchCount += versions.count
    var next = 0
    return BatchStream { () throws(EngineError) in
      while next < versions.count {
        try context.checkInterrupt()
        let end = min(next + ColumnVector.batchRowCountMax, versions.count)
        defer { next = end }
        var part = Array(versions[next..<end])
        var batch = reader.batch(of: part)
        if let rows = try recheck.rows(of: batch, among: nil, context) {
          context.work.filtered -= part.count - rows.count
          context.meter?.record(failedRecheckCount: part.count - rows.count)
          if rows.isEmpty { continue }
          (part, batch) = (rows.map { part[$0] }, batch.gathering(rows))
        }
        if let result = try filter.apply(batch, of: part, in: heap, context) { return result }
      }
      return nil
    }
  }
}

extension PlanNode {
  /// Runs a bitmap node and returns the row version numbers that it finds.
  func versions(_ context: ExecutionContext) throws(EngineError) -> [Int] {
    let batch = try open(context).collect(columnCount: 1, context.budget)
    guard case .ints(let values) = batch.columns.first?.storage else { return [] }
    return values.map { Int($0) }
  }
}
