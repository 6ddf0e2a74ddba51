import EngineAPI

/// Lookups by rank and by element, all O(log n).
extension ScoreTree {
  /// The partition point of a predicate that is true for a prefix of the elements and false for the
  /// rest.
  @inline(__always)
  func countBefore(_ isBefore: (Double, Entry) -> Bool) -> Int {
    var node = root
    var rank = 0
    while node.level > 0 {
      let index = max(0, node.partition(isBefore) - 1)
      for sibling in 0..<index { rank += node.counts[sibling] }
      node = node.children[index]
    }
    return rank + node.partition(isBefore)
  }

  /// The rank of a member that is in the tree.
  func rank(_ score: Double, _ entry: Entry) -> Int {
    let member = entry.key
    return countBefore { Self.precedes($0, $1, score, member) }
  }

  /// The position of the element with a rank in `0 ..< count`.
  func position(atRank rank: Int) -> Position {
    precondition(rank >= 0 && rank < count, "a rank is that of an element")
    var node = root
    var rest = rank
    while node.level > 0 {
      var index = 0
      while rest >= node.counts[index] {
        rest -= node.counts[index]
        index += 1
      }
      node = node.children[index]
    }
    return Position(leaf: node, index: rest)
  }

  /// Whether an element of the tree comes before (score, member).
  @inline(__always)
  static func precedes(
    _ score: Double, _ entry: Entry, _ otherScore: Double, _ otherMember: Word
  ) -> Bool {
    if score != otherScore { return score < otherScore }
    return compare(entry.key, otherMember) < 0
  }

  /// Compares like `memcmp`, eight bytes at a time, and then by length.
  static func compare(_ left: Word, _ right: Word) -> Int {
    let shared = min(left.count, right.count)
    guard shared > 0, let a = left.baseAddress, let b = right.baseAddress else {
      return left.count - right.count
    }
    var offset = 0
    while offset + 8 <= shared {
      let x = UInt64(bigEndian: a.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
      let y = UInt64(bigEndian: b.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
      if x != y { return x < y ? -1 : 1 }
      offset += 8
    }
    while offset < shared {
      let x = a.load(fromByteOffset: offset, as: UInt8.self)
      let y = b.load(fromByteOffset: offset, as: UInt8.self)
      if x != y { return x < y ? -1 : 1 }
      offset += 1
    }
    return left.count - right.count
  }
}

extension ScoreTree.Node {
  /// The number of items in this node with a lower score. It scans every eighth score, then one
  /// group of eight. A binary search would mispredict half its branches and serialize its loads.
  @inline(__always)
  func count(below score: Double) -> Int {
    let (count, scores) = (count, scores)
    var first = 0
    for group in 0..<count >> 3 { first &+= Int(counting: scores[group << 3 | 7] < score) << 3 }
    var lower = first
    for index in first..<min(first &+ 7, count) { lower &+= Int(counting: scores[index] < score) }
    return lower
  }

  /// The number of items in this node with a lower score, or with an equal score and a member that
  /// satisfies `isBefore`.
  @inline(__always)
  func count(before score: Double, amongEqual isBefore: (Word) -> Bool) -> Int {
    let lower = count(below: score)
    guard lower < count, scores[lower] == score else { return lower }
    return partition(from: lower) { $0 == score && isBefore($1.key) }
  }

  /// The partition point of `isBefore`, which must be true for a prefix of this node's items.
  @inline(__always)
  func partition(from first: Int = 0, _ isBefore: (Double, Entry) -> Bool) -> Int {
    var low = first
    var high = count
    let scores = scores
    let entries = entries
    while low < high {
      let middle = (low + high) >> 1
      if isBefore(scores[middle], entries[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
