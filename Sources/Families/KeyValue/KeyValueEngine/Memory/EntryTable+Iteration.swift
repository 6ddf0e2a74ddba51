import EngineAPI

extension EntryTable {
  /// Calls `body` for each entry in slot order. The table must not change during the iteration.
  func forEach(_ body: (Entry) -> Void) {
    for slots in [old, main] {
      guard let slots else { continue }
      for index in 0..<slots.slotCount where Self.isFull(slots.memory[index]) {
        body(Self.entry(slots.memory[index]))
      }
    }
  }

  /// Like ``forEach(_:)``, but stops when `body` returns false.
  func forEachWhile(_ body: (Entry) -> Bool) {
    for slots in [old, main] {
      guard let slots else { continue }
      for index in 0..<slots.slotCount where Self.isFull(slots.memory[index]) {
        guard body(Self.entry(slots.memory[index])) else { return }
      }
    }
  }

  /// All entries, in slot order.
  var entries: [Entry] {
    var result: [Entry] = []
    result.reserveCapacity(count)
    forEach { result.append($0) }
    return result
  }

  /// Visits the entries in the next range of hash space.
  ///
  /// The cursor is a position in hash space, not a slot, so it survives resizes. An entry that
  /// exists throughout the scan is visited at least once, and exactly once if the table is not
  /// resized.
  /// - Parameters:
  ///   - cursor: 0 to start a scan.
  ///   - count: roughly how many slots to examine.
  /// - Returns: the next cursor, or 0 when the scan is complete.
  func scan(from cursor: UInt64, count: Int, _ visit: (Entry) -> Void) -> UInt64 {
    // A cursor is the top 32 bits of a hash, which keeps it short enough to read.
    let start = cursor << 32
    let slotsLeft = main.slotCount - Int(truncatingIfNeeded: start >> main.shift)
    let isLast = count >= slotsLeft
    let width = UInt64(count) << main.shift
    let end = isLast ? 0 : ((start &+ width) >> 32) << 32
    forEach(from: start, through: end &- 1) { visit($1) }
    return end >> 32
  }

  /// Visits each entry whose hash is in a range, passing the hash too.
  @inline(__always)
  func forEach(
    from start: UInt64, through end: UInt64, _ visit: (_ hash: UInt64, _ entry: Entry) -> Void
  ) {
    if let old { Self.visit(from: start, through: end, in: old, seed: seed, visit) }
    Self.visit(from: start, through: end, in: main, seed: seed, visit)
  }

  private static func visit(
    from start: UInt64, through end: UInt64, in slots: Slots, seed: UInt64,
    _ visit: (UInt64, Entry) -> Void
  ) {
    var index = Int(truncatingIfNeeded: start >> slots.shift)
    let lastHome = Int(truncatingIfNeeded: end >> slots.shift)
    var examinedCount = 0
    var passedLastHome = false
    // Continue past the last home slot to the end of its run, where displaced entries may be.
    while examinedCount < slots.slotCount {
      let slot = slots.memory[index]
      if passedLastHome, slot == 0 { break }
      if isFull(slot) {
        let entry = entry(slot)
        let hash = StableHash.hash(entry.key, seed: seed)
        if hash >= start, hash <= end { visit(hash, entry) }
      }
      if index == lastHome { passedLastHome = true }
      index = index + 1 == slots.slotCount ? 0 : index + 1
      examinedCount += 1
    }
  }

  /// Checks the invariants. Used by tests.
  func checkInvariants() {
    var found = 0
    for slots in [old, main] {
      guard let slots else { continue }
      for index in 0..<slots.slotCount where Self.isFull(slots.memory[index]) {
        found += 1
        let entry = Self.entry(slots.memory[index])
        var slot = Int(truncatingIfNeeded: hash(entry.key) >> slots.shift)
        while slot != index {
          precondition(slots.memory[slot] != 0, "an entry is reachable from its home slot")
          slot = slot + 1 == slots.slotCount ? 0 : slot + 1
        }
      }
    }
    precondition(found == count, "the count is the number of entries")
    precondition(count * 4 <= main.slotCount * 3 || old != nil, "the table is at most 3/4 full")
  }
}
