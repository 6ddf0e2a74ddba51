import EngineAPI

/// A filter whose matches are computed once per segment and cached.
final class SegmentFilter {
  private let plan: Plan
  private let budget: StatementBudget
  private let scope: String?
  private var found: [Int: Matches] = [:]

  /// - Parameter scope: the nested path being searched; nil for root documents.
  init(_ plan: Plan, _ budget: StatementBudget, in scope: String? = nil) {
    (self.plan, self.budget, self.scope) = (plan, budget, scope)
  }

  func contains(_ document: UInt32, in reader: SegmentReader) throws(SearchError) -> Bool {
    try contains(document, reader.segment.number) { reader }
  }

  func contains(_ document: UInt32, in segment: Segment) throws(SearchError) -> Bool {
    try contains(document, segment.number) { SegmentReader(segment) }
  }

  private func contains(_ document: UInt32, _ segment: Int, _ reader: () -> SegmentReader)
    throws(SearchError) -> Bool
  {
    if let known = found[segment] { return known.score(of: document) != nil }
    var runner = PlanRunner(reader: reader(), budget: budget)
    runner.needsScores = false
    runner.scope = scope
    let matches = try runner.run(plan)
    found[segment] = matches
    return matches.score(of: document) != nil
  }
}
