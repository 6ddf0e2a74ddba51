/// The documents of a segment that match a query, in ascending order, with their scores.
struct Matches {
  private(set) var documents: [UInt32]
  /// The score of each document; empty if all have `constantScore`.
  private(set) var scores: [Float]
  private(set) var constantScore: Float

  init(_ documents: [UInt32] = [], score: Float = 0) {
    (self.documents, scores, constantScore) = (documents, [], score)
  }

  init(_ documents: [UInt32], scores: [Float]) {
    (self.documents, self.scores, constantScore) = (documents, scores, 0)
  }

  var count: Int { documents.count }

  /// The highest score; nil if there are no documents.
  var maximumScore: Float? { scores.isEmpty ? (count > 0 ? constantScore : nil) : scores.max() }

  func score(at position: Int) -> Float { scores.isEmpty ? constantScore : scores[position] }

  /// The score of a document; nil if it does not match.
  func score(of document: UInt32) -> Float? {
    let position = documents.lowerBound(document)
    return position < documents.count && documents[position] == document ? score(at: position) : nil
  }

  func mapScores(_ change: (UInt32, Float) -> Float) -> Matches {
    Matches(documents, scores: documents.indices.map { change(documents[$0], score(at: $0)) })
  }

  func filter(_ isKept: (UInt32) -> Bool) -> Matches {
    var result = Matches([], score: constantScore)
    for position in documents.indices where isKept(documents[position]) {
      result.documents.append(documents[position])
      if !scores.isEmpty { result.scores.append(scores[position]) }
    }
    return result
  }

  /// The documents in both sets. With `addsScores`, their scores are summed.
  func intersection(_ other: Matches, addsScores: Bool) -> Matches {
    let (small, large) = count <= other.count ? (self, other) : (other, self)
    var result = Matches()
    let hasScores = !scores.isEmpty || addsScores && !other.scores.isEmpty
    var position = 0
    // Use binary search if the sizes are very different, and a linear merge otherwise.
    let usesBinarySearch = large.count / 16 > small.count
    for (index, document) in small.documents.enumerated() {
      if usesBinarySearch {
        position = large.documents.lowerBound(document, from: position)
      } else {
        while position < large.count, large.documents[position] < document { position += 1 }
      }
      guard position < large.count else { break }
      guard large.documents[position] == document else { continue }
      result.documents.append(document)
      guard hasScores else { continue }
      let isSwapped = count > other.count
      let own = isSwapped ? large.score(at: position) : small.score(at: index)
      let others = isSwapped ? small.score(at: index) : large.score(at: position)
      result.scores.append(addsScores ? own + others : own)
    }
    result.constantScore = addsScores ? constantScore + other.constantScore : constantScore
    return result
  }

  func subtracting(_ other: Matches) -> Matches {
    guard other.count > 0 else { return self }
    var position = 0
    return filter { document in
      while position < other.count, other.documents[position] < document { position += 1 }
      return position == other.count || other.documents[position] != document
    }
  }

  /// How the scores of several queries are combined.
  enum Union {
    case sum
    /// The best score plus a fraction of the others (the tie breaker).
    case best(others: Float)
  }

  /// The documents that match at least `minimum` of the parts.
  static func union(
    _ parts: [Matches], atLeast minimum: Int = 1, _ mode: Union = .sum, documentCount: Int
  ) -> Matches {
    if parts.count == 1, minimum <= 1 { return parts[0] }
    if parts.isEmpty || minimum > parts.count { return Matches() }
    var union = MatchUnion(parts, atLeast: min(minimum, Int(UInt16.max)), mode)
    return union.run(documentCount: documentCount)
  }
}
