import EngineAPI

/// Fetches the rows found by bitmap index scans, in heap order and without duplicates.
struct BitmapHeapScan: RowOperator {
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
    let heap = try context.session.database.heap(reading.heapID)
    let versions = try visibleVersions(heap, context)
    let isExact = try (versions.count > 8 ? source.lossyScan : nil)?.isExact(context) == true
    let reader = reading.reader(heap, onlyKept: isExact && filter.condition == nil)
    var next = 0
    return BatchStream { () throws(EngineError) in
      while next < versions.count {
        try context.checkInterrupt()
        let end = min(next + ColumnVector.batchRowCountMax, versions.count)
        defer { next = end }
        var part = Array(versions[next..<end])
        var batch = reader.batch(of: part)
        if !isExact, let rows = try recheck.rows(of: batch, among: nil, context) {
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

  var canPush: Bool { recheck.condition == nil && source.facts.rows <= 32 }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let heap = try context.session.database.heap(reading.heapID)
    _ = try reading.push(visibleVersions(heap, context), of: heap, filter, context, to: take)
  }

  private func visibleVersions(_ heap: Heap, _ context: ExecutionContext) throws(EngineError)
    -> [Int]
  {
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
    return versions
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
