import EngineAPI
import RegularExpressions

extension Router {
  static let searchRoutes: [(String, Handler)] = [
    ("GET,POST /_search", search), ("GET,POST /:index/_search", search),
    ("GET,POST /_msearch", searchSeveral), ("GET,POST /:index/_msearch", searchSeveral),
    ("GET,POST /_count", count), ("GET,POST /:index/_count", count),
    ("GET,POST /_search/scroll", scroll), ("GET,POST /_search/scroll/:scroll_id", scroll),
    ("DELETE /_search/scroll", clearScroll), ("DELETE /_search/scroll/:scroll_id", clearScroll),
    ("POST /:index/_pit", openView), ("DELETE /_pit", closeView),
    ("GET,POST /:index/_explain/:id", explain),
    ("GET,POST /_validate/query", validate), ("GET,POST /:index/_validate/query", validate),
    ("GET,POST /_field_caps", fieldCapabilities),
    ("GET,POST /:index/_field_caps", fieldCapabilities),
    ("GET,POST /_analyze", analyze), ("GET,POST /:index/_analyze", analyze),
  ]

  private static func search(_ call: Call) throws(SearchFault) -> Response {
    let request = try SearchRequest(try call.request.json(), call.parameters)
    let indices = try call.searched(call.arguments["index"])
    do throws(SearchFault) {
      let answer = try SearchAction(call).run(request, in: indices)
      return Response(status: 200, body: try plain(answer, request, call).bytes)
    } catch { throw error.ofSearch }
  }

  /// With the count of hits as a number, where a client from before version 7 asks for it.
  private static func plain(_ answer: JSON, _ request: SearchRequest, _ call: Call)
    throws(SearchFault) -> JSON
  {
    guard call.parameters.flag("rest_total_hits_as_int"), var hits = answer["hits"] else {
      return answer
    }
    if let limit = request.body["track_total_hits"]?.int {
      throw .illegalArgument(
        "[rest_total_hits_as_int] cannot be used if the tracking of total hits is not accurate, "
          + "got \(limit)")
    }
    hits.set("total", hits["total"]?["value"] ?? -1)
    var answer = answer
    answer.set("hits", hits)
    return answer
  }

  private static func searchSeveral(_ call: Call) throws(SearchFault) -> Response {
    let beginning = call.nanoseconds
    let lines = call.request.body.split(separator: 0x0A).map { Array($0) }
      .filter { $0.contains { !ASCII.isSpace($0) } }
    guard !lines.isEmpty, lines.count % 2 == 0 else { throw .validation("no requests added") }
    var responses: [JSON] = []
    for place in stride(from: 0, to: lines.count, by: 2) {
      do throws(SearchFault) {
        guard let head = try? JSON(parsing: lines[place]),
          let body = try? JSON(parsing: lines[place + 1])
        else { throw .illegalArgument("key must be a string") }
        var parameters = call.parameters
        for name in ["ignore_unavailable", "allow_no_indices", "expand_wildcards"] {
          if let value = head[name]?.text { parameters[name] = value }
        }
        let names = head["index"]?.names.joined(separator: ",") ?? call.arguments["index"]
        let request = try SearchRequest(body, parameters)
        var answer = try plain(
          try SearchAction(call).run(request, in: try call.searched(names, parameters)), request,
          call)
        answer.set("status", 200)
        responses.append(answer)
      } catch {
        if error.engineError != nil { throw error }
        responses.append(error.ofSearch.body)
      }
    }
    return Response(
      status: 200, ["took": call.milliseconds(since: beginning), "responses": .array(responses)])
  }

  private static func count(_ call: Call) throws(SearchFault) -> Response {
    var body = try call.body()
    for member in body.members where member.name != "query" {
      throw .parsing("request does not support [\(member.name)]")
    }
    body.set("size", 0)
    body.set("track_total_hits", true)
    let indices = try call.searched(call.arguments["index"])
    try call.distributed?.checkShards(of: indices.map(\.index))
    let runner = try SearchRunner(
      try SearchRequest(body, call.parameters), indices, call.context)
    _ = try runner.run(countMax: 0)
    call.engine.requestSearch = SearchRecord(
      target: call.arguments["index"], runner, page: [Hit](), isSorted: false)
    return Response(
      status: 200,
      ["count": .int(runner.totalCount), "_shards": SearchAction.shards(indices)])
  }

  // Page by page.

  private static func scroll(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    guard
      let id = body["scroll_id"]?.text ?? call.arguments["scroll_id"]
        ?? call.parameters["scroll_id"]
    else { throw .validation("scrollId is missing") }
    return Response(
      status: 200,
      try SearchAction(call).goOn(id, keepAlive: body["scroll"]?.text ?? call.parameters["scroll"]))
  }

