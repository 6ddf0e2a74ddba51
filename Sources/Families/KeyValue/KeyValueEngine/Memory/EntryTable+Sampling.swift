import EngineAPI

/// Random sampling of entries.
///
/// The result depends only on the keys, the table's seed and the random numbers, never on the slot
/// layout. A table loaded from disk therefore samples like the original, and replay is
/// deterministic.
extension EntryTable {
  /// The number of positions per bucket of hash space. A table this small is a single bucket.
  private static let bucketSizeMax = 6

  /// A uniformly random entry; nil if the table is empty.
  ///
  /// Uses rejection sampling: it picks a bucket of hash space and a position in it, and retries if
  /// that position is empty. Buckets hold one or two entries on average, and rarely more than they
  /// have positions.
  /// - Complexity: O(1) on average.
  func randomEntry(_ random: inout SeededRandom) -> Entry? {
    guard count > 0 else { return nil }
    let isWhole = count <= Self.bucketSizeMax
    let bitCount = isWhole ? 0 : UInt64(Int.bitWidth - 1 - count.leadingZeroBitCount)
    let positionCount = isWhole ? count : Self.bucketSizeMax
    while true {
      let drawn = random.next()
      let start = isWhole ? 0 : (drawn >> (64 - bitCount)) << (64 - bitCount)
      let end = isWhole ? UInt64.max : start + (UInt64.max >> bitCount)
      let rank = random.below(positionCount)
      let found = entryCount(from: start, through: end)
      guard rank < found else { continue }
      return entry(
        at: found > positionCount ? random.below(found) : rank, from: start, through: end)
    }
  }

  /// Distinct random entries, in the order in which they were sampled.
  /// - Parameter wanted: the sample size. Keep it to half of the entries; larger samples are slow.
  func randomEntries(_ wanted: Int, _ random: inout SeededRandom) -> [Entry] {
    var drawn: Set<UnsafeMutableRawPointer> = []
    var entries: [Entry] = []
    while entries.count < wanted, let entry = randomEntry(&random) {
      if drawn.insert(entry.base).inserted { entries.append(entry) }
    }
    return entries
  }

  /// All entries in hash order.
  /// - Complexity: O(n log n).
  var entriesByHash: [Entry] {
    entries.map { (hash: hash($0.key), entry: $0) }
      .sorted { Self.precedes($0, $1) }
      .map(\.entry)
  }

  /// Visits entries in hash order until `visit` returns false, from the position of `key`.
  /// - Complexity: O(entries visited), also during a rehash.
  func scanByHash(from key: [UInt8]?, isBackward: Bool, _ visit: (Entry) -> Bool) {
    let startHash = key.map { withWord($0, hash) }
    // Each round sorts the entries of 16 home slots.
    let mask = main.shift >= 60 ? UInt64.max : (16 << main.shift) - 1
    var low = (startHash ?? (isBackward ? .max : 0)) & ~mask
    while true {
      var found: [(hash: UInt64, entry: Entry)] = []
      forEach(from: low, through: low | mask) { found.append(($0, $1)) }
      found.sort { isBackward ? Self.precedes($1, $0) : Self.precedes($0, $1) }
      for (hash, entry) in found {
        if let startHash, let key {
          let order =
            hash == startHash ? withWord(key, entry.key.compared) : hash < startHash ? -1 : 1
          if isBackward ? order > 0 : order < 0 { continue }
        }
        guard visit(entry) else { return }
      }
      guard isBackward ? low > 0 : low | mask < .max else { return }
      low = isBackward ? low - mask - 1 : low + mask + 1
    }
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

  /// The entry with the given rank, in hash order, within a hash range.
  private func entry(at rank: Int, from start: UInt64, through end: UInt64) -> Entry? {
    var found: [(hash: UInt64, entry: Entry)] = []
    forEach(from: start, through: end) { found.append(($0, $1)) }
    return found.sorted { Self.precedes($0, $1) }[rank].entry
  }
}
