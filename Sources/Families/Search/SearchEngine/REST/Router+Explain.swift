import EngineAPI

/// Term vectors, ranking evaluation and async search.
extension Router {
  static let evaluationRoutes: [(String, Handler)] = [
    ("GET,POST /:index/_termvectors", termVectors),
    ("GET,POST /:index/_termvectors/:id", termVectors),
    ("GET,POST /_mtermvectors", multiTermVectors),
    ("GET,POST /:index/_mtermvectors", multiTermVectors),
    ("GET,POST /_rank_eval", evaluate), ("GET,POST /:index/_rank_eval", evaluate),
    ("POST /_async_search", submitAsyncSearch), ("POST /:index/_async_search", submitAsyncSearch),
    ("GET /_async_search/:id", getAsyncSearch), ("DELETE /_async_search/:id", deleteAsyncSearch),
  ]

  private static func termVectors(_ call: Call) throws(SearchError) -> Response {
    let beginning = call.nanoseconds
    let request = try TermVectors.Request(id: call.arguments["id"]).reading(call.url).reading(
      call.body())
    let result = try TermVectors(request, call).json(took: call.milliseconds(since: beginning))
    return Response(status: 200, result)
  }

  private static func multiTermVectors(_ call: Call) throws(SearchError) -> Response {
    let (named, standard) = (try call.url.names("ids"), try TermVectors.Request().reading(call.url))
    let wanted = try Options.read(try call.body(), of: .object("mtermvectors")) {
      (options) throws(SearchError) in
      let shared = try standard.reading(options.object("parameters"))
      let ids = (try options.texts("ids") ?? named ?? []).map {
        JSON.object([.init("_id", .string($0))])
      }
      return try ((options.array("docs") ?? []) + ids).map { (json) throws(SearchError) in
        try shared.reading(json)
      }
    }
    guard !wanted.isEmpty else { throw .validation("multi term vectors: no documents requested") }
    let documents = try wanted.map { (request) throws(SearchError) in
      let beginning = call.nanoseconds
      return try TermVectors(request, call).json(took: call.milliseconds(since: beginning))
    }
    return Response(status: 200, ["docs": .array(documents)])
  }

  private static func evaluate(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.text, "search_type")
    let (requests, metric) = try Options.read(try call.body(), of: .object("rank_eval")) {
      (options) throws(SearchError) in
      try options.hint(.int, "max_concurrent_searches")
      try options.unsupported("templates")
      return (try options.array("requests") ?? [], try RankEvaluation(options.required("metric")))
    }
    guard !requests.isEmpty else { throw .illegalArgument("Required [requests]") }
    return Response(
      status: 200,
      try metric.run(requests, try call.searchedIndices(call.arguments["index"]), call))
  }

  // Async search.

  /// Submits an async search. It always completes before responding, and its result is stored only
  /// with `keep_on_completion`.
  private static func submitAsyncSearch(_ call: Call) throws(SearchError) -> Response {
    let request = try SearchRequest(try call.body(), SearchTransport(search: call.url))
    try call.url.hint(.duration, "wait_for_completion_timeout")
    let length = try call.url.milliseconds("keep_alive") ?? 5 * 86_400_000
    let isKept = try call.url.flag("keep_on_completion") ?? false
    let result = try SearchAction(call).run(
      request, in: try call.searchedIndices(call.arguments["index"]))
    let whole: JSON = [
      "is_partial": false, "is_running": false, "start_time_in_millis": .int(call.now),
      "expiration_time_in_millis": .int(call.now + Int64(clampedTo: length)),
      "response": result,
    ]
    guard isKept else { return Response(status: 200, whole) }
    let id = call.engine.asyncSearches.add(whole)
    return Response(status: 200, .object([.init("id", .string(id))] + whole.members))
  }

  private static func storedSearch(_ call: Call) throws(SearchError) -> (id: String, response: JSON)
  {
    let id = call.arguments["id"] ?? ""
    guard let result = call.engine.asyncSearches.find(id, now: call.now) else {
      throw SearchError("resource_not_found_exception", id, status: 404)
    }
    return (id, result)
  }

  private static func getAsyncSearch(_ call: Call) throws(SearchError) -> Response {
    let (id, result) = try storedSearch(call)
    return Response(status: 200, .object([.init("id", .string(id))] + result.members))
  }

  private static func deleteAsyncSearch(_ call: Call) throws(SearchError) -> Response {
    call.engine.asyncSearches.remove(try storedSearch(call).id)
    return Response(status: 200, acknowledged)
  }
}

/// The stored results of async searches. The oldest are evicted first.
struct AsyncSearchStore {
  private static let countMax = 64

  private(set) var results: [(id: String, json: JSON)] = []
  private(set) var next = 1
  /// See ``CursorTable/owner``.
  var owner = ""

  mutating func add(_ json: JSON) -> String {
    let id = Base64.text(of: Array("loupe-search-\(next)\(owner)".utf8))
    next += 1
    results.append((id, json))
    if results.count > Self.countMax { results.removeFirst() }
    return id
  }

  func find(_ id: String, now: Int64) -> JSON? {
    results.first { $0.id == id }?.json.unlessExpired(now)
  }

  mutating func remove(_ id: String) { results.removeAll { $0.id == id } }
}

extension JSON {
  /// - Returns: nil if the result has expired.
  fileprivate func unlessExpired(_ now: Int64) -> JSON? {
    Int64(self["expiration_time_in_millis"]?.int ?? 0) > now ? self : nil
  }
}
