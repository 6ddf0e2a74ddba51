import EngineAPI

/// Parallel read-ahead for a large scan: runs of consecutive pages are filtered by whichever core
/// is free.
///
///     pages   … 63 │ 64 … 71 │ 72 … 79 │ 80 … 87 │ …
///                     returned   queued    queued
///
/// A run needs only its pages' columns, as values, and self-contained conditions. Runs are returned
/// in order and counted on return, so results and work counters do not depend on parallelism.
///
/// **Source:** Leis et al., "Morsel-Driven Parallelism", 2014. **Differs:** a morsel covers only
/// the scan; joins and aggregates consume its rows concurrently on the engine's own core.
struct PageRuns {
  /// The page at which read-ahead starts. This limits the wasted work under a LIMIT to one eighth.
  static let firstPage = 8 * pagesPerRun
  private static let pagesPerRun = 8
  private static let pendingRunCountMax = 8

  /// The columns to read and the filters to apply on each page.
  struct Task: Sendable {
    /// The attributes to read. The first ``keptCount`` are output.
    let attributes: [Int]
    let keptCount: Int
    let runtimeFilters: ScanRuntimeFilters
    let test: RowTest?
    /// Whether an open view marks the matching rows.
    let reportsRows: Bool
  }

  /// The batches and work counters produced by one run of pages.
  private struct RunResult: Sendable {
    var batches: [Batch] = []
    var work = WorkCounts()
    /// The matching rows of each page, by its offset in the run. See ``Task/reportsRows``.
    var matches: [(offset: Int, slots: [Int]?, rows: [Int]?)] = []
  }

  private let task: Task
  private let pages: [HeapPage]
  private var pendingRuns: [() -> RunResult?] = []
  /// The first page that has not been returned yet.
  private(set) var nextPage: Int

  init(_ task: Task, of pages: [HeapPage], from first: Int) {
    (self.task, self.pages, nextPage) = (task, pages, first)
  }

  /// Returns the matching rows of the next run of pages.
  /// - Returns: nil, without advancing, if the predicate does not support a page's storage format.
  mutating func next(of heap: Heap, _ context: ExecutionContext) -> [Batch]? {
    while pendingRuns.count < Self.pendingRunCountMax, case let run = run(pendingRuns.count),
      !run.isEmpty
    {
      let contents = run.map { $0.content(for: context.visibility) }
      pendingRuns.append(context.budget.offer { [task] in Self.read(contents, task) })
    }
    guard let yield = pendingRuns.removeFirst()() else { return nil }
    for page in run(0) { context.work.countPage(page, of: heap) }
    context.work = context.work + yield.work
    for (offset, slots, rows) in yield.matches {
      heap.recorder?.noteReads(page: nextPage + offset, slots: slots, at: rows, in: heap)
    }
    nextPage += run(0).count
    return yield.batches
  }

  /// - Parameter number: the run's offset from the current position; 0 is the next run.
  private func run(_ number: Int) -> ArraySlice<HeapPage> {
    pages.dropFirst(nextPage + number * Self.pagesPerRun).prefix(Self.pagesPerRun)
  }

  private static func read(_ contents: [HeapPage.Content], _ task: Task) -> RunResult? {
    var (yield, filters) = (RunResult(), task.runtimeFilters)
    for (offset, content) in contents.enumerated() where content.visibleSlots?.isEmpty != true {
      var page = content.batch(of: task.attributes)
      var rows = filters.rows(of: &page, &yield.work)
      if let test = task.test, rows?.isEmpty != true {
        guard let passing = test.rowsOfPage(&page, rows) else { return nil }
        yield.work.filtered += (rows?.count ?? page.count) - passing.count
        rows = passing.count == page.count ? nil : passing
      }
      guard rows?.isEmpty != true else { continue }
      if task.reportsRows { yield.matches.append((offset, content.visibleSlots, rows)) }
      if let last = yield.batches.indices.last, yield.batches[last].isUnderfilled {
        page.append(rows, to: &yield.batches[last])
      } else {
        yield.batches.append(page.gathering(rows, firstColumns: task.keptCount))
      }
    }
    return yield
  }
}
