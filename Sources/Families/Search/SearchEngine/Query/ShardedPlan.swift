import EngineAPI

/// A query that each shard scores with its own term statistics, as in `query_then_fetch`.
///
/// A segment is searched once for each shard that has documents in it. A shard's plan is compiled
/// on first use.
final class ShardedPlan {
  /// The plan with the statistics of the whole index, which is enough to find the matches.
  let whole: Plan
  private let compiler: QueryCompiler
  private let query: JSON
  private let boost: Float
  /// Whether the statistics may also decide which documents match.
  private let affectsMatches: Bool
  private var plans: [Int: Plan] = [:]

  /// - Returns: nil if the shards make no difference.
  fileprivate init?(_ whole: Plan, of query: JSON, boost: Float, _ compiler: QueryCompiler) {
    guard compiler.index.shardCount > 1, !compiler.fieldWeights.isEmpty else { return nil }
    let text = query.bytes
    affectsMatches = text.has("min_score") || text.has("more_like_this")
    guard affectsMatches || whole.mayUseStatistics else { return nil }
    (self.whole, self.query, self.boost, self.compiler) = (whole, query, boost, compiler)
  }

  func plan(for document: UInt32, in segment: Segment) throws(SearchError) -> Plan {
    try plan(ofShard: segment.shards(compiler.index.layout)[document])
  }

  private func plan(ofShard shard: Int) throws(SearchError) -> Plan {
    if let known = plans[shard] { return known }
    let own = QueryCompiler(compiler.index, compiler.readers, compiler.context)
    own.scoredShard = shard
    let plan = try own.compile(query, boost: boost)
    plans[shard] = plan
    return plan
  }

  func matches(_ runner: PlanRunner) throws(SearchError) -> Matches {
    guard runner.needsScores || affectsMatches else { return try runner.run(whole) }
    let shards = runner.reader.segment.shards(compiler.index.layout)
    let parts = try shards.distinct.map { (shard) throws(SearchError) -> Matches in
      try runner.run(plan(ofShard: shard)).filter { shards[$0] == shard }
    }
    return Matches.union(parts, documentCount: runner.reader.segment.count)
  }
}

extension QueryCompiler {
  /// Compiles a query that ranks the hits of a search.
  func compile(ranking query: JSON, boost: Float = 1, _ transport: SearchTransport)
    throws(SearchError) -> Plan
  {
    let plan = try compile(query, boost: boost)
    guard !transport.usesGlobalStatistics else { return plan }
    return ShardedPlan(plan, of: query, boost: boost, self).map(Plan.sharded) ?? plan
  }
}

extension Plan {
  fileprivate var mayUseStatistics: Bool {
    switch self {
    case .all, .nothing: false
    // The score of a Boolean field's term is a constant that comes from the statistics.
    case .filter(let score, _), .constant(_, let score): score != 1
    case .bool(let plan): (plan.must + plan.should).contains(where: \.mayUseStatistics)
    case .scored(let plan, _, _): plan.mayUseStatistics
    default: true
    }
  }
}
