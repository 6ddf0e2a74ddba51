import EngineAPI
import RegularExpressions
import UnicodeText

/// Runs a search over a set of indices.
///
///     query ─► matches of each segment ─┬─► sorted top hits ─► rescore ─► collapse ─► page
///                                       └─► aggregations
final class SearchRunner {
  private typealias SegmentMatches = (target: Int, reader: Int, matches: Matches)

  let request: SearchRequest
  let context: SearchContext
  let targets: [SearchTarget]
  let keys: [SortKey]
  /// For each target, the plan of each rescorer.
  let rescorePlans: [[Plan]]
  private let postFilters: [Plan?]
  private let sorters: [[SortReader]]
  private let after: [[SortValue]]?

  /// Caches each query's matches per segment for aggregations; see ``matches(of:in:)``.
  var cachedMatches: [CachedMatches.Key: CachedMatches] = [:]
  private(set) var totalCount = 0
  /// Whether ``totalCount`` is a lower bound, which is then above the request's `track_total_hits`.
  private(set) var isCountPartial = false
  private(set) var maximumScore: Float?
  /// Whether `terminate_after` has stopped a shard.
  private(set) var hasTerminatedEarly = false

  /// - Parameter views: the segment readers of each index; nil for the current ones.
  init(
    _ request: SearchRequest, _ indices: [ResolvedIndex], _ context: SearchContext,
    views: [[SegmentReader]]? = nil
  ) throws(SearchError) {
    self.request = request
    self.context = context
    let targets = try indices.indices.map { (number) throws(SearchError) in
      try Self.target(indices[number], views?[number], request, context)
    }
    self.targets = targets
    if indices.isEmpty { try Self.validateWithoutIndex(request, context) }
    func compile(_ json: JSON, _ target: SearchTarget) throws(SearchError) -> Plan {
      try target.compiler.withoutHighlights { () throws(SearchError) in
        try target.compiler.compile(ranking: json, request.transport)
      }
    }
    postFilters = try targets.map { (target) throws(SearchError) in
      try request.postFilter.map { (json) throws(SearchError) in try compile(json, target) }
    }
    rescorePlans = try targets.map { (target) throws(SearchError) in
      try request.rescorers.map { (rescorer) throws(SearchError) in
        try compile(rescorer.query, target)
      }
    }
    let all = try SortKey.keys(request.sort ?? [], context)
    let keys = request.after == nil ? all.droppingDefault : all
    let sorters = try targets.map { (target) throws(SearchError) in
      try keys.map { (key) throws(SearchError) in try SortReader(key, target.index) }
    }
    (self.keys, self.sorters) = (keys, sorters)
    try Self.checkOrder(request, keys)
    after = try request.after.map { (values) throws(SearchError) in
      try sorters.map { (readers) throws(SearchError) in
        try zip(readers, values).map { (reader, json) throws(SearchError) in
          try reader.value(after: json)
        }
      }
    }
  }

  private static func target(
    _ resolved: ResolvedIndex, _ view: [SegmentReader]?, _ request: SearchRequest,
    _ context: SearchContext
  ) throws(SearchError) -> SearchTarget {
    var (index, readers) = (resolved.index, view ?? resolved.index.readers)
    try request.check(index.settings)
    if let computed = try RuntimeFields(index, request.runtimeFields, context) {
      (index, readers) = try computed.view(of: index, readers)
    }
    // The first pattern that matches the index applies.
    let boost = request.indexBoosts.first { rule in
      ([index.name] + index.aliases.keys).contains(where: Glob(rule.pattern).matches)
    }?.boost
    let compiler = QueryCompiler(index, readers, context)
    var plan = try compiler.compile(ranking: request.query, boost: boost ?? 1, request.transport)
    let aliasPlan = try resolved.filterPlan(on: index, readers, context)
    if let aliasPlan { plan = .bool(.init(must: [plan], filter: [aliasPlan])) }
    if let name = request.collapse?.field { try check(collapsing: name, index.mapping) }
    if let name = request.slice?.field, name != "_id",
      index.mapping.field(name)?.type.isNumeric != true
    {
      throw .illegalArgument("cannot load numeric doc values on \(name)")
    }
    return SearchTarget(
      index: index, readers: readers, compiler: compiler, plan: plan,
      shards: request.transport.shards(of: resolved), aliasFilter: resolved.filter,
      aliasPlan: aliasPlan)
  }

  /// A request is checked even if there is no index to search.
  private static func validateWithoutIndex(_ request: SearchRequest, _ context: SearchContext)
    throws(SearchError)
  {
    let empty = try SearchIndex(
      name: "_na_", uuid: "_na_", creationMilliseconds: 0, settings: IndexSettings(),
      mapping: try Mapping(), aliases: [:])
    do throws(SearchError) {
      _ = try QueryCompiler(empty, [], context).compile(request.query)
    } catch {
      // A `query_shard_exception` depends on a mapping, so it is ignored when there is no index.
      if error.type != "query_shard_exception" { throw error }
    }
  }

