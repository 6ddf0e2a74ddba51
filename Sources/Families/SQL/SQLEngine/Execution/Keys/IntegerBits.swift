/// Which integers of a narrow range are there, a bit for each.
///
/// Most keys that a join looks for are not there. These bits tell so from far less memory than the
/// hash table takes, and keys that come in order find them side by side.
struct IntegerBits {
  /// With more, the bits would take far more memory than the table.
  private static let bitsPerKeyMax = 256

  private let first: Int64
  /// The last one is empty: it stands for all that lies outside of the range.
  private let words: [UInt64]

  /// The share of the range that is there, about.
  let density: Double

  /// - Parameter searchCount: how many will be looked for, about: each pays for some bits more.
  /// - Returns: nil if they lie too far apart.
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

  /// The places of those among some integers that are there.
  /// - Parameter rows: which are looked at; nil for all.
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

  /// The same for a packed column.
  /// - Returns: nil if it does not hold integers.
  func rows(in column: PackedColumn, among rows: [Int]?) -> [Int]? {
    guard case .offsets(let base, nil) = column.encoding else { return nil }
    let offset = base &- first
    return words.withUnsafeBufferPointer { words in
      column.rows(among: rows) { Self.isSet($0 &+ offset, in: words) }
    }
  }

  @inline(__always)
  private static func isSet(_ bit: Int64, in words: UnsafeBufferPointer<UInt64>) -> Bool {
    let bit = UInt64(bitPattern: bit)
    return words[min(Int(bit >> 6), words.count &- 1)] &>> bit & 1 != 0
  }
}
