import EngineAPI

/// Queries that combine other queries.
extension QueryCompiler {
  func matchAll(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    .all(score: boost)
  }

  func matchNone(_ options: Options, _ boost: Float) throws(SearchError) -> Plan { .nothing }

  func bool(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    var plan = Plan.BooleanPlan()
    plan.must = try compileAll(options.json("must"), boost: boost)
    plan.filter = try compileAll(options.json("filter"))
    plan.should = try compileAll(options.json("should"), boost: boost)
    let innerHits = traces.innerHits
    plan.not = try withoutHighlights { () throws(SearchError) in
      try compileAll(options.json("must_not") ?? options.json("mustNot"))
    }
    traces.innerHits = innerHits
    try check(clauseCount: plan.must.count + plan.filter.count + plan.should.count + plan.not.count)
    let minimum = try MinimumMatch(options)
    let allowsOnlyNegative = try options.flag("adjust_pure_negative") ?? true
    if plan.must.isEmpty, plan.filter.isEmpty, plan.should.isEmpty {
      if plan.not.isEmpty { return .all(score: boost) }
      // Elasticsearch rebuilds such a query around `match_all`, without `minimum_should_match`.
      return allowsOnlyNegative ? .bool(plan) : .nothing
    }
    return minimum?.applied(to: .bool(plan)) ?? .bool(plan)
  }

  func constantScore(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let filter = try options.object("filter") else {
      try options.rejectUnread()
      throw .parsing("[constant_score] requires a 'filter' element")
    }
    return .constant(try compile(filter), score: boost)
  }

  func disMax(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let queries = options.json("queries") else {
      throw .parsing("[dis_max] requires 'queries' field with at least one clause")
    }
    let share = try tieBreaker(options) ?? 0
    return .best(of: try compileAll(queries, boost: boost), others: share) ?? .nothing
  }

  func tieBreaker(_ options: Options) throws(SearchError) -> Float? {
    let share = try options.float("tie_breaker")
    if let share, !(0...1 ~= share) {
      try Options.reject(queryError(.illegalArgument("tieBreakerMultiplier must be in [0, 1]")))
    }
    return share
  }

  func boosting(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let positive = try options.object("positive"),
      let negative = try options.object("negative"),
      let factor = try options.float("negative_boost"), factor >= 0
    else {
      throw .parsing(
        "[boosting] query requires 'positive', 'negative' and a 'negative_boost' of 0 or more")
    }
    return .boosting(
      try compile(positive, boost: boost),
      negative: try withoutHighlights { () throws(SearchError) in try compile(negative) },
      factor: factor)
  }

  func wrapper(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let text = try options.text("query"), let bytes = Base64.bytes(of: text),
      let query = try? JSON(parsing: bytes)
    else { throw .parsing("[wrapper] query malformed") }
    return try compile(query, boost: boost)
  }

  func nested(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try checkExpensive("[joining] queries")
    guard let path = try options.text("path"), let query = try options.object("query") else {
      throw .illegalArgument("[nested] requires '\(options.has("path") ? "query" : "path")' field")
    }
    let mode = try options.choice("score_mode", Plan.NestedScore.self) ?? .average
    let ignoresUnmapped = try options.flag("ignore_unmapped") ?? false
    let request = try InnerHitsRequest(options.object("inner_hits"), context)
    guard mapping.objects[path]?.isNested == true else {
      if ignoresUnmapped { return .nothing }
      let reason =
        mapping.objects[path] == nil
        ? "failed to find nested object under path [\(path)]"
        : "nested object under path [\(path)] is not of nested type"
      throw queryError(SearchError("illegal_state_exception", "[nested] " + reason))
    }
    let outer = scope
    scope = path
    defer { scope = outer }
    let plan = try withInnerHits(request, named: path, .nested(path: path)) {
      () throws(SearchError) in try compile(query, boost: boost)
    }
    return .nested(path: path, plan, mode, factor: 1)
  }

  /// Compiles the inner query of a join, and records its inner hits if they are requested.
  func withInnerHits(
    _ request: InnerHitsRequest?, named standardName: String, _ relation: InnerHits.Relation,
    _ body: () throws(SearchError) -> Plan
  ) throws(SearchError) -> Plan {
    let outer = traces
    traces = QueryTraces()
    let plan = try body()
    let inner = traces
    traces = outer
    traces.terms.merge(inner.terms, uniquingKeysWith: +)
    guard let request else {
      // Inner hits of deeper nested queries are reported at this level.
      if case .nested = relation { traces.innerHits += inner.innerHits }
      return plan
    }
    let name = request.name ?? standardName
    guard !traces.innerHits.contains(where: { $0.name == name }) else {
      throw .illegalArgument("[inner_hits] already contains an entry for key [\(name)]")
    }
    try request.check(index.settings)
    traces.innerHits.append(
      InnerHits(name: name, relation: relation, plan: plan, request: request, traces: inner))
    return plan
  }
}
