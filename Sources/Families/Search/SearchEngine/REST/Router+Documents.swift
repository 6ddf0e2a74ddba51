import EngineAPI

extension Router {
  static let documentRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/_doc/:id", { (call) throws(SearchFault) in try put(call, operation: nil) }),
    ("POST /:index/_doc", { (call) throws(SearchFault) in try put(call, operation: nil) }),
    (
      "PUT,POST /:index/_create/:id",
      { (call) throws(SearchFault) in try put(call, operation: "create") }
    ),
    ("GET /:index/_doc/:id", get), ("GET /:index/_source/:id", source),
    ("DELETE /:index/_doc/:id", delete), ("POST /:index/_update/:id", update),
    ("GET,POST /_mget", getSeveral), ("GET,POST /:index/_mget", getSeveral),
  ]

  /// The same with a type in the address, as it was done before there was one type only.
  static let typedRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/:type/:id", { (call) throws(SearchFault) in try put(call, operation: nil) }),
    ("POST /:index/:type", { (call) throws(SearchFault) in try put(call, operation: nil) }),
    (
      "PUT,POST /:index/:type/:id/_create",
      { (call) throws(SearchFault) in try put(call, operation: "create") }
    ),
    ("GET /:index/_doc/:id/_source", source), ("GET /:index/:type/:id", get),
    ("GET /:index/:type/:id/_source", source),
    ("DELETE /:index/:type/:id", delete), ("POST /:index/:type/:id/_update", update),
  ]

  /// What stands at the end of every answer to a change.
  static func written(_ outcome: WriteOutcome, _ call: Call, refreshed: Bool) -> JSON {
    var members: [JSON.Member] = [
      .init("_index", .string(outcome.index)),
      .init("_type", .string(call.arguments["type"] ?? "_doc")),
      .init("_id", .string(outcome.id)), .init("_version", .int(outcome.version)),
      .init("result", .string(outcome.result)),
    ]
    // What a pipeline dropped has reached no shard.
    guard outcome.sequenceNumber >= 0 else {
      return .object(members + [.init("_shards", ["total": 0, "successful": 0, "failed": 0])])
    }
    if refreshed { members.append(.init("forced_refresh", true)) }
    let shards = call.catalog.indices[outcome.index].map { $0.replicaCount + 1 } ?? 1
    let (successful, failed) = (JSON.int(outcome.copies.successful), outcome.copies.failed)
    members += [
      .init("_shards", ["total": .int(shards), "successful": successful, "failed": .int(failed)]),
      .init("_seq_no", .int(outcome.sequenceNumber)),
      .init("_primary_term", .int(outcome.primaryTerm)),
    ]
    return .object(members)
  }

  /// `refresh`, `refresh=true`, `refresh=wait_for`
  static func refresh(_ call: Call, _ names: Set<String>) throws(SearchFault) -> Bool {
    guard let wish = call.parameters["refresh"], wish != "false" else { return false }
    guard ["", "true", "wait_for"].contains(wish) else {
      throw .illegalArgument("Unknown value for refresh: [\(wish)].")
    }
    for name in names.sorted() {
      call.catalog.indices[name]?.refresh(now: call.now, call.context.budget)
    }
    return wish != "wait_for"
  }

  private static func put(_ call: Call, operation: String?) throws(SearchFault) -> Response {
    guard call.request.hasBody else { throw .validation("source is missing") }
    let writer = DocumentWriter(call)
    var options = WriteOptions(call.parameters)
    // A document that gets its id here is new.
    options.operation =
      operation ?? call.parameters["op_type"] ?? (call.arguments["id"] == nil ? "create" : "index")
    if operation == "create", options.versionType != "internal" {
      throw .validation(
        "create operations only support internal versioning. use index instead")
    }
    let outcome = try writer.put(
      TripleQuotes.plain(call.request.body), id: call.arguments["id"],
      in: call.arguments["index"] ?? "", options)
    let refreshed = try refresh(call, [outcome.index])
    return Response(
      status: outcome.status, written(outcome, call, refreshed: refreshed))
  }

  private static func delete(_ call: Call) throws(SearchFault) -> Response {
    let outcome = try DocumentWriter(call).delete(
      call.arguments["id"] ?? "", in: call.arguments["index"] ?? "", WriteOptions(call.parameters))
    let refreshed = try refresh(call, [outcome.index])
    return Response(
      status: outcome.result == "not_found" ? 404 : 200,
      written(outcome, call, refreshed: refreshed))
  }

  private static func update(_ call: Call) throws(SearchFault) -> Response {
    try call.parameters.check(
      path: call.request.path,
      allowing: [
        "routing", "refresh", "timeout", "wait_for_active_shards", "require_alias", "lang",
        "doc_as_upsert", "_source", "_source_includes", "_source_excludes", "version",
        "version_type",
      ], numbers: ["retry_on_conflict", "if_seq_no", "if_primary_term"])
    var body = try call.body()
    if body["doc_as_upsert"] == nil, call.parameters.flag("doc_as_upsert") {
      body.set("doc_as_upsert", true)
    }
    let (outcome, source) = try DocumentWriter(call).update(
      body, id: call.arguments["id"] ?? "", in: call.arguments["index"] ?? "",
      WriteOptions(call.parameters))
    let refreshed = try refresh(call, [outcome.index])
    var answer = written(outcome, call, refreshed: refreshed)
    if let source { answer.set("get", source) }
    return Response(status: outcome.result == "created" ? 201 : 200, answer)
  }

  // Reading.

  /// A document by its id, as it is or as a search would see it.
  private static func find(
    _ id: String, in index: SearchIndex, _ options: JSON, _ call: Call
  ) throws(SearchFault) -> StoredDocument? {
    if call.parameters.flag("refresh") { index.refresh(now: call.now, call.context.budget) }
    let isRealtime = call.parameters.flag("realtime", true)
    // Where there are several shards, only the one that the request leads to is looked into.
    let routing =
      options["routing"]?.text ?? options["_routing"]?.text ?? call.parameters["routing"]
    let document = try index.document(id, routing: routing, isRealtime: isRealtime)
    if let found = document, index.access == nil, index.shardCount > 1,
      Murmur3.shard(of: routing ?? id, count: index.shardCount)
        != Murmur3.shard(of: found.routing ?? id, count: index.shardCount)
    {
      return nil
    }
    return document
  }

  private static func get(_ call: Call) throws(SearchFault) -> Response {
    let id = call.arguments["id"] ?? ""
    let index = try call.single(call.arguments["index"] ?? "")
    let answer = try get(id, in: index, .object([]), call)
    return Response(status: answer["found"]?.bool == true ? 200 : 404, answer)
  }

  private static func get(_ id: String, in index: SearchIndex, _ options: JSON, _ call: Call)
    throws(SearchFault) -> JSON
  {
    var members: [JSON.Member] = [
      .init("_index", .string(index.name)),
      .init("_type", .string(call.arguments["type"] ?? "_doc")), .init("_id", .string(id)),
    ]
    guard let document = try find(id, in: index, options, call) else {
      return .object(members + [.init("found", false)])
    }
    if let wanted = call.parameters.int("version") ?? options["version"]?.int {
      let type = call.parameters["version_type"] ?? "internal"
      let fits = Int64(wanted) == document.version
      guard fits || type == "force" else {
        throw .conflict(
          id,
          "current version [\(document.version)] is different than the one provided [\(wanted)]",
          index: index.name)
      }
    }
    members += [
      .init("_version", .int(document.version)), .init("_seq_no", .int(document.sequenceNumber)),
      .init("_primary_term", .int(index.primaryTerm(of: document))),
    ]
    if let routing = document.routing { members.append(.init("_routing", .string(routing))) }
    members.append(.init("found", true))
    let stored =
      options["stored_fields"]?.names
      ?? call.parameters["stored_fields"].map {
        JSON.string($0).names
      }
    let source = (try? JSON(parsing: document.source)) ?? .object([])
    let filter = SourceFilter(
      options["_source"] == nil ? call.parameters : RequestParameters(),
      body: options["_source"] ?? stored.map { .bool($0.contains("_source")) })
    if !filter.isOff, index.mapping.hasSource {
      members.append(.init("_source", filter.apply(to: source)))
    }
    let fields = (stored ?? []).filter { index.mapping.field($0)?.isStored == true }
      .compactMap { name in
        source.value(at: name).map { JSON.Member(name, .array($0.list)) }
      }
    if !fields.isEmpty { members.append(.init("fields", .object(fields))) }
    return .object(members)
  }

  private static func source(_ call: Call) throws(SearchFault) -> Response {
    let id = call.arguments["id"] ?? ""
    let index = try call.single(call.arguments["index"] ?? "")
    guard let document = try find(id, in: index, .object([]), call), index.mapping.hasSource,
      let source = try? JSON(parsing: document.source)
    else {
      throw SearchFault(
        "resource_not_found_exception", "Document not found [\(index.name)]/[_doc]/[\(id)]",
        status: 404)
    }
    return Response(status: 200, SourceFilter(call.parameters, body: nil).apply(to: source))
  }

  private static func getSeveral(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    let standard = call.arguments["index"]
    var items = body["docs"]?.list ?? []
    items += (body["ids"]?.list ?? []).map { ["_id": $0] }
    guard !items.isEmpty else { throw .validation("no documents to get") }
    let documents = try items.enumerated().map { (pair) throws(SearchFault) -> JSON in
      let item = pair.element
      guard let name = item["_index"]?.text ?? standard else {
        throw .validation("index is missing for doc \(pair.offset)")
      }
      guard let id = item["_id"]?.text else {
        throw .validation("id is missing for doc \(pair.offset)")
      }
      do throws(SearchFault) {
        return try get(id, in: try call.single(name), item, call)
      } catch {
        if error.engineError != nil { throw error }
        return [
          "_index": .string(name), "_type": "_doc", "_id": .string(id),
          "error": error.body["error"] ?? .null,
        ]
      }
    }
    return Response(status: 200, ["docs": .array(documents)])
  }
}
