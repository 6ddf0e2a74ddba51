import EngineAPI

/// A query's compiled plan and its cached matches in the segments of one index.
struct CachedMatches {
  /// Identifies a query and the index that it runs on.
  struct Key: Hashable {
    /// The serialized query; nil for the main query of the search.
    var query: String?
    var target: Int
  }

  /// A segment, and the nested path that the query ran in.
  struct SegmentScope: Hashable {
    var segment: Int
    var scope: String?
  }

  let plan: Plan
  var matches: [SegmentScope: Matches] = [:]
}

/// Runs queries for aggregations. Matches are cached, because each bucket repeats the same query.
extension SearchRunner {
  /// Returns a query's matches in the segment that contains `part`.
  /// - Parameter query: nil for the main query of the search.
  func matches(of query: JSON? = nil, in part: FoundDocuments) throws(SearchError) -> Matches {
    let key = CachedMatches.Key(query: query?.serialized(), target: part.target)
    let segment = part.reader.segment
    let scope = query == nil ? nil : part.documents.first.flatMap { segment.nested[$0]?.path }
    let location = CachedMatches.SegmentScope(segment: segment.number, scope: scope)
    if let matches = cachedMatches[key]?.matches[location] { return matches }
    let plan = try plan(of: query, key)
    var runner = PlanRunner(reader: part.reader, budget: context.budget)
    runner.scope = scope
    let matches = try runner.run(plan)
    cachedMatches[key, default: CachedMatches(plan: plan)].matches[location] = matches
    return matches
  }

  /// Compiles a query for each index, so that it is checked even if no bucket uses it.
  func prepare(_ query: JSON) throws(SearchError) {
    for target in targets.indices {
      let key = CachedMatches.Key(query: query.serialized(), target: target)
      if cachedMatches[key] == nil {
        cachedMatches[key] = CachedMatches(plan: try plan(of: query, key))
      }
    }
  }

  private func plan(of query: JSON?, _ key: CachedMatches.Key) throws(SearchError) -> Plan {
    if let plan = cachedMatches[key]?.plan { return plan }
    let target = targets[key.target]
    guard let query else { return target.plan }
    return try QueryCompiler(target.index, target.readers, context).compile(query)
  }
}
