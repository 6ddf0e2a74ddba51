import EngineAPI

/// The commands of `rabbitmqctl` and `rabbitmq-queues` that describe a cluster.
extension ControlTool {
  static let queuesToolName = "rabbitmq-queues"

  static let clusterSubcommands: [Subcommand] = [
    Subcommand(
      name: "cluster_status", wordCount: 0, syntax: "",
      summary: "Lists a cluster's nodes, those that are running, and network partitions."
    ) { (call) throws(EngineError) in
      let lookup = ClusterLookup(call.broker)
      let (name, nodes) = (lookup.nodeName, lookup.nodeNames)
      let separate = (call.broker.cluster?.directory?.partitionedNodes ?? []).map(rabbitName)
      let sections: [[String]] = [
        ["Cluster status of node \(name) ..."], ["Disk Nodes"], nodes.all, ["Running Nodes"],
        nodes.running, ["Network Partitions"],
        [
          separate.isEmpty
            ? "(none)" : "Node \(name) cannot communicate with \(separate.joined(separator: ", "))"
        ],
      ]
      return .tag(
        sections.map { $0.joined(separator: "\n") }.joined(separator: "\n\n"), notices: [])
    }
  ]

  static let queuesToolSubcommands: [Subcommand] = [
    Subcommand(
      name: "quorum_status", wordCount: 1, syntax: "[-p VHOST] QUEUE",
      summary: "Shows the Raft state of each member of a quorum queue in a cluster."
    ) { (call) throws(EngineError) in
      let cluster = try requireCluster(call, for: "quorum_status")
      guard let placement = try call.host().queues[call.words[0]]?.placement else {
        throw refused("there is no queue '\(call.words[0])' in vhost '\(call.hostName)'")
      }
      guard placement.isQuorum else { throw refused("Cannot get quorum status of a classic queue") }
      let members = cluster.directory?.members(of: placement) ?? []
      let columns = [
        "Node Name", "Raft State", "Log Index", "Commit Index", "Snapshot Index", "Term",
      ]
      var rows = ListRows()
      for node in placement.nodes.sorted() {
        let state = members.first { $0.node == node }.map { member in
          let index = member.index
          let snapshot = index.snapshot == 0 ? "undefined" : "\(index.snapshot)"
          return [member.role, "\(index.last)", "\(index.committed)", snapshot, "\(member.term)"]
        }
        let texts = [rabbitName(of: node)] + (state ?? ["noproc"])
        rows.add(zip(columns, texts).map { (name: $0, text: $1) })
      }
      return .rows(rows.list(columns))
    }
  ]

  private static func requireCluster(_ call: ToolCall, for command: String) throws(EngineError)
    -> ClusterContext
  {
    if let cluster = call.broker.cluster { return cluster }
    throw EngineError(
      "unsupported", .unsupported, "'\(command)' needs a cluster, but this broker is a single node",
      hint: "\\topology queue cluster")
  }

  /// The columns of `list_queues` that only a cluster has. `node` is Loupe's own: RabbitMQ shows a
  /// queue's node as part of its `pid`.
  static let clusterQueueColumns = ["node", "leader", "members", "online"]

  /// A queue's row in a cluster: its definition from this node, and its contents from the node that
  /// hosts it.
  static func clusterCells(of queue: Queue, _ broker: Broker, _ placement: QueuePlacement)
    -> ListRows.Cells
  {
    func list(_ nodes: [Int]) -> String {
      "[\(nodes.sorted().map(rabbitName).joined(separator: ", "))]"
    }
    let holder = ClusterLookup(broker).holder(of: queue)
    let (node, state, online) = ClusterLookup(broker).status(of: queue, placement)
    var row: ListRows.Cells = []
    if placement.isQuorum {
      row = [
        ("leader", node.map(rabbitName) ?? ""), ("members", list(placement.nodes)),
        ("online", list(online)),
      ]
    }
    row += [("node", node.map(rabbitName) ?? ""), ("state", state)]
    let defining = [
      "name", "durable", "auto_delete", "arguments", "policy", "operator_policy",
      "effective_policy_definition", "pid", "exclusive", "type",
    ]
    row += cells(of: queue, broker).filter { defining.contains($0.name) }
    return row + (holder.map { cells(of: $0.queue, $0.broker) } ?? [])
  }
}
