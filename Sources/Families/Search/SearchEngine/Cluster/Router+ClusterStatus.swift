import EngineAPI

/// The status endpoints of a cluster, and the endpoints that a cluster rejects.
extension Router {
  static let clusterStatusRoutes: [(String, Handler)] = [
    ("GET /_cluster/state", clusterState), ("GET /_cluster/state/:metric", clusterState),
    ("GET /_cluster/state/:metric/:index", clusterState), ("GET /_cluster/stats", statsOfCluster),
    ("GET /_nodes", nodesInfo), ("GET /_nodes/:nodes", nodesInfo),
    ("GET /_nodes/:nodes/:metric", nodesInfo),
    ("PUT,POST /:index/_clone/:target", refuse), ("PUT,POST /:index/_shrink/:target", refuse),
    ("PUT,POST /:index/_split/:target", refuse), ("GET /_recovery", refuse),
    ("GET /:index/_recovery", refuse), ("PUT,POST /_enrich/policy/:name/_execute", refuse),
    ("POST /_cluster/reroute", refuse), ("GET /_cluster/pending_tasks", refuse),
  ]

  private static func refuse(_ call: Call) throws(SearchError) -> Response {
    let path = call.request.path
    let name = path.first == "_cluster" ? path.last : path.last { $0.hasPrefix("_") }
    throw .unsupported("[\(name ?? "")] in a cluster")
  }

  static func clusterView(_ call: Call) -> ClusterView {
    if call.catalog.access != nil { return call.distributed?.view ?? ClusterView() }
    let address = call.request.serverAddress ?? "127.0.0.1:9200"
    let host = address[..<(address.lastIndex(of: ":") ?? address.endIndex)]
    return ClusterView(singleNode: call.catalog, host: host.filter { $0 != "[" && $0 != "]" })
  }

  /// The routing tables of the indices in the request path, including hidden and closed ones.
  static func routedIndices(_ call: Call) throws(SearchError) -> [IndexRouting] {
    let state = clusterView(call).state
    return try call.namedIndices(or: .init(closed: true, hidden: true)).compactMap {
      state.indices[$0.name]
    }
  }

  static func clusterHealth(_ call: Call) throws(SearchError) -> Response {
    let (view, indices) = (clusterView(call), try routedIndices(call))
    let health = view.state.health(of: indices.map(\.name))
    let nodeCount = view.state.members.count
    let request = try HealthRequest(call)
    let isMet =
      try request.isMet(
        status: health.status, activeCount: health.activeCount, nodeCount: nodeCount)
      && !(request.forbidsRelocating && health.relocatingCount > 0)
      && !(request.forbidsInitializing && health.initializingCount > 0)
    var members: [JSON.Member] = [
      .init("cluster_name", .string(ClusterNames.cluster)),
      .init("status", .string(health.status.rawValue)), .init("timed_out", .bool(!isMet)),
      .init("number_of_nodes", .int(nodeCount)), .init("number_of_data_nodes", .int(nodeCount)),
    ]
    members += health.counts
    members += [
      .init("delayed_unassigned_shards", .int(health.delayedCount)),
      .init("number_of_pending_tasks", .int(view.pendingTaskCount)),
      .init("number_of_in_flight_fetch", 0), .init("task_max_waiting_in_queue_millis", 0),
      .init("active_shards_percent_as_number", .double(health.activePercent)),
    ]
    if request.level != "cluster" {
      let parts = indices.map {
        JSON.Member($0.name, json($0, showsShards: request.level == "shards"))
      }
      members.append(.init("indices", .object(parts)))
    }
    return Response(status: isMet ? 200 : 408, .object(members))
  }

  private static func json(_ index: IndexRouting, showsShards: Bool) -> JSON {
    var total = ClusterHealth()
    let shards = index.shards.map { shard in
      var own = ClusterHealth()
      own.add(shard, of: index)
      total.add(shard, of: index)
      let head: JSON = [
        "status": .string(own.status.rawValue), "primary_active": .bool(own.primaryCount > 0),
      ]
      return JSON.Member("\(shard.id.number)", .object(head.members + own.counts.dropFirst()))
    }
    let head: JSON = [
      "status": .string(total.status.rawValue), "number_of_shards": .int(index.shards.count),
      "number_of_replicas": .int(index.replicaCount),
    ]
    var json = JSON.object(head.members + total.counts)
    if showsShards { json.set("shards", .object(shards)) }
    return json
  }

  private static func nodeID(_ node: Int?) -> JSON {
    node.map { .string(ClusterNames.id(of: $0)) } ?? .null
  }

  private static func clusterState(_ call: Call) throws(SearchError) -> Response {
    let view = clusterView(call)
    var json = try wholeState(call)
    var metadata = json["metadata"]?["indices"] ?? .object([])
    var tables: [JSON.Member] = []
    for index in view.state.sortedIndices where metadata[index.name] != nil {
      func byShard(_ value: (ShardRouting) -> JSON) -> JSON {
        .object(index.shards.map { .init("\($0.id.number)", value($0)) })
      }
      var own = metadata[index.name] ?? .object([])
      own.set("primary_terms", byShard { .int($0.term) })
      own.set("in_sync_allocations", byShard { .array($0.inSync.sorted().map { nodeID($0) }) })
      metadata.set(index.name, own)
      let shards = byShard { shard in
        .array(
          rows(of: shard, in: index).map { row -> JSON in
            [
              "state": .string(row.state), "primary": .bool(row.isPrimary),
              "node": nodeID(row.node), "shard": .int(shard.id.number),
              "index": .string(index.name),
            ]
          })
      }
      tables.append(.init(index.name, ["shards": shards]))
    }
    let nodes = view.state.nodes.map {
      JSON.Member(ClusterNames.id(of: $0), ["name": .string(ClusterNames.name(of: $0))])
    }
    json.set("master_node", nodeID(view.master))
    json.set("nodes", .object(nodes))
    json.set("metadata", ["indices": metadata])
    json.set("version", .int(view.state.version))
    json.set("routing_table", ["indices": .object(tables)])
    return try selectedState(json, call)
  }

  /// A shard's assigned and unassigned copies, the primary first.
  static func rows(of shard: ShardRouting, in index: IndexRouting) -> [(
    isPrimary: Bool, state: String, node: Int?
  )] {
    func rank(_ copy: ShardRouting.Copy) -> Int { copy.isPrimary ? -1 : copy.node }
    let copies = shard.copies.filter { $0.source == nil }.sorted { rank($0) < rank($1) }
    var rows = copies.map {
      (isPrimary: $0.isPrimary, state: shard.state(of: $0), node: Int?($0.node))
    }
    for _ in 0..<index.unassignedCount(of: shard) { rows.append((rows.isEmpty, "UNASSIGNED", nil)) }
    return rows
  }

  private static func statsOfCluster(_ call: Call) throws(SearchError) -> Response {
    try call.acceptNodeOptions()
    let state = clusterView(call).state
    let indices = call.catalog.indices.sorted { $0.key < $1.key }.map(\.value)
    let count = indices.flatMap(\.copies).filter(\.isPrimary).reduce(0) { $0 + $1.liveCount }
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster),
        "status": .string(state.health().status.rawValue),
        "indices": ["count": .int(indices.count), "docs": ["count": .int(count)]],
        "nodes": ["count": ["total": .int(state.members.count)]],
      ])
  }
}
