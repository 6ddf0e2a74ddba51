import EngineAPI
import RegularExpressions

extension Router {
  static let searchRoutes: [(String, Handler)] = [
    ("GET,POST /_search", search), ("GET,POST /:index/_search", search),
    ("GET,POST /_msearch", multiSearch), ("GET,POST /:index/_msearch", multiSearch),
    ("GET,POST /_msearch/template", multiSearch),
    ("GET,POST /:index/_msearch/template", multiSearch),
    ("GET,POST /_count", count), ("GET,POST /:index/_count", count),
    ("GET,POST /_search/scroll", scroll), ("GET,POST /_search/scroll/:scroll_id", scroll),
    ("DELETE /_search/scroll", clearScroll), ("DELETE /_search/scroll/:scroll_id", clearScroll),
    ("POST /:index/_pit", openPointInTime), ("DELETE /_pit", closePointInTime),
    ("GET,POST /:index/_explain/:id", explain),
    ("GET,POST /_validate/query", validate), ("GET,POST /:index/_validate/query", validate),
    ("GET,POST /_field_caps", fieldCapabilities),
    ("GET,POST /:index/_field_caps", fieldCapabilities),
    ("GET,POST /_analyze", analyze), ("GET,POST /:index/_analyze", analyze),
  ]

  private static func search(_ call: Call) throws(SearchError) -> Response {
    try search(try call.body(), call)
  }

  static func search(_ body: JSON, _ call: Call) throws(SearchError) -> Response {
    let request = try SearchRequest(body, SearchTransport(search: call.url))
    let indices = try call.searchedIndices(call.arguments["index"])
    try call.finishReading()
    do throws(SearchError) {
      return Response(status: 200, body: try SearchAction(call).run(request, in: indices).bytes)
    } catch { throw error.asSearchFailure }
  }

  /// Handles `_msearch` and `_msearch/template`.
  private static func multiSearch(_ call: Call) throws(SearchError) -> Response {
    let beginning = call.nanoseconds
    var shared = SearchTransport()
    try shared.readRouting(call.url)
    try shared.readResponseOptions(call.url)
    try call.url.hint(.int, "max_concurrent_searches")
    let expansion = try Call.Expansion(call.url)
    // An empty line is an empty header.
    var lines = call.content().split(separator: 0x0A, omittingEmptySubsequences: false)
      .map { $0.allSatisfy(ASCII.isSpace) ? [] : Array($0) }
    let filled = lines.filter { !$0.isEmpty }
    while lines.last?.isEmpty == true { lines.removeLast() }
    if lines.count % 2 == 1 || lines.indices.contains(where: { $0 % 2 == 1 && lines[$0].isEmpty }) {
      lines = filled
    }
    guard !lines.isEmpty, lines.count % 2 == 0 else { throw .validation("no requests added") }
    try call.finishReading()
    let owner = Options.Owner.custom("msearch", type: "illegal_argument_exception") {
      "key [\($0.name)] is not supported in the metadata section"
    }
    let responses = try stride(from: 0, to: lines.count, by: 2).map {
      (lineIndex) throws(SearchError) in
      guard let head = lines[lineIndex].isEmpty ? .null : try? JSON(parsing: lines[lineIndex]),
        var body = try? JSON(parsing: lines[lineIndex + 1])
      else {
        throw SearchError("json_parse_exception", "search \(lineIndex / 2 + 1) is not valid JSON")
      }
      var transport = shared
      let (names, own) = try Options.read(head, of: owner) { (options) throws(SearchError) in
        try transport.readRouting(options)
        let names = try options.names("index").or(options.names("indices"))
        return (names?.joined(separator: ","), try Call.Expansion(options, or: expansion))
      }
      do throws(SearchError) {
        if call.request.path.last == "template" { body = try rendered(template: body, call) }
        var json = try SearchAction(call).run(
          try SearchRequest(body, transport),
          in: try call.searchedIndices(names ?? call.arguments["index"], own))
        json.set("status", 200)
        return json
      } catch {
        if error.engineError != nil { throw error }
        return error.asSearchFailure.body
      }
    }
    return Response(
      status: 200, ["took": call.milliseconds(since: beginning), "responses": .array(responses)])
  }

