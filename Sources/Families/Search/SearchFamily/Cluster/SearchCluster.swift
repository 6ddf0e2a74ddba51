import EngineAPI
import Experiments
import SearchEngine
import Simulation
import Topologies

/// An Elasticsearch cluster: an elected master that publishes the cluster state, and primary and
/// replica shards on the nodes.
///
///     client ─► coordinator ─► primary ─► every in-sync replica
///                                 └─► master: removes a failed copy from the in-sync set
///
/// A node's disk holds the first cluster state (`initial-state`), its start count (`incarnation`),
/// the Raft log of later states (`state-…`), and in its data folder the files of each shard copy
/// (`UUID.SHARD.…`).
///
/// **Source:** Elasticsearch 7.10, "Reading and writing documents" and "Discovery and cluster
/// formation". Differs: the masters run Raft instead of Elasticsearch's similar protocol.
final class SearchCluster: FamilyClusterModel, RaftBased {
  static let initialStateName = "initial-state"
  static let incarnationName = "incarnation"

  unowned let cluster: Cluster
  let raft: RaftGroup
  let faultTimeout: Tick
  /// The time between a node's checks and retries.
  let checkInterval: Tick
  /// The running and paused nodes.
  private(set) var nodes: [Int: SearchNode] = [:]
  /// Serves the clients' sessions while no node is running.
  let emptyCatalog: NodeCatalog
  var audits: [ShardID: ShardAudit] = [:]

  init(_ cluster: Cluster) throws(EngineError) {
    self.cluster = cluster
    faultTimeout = try cluster.settings.duration("failover_after") ?? SearchNode.faultTimeout
    checkInterval = min(Ticks.second, faultTimeout / 5)
    raft = RaftGroup(
      "master election", on: cluster.network,
      voters: NodeSet(count: try cluster.settings.nodeCount()),
      electionTimeout: faultTimeout...faultTimeout * 11 / 10, heartbeatInterval: checkInterval)
    emptyCatalog = try Self.makeCatalog(on: 0, incarnation: 0, of: cluster)
  }

  static func makeCatalog(on node: Int, incarnation: Int, of cluster: Cluster)
    throws(EngineError) -> NodeCatalog
  {
    try NodeCatalog(
      node: node, incarnation: incarnation, cluster.environment(of: node, disk: MemoryDisk()))
  }

  static func folderName(of shard: ShardID) -> String { "\(shard.uuid).\(shard.number)." }

  func openStore(_ shard: ShardID, on node: Int, _ catalog: NodeCatalog) throws(EngineError)
    -> ShardStore
  {
    let disk = FolderDisk(Self.folderName(of: shard), of: try cluster.nodes[node].dataDisk())
    return try ShardStore(shard, of: catalog, cluster.environment(of: node, disk: disk))
  }

  // MARK: - Starting and stopping

  func load(_ standalone: DiskImage) throws(EngineError) {
    let catalog = try Self.makeCatalog(on: 0, incarnation: 0, of: cluster)
    let state = try catalog.load(
      cluster.environment(of: 0, disk: MemoryDisk(standalone)), nodeCount: cluster.nodes.count
    ) { (shard) throws(EngineError) in try openStore(shard.id, on: shard.inSync[0], catalog) }
    let record = SearchNode.record(catalog.contents, state, since: ClusterState())
    for node in cluster.nodes { try node.write(record, to: Self.initialStateName) }
  }

  func start(_ node: Int) throws(EngineError) {
    let process = try SearchNode(node, of: self)
    nodes[node] = process
    try process.start()
  }

  func stop(_ node: Int) {
    raft.stop(node)
    nodes.removeValue(forKey: node)?.stop()
  }

  func bootstrap() throws(EngineError) {
    let first = nodes.keys.sorted().max { logEnd(of: $0) < logEnd(of: $1) }
    if let first { raft.campaign(first) }
    cluster.wait(atMost: 5 * Ticks.second) {
      guard let version = master?.state.version, master?.isIdle == true else { return false }
      return nodes.values.allSatisfy { $0.isMember && $0.state.version == version }
        && master?.state.health().initializingCount == 0
    }
  }

  /// The term and index of a node's last Raft entry.
  func logEnd(of node: Int) -> (Int, Int) {
    guard let log = raft[node]?.log else { return (0, 0) }
    return (log.term(at: log.lastIndex) ?? 0, log.lastIndex)
  }

  /// The operating system of a stopped node resets its connections.
  func didApply(_ fault: Fault) {
    guard case .stop(let stopped) = fault else { return }
    for node in nodes.keys.sorted() { nodes[node]?.connectionWillClose(to: stopped) }
  }

  // MARK: - Joining and leaving

  func prepareToJoin(_ node: Int) throws(EngineError) {
    let record = try cluster.nodes[0].read(Self.initialStateName) ?? []
    try cluster.nodes[node].write(record, to: Self.initialStateName)
  }

