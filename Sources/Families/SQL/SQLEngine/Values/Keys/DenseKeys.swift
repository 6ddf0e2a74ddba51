import EngineAPI

/// A direct-address table that numbers distinct integers from a narrow range in insertion order.
/// Each integer has its own slot, so there is no probing and nearby keys are adjacent in memory.
struct DenseKeys {
  /// The key that maps to slot 0.
  private var first: Int64 = 0
  /// Each slot holds the key number plus one, or 0 if free.
  private var slots: [Int32] = []
  /// The range from the smallest to the largest key, or nil if the table is empty.
  private var range: ClosedRange<Int64>?
  private var count = 0

  var bucketCount: Int { slots.count }
  var sizeBytes: Int { slots.count * 4 }

  /// The extra memory needed to add `newCount` keys.
  func growthBytes(for newCount: Int) -> Int {
    let spare = slots.count - (range?.count ?? 0)
    return spare > 16 * newCount ? 0 : 2 * sizeBytes
  }

  /// Assigns a number to each key and reports which keys are new.
  /// - Parameters:
  ///   - numbers: receives one number per key.
  ///   - fresh: receives the indexes of the new keys.
  /// - Returns: false, leaving the table unchanged, if the keys would be too sparse.
  mutating func insert(_ new: [Int64], _ numbers: inout [Int], _ fresh: inout [Int]) -> Bool {
    precondition(numbers.count == new.count)
    guard makeRoom(for: new) else { return false }
    let (first, knownCount) = (first, count)
    let added = new.withUnsafeBufferPointer { new in
      slots.withUnsafeMutableBufferPointer { slots in
        numbers.withUnsafeMutableBufferPointer { numbers in
          // Local copies can stay in registers.
          let (slots, numbers) = (slots, numbers)
          var next = knownCount
          // Whether a key is new is unpredictable, so the loop has no branch for it.
          return SelectionVector.rows(below: new.count) { row in
            let slotIndex = Int(truncatingIfNeeded: new[row] &- first)
            let isFresh = slots[slotIndex] == 0
            next &+= Int(counting: isFresh)
            let number = Int(slots[slotIndex]) &+ next &* Int(counting: isFresh)
            (slots[slotIndex], numbers[row]) = (Int32(truncatingIfNeeded: number), number &- 1)
            return isFresh
          }
        }
      }
    }
    fresh += added
    count += added.count
    return true
  }

  /// Returns the number of each key, or −1 if it is not in the table.
  func find(_ wanted: [Int64]) -> [Int] {
    slots.withUnsafeBufferPointer { [first] slots in
      wanted.mapped { key in
        let slotIndex = UInt64(bitPattern: key &- first)
        return slotIndex < UInt64(slots.count) ? Int(slots[Int(slotIndex)]) &- 1 : -1
      }
    }
  }

  /// Whether `count` keys in `low...high` are dense enough. For sparser keys, a hash table is much
  /// smaller.
  static func fits(_ low: Int64, _ high: Int64, count: Int) -> Bool {
    low > .min / 4 && high < .max / 4 && high - low < 16 * count + min(256 * count, 1 << 18)
  }

  private mutating func makeRoom(for new: [Int64]) -> Bool {
    guard let any = new.first else { return true }
    var (low, high) = (range?.lowerBound ?? any, range?.upperBound ?? any)
    for key in new { (low, high) = (min(low, key), max(high, key)) }
    if slots.isEmpty || low < first || high >= first + Int64(slots.count) {
      guard Self.fits(low, high, count: count + new.count) else { return false }
      // Leave spare slots on the side that grew, so that reallocation is rare.
      let spare = range == nil ? 0 : high - low
      let isBelow = low < first && range != nil
      let start = isBelow ? low - spare / 2 : range == nil ? low : first
      var grown = [Int32](
        repeating: 0, count: Int(high + (isBelow ? spare / 2 : spare) - start) + 1)
      if let range {
        let (from, to) = (Int(range.lowerBound - first), Int(range.lowerBound - start))
        grown[to..<(to + range.count)] = slots[from..<(from + range.count)]
      }
      (first, slots) = (start, grown)
    }
    range = low...high
    return true
  }
}
