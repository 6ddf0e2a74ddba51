/// An encoded key and the version that has it, or a bound to look from.
///
/// The first bytes lie in three words, so that most keys need no memory of their own and most
/// comparisons look no further.
struct TreeKey: Comparable {
  /// As many bytes as the words have.
  static let wordsLength = 24

  private(set) var high: UInt64
  private(set) var middle: UInt64
  private(set) var low: UInt64
  /// What does not fit in the words.
  var rest: [UInt8]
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
    rest = bytes.count > Self.wordsLength ? Array(bytes[Self.wordsLength...]) : []
    if padding == 0xFF { rest = rest.isEmpty ? Self.top : rest + Self.top }
    self.version = version
  }

  /// The encoded key, and perhaps zeros behind it.
  var bytes: [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(Self.wordsLength + rest.count)
    for word in [high, middle, low] {
      for shift in stride(from: 56, through: 0, by: -8) {
        result.append(UInt8(truncatingIfNeeded: word >> UInt64(shift)))
      }
    }
    return result + rest
  }

  /// An integer as ``KeyEncoding`` has it: a 1, and the number with its sign turned.
  init(_ number: Int64, version: Int) {
    let word = UInt64(bitPattern: number) ^ (1 << 63)
    high = 1 << 56 | word >> 8
    middle = word << 56
    low = 0
    rest = []
    self.version = version
  }

  init(high: UInt64, middle: UInt64, low: UInt64, version: Int) {
    (self.high, self.middle, self.low) = (high, middle, low)
    rest = []
    self.version = version
  }

  /// More ff than a key has behind any of its parts: a NULL is one, and 32 parts are the most.
  private static let top = [UInt8](repeating: 0xFF, count: 40)

  /// Below all entries whose keys begin with some bytes.
  static func below(_ prefix: [UInt8]) -> TreeKey { TreeKey(prefix, version: -1) }

  /// Above all entries whose keys begin with some bytes.
  static func above(_ prefix: [UInt8]) -> TreeKey {
    TreeKey(prefix, version: Int.max, padding: 0xFF)
  }

  /// The key alone, with the version of another.
  func sameVersion(as other: TreeKey) -> TreeKey {
    var key = self
    key.version = other.version
    return key
  }

  @inline(__always)
  static func == (a: TreeKey, b: TreeKey) -> Bool {
    a.version == b.version && a.hasKey(of: b)
  }

  /// Whether two entries have one key, each for a version of its own.
  @inline(__always)
  func hasKey(of other: TreeKey) -> Bool {
    high == other.high && middle == other.middle && low == other.low && rest == other.rest
  }

  /// Where it would be among so many keys that lie evenly, by their first two words.
  @inline(__always)
  func place(from first: UnsafePointer<TreeKey>, to last: UnsafePointer<TreeKey>, count: Int) -> Int
  {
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

  /// Compares the words alone.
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
    if a.rest.isEmpty, b.rest.isEmpty { return a.version < b.version }
    let order = ValueOrder.compareBytes(a.rest, b.rest)
    return order != 0 ? order < 0 : a.version < b.version
  }
}
