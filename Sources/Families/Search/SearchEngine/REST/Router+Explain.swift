import EngineAPI

/// Term vectors, ranking evaluation and async search.
extension Router {
  static let judgingRoutes: [(String, Handler)] = [
    ("GET,POST /:index/_termvectors", termVectors),
    ("GET,POST /:index/_termvectors/:id", termVectors),
    ("GET,POST /_mtermvectors", severalVectors),
    ("GET,POST /:index/_mtermvectors", severalVectors),
    ("GET,POST /_rank_eval", evaluate), ("GET,POST /:index/_rank_eval", evaluate),
    ("POST /_async_search", searchLater), ("POST /:index/_async_search", searchLater),
    ("GET /_async_search/:id", laterSearch), ("DELETE /_async_search/:id", forgetLaterSearch),
  ]

  private static func termVectors(_ call: Call) throws(SearchFault) -> Response {
    let beginning = call.nanoseconds
    let request = try TermVectors.Request(id: call.arguments["id"]).reading(call.url).reading(
      call.body())
    let answer = try TermVectors(request, call).json(took: call.milliseconds(since: beginning))
    return Response(status: 200, answer)
  }

  private static func severalVectors(_ call: Call) throws(SearchFault) -> Response {
    let (named, standard) = (try call.url.names("ids"), try TermVectors.Request().reading(call.url))
    let wanted = try Options.read(try call.body(), of: .object("mtermvectors")) {
      (options) throws(SearchFault) in
      let shared = try standard.reading(options.object("parameters"))
      let ids = (try options.texts("ids") ?? named ?? []).map {
        JSON.object([.init("_id", .string($0))])
      }
      return try ((options.array("docs") ?? []) + ids).map { (json) throws(SearchFault) in
        try shared.reading(json)
      }
    }
    guard !wanted.isEmpty else { throw .validation("multi term vectors: no documents requested") }
    let documents = try wanted.map { (request) throws(SearchFault) in
      try TermVectors(request, call).json(took: 0)
    }
    return Response(status: 200, ["docs": .array(documents)])
  }

  private static func evaluate(_ call: Call) throws(SearchFault) -> Response {
    try call.url.hint(.text, "search_type")
    let (requests, metric) = try Options.read(try call.body(), of: .object("rank_eval")) {
      (options) throws(SearchFault) in
      try options.hint(.int, "max_concurrent_searches")
      try options.unsupported("templates")
      return (try options.array("requests") ?? [], try RankEvaluation(options.required("metric")))
    }
    guard !requests.isEmpty else { throw .illegalArgument("Required [requests]") }
    return Response(
      status: 200,
      try metric.run(requests, try call.searched(call.arguments["index"]), call))
  }

  // Async search.

  /// Submits an async search. It always completes before responding, and its result is stored only
  /// with `keep_on_completion`.
  private static func searchLater(_ call: Call) throws(SearchFault) -> Response {
    let request = try SearchRequest(try call.body(), SearchTransport(search: call.url))
    try call.url.hint(.duration, "wait_for_completion_timeout")
    let length = try call.url.milliseconds("keep_alive") ?? 5 * 86_400_000
    let isKept = try call.url.flag("keep_on_completion") ?? false
    let answer = try SearchAction(call).run(
      request, in: try call.searched(call.arguments["index"]))
    let whole: JSON = [
      "is_partial": false, "is_running": false, "start_time_in_millis": .int(call.now),
      "expiration_time_in_millis": .int(call.now + Int64(clampedTo: length)),
      "response": answer,
    ]
    guard isKept else { return Response(status: 200, whole) }
    let id = call.engine.keptSearches.add(whole)
    return Response(status: 200, .object([.init("id", .string(id))] + whole.members))
  }

  private static func kept(_ call: Call) throws(SearchFault) -> (id: String, answer: JSON) {
    let id = call.arguments["id"] ?? ""
    guard let answer = call.engine.keptSearches.find(id, now: call.now) else {
      throw SearchFault("resource_not_found_exception", id, status: 404)
    }
    return (id, answer)
  }

  private static func laterSearch(_ call: Call) throws(SearchFault) -> Response {
    let (id, answer) = try kept(call)
    return Response(status: 200, .object([.init("id", .string(id))] + answer.members))
  }

  private static func forgetLaterSearch(_ call: Call) throws(SearchFault) -> Response {
    call.engine.keptSearches.remove(try kept(call).id)
    return Response(status: 200, done)
  }
}

/// The stored results of async searches. The oldest are evicted first.
struct KeptSearches {
  private static let countMax = 64

  private var answers: [(id: String, json: JSON)] = []
  private var next = 1
  /// See ``CursorTable/owner``.
  var owner = ""

  mutating func add(_ json: JSON) -> String {
    let id = Base64.text(of: Array("loupe-search-\(next)\(owner)".utf8))
    next += 1
    answers.append((id, json))
    if answers.count > Self.countMax { answers.removeFirst() }
    return id
  }

  func find(_ id: String, now: Int64) -> JSON? {
    answers.first { $0.id == id }?.json.keptUntil(now)
  }

  mutating func remove(_ id: String) { answers.removeAll { $0.id == id } }
}

extension JSON {
  /// - Returns: nil if the result has expired.
  fileprivate func keptUntil(_ now: Int64) -> JSON? {
    Int64(self["expiration_time_in_millis"]?.int ?? 0) > now ? self : nil
  }
}
