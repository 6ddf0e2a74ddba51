import EngineAPI

/// What a query has found in the segments of an index so far.
struct KnownMatches {
  /// Which query of which index.
  struct Key: Hashable {
    /// As it is written; nil for that of the search.
    var query: String?
    var target: Int
  }

  /// Where it was looked: in which segment, and in the objects of which path.
  struct Place: Hashable {
    var segment: Int
    var scope: String?
  }

  let plan: Plan
  var matches: [Place: Matches] = [:]
}

/// What aggregations ask of segments. They do so for each bucket, and get what was found for the
/// first.
extension SearchRunner {
  /// What a query finds in the segment of some documents.
  /// - Parameter query: nil for that of the search.
  func matches(of query: JSON? = nil, in part: FoundDocuments) throws(SearchFault) -> Matches {
    let key = KnownMatches.Key(query: query?.serialized(), target: part.target)
    let segment = part.reader.segment
    let scope = query == nil ? nil : part.documents.first.flatMap { segment.nested[$0]?.path }
    let place = KnownMatches.Place(segment: segment.number, scope: scope)
    if let matches = known[key]?.matches[place] { return matches }
    let plan = try plan(of: query, key)
    var runner = PlanRunner(reader: part.reader, budget: context.budget)
    runner.scope = scope
    let matches = try runner.run(plan)
    known[key, default: KnownMatches(plan: plan)].matches[place] = matches
    return matches
  }

  /// Compiles a query for each index, so that it is checked even if no bucket uses it.
  func prepare(_ query: JSON) throws(SearchFault) {
    for target in targets.indices {
      let key = KnownMatches.Key(query: query.serialized(), target: target)
      if known[key] == nil { known[key] = KnownMatches(plan: try plan(of: query, key)) }
    }
  }

  private func plan(of query: JSON?, _ key: KnownMatches.Key) throws(SearchFault) -> Plan {
    if let plan = known[key]?.plan { return plan }
    let target = targets[key.target]
    guard let query else { return target.plan }
    return try QueryCompiler(target.index, target.readers, context).compile(query)
  }
}
