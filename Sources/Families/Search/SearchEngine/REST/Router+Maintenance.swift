import EngineAPI

/// Index maintenance and statistics endpoints.
extension Router {
  static let maintenanceRoutes: [(String, Handler)] = [
    ("GET,POST /_refresh", refreshAll), ("GET,POST /:index/_refresh", refreshAll),
    ("GET,POST /_flush", flush), ("GET,POST /:index/_flush", flush),
    ("POST /_forcemerge", merge), ("POST /:index/_forcemerge", merge),
    ("POST /_cache/clear", clearCache), ("POST /:index/_cache/clear", clearCache),
    ("GET /_stats", stats), ("GET /:index/_stats", stats), ("GET /:index/_stats/:metric", stats),
    ("GET /_stats/:metric", stats), ("GET /_segments", segments),
    ("GET /:index/_segments", segments),
    ("GET /_recovery", recovery), ("GET /:index/_recovery", recovery),
  ]

  static func shards(_ indices: [SearchIndex], _ kind: ShardRequest.Kind = .stats)
    -> JSON
  {
    let count = indices.reduce(0) { $0 + $1.shardCount * ($1.replicaCount + 1) }
    let own = indices.reduce(0) { $0 + ($1.access?.broadcast(kind, to: $1).count ?? $1.shardCount) }
    return ["total": .int(count), "successful": .int(own), "failed": 0]
  }

  private static func openIndices(_ call: Call) throws(SearchError) -> [SearchIndex] {
    let expansion = try Call.Expansion(call.url)
    let indices = try call.indices(call.arguments["index"], expansion).map(\.index)
    if !expansion.ignoresMissing, let closed = indices.first(where: \.isClosed) {
      throw .closed(closed.name)
    }
    try call.finishReading()
    return indices.filter { !$0.isClosed }
  }

  private static func refreshAll(_ call: Call) throws(SearchError) -> Response {
    let indices = try openIndices(call)
    for index in indices { index.refresh(now: call.now, call.context.budget) }
    return Response(status: 200, ["_shards": shards(indices, .refresh)])
  }

  /// Handles `_flush`. A checkpoint stands for Lucene's commit, and empties the translog.
  private static func flush(_ call: Call) throws(SearchError) -> Response {
    let (forces, waits) = (try call.url.flag("force"), try call.url.flag("wait_if_ongoing"))
    if forces == true, waits == false {
      throw .validation("wait_if_ongoing must be true for a force flush")
    }
    let indices: [SearchIndex] = try openIndices(call)
    call.needsCheckpoint = indices.contains { $0.access == nil }
    return Response(status: 200, ["_shards": shards(indices, .flush)])
  }

