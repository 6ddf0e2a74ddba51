import EngineAPI

/// Reads a table page by page.
struct SequentialScan: PlanOperator {
  let reading: TableReading
  let filter: RowFilter
  /// Whether the scan may read ahead to combine sparse results from several pages into one batch.
  let mayReadAhead: Bool

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    JoinRuntimeFilter.Source(relation: reading.relationID, column: reading.outputs[columnIndex].id)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(reading.heapID)
    try context.session.database.remote?.fetchAll(heap.id)
    try SerializableReads(context)?.readTable(heap)
    heap.usage.scanCount += 1
    heap.recorder?.noteUse(of: heap.collection)
    let run = SequentialScanRun(self, heap, context)
    return BatchStream { () throws(EngineError) in try run.next() }
  }
}

/// One execution of a sequential scan.
private final class SequentialScanRun {
  private let scan: SequentialScan
  private let heap: Heap
  private let reader: HeapReader
  private let context: ExecutionContext
  private let pages: [HeapPage]
  private var runtimeFilters: ScanRuntimeFilters
  private var nextPage = 0
  private var blocks: PageReader
  private let blockCount: Int
  /// An error from a page that was read ahead. It is thrown only if that page's rows are requested.
  private var deferredError: EngineError?

  /// The parallel read-ahead. Nil before ``PageRuns/firstPage``, or if pages must be read one at a
  /// time.
  private var runs: PageRuns?
  private var hasTriedRuns = false
  /// The remaining batches of the last run, in reverse order.
  private var ready: [Batch] = []

  private var filter: RowFilter { scan.filter }

  init(_ scan: SequentialScan, _ heap: Heap, _ context: ExecutionContext) {
    self.scan = scan
    (self.heap, self.context) = (heap, context)
    reader = scan.reading.reader(heap)
    pages = heap.pages
    (blocks, blockCount) = (PageReader(heap, context), heap.blockCount)
    runtimeFilters = ScanRuntimeFilters(
      context.operatorState.runtimeFilters, for: scan.reading.outputs)
  }

  func next() throws(EngineError) -> Batch? {
    if let deferredError { throw deferredError }
    while ready.isEmpty, nextPage < pages.count {
      if nextPage >= PageRuns.firstPage, !hasTriedRuns { beginRuns() }
      if let batches = runs?.next(of: heap, context) {
        (ready, nextPage) = (batches.reversed(), runs?.nextPage ?? nextPage)
        blocks.scan(to: nextPage, of: pages.count, blockCount: blockCount)
        try context.budget.check(
          taking: batches.reduce(StatementBudget.batchSizeBytes) { $0 + $1.sizeBytes })
        continue
      }
      runs = nil
      if let (page, rows) = try readPage() {
        return try filled(page.gathering(rows, firstColumns: scan.reading.keptCount))
      }
    }
    return ready.popLast()
  }

  /// Starts parallel read-ahead if the scan filters rows and the filter depends only on their
  /// columns.
  private func beginRuns() {
    hasTriedRuns = true
    let attributes = scan.reading.outputs.map(\.attribute)
    guard scan.mayReadAhead, attributes.allSatisfy({ $0 >= 0 }), context.meter?.limitedScan == nil
    else { return }
    // With wide rows, read-ahead would use too much memory.
    let page = reader.batch(ofPage: nextPage).gathering(nil, firstColumns: attributes.count)
    guard page.sizeBytes <= StatementBudget.batchSizeBytes else { return }
    // A failing constant expression must raise its error only when a row reaches it.
    let test = try? filter.condition?.evaluator.test(context)
    guard test != nil || filter.condition == nil && !runtimeFilters.isEmpty else { return }
    let task = PageRuns.Task(
      attributes: attributes, keptCount: scan.reading.keptCount,
      runtimeFilters: runtimeFilters.reactivated, test: test,
      reportsRows: heap.recorder?.acceptsReads == true)
    runs = PageRuns(task, of: pages, from: nextPage)
  }

  /// Tops up a small batch with rows from the following pages.
  private func filled(_ batch: consuming Batch) throws(EngineError) -> Batch {
    var result = batch
    // Limit read-ahead to one eighth of the pages read so far, in case a LIMIT stops the scan.
    let isAhead = scan.mayReadAhead && nextPage >= JoinRuntimeFilter.pageCountMin
    let end = isAhead ? min(pages.count, nextPage + nextPage / 8) : nextPage
    do throws(EngineError) {
      while result.isUnderfilled, nextPage < end {
        guard let (page, rows) = try readPage() else { continue }
        page.append(rows, to: &result)
      }
    } catch {
      // Do not defer an interrupt: a cursor would raise it in a later statement.
      if error.category == .interrupted { throw error }
      deferredError = error
    }
    return result
  }

  /// Reads the next page and returns it with its matching rows (nil for all rows).
  /// - Returns: nil if no row matches.
  private func readPage() throws(EngineError) -> (PageBatch, [Int]?)? {
    try context.checkInterrupt()
    let number = nextPage
    nextPage += 1
    context.work.countPage(pages[number], of: heap)
    blocks.scan(to: nextPage, of: pages.count, blockCount: blockCount)
    var page: PageBatch
    let slots = pages[number].visibleSlots(context.visibility)
    if let slots {
      if slots.isEmpty { return nil }
      page = PageBatch(reader.batch(ofPage: number, slots: slots))
    } else {
      page = reader.batch(ofPage: number)
    }
    let candidates = runtimeFilters.rows(of: &page, &context.work)
    if candidates?.isEmpty == true { return nil }
    for columnIndex in filter.condition?.columns ?? [] { page.unpack(columnIndex) }
    let rows = try filter.rows(of: page.batch, among: candidates, context)
    context.meter?.limitedScan?.postponeRemovals(besides: rows, of: page.count)
    heap.recorder?.noteReads(page: number, slots: slots, at: rows, in: heap)
    return rows?.count ?? page.count > 0 ? (page, rows) : nil
  }
}