  /// Moves the node's shards away, and then removes it from the voters.
  func prepareToLeave(_ node: Int) throws(EngineError) {
    let name = "n\(node + 1)"
    let hint = "\\nodes shows the state of the cluster."
    cluster.wait(atMost: 2 * Ticks.second) { master != nil }
    guard change({ $0.leaving = node }, until: { $0.leaving == node }) else {
      throw .cluster("\(name) cannot leave while the cluster has no master", hint: hint)
    }
    func isDrained(_ state: ClusterState) -> Bool {
      state.shards.allSatisfy { $0.copy(on: node) == nil && $0.inSync != [node] }
    }
    guard change({ _ in }, until: isDrained), handOver(from: node) else {
      _ = change({ $0.leaving = nil }, until: { $0.leaving == nil })
      throw .cluster("\(name) has shards or a role that no other node can take now", hint: hint)
    }
    let isRemoved = change(
      { $0.retire(node) },
      until: { [self] in
        $0.retired.contains(node) && master?.voters.contains(node) == false
          && master?.isIdle == true
      })
    guard isRemoved else {
      throw .cluster("the master could not remove \(name); repeat \\leave", hint: hint)
    }
  }

  private func change(
    _ edit: @escaping (inout ClusterState) -> Void, until isDone: (ClusterState) -> Bool
  ) -> Bool {
    guard let current = master else { return false }
    current.submit(MasterTask(editState: edit))
    return cluster.wait(atMost: 10 * Ticks.second) { master.map { isDone($0.state) } ?? false }
  }

  private func handOver(from node: Int) -> Bool {
    guard let current = master, current.id == node else { return master != nil }
    guard let successor = current.state.nodes.first(where: { $0 != node && cluster.isRunning($0) })
    else { return false }
    cluster.wait(atMost: 100 * Ticks.millisecond + cluster.regionAllowance) { false }
    raft.transferLeadership(from: node, to: successor)
    return cluster.wait(atMost: 5 * Ticks.second) { master?.id == successor }
  }

  // MARK: - Clients

  /// The running master with the highest term.
  var master: SearchNode? {
    guard let leader = raft.leader, cluster.isRunning(leader), let node = nodes[leader] else {
      return nil
    }
    return node.master == leader ? node : nil
  }

  var defaultNode: Int { coordinator(for: ClientPosition(in: cluster)) }

  var readRoutes: [ReadRoute] { [] }

  /// The responding node that reaches the most nodes, preferably the master.
  func coordinator(for position: ClientPosition) -> Int {
    let running = cluster.present.map(\.id).filter(cluster.isRunning)
    let preferred = master?.id
    func rank(_ node: Int) -> Int {
      let linkedCount = running.count(where: { cluster.network.areLinked(node, $0) })
      return position.reaches(node) ? 2 * linkedCount + (node == preferred ? 1 : 0) : 0
    }
    return running.max { rank($0) < rank($1) } ?? cluster.present.first?.id ?? 0
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    try SearchConnection(client, to: self)
  }

  func engine(of node: Int) -> (any Engine)? { nodes[node]?.engine }
}

/// Failures and recovery.
extension SearchCluster {
  var isSettled: Bool {
    guard let master, master.isIdle, cluster.isSettled(raft.nodes) else { return false }
    let (peers, health) = (cluster.reachable(from: master.id), master.state.health())
    return master.state.nodes == peers && health.status != .red && health.initializingCount == 0
      && peers.compactMap { nodes[$0] }.allSatisfy { node in
        node.isMember && node.copies.values.allSatisfy { $0.group?.writes.isEmpty != false }
      }
  }

  /// Without one, every in-sync copy has synced a write before it is acknowledged.
  var hasAsyncTranslog: Bool {
    nodes.values.contains { node in
      node.copies.values.contains { $0.store.syncIntervalMilliseconds != nil }
    }
  }

  /// A killed process loses the buffer of an asynchronous translog.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode == .clean { try writeBack(node) }
  }

  func didCopyProtocolFiles(to node: Int) throws(EngineError) {
    try cluster.nodes[node].countStart(in: Self.incarnationName, by: NodeMachine.rebuildStep)
  }

  func othersHaveData(of node: Int) -> Bool {
    master?.state.sortedIndices.flatMap(\.shards).allSatisfy { shard in
      !shard.inSync.contains(node) || shard.inSync.contains { nodes[$0] != nil }
    } == true
  }

  func wipe(_ node: Int) throws(EngineError) {
    audits = [:]
    try cluster.nodes[node].replaceData(with: DiskImage())
  }

  func didSkip(_ duration: Tick) {
    for copy in nodes.values.flatMap(\.sortedCopies) {
      copy.store.refresh(afterMilliseconds: duration / Ticks.millisecond)
    }
  }
}
