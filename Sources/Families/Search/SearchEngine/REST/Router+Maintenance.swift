import EngineAPI

/// What keeps indices in order, and what they are made of.
extension Router {
  static let upkeepRoutes: [(String, Handler)] = [
    ("GET,POST /_refresh", refreshAll), ("GET,POST /:index/_refresh", refreshAll),
    ("GET,POST /_flush", refreshNothing), ("GET,POST /:index/_flush", refreshNothing),
    ("POST /_forcemerge", merge), ("POST /:index/_forcemerge", merge),
    ("POST /_cache/clear", refreshNothing), ("POST /:index/_cache/clear", refreshNothing),
    ("GET /_stats", stats), ("GET /:index/_stats", stats), ("GET /:index/_stats/:metric", stats),
    ("GET /_segments", segments), ("GET /:index/_segments", segments),
    ("GET /_recovery", recovery), ("GET /:index/_recovery", recovery),
  ]

  private static func shards(_ indices: [SearchIndex], _ kind: ShardRequest.Kind = .stats)
    -> JSON
  {
    let count = indices.reduce(0) { $0 + $1.shardCount * ($1.replicaCount + 1) }
    let own = indices.reduce(0) { $0 + ($1.access?.broadcast(kind, to: $1).count ?? $1.shardCount) }
    return ["total": .int(count), "successful": .int(own), "failed": 0]
  }

  private static func refreshAll(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    for index in indices { index.refresh(now: call.now, call.context.budget) }
    return Response(status: 200, ["_shards": shards(indices, .refresh)])
  }

  private static func refreshNothing(_ call: Call) throws(SearchFault) -> Response {
    Response(status: 200, ["_shards": shards(try meant(call))])
  }

  private static func merge(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    for index in indices where index.access == nil {
      index.refresh(now: call.now, call.context.budget)
      try PlanRunner.poll(
        call.context.budget, taking: index.mergeSizeBytes(0..<index.readers.count))
      index.merge(0..<index.readers.count)
    }
    return Response(status: 200, ["_shards": shards(indices, .merge)])
  }

  private static func numbers(_ copies: [ShardReply]) -> JSON {
    let deleted = copies.reduce(0) { sum, copy in
      copy.readers.reduce(sum) { $0 + $1.segment.count - $1.live.count }
    }
    let size = copies.reduce(0) { $0 + $1.readers.reduce(0) { $0 + $1.segment.sizeBytes } }
    return [
      "docs": [
        "count": .int(copies.reduce(0) { $0 + $1.visibleCount }), "deleted": .int(deleted),
      ],
      "store": ["size_in_bytes": .int(size)],
      "segments": ["count": .int(copies.reduce(0) { $0 + $1.readers.count })],
      "refresh": ["total": .int(copies.reduce(0) { $0 + $1.refreshCount })],
      "merges": ["total": .int(copies.reduce(0) { $0 + $1.mergeCount })],
      "search": ["open_contexts": 0],
    ]
  }

  private static func stats(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    func both(_ indices: [SearchIndex]) -> JSON {
      let copies = indices.flatMap(\.copies)
      return ["primaries": numbers(copies.filter(\.isPrimary)), "total": numbers(copies)]
    }
    return Response(
      status: 200,
      [
        "_shards": shards(indices), "_all": both(indices),
        "indices": .object(
          indices.map { index in
            .init(index.name, .object([.init("uuid", .string(index.uuid))] + both([index]).members))
          }),
      ])
  }

  private static func segments(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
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
      guard let node = copy.node else { return ["segments": .object(segments)] }
      let routing: JSON = [
        "state": "STARTED", "primary": .bool(copy.isPrimary),
        "node": .string(ClusterNames.id(of: node)),
      ]
      return ["routing": routing, "segments": .object(segments)]
    }
    let members = indices.map { index in
      let shards = Dictionary(grouping: index.copies, by: \.shard).sorted { $0.key < $1.key }
        .map { JSON.Member("\($0.key)", .array($0.value.map(json))) }
      return JSON.Member(index.name, ["shards": .object(shards)])
    }
    return Response(status: 200, ["_shards": shards(indices), "indices": .object(members)])
  }

  private static func recovery(_ call: Call) throws(SearchFault) -> Response {
    let members = try meant(call).map { index in
      JSON.Member(
        index.name,
        ["shards": [["id": 0, "type": "EMPTY_STORE", "stage": "DONE", "primary": true]]])
    }
    return Response(status: 200, .object(members))
  }
}