  private static func clearScroll(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    let named = body["scroll_id"]?.list.compactMap(\.text)
    let ids = named ?? call.arguments["scroll_id"].map { JSON.string($0).names } ?? ["_all"]
    return closeCursors(ids, call)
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

  private static func openView(_ call: Call) throws(SearchFault) -> Response {
    let indices = try call.searched(call.arguments["index"])
    let length = try Duration.milliseconds(
      call.parameters["keep_alive"] ?? "1m", of: "keep_alive")
    let id = call.engine.cursors.add(
      Cursor(
        request: try SearchRequest(nil, RequestParameters()), indices: indices,
        views: indices.map(\.index.readers), expiresMilliseconds: call.now + Int64(length)))
    return Response(status: 200, ["id": .string(id)])
  }

  private static func closeView(_ call: Call) throws(SearchFault) -> Response {
    closeCursors(try call.body()["id"]?.list.compactMap(\.text) ?? [], call)
  }

  // About queries.

  private static func explain(_ call: Call) throws(SearchFault) -> Response {
    let (name, id) = (call.arguments["index"] ?? "", call.arguments["id"] ?? "")
    let index = try call.single(name)
    let request = try SearchRequest(try call.request.json(), call.parameters)
    let compiler = QueryCompiler(index, index.readers, call.context)
    let plan = try compiler.compile(request.query)
    var members: [JSON.Member] = [
      .init("_index", .string(index.name)), .init("_type", "_doc"), .init("_id", .string(id)),
    ]
    for reader in index.readers {
      guard let number = reader.segment.numbersByID[id], reader.live[number] else { continue }
      let runner = PlanRunner(reader: reader, budget: call.context.budget)
      let isFound = try runner.contains(plan, number)
      members.append(.init("matched", .bool(isFound)))
      members.append(
        .init("explanation", try Explanation.of(plan, number, reader, runner).json))
      return Response(status: 200, .object(members))
    }
    return Response(status: 404, .object(members + [.init("matched", false)]))
  }

  private static func validate(_ call: Call) throws(SearchFault) -> Response {
    let indices = try call.searched(call.arguments["index"])
    let wantsWords = call.parameters.flag("explain")
    var answer: [JSON.Member] = [.init("_shards", SearchAction.shards(indices))]
    do throws(SearchFault) {
      let body = try call.body()
      if let wrong = body.members.first(where: { $0.name != "query" }) {
        throw .parsing("request does not support [\(wrong.name)]")
      }
      let request = try SearchRequest(body, call.parameters)
      var explanations: [JSON] = []
      for resolved in indices {
        let compiler = QueryCompiler(resolved.index, resolved.index.readers, call.context)
        _ = try compiler.compile(request.query)
        let words =
          body["query"] == nil && call.parameters["q"] == nil
          ? "*:*" : request.query.serialized()
        explanations.append(
          [
            "index": .string(resolved.index.name), "valid": true, "explanation": .string(words),
          ])
      }
      answer.append(.init("valid", true))
      if wantsWords { answer.append(.init("explanations", .array(explanations))) }
    } catch {
      if error.engineError != nil { throw error }
      answer.append(.init("valid", false))
      if wantsWords {
        let isUnknown = error.reason.hasPrefix("unknown query")
        let text =
          "org.elasticsearch.common.ParsingException: \(error.reason)"
          + (isUnknown ? "; NamedObjectNotFoundException: unknown field" : "")
        answer.append(.init("error", .string(text)))
      }
    }
    return Response(status: 200, .object(answer))
  }

  private static func fieldCapabilities(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    let patterns =
      (call.parameters["fields"].map { JSON.string($0) } ?? body["fields"])?.names ?? []
    guard !patterns.isEmpty else { throw .validation("no fields specified") }
    var indices = try call.searched(call.arguments["index"])
    if let filter = body["index_filter"] {
      indices = try indices.kept { (resolved) throws(SearchFault) in
        let compiler = QueryCompiler(resolved.index, resolved.index.readers, call.context)
        let plan = try compiler.compile(filter)
        return try resolved.index.readers.hasAny { (reader) throws(SearchFault) in
          try PlanRunner(reader: reader, budget: call.context.budget).roots(plan).count > 0
        }
      }
    }
    let globs = patterns.map { Glob($0) }
    var found: [String: [String: [(index: String, searchable: Bool, aggregatable: Bool)]]] = [:]
    for resolved in indices {
      let index = resolved.index
      for (name, field) in index.mapping.fields where globs.contains(where: { $0.matches(name) }) {
        found[name, default: [:]][field.type.rawValue, default: []].append(
          (index.name, field.isIndexed, field.isAggregatable))
      }
      for (name, object) in index.mapping.objects
      where !name.isEmpty && globs.contains(where: { $0.matches(name) }) {
        found[name, default: [:]][object.isNested ? "nested" : "object", default: []].append(
          (index.name, false, false))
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
    return Response(
      status: 200,
      [
        "indices": .array(indices.map { .string($0.index.name) }), "fields": .object(fields),
      ])
  }

  // How a text is cut.

  private static func analyze(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    let index = try call.arguments["index"].map { (name) throws(SearchFault) in
      try call.single(name)
    }
    let texts =
      (body["text"]?.list.compactMap(\.text) ?? []) + [call.parameters["text"]].compactMap { $0 }
    guard !texts.isEmpty else { throw .validation("text is missing") }
    let standard = try AnalysisRegistry()
    let action = AnalyzeAction(
      index?.analysis.registry ?? standard, index: index,
      tokenCountMax: index?.settings.int("index.analyze.max_token_count", 10_000) ?? 10_000,
      call.context.budget)
    return Response(status: 200, try action.run(body, texts))
  }
}
