/// Sorted set operations on a listpack of alternating members and scores.
extension Listpack {
  /// The score stored at a byte offset.
  @inline(__always)
  func score(at offset: Int) -> Double {
    // Skip the one-byte length prefix of the 8-byte element.
    blob.start.loadUnaligned(fromByteOffset: offset + 1, as: Double.self)
  }

  /// Inserts a new member in sort order. Negative zero becomes zero, as in Redis's listpack
  /// encoding.
  mutating func insertScored(_ member: Word, _ score: Double, heap: Heap) {
    let stored = score == 0 ? 0 : score
    var offset = 0
    let end = endOffset
    while offset < end {
      let scoreOffset = next(offset)
      let other = self.score(at: scoreOffset)
      if other > stored || other == stored && ScoreTree.compare(element(at: offset), member) > 0 {
        break
      }
      offset = next(scoreOffset)
    }
    insert(member, at: offset, heap: heap)
    let scoreOffset = next(offset)
    withUnsafeBytes(of: stored) { insert($0, at: scoreOffset, heap: heap) }
  }

  /// Appends a member that is known to sort last.
  mutating func appendScored(_ member: Word, _ score: Double, heap: Heap) {
    append(member, heap: heap)
    withUnsafeBytes(of: score == 0 ? 0 : score) { append($0, heap: heap) }
  }

  mutating func removePair(at offset: Int) {
    remove(at: offset)
    remove(at: offset)
  }

  func forEachScored(_ ranks: Range<Int>, reversed: Bool, _ body: (Word, Double) -> Void) {
    guard !ranks.isEmpty else { return }
    if reversed {
      var end = ranks.upperBound * 2 == count ? endOffset : offset(ofIndex: ranks.upperBound * 2)
      for _ in ranks {
        let scoreOffset = previous(end)
        end = previous(scoreOffset)
        body(element(at: end), score(at: scoreOffset))
      }
      return
    }
    var offset = offset(ofIndex: ranks.lowerBound * 2)
    for _ in ranks {
      let scoreOffset = next(offset)
      body(element(at: offset), score(at: scoreOffset))
      offset = next(scoreOffset)
    }
  }
}
