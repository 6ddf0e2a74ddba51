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

  private static func shards(_ indices: [SearchIndex]) -> JSON {
    let count = indices.reduce(0) { $0 + $1.shardCount * ($1.replicaCount + 1) }
    let own = indices.reduce(0) { $0 + $1.shardCount }
    return ["total": .int(count), "successful": .int(own), "failed": 0]
  }

  private static func refreshAll(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    for index in indices { index.refresh(now: call.now, call.context.budget) }
    return Response(status: 200, ["_shards": shards(indices)])
  }

  private static func refreshNothing(_ call: Call) throws(SearchFault) -> Response {
    Response(status: 200, ["_shards": shards(try meant(call))])
  }

  private static func merge(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    for index in indices {
      index.refresh(now: call.now, call.context.budget)
      try PlanRunner.poll(
        call.context.budget, taking: index.mergeSizeBytes(0..<index.readers.count))
      index.merge(0..<index.readers.count)
    }
    return Response(status: 200, ["_shards": shards(indices)])
  }

  private static func numbers(_ indices: [SearchIndex]) -> JSON {
    let deleted = indices.reduce(0) { sum, index in
      index.readers.reduce(sum) { $0 + $1.segment.count - $1.live.count }
    }
    let size = indices.reduce(0) { $0 + $1.readers.reduce(0) { $0 + $1.segment.sizeBytes } }
    return [
      "docs": [
        "count": .int(indices.reduce(0) { $0 + $1.visibleCount }), "deleted": .int(deleted),
      ],
      "store": ["size_in_bytes": .int(size)],
      "segments": ["count": .int(indices.reduce(0) { $0 + $1.readers.count })],
      "refresh": ["total": .int(indices.reduce(0) { $0 + $1.refreshCount })],
      "merges": ["total": .int(indices.reduce(0) { $0 + $1.mergeCount })],
      "search": ["open_contexts": 0],
    ]
  }

  private static func stats(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    func both(_ indices: [SearchIndex]) -> JSON {
      ["primaries": numbers(indices), "total": numbers(indices)]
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
    let members = indices.map { index in
      let segments = index.readers.map { reader in
        JSON.Member(
          "_\(reader.segment.number)",
          [
            "generation": .int(reader.segment.number), "num_docs": .int(reader.live.count),
            "deleted_docs": .int(reader.segment.count - reader.live.count),
            "size_in_bytes": .int(reader.segment.sizeBytes), "search": true,
          ])
      }
      return JSON.Member(index.name, ["shards": ["0": [["segments": .object(segments)]]]])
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
