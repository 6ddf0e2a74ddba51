import EngineAPI

/// Changes all documents that a query finds: `_delete_by_query`, `_update_by_query`, `_reindex`.
struct ByQueryAction {
  enum Kind { case delete, update, copy }

  let call: Call
  private let beginning: UInt64
  let kind: Kind
  let body: JSON
  let source: JSON
  let destination: JSON

  init(_ call: Call, _ kind: Kind) throws(SearchFault) {
    self.call = call
    beginning = call.nanoseconds
    self.kind = kind
    body = try call.body()
    source = kind == .copy ? body["source"] ?? .object([]) : body
    destination = body["dest"] ?? .object([])
  }

  private struct Counts {
    var total = 0
    var created = 0
    var updated = 0
    var deleted = 0
    var noops = 0
    var conflicts = 0
    var failures: [JSON] = []
  }

  // Doing it.

  func run() throws(SearchFault) -> Response {
    try check()
    if kind == .copy, let name = destination["index"]?.text {
      try DocumentWriter(call).checkTarget(name)
    }
    let name =
      kind == .copy ? source["index"]?.names.joined(separator: ",") : call.arguments["index"]
    let limit = try countMax()
    let slices = try sliceCount([])
    if let limit, limit < slices {
      throw .validation("[max_docs] should be >= [slices]")
    }
    let indices = try call.searched(name)
    try checkOverlap(with: indices)
    let sliceCount = try sliceCount(indices)
    var counts = Counts()
    let script = try body["script"].map { (json) throws(SearchFault) in
      try call.context.script(json)
    }
    let hits =
      if let written = call.distributed?.writtenHits { written } else { try find(indices, limit) }
    call.distributed?.hits = hits
    counts.total = hits.count
    var touched: Set<String> = []
    if let wanted = call.parameters.int("wait_for_active_shards"), wanted > 1,
      call.distributed == nil, let first = hits.first
    {
      counts.failures = [Self.unavailable(first, wanted, call)]
    } else {
      for (number, (index, document)) in hits.enumerated() {
        try PlanRunner.poll(call.context.budget, taking: 4 * document.source.count)
        // A conflict ends the request after the batch that it is in. A cluster has one batch.
        if number % batchCount == 0, !counts.failures.isEmpty, call.distributed == nil { break }
        do throws(SearchFault) { try apply(script, index, document, &counts, &touched) } catch {
          guard error.type == "version_conflict_engine_exception" else { throw error }
          counts.conflicts += 1
          if (call.parameters["conflicts"] ?? body["conflicts"]?.text) == "proceed" { continue }
          counts.failures.append(Self.failure(error, index, document))
        }
      }
    }
    try RefreshPolicy(call.url).apply(to: touched, call)
    let answer = answer(counts, sliceCount)
    if !call.parameters.flag("wait_for_completion", true) {
      let number = call.engine.nextTask
      call.engine.nextTask += 1
      call.engine.tasks[number] = answer
      return Response(status: 200, ["task": .string("\(call.nodeID):\(number)")])
    }
    let status = counts.failures.first?["status"]?.int ?? 200
    return Response(status: status, answer)
  }

  /// What finds the documents, without what is said of their changes.
  func search() throws(SearchFault) -> SearchRequest {
    let own = ["index", "remote", "_source", "size", "script", "conflicts", "max_docs"]
    var parameters = RequestParameters()
    for name in [
      "q", "df", "default_operator", "analyzer", "analyze_wildcard", "lenient", "sort",
      "terminate_after",
    ] {
      parameters[name] = call.parameters[name]
    }
    return try SearchRequest(
      .object(source.members.filter { !own.contains($0.name) }),
      try SearchTransport(search: Options(url: parameters, path: call.request.path)))
  }

