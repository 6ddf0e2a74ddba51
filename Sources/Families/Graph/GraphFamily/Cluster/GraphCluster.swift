import EngineAPI
import Experiments
import GraphEngine
import Simulation
import Topologies

/// A Neo4j 5 cluster that hosts one database.
///
///     leader ──Raft──► followers          primaries: a majority commits each transaction
///        ▲                 ▲
///        └──── polling ────┴── secondaries   no vote; they lag by up to one pull interval
///
/// A node's disk holds its engine's files and, on a primary, the Raft log of `GraphCommit` values.
///
/// **Source:** Neo4j 5 Operations Manual, "Clustering".
/// **Differs:** there is no `system` database. Every server has the list of servers.
final class GraphCluster: FamilyClusterModel, PrimaryBased, RaftBased {
  private static let electionTime = 20 * Ticks.millisecond

  unowned let cluster: Cluster
  let settings: GraphClusterSettings
  let raft: RaftGroup
  /// The nodes that are running or paused.
  private(set) var servers: [Int: GraphServer] = [:]
  /// The newest Raft entry that any server has applied, and its last transaction unless it came
  /// from a snapshot. Only assertions use it.
  var auditedEntry: (index: Int, lastID: Int?) = (0, nil)
  private var highestStoppedID = 0

  init(_ cluster: Cluster) throws(EngineError) {
    self.cluster = cluster
    settings = try GraphClusterSettings(cluster.settings)
    cluster.network.history.routinePrefixes.append("TxPull")
    raft = RaftGroup(
      "neo4j", on: cluster.network, voters: NodeSet(count: settings.primaryCount),
      electionTimeout: settings.electionTimeout, heartbeatInterval: settings.heartbeatInterval)
  }

  var network: ClusterNetwork { cluster.network }
  var primaries: [Int] { cluster.present.map(\.id).filter(settings.isPrimary) }

  /// The leader, if it is running and connected to a majority. Only commands and views use this.
  var writer: Int? { raft.leader.flatMap { canWrite($0) ? $0 : nil } }

  /// The writer in the routing tables that a client can fetch. It may be beyond a partition.
  func writer(knownAt position: ClientPosition) -> Int? {
    let leader = position.leader { node in
      raft[node].flatMap { member in
        (member.isLeader ? node : member.leader).map { ($0, member.currentTerm) }
      }
    }
    return leader.flatMap { !position.reaches($0) || canWrite($0) ? $0 : nil }
  }

  private func canWrite(_ leader: Int) -> Bool {
    raft.isReadyLeader(leader) && cluster.isRunning(leader) && spareCount(of: leader) >= 0
  }

  /// How many more voters a leader can lose and still commit.
  func spareCount(of leader: Int) -> Int {
    let voters = raft[leader]?.membership.voters.nodes ?? []
    return voters.count { isReachable($0, from: leader) } - Quorum.size(of: voters.count)
  }

  func isReachable(_ node: Int, from other: Int) -> Bool {
    cluster.isRunning(node) && network.areLinked(node, other)
  }

  // MARK: - Starting and stopping

  func load(_ standalone: DiskImage) throws(EngineError) {
    for node in cluster.nodes {
      try node.replaceData(with: standalone)
      if let id = cluster.earlierEpochs.first { try openReplica(on: node.id).skip(to: id) }
    }
  }

  func start(_ node: Int) throws(EngineError) {
    let server = try GraphServer(node, of: self)
    servers[node] = server
    try server.start()
  }

  func stop(_ node: Int) {
    highestStoppedID = epochs[0]
    raft.stop(node)
    servers[node] = nil
  }

  func bootstrap() throws(EngineError) {
    // After a restart, a primary with an old term or a short log loses its election.
    for node in primaries + primaries + primaries where writer == nil {
      raft.campaign(node)
      cluster.wait(atMost: Self.electionTime) { writer != nil }
    }
    guard let writer, let id = servers[writer]?.replica.transactionID else { return }
    for node in cluster.present where !settings.isPrimary(node.id) {
      servers[node.id]?.pull(from: writer)
    }
    cluster.wait(atMost: Ticks.second) {
      primaries.allSatisfy { raft[$0]?.commitIndex == raft[writer]?.commitIndex }
        && servers.values.allSatisfy { $0.replica.transactionID == id }
    }
  }

