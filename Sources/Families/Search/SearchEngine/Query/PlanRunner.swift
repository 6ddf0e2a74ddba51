import EngineAPI

/// Runs a plan over one segment.
///
/// Each clause produces all of its matches, which are then combined. Here, loops over plain arrays
/// are faster than document-at-a-time iteration.
struct PlanRunner {
  let reader: SegmentReader
  let budget: StatementBudget
  /// False if the caller only counts matches, so that scoring can be skipped.
  var needsScores = true
  /// The nested path being searched; nil for root documents.
  var scope: String?

  private var segment: Segment { reader.segment }

  private var unscored: PlanRunner {
    var runner = self
    runner.needsScores = false
    return runner
  }

  /// Whether a query matches a document.
  func contains(_ plan: Plan, _ document: UInt32) throws(SearchError) -> Bool {
    try unscored.run(plan).score(of: document) != nil
  }

  /// The live root documents that match a plan.
  func roots(_ plan: Plan) throws(SearchError) -> Matches {
    if case .all(let score) = plan {
      try Self.poll(budget)
      return Matches(reader.liveRoots, score: score)
    }
    let matches = try run(plan)
    if reader.hasNoDeletions, segment.nested.isEmpty { return matches }
    return matches.filter { reader.live[$0] && segment.roots[Int($0)] == $0 }
  }

  func run(_ plan: Plan) throws(SearchError) -> Matches {
    try Self.poll(budget)
    switch plan {
    case .all(let score): return Matches(Array(0..<UInt32(segment.count)), score: score)
    case .nothing: return Matches()
    case .term(let term): return run(term)
    case .sharded(let plan): return try plan.matches(self)
    case .phrase(let phrase): return phrase.matches(in: segment)
    case .leaf(_, let find): return try find(reader)
    case .filter(let score, let find): return Matches(try find(reader), score: score)
    case .bool(let plan): return try run(plan)
    case .best(let plans, let share):
      return Matches.union(
        try all(plans), .best(others: share), documentCount: segment.count)
    case .constant(let plan, let score):
      return Matches(try unscored.run(plan).documents, score: score)
    case .boosting(let plan, let negative, let factor):
      let negativeMatches = try unscored.run(negative)
      return try run(plan).mapScores { document, score in
        negativeMatches.score(of: document) == nil ? score : score * factor
      }
    case .scored(let plan, let change, let least):
      var inner = self
      inner.needsScores = needsScores || least != nil
      let matches = inScope(try inner.run(plan))
      if !needsScores, least == nil { return matches }
      var scores: [Float] = []
      for position in 0..<matches.count {
        scores.append(try change(reader, matches.documents[position], matches.score(at: position)))
      }
      let result = Matches(matches.documents, scores: scores)
      guard let least else { return result }
      var position = 0
      return result.filter { _ in
        position += 1
        return scores[position - 1] >= least
      }
    case .nested(let path, let plan, let mode, let factor):
      var inner = self
      inner.scope = path
      return nested(path, try inner.run(plan), mode, factor)
    case .labeled(let plan, _): return try run(plan)
    case .precomputed(let matches): return matches[segment.number] ?? Matches()
    }
  }

  /// Keeps only the live documents in the current scope. Score functions must not run on deleted
  /// documents, or on objects of other paths, which have different fields.
  private func inScope(_ matches: Matches) -> Matches {
    if reader.hasNoDeletions, segment.nested.isEmpty { return matches }
    return matches.filter { reader.live[$0] && segment.nested[$0]?.path == scope }
  }

  static func poll(
    _ budget: StatementBudget, taking sizeBytes: Int = StatementBudget.batchSizeBytes
  ) throws(SearchError) {
    if let stop = budget.poll(taking: sizeBytes) { throw searchError(for: stop) }
  }

  static func searchError(for stop: StatementBudget.Stop) -> SearchError {
    switch stop {
    case .interrupted: SearchError(.interrupted())
    case .memory(let wanted, let free):
      SearchError(
        "circuit_breaking_exception",
        "[parent] Data too large: \(wanted) bytes are needed, but only \(max(0, free)) are free",
        status: 429)
    }
  }

  private func all(_ plans: [Plan]) throws(SearchError) -> [Matches] {
    try plans.map { (plan) throws(SearchError) in try run(plan) }
  }

  private func run(_ term: ScoredTerm) -> Matches {
    guard let field = segment.fields[term.field], let number = field.terms.find(term.bytes) else {
      return Matches()
    }
    let postings = field.terms.postings(of: number)
    let documents = Array(field.terms.documents[postings])
    return needsScores
      ? Matches(documents, scores: term.scores(of: postings, in: field)) : Matches(documents)
  }

  private func run(_ plan: Plan.BooleanPlan) throws(SearchError) -> Matches {
    var found: Matches?
    for part in plan.must {
      let matches = try run(part)
      found = found?.intersection(matches, addsScores: true) ?? matches
      if found?.count == 0 { return Matches() }
    }
    for part in plan.filter {
      let matches = try unscored.run(part)
      found = found?.intersection(matches, addsScores: false) ?? Matches(matches.documents)
      if found?.count == 0 { return Matches() }
    }
    if !plan.should.isEmpty || plan.minimum > 0 {
      let shouldMatches = Matches.union(
        try all(plan.should), atLeast: max(1, plan.minimum), documentCount: segment.count)
      if plan.minimum > 0 || found == nil {
        found = found?.intersection(shouldMatches, addsScores: true) ?? shouldMatches
      } else if let necessary = found {
        found = necessary.mapScores { document, score in
          score + (shouldMatches.score(of: document) ?? 0)
        }
      }
    }
    var result = found ?? Matches(Array(0..<UInt32(segment.count)))
    for part in plan.not { result = result.subtracting(try unscored.run(part)) }
    return result
  }

  /// Joins matching nested objects to their parents in the current scope: root documents or
  /// enclosing nested objects.
  private func nested(
    _ path: String, _ found: Matches, _ mode: Plan.NestedScore, _ factor: Float
  ) -> Matches {
    let objects = found.filter { segment.nested[$0]?.path == path && reader.live[$0] }
    var documents: [UInt32] = []
    var scores: [Float] = []
    var count: Float = 0
    for position in 0..<objects.count {
      guard let parent = segment.parent(of: objects.documents[position], in: scope) else {
        continue
      }
      let score = objects.score(at: position) * factor
      if documents.last == parent {
        count += 1
        let last = scores[scores.count - 1]
        switch mode {
        case .average: scores[scores.count - 1] = last + (score - last) / count
        case .sum: scores[scores.count - 1] = last + score
        case .min: scores[scores.count - 1] = min(last, score)
        case .max: scores[scores.count - 1] = max(last, score)
        case .none: break
        }
      } else {
        documents.append(parent)
        scores.append(mode == .none ? 0 : score)
        count = 1
      }
    }
    return Matches(documents, scores: scores)
  }
}
