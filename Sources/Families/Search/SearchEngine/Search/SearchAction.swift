import EngineAPI

/// A search from its request to its answer.
struct SearchAction {
  let call: Call

  init(_ call: Call) { self.call = call }

  static func shards(_ indices: [ResolvedIndex]) -> JSON {
    if let request = indices.first?.index.access?.request {
      return request.shardSummary(of: indices.map(\.index))
    }
    let count = indices.reduce(0) { $0 + $1.index.shardCount }
    return ["total": .int(count), "successful": .int(count), "skipped": 0, "failed": 0]
  }

  func run(_ request: SearchRequest, in indices: [ResolvedIndex]) throws(SearchFault) -> JSON {
    var indices = indices
    let views: [[SegmentReader]]
    if let id = request.body["pit"]?["id"]?.text {
      let cursor = try cursor(id)
      (indices, views) = (cursor.indices, cursor.views)
    } else {
      try call.distributed?.checkShards(of: indices.map(\.index))
      views = indices.map(\.index.readers)
    }
    guard request.isScroll else {
      return try answer(request, indices, views, isRecorded: true).json
    }
    let length = try keepAlive(call.parameters["scroll"])
    var cursor = Cursor(
      request: request, indices: indices, views: views, expiresMilliseconds: call.now + length)
    let (json, count) = try answer(request, indices, views, isRecorded: true)
    cursor.offset = count
    let id = call.engine.cursors.add(cursor)
    return .object([.init("_scroll_id", .string(id))] + json.members)
  }

  /// The next page of a search.
  func goOn(_ id: String, keepAlive text: String?) throws(SearchFault) -> JSON {
    var cursor = try cursor(id)
    if let text { cursor.expiresMilliseconds = call.now + (try keepAlive(text)) }
    let (json, count) = try answer(
      cursor.request, cursor.indices, cursor.views, from: cursor.offset)
    cursor.offset += count
    call.engine.cursors[id] = cursor
    return .object([.init("_scroll_id", .string(id))] + json.members)
  }

  private func isThere(_ resolved: ResolvedIndex) -> Bool {
    call.catalog.indices[resolved.index.name] === resolved.index
  }

  /// What is kept of a search; indices that are deleted take it along.
  private func cursor(_ id: String) throws(SearchFault) -> Cursor {
    guard let cursor = call.engine.cursors[id],
      cursor.indices.isEmpty || cursor.indices.contains(where: isThere)
    else { throw Self.missing(id) }
    return cursor
  }

  private static func missing(_ id: String) -> SearchFault {
    SearchFault(
      "search_phase_execution_exception", "all shards failed", status: 404,
      cause: SearchFault(
        "search_context_missing_exception", "No search context found for id [\(id)]", status: 404))
  }

  private func keepAlive(_ text: String?) throws(SearchFault) -> Int64 {
    let length = Int64(try Duration.milliseconds(text ?? "5m", of: "scroll"))
    let limit = call.context.clusterSetting("search.max_keep_alive")?.text ?? "24h"
    guard Double(length) <= Duration.milliseconds(limit) ?? 86_400_000 else {
      throw .illegalArgument(
        "Keep alive for scroll (\(text ?? "")) is too large. It must be less than (\(limit)). This "
          + "limit can be set by changing the [search.max_keep_alive] cluster level setting.")
    }
    return length
  }

