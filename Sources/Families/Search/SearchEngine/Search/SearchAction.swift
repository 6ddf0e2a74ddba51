import EngineAPI

/// Executes a search request and builds its response.
struct SearchAction {
  let call: Call

  init(_ call: Call) { self.call = call }

  static func shards(_ indices: [ResolvedIndex], _ transport: SearchTransport = .init()) -> JSON {
    if let request = indices.first?.index.access?.request {
      return request.shardSummary(of: indices.map(\.index))
    }
    let count = indices.reduce(0) { $0 + (transport.shards(of: $1)?.count ?? $1.index.shardCount) }
    return ["total": .int(count), "successful": .int(count), "skipped": 0, "failed": 0]
  }

  func run(_ request: SearchRequest, in indices: [ResolvedIndex]) throws(SearchError) -> JSON {
    var indices = indices
    let views: [[SegmentReader]]
    if let (id, keepAlive) = request.pointInTime {
      var cursor = try cursor(id)
      if let keepAlive { cursor.expiresMilliseconds = call.now + Int64(keepAlive) }
      call.engine.cursors[id] = cursor
      (indices, views) = (cursor.indices, cursor.readers)
    } else {
      try call.distributed?.checkShards(of: indices.map(\.index))
      views = indices.map(\.index.readers)
    }
    for (pattern, _) in request.indexBoosts where !pattern.contains("*") {
      _ = try call.searchedIndices(pattern)
    }
    guard request.isScroll else {
      let json = try execute(request, indices, views, isRecorded: true).json
      return request.pointInTime.map { .object([.init("pit_id", .string($0.id))] + json.members) }
        ?? json
    }
    let length = try keepAlive(request.transport.scroll)
    var cursor = Cursor(
      request: request, indices: indices, readers: views, expiresMilliseconds: call.now + length)
    try call.context.check(
      scrollContextCount: call.engine.cursors.scrollContextCount + cursor.scrollContextCount)
    let (json, page) = try execute(request, indices, views, isRecorded: true)
    (cursor.offset, cursor.lastHit) = (page.count, page.last)
    let id = call.engine.cursors.add(cursor)
    return .object([.init("_scroll_id", .string(id))] + json.members)
  }

  /// Returns the next page of a scroll.
  func continueScroll(_ id: String, keepAlive text: String?, showsTotalAsNumber: Bool)
    throws(SearchError)
    -> JSON
  {
    var cursor = try cursor(id)
    cursor.request.prepareNextPage(showsTotalAsNumber: showsTotalAsNumber)
    if let text { cursor.expiresMilliseconds = call.now + (try keepAlive(text)) }
    let (json, page) = try execute(cursor.request, cursor.indices, cursor.readers, resuming: cursor)
    cursor.offset += page.count
    cursor.lastHit = page.last ?? cursor.lastHit
    call.engine.cursors[id] = cursor
    return .object([.init("_scroll_id", .string(id))] + json.members)
  }

  private func indexExists(_ resolved: ResolvedIndex) -> Bool {
    call.catalog.indices[resolved.index.name] === resolved.index
  }

  /// Looks up a scroll or point-in-time context. It is gone once all its indices are deleted.
  private func cursor(_ id: String) throws(SearchError) -> Cursor {
    guard let cursor = call.engine.cursors[id],
      cursor.indices.isEmpty || cursor.indices.contains(where: indexExists)
    else { throw Self.missing(id) }
    return cursor
  }

  private static func missing(_ id: String) -> SearchError {
    SearchError(
      "search_phase_execution_exception", "all shards failed", status: 404,
      cause: SearchError(
        "search_context_missing_exception", "No search context found for id [\(id)]", status: 404))
  }

  private func keepAlive(_ text: String?) throws(SearchError) -> Int64 {
    let length = Int64(try Duration.milliseconds(text ?? "5m", of: "scroll"))
    let limit = call.context.clusterSetting("search.max_keep_alive")?.text ?? "24h"
    guard Double(length) <= Duration.milliseconds(limit) ?? 86_400_000 else {
      throw .illegalArgument(
        "Keep alive for scroll (\(text ?? "")) is too large. It must be less than (\(limit)). This "
          + "limit can be set by changing the [search.max_keep_alive] cluster level setting.")
    }
    return length
  }