  private func find(_ indices: [ResolvedIndex], _ limit: Int?) throws(SearchFault) -> [(
    SearchIndex, StoredDocument
  )] {
    let request = try search()
    let runner = try SearchRunner(request, indices, call.context)
    let routings = call.parameters["routing"]?.split(separator: ",").map(String.init) ?? []
    let shardCountMax = try request.body.count("terminate_after", 0)
    let isAll = routings.isEmpty && shardCountMax == 0
    var hits = try runner.run(countMax: isAll ? limit ?? .max : .max).hits
    if !isAll { hits = Self.restricted(hits, runner, to: routings, shardCountMax) }
    return try hits.prefix(limit ?? .max).gathered { (hit) throws(SearchFault) in
      let target = runner.targets[hit.target]
      guard target.index.mapping.hasSource || kind == .delete else {
        let id = target.readers[hit.reader].segment.stored[Int(hit.document)]?.id ?? ""
        throw .illegalArgument("[\(target.index.name)][_doc][\(id)] didn't store _source")
      }
      return target.readers[hit.reader].segment.stored[Int(hit.document)].map { (target.index, $0) }
    }
  }

  /// Applies `routing` and `terminate_after`, which both work on shards.
  /// - Parameter shardCountMax: how many documents each shard collects, in their order; 0 for all.
  private static func restricted(
    _ hits: [Hit], _ runner: SearchRunner, to routings: [String], _ shardCountMax: Int
  ) -> [Hit] {
    var counts: [[Int]: Int] = [:]
    let order = hits.indices.sorted {
      (hits[$0].reader, hits[$0].document) < (hits[$1].reader, hits[$1].document)
    }
    let kept = order.filter { place in
      let (hit, target) = (hits[place], runner.targets[hits[place].target])
      guard let stored = target.readers[hit.reader].segment.stored[Int(hit.document)] else {
        return false
      }
      func shard(of routing: String) -> Int {
        Murmur3.shard(
          of: routing, count: max(1, target.index.shardCount),
          routingCount: target.index.settings["index.number_of_routing_shards"]?.int)
      }
      let own = shard(of: stored.routing ?? stored.id)
      guard routings.isEmpty || routings.contains(where: { shard(of: $0) == own }) else {
        return false
      }
      counts[[hit.target, own], default: 0] += 1
      return shardCountMax == 0 || counts[[hit.target, own], default: 0] <= shardCountMax
    }
    return kept.sorted().map { hits[$0] }
  }

  private func apply(
    _ script: Script?, _ index: SearchIndex, _ document: StoredDocument, _ counts: inout Counts,
    _ touched: inout Set<String>
  ) throws(SearchFault) {
    let writer = try DocumentWriter(call)
    var write = Write(
      source: (try? JSON(parsing: document.source)) ?? .object([]), index: index.name,
      id: document.id,
      operation: kind == .delete ? "delete" : "index")
    write.options.routing = document.routing
    if kind == .copy {
      if let filter = source["_source"] {
        write.source = SourceFilter(filter).apply(to: write.source)
      }
      write.index = destination["index"]?.text ?? ""
      read(destination, document, into: &write.options)
    } else {
      write.options.pipeline = call.parameters["pipeline"]
      write.options.sequenceNumber = document.sequenceNumber
      write.options.primaryTerm = Int64(index.primaryTerm(of: document))
    }
    if let script { try run(script, on: &write, index, document) }
    switch write.operation {
    case "noop": counts.noops += 1
    case "delete":
      touched.insert(
        try writer.delete(write.id ?? document.id, in: write.index, write.options).index)
      counts.deleted += 1
    default:
      let outcome = try writer.put(write.source, id: write.id, in: write.index, write.options)
      touched.insert(outcome.index)
      if outcome.result == "created" { counts.created += 1 } else { counts.updated += 1 }
    }
  }

  /// What is to become of one document.
  private struct Write {
    var source: JSON
    var index: String
    /// Nil for a generated one.
    var id: String?
    var operation: String
    var options = WriteOptions()
  }

