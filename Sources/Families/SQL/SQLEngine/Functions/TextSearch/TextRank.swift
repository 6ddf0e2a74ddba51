import EngineAPI
import SQLSyntax

/// Ranks a document's relevance to a query.
///
/// **Source:** PostgreSQL 15, tsrank.c; Clarke, Cormack and Tudhope, *Relevance ranking for one to
/// three term queries* (1999), for ts_rank_cd.
struct TextRank {
  /// The weights of the labels D, C, B and A.
  var weights: [Float] = [0.1, 0.2, 0.4, 1]
  /// The normalization bit mask from PostgreSQL's manual, which selects the rank's divisors.
  var normalization = 0

  private static let positionMissing = SearchConfiguration.positionMax - 1

  /// - Parameter given: the weights of D, C, B and A. A negative weight keeps the default.
  /// - Throws: 2202E, 22023.
  mutating func setWeights(_ given: [SQLValue]) throws(EngineError) {
    guard given.count >= 4 else { throw .sql(.arraySubscriptError, "array of weight is too short") }
    for index in 0..<4 {
      guard case .double(let weight) = given[index] else {
        throw .sql(.nullValueNotAllowed, "array of weight must not contain nulls")
      }
      if weight > 1 { throw .invalidParameter("weight out of range") }
      if weight >= 0 { weights[index] = Float(weight) }
    }
  }

  // MARK: - ts_rank

  func rank(_ vector: TextVector, _ query: TextQuery) -> Float {
    guard !vector.words.isEmpty, let root = query.root else { return 0 }
    let words = query.words.sorted { $0.lexeme.lexicographicallyPrecedes($1.lexeme) }
    var isJoined = false
    if case .and = root { isJoined = true }
    if case .phrase = root { isJoined = true }
    let rank =
      isJoined && words.count > 1 ? proximityRank(words, vector) : frequencyRank(words, vector)
    return normalized(rank < 0 ? 1e-20 : rank, vector, logarithmBase: 2)
  }

  /// Ranks by proximity, like `calc_rank_and`: words that are close together score higher.
  private func proximityRank(_ words: [TextQuery.Word], _ vector: TextVector) -> Float {
    var result: Float = -1
    var before: [(positions: [TextVector.Position], isMissing: Bool)] = []
    for word in words {
      var last: (positions: [TextVector.Position], isMissing: Bool)?
      for found in vector.find(word.lexeme, isPrefix: word.isPrefix) {
        let isMissing = found.positions.isEmpty
        let positions =
          isMissing
          ? [TextVector.Position(number: Self.positionMissing, weight: 0)] : found.positions
        for other in before {
          for a in positions {
            for b in other.positions {
              var distance = abs(a.number - b.number)
              guard distance > 0 || isMissing || other.isMissing else { continue }
              if distance == 0 { distance = SearchConfiguration.positionMax + 1 }
              let weight = Float(
                Double(weights[a.weight] * weights[b.weight] * Self.closeness(distance))
                  .squareRoot())
              result =
                result < 0
                ? weight : Float(1 - (1 - Double(result)) * (1 - Double(weight)))
            }
          }
        }
        last = (positions, isMissing)
      }
      if let last { before.append(last) }
    }
    return result
  }

  private static func closeness(_ distance: Int) -> Float {
    distance > 100
      ? 1e-30 : Float(1 / (1.005 + 0.05 * Math.exp(Double(distance) / 1.5 - 2)))
  }

  private func frequencyRank(_ words: [TextQuery.Word], _ vector: TextVector) -> Float {
    var result: Float = 0
    for word in words {
      for found in vector.find(word.lexeme, isPrefix: word.isPrefix) {
        let positions =
          found.positions.isEmpty ? [TextVector.Position(number: 0, weight: 0)] : found.positions
        var sum: Float = 0
        var best: Float = -1
        var bestIndex = 0
        for (index, position) in positions.enumerated() {
          let weight = weights[position.weight]
          sum += weight / Float((index + 1) * (index + 1))
          if weight > best { (best, bestIndex) = (weight, index) }
        }
        // The sum of 1/i² is π²/6.
        result = Float(
          Double(result)
            + Double(best + sum - best / Float((bestIndex + 1) * (bestIndex + 1))) / 1.64493406685)
      }
    }
    return words.isEmpty ? result : result / Float(words.count)
  }

  private func normalized(_ rank: Float, _ vector: TextVector, logarithmBase: Double) -> Float {
    var rank = Double(rank)
    let length = Double(vector.length)
    let count = Double(vector.words.count)
    if normalization & 1 != 0 {
      rank /= Math.log(length + 1) / (logarithmBase == 2 ? Math.log(2) : 1)
    }
    if normalization & 2 != 0 { rank /= length }
    if normalization & 8 != 0 { rank /= count }
    if normalization & 16 != 0 { rank /= Math.log(count + 1) / Math.log(2) }
    if normalization & 32 != 0 { rank /= rank + 1 }
    return Float(rank)
  }

  // MARK: - ts_rank_cd

  /// An occurrence of a query word in the document.
  private struct Occurrence {
    var word: Int
    var position: TextVector.Position
  }

  func coverRank(_ vector: TextVector, _ query: TextQuery) -> Float {
    guard let root = query.root else { return 0 }
    let words = query.words
    var occurrences: [Occurrence] = []
    for (index, word) in words.enumerated() {
      for position in TextQuery.matching(word, vector).flatMap(\.positions)
      where word.weights == 0 || word.weights >> position.weight & 1 == 1 {
        occurrences.append(Occurrence(word: index, position: position))
      }
    }
    occurrences.sort { ($0.position.number, $0.word) < ($1.position.number, $1.word) }
    var sum = 0.0
    var inverseDistances = 0.0
    var lastMiddle: Double?
    var coverCount = 0
    var start = 0
    while let cover = cover(occurrences, from: start, root, words) {
      let part = occurrences[cover]
      let inverse = part.reduce(0.0) { $0 + 1 / Double(weights[$1.position.weight]) }
      let (first, last) = (part[cover.lowerBound].position, part[cover.upperBound - 1].position)
      var noise = last.number - first.number - (cover.count - 1)
      if noise < 0 { noise = (cover.count - 1) / 2 }
      sum += Double(cover.count) / inverse / Double(1 + noise)
      let middle = Double(first.number + last.number) / 2
      if let lastMiddle, middle > lastMiddle { inverseDistances += 1 / (middle - lastMiddle) }
      lastMiddle = middle
      coverCount += 1
      start = cover.lowerBound + 1
    }
    if normalization & 4 != 0, coverCount > 0, inverseDistances > 0 {
      sum /= Double(coverCount) / inverseDistances
    }
    return sum == 0 ? 0 : normalized(Float(sum), vector, logarithmBase: Math.exp(1))
  }

  /// The next cover: a minimal run of occurrences that satisfies the query.
  private func cover(
    _ occurrences: [Occurrence], from start: Int, _ root: TextQuery.Node, _ words: [TextQuery.Word]
  ) -> Range<Int>? {
    func holds(_ range: Range<Int>) -> Bool {
      let part = occurrences[range].map { occurrence in
        TextVector.Word(
          lexeme: words[occurrence.word].lexeme, positions: [occurrence.position])
      }
      return TextQuery.evaluate(root, TextVector(part))
    }
    var end = start
    repeat {
      guard end < occurrences.count else { return nil }
      end += 1
    } while !holds(start..<end)
    var first = end - 1
    while first > start, !holds(first..<end) { first -= 1 }
    return first..<end
  }
}
