/// A tuple's page and offset number: its `ctid`.
struct TupleLocation: Equatable, Sendable {
  var block: Int
  /// Starts at 1.
  var offset: Int
}

/// Maps row versions to their tuples. Consecutive versions in consecutive line pointers share one
/// entry, so a bulk load takes one entry for each page.
struct TupleLocations {
  /// Extends to the start of the next entry.
  private struct Entry {
    var block: UInt32
    /// The first version's slot in its ``HeapPage``.
    var slot: UInt16
    /// 0 for versions that have no tuple.
    var offset: UInt16
  }

  /// The entries for each ``HeapPage``, which are freed together with it.
  private var chunks: [[Entry]] = []
  /// The number of versions that have been assigned a location, or skipped.
  private(set) var count = 0

  /// Assigns consecutive line pointers to the next versions.
  mutating func append(_ first: TupleLocation, count added: Int = 1) {
    var (offset, end) = (first.offset, count + added)
    while count < end {
      let slot = count % HeapPage.rowCountMax
      if slot == 0 { chunks.append([]) }
      let continues =
        chunks[chunks.count - 1].last.map {
          offset == 0
            ? $0.offset == 0
            : $0.block == first.block && $0.offset != 0
              && Int($0.offset) + slot - Int($0.slot) == offset
        } ?? false
      if !continues {
        chunks[chunks.count - 1].append(
          Entry(block: UInt32(first.block), slot: UInt16(slot), offset: UInt16(offset)))
      }
      let part = min(end - count, HeapPage.rowCountMax - slot)
      count += part
      if offset != 0 { offset += part }
    }
  }

  /// Leaves the versions below `end` without a location.
  mutating func skip(to end: Int) {
    if end > count { append(TupleLocation(block: 0, offset: 0), count: end - count) }
  }

  /// Frees the entries of a page whose versions have all been removed.
  mutating func release(page: Int) {
    if (page + 1) * HeapPage.rowCountMax <= count { chunks[page] = [] }
  }

  /// The versions that were assigned to some pages, in ascending order. Pruning does not affect the
  /// result, so it is complete for a standby's old snapshots too.
  func versions(inBlocks isWanted: (Int) -> Bool) -> [Int] {
    var found: [Int] = []
    for (page, entries) in chunks.enumerated() {
      let first = page * HeapPage.rowCountMax
      for (index, entry) in entries.enumerated() where isWanted(Int(entry.block)) {
        let end = index + 1 < entries.count ? Int(entries[index + 1].slot) : HeapPage.rowCountMax
        found += (first + Int(entry.slot))..<min(first + end, count)
      }
    }
    return found
  }

  subscript(version: Int) -> TupleLocation? {
    guard version < count else { return nil }
    let slot = version % HeapPage.rowCountMax
    return chunks[version / HeapPage.rowCountMax].withUnsafeBufferPointer { entries in
      guard !entries.isEmpty else { return nil }
      // Pages hold similar numbers of tuples, so interpolation usually finds the entry.
      let guess = slot &* entries.count / HeapPage.rowCountMax
      let after = BTreeIndex.partitionPoint(count: entries.count, guess: guess) {
        entries[$0].slot > slot
      }
      let entry = entries[after &- 1]
      guard entry.offset != 0 else { return nil }
      return TupleLocation(
        block: Int(entry.block), offset: Int(entry.offset) &+ slot &- Int(entry.slot))
    }
  }
}

extension TupleID {
  /// - Parameter location: nil gives PostgreSQL's invalid `tid`.
  static func value(of location: TupleLocation?) -> Int64 {
    Int64(location?.block ?? Int(UInt32.max)) << offsetBitCount | Int64(location?.offset ?? 0)
  }

  static func text(of location: TupleLocation?) -> String {
    String(decoding: printed(value(of: location)), as: UTF8.self)
  }
}