  private func answer(
    _ request: SearchRequest, _ indices: [ResolvedIndex], _ views: [[SegmentReader]],
    from offset: Int? = nil, isRecorded: Bool = false
  ) throws(SearchFault) -> (json: JSON, count: Int) {
    let beginning = call.nanoseconds
    let runner = try SearchRunner(request, indices, call.context, views: views)
    let from = offset ?? request.from
    let start = call.nanoseconds
    var (hits, found) = try runner.run(countMax: from + request.size)
    let length = call.nanoseconds - start
    if let fusion = request.fusion {
      hits = try fusion.hits(request.body, indices, call.context, views: views)
      runner.setMaximumScore(hits.first?.score)
    }
    let page = hits.dropFirst(from).prefix(request.size)
    let shown = page.filter { isThere(indices[$0.target]) }
    let isSorted = request.body["sort"] != nil && !(shown.first?.sort.isEmpty ?? false)
    if isRecorded {
      call.engine.record(
        SearchRecord(
          target: call.arguments["index"], runner, page: shown,
          isSorted: isSorted || request.fusion != nil))
    }
    let writer = HitWriter(runner, request.body, request.parameters)
    var written: [JSON] = []
    for (place, hit) in shown.enumerated() {
      var json = try writer.write(hit, isSorted: isSorted)
      if request.fusion != nil { json.set("_rank", .int(from + place + 1)) }
      if let groups = request.body["collapse"]?["inner_hits"] {
        json.set("inner_hits", try group(hit, groups, request, indices, runner))
      }
      written.append(json)
    }
    var answer: [JSON.Member] = [
      .init("took", 0), .init("timed_out", false),
      .init("_shards", Self.shards(indices.filter(isThere))),
      .init("hits", outline(runner, request, written, isSorted: isSorted)),
    ]
    let isProfiled = request.body["profile"]?.bool ?? false
    let profile = AggregationProfile("", "")
    if isProfiled { call.context.profile = profile }
    if let aggregations = request.aggregations {
      let aggregator = Aggregator(
        context: call.context, runner: runner, hasTypedNames: call.parameters.flag("typed_keys"))
      answer.append(.init("aggregations", .object(try aggregator.run(aggregations, found))))
    }
    if let suggest = request.body["suggest"] {
      let suggester = Suggester(
        indices: indices.map(\.index), context: call.context,
        hasTypedNames: call.parameters.flag("typed_keys"))
      answer.append(.init("suggest", try suggester.run(suggest)))
    }
    if isProfiled {
      call.context.profile = nil
      answer.append(.init("profile", profile.json(runner, searchNanoseconds: length)))
    }
    answer[0].value = call.milliseconds(since: beginning)
    return (.object(answer), page.count)
  }

  private func outline(
    _ runner: SearchRunner, _ request: SearchRequest, _ hits: [JSON], isSorted: Bool
  ) -> JSON {
    var members: [JSON.Member] = []
    if request.countedMax != 0 {
      let limit = request.countedMax ?? .max
      let isMore = runner.totalCount > limit
      members.append(
        .init(
          "total",
          [
            "value": .int(min(limit, runner.totalCount)), "relation": isMore ? "gte" : "eq",
          ]))
    }
    let score = isSorted || request.size == 0 ? nil : runner.maximumScore
    members.append(.init("max_score", score.map { .float($0) } ?? .null))
    members.append(.init("hits", .array(hits)))
    return .object(members)
  }

  /// The best hits of a group that one of them stands for.
  private func group(
    _ hit: Hit, _ json: JSON, _ request: SearchRequest, _ indices: [ResolvedIndex],
    _ runner: SearchRunner
  ) throws(SearchFault) -> JSON {
    guard let name = request.body["collapse"]?["field"]?.text else { return .object([]) }
    let value = runner.groupValue(hit, name)
    let condition: JSON =
      value == .null
      ? ["bool": ["must_not": [["exists": ["field": .string(name)]]]]]
      : ["term": .object([.init(name, value)])]
    var result: [JSON.Member] = []
    for inner in json.list {
      guard inner["collapse"]?["inner_hits"] == nil, inner["collapse"]?["collapse"] == nil else {
        throw SearchFault("parse_exception", "no inner_hits are allowed in the second collapse")
      }
      var body = inner.without("name")
      body.set("query", ["bool": ["must": [request.query], "filter": [condition]]])
      if body["size"] == nil { body.set("size", 3) }
      let own = try SearchRequest(body, RequestParameters())
      let (answer, _) = try self.answer(own, indices, indices.map(\.index.readers))
      result.append(.init(inner["name"]?.text ?? name, ["hits": answer["hits"] ?? .null]))
    }
    return .object(result)
  }
}
