import EngineAPI
import WideColumnEngine
import Topologies

/// A cursor over cells that it fetches from the replicas one page at a time. The pages start small
/// and grow, so a query with a LIMIT reads little, and a long scan takes few round trips.
final class PagedCells: CellSource {
  /// The live cells of a key range, in ascending order.
  struct Page {
    var cells: [ReplicaCell]
    /// The page has every live cell in this range.
    var covered: KeyRange
    /// In ascending order.
    var tombstones: [Tombstone] = []
  }

  /// Fetches the beginning of a range, or its end if the read is reversed.
  typealias Fetch = (KeyRange, _ isReversed: Bool, _ rowCount: Int) throws(EngineError) -> Page

  private static let rowCounts = 100...5000

  private let bounds: KeyRange
  private let fetch: Fetch
  private var rowCount: Int
  private var page = Page(cells: [], covered: KeyRange([], []))
  private var index = 0
  /// The tombstones of all pages so far, in ascending order.
  private var tombstones: [Tombstone] = []

  init(_ read: CellRead, fetch: @escaping Fetch) {
    bounds = KeyRange(read.ranges.first?.lower ?? [], read.ranges.last?.upper ?? [])
    // One more row, because the static columns count as one, and a reader looks one cell ahead.
    rowCount = min(read.rowLimit, Self.rowCounts.lowerBound) + 2
    self.fetch = fetch
  }

  var isValid: Bool { page.cells.indices.contains(index) }
  var key: [UInt8] { page.cells[index].key }
  var cell: [UInt8] { page.cells[index].value }

  func next() throws(EngineError) {
    if index + 1 < page.cells.count { index += 1 } else { try seek(to: key + [0]) }
  }

  func previous() throws(EngineError) {
    if index > 0 { index -= 1 } else { try seek(before: key) }
  }

  func seek(to target: [UInt8]) throws(EngineError) {
    let key = precedes(target, bounds.lower) ? bounds.lower : target
    var start = key
    if !precedes(key, page.covered.lower), !precedes(page.covered.upper, key), !page.covered.isEmpty
    {
      index = page.cells.partitionPoint { precedes($0.key, key) }
      start = page.covered.upper
    } else {
      index = -1
    }
    while !isValid, precedes(start, bounds.upper) {
      try load(KeyRange(start, bounds.upper), isReversed: false)
      (start, page.covered.lower, index) = (page.covered.upper, key, 0)
    }
  }

  func seek(before target: [UInt8]) throws(EngineError) {
    let key = precedes(bounds.upper, target) ? bounds.upper : target
    var end = key
    if !precedes(key, page.covered.lower), !precedes(page.covered.upper, key), !page.covered.isEmpty
    {
      index = page.cells.partitionPoint { precedes($0.key, key) } - 1
      end = page.covered.lower
    } else {
      index = -1
    }
    while !isValid, precedes(bounds.lower, end) {
      try load(KeyRange(bounds.lower, end), isReversed: true)
      (end, page.covered.upper, index) = (page.covered.lower, key, page.cells.count - 1)
    }
  }

  func tombstones(in range: KeyRange) -> ArraySlice<Tombstone> {
    let start = tombstones.partitionPoint { precedes($0.key, range.lower) }
    return tombstones[
      start..<max(start, tombstones.partitionPoint { precedes($0.key, range.upper) })]
  }

  private func load(_ range: KeyRange, isReversed: Bool) throws(EngineError) {
    page = try fetch(range, isReversed, rowCount)
    let (covered, known) = (page.covered, tombstones(in: page.covered).indices)
    let new = page.tombstones.filter {
      !precedes($0.key, covered.lower) && precedes($0.key, covered.upper)
    }
    tombstones.replaceSubrange(known, with: new)
    if !page.cells.isEmpty || page.covered != range {
      rowCount = min(2 * rowCount, Self.rowCounts.upperBound)
    }
  }

  private func precedes(_ one: [UInt8], _ other: [UInt8]) -> Bool {
    one.lexicographicallyPrecedes(other)
  }
}
