import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// `\topology queue cluster`: RabbitMQ nodes that share their definitions. A classic queue is
/// stored on one node, and a quorum queue is a Raft group.
///
///     client ─► RabbitConnection ─► RabbitNode ─► NodeBroker
///                                       │ DistributionLink
///                                   RabbitNode ─► NodeBroker, or QuorumMember ─► RaftGroup
///
/// Invariants:
/// 1. A publish to a quorum queue is confirmed only after a majority of its members has synced it.
/// 2. A definition change is acknowledged only after all nodes believed to be running have it.
/// 3. A quorum queue has at most one leader in a term.
///
/// **Source:** RabbitMQ 3.10: Clustering Guide, Quorum Queues, Clustering and Network Partitions.
final class RabbitCluster: FamilyClusterModel, RaftBased {
  unowned let cluster: Cluster
  let pausesMinority: Bool
  private let electionTimeout: Tick
  /// The nodes with a running process.
  private(set) var nodes: [Int: RabbitNode] = [:]
  /// The Raft group of each quorum queue.
  private var groups: [String: RaftGroup] = [:]
  /// The quorum queues of which no member has deleted its log, as Raft assumes. For assertions.
  private(set) var intactQueues: Set<String> = []

  init(_ cluster: Cluster) throws(EngineError) {
    self.cluster = cluster
    pausesMinority = try Self.pausesMinority(cluster.settings)
    electionTimeout = try cluster.settings.duration("failover_after") ?? 5 * Ticks.second
  }

  static func pausesMinority(_ settings: ClusterSettings) throws(EngineError) -> Bool {
    try settings.choice("partition_handling", of: ["ignore", "pause_minority"]) == "pause_minority"
  }

  static func pausedError(_ node: Int) -> EngineError {
    var error = EngineError(
      "320", .conflict,
      "CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'",
      hint: "n\(node + 1) is in a minority, and pause_minority has stopped its broker. See \\nodes."
    )
    error.scope = .connection
    return error
  }

  var sortedNodes: [RabbitNode] { nodes.sorted { $0.key < $1.key }.map(\.value) }

  // MARK: - Nodes

  func load(_ standalone: DiskImage) throws(EngineError) {
    let first = cluster.nodes[0]
    try first.replaceData(with: standalone)
    let conversion = try NodeBroker.convert(
      cluster.environment(of: 0, disk: try first.dataDisk()), nodes: cluster.present.map(\.id))
    for node in cluster.present {
      try NodeLog(RabbitNode.catalogName, on: node.disk).append(conversion.catalogRecord)
    }
    for (queue, messages) in conversion.quorumQueues {
      for node in queue.nodes {
        try cluster.nodes[node].write(messages, to: RabbitNode.initialName(of: queue))
      }
    }
  }

  func start(_ node: Int) throws(EngineError) {
    let started = RabbitNode(node, of: self)
    nodes[node] = started
    try started.start()
  }

  func stop(_ node: Int) {
    guard let stopped = nodes.removeValue(forKey: node) else { return }
    stopped.closeSockets()
    stopped.stopBroker()
  }

  func bootstrap() throws(EngineError) {
    cluster.wait(atMost: Ticks.second) {
      nodes.values.allSatisfy { $0.broker != nil && $0.runningNodes.count == nodes.count }
    }
    let sorted = groups.sorted { $0.key < $1.key }.map(\.value)
    for group in sorted where group.leader == nil {
      // Only a member with the most up-to-date log is certain to win the election.
      let logs = sortedNodes.compactMap { node in
        group[node.id].map { ($0.log.term(at: $0.log.lastIndex) ?? 0, $0.log.lastIndex, -node.id) }
      }
      if let best = logs.max(by: { $0 < $1 }) { group.campaign(-best.2) }
    }
    cluster.wait(atMost: Ticks.second) {
      sorted.allSatisfy { $0.leader.map($0.isReadyLeader) == true } && isIdle
    }
  }

  func didCopyProtocolFiles(to node: Int) throws(EngineError) {
    try cluster.nodes[node].countStart(in: RabbitNode.bootName, by: NodeMachine.rebuildStep)
  }

  func othersHaveData(of node: Int) -> Bool {
    nodes.values.contains { $0.broker != nil }
      && queues.allSatisfy { queue in
        !queue.isDurable || !queue.placement.nodes.contains(node)
          || queue.placement.nodes.contains { nodes[$0] != nil }
      }
  }

