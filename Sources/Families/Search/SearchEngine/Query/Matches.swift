/// The documents of a segment that match a query, in ascending order, with their scores.
struct Matches {
  private(set) var documents: [UInt32]
  /// The score of each document; empty if all have `constantScore`.
  private(set) var scores: [Float]
  private(set) var sameScore: Float

  init(_ documents: [UInt32] = [], score: Float = 0) {
    (self.documents, scores, sameScore) = (documents, [], score)
  }

  init(_ documents: [UInt32], scores: [Float]) {
    (self.documents, self.scores, sameScore) = (documents, scores, 0)
  }

  var count: Int { documents.count }

  /// The highest score; nil if there are no documents.
  var maximumScore: Float? { scores.isEmpty ? (count > 0 ? sameScore : nil) : scores.max() }

  func score(at place: Int) -> Float { scores.isEmpty ? sameScore : scores[place] }

  /// The score of a document; nil if it does not match.
  func score(of document: UInt32) -> Float? {
    let place = documents.lowerBound(document)
    return place < documents.count && documents[place] == document ? score(at: place) : nil
  }

  func mapScores(_ change: (UInt32, Float) -> Float) -> Matches {
    Matches(documents, scores: documents.indices.map { change(documents[$0], score(at: $0)) })
  }

  func filter(_ isKept: (UInt32) -> Bool) -> Matches {
    var result = Matches([], score: sameScore)
    for place in documents.indices where isKept(documents[place]) {
      result.documents.append(documents[place])
      if !scores.isEmpty { result.scores.append(scores[place]) }
    }
    return result
  }

  /// The documents in both sets. With `addsScores`, their scores are summed.
  func intersection(_ other: Matches, addsScores: Bool) -> Matches {
    let (small, large) = count <= other.count ? (self, other) : (other, self)
    var result = Matches()
    let hasScores = !scores.isEmpty || addsScores && !other.scores.isEmpty
    var place = 0
    // Use binary search if the sizes are very different, and a linear merge otherwise.
    let leaps = large.count / 16 > small.count
    for (index, document) in small.documents.enumerated() {
      if leaps {
        place = large.documents.lowerBound(document, from: place)
      } else {
        while place < large.count, large.documents[place] < document { place += 1 }
      }
      guard place < large.count else { break }
      guard large.documents[place] == document else { continue }
      result.documents.append(document)
      guard hasScores else { continue }
      let isSwapped = count > other.count
      let own = isSwapped ? large.score(at: place) : small.score(at: index)
      let others = isSwapped ? small.score(at: index) : large.score(at: place)
      result.scores.append(addsScores ? own + others : own)
    }
    result.sameScore = addsScores ? sameScore + other.sameScore : sameScore
    return result
  }

  func subtracting(_ other: Matches) -> Matches {
    guard other.count > 0 else { return self }
    var place = 0
    return filter { document in
      while place < other.count, other.documents[place] < document { place += 1 }
      return place == other.count || other.documents[place] != document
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
