import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// `\nodes` and `\view queue.replication`.
extension RabbitCluster {
  private static let replicationTopic = "queue.replication"

  /// The queues known to any node, sorted by name. A classic queue has message counts only if its
  /// node is running.
  var queues: [QueueOverview] {
    var found: [String: QueueOverview] = [:]
    for queue in sortedNodes.compactMap(\.broker).flatMap(\.queues)
    where found[queue.placement.id]?.counts == nil {
      found[queue.placement.id] = queue
    }
    return found.values.sorted { ($0.name, $0.placement.id) < ($1.name, $1.placement.id) }
  }

  var status: ClusterStatus {
    let queues = queues
    var rows: [Int: ClusterStatus.Node] = [:]
    for node in sortedNodes {
      guard let broker = node.broker else {
        rows[node.id] = ClusterStatus.Node(role: "paused (minority)")
        continue
      }
      let classicCount = queues.count { !$0.placement.isQuorum && $0.placement.home == node.id }
      let leaderCount = node.members.values.count { $0.group[node.id]?.isLeader == true }
      let seen = node.runningNodes.map { "n\($0 + 1)" }.joined(separator: " ")
      rows[node.id] = ClusterStatus.Node(
        role: "broker",
        cells: [
          FigureText(seen, node.runningNodes.count < cluster.present.count ? .warning : .plain),
          "\(classicCount)", "\(node.members.count)", "\(leaderCount)", "\(broker.connectionCount)",
        ])
    }
    return ClusterStatus(
      configuration: "RabbitMQ cluster, "
        + (pausesMinority ? "pause_minority" : "ignore partitions"),
      headings: [
        .init("sees", meaning: "the nodes that it reports as running"),
        .init("classic", alignsRight: true, meaning: "the classic queues that it stores"),
        .init("quorum", alignsRight: true, meaning: "the quorum queues that it is a member of"),
        .init("leads", alignsRight: true, meaning: "the quorum queues that it leads"),
        .init("connections", alignsRight: true, isOptional: true),
      ], nodes: rows, conclusion: conclusion(about: queues))
  }

  private func conclusion(about queues: [QueueOverview]) -> String {
    if let node = sortedNodes.first(where: { !$0.partitionedNodes.isEmpty }) {
      let others = node.partitionedNodes.map { "n\($0 + 1)" }.joined(separator: " and ")
      return "n\(node.id + 1) stays partitioned from \(others) until one side is restarted"
    }
    if let node = sortedNodes.first(where: { $0.broker == nil }) {
      return "n\(node.id + 1) is in a minority, and refuses clients until it reaches a majority"
    }
    guard reachableCount(of: defaultNode) > 0 else { return "no node accepts clients" }
    let count = queues.count { !isAvailable($0) }
    return count == 0
      ? "each queue is available through n\(defaultNode + 1) and the nodes connected to it"
      : "\(counted(count, "queue is", "queues are")) not available through n\(defaultNode + 1)"
  }

  /// Whether the default node reaches a classic queue's node, or a majority of a quorum queue's.
  func isAvailable(_ queue: QueueOverview) -> Bool {
    guard let node = nodes[defaultNode], node.broker != nil else { return false }
    let placement = queue.placement
    guard placement.isQuorum else {
      return node.runningNodes.contains(placement.home) && node.broker(of: placement.home) != nil
    }
    return 2 * node.members(of: placement).count > placement.nodes.count
  }

  var topics: [Topic] {
    [
      Topic(
        Self.replicationTopic, "the nodes that store each queue, and quorum queues' Raft state",
        pane: 2)
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    guard arguments.isEmpty else { throw .cluster("\(topic) takes no arguments") }
    guard nodes.values.contains(where: { $0.broker != nil }) else {
      throw .cluster("no node is running its broker", hint: "\\nodes shows each node's state.")
    }
    return QueueReplicationViewModel(self)
  }
}
