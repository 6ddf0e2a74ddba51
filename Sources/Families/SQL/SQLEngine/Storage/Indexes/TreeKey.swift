/// A B+tree entry, made of an encoded key and a row version. It also serves as a search bound.
///
/// The first 24 bytes are stored inline in three words, so most keys need no allocation and most
/// comparisons read only these words.
struct TreeKey: Comparable {
  /// The number of key bytes stored inline.
  static let wordsLength = 24

  private(set) var high: UInt64
  private(set) var middle: UInt64
  private(set) var low: UInt64
  /// The key bytes that do not fit in the inline words.
  var overflow: [UInt8]
  var version: Int

  init(_ bytes: [UInt8], version: Int, padding: UInt8 = 0) {
    let blank = UInt64(padding) * 0x0101_0101_0101_0101
    var words = (blank, blank, blank)
    withUnsafeMutableBytes(of: &words) { words in
      bytes.withUnsafeBytes { bytes in
        words.copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes.prefix(Self.wordsLength)))
      }
    }
    high = UInt64(bigEndian: words.0)
    middle = UInt64(bigEndian: words.1)
    low = UInt64(bigEndian: words.2)
    overflow = bytes.count > Self.wordsLength ? Array(bytes[Self.wordsLength...]) : []
    if padding == 0xFF { overflow = overflow.isEmpty ? Self.maxSuffix : overflow + Self.maxSuffix }
    self.version = version
  }

  /// The encoded key, possibly padded with trailing zeros.
  var bytes: [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(Self.wordsLength + overflow.count)
    for word in [high, middle, low] {
      for shift in stride(from: 56, through: 0, by: -8) {
        result.append(UInt8(truncatingIfNeeded: word >> UInt64(shift)))
      }
    }
    return result + overflow
  }

  /// Encodes an integer as ``KeyEncoding`` does: a 1 byte, then the number with its sign bit
  /// flipped.
  init(_ number: Int64, version: Int) {
    let word = UInt64(bitPattern: number) ^ (1 << 63)
    high = 1 << 56 | word >> 8
    middle = word << 56
    low = 0
    overflow = []
    self.version = version
  }

  init(high: UInt64, middle: UInt64, low: UInt64, version: Int) {
    (self.high, self.middle, self.low) = (high, middle, low)
    overflow = []
    self.version = version
  }

  /// More ff bytes than can follow any column of a key: a NULL takes one, and a key has at most 32
  /// columns.
  private static let maxSuffix = [UInt8](repeating: 0xFF, count: 40)

  /// A bound less than all entries whose keys start with the prefix.
  static func below(_ prefix: [UInt8]) -> TreeKey { TreeKey(prefix, version: -1) }

  /// A bound greater than all entries whose keys start with the prefix.
  static func above(_ prefix: [UInt8]) -> TreeKey {
    TreeKey(prefix, version: Int.max, padding: 0xFF)
  }

  /// A copy of this key with the other entry's row version.
  func sameVersion(as other: TreeKey) -> TreeKey {
    var key = self
    key.version = other.version
    return key
  }

  @inline(__always)
  static func == (a: TreeKey, b: TreeKey) -> Bool {
    a.version == b.version && a.hasKey(of: b)
  }

  /// Whether two entries have the same key, ignoring their row versions.
  @inline(__always)
  func hasKey(of other: TreeKey) -> Bool {
    high == other.high && middle == other.middle && low == other.low && overflow == other.overflow
  }

  /// Estimates the key's index among `count` evenly distributed keys, by interpolating on the first
  /// two words.
  @inline(__always)
  func interpolatedIndex(
    from first: UnsafePointer<TreeKey>, to last: UnsafePointer<TreeKey>, count: Int
  ) -> Int {
    let start = UInt128(first.pointee.high) << 64 | UInt128(first.pointee.middle)
    let end = UInt128(last.pointee.high) << 64 | UInt128(last.pointee.middle)
    let own = UInt128(high) << 64 | UInt128(middle)
    guard own > start else { return 0 }
    guard own < end else { return count &- 1 }
    let shift = UInt128(truncatingIfNeeded: max(0, 104 &- (end &- start).leadingZeroBitCount))
    let part = UInt32(truncatingIfNeeded: (own &- start) &>> shift)
    let whole = UInt32(truncatingIfNeeded: (end &- start) &>> shift)
    return Int(UInt64(part) &* UInt64(truncatingIfNeeded: count &- 1) / UInt64(whole))
  }

  /// Compares only the inline words.
  @inline(__always)
  static func wordsAreBelow(_ a: UnsafePointer<TreeKey>, _ b: TreeKey) -> Bool {
    if a.pointee.high != b.high { return a.pointee.high < b.high }
    if a.pointee.middle != b.middle { return a.pointee.middle < b.middle }
    return a.pointee.low < b.low
  }

  @inline(__always)
  static func wordsAreAbove(_ a: UnsafePointer<TreeKey>, _ b: TreeKey) -> Bool {
    if a.pointee.high != b.high { return a.pointee.high > b.high }
    if a.pointee.middle != b.middle { return a.pointee.middle > b.middle }
    return a.pointee.low > b.low
  }

  @inline(__always)
  static func < (a: TreeKey, b: TreeKey) -> Bool {
    if a.high != b.high { return a.high < b.high }
    if a.middle != b.middle { return a.middle < b.middle }
    if a.low != b.low { return a.low < b.low }
    if a.overflow.isEmpty, b.overflow.isEmpty { return a.version < b.version }
    let order = ValueOrder.compareBytes(a.overflow, b.overflow)
    return order != 0 ? order < 0 : a.version < b.version
  }
}
