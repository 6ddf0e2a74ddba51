/// A bitmap set of integers from a narrow range.
///
/// Most keys that a join probes for are absent. The bitmap rejects them using far less memory than
/// the hash table, and with good locality if the keys arrive in order.
struct IntegerBitmap {
  /// Above this many bits per key, the bitmap would be far larger than the hash table.
  private static let bitsPerKeyMax = 256

  let first: Int64
  /// The bitmap. The last word is always zero and is read for any value outside the range.
  let words: [UInt64]

  /// The approximate fraction of the range that is in the set.
  let density: Double

  /// - Parameter searchCount: the expected number of lookups. More lookups justify a larger bitmap.
  /// - Returns: nil if the values are too sparse.
  init?(_ values: [Int64], searchCount: Int = 0) {
    guard let first = values.min(), let last = values.max() else { return nil }
    let span = UInt64(bitPattern: last &- first)
    guard span < UInt64(values.count * Self.bitsPerKeyMax + 8 * searchCount + 8_192) else {
      return nil
    }
    self.first = first
    density = Double(values.count) / Double(span + 1)
    var words = [UInt64](repeating: 0, count: Int(span >> 6) + 2)
    for value in values { words[Int(value - first) >> 6] |= 1 &<< UInt64(value - first) }
    self.words = words
  }

  /// Returns the indexes of the `values` that are in the set.
  /// - Parameter rows: the candidate rows, or nil for all rows.
  func rows(in values: [Int64], among rows: [Int]? = nil) -> [Int] {
    values.withUnsafeBufferPointer { [first] values in
      words.withUnsafeBufferPointer { words in
        @inline(__always)
        func isThere(_ row: Int) -> Bool { Self.isSet(values[row] &- first, in: words) }
        if let rows { return SelectionVector.rows(among: rows, where: isThere) }
        return SelectionVector.rows(below: values.count, where: isThere)
      }
    }
  }

  @inline(__always)
  static func isSet(_ bit: Int64, in words: UnsafeBufferPointer<UInt64>) -> Bool {
    let bit = UInt64(bitPattern: bit)
    return words[min(Int(bit >> 6), words.count &- 1)] &>> bit & 1 != 0
  }
}
