import EngineAPI

/// `GET /_nodes`, where clients that sniff read the nodes' addresses.
extension Router {
  private struct NodeInfo {
    var id: String
    var name: String
    /// The node's `host:port`.
    var address: String
    var isMaster: Bool
    var isLocal: Bool

    var json: JSON {
      let end = address.lastIndex(of: ":") ?? address.endIndex
      let host = JSON.string(String(address[..<end].filter { $0 != "[" && $0 != "]" }))
      return [
        "name": .string(name), "host": host, "ip": host, "version": "7.10.2",
        "roles": ["data", "ingest", "master"],
        "http": ["bound_address": [.string(address)], "publish_address": .string(address)],
        "modules": [["name": "analysis-common"], ["name": "lang-painless"]],
      ]
    }
  }

  /// The words that select every node when they appear instead of a node name.
  private static let allNodes = [
    "_all", "*", "http", "info", "settings", "os", "process", "jvm", "plugins", "ingest",
    "thread_pool", "transport", "indices", "aggregations",
  ]

  static func nodesInfo(_ call: Call) throws(SearchError) -> Response {
    try call.acceptNodeOptions()
    let words = JSON.string(call.arguments["nodes"] ?? "_all").names
    let metrics = JSON.string(call.arguments["metric"] ?? "").names
    if let name = (words + metrics).first(where: ["stats", "usage", "hot_threads"].contains) {
      throw .unsupported("[_nodes/\(name)]")
    }
    let selected = nodes(of: call).filter { node in
      var names = allNodes + [node.name, node.id]
      if node.isMaster { names.append("_master") }
      if node.isLocal { names.append("_local") }
      return words.contains(where: names.contains)
    }
    let members = selected.map { JSON.Member($0.id, $0.json) }
    return Response(
      status: 200, ["cluster_name": .string(ClusterNames.cluster), "nodes": .object(members)])
  }

  private static func nodes(of call: Call) -> [NodeInfo] {
    guard let view = call.distributed?.view else {
      let address = call.request.serverAddress ?? "127.0.0.1:9200"
      return [
        NodeInfo(
          id: ClusterNames.nodeID, name: ClusterNames.node, address: address, isMaster: true,
          isLocal: true)
      ]
    }
    return view.state.nodes.map { node in
      let (host, port) = view.addresses[node] ?? ("", 0)
      return NodeInfo(
        id: ClusterNames.id(of: node), name: ClusterNames.name(of: node),
        address: host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)",
        isMaster: node == view.master, isLocal: node == call.catalog.access?.node)
    }
  }
}