  /// The request of an endpoint that takes only a query, in its body or as `q`.
  private static func queryRequest(_ call: Call, _ transport: SearchTransport = .init())
    throws(SearchError) -> SearchRequest
  {
    var transport = transport
    try transport.readQuery(call.url)
    let owner = Options.Owner.custom("request", type: "parsing_exception") {
      "request does not support [\($0.name)]"
    }
    let query = try Options.read(try call.body(), of: owner) { (options) throws(SearchError) in
      try options.object("query")
    }
    return try SearchRequest(query.map { ["query": $0] }, transport)
  }

  private static func count(_ call: Call) throws(SearchError) -> Response {
    var transport = SearchTransport()
    try transport.readRouting(call.url)
    transport.set("size", 0)
    for name in ["min_score", "terminate_after"] { transport.set(name, call.url.json(name)) }
    let request = try queryRequest(call, transport)
    let indices = try call.searchedIndices(call.arguments["index"])
    try call.distributed?.checkShards(of: indices.map(\.index))
    do throws(SearchError) {
      let runner = try SearchRunner(request, indices, call.context)
      _ = try runner.run(countMax: 0)
      call.engine.itemRecorder?.noteReads(of: [], runner, areTermsRead: true)
      call.engine.requestSearch = SearchRecord(
        target: call.arguments["index"], runner, page: [Hit](), isSorted: false)
      var json = JSON.object([])
      if request.terminateAfter != nil {
        json.set("terminated_early", .bool(runner.hasTerminatedEarly))
      }
      json.set("count", .int(runner.totalCount))
      json.set("_shards", SearchAction.shards(indices, transport))
      return Response(status: 200, json)
    } catch { throw error.asSearchFailure }
  }

  // Scrolls and points in time.

  private static func scroll(_ call: Call) throws(SearchError) -> Response {
    let (named, keepAlive) = (try call.url.text("scroll_id"), try call.url.text("scroll"))
    let showsNumber = try call.url.flag("rest_total_hits_as_int") ?? false
    let own = try Options.read(try call.body(), of: .object("scroll")) {
      (options) throws(SearchError) in
      (id: try options.text("scroll_id"), keepAlive: try options.text("scroll"))
    }
    guard let id = own.id ?? call.arguments["scroll_id"] ?? named else {
      throw .validation("scrollId is missing")
    }
    try call.finishReading()
    return Response(
      status: 200,
      try SearchAction(call).continueScroll(
        id, keepAlive: own.keepAlive ?? keepAlive, showsTotalAsNumber: showsNumber))
  }

  private static func clearScroll(_ call: Call) throws(SearchError) -> Response {
    let named =
      try call.url.names("scroll_id") ?? call.arguments["scroll_id"].map { JSON.string($0).names }
    let ids = try Options.read(try call.body(), of: .object("clear_scroll")) {
      (options) throws(SearchError) in
      try options.texts("scroll_id")
    }
    try call.finishReading()
    return closeCursors(ids ?? named ?? ["_all"], call)
  }

  private static func closeCursors(_ ids: [String], _ call: Call) -> Response {
    let wanted = ids == ["_all"] ? call.engine.cursors.ids : ids
    var count = 0
    for id in wanted where call.engine.cursors[id] != nil {
      call.engine.cursors[id] = nil
      count += 1
    }
    return Response(
      status: count > 0 || wanted.isEmpty ? 200 : 404,
      ["succeeded": .bool(true), "num_freed": .int(count)])
  }