  private func execute(
    _ request: SearchRequest, _ indices: [ResolvedIndex], _ views: [[SegmentReader]],
    resuming cursor: Cursor? = nil, isRecorded: Bool = false
  ) throws(SearchError) -> (json: JSON, page: ArraySlice<Hit>) {
    let beginning = call.nanoseconds
    let runner = try SearchRunner(request, indices, call.context, views: views)
    // Rank fusion computes its whole list for each page.
    let last = request.fusion == nil ? cursor?.lastHit : nil
    let from = last == nil ? cursor?.offset ?? request.from : 0
    let start = call.nanoseconds
    var (hits, found) = try runner.run(countMax: from + request.size, after: last)
    let length = call.nanoseconds - start
    if let fusion = request.fusion {
      hits = try fusion.hits(request.body, indices, call.context, views: views)
      runner.setMaximumScore(hits.first?.score)
    }
    let page = hits.dropFirst(from).prefix(request.size)
    let shown = page.filter { indexExists(indices[$0.target]) }
    if isRecorded {
      call.engine.record(
        SearchRecord(
          target: call.arguments["index"], runner, page: shown,
          isSorted: !runner.keys.isEmpty || request.fusion != nil))
    }
    call.engine.itemRecorder?.noteReads(of: shown, runner, areTermsRead: isRecorded)
    let groups = try groupRequests(request, indices)
    let writer = try HitWriter(runner, request.fetch, sortedBy: runner.keys, isTopLevel: true)
    let written = try shown.enumerated().map { (offset, hit) throws(SearchError) in
      var json = try writer.write(hit)
      if request.fusion != nil { json.set("_rank", .int(from + offset + 1)) }
      guard !groups.isEmpty else { return json }
      let own = try expand(hit, groups, runner, indices, views)
      json.set("inner_hits", .object((json["inner_hits"]?.members ?? []) + own))
      return json
    }
    var members =
      try responseHeader(runner, indices.filter(indexExists)) + [
        .init("hits", hitsSection(runner, written))
      ]
    let profile = AggregationProfile("", "")
    if request.isProfiled { call.context.profile = profile }
    let hasTypedNames = request.transport.hasTypedNames
    if let aggregations = request.aggregations {
      let aggregator = Aggregator(
        context: call.context, runner: runner, hasTypedNames: hasTypedNames)
      members.append(.init("aggregations", .object(try aggregator.run(aggregations, found))))
    }
    if let suggest = request.suggest {
      let suggester = Suggester(runner: runner, hasTypedNames: hasTypedNames)
      members.append(.init("suggest", try suggester.run(suggest)))
    }
    if request.isProfiled {
      call.context.profile = nil
      members.append(.init("profile", try profile.json(runner, call, searchNanoseconds: length)))
    }
    members[0].value = call.milliseconds(since: beginning)
    return (.object(members), page)
  }

  /// The response members that precede `hits`.
  private func responseHeader(_ runner: SearchRunner, _ indices: [ResolvedIndex])
    throws(SearchError) -> [JSON
    .Member]
  {
    let transport = runner.request.transport
    var members: [JSON.Member] = [.init("took", 0), .init("timed_out", false)]
    if runner.request.terminateAfter != nil {
      members.append(.init("terminated_early", .bool(runner.hasTerminatedEarly)))
    }
    var shards = Self.shards(indices, transport)
    let count = shards["total"]?.int ?? 0
    if count > transport.reducedCountMax {
      let phaseCount = 1 + (count - 2) / (transport.reducedCountMax - 1)
      members.append(.init("num_reduce_phases", .int(phaseCount)))
    }
    if count > transport.unfilteredShardCountMax ?? 128 {
      // At least one shard is always searched, so that the response is well formed.
      shards.set("skipped", .int(min(count - 1, try runner.unmatchableShardCount())))
    }
    return members + [.init("_shards", shards)]
  }

