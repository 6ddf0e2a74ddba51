/// Deterministic counts of a statement's work, independent of the machine and the clock.
struct WorkCounts: Equatable, Sendable {
  /// Heap page accesses, counting repeats.
  var heapPages = 0
  /// Index page accesses: one root-to-leaf path per lookup.
  var indexPages = 0
  /// Row versions examined by scans, whether visible or not.
  var versions = 0
  /// Rows removed by filter conditions.
  var filtered = 0
  /// Rows removed in scans by a join's runtime filter.
  var sieved = 0
  /// Row pairs produced by joins, before their residual conditions.
  var pairs = 0
  /// Row pairs removed by residual join conditions.
  var filteredPairs = 0
  /// Rows that an index-only scan still had to fetch from the heap.
  var heapFetches = 0
  /// The 8 kB pages that a bitmap scan visited in the page model.
  var heapBlocks = 0
  /// Rows inserted, updated or deleted.
  var written = 0

  /// The total work: each page, row version, pair and written row counts as one unit.
  var units: Int { pages + versions + pairs + written }

  var pages: Int { heapPages + indexPages }

  /// Counts a scan of one heap page.
  mutating func countPage(_ page: HeapPage, of heap: Heap) {
    heapPages += 1
    versions += page.count
    heap.usage.rowCount += page.count
  }

  /// Counts an index lookup and the heap fetches for the row versions that it found.
  mutating func countLookup(in index: BTreeIndex, found: [Int]) {
    countEntries(in: index, count: found.count)
    countFetch(of: found)
  }

  /// Counts the heap pages read to fetch row versions found by an index.
  mutating func countFetch(of versions: [Int]) {
    var last = -1
    for version in versions where version / HeapPage.rowCountMax != last {
      last = version / HeapPage.rowCountMax
      heapPages += 1
    }
  }

  /// Counts an index lookup without heap fetches.
  mutating func countEntries(in index: BTreeIndex, count: Int) {
    let height = index.height
    indexPages += height
    versions += count
    index.usage.rowCount += count
  }

  static func + (a: WorkCounts, b: WorkCounts) -> WorkCounts { a.combined(b, +) }

  static func - (a: WorkCounts, b: WorkCounts) -> WorkCounts { a.combined(b, -) }

  func scaled(by factor: Double) -> WorkCounts {
    combined(self) { count, _ in Int(Double(count) * factor) }
  }

  /// The counts with negative values replaced by zero.
  var clamped: WorkCounts { combined(self) { count, _ in max(0, count) } }

  private func combined(_ other: WorkCounts, _ operation: (Int, Int) -> Int) -> WorkCounts {
    WorkCounts(
      heapPages: operation(heapPages, other.heapPages),
      indexPages: operation(indexPages, other.indexPages),
      versions: operation(versions, other.versions), filtered: operation(filtered, other.filtered),
      sieved: operation(sieved, other.sieved), pairs: operation(pairs, other.pairs),
      filteredPairs: operation(filteredPairs, other.filteredPairs),
      heapFetches: operation(heapFetches, other.heapFetches),
      heapBlocks: operation(heapBlocks, other.heapBlocks),
      written: operation(written, other.written))
  }
}