  private static func openPointInTime(_ call: Call) throws(SearchError) -> Response {
    let indices = try call.searchedIndices(call.arguments["index"])
    let length = try call.url.milliseconds("keep_alive") ?? 60_000
    try call.url.hint(.text, "preference")
    try call.url.hint(.flag, "allow_partial_search_results")
    try call.url.unsupported("routing")
    try call.finishReading()
    let id = call.engine.cursors.add(
      Cursor(
        request: try SearchRequest(nil), indices: indices,
        readers: indices.map(\.index.readers), expiresMilliseconds: call.now + Int64(length)))
    return Response(status: 200, ["id": .string(id)])
  }

  private static func closePointInTime(_ call: Call) throws(SearchError) -> Response {
    let ids = try Options.read(try call.body(), of: .object("close_point_in_time")) {
      (options) throws(SearchError) in try options.texts("id") ?? []
    }
    return closeCursors(ids, call)
  }

  // Query inspection.

  private static func explain(_ call: Call) throws(SearchError) -> Response {
    let (name, id) = (call.arguments["index"] ?? "", call.arguments["id"] ?? "")
    let index = try call.singleIndex(name)
    let request = try queryRequest(call)
    let source = try call.url.sourceFilter().map { SourceFilter($0) }
    let routing = try index.routing(call.url.text("routing"), through: name)
    try call.url.hint(.text, "preference")
    try call.url.unsupported("stored_fields")
    let compiler = QueryCompiler(index, index.readers, call.context)
    var plan = try compiler.compile(ranking: request.query, request.transport)
    let resolved = try call.indices(name, Call.Expansion()).first
    if let filter = try resolved?.filterPlan(on: index, index.readers, call.context) {
      plan = .bool(.init(must: [plan], filter: [filter]))
    }
    var members: [JSON.Member] = [
      .init("_index", .string(index.name)), .init("_type", "_doc"), .init("_id", .string(id)),
    ]
    if let (reader, number) = index.searchable(id, routing: routing) {
      let runner = PlanRunner(reader: reader, budget: call.context.budget)
      let isFound = try runner.contains(plan, number)
      members.append(.init("matched", .bool(isFound)))
      members.append(
        .init("explanation", try Explanation.of(plan, number, reader, runner).json))
      if let source, !source.isOff,
        let json = reader.segment.stored[Int(number)].flatMap(index.mapping.visibleSource)
      {
        members.append(.init("get", ["found": true, "_source": source.apply(to: json)]))
      }
      return Response(status: 200, .object(members))
    }
    return Response(status: 404, .object(members + [.init("matched", false)]))
  }

  private static func validate(_ call: Call) throws(SearchError) -> Response {
    let indices = try call.searchedIndices(call.arguments["index"])
    let rewrites = try call.url.flag("rewrite") == true
    let wantsWords = try call.url.flag("explain") == true || rewrites
    let listsShards = try call.url.flag("all_shards") == true
    var members: [JSON.Member] = [.init("_shards", SearchAction.shards(indices))]
    do throws(SearchError) {
      let request = try queryRequest(call)
      var explanations: [JSON] = []
      for resolved in indices {
        let index = resolved.index
        let query = try LuceneQuery(
          request.query, filter: resolved.filter, index, index.readers, call.context,
          as: rewrites ? .rewritten : .parsed)
        for shard in 0..<(listsShards ? index.shardCount : 1) {
          var json: JSON = ["index": .string(index.name)]
          if listsShards { json.set("shard", .int(shard)) }
          json.set("valid", true)
          json.set("explanation", .string(query.text))
          explanations.append(json)
        }
      }
      members.append(.init("valid", true))
      if wantsWords { members.append(.init("explanations", .array(explanations))) }
    } catch {
      if error.engineError != nil { throw error }
      members.append(.init("valid", false))
      if wantsWords {
        let isUnknown = error.reason.hasPrefix("unknown query")
        let text =
          "org.elasticsearch.common.ParsingException: \(error.reason)"
          + (isUnknown ? "; NamedObjectNotFoundException: unknown field" : "")
        members.append(.init("error", .string(text)))
      }
    }
    return Response(status: 200, .object(members))
  }

