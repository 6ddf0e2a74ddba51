import EngineAPI

/// Drawing entries at random.
///
/// What is drawn depends on the keys, on the table's seed and on the numbers drawn, never on how
/// the slots lie: a table that was read from the disk draws as the one that was written, so a
/// replay goes the same way.
extension EntryTable {
  /// Tables that are not larger are one stretch of hash space.
  private static let stretchCountMax = 6

  /// An entry drawn at random, each as likely as any other; nil if there is none.
  ///
  /// A stretch of hash space is drawn, and then a place in it; where nobody stands, both are drawn
  /// anew. Stretches hold one or two entries on average, and rarely more than there are places.
  /// - Complexity: O(1) on average.
  func randomEntry(_ random: inout SeededRandom) -> Entry? {
    guard count > 0 else { return nil }
    let isWhole = count <= Self.stretchCountMax
    let bitCount = isWhole ? 0 : UInt64(Int.bitWidth - 1 - count.leadingZeroBitCount)
    let placeCount = isWhole ? count : Self.stretchCountMax
    while true {
      let drawn = random.next()
      let start = isWhole ? 0 : (drawn >> (64 - bitCount)) << (64 - bitCount)
      let end = isWhole ? UInt64.max : start + (UInt64.max >> bitCount)
      let place = random.below(placeCount)
      let found = entryCount(from: start, through: end)
      guard place < found else { continue }
      return entry(at: found > placeCount ? random.below(found) : place, from: start, through: end)
    }
  }

  /// Different entries drawn at random, in the order in which they were drawn.
  /// - Parameter wanted: how many, at most half of all; more take long to find.
  func randomEntries(_ wanted: Int, _ random: inout SeededRandom) -> [Entry] {
    var drawn: Set<UnsafeMutableRawPointer> = []
    var entries: [Entry] = []
    while entries.count < wanted, let entry = randomEntry(&random) {
      if drawn.insert(entry.base).inserted { entries.append(entry) }
    }
    return entries
  }

  /// All entries in the order of their hashes.
  /// - Complexity: O(n log n).
  var entriesByHash: [Entry] {
    entries.map { (hash: hash($0.key), entry: $0) }
      .sorted { Self.precedes($0, $1) }
      .map(\.entry)
  }

  private static func precedes(
    _ left: (hash: UInt64, entry: Entry), _ right: (hash: UInt64, entry: Entry)
  ) -> Bool {
    left.hash != right.hash
      ? left.hash < right.hash : left.entry.key.lexicographicallyPrecedes(right.entry.key)
  }

  private func entryCount(from start: UInt64, through end: UInt64) -> Int {
    var count = 0
    forEach(from: start, through: end) { _, _ in count += 1 }
    return count
  }

  /// The entry before which so many others of the stretch stand, by hash.
  private func entry(at place: Int, from start: UInt64, through end: UInt64) -> Entry? {
    var found: [(hash: UInt64, entry: Entry)] = []
    forEach(from: start, through: end) { found.append(($0, $1)) }
    return found.sorted { Self.precedes($0, $1) }[place].entry
  }
}