  private static func checkOrder(
    _ request: SearchRequest, _ keys: [SortKey]
  )
    throws(SearchError)
  {
    guard keys.isEmpty || request.rescorers.isEmpty else {
      throw .illegalArgument("Cannot use [sort] option in conjunction with [rescore].")
    }
    guard let after = request.after else { return }
    guard !keys.isEmpty else { throw .illegalArgument("Sort must contain at least one field.") }
    guard after.count == keys.count else {
      throw .illegalArgument("search_after has \(after.count) value(s) but sort has \(keys.count).")
    }
    guard let collapse = request.collapse else { return }
    guard keys.count == 1, case .field(collapse.field) = keys[0].subject else {
      throw .illegalArgument("cannot use `collapse` in conjunction with `search_after`")
    }
  }

  /// Overrides `max_score` when hits are scored outside the runner, as in rank fusion.
  func setMaximumScore(_ score: Float?) { maximumScore = score }

  // Query execution.

  /// - Parameter last: the last hit of a scroll's previous page.
  /// - Returns: the top hits, in order, and all matches for aggregations.
  func run(countMax: Int, after last: Hit? = nil) throws(SearchError) -> (
    hits: [Hit], found: [FoundDocuments]
  ) {
    let windows = request.rescorers.map(\.windowSize)
    var candidates: [SegmentMatches] = []
    var found: [FoundDocuments] = []
    let bestCount = max(countMax, windows.max() ?? 0)
    for (number, target) in targets.enumerated() {
      var collectedCounts: [Int: Int] = [:]
      for (readerIndex, reader) in target.readers.enumerated() {
        if countMax > 0, last == nil, let best = try bestMatches(bestCount, of: number, in: reader)
        {
          candidates.append((number, readerIndex, best))
          continue
        }
        var runner = PlanRunner(reader: reader, budget: context.budget)
        runner.needsScores = countMax > 0 || request.scoreMin != nil || !windows.isEmpty
        var all = restricted(try runner.roots(target.plan), reader.segment, target)
        var matches = all
        if let filter = postFilters[number] {
          matches = matches.intersection(try runner.run(filter), addsScores: false)
        }
        if let most = request.terminateAfter {
          (all, matches) = terminated(all, matches, after: most, &collectedCounts) {
            target.shard(of: $0, in: reader.segment)
          }
        }
        if request.aggregations != nil {
          found.append(
            FoundDocuments(
              target: number, reader: reader, index: target.index, documents: all.documents))
        }
        totalCount += matches.count
        guard countMax > 0 else { continue }
        if keys.isEmpty || request.fetch.tracksScores, let best = matches.maximumScore {
          maximumScore = max(maximumScore ?? best, best)
        }
        candidates.append((number, readerIndex, matches))
      }
    }
    if let name = request.collapse?.field {
      return (try groupLeaders(candidates, by: name, countMin: countMax), found)
    }
    var hits = try topHits(candidates, countMax: bestCount, after: last)
    for index in request.rescorers.indices { try rescore(&hits, index) }
    return (hits, found)
  }

  /// Counts the matches in a segment, and scores only those that may be among the best.
  /// - Returns: nil if the request needs all matches, or skipping some would save nothing.
  private func bestMatches(_ count: Int, of target: Int, in reader: SegmentReader)
    throws(SearchError) -> Matches?
  {
    guard keys.isEmpty, request.aggregations == nil, request.collapse == nil,
      request.scoreMin == nil, request.slice == nil, request.terminateAfter == nil,
      postFilters[target] == nil, targets[target].shards == nil,
      let query = TermDisjunction(targets[target].plan, in: reader),
      let matches = query.candidates(forBest: count)
    else { return nil }
    try PlanRunner.poll(context.budget)
    let isPartial = request.trackedHitsMax.map { totalCount + query.countMin > max($0, 0) } ?? false
    totalCount += isPartial ? query.countMin : query.count
    isCountPartial = isCountPartial || isPartial
    maximumScore = [maximumScore, matches.maximumScore].compactMap { $0 }.max()
    return matches
  }

  private func topHits(_ candidates: [SegmentMatches], countMax: Int, after last: Hit? = nil)
    throws(SearchError) -> [Hit]
  {
    var top = TopHits(countMax, by: keys)
    for (target, reader, matches) in candidates {
      // `search_after` excludes all hits with its values, so it loses every tie.
      let bound = after.map {
        Hit(target: .max, reader: 0, document: 0, score: 0, sort: $0[target])
      }
      try HitCollector(target: target, sorters[target], after: last ?? bound, context)
        .add(matches, in: targets[target].readers[reader].segment, reader: reader, to: &top)
    }
    return top.sorted
  }