  private static func fieldCapabilities(_ call: Call) throws(SearchError) -> Response {
    let (named, filter) = try Options.read(try call.body(), of: .object("field_caps_request")) {
      (options) throws(SearchError) in
      (try options.names("fields"), try options.object("index_filter"))
    }
    let patterns = try call.url.names("fields") ?? named ?? []
    let includesUnmapped = try call.url.flag("include_unmapped") ?? false
    guard !patterns.isEmpty else { throw .validation("no fields specified") }
    var indices = try call.searchedIndices(call.arguments["index"])
    if let filter {
      indices = try indices.typedFilter { (resolved) throws(SearchError) in
        let compiler = QueryCompiler(resolved.index, resolved.index.readers, call.context)
        let plan = try compiler.compile(filter)
        return try resolved.index.readers.hasAny { (reader) throws(SearchError) in
          try PlanRunner(reader: reader, budget: call.context.budget).roots(plan).count > 0
        }
      }
    }
    return Response(status: 200, capabilities(patterns.map { Glob($0) }, indices, includesUnmapped))
  }

  private static func capabilities(
    _ globs: [Glob], _ indices: [ResolvedIndex], _ includesUnmapped: Bool
  ) -> JSON {
    var found: [String: [String: [(index: String, searchable: Bool, aggregatable: Bool)]]] = [:]
    for resolved in indices {
      let index = resolved.index
      for name in index.mapping.names(matching: "*")
      where globs.contains(where: { $0.matches(name) }) {
        guard let field = index.mapping.field(name) else { continue }
        found[name, default: [:]][field.type.rawValue, default: []].append(
          (index.name, field.isIndexed, field.isAggregatable))
      }
      for (name, object) in index.mapping.objects
      where !name.isEmpty && globs.contains(where: { $0.matches(name) }) {
        found[name, default: [:]][object.isNested ? "nested" : "object", default: []].append(
          (index.name, false, false))
      }
    }
    for (name, types) in found where includesUnmapped {
      let mapped = Set(types.values.joined().map(\.index))
      for resolved in indices where !mapped.contains(resolved.index.name) {
        found[name]?["unmapped", default: []].append((resolved.index.name, false, false))
      }
    }
    let fields = found.sorted { $0.key < $1.key }.map { name, types in
      let members = types.sorted { $0.key < $1.key }.map { type, uses in
        var members: [JSON.Member] = [
          .init("type", .string(type)), .init("searchable", .bool(uses.allSatisfy(\.searchable))),
          .init("aggregatable", .bool(uses.allSatisfy(\.aggregatable))),
        ]
        func list(_ uses: [(index: String, searchable: Bool, aggregatable: Bool)]) -> JSON {
          .array(uses.map(\.index).sorted().map { .string($0) })
        }
        if types.count > 1 { members.append(.init("indices", list(uses))) }
        for (key, others) in [
          ("non_searchable_indices", uses.filter { !$0.searchable }),
          ("non_aggregatable_indices", uses.filter { !$0.aggregatable }),
        ] where !others.isEmpty && others.count < uses.count {
          members.append(.init(key, list(others)))
        }
        return JSON.Member(type, .object(members))
      }
      return JSON.Member(name, .object(members))
    }
    return ["indices": .array(indices.map { .string($0.index.name) }), "fields": .object(fields)]
  }

  // Handles `_analyze`, which shows how text is tokenized.

  private static func analyze(_ call: Call) throws(SearchError) -> Response {
    let body = try call.body()
    let index = try call.arguments["index"].map { (name) throws(SearchError) in
      try call.singleIndex(name)
    }
    let texts = try (body["text"]?.list.compactMap(\.text) ?? []) + (call.url.texts("text") ?? [])
    guard !texts.isEmpty else { throw .validation("text is missing") }
    let standard = try AnalysisRegistry()
    let action = AnalyzeAction(
      index?.analysis.registry ?? standard, index: index,
      tokenCountMax: index?.settings.int("index.analyze.max_token_count", 10_000) ?? 10_000,
      call.context.budget)
    return Response(status: 200, try action.run(body, texts))
  }
}
