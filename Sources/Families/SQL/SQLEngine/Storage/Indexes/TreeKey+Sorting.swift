import EngineAPI

extension [TreeKey] {
  /// Sorts entries by key. They must already be in ascending order of row version.
  ///
  /// Integer and date keys differ in only a few bytes. These bytes are packed into one word, and
  /// the words are radix-sorted, one byte per pass.
  ///
  /// **Source:** Knuth, The Art of Computer Programming 3, section 5.2.5.
  mutating func sortEntries(polling budget: StatementBudget) throws(EngineError) {
    guard let offsets = differingBytes else { return try sort(polling: budget, by: <) }
    try budget.check(taking: count * 32)
    var items = withUnsafeBufferPointer { entries in
      entries.indices.map { (word: entries[$0].packed(offsets), version: entries[$0].version) }
    }
    if items.indices.dropFirst().allSatisfy({ items[$0 - 1].word <= items[$0].word }) { return }
    var spare = items
    for pass in offsets.indices {
      try budget.check(taking: 0)
      func digit(_ word: UInt64) -> Int { Int(UInt8(truncatingIfNeeded: word &>> (8 * pass))) }
      var starts = [Int](repeating: 0, count: 257)
      for item in items { starts[digit(item.word) + 1] += 1 }
      for value in 1..<256 { starts[value] += starts[value - 1] }
      for item in items {
        spare[starts[digit(item.word)]] = item
        starts[digit(item.word)] += 1
      }
      swap(&items, &spare)
    }
    // The keys are restored from their words, which needs no second array of entries.
    let shared = self[0].words
    for (index, item) in items.enumerated() {
      self[index] = TreeKey(shared, replacing: offsets, with: item.word, version: item.version)
    }
  }

  /// The offsets of the key bytes that vary among the entries; nil if they do not fit in one word.
  private var differingBytes: [Int]? {
    guard let first else { return [] }
    var marks = TreeKey.Words.zero
    for index in indices {
      guard self[index].overflow.isEmpty else { return nil }
      marks |= self[index].words ^ first.words
    }
    let offsets = (0..<TreeKey.wordsLength).filter { TreeKey.byte($0, of: marks) != 0 }
    return offsets.count <= 8 ? offsets : nil
  }
}

extension TreeKey {
  fileprivate typealias Words = SIMD3<UInt64>

  fileprivate var words: Words { Words(high, middle, low) }

  @inline(__always)
  fileprivate static func byte(_ offset: Int, of words: Words) -> UInt64 {
    words[offset >> 3] &>> UInt64(truncatingIfNeeded: 56 &- 8 &* (offset & 7)) & 0xFF
  }

  /// The inverse of ``packed(_:)``, given the words of any entry.
  @inline(__always)
  fileprivate init(_ words: Words, replacing offsets: [Int], with packed: UInt64, version: Int) {
    var (high, middle, low, packed) = (words.x, words.y, words.z, packed)
    for offset in offsets.reversed() {
      let shift = UInt64(truncatingIfNeeded: 56 &- 8 &* (offset & 7))
      let (kept, byte) = (~(0xFF &<< shift), (packed & 0xFF) &<< shift)
      switch offset >> 3 {
      case 0: high = high & kept | byte
      case 1: middle = middle & kept | byte
      default: low = low & kept | byte
      }
      packed &>>= 8
    }
    self.init(high: high, middle: middle, low: low, version: version)
  }

  @inline(__always)
  fileprivate func packed(_ offsets: [Int]) -> UInt64 {
    let words = words
    return offsets.reduce(0) { $0 &<< 8 | Self.byte($1, of: words) }
  }
}
