import DocumentEngine
import EngineAPI
import Experiments
import Simulation
import Topologies

/// A MongoDB replica set, or several as the shards of one cluster.
///
///     prompt ─► shell ─► ServerSelection ──────────────────► ReplicaMember
///     driver ───────────────────────────────────────────────► ReplicaMember
///     with shards: both ─► MongosCommand ─► ServerSelection ─► ReplicaMember of each shard
///
/// The shells run in a ``ClientEngine`` outside all nodes, so a session keeps its variables across
/// a failover. With shards, every node also runs a `mongos` router.
final class DocumentCluster: FamilyClusterModel, PrimaryBased {
  unowned let cluster: Cluster
  let settings: DocumentClusterSettings
  /// The members that are running or paused, by node.
  private(set) var members: [Int: ReplicaMember] = [:]
  /// The replica set of each node that has been started.
  private(set) var shardOfNode: [Int: Int] = [:]
  /// Includes the shards that `addShard` has added.
  private var shardCount: Int
  let catalog: ShardCatalog
  private(set) var shells: ShellHost?
  /// By shard.
  var audits: [Int: ReplicaSetAudit] = [:]
  /// The protocol guarantees nothing about entries that a disk has lost. Only assertions use this.
  private(set) var hasLostDisk = false

  init(_ cluster: Cluster) throws(EngineError) {
    self.cluster = cluster
    settings = try DocumentClusterSettings(cluster.settings)
    shardCount = settings.shardCount ?? 1
    for node in cluster.present where node.id >= settings.nodeCount {
      let bytes = try node.read(MemberFile.name) ?? []
      let shard = MemberFile(bytes, nodeCount: cluster.nodes.count)?.configuration.shard ?? 0
      shardCount = max(shardCount, min(shard, node.id) + 1)
    }
    catalog = try ShardCatalog(cluster, shardCount: shardCount)
  }

  var isSharded: Bool { settings.shardCount != nil }
  var shards: [Int] { Array(0..<shardCount) }

  func nodes(of shard: Int) -> [Int] {
    cluster.present.map(\.id).filter { shardOfNode[$0] == shard }
  }

  func members(of shard: Int) -> [ReplicaMember] { nodes(of: shard).compactMap { members[$0] } }

  /// The member that is primary in the highest term.
  func primary(of shard: Int) -> ReplicaMember? {
    members(of: shard).filter(\.isPrimary).max { $0.term < $1.term }
  }

  /// The primary, or else the member with the most recent oplog.
  func freshestMember(of shard: Int) -> ReplicaMember? {
    primary(of: shard) ?? members(of: shard).max { $0.store.last < $1.store.last }
  }

  func canCommunicate(_ one: Int, _ other: Int) -> Bool {
    cluster.isRunning(one) && cluster.isRunning(other) && cluster.network.areLinked(one, other)
  }

  /// Whether a member can exchange messages with a majority of the voters.
  func hasMajority(_ member: ReplicaMember) -> Bool {
    member.configuration.voters.count { canCommunicate(member.id, $0) }
      >= member.configuration.majority
  }

  // MARK: - Nodes

  func load(_ standalone: DiskImage) throws(EngineError) {
    for shard in shards {
      let nodes = (0..<settings.memberCount).map { shard * settings.memberCount + $0 }
      try initiate(shard, on: nodes, from: MemoryDisk(shard == 0 ? standalone : DiskImage()))
    }
  }

  private func initiate(_ shard: Int, on nodes: [Int], from disk: MemoryDisk) throws(EngineError) {
    try ReplicaStore.initiate(cluster.environment(of: nodes[0], disk: disk))
    let image: DiskImage
    do throws(DiskError) { image = try disk.contents() } catch { throw .device(error) }
    var file = MemberFile(configuration: ReplicaSetConfiguration(shard: shard, members: nodes))
    file.term = cluster.earlierEpochs.first ?? 0
    for node in nodes {
      try cluster.nodes[node].replaceData(with: image)
      try cluster.nodes[node].write(file.bytes, to: MemberFile.name)
    }
  }

  /// Starts a replica set on new nodes as the next shard, and begins its first election.
  /// - Parameter define: creates the collections that the shard starts with.
  func addShard(define: (DocumentShard) throws(EngineError) -> Void) throws(EngineError) {
    let (shard, first) = (shardCount, cluster.nodes.count)
    defer { if cluster.nodes.count > first { shardCount += 1 } }
    cluster.changes += 1
    try addNodes(count: settings.memberCount) { (nodes) throws(EngineError) in
      let disk = MemoryDisk()
      let engine = try documentEngineFamily.open(cluster.environment(of: first, disk: disk))
      try define(try DocumentShard(try engine.openSession(named: "mongos")))
      try engine.close()
      try initiate(shard, on: nodes, from: disk)
    }
    if primary(of: shard) == nil { members[first]?.startElection(isDryRun: false) }
  }

  func start(_ node: Int) throws(EngineError) {
    let member = try ReplicaMember(node, of: self)
    (members[node], shardOfNode[node]) = (member, member.configuration.shard)
    member.start()
  }

  func stop(_ node: Int) { members.removeValue(forKey: node)?.stop() }

