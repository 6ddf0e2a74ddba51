import EngineAPI

/// Reads a table page by page.
struct SequentialScan: PlanOperator {
  let reading: TableReading
  let filter: RowFilter
  /// The few rows that several pages give may be handed on together.
  let mayReadAhead: Bool

  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? {
    JoinRuntimeFilter.Source(relation: reading.relationID, column: reading.outputs[place].id)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let heap = context.session.heap(of: reading.relationID) else { return .empty }
    try SerializableReads(context)?.readTable(heap)
    heap.usage.scanCount += 1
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
  private var sieves: ScanRuntimeFilters
  private var nextPage = 0
  /// Of a page that was read ahead: it counts only if its rows are asked for.
  private var failure: EngineError?

  /// Nil before ``PageRuns/firstPage``, and if pages have to be read one by one.
  private var runs: PageRuns?
  private var hasTriedRuns = false
  /// What is left of the last run, the next batch last.
  private var ready: [Batch] = []

  private var filter: RowFilter { scan.filter }

  init(_ scan: SequentialScan, _ heap: Heap, _ context: ExecutionContext) {
    self.scan = scan
    (self.heap, self.context) = (heap, context)
    reader = scan.reading.reader(heap)
    pages = heap.pages
    sieves = ScanRuntimeFilters(context.notes.sieves, for: scan.reading.outputs)
  }

  func next() throws(EngineError) -> Batch? {
    if let failure { throw failure }
    while ready.isEmpty, nextPage < pages.count {
      if nextPage >= PageRuns.firstPage, !hasTriedRuns { beginRuns() }
      if let batches = runs?.next(of: heap, context) {
        (ready, nextPage) = (batches.reversed(), runs?.nextPage ?? nextPage)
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

  /// Runs pay where rows are left out, and nothing but their columns tells which.
  private func beginRuns() {
    hasTriedRuns = true
    let attributes = scan.reading.outputs.map(\.attribute)
    guard scan.mayReadAhead, attributes.allSatisfy({ $0 >= 0 }) else { return }
    // Of wide rows, the runs that are read ahead would hold much memory.
    let page = reader.batch(ofPage: nextPage).gathering(nil, firstColumns: attributes.count)
    guard page.sizeBytes <= StatementBudget.batchSizeBytes else { return }
    // A constant that fails is an error only if a row comes to it.
    let test = try? filter.condition?.evaluator.test(context)
    guard test != nil || filter.condition == nil && !sieves.isEmpty else { return }
    let task = PageRuns.Task(
      attributes: attributes, keptCount: scan.reading.keptCount,
      sieves: sieves.rested, test: test)
    runs = PageRuns(task, of: pages, from: nextPage)
  }

  /// A batch, and the rows of the next pages if it has few.
  private func filled(_ batch: consuming Batch) throws(EngineError) -> Batch {
    var result = batch
    // A LIMIT above pays for an eighth more at most.
    let isAhead = scan.mayReadAhead && nextPage >= JoinRuntimeFilter.pageCountMin
    let end = isAhead ? min(pages.count, nextPage + nextPage / 8) : nextPage
    do throws(EngineError) {
      while result.isThin, nextPage < end {
        guard let (page, rows) = try readPage() else { continue }
        page.append(rows, to: &result)
      }
    } catch {
      // A cursor must not keep it for a later statement.
      if error.category == .interrupted { throw error }
      failure = error
    }
    return result
  }

  /// The next page, and which of its rows are wanted: nil for all.
  /// - Returns: nil if none is.
  private func readPage() throws(EngineError) -> (PageBatch, [Int]?)? {
    try context.checkInterrupt()
    let number = nextPage
    nextPage += 1
    context.work.notePage(pages[number], of: heap)
    var page: PageBatch
    if let places = pages[number].visiblePlaces(context.visibility) {
      if places.isEmpty { return nil }
      page = PageBatch(reader.batch(ofPage: number, places: places))
    } else {
      page = reader.batch(ofPage: number)
    }
    let candidates = sieves.rows(of: &page, &context.work)
    if candidates?.isEmpty == true { return nil }
    for place in filter.condition?.columns ?? [] { page.unpack(place) }
    let rows = try filter.rows(of: page.batch, among: candidates, context)
    return rows?.count ?? page.count > 0 ? (page, rows) : nil
  }
}
