import EngineAPI

/// Finds the best-scoring documents of an OR of terms in one segment, without scoring every match.
///
/// A term adds at most its weight to a score. The documents of the rarest terms are scored first.
/// Once the weights of the remaining terms add up to less than the score of the last top hit, no
/// other document can be a top hit.
///
/// **Source:** MaxScore; Turtle and Flood, "Query Evaluation: Strategies and Optimizations", 1995.
struct TermDisjunction {
  /// Looking up a candidate in another term costs about as much as scoring this many postings.
  private static let lookupCost = 8

  private struct Term {
    let scored: ScoredTerm
    let field: FieldIndex
    let postings: Range<Int>

    var documents: ArraySlice<UInt32> { field.terms.documents[postings] }
  }

  private let reader: SegmentReader
  /// The terms in query order, which is the order in which their scores are added.
  private var terms: [Term] = []

  /// - Returns: nil if the plan is not an OR of terms, or the segment has nested objects.
  init?(_ plan: Plan, in reader: SegmentReader) {
    guard case .bool(let query) = plan, query.must.isEmpty, query.filter.isEmpty,
      query.not.isEmpty, query.minimum <= 1, reader.segment.nested.isEmpty
    else { return nil }
    self.reader = reader
    for part in query.should {
      if case .nothing = part { continue }
      guard case .term(let term) = part, term.weight > 0 else { return nil }
      guard let field = reader.segment.fields[term.field], let number = field.terms.find(term.bytes)
      else { continue }
      terms.append(Term(scored: term, field: field, postings: field.terms.postings(of: number)))
    }
  }

  /// A lower bound on the number of matches, computed without reading postings.
  var countMin: Int {
    let deletedCount = reader.segment.count - reader.live.count
    return max(0, (terms.map(\.postings.count).max() ?? 0) - deletedCount)
  }

  /// The exact number of matches.
  var count: Int {
    var found = DocumentBits(noneOf: reader.segment.count)
    for term in terms { for document in term.documents { found.insert(document) } }
    return reader.hasNoDeletions ? found.count : found.documents.count { reader.live[$0] }
  }

  /// A subset of the matches that includes the best `count`.
  /// - Returns: nil if scoring all matches costs less.
  func candidates(forBest count: Int) -> Matches? {
    let byWeight = terms.sorted { $0.scored.weight > $1.scored.weight }
    var remainingCost = terms.reduce(0) { $0 + $1.postings.count }
    var documents: [UInt32] = []
    for (index, term) in byWeight.dropLast().enumerated() {
      remainingCost -= (documents.count + term.postings.count) * terms.count * Self.lookupCost
      guard remainingCost > 0 else { return nil }
      let own = term.documents.filter { reader.live[$0] }
      documents = index == 0 ? own : (documents + own).sorted().unique
      guard documents.count >= count else { continue }
      let scores = scores(of: documents)
      // The margin allows for rounding differences when scores are summed in another order.
      let bound = byWeight[(index + 1)...].reduce(0) { $0 + $1.scored.weight } * 1.001
      if scores.count(where: { $0 > bound }) >= count { return Matches(documents, scores: scores) }
    }
    return nil
  }

  private func scores(of documents: [UInt32]) -> [Float] {
    var scores = [Float](repeating: 0, count: documents.count)
    for term in terms {
      let (index, norms) = (term.field.terms, term.scored.norms)
      let lengths = norms.lengths(of: term.field)
      var posting = term.postings.lowerBound
      for (position, document) in documents.enumerated() {
        posting = (posting..<term.postings.upperBound).partitionPoint {
          index.documents[$0] < document
        }
        guard posting < term.postings.upperBound else { break }
        guard index.documents[posting] == document else { continue }
        let frequency = norms.frequency(of: posting, index)
        scores[position] += term.scored.weight * norms.saturation(frequency, lengths, document)
      }
    }
    return scores
  }
}
