/// Computes the union of several queries' matches, one window of documents at a time.
///
///     part 1    3 ──── 7 ──────────── 9001 │ …
///     part 2    ────── 7 ── 12 ───────     │ …        the sums and counts of 8,192 documents
///     window    3      7    12        9001 │          fit in the CPU cache
///
/// **Source:** the windows of Lucene's BooleanScorer.
struct MatchUnion {
  private static let windowBits = 13
  private static let size = 1 << windowBits

  private let parts: [Matches]
  private let minimum: Int
  private let mode: Matches.Union
  /// Whether any part has scores. If none does, only the documents are collected.
  private let hasScores: Bool
  private var cursors: [Int]
  private var found = [UInt64](repeating: 0, count: size / 64)
  private var sums: [Float]
  private var bests: [Float] = []
  private var counts: [UInt16] = []

  init(_ parts: [Matches], atLeast minimum: Int, _ mode: Matches.Union) {
    (self.parts, self.minimum, self.mode) = (parts, minimum, mode)
    hasScores = parts.contains { !$0.scores.isEmpty || $0.constantScore != 0 }
    cursors = [Int](repeating: 0, count: parts.count)
    sums = [Float](repeating: 0, count: hasScores ? Self.size : 0)
    if case .best = mode, hasScores { bests = sums }
    if minimum > 1 { counts = [UInt16](repeating: 0, count: Self.size) }
  }

  mutating func run(documentCount: Int) -> Matches {
    let most = min(documentCount, parts.reduce(0) { $0 + $1.count })
    var documents = [UInt32](repeating: 0, count: most)
    var scores = [Float](repeating: 0, count: hasScores ? most : 0)
    var count = 0
    while let first = nextDocument {
      let base = first & ~UInt32(Self.size - 1)
      for index in parts.indices { add(index, base) }
      documents.withUnsafeMutableBufferPointer { documents in
        scores.withUnsafeMutableBufferPointer { scores in
          flush(base, documents, scores, &count)
        }
      }
    }
    documents.removeLast(most - count)
    guard hasScores else { return Matches(documents) }
    scores.removeLast(most - count)
    return Matches(documents, scores: scores)
  }

  private var nextDocument: UInt32? {
    parts.indices.lazy.compactMap { index in
      cursors[index] < parts[index].count ? parts[index].documents[cursors[index]] : nil
    }.min()
  }

  /// Accumulates one part's matches in the window that starts at `base`.
  private mutating func add(_ index: Int, _ base: UInt32) {
    let part = parts[index]
    let start = cursors[index]
    // Use an inclusive bound, because the last window may end at `UInt32.max`.
    let last = base + UInt32(Self.size - 1)
    var position = start
    part.documents.withUnsafeBufferPointer { documents in
      found.withUnsafeMutableBufferPointer { found in
        while position < documents.count, documents[position] <= last {
          let local = Int(documents[position] - base)
          found[local >> 6] |= 1 << UInt64(local & 63)
          position += 1
        }
      }
      if !counts.isEmpty {
        for index in start..<position { counts[Int(documents[index] - base)] &+= 1 }
      }
      guard hasScores else { return }
      sums.withUnsafeMutableBufferPointer { sums in
        if part.scores.isEmpty {
          for index in start..<position { sums[Int(documents[index] - base)] += part.constantScore }
        } else {
          part.scores.withUnsafeBufferPointer { scores in
            for index in start..<position { sums[Int(documents[index] - base)] += scores[index] }
          }
        }
      }
      if !bests.isEmpty {
        for index in start..<position {
          let local = Int(documents[index] - base)
          bests[local] = max(bests[local], part.score(at: index))
        }
      }
    }
    cursors[index] = position
  }

  /// Appends the window's matches to the output, and clears the window.
  private mutating func flush(
    _ base: UInt32, _ documents: UnsafeMutableBufferPointer<UInt32>,
    _ scores: UnsafeMutableBufferPointer<Float>, _ count: inout Int
  ) {
    if case .sum = mode, counts.isEmpty, hasScores {
      return flushSums(base, documents, scores, &count)
    }
    for word in found.indices where found[word] != 0 {
      var rest = found[word]
      found[word] = 0
      while rest != 0 {
        let local = word << 6 | rest.trailingZeroBitCount
        rest &= rest - 1
        var isEnough = true
        if !counts.isEmpty {
          isEnough = Int(counts[local]) >= minimum
          counts[local] = 0
        }
        if isEnough {
          documents[count] = base + UInt32(local)
          if hasScores { scores[count] = score(local) }
          count += 1
        }
        if hasScores { sums[local] = 0 }
        if !bests.isEmpty { bests[local] = 0 }
      }
    }
  }

  /// Fast path for the common case: every match is emitted with the sum of its scores.
  private mutating func flushSums(
    _ base: UInt32, _ documents: UnsafeMutableBufferPointer<UInt32>,
    _ scores: UnsafeMutableBufferPointer<Float>, _ count: inout Int
  ) {
    var next = count
    found.withUnsafeMutableBufferPointer { found in
      sums.withUnsafeMutableBufferPointer { sums in
        for word in found.indices where found[word] != 0 {
          var rest = found[word]
          found[word] = 0
          while rest != 0 {
            let local = word << 6 | rest.trailingZeroBitCount
            rest &= rest - 1
            documents[next] = base + UInt32(local)
            scores[next] = sums[local]
            sums[local] = 0
            next += 1
          }
        }
      }
    }
    count = next
  }

  private func score(_ local: Int) -> Float {
    guard case .best(let share) = mode else { return sums[local] }
    // A sum of very large scores can be infinite, and multiplying it by 0 would give NaN.
    return share == 0 ? bests[local] : bests[local] + share * (sums[local] - bests[local])
  }
}
