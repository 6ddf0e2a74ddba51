/// A phrase query: terms at adjacent positions, or nearby ones with slop.
struct ScoredPhrase {
  /// One position of the phrase, with the terms that may occur there.
  struct Slot {
    var terms: [[UInt8]]
    /// The position relative to the first word.
    var offset: Int
  }

  var field: String
  var slots: [Slot]
  /// The maximum number of position moves allowed in a match.
  var slop: Int
  var weight: Float
  var norms: LengthWeights

  func matches(in segment: Segment) -> Matches {
    guard let field = segment.fields[field] else { return Matches() }
    let runs = slots.map { PositionRun(of: $0.terms, in: field.terms) }
    guard runs.allSatisfy({ $0.count > 0 }) else { return Matches() }
    // Start with the rarest word, which leaves the fewest candidates.
    let order = runs.indices.sorted { (runs[$0].count, $0) < (runs[$1].count, $1) }
    var documents: [UInt32] = []
    var scores: [Float] = []
    let lengths = norms.lengths(of: field)
    func add(_ document: UInt32, _ frequency: Float) {
      documents.append(document)
      scores.append(weight * norms.saturation(frequency, lengths, document))
    }
    if slop > 0 {
      matchSloppy(runs, order, add)
    } else {
      let first = order[0]
      let found = order.dropFirst().reduce(runs[first]) { found, next in
        found.count == 0
          ? found
          : found.joined(runs[next], distance: slots[next].offset - slots[first].offset)
      }
      for position in found.range {
        add(found.documents[position], Float(found.positions(at: position).count))
      }
    }
    return Matches(documents, scores: scores)
  }

  /// Matches a sloppy phrase in the documents that contain all of its words.
  private func matchSloppy(
    _ runs: [PositionRun], _ order: [Int], _ add: (UInt32, Float) -> Void
  ) {
    var cursors = runs.map(\.range.lowerBound)
    let repeats = self.repeats
    search: for start in runs[order[0]].range {
      let document = runs[order[0]].documents[start]
      cursors[order[0]] = start
      for index in order.dropFirst() {
        let run = runs[index]
        cursors[index] = run.documents.lowerBound(
          document, from: cursors[index], to: run.range.upperBound)
        guard cursors[index] < run.range.upperBound else { break search }
        guard run.documents[cursors[index]] == document else { continue search }
      }
      let positions = runs.indices.map { index in
        runs[index].positions(at: cursors[index]).map { Int($0) - slots[index].offset }
      }
      var window = Window(positions, slots.map(\.offset), repeats)
      let frequency = window.frequency(slop: slop)
      if frequency > 0 { add(document, frequency) }
    }
  }

  /// For each slot, the other slots that share one of its terms.
  private var repeats: [[Int]] {
    var users: [[UInt8]: [Int]] = [:]
    for (index, slot) in slots.enumerated() {
      for term in slot.terms { users[term, default: []].append(index) }
    }
    return slots.indices.map { index in
      slots[index].terms.flatMap { users[$0] ?? [] }.filter { $0 != index }.sorted().unique
    }
  }

  /// One occurrence of each word in a document. It slides forward by advancing its first word.
  ///
  /// **Source:** Lucene's sloppy phrase matching, whose scores it reproduces.
  private struct Window {
    /// Each word's positions minus its offset in the phrase, so that they are equal in an exact
    /// match.
    private let positions: [[Int]]
    private let offsets: [Int]
    private let repeats: [[Int]]
    private var cursors: [Int]
    private var end: Int

    init(_ positions: [[Int]], _ offsets: [Int], _ repeats: [[Int]]) {
      (self.positions, self.offsets, self.repeats) = (positions, offsets, repeats)
      cursors = [Int](repeating: 0, count: positions.count)
      end = positions.map { $0[0] }.max() ?? 0
    }

    private subscript(word: Int) -> Int { positions[word][cursors[word]] }

    private mutating func advance(_ word: Int) -> Bool {
      guard cursors[word] + 1 < positions[word].count else { return false }
      cursors[word] += 1
      end = max(end, self[word])
      return true
    }

    /// A word that the phrase repeats needs a different occurrence each time.
    private mutating func separate(_ word: Int) -> Bool {
      var word = word
      while let other = repeats[word].first(where: {
        self[$0] + offsets[$0] == self[word] + offsets[word]
      }) {
        word = max(word, other)
        guard advance(word) else { return false }
      }
      return true
    }

    private func first(except word: Int? = nil) -> Int {
      var best = word == 0 ? 1 : 0
      for index in cursors.indices where index != word && self[index] < self[best] { best = index }
      return best
    }

    /// The number of matches, where one that needs `n` moves counts `1 / (1 + n)`.
    mutating func frequency(slop: Int) -> Float {
      for word in cursors.indices where !separate(word) { return 0 }
      var total: Float = 0
      while true {
        let word = first()
        let next = self[first(except: word)]
        var length = end - self[word]
        var isLast = true
        while advance(word), separate(word) {
          if self[word] > next {
            isLast = false
            break
          }
          length = min(length, end - self[word])
        }
        if length <= slop { total += 1 / Float(1 + length) }
        if isLast { return total }
      }
    }
  }
}
