import EngineAPI

/// Different integers of a narrow range with their numbers, in the order in which they came. Each
/// integer of the range has a slot, so there is no search, and neighbours lie side by side.
struct DenseKeys {
  /// What the first slot stands for.
  private var first: Int64 = 0
  /// Numbers plus one; 0 is free.
  private var slots: [Int32] = []
  /// From the least key to the greatest; nil before the first.
  private var range: ClosedRange<Int64>?
  private var count = 0

  var bucketCount: Int { slots.count }
  var sizeBytes: Int { slots.count * 4 }

  /// Bytes that are wanted at once for some keys more.
  func growthBytes(for newCount: Int) -> Int {
    let spare = slots.count - (range?.count ?? 0)
    return spare > 16 * newCount ? 0 : 2 * sizeBytes
  }

  /// Gives each of some keys its number, and tells which of them are new.
  /// - Parameters:
  ///   - numbers: as many as there are keys.
  ///   - fresh: gets the places of those that had not been there.
  /// - Returns: false if all keys would lie too far apart; then nothing has happened.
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
            let place = Int(truncatingIfNeeded: new[row] &- first)
            let isFresh = slots[place] == 0
            next &+= Int(counting: isFresh)
            let number = Int(slots[place]) &+ next &* Int(counting: isFresh)
            (slots[place], numbers[row]) = (Int32(truncatingIfNeeded: number), number &- 1)
            return isFresh
          }
        }
      }
    }
    fresh += added
    count += added.count
    return true
  }

  /// The number of each key; −1 for one that is not there.
  func find(_ wanted: [Int64]) -> [Int] {
    slots.withUnsafeBufferPointer { [first] slots in
      wanted.mapped { key in
        let place = UInt64(bitPattern: key &- first)
        return place < UInt64(slots.count) ? Int(slots[Int(place)]) &- 1 : -1
      }
    }
  }

  /// Whether so many keys may lie so far apart: beyond, a hash table is much smaller.
  static func fits(_ low: Int64, _ high: Int64, count: Int) -> Bool {
    low > .min / 4 && high < .max / 4 && high - low < 16 * count + min(256 * count, 1 << 18)
  }

  private mutating func makeRoom(for new: [Int64]) -> Bool {
    guard let any = new.first else { return true }
    var (low, high) = (range?.lowerBound ?? any, range?.upperBound ?? any)
    for key in new { (low, high) = (min(low, key), max(high, key)) }
    if slots.isEmpty || low < first || high >= first + Int64(slots.count) {
      guard Self.fits(low, high, count: count + new.count) else { return false }
      // Room to spare on the side where it has grown, so that it is seldom copied.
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
