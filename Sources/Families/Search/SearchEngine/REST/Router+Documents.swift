import EngineAPI

extension Router {
  static let documentRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/_doc/:id", { (call) throws(SearchError) in try put(call, operation: nil) }),
    ("POST /:index/_doc", { (call) throws(SearchError) in try put(call, operation: nil) }),
    (
      "PUT,POST /:index/_create/:id",
      { (call) throws(SearchError) in try put(call, operation: "create") }
    ),
    ("GET /:index/_doc/:id", getDocument), ("GET /:index/_source/:id", getSource),
    ("DELETE /:index/_doc/:id", delete), ("POST /:index/_update/:id", update),
    ("GET,POST /_mget", getDocuments), ("GET,POST /:index/_mget", getDocuments),
  ]

  /// The legacy routes with a mapping type in the path.
  static let typedRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/:type/:id", { (call) throws(SearchError) in try put(call, operation: nil) }),
    ("POST /:index/:type", { (call) throws(SearchError) in try put(call, operation: nil) }),
    (
      "PUT,POST /:index/:type/:id/_create",
      { (call) throws(SearchError) in try put(call, operation: "create") }
    ),
    ("GET /:index/_doc/:id/_source", getSource), ("GET /:index/:type/:id", getDocument),
    ("GET /:index/:type/:id/_source", getSource),
    ("DELETE /:index/:type/:id", delete), ("POST /:index/:type/:id/_update", update),
  ]

  /// The response body of a single-document write.
  static func writeResponse(_ outcome: WriteOutcome, _ call: Call, _ refresh: RefreshPolicy) -> JSON
  {
    var members: [JSON.Member] = [
      .init("_index", .string(outcome.index)),
      .init("_type", .string(call.arguments["type"] ?? "_doc")),
      .init("_id", .string(outcome.id)), .init("_version", .int(outcome.version)),
      .init("result", .string(outcome.result)),
    ]
    let shards = call.catalog.indices[outcome.index].map { $0.replicaCount + 1 } ?? 1
    let (successful, failed) = (JSON.int(outcome.copies.successful), outcome.copies.failed)
    if outcome.result == "noop" {
      members.append(.init("_shards", ["total": 0, "successful": 0, "failed": 0]))
    } else {
      if refresh == .immediate { members.append(.init("forced_refresh", true)) }
      members.append(
        .init("_shards", ["total": .int(shards), "successful": successful, "failed": .int(failed)]))
    }
    // A document that a pipeline dropped has reached no shard.
    guard outcome.sequenceNumber >= 0 else { return .object(members) }
    members += [
      .init("_seq_no", .int(outcome.sequenceNumber)),
      .init("_primary_term", .int(outcome.primaryTerm)),
    ]
    return .object(members)
  }

  private static func put(_ call: Call, operation: String?) throws(SearchError) -> Response {
    let (url, id) = (call.url, call.arguments["id"])
    var options = try WriteOptions(url: url)
    // A document with a generated ID is always new.
    options.operation = operation ?? (id == nil ? "create" : "index")
    try options.readOperation(url)
    guard options.operation == operation ?? options.operation else {
      throw .illegalArgument("opType must be 'create', found: [\(options.operation)]")
    }
    try options.readDestination(url)
    try options.readConditions(url)
    let refresh = try RefreshPolicy(url)
    guard call.request.hasBody else {
      throw SearchError("parse_exception", "request body is required")
    }
    try options.validate(id: id)
    let source = call.content()
    let outcome = try DocumentWriter(call).put(
      source, id: id, in: call.arguments["index"] ?? "", options)
    refresh.apply(to: [outcome.index], call)
    return Response(status: outcome.status, writeResponse(outcome, call, refresh))
  }

  private static func delete(_ call: Call) throws(SearchError) -> Response {
    let (url, id) = (call.url, call.arguments["id"] ?? "")
    var options = try WriteOptions(url: url)
    options.operation = "delete"
    options.routing = try url.text("routing")
    try options.readConditions(url)
    let refresh = try RefreshPolicy(url)
    try options.validate(id: id)
    let outcome = try DocumentWriter(call).delete(id, in: call.arguments["index"] ?? "", options)
    refresh.apply(to: [outcome.index], call)
    return Response(status: outcome.status, writeResponse(outcome, call, refresh))
  }

  private static func update(_ call: Call) throws(SearchError) -> Response {
    let (url, id) = (call.url, call.arguments["id"] ?? "")
    var options = try WriteOptions(url: url)
    try options.readDestination(url, pipelines: false)
    try options.readConditions(url)
    _ = try url.choice("lang", ["painless"])
    let refresh = try RefreshPolicy(url)
    let update = try UpdateRequest(
      try call.body(), &options, source: try url.sourceFilter(),
      isDocumentUpsert: try url.flag("doc_as_upsert") ?? false)
    try UpdateRequest.acceptRetries(url, options)
    try options.validate(id: id)
    let (outcome, source) = try DocumentWriter(call).update(
      update, id: id, in: call.arguments["index"] ?? "", options)
    refresh.apply(to: [outcome.index], call)
    var json = writeResponse(outcome, call, refresh)
    if let source { json.set("get", source) }
    return Response(status: outcome.status, json)
  }
}
