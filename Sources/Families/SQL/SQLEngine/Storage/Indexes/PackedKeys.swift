/// The entries of a B+tree leaf in one word each, instead of the five of a ``TreeKey``.
///
/// Neighboring entries differ in few bits. A code holds those bits of the key's three words and of
/// the version, each as an offset from the lowest value in the leaf.
///
///     code    0 … 0 │ high │ middle │ low │ version
///
/// Invariants:
/// 1. Codes compare as their entries do.
/// 2. A code has at most 63 bits, so that a bound above all codes fits in a word.
struct PackedKeys {
  /// A bit field of a code, which represents the word `base + offset << shift`.
  private struct Field {
    var base: UInt64 = 0
    var shift: UInt8 = 0
    var bitCount: UInt8 = 0
    /// The position of the field's lowest bit in a code.
    var position: UInt8 = 0

    var end: UInt8 { position &+ bitCount }

    init() {}

    @inline(__always)
    init(count: Int, position: UInt8, _ word: (Int) -> UInt64) {
      let first = word(0)
      var (lowest, highest, differing) = (first, first, UInt64(0))
      for index in 1..<count {
        let word = word(index)
        (lowest, highest) = (min(lowest, word), max(highest, word))
        differing |= word ^ first
      }
      base = lowest
      shift = UInt8(differing.trailingZeroBitCount % 64)
      bitCount = UInt8(64 - ((highest - lowest) &>> shift).leadingZeroBitCount)
      self.position = position
    }

    @inline(__always)
    func code(of word: UInt64) -> UInt64 { ((word &- base) &>> shift) &<< position }

    @inline(__always)
    func word(in code: UInt64) -> UInt64 {
      base &+ ((code &>> position) & ((1 &<< bitCount) &- 1)) &<< shift
    }

    /// Raises a bound past the codes that match it so far and have a lower word here.
    /// - Returns: whether a code can have exactly this word, in which case the next field breaks
    ///   the tie.
    @inline(__always)
    func raise(_ bound: inout UInt64, to word: UInt64) -> Bool {
      guard word >= base else { return false }
      let offset = (word &- base) &>> shift
      guard offset &>> bitCount == 0 else {
        bound &+= 1 &<< end
        return false
      }
      let isExact = offset &<< shift == word &- base
      bound &+= (isExact ? offset : offset &+ 1) &<< position
      return isExact
    }
  }

  private var codes: [UInt64] = []
  private var high = Field()
  private var middle = Field()
  private var low = Field()
  private var version = Field()

  init() {}

  /// - Returns: nil if there are no entries, or if they differ in too many bits.
  init?(_ entries: UnsafeBufferPointer<TreeKey>) {
    let count = entries.count
    guard let keys = entries.baseAddress, count > 0,
      (0..<count).allSatisfy({ keys[$0].overflow.isEmpty && keys[$0].version >= 0 })
    else { return nil }
    let version = Field(count: count, position: 0) { UInt64(keys[$0].version) }
    let low = Field(count: count, position: version.end) { keys[$0].low }
    let middle = Field(count: count, position: low.end) { keys[$0].middle }
    let high = Field(count: count, position: middle.end) { keys[$0].high }
    guard high.end < 64 else { return nil }
    (self.high, self.middle, self.low, self.version) = (high, middle, low, version)
    codes = (0..<count).map { index in
      let upper = high.code(of: keys[index].high) | middle.code(of: keys[index].middle)
      return upper | low.code(of: keys[index].low) | version.code(of: UInt64(keys[index].version))
    }
  }

  var count: Int { codes.count }

  subscript(index: Int) -> TreeKey {
    @inline(__always) get {
      let code = codes[index]
      return TreeKey(
        high: high.word(in: code), middle: middle.word(in: code), low: low.word(in: code),
        version: version(at: index))
    }
  }

  @inline(__always)
  func version(at index: Int) -> Int { Int(truncatingIfNeeded: version.word(in: codes[index])) }

  /// The position of the first entry that is not less than the key.
  func lowerBound(_ key: TreeKey) -> Int {
    let bound = bound(key, version: key.overflow.isEmpty ? UInt64(max(key.version, 0)) : .max)
    return BTreeIndex.partitionPoint(count: count, guess: nil) { codes[$0] >= bound }
  }

  /// The positions of the entries whose words are between those of two keys, inclusive.
  /// - Parameter separators: as for ``BTreeIndex/partitionPoint(in:near:within:where:)``.
  @inline(__always)
  func positions(from lower: TreeKey, to upper: TreeKey, within separators: UnsafePointer<TreeKey>?)
    -> Range<Int>
  {
    let (from, to) = (bound(lower, version: 0), bound(upper, version: .max))
    let guess = separators.map { lower.interpolatedIndex(from: $0, to: $0 + 1, count: count) }
    let first = BTreeIndex.partitionPoint(count: count, guess: guess) { codes[$0] >= from }
    var end = first
    while end < count, codes[end] < to { end &+= 1 }
    return first..<end
  }

  /// Converts a key's words and a version to a bound: exactly the smaller entries have smaller
  /// codes.
  @inline(__always)
  private func bound(_ key: TreeKey, version number: UInt64) -> UInt64 {
    var bound: UInt64 = 0
    if high.raise(&bound, to: key.high), middle.raise(&bound, to: key.middle),
      low.raise(&bound, to: key.low)
    {
      _ = version.raise(&bound, to: number)
    }
    return bound
  }

  mutating func remove(at index: Int) { codes.remove(at: index) }

  mutating func removeAll(where isDead: (_ version: Int) -> Bool) {
    let field = version
    codes.removeAll { isDead(Int(truncatingIfNeeded: field.word(in: $0))) }
  }
}
