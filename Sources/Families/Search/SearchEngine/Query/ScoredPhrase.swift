/// Words that stand next to each other, or nearly.
struct ScoredPhrase {
  /// What may stand at a place: a term, or one of several.
  struct Place {
    var terms: [[UInt8]]
    /// Counted from the first word.
    var offset: Int
  }

  var field: String
  var places: [Place]
  /// How many moves of words may make the phrase of what is there.
  var slop: Int
  var weight: Float
  var norms: LengthWeights

  func matches(in segment: Segment) -> Matches {
    guard let field = segment.fields[field] else { return Matches() }
    let runs = places.map { PositionRun(of: $0.terms, in: field.terms) }
    guard runs.allSatisfy({ $0.count > 0 }) else { return Matches() }
    // The rarest word leaves the least to look at.
    let order = runs.indices.sorted { (runs[$0].count, $0) < (runs[$1].count, $1) }
    var documents: [UInt32] = []
    var scores: [Float] = []
    func add(_ document: UInt32, _ frequency: Float) {
      documents.append(document)
      scores.append(weight * norms.saturation(frequency, field.norms, document))
    }
    if slop > 0 {
      loose(runs, order, add)
    } else {
      let first = order[0]
      let found = order.dropFirst().reduce(runs[first]) { found, next in
        found.count == 0
          ? found
          : found.joined(runs[next], distance: places[next].offset - places[first].offset)
      }
      for place in found.range {
        add(found.documents[place], Float(found.positions(at: place).count))
      }
    }
    return Matches(documents, scores: scores)
  }

  /// Finds documents with all words, in which they may stand apart.
  private func loose(
    _ runs: [PositionRun], _ order: [Int], _ add: (UInt32, Float) -> Void
  ) {
    var cursors = runs.map(\.range.lowerBound)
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
        runs[index].positions(at: cursors[index]).map { Int($0) - places[index].offset }
      }
      let frequency = frequency(positions)
      if frequency > 0 { add(document, frequency) }
    }
  }

  /// How often the words are near enough; what is further apart counts less.
  /// - Parameter positions: of each word, less its place in the phrase: equal where they fit.
  private func frequency(_ positions: [[Int]]) -> Float {
    // The window from the least to the greatest place moves on by its least word.
    var cursors = [Int](repeating: 0, count: positions.count)
    var total: Float = 0
    while true {
      var (low, high, lowest) = (Int.max, Int.min, 0)
      for (index, cursor) in cursors.enumerated() {
        let position = positions[index][cursor]
        if position < low { (low, lowest) = (position, index) }
        high = max(high, position)
      }
      // The same window is not counted again when a nearer word follows.
      let next = cursors[lowest] + 1
      let isLast = next == positions[lowest].count
      let others = cursors.indices.filter { $0 != lowest }.map { positions[$0][cursors[$0]] }
      let isBetter = !isLast && positions[lowest][next] <= (others.max() ?? high)
      if high - low <= slop, !isBetter { total += 1 / Float(1 + high - low) }
      if isLast { return total }
      cursors[lowest] = next
    }
  }
}
