import EngineAPI

/// The status requests of a cluster, and the requests that a cluster refuses.
extension Router {
  static let clusterStatusRoutes: [(String, Handler)] = [
    ("GET /_cluster/health", clusterHealth), ("GET /_cluster/health/:index", clusterHealth),
    ("GET /_cluster/state", clusterState), ("GET /_cluster/stats", statsOfCluster),
    ("GET /_nodes", nodesInfo), ("GET /_nodes/:nodes", nodesInfo),
    ("GET /_nodes/:nodes/:metric", nodesInfo),
    ("GET,POST /_cluster/allocation/explain", explainAllocation),
    ("PUT,POST /:index/_clone/:target", refuse), ("PUT,POST /:index/_shrink/:target", refuse),
    ("PUT,POST /:index/_split/:target", refuse), ("GET /_recovery", refuse),
    ("GET /:index/_recovery", refuse), ("PUT,POST /_enrich/policy/:name/_execute", refuse),
    ("POST /_cluster/reroute", refuse), ("GET /_cluster/pending_tasks", refuse),
  ]

  private static func refuse(_ call: Call) throws(SearchFault) -> Response {
    let path = call.request.path
    let name = path.first == "_cluster" ? path.last : path.last { $0.hasPrefix("_") }
    throw .unsupported("[\(name ?? "")] in a cluster")
  }

  static func clusterView(_ call: Call) -> ClusterView { call.distributed?.view ?? ClusterView() }

  /// The routing tables of the indices that the path names, also hidden and closed ones.
  static func routedIndices(_ call: Call) throws(SearchFault) -> [IndexRouting] {
    var expansion = try Call.Expansion(call.url, or: .init(closed: true))
    expansion.includesHidden = true
    let state = clusterView(call).state
    return try call.indices(call.arguments["index"], expansion).compactMap {
      state.indices[$0.index.name]
    }
  }