  private func hitsSection(_ runner: SearchRunner, _ hits: [JSON]) -> JSON {
    var members: [JSON.Member] = []
    let limit = runner.request.trackedHitsMax ?? .max
    if runner.request.transport.showsTotalAsNumber {
      members.append(.init("total", .int(min(limit, runner.totalCount))))
    } else if limit >= 0 {
      let relation: JSON = runner.totalCount > limit ? "gte" : "eq"
      members.append(
        .init("total", ["value": .int(min(limit, runner.totalCount)), "relation": relation]))
    }
    let score = runner.request.size == 0 ? nil : runner.maximumScore
    members.append(.init("max_score", score.map { .float($0) } ?? .null))
    members.append(.init("hits", .array(hits)))
    return .object(members)
  }

  // The inner hits of `collapse`.

  /// The name and the body of the search for each entry of `inner_hits`.
  private func groupRequests(_ request: SearchRequest, _ indices: [ResolvedIndex])
    throws(SearchError) -> [JSON.Member]
  {
    guard let collapse = request.collapse else { return [] }
    return try collapse.innerHits.typedCompactMap { (json) throws(SearchError) in
      let owner = Options.Owner.custom("collapse", type: "parse_exception") {
        "Invalid token in the inner collapse: [\($0.name)]"
      }
      _ = try Options.read(json["collapse"], of: owner) { (options) throws(SearchError) in
        try options.text("field")
      }
      guard let inner = try InnerHitsRequest(json.without("collapse"), call.context) else {
        return nil
      }
      for resolved in indices { try inner.check(resolved.index.settings) }
      var body = json.without("name").without("ignore_unmapped")
      body.set("size", .int(inner.size))
      for name in ["post_filter", "runtime_mappings"] {
        if let value = request.body[name] { body.set(name, value) }
      }
      return JSON.Member(inner.name ?? collapse.field, body)
    }
  }

  /// Runs the `inner_hits` searches on the collapsed group that a hit represents.
  private func expand(
    _ hit: Hit, _ groups: [JSON.Member], _ runner: SearchRunner, _ indices: [ResolvedIndex],
    _ views: [[SegmentReader]]
  ) throws(SearchError) -> [JSON.Member] {
    let name = runner.request.collapse?.field ?? ""
    let value = runner.groupValue(hit, name)
    let condition: JSON =
      value == .null
      ? ["bool": ["must_not": [["exists": ["field": .string(name)]]]]]
      : ["term": .object([.init(name, value)])]
    return try groups.map { (group) throws(SearchError) in
      var body = group.value
      body.set("query", ["bool": ["must": [runner.request.query], "filter": [condition]]])
      let own = try SearchRequest(body, runner.request.transport.withoutOverrides)
      return .init(group.name, ["hits": try execute(own, indices, views).json["hits"] ?? .null])
    }
  }
}

extension SearchRunner {
  /// Counts the shards that Elasticsearch's pre-filter phase would skip: those of indices in which
  /// a required date range matches nothing, unless the request needs every document.
  fileprivate func unmatchableShardCount() throws(SearchError) -> Int {
    let needsAll = request.aggregations?.members.contains {
      $0.value["global"] != nil || $0.value["terms"]?["min_doc_count"]?.int == 0
    }
    guard needsAll != true, request.suggest == nil else { return 0 }
    func required(_ query: JSON) -> [JSON] {
      guard let inner = query["bool"] ?? query["constant_score"] else { return [query] }
      return ["must", "filter"].flatMap { inner[$0]?.list ?? [] }.flatMap(required)
    }
    return try targets.typedFilter { (target) throws(SearchError) in
      try required(request.query).hasAny { (query) throws(SearchError) in
        guard let name = query["range"]?.members.first?.name else {
          return query["match_none"] != nil
        }
        guard target.index.mapping.field(name)?.type.isDate ?? true else { return false }
        let plan = try QueryCompiler(target.index, target.readers, context).compile(query)
        return try !target.readers.hasAny { (reader) throws(SearchError) in
          try PlanRunner(reader: reader, budget: context.budget).run(plan).count > 0
        }
      }
    }.reduce(0) { $0 + ($1.shards?.count ?? $1.index.shardCount) }
  }
}