  var epochs: [Int] {
    [servers.values.reduce(highestStoppedID) { max($0, $1.replica.transactionID) }]
  }

  var isSettled: Bool {
    guard let writer, cluster.isSettled(raft.nodes) else { return false }
    return Set(cluster.reachable(from: writer).map { servers[$0]?.replica.transactionID }).count
      == 1
  }

  /// Every commit is synced, so only the handover distinguishes the modes.
  func prepareToStop(_ node: Int, _ mode: StopMode) {
    if mode == .clean { cluster.handOver(raft, from: node) }
  }

  /// The Raft log lacks the data that the cluster started with, so the node needs a store copy.
  func wipe(_ node: Int) throws(EngineError) {
    let source = servers.values.max { $0.replica.transactionID < $1.replica.transactionID }
    guard let copy = source?.replica.storeCopy() else {
      throw .cluster(
        "n\(node + 1) is stopped but not wiped, because no server could give it a store copy")
    }
    try cluster.nodes[node].replaceData(with: DiskImage())
    try openReplica(on: node).apply(copy)
  }

  // MARK: - Membership

  private func writerForMembershipChange() throws(EngineError) -> GraphServer {
    guard let writer, let server = servers[writer] else {
      throw .cluster(
        "a membership change needs a leader that reaches a majority of the primaries",
        hint: "See \\nodes, \\heal, \\start and \\advance.")
    }
    return server
  }

  func prepareToJoin(_ node: Int) throws(EngineError) {
    let copy = try writerForMembershipChange().replica.storeCopy()
    try openReplica(on: node).apply(copy)
  }

  func didApply(_ fault: Fault) {
    guard case .start = fault, let writer else { return }
    servers[writer]?.addMissingVoter()
  }

  func prepareToLeave(_ node: Int) throws(EngineError) {
    guard settings.isPrimary(node) else { return }
    var leader = try writerForMembershipChange().node
    let remaining = primaries.filter { $0 != node }
    let reachable = remaining.filter { isReachable($0, from: leader) }
    guard reachable.count >= Quorum.size(of: remaining.count) else {
      throw .cluster("without n\(node + 1), no majority of the primaries would be available")
    }
    for successor in reachable where leader == node {
      raft.transferLeadership(from: node, to: successor)
      if cluster.wait(atMost: Ticks.second, until: { writer == successor }) { leader = successor }
    }
    var verdict: RaftGroup.Verdict?
    if leader != node {
      let change = MembershipChange(removed: NodeSet([node]))
      raft.propose(change, at: leader, timeout: settings.failoverTimeout) { verdict = $0 }
      cluster.wait(atMost: settings.failoverTimeout) { verdict != nil }
    }
    guard case .applied? = verdict else {
      throw .cluster(
        "the primaries did not confirm the removal of n\(node + 1)",
        hint: "See \\nodes, and try again.")
    }
  }

  // MARK: - Engines and clients

  func openReplica(on node: Int) throws(EngineError) -> GraphReplica {
    try GraphReplica(cluster.environment(of: node, disk: try cluster.nodes[node].dataDisk()))
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    let node = client.node ?? defaultNode
    if let server = servers[node] { return GraphConnection(client, on: server.replica, of: self) }
    let empty = try GraphReplica(cluster.environment(of: node, disk: MemoryDisk()))
    return GraphConnection(client, on: empty, of: self)
  }

  var readRoutes: [ReadRoute] { cluster.present.count > 1 ? [.leader, .replicas] : [.leader] }

  var hasSinglePrimary: Bool { true }

  var primaryNode: Int? { writer }

  var defaultNode: Int {
    writer ?? raft.leader ?? servers.keys.min() ?? cluster.present.first?.id ?? 0
  }

  func engine(of node: Int) -> (any Engine)? { servers[node]?.replica.engine }
}