  private static func clusterHealth(_ call: Call) throws(SearchFault) -> Response {
    let (view, indices) = (clusterView(call), try routedIndices(call))
    let health = view.state.health(of: indices.map(\.name))
    let nodeCount = view.state.members.count
    let isMet = try meets(call.parameters, health, nodeCount: nodeCount)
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
    if let level = call.parameters["level"], level != "cluster" {
      let parts = indices.map { JSON.Member($0.name, json($0, showsShards: level == "shards")) }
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

  /// Whether the `wait_for_…` conditions hold.
  private static func meets(
    _ parameters: RequestParameters, _ health: ClusterHealth, nodeCount: Int
  ) throws(SearchFault) -> Bool {
    var conditions = [
      !parameters.flag("wait_for_no_relocating_shards") || health.relocatingCount == 0,
      !parameters.flag("wait_for_no_initializing_shards") || health.initializingCount == 0,
    ]
    if let text = parameters["wait_for_status"] {
      guard let wanted = ClusterHealth.Status(rawValue: text.lowercased()) else {
        throw .illegalArgument("unknown cluster health status [\(text)]")
      }
      conditions.append(health.status.rank <= wanted.rank)
    }
    if let text = parameters["wait_for_active_shards"] {
      conditions.append(Int(text).map { health.activeCount >= $0 } ?? (health.status == .green))
    }
    if let text = parameters["wait_for_nodes"] {
      let relations: [String: Bool]? = Int(text.filter(\.isNumber)).map { count in
        let (isMore, isFewer) = (nodeCount > count, nodeCount < count)
        return [
          "": nodeCount == count, ">=": !isFewer, "ge()": !isFewer, "<=": !isMore, "le()": !isMore,
          ">": isMore, "gt()": isMore, "<": isFewer, "lt()": isFewer,
        ]
      }
      guard let isMet = relations?[text.filter { !$0.isNumber }] else {
        throw .illegalArgument("cannot parse wait_for_nodes [\(text)]")
      }
      conditions.append(isMet)
    }
    return !conditions.contains(false)
  }

  private static func nodeID(_ node: Int?) -> JSON {
    node.map { .string(ClusterNames.id(of: $0)) } ?? .null
  }

  private static func clusterState(_ call: Call) -> Response {
    let view = clusterView(call)
    var json = (try? JSON(parsing: state(call).body)) ?? .object([])
    var metadata = json["metadata"]?["indices"] ?? .object([])
    var tables: [JSON.Member] = []
    for index in view.state.sortedIndices {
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
    return Response(status: 200, json)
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

  private static func statsOfCluster(_ call: Call) -> Response {
    let state = clusterView(call).state
    let indices = call.catalog.indices.sorted { $0.key < $1.key }.map(\.value)
    let count = indices.flatMap(\.copies).filter(\.isPrimary).reduce(0) { $0 + $1.visibleCount }
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster),
        "status": .string(state.health().status.rawValue),
        "indices": ["count": .int(indices.count), "docs": ["count": .int(count)]],
        "nodes": ["count": ["total": .int(state.members.count)]],
      ])
  }

  /// Clients that sniff read the nodes' addresses here.
  private static func nodesInfo(_ call: Call) throws(SearchFault) -> Response {
    let view = clusterView(call)
    let words = JSON.string(call.arguments["nodes"] ?? "_all").names
    let metrics = JSON.string(call.arguments["metric"] ?? "").names
    if let name = (words + metrics).first(where: ["stats", "usage", "hot_threads"].contains) {
      throw .unsupported("[_nodes/\(name)]")
    }
    let all = [
      "_all", "*", "http", "info", "settings", "os", "process", "jvm", "plugins", "ingest",
    ]
    let nodes = view.state.nodes.filter { node in
      var names = all + [ClusterNames.name(of: node), ClusterNames.id(of: node)]
      if node == view.master { names.append("_master") }
      if node == call.catalog.access?.node { names.append("_local") }
      return words.contains(where: names.contains)
    }
    let members = nodes.map { node in
      let (host, port) = view.addresses[node] ?? ("", 0)
      let address = JSON.string(host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)")
      let json: JSON = [
        "name": .string(ClusterNames.name(of: node)), "host": .string(host), "ip": .string(host),
        "version": "7.10.2", "roles": ["data", "ingest", "master"],
        "http": ["bound_address": [address], "publish_address": address],
        "modules": [["name": "analysis-common"], ["name": "lang-painless"]],
      ]
      return JSON.Member(ClusterNames.id(of: node), json)
    }
    return Response(
      status: 200, ["cluster_name": .string(ClusterNames.cluster), "nodes": .object(members)])
  }

  private static func explainAllocation(_ call: Call) throws(SearchFault) -> Response {
    let (body, state) = (try call.body(), clusterView(call).state)
    let name = body["index"]?.text
    if let name, state.indices[name] == nil { throw .noIndex(name) }
    for index in state.sortedIndices where name ?? index.name == index.name {
      for shard in index.shards where body["shard"]?.int ?? shard.id.number == shard.id.number {
        let rows = Self.rows(of: shard, in: index).filter {
          (body["primary"]?.bool ?? $0.isPrimary) == $0.isPrimary
        }
        guard let row = rows.first(where: { $0.node == nil }) ?? (name == nil ? nil : rows.first)
        else { continue }
        var json: JSON = [
          "index": .string(index.name), "shard": .int(shard.id.number),
          "primary": .bool(row.isPrimary), "current_state": .string(row.state.lowercased()),
        ]
        if let node = row.node {
          json.set(
            "current_node", ["id": nodeID(node), "name": .string(ClusterNames.name(of: node))])
        } else {
          let (decision, reason) = obstacle(to: shard, isPrimary: row.isPrimary)
          json.set("can_allocate", .string(decision))
          json.set("allocate_explanation", .string("cannot allocate because " + reason))
        }
        return Response(status: 200, json)
      }
    }
    throw .illegalArgument(
      "unable to find any \(name == nil ? "unassigned" : "such") shards to explain")
  }

  private static func obstacle(to shard: ShardRouting, isPrimary: Bool) -> (String, String) {
    if isPrimary, !shard.inSync.isEmpty {
      return (
        "no_valid_shard_copy",
        "a previous copy of the primary shard existed but can no longer be found on the nodes in "
          + "the cluster"
      )
    }
    guard shard.primary?.isStarted == true, !shard.departed.isEmpty else {
      return ("no", "allocation is not permitted to any of the nodes")
    }
    return (
      "allocation_delayed",
      "the cluster is still waiting for the departed node holding a replica to rejoin"
    )
  }
}
