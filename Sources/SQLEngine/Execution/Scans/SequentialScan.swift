import Core

/// Reads a table page by page.
struct SequentialScan: PlanOperator {
  let reading: TableReading
  let filter: RowFilter
  /// The few rows that several pages give may be handed on together.
  let mayReadAhead: Bool

  func source(ofColumnAt place: Int) -> KeySieve.Source? {
    KeySieve.Source(relation: reading.relationID, column: reading.outputs[place].id)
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
  /// With fewer rows, a batch costs the nodes above more than its rows do.
  private static let rowCountMin = ColumnVector.batchRowCountMax / 2

  private struct Sieve {
    /// Of its column among those that are read.
    let place: Int
    let bits: IntegerBits
    /// It is not asked before this page, as it has let nearly all rows pass.
    var restsUntil = 0
  }

  private let filter: RowFilter
  private let mayReadAhead: Bool
  private let heap: Heap
  private let reader: HeapReader
  private let context: ExecutionContext
  private let pages: [HeapPage]
  /// The finest first.
  private var sieves: [Sieve]
  private var nextPage = 0
  /// Of a page that was read ahead: it counts only if its rows are asked for.
  private var failure: EngineError?

  init(_ scan: SequentialScan, _ heap: Heap, _ context: ExecutionContext) {
    (filter, mayReadAhead) = (scan.filter, scan.mayReadAhead)
    (self.heap, self.context) = (heap, context)
    reader = scan.reading.reader(heap)
    pages = heap.pages
    sieves = context.notes.sieves.compactMap { sieve in
      scan.reading.outputs.firstIndex { $0.id == sieve.column }
        .map { Sieve(place: $0, bits: sieve.bits) }
    }
    if sieves.count > 1 { sieves.sort { $0.bits.density < $1.bits.density } }
  }

  func next() throws(EngineError) -> Batch? {
    if let failure { throw failure }
    var first: Batch?
    while first == nil, nextPage < pages.count {
      if let (page, rows) = try readPage() { first = filter.kept(page, rows) }
    }
    guard var result = first.take() else { return nil }
    // A LIMIT above pays for an eighth more at most.
    let isAhead = mayReadAhead && nextPage >= KeySieve.pageCountMin
    let end = isAhead ? min(pages.count, nextPage + nextPage / 8) : nextPage
    do throws(EngineError) {
      while result.count < Self.rowCountMin, nextPage < end {
        guard let (page, rows) = try readPage() else { continue }
        result.append(page, at: rows ?? Array(0..<page.count))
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
  private func readPage() throws(EngineError) -> (Batch, [Int]?)? {
    try context.checkInterrupt()
    let number = nextPage
    nextPage += 1
    context.work.notePage(pages[number], of: heap)
    let page: Batch
    if let places = pages[number].visiblePlaces(context.visibility) {
      if places.isEmpty { return nil }
      page = reader.batch(ofPage: number, places: places)
    } else {
      page = reader.batch(ofPage: number)
    }
    let rows = try filter.rows(of: page, among: sieved(page), context)
    return rows?.count ?? page.count > 0 ? (page, rows) : nil
  }

  /// The rows whose keys joins may have; nil for all.
  private func sieved(_ page: Batch) -> [Int]? {
    var rows: [Int]?
    for index in sieves.indices where sieves[index].restsUntil <= nextPage {
      guard case .ints(let values) = page.columns[sieves[index].place].storage else { continue }
      let (before, kept) = (
        rows?.count ?? page.count, sieves[index].bits.rows(in: values, among: rows)
      )
      if kept.count * 8 > before * 7, before >= 64 {
        sieves[index].restsUntil = nextPage + 16
      } else {
        rows = kept
      }
    }
    context.work.sieved += page.count - (rows?.count ?? page.count)
    return rows
  }
}