  /// A script sees the metadata of the document that was read. Only a copy may change them.
  private func run(
    _ script: Script, on write: inout Write, _ index: SearchIndex, _ document: StoredDocument
  ) throws(SearchFault) {
    let metadata: [(name: String, value: ScriptValue)] = [
      ("_index", .string(index.name)), ("_id", .string(document.id)),
      ("_version", .int(document.version)),
      ("_routing", document.routing.map { .string($0) } ?? .null),
    ]
    let map = ScriptMap(
      [("_source", ScriptValue(write.source)), ("op", .string("index")), ("_now", .int(call.now))]
        + metadata)
    let known = map.entries.map(\.name)
    try script.run(["ctx": .map(map)])
    let others = map.entries.map(\.name).filter { !known.contains($0) }
    guard others.isEmpty else {
      throw .illegalArgument("Invalid fields added to context [\(others.joined(separator: ","))]")
    }
    write.operation = map["op"]?.text.lowercased() ?? "index"
    guard ["noop", "index", "delete"].contains(write.operation) else {
      throw .illegalArgument(
        "Operation type [\(write.operation)] not allowed, only [noop, index, delete] are allowed")
    }
    write.source = try map["_source"]?.json(call.context.budget) ?? write.source
    for (name, old) in metadata {
      let new = map[name] ?? .null
      if new == old { continue }
      guard kind == .copy else { throw .illegalArgument("Modifying [\(name)] not allowed") }
      let text = new.isNull ? nil : new.text
      switch name {
      case "_index":
        guard let text else { throw .illegalArgument("Can't reindex without a destination index!") }
        write.index = text
      case "_id": write.id = text
      case "_routing": write.options.routing = text
      default: write.options.version = text.flatMap { Int64($0) }
      }
    }
  }

  private func read(_ json: JSON, _ document: StoredDocument, into options: inout WriteOptions) {
    options.operation = json["op_type"]?.text?.lowercased() ?? "index"
    options.requiresAlias = call.parameters.flag("require_alias")
    options.pipeline = json["pipeline"]?.text
    switch json["routing"]?.text {
    case "discard": options.routing = nil
    case let text? where text.hasPrefix("="): options.routing = String(text.dropFirst())
    default: break
    }
    if let type = json["version_type"]?.text, type != "internal" {
      options.versionType = .init(rawValue: type) ?? .external
      options.version = document.version
    }
  }

  // What came of it.

  /// How many documents make a batch.
  private var batchCount: Int {
    max(
      1, call.parameters.int("scroll_size") ?? (kind == .copy ? source["size"]?.int : nil) ?? 1000)
  }

  private static func failure(
    _ error: SearchFault, _ index: SearchIndex, _ document: StoredDocument
  )
    -> JSON
  {
    [
      "index": .string(index.name), "type": "_doc", "id": .string(document.id),
      "cause": error.description, "status": .int(error.status),
    ]
  }

  private static func unavailable(
    _ hit: (SearchIndex, StoredDocument), _ wanted: Int, _ call: Call
  ) -> JSON {
    let timeout = call.parameters["timeout"] ?? "1m"
    let fault = SearchFault(
      "unavailable_shards_exception",
      "[\(hit.0.name)][0] Not enough active copies to meet shard count of [\(wanted)] (have 1, "
        + "needed \(wanted)). Timeout: [\(timeout)], request: [BulkShardRequest "
        + "[[\(hit.0.name)][0]]]",
      status: 503, index: hit.0.name)
    return failure(fault, hit.0, hit.1)
  }

  private func answer(_ counts: Counts, _ slices: Int) -> JSON {
    let (batches, rest) = counts.total.quotientAndRemainder(dividingBy: batchCount)
    func members(_ counts: Counts) -> [JSON.Member] {
      var members: [JSON.Member] = [.init("total", .int(counts.total))]
      if kind == .copy || kind == .update { members.append(.init("updated", .int(counts.updated))) }
      if kind == .copy { members.append(.init("created", .int(counts.created))) }
      return members + [
        .init("deleted", .int(counts.deleted)),
        .init("batches", .int(batches + (rest > 0 ? 1 : 0))),
        .init("version_conflicts", .int(counts.conflicts)), .init("noops", .int(counts.noops)),
        .init("retries", ["bulk": 0, "search": 0]), .init("throttled_millis", 0),
        .init("requests_per_second", .number("-1.0")), .init("throttled_until_millis", 0),
      ]
    }
    var answer: [JSON.Member] = [
      .init("took", call.milliseconds(since: beginning)), .init("timed_out", false),
    ]
    answer += members(counts)
    if slices > 1 {
      // One after the other here: the first slice has done all.
      let parts = (0..<slices).map { slice in
        JSON.object(
          [.init("slice_id", .int(slice))] + members(slice == 0 ? counts : Counts()))
      }
      answer.append(.init("slices", .array(parts)))
    }
    answer.append(.init("failures", .array(counts.failures)))
    return .object(answer)
  }
}