  /// Applies `min_score`, `routing` and `slice`.
  private func restricted(_ all: Matches, _ segment: Segment, _ target: SearchTarget) -> Matches {
    var matches = all
    if let least = request.scoreMin { matches = all.filter { (all.score(of: $0) ?? 0) >= least } }
    if let shards = target.shards {
      matches = matches.filter { shards.contains(target.shard(of: $0, in: segment)) }
    }
    guard let slice = request.slice else { return matches }
    return matches.filter { document in
      let value = slice.field.flatMap { DocumentValues.values($0, segment, document).first?.text }
      let key = value ?? segment.stored[Int(document)]?.id ?? ""
      return SearchRequest.Slice.id(of: key, count: slice.count) == slice.id
    }
  }

  /// Applies `terminate_after`, which counts the hits of each shard that pass the post filter.
  private func terminated(
    _ all: Matches, _ hits: Matches, after most: Int, _ counts: inout [Int: Int],
    shard: (UInt32) -> Int
  ) -> (all: Matches, hits: Matches) {
    let kept = all.filter { document in
      let (shard, isHit) = (shard(document), hits.score(of: document) != nil)
      guard counts[shard, default: 0] < most else {
        hasTerminatedEarly = hasTerminatedEarly || isHit
        return false
      }
      if isHit { counts[shard, default: 0] += 1 }
      return true
    }
    return (kept, hits.intersection(kept, addsScores: false))
  }

  private func rescore(_ hits: inout [Hit], _ number: Int) throws(SearchError) {
    let rescorer = request.rescorers[number]
    var known: [[Int]: Matches] = [:]
    for (index, hit) in hits.enumerated() {
      var second: Float?
      if index < rescorer.windowSize {
        let runner = PlanRunner(
          reader: targets[hit.target].readers[hit.reader], budget: context.budget)
        let key = [hit.target, hit.reader]
        let matches = try known[key].orMake(runner.run(rescorePlans[hit.target][number]))
        known[key] = matches
        second = matches.score(of: hit.document)
      }
      hits[index].score = rescorer.score(hit.score, second)
      if second != nil { hits[index].rescoredBy.append(number) }
    }
    hits.sort { $0.precedes($1, by: keys) }
    maximumScore = hits.first?.score
  }

  // Field collapsing: keeps one hit per value of a field.

  private static func check(collapsing name: String, _ mapping: Mapping) throws(SearchError) {
    guard let field = mapping.field(name) else {
      throw .illegalArgument("no mapping found for `\(name)` in order to collapse on")
    }
    guard field.type.isKeyword || field.type.isNumeric else {
      throw .illegalArgument(
        "unknown type for collapse field `\(name)`, only keywords and numbers are accepted")
    }
    guard field.hasDocValues else {
      throw .illegalArgument("cannot collapse on field `\(name)` without `doc_values`")
    }
  }

  private func groupValues(_ hit: Hit, _ name: String) -> [JSON] {
    let target = targets[hit.target]
    return DocumentValues.values(
      target.index.mapping.field(name)?.name ?? name, target.readers[hit.reader].segment,
      hit.document)
  }

  func groupValue(_ hit: Hit, _ name: String) -> JSON { groupValues(hit, name).first ?? .null }

  /// The first hit of each group, for at least `countMin` groups if there are that many.
  private func groupLeaders(_ candidates: [SegmentMatches], by name: String, countMin: Int)
    throws(SearchError) -> [Hit]
  {
    // A hit with several values is an error, however far down the list it is.
    let hasSeveral = candidates.contains { target, reader, matches in
      let own = targets[target].index.mapping.field(name)?.name ?? name
      let column = targets[target].readers[reader].segment.fields[own]
      return column?.numbers?.hasSeveralValues(in: matches.documents)
        ?? column?.ordinals?.hasSeveralValues(in: matches.documents) ?? false
    }
    var count = hasSeveral ? totalCount : min(countMin, totalCount)
    while true {
      count *= 8
      let hits = try topHits(candidates, countMax: count)
      let leaders = try collapsed(hits, name)
      if leaders.count >= countMin || hits.count < count || hits.isEmpty { return leaders }
    }
  }

  private func collapsed(_ hits: [Hit], _ name: String) throws(SearchError) -> [Hit] {
    var seen: Set<ExactText?> = []
    return try hits.typedFilter { (hit) throws(SearchError) in
      let values = groupValues(hit, name)
      guard values.count <= 1 else {
        throw SearchError(
          "illegal_state_exception",
          "failed to collapse \(hit.document), the collapse field must be single valued",
          status: 500)
      }
      return seen.insert((values.first?.text).map(ExactText.init)).inserted
    }
  }
}