  func prepareToJoin(_ node: Int) throws(EngineError) {
    guard let broker = nodes[defaultNode]?.broker else { throw ReplicationErrors.down(defaultNode) }
    try NodeLog(RabbitNode.catalogName, on: cluster.nodes[node].disk).append(broker.catalogRecord)
  }

  func prepareToLeave(_ node: Int) throws(EngineError) {
    let others = sortedNodes.filter { $0.id != node }.compactMap(\.broker)
    guard !others.isEmpty else { throw ReplicationErrors.down(defaultNode) }
    let known = (others + [nodes[node]?.broker].compactMap { $0 }).flatMap(\.queues)
    guard let queue = known.first(where: { $0.isDurable && $0.placement.nodes.contains(node) })
    else { return }
    throw .cluster(
      "n\(node + 1) cannot leave, because it stores the queue '\(queue.name)'",
      hint: "Loupe cannot move a queue or a quorum queue's member. Delete the queue first.")
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    try RabbitConnection(client, of: self)
  }

  /// How many nodes a node can reach, itself included; 0 if it does not serve clients.
  func reachableCount(of node: Int) -> Int {
    guard ClientPosition(in: cluster).getsResponse(from: node), nodes[node]?.broker != nil
    else { return 0 }
    return nodes.keys.count { cluster.isRunning($0) && cluster.network.areLinked(node, $0) }
  }

  /// The first node on the largest side of a partition.
  var defaultNode: Int {
    cluster.present.map(\.id).max { (reachableCount(of: $0), $1) < (reachableCount(of: $1), $0) }
      ?? 0
  }

  func engine(of node: Int) -> (any Engine)? { nodes[node]?.broker?.engine }

  /// Whether the cluster is idle, with no node waiting for another.
  var isIdle: Bool {
    nodes.values.allSatisfy { node in
      node.broker?.hasPendingCommands != true
        && node.peers.values.allSatisfy { $0.storedCount >= $0.sentCount }
        && node.pendingMaintenanceCount == 0
    }
  }

  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode == .clean, let session = try engine(of: node)?.openSession(named: "shutdown") {
      let reason = "broker forced connection closure with reason 'shutdown'"
      _ = try? session.execute("rabbitmqctl close_all_connections --global \"\(reason)\"")
      session.close()
      collectEvents()
    }
    if mode != .power { try writeBack(node) }
  }

  /// A classic queue has no replica to wait for, so a stopped node's queues do not count.
  var isSettled: Bool {
    let peers = cluster.reachable(from: defaultNode)
    return !peers.isEmpty && groups.values.allSatisfy { cluster.isSettled($0.nodes) }
      && peers.compactMap { nodes[$0] }.allSatisfy {
        $0.broker?.hasPendingCommands == false && $0.pendingMaintenanceCount == 0
          && $0.runningNodes.sorted() == peers
      }
  }

  // MARK: - Quorum queues

  /// Returns a quorum queue's Raft group. Instead of an election timeout, Ra has a failure detector
  /// that takes about five seconds.
  func group(of queue: QueuePlacement, named name: String) -> RaftGroup {
    if let group = groups[queue.id] { return group }
    let group = RaftGroup(
      "queue \(name)", on: cluster.network, voters: NodeSet(queue.nodes),
      electionTimeout: electionTimeout * 4 / 5...electionTimeout * 6 / 5,
      heartbeatInterval: min(Ticks.second, electionTimeout / 5))
    groups[queue.id] = group
    intactQueues.insert(queue.id)
    return group
  }

  var raftGroups: [ProtocolGroup<RaftNode>]? {
    groups.sorted { ($0.value.nodes.name, $0.key) < ($1.value.nodes.name, $1.key) }.map(
      \.value.nodes)
  }

  func removeGroupIfUnused(of queue: QueuePlacement) {
    intactQueues.remove(queue.id)
    if nodes.values.allSatisfy({ $0.members[queue.id] == nil }) { groups[queue.id] = nil }
  }

  /// The members that are not stopped, by node.
  func members(of queue: QueuePlacement) -> [QuorumMemberState] {
    queue.nodes.sorted().compactMap { node in
      guard let member = nodes[node]?.members[queue.id], let raft = member.group[node] else {
        return nil
      }
      return QuorumMemberState(
        node: node, role: raft.role == .preCandidate ? "pre_vote" : "\(raft.role)",
        term: raft.currentTerm,
        index: (raft.log.lastIndex, raft.commitIndex, raft.log.snapshotIndex),
        replica: member.replica)
    }
  }
}