  /// Handles `_cache/clear`, which does nothing because Loupe has no caches.
  private static func clearCache(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "query", "request", "fielddata")
    try call.url.hint(.text, "fields")
    return Response(status: 200, ["_shards": shards(try openIndices(call))])
  }

  private static func merge(_ call: Call) throws(SearchError) -> Response {
    let countMax = try call.url.int("max_num_segments", from: -1) ?? -1
    let expungesOnly = try call.url.flag("only_expunge_deletes") ?? false
    try call.url.hint(.flag, "flush")
    let indices = try openIndices(call)
    for index in indices { try index.checkBlocks(for: .writeMetadata) }
    for index in indices where index.access == nil {
      index.refresh(now: call.now, call.context.budget)
      let count = index.readers.count
      try PlanRunner.poll(call.context.budget, taking: index.mergeSizeBytes(0..<count))
      if expungesOnly {
        for position in 0..<count { index.merge(position..<position + 1) }
      } else {
        index.merge(min(max(0, countMax - 1), count)..<count)
      }
    }
    return Response(status: 200, ["_shards": shards(indices, .merge)])
  }

  private static func numbers(_ copies: [ShardReply]) -> JSON {
    func sum(_ count: (ShardReply) -> Int) -> JSON { .int(copies.reduce(0) { $0 + count($1) }) }
    let deleted = sum { $0.readers.reduce(0) { $0 + $1.segment.count - $1.live.count } }
    let found = sum { $0.operations.gets - $0.operations.missedGets }
    // Loupe has no caches.
    let cache: JSON = ["memory_size_in_bytes": 0, "evictions": 0, "hit_count": 0, "miss_count": 0]
    return [
      "docs": ["count": sum(\.liveCount), "deleted": deleted],
      "store": ["size_in_bytes": sum(\.sizeBytes)],
      "indexing": [
        "index_total": sum(\.operations.indexed), "delete_total": sum(\.operations.deleted),
      ],
      "get": [
        "total": sum(\.operations.gets), "exists_total": found,
        "missing_total": sum(\.operations.missedGets),
      ],
      "segments": ["count": sum(\.readers.count)], "refresh": ["total": sum(\.refreshCount)],
      "merges": ["total": sum(\.mergeCount)], "search": .object([]),
      "query_cache": cache, "request_cache": cache,
      "fielddata": ["memory_size_in_bytes": 0, "evictions": 0],
    ]
  }

  /// Reads the sections that `/_stats/METRIC` names.
  /// - Returns: nil for all.
  private static func statsSections(_ call: Call) throws(SearchError) -> [String]? {
    guard let names = call.arguments["metric"].map({ JSON.string($0).names }), names != ["_all"]
    else { return nil }
    let missing = ["flush", "warmer", "completion", "translog", "recovery"]
    let sections = names.map { $0 == "merge" ? "merges" : $0 }
    for name in sections where numbers([])[name] == nil {
      if missing.contains(name) { throw .unsupported("the metric [\(name)] of [_stats]") }
      let nearest = NearestName.find(name, among: numbers([]).members.map(\.name) + missing)
      throw .illegalArgument(
        "request [/\(call.request.path.joined(separator: "/"))] contains unrecognized metric: "
          + "[\(name)]" + (nearest.map { " -> did you mean [\($0)]?" } ?? ""))
    }
    return sections
  }

  private static func stats(_ call: Call) throws(SearchError) -> Response {
    let sections = try statsSections(call)
    let level = try call.url.choice("level", ["cluster", "indices", "shards"]) ?? "indices"
    try call.url.unsupported("fields", "completion_fields", "fielddata_fields", "groups", "types")
    try call.url.hint(.flag, "include_unloaded_segments")
    if try call.url.flag("forbid_closed_indices") == false {
      try call.url.unsupported("forbid_closed_indices")
    }
    if try call.url.flag("include_segment_file_sizes") == true {
      try call.url.unsupported("include_segment_file_sizes")
    }
    let indices = try openIndices(call)
    func selected(_ all: JSON) -> JSON {
      .object(all.members.filter { sections?.contains($0.name) ?? true })
    }
    func both(_ indices: [SearchIndex]) -> JSON {
      let copies = indices.flatMap(\.copies)
      var (primaries, total) = (numbers(copies.filter(\.isPrimary)), numbers(copies))
      // In a cluster, other nodes hold scrolls too.
      if call.catalog.access == nil {
        let count = indices.reduce(0) { $0 + $1.shardCount * call.engine.cursors.count(on: $1) }
        primaries.set("search", ["open_contexts": .int(count)])
        total = primaries
      }
      return ["primaries": selected(primaries), "total": selected(total)]
    }
    var json: JSON = ["_shards": shards(indices), "_all": both(indices)]
    let members = indices.map { index in
      var own = JSON.object([.init("uuid", .string(index.uuid))] + both([index]).members)
      if level == "shards", index.sharesSegments {
        let shards = index.routedCounts.enumerated().map {
          JSON.Member("\($0.offset)", [selected(["docs": ["count": .int($0.element)]])])
        }
        own.set("shards", .object(shards))
      } else if level == "shards" {
        own.set("shards", byShard(index) { selected(numbers([$0])) })
      }
      return JSON.Member(index.name, own)
    }
    if level != "cluster" { json.set("indices", .object(members)) }
    return Response(status: 200, json)
  }

  private static func byShard(_ index: SearchIndex, _ json: (ShardReply) -> JSON) -> JSON {
    .object(
      Dictionary(grouping: index.copies, by: \.shard).sorted { $0.key < $1.key }
        .map { .init("\($0.key)", .array($0.value.map(json))) })
  }

  private static func segments(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "verbose")
    let indices = try openIndices(call)
    func json(_ copy: ShardReply) -> JSON {
      let segments = copy.readers.map { reader in
        JSON.Member(
          "_\(reader.segment.number)",
          [
            "generation": .int(reader.segment.number), "num_docs": .int(reader.live.count),
            "deleted_docs": .int(reader.segment.count - reader.live.count),
            "size_in_bytes": .int(reader.segment.sizeBytes), "search": true,
          ])
      }
      let routing: JSON = [
        "state": "STARTED", "primary": .bool(copy.isPrimary),
        "node": .string(copy.node.map { ClusterNames.id(of: $0) } ?? ClusterNames.nodeID),
      ]
      return [
        "routing": routing, "num_search_segments": .int(segments.count),
        "segments": .object(segments),
      ]
    }
    let members = indices.map { JSON.Member($0.name, ["shards": byShard($0, json)]) }
    return Response(status: 200, ["_shards": shards(indices), "indices": .object(members)])
  }

  private static func recovery(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "detailed")
    let indices = try call.namedIndices(or: .init(closed: true))
    // Recovery finishes before the first request, so none is ever active.
    let members = (try call.url.flag("active_only") == true ? [] : indices).map { index in
      let type: JSON =
        call.engine.loadedUUIDs.contains(index.uuid) ? "EXISTING_STORE" : "EMPTY_STORE"
      let shards = (0..<index.shardCount).map { number -> JSON in
        ["id": .int(number), "type": type, "stage": "DONE", "primary": true]
      }
      return JSON.Member(index.name, ["shards": .array(shards)])
    }
    return Response(status: 200, .object(members))
  }
}