  func bootstrap() throws(EngineError) {
    for (_, member) in members.sorted(by: { $0.key < $1.key }) {
      // A damaged member has not started.
      for node in member.configuration.members where shardOfNode[node] == nil {
        shardOfNode[node] = member.configuration.shard
      }
    }
    // The first heartbeats bring all members to the same term and configuration.
    cluster.wait(atMost: 2 * Ticks.millisecond) { false }
    for shard in shards where primary(of: shard) == nil {
      let candidates = members(of: shard).filter(\.isElectable)
      candidates.max { $0.store.last < $1.store.last }?.startElection(isDryRun: false)
    }
    cluster.wait(atMost: Ticks.second) {
      members.values.allSatisfy { member in
        member.primary != nil && member.store.commitPoint.term == member.term
          && (!member.isPrimary || member.tailing.count == member.others.count)
      }
    }
    // Session IDs must differ from those of earlier runs, and each run has a higher term.
    shells = try ShellHost(self, salt: UInt64(members.values.map(\.term).max() ?? 0))
  }

  /// A new node joins the replica set with the fewest members.
  func prepareToJoin(_ node: Int) throws(EngineError) {
    let shard = shards.min { nodes(of: $0).count < nodes(of: $1).count } ?? 0
    let primary = try reconfigurablePrimary(of: shard)
    // Write the file first, so that a disk error cannot leave a member without a node.
    var file = MemberFile(configuration: primary.configuration)
    if !file.configuration.members.contains(node) { file.configuration.members.append(node) }
    file.configuration.version += 1
    try cluster.nodes[node].write(file.bytes, to: MemberFile.name)
    primary.reconfigure { $0.members = file.configuration.members }
  }

  func prepareToLeave(_ node: Int) throws(EngineError) {
    let shard = shardOfNode[node] ?? 0
    var primary = try reconfigurablePrimary(of: shard)
    let voters = primary.configuration.voters.filter { $0 != node }
    guard voters.count(where: { canCommunicate(primary.id, $0) }) > voters.count / 2 else {
      throw .cluster(
        "without n\(node + 1), \(primary.configuration.name) would have no majority of running"
          + " members")
    }
    if primary.id == node {
      try primary.stepDown(["replSetStepDown": 60]) { _ in }
      cluster.wait(atMost: 11 * Ticks.second) { !primary.isSteppingDown }
      primary = try reconfigurablePrimary(of: shard)
      guard primary.id != node else {
        throw .cluster("no secondary has caught up with the primary")
      }
    }
    primary.reconfigure {
      $0.members.removeAll { $0 == node }
      $0.voters.removeAll { $0 == node }
    }
    cluster.wait(atMost: settings.electionTimeout) { primary.canReconfigure }
  }

  /// A reconfiguration on a partitioned primary would be undone by the next primary.
  private func reconfigurablePrimary(of shard: Int) throws(EngineError) -> ReplicaMember {
    func ready() -> ReplicaMember? {
      primary(of: shard).flatMap { hasMajority($0) && $0.canReconfigure ? $0 : nil }
    }
    cluster.wait(atMost: 3 * settings.electionTimeout) { ready() != nil }
    guard let primary = ready() else {
      throw .cluster(
        "\(ReplicaSetConfiguration.name(ofShard: shard)) needs a primary and a majority to change"
          + " its members", hint: "\\nodes shows the state of each node.")
    }
    return primary
  }

  // MARK: - Failures

  var epochs: [Int] {
    let files = cluster.nodes.compactMap { try? $0.read(MemberFile.name) }
    return [files.compactMap { MemberFile($0, nodeCount: cluster.nodes.count)?.term }.max() ?? 0]
  }

  var isSettled: Bool {
    shards.allSatisfy { shard in
      guard let primary = primary(of: shard), hasMajority(primary), !primary.isSteppingDown else {
        return false
      }
      return members(of: shard).filter { canCommunicate(primary.id, $0.id) }.allSatisfy {
        $0.primary == primary.id && $0.store.commitPoint == primary.store.last
      }
    }
  }

  /// A killed `mongod` loses its journal buffer. A shutdown steps down first.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    guard mode == .clean, let member = members[node] else { return }
    if member.isPrimary, !member.isSteppingDown, !member.others.isEmpty {
      try member.stepDown(["force": true, "secondaryCatchUpPeriodSecs": 15]) { _ in }
      cluster.wait(atMost: 16 * Ticks.second) { !member.isSteppingDown }
    }
    try member.store.sync()
  }

  func donors(for node: Int) -> [Int] {
    let others = members.values.filter { $0.id != node && $0.configuration.members.contains(node) }
    return others.sorted { ($1.store.last, $0.id) < ($0.store.last, $1.id) }.map(\.id)
  }

  func wipe(_ node: Int) throws(EngineError) {
    hasLostDisk = true
    try cluster.nodes[node].replaceData(with: DiskImage())
  }

  // MARK: - Clients

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    guard let shells else { throw .cluster("the cluster has not started") }
    return try DocumentConnection(client, shells)
  }

  var hasSinglePrimary: Bool { !isSharded }

  var primaryNode: Int? { primary(of: 0)?.id }

  var readRoutes: [ReadRoute] {
    cluster.present.count > shards.count ? [.leader, .replicas] : [.leader]
  }

  var defaultNode: Int { freshestMember(of: 0)?.id ?? cluster.present.first?.id ?? 0 }

  func engine(of node: Int) -> (any Engine)? { members[node]?.store.engine }
}
