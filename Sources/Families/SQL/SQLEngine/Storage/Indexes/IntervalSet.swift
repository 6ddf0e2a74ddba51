/// Closed intervals of keys, arranged to find those that overlap a given one.
///
/// Intervals are kept in sorted runs that at least halve in size, so adding one takes amortized
/// polylogarithmic time. Each run is an implicit search tree that knows the highest upper bound of
/// each subtree.
///
/// **Source:** Cormen et al., "Introduction to Algorithms", interval trees; Bentley and Saxe,
/// "Decomposable Searching Problems I", 1980.
final class IntervalSet {
  /// The extent of one row version's range.
  struct Entry {
    var lower: TreeKey
    var upper: TreeKey
    var version: Int
  }

  private struct Run {
    let entries: [Entry]
    /// For the subtree whose root is at each position: the entry that ends last.
    private var highest: [Int]

    init(_ unsorted: [Entry]) {
      entries = unsorted.sorted { $0.lower < $1.lower }
      highest = Array(unsorted.indices)
      _ = summarize(unsorted.indices)
    }

    private mutating func summarize(_ span: Range<Int>) -> Int? {
      guard !span.isEmpty else { return nil }
      let root = (span.lowerBound + span.upperBound) / 2
      for side in [span.lowerBound..<root, root + 1..<span.upperBound] {
        guard let best = summarize(side) else { continue }
        if entries[highest[root]].upper < entries[best].upper { highest[root] = best }
      }
      return highest[root]
    }

    func collect(_ lower: TreeKey, _ upper: TreeKey, in span: Range<Int>, into found: inout [Int]) {
      let root = (span.lowerBound + span.upperBound) / 2
      guard !span.isEmpty, lower <= entries[highest[root]].upper else { return }
      collect(lower, upper, in: span.lowerBound..<root, into: &found)
      guard entries[root].lower <= upper else { return }
      if lower <= entries[root].upper { found.append(entries[root].version) }
      collect(lower, upper, in: root + 1..<span.upperBound, into: &found)
    }
  }

  /// The index keys that the intervals are made of: a prefix of scalars, and then the range.
  let keyPositions: [Int]
  /// The number of the heap's row versions that have been examined.
  private(set) var versionCount = 0
  private var runs: [Run] = []

  init(keyPositions: [Int]) { self.keyPositions = keyPositions }

  var count: Int { runs.reduce(0) { $0 + $1.entries.count } }

  func add(_ entries: [Entry], upTo versionCount: Int) {
    self.versionCount = versionCount
    var merged = entries
    while let last = runs.last, last.entries.count <= 2 * merged.count {
      merged = runs.removeLast().entries + merged
    }
    if !merged.isEmpty { runs.append(Run(merged)) }
  }

  func versions(from lower: TreeKey, through upper: TreeKey) -> [Int] {
    var found: [Int] = []
    for run in runs { run.collect(lower, upper, in: run.entries.indices, into: &found) }
    return found
  }
}
