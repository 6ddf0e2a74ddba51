/// Linear-time sorts for document numbers and positions.
extension [UInt32] {
  /// Below this count, a comparison sort is faster than clearing the counters.
  private static let radixCountMin = 256
  private static let digitBits = 11

  /// Sorts positions in `keys` by the key at each one. Equal keys keep their order.
  ///
  /// This is a least-significant-digit radix sort that skips the digits that all keys share.
  mutating func stableSort(by keys: [Int64]) {
    guard count >= Self.radixCountMin else { return sort { keys[Int($0)] < keys[Int($1)] } }
    var (low, high, isSorted) = (Int64.max, Int64.min, true)
    for position in self {
      let key = keys[Int(position)]
      if key < low { low = key }
      if key < high { isSorted = false } else { high = key }
    }
    guard !isSorted else { return }
    var varying: Int64 = 0
    for position in self { varying |= keys[Int(position)] &- low }
    let mask = 1 << Self.digitBits - 1
    var sorted = self
    for shift in stride(from: 0, to: 64, by: Self.digitBits) {
      func digit(_ key: Int64) -> Int {
        Int(truncatingIfNeeded: UInt64(bitPattern: key) &>> UInt64(shift)) & mask
      }
      guard digit(varying) != 0 else { continue }
      var starts = [Int](repeating: 0, count: mask + 2)
      for position in self { starts[digit(keys[Int(position)] &- low) + 1] += 1 }
      for index in 0...mask { starts[index + 1] += starts[index] }
      for position in self {
        let index = digit(keys[Int(position)] &- low)
        sorted[starts[index]] = position
        starts[index] += 1
      }
      swap(&self, &sorted)
    }
  }

  /// The distinct elements in ascending order.
  /// - Parameter limit: exceeds every element.
  func ascending(below limit: Int) -> [UInt32] {
    count > limit / 512 ? DocumentBits(self, below: limit).documents : sorted().unique
  }
}
