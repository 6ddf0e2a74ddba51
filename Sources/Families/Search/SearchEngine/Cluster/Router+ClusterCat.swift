import EngineAPI

/// The `_cat` tables that describe nodes and the routing table, of a cluster or of a single node.
extension Router {
  static let routingCatRoutes: [(String, Handler)] = [
    ("GET /_cat/health", healthTable), ("GET /_cat/shards", shardTable),
    ("GET /_cat/shards/:index", shardTable),
    ("GET /_cat/master", masterTable), ("GET /_cat/allocation", allocationTable),
  ]

  private static func healthTable(_ call: Call) throws(SearchError) -> Response {
    let (state, (epoch, time)) = (clusterView(call).state, clock(call))
    let health = state.health()
    let counts = [
      state.members.count, state.members.count, health.activeCount, health.primaryCount,
      health.relocatingCount, health.initializingCount, health.unassignedCount,
    ]
    return try CatTable(
      columns: [
        .init("epoch", "t,time", "seconds since 1970-01-01 00:00:00"),
        .init("timestamp", "ts", "time in HH:MM:SS"), .init("cluster", "cl", "cluster name"),
        .init("status", "st", "health status"), .init("node.total", "nt", "total number of nodes"),
        .init("node.data", "nd", "number of nodes that can store data"),
        .init("shards", "t,sh", "total number of shards"),
        .init("pri", "p", "number of primary shards"),
        .init("relo", "r", "number of relocating shards"),
        .init("init", "i", "number of initializing shards"),
        .init("unassign", "u", "number of unassigned shards"),
      ],
      rows: [[epoch, time, ClusterNames.cluster, health.status.rawValue] + counts.map { "\($0)" }]
    ).response(call)
  }

  private static func shardTable(_ call: Call) throws(SearchError) -> Response {
    var lines: [[String]] = []
    for index in try routedIndices(call) {
      let copies = Dictionary(grouping: call.catalog.indices[index.name]?.copies ?? [], by: \.shard)
      let own = call.catalog.indices[index.name]
      let routedCounts = own?.sharesSegments == true ? own?.routedCounts : nil
      for shard in index.shards {
        for row in rows(of: shard, in: index) {
          let copy = copies[shard.id.number]?.first { $0.nodeNumber == row.node }
          let target = shard.copies.first { $0.source != nil && $0.source == row.node }?.node
          let nodes = [row.node, target].compactMap { $0.map(ClusterNames.name(of:)) }
          var (count, size) = copy.map { ("\($0.liveCount)", "\($0.sizeBytes)") } ?? ("", "")
          // Shards that share their segments have no size of their own.
          if let routedCounts, row.node != nil {
            (count, size) = ("\(routedCounts[shard.id.number])", "")
          }
          lines.append([
            index.name, "\(shard.id.number)", row.isPrimary ? "p" : "r", row.state, count, size,
            nodes.joined(separator: " -> "),
            row.node == nil && shard.hasLostNode ? "NODE_LEFT" : "",
          ])
        }
      }
    }
    return try CatTable(
      columns: [
        .init("index", "i,idx", "index name"), .init("shard", "s,sh", "shard name"),
        .init("prirep", "p,pr", "primary or replica"), .init("state", "st", "shard state"),
        .init("docs", "d,dc", "number of docs in shard"),
        .init("store", "sto", "store size of shard", isSize: true),
        .init("node", "n", "name of node"),
        .init("unassigned.reason", "ur", "reason shard is unassigned", isHidden: true),
      ], rows: lines
    ).response(call)
  }

  static func nodeTable(_ call: Call) throws(SearchError) -> Response {
    let view = clusterView(call)
    let rows = view.state.nodes.map { node -> [String] in
      let (host, port) = view.addresses[node] ?? ("", 0)
      return [
        ClusterNames.id(of: node), host, "\(host):\(port)", "dim", node == view.master ? "*" : "-",
        ClusterNames.name(of: node),
      ]
    }
    return try CatTable(
      columns: [
        .init("id", "nodeId", "unique node id", isHidden: true), .init("ip", "i", "ip address"),
        .init("http_address", "http", "bound http address", isHidden: true),
        .init("node.role", "r,role", "roles"), .init("master", "m", "*:current master"),
        .init("name", "n", "node name"),
      ], rows: rows
    ).response(call)
  }

  private static func masterTable(_ call: Call) throws(SearchError) -> Response {
    let view = clusterView(call)
    let row = view.master.map { node -> [String] in
      let host = view.addresses[node]?.host ?? ""
      return [ClusterNames.id(of: node), host, host, ClusterNames.name(of: node)]
    }
    return try CatTable(
      columns: [
        .init("id", "", "node id"), .init("host", "h", "host name"), .init("ip", "", "ip address"),
        .init("node", "n", "node name"),
      ], rows: [row ?? ["-", "-", "-", "-"]]
    ).response(call)
  }

  private static func allocationTable(_ call: Call) throws(SearchError) -> Response {
    let state = clusterView(call).state
    let copies = call.catalog.indices.sorted { $0.key < $1.key }.flatMap(\.value.copies)
    let shards = state.shards
    var rows = state.nodes.map { node -> [String] in
      let count = shards.count(where: { $0.copy(on: node) != nil })
      let sizeBytes = copies.filter { $0.nodeNumber == node }.reduce(0) { $0 + $1.sizeBytes }
      return ["\(count)", "\(sizeBytes)", ClusterNames.name(of: node)]
    }
    let unassignedCount = state.health().unassignedCount
    if unassignedCount > 0 { rows.append(["\(unassignedCount)", "", "UNASSIGNED"]) }
    return try CatTable(
      columns: [
        .init("shards", "s", "number of shards on node"),
        .init("disk.indices", "di", "disk used by indices", isSize: true),
        .init("node", "n", "name of node"),
      ], rows: rows
    ).response(call)
  }
}
