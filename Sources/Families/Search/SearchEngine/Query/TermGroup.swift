import EngineAPI

/// Alternative terms of a field: a leaf of a span query or of an interval query.
final class TermGroup {
  let field: String
  let terms: [[UInt8]]
  /// The pattern that the terms were expanded from, which the highlighter uses instead of them.
  let pattern: TermPattern?

  init(_ field: String, _ terms: [[UInt8]], pattern: TermPattern? = nil) {
    (self.field, self.terms, self.pattern) = (field, terms, pattern)
  }

  /// The positions of a group's terms in one document, in order.
  typealias Positions = (TermGroup) -> [Int]

  /// Scores the documents that have any term of some groups.
  /// - Parameter score: returns nil if the document does not match.
  static func matches(
    of groups: [TermGroup], in segment: Segment, _ budget: StatementBudget,
    _ score: (UInt32, Positions) -> Float?
  ) throws(SearchError) -> Matches {
    var runs: [ObjectIdentifier: PositionRun] = [:]
    var candidates = DocumentBits(noneOf: segment.count)
    for group in groups where runs[ObjectIdentifier(group)] == nil {
      guard let terms = segment.fields[group.field]?.terms else { continue }
      try PlanRunner.poll(budget)
      let run = PositionRun(of: group.terms, in: terms)
      runs[ObjectIdentifier(group)] = run
      for document in run.documents[run.range] { candidates.insert(document) }
    }
    var (documents, scores): ([UInt32], [Float]) = ([], [])
    for document in candidates.documents {
      try PlanRunner.poll(budget, taking: 256 * groups.count)
      let found = score(document) { group in
        guard let run = runs[ObjectIdentifier(group)] else { return [] }
        let position = run.documents.lowerBound(
          document, from: run.range.lowerBound, to: run.range.upperBound)
        guard run.range.contains(position), run.documents[position] == document else { return [] }
        return run.positions(at: position).map { Int($0) }
      }
      guard let found else { continue }
      documents.append(document)
      scores.append(found)
    }
    return Matches(documents, scores: scores)
  }
}
