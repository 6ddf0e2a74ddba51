import EngineAPI

/// The pages of a large scan, read some runs ahead of their use by whichever core is free.
///
///     pages   … 63 │ 64 … 71 │ 72 … 79 │ 80 … 87 │ …
///                    handed on   offered   offered
///
/// A run has the columns of its pages as values, and conditions that need nothing else. Runs are
/// handed on in order and counted then, so neither rows nor counts tell of a second core.
///
/// **Source:** Leis et al., "Morsel-Driven Parallelism", 2014. **Differs:** a morsel ends at the
/// scan; joins and aggregates take its rows on the engine's own core meanwhile.
struct PageRuns {
  /// Before this page a scan has no runs: a LIMIT above pays for an eighth more at most.
  static let firstPage = 8 * pagesPerRun
  private static let pagesPerRun = 8
  private static let offerCountMax = 8

  /// What is done with each page.
  struct Task: Sendable {
    /// Of the columns that are read; the first ``keptCount`` are handed on.
    let attributes: [Int]
    let keptCount: Int
    let sieves: ScanRuntimeFilters
    let test: RowTest?
  }

  /// What has come of a run.
  private struct Yield: Sendable {
    var batches: [Batch] = []
    var work = WorkCounts()
  }

  private let task: Task
  private let pages: [HeapPage]
  private var offers: [() -> Yield?] = []
  /// The first page that has not been handed on.
  private(set) var nextPage: Int

  init(_ task: Task, of pages: [HeapPage], from first: Int) {
    (self.task, self.pages, nextPage) = (task, pages, first)
  }

  /// The rows of the next run.
  /// - Returns: nil if the test has no loop for one of its pages; then nothing has happened.
  mutating func next(of heap: Heap, _ context: ExecutionContext) -> [Batch]? {
    while offers.count < Self.offerCountMax, case let run = run(offers.count), !run.isEmpty {
      let contents = run.map { $0.content(for: context.visibility) }
      offers.append(context.budget.offer { [task] in Self.read(contents, task) })
    }
    guard let yield = offers.removeFirst()() else { return nil }
    for page in run(0) { context.work.notePage(page, of: heap) }
    context.work = context.work + yield.work
    nextPage += run(0).count
    return yield.batches
  }

  /// - Parameter number: 0 for the next one.
  private func run(_ number: Int) -> ArraySlice<HeapPage> {
    pages.dropFirst(nextPage + number * Self.pagesPerRun).prefix(Self.pagesPerRun)
  }

  private static func read(_ contents: [HeapPage.Content], _ task: Task) -> Yield? {
    var (yield, sieves) = (Yield(), task.sieves)
    for content in contents where content.visiblePlaces?.isEmpty != true {
      var page = content.batch(of: task.attributes)
      var rows = sieves.rows(of: &page, &yield.work)
      if let test = task.test, rows?.isEmpty != true {
        guard let passing = test.rowsOfPage(&page, rows) else { return nil }
        yield.work.filtered += (rows?.count ?? page.count) - passing.count
        rows = passing.count == page.count ? nil : passing
      }
      guard rows?.isEmpty != true else { continue }
      if let last = yield.batches.indices.last, yield.batches[last].isThin {
        page.append(rows, to: &yield.batches[last])
      } else {
        yield.batches.append(page.gathering(rows, firstColumns: task.keptCount))
      }
    }
    return yield
  }
}
