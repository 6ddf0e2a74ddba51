import EngineAPI
import Simulation

/// Partitions a family's rows over several engines by a shard key.
///
///     statement ─► router ─┬─ has the key ──► the shard that owns it
///                          └─ has no key ───► all shards ─► merged result
///
/// A transaction that spans shards uses two-phase commit over a simulated network
/// (``CommitNode``).
///
/// Invariants:
/// 1. A row is stored only on the shard that the map assigns to its key.
/// 2. All files are on the environment's disk, with one name prefix per shard. That disk is what
///    survives a crash of the whole cluster.
/// 3. A prepared transaction keeps its locks until it learns the outcome.
package final class ShardedCluster: ClusterModel, CommandHandling, EngineHosting, FaultHandling,
  StateSaving
{
  /// The client timeout, in simulated time.
  static let clientTimeout = 5 * Ticks.second
  package static let shardSlotCount = 16

  package unowned let cluster: Cluster
  let network: ClusterNetwork
  let family: Family
  let replication: ReplicationSupport
  let topology: Topology
  let environment: Environment
  let commitNodes: ProtocolGroup<CommitNode>
  /// The coordinator's reply for the latest transaction.
  var decision: CommandResult?
  package private(set) var shards: [Shard] = []
  package var map: ShardMap
  package var load = ShardLoad()
  let router: any ShardRouter
  /// The router, if its transactions span shards.
  let transactional: (any TransactionalRouter)?
  var clients: [String: ShardClient] = [:]
  /// The number of cross-shard transactions so far, and records of the most recent ones.
  var transactionCount = 0
  var commits: [CommitRecord] = []
  /// The committed transactions that the file `cluster` lists.
  var savedCommits: [Int] = []
  /// The disk error that kept a shard from committing its part of the current transaction.
  var commitFailure: EngineError?
  /// The shard that receives rows, while a split or merge changes the shards' files.
  var movingTo: Int?
  /// A pending crash, injected during two-phase commit.
  var trap: CommitTrap?
  var split: ShardSplit?
  /// The statements that have started and are not waiting on a shard.
  var executingCount = 0
  var isExecuting: Bool { executingCount > 0 }
  /// The clients whose waits have ended and whose statements have yet to continue, oldest first.
  var unblocked: [ShardClient] = []
  /// The requests of a load that arrived while the router was running another statement.
  var arrivals: [() -> Void] = []
  /// The outcomes of a load's latest transaction, and of those that a shard has yet to apply.
  var directOutcomes: [Int: CommitNode.Outcome] = [:]
  /// Finished splits and merges, oldest first.
  var pastSplits: [ShardSplit] = []
  /// The number of faults, writes and splits so far.
  package var changes: Int {
    get { cluster.changes }
    set { cluster.changes = newValue }
  }
  private var statementCount: UInt64 = 0

  init(_ cluster: Cluster, _ support: ShardingSupport) {
    (self.cluster, family, topology) = (cluster, cluster.family, cluster.topology)
    (environment, network, replication) = (cluster.environment, cluster.network, family.replication)
    map = topology.sharding.map(shardCount: topology.nodeCount, for: support)
    router = support.makeRouter(topology.sharding.columns)
    transactional = router as? any TransactionalRouter
    commitNodes = ProtocolGroup(on: network) { CommitNode(shard: $0) }
    commitNodes.didStep = { [unowned self] node, replies in
      for reply in replies where reply.request == transactionCount { decision = reply.result }
      if engine(of: node) != nil { applyOutcomes(of: node) }
    }
    cluster.slowLinksForSchedules()
    (cluster.pacing, cluster.hasNodePorts) = (.stepwise, false)
  }

  package func open() throws(EngineError) {
    if let salvage = environment.disk.salvage,
      (try? environment.disk.bytes(of: Self.fileName)) == nil,
      try !cluster.storedNodes().isEmpty
    {
      try mergeStoredShards(salvage)
    } else if var kept = try loadState() {
      if kept.committed == nil, let transactional { try migrate(&kept, with: transactional) }
      (map, network.elapsed) = (kept.map, kept.elapsed)
      try addShards(kept.serving)
      try recover(kept)
    } else {
      try distribute()
    }
    try saveState()
  }

  /// Copies the standalone database to every shard, which then keeps only its own rows.
  private func distribute() throws(EngineError) {
    var spread = DiskImage()
    do throws(DiskError) {
      let image = try environment.disk.image()
      for (name, content) in image.files {
        for shard in 0..<topology.nodeCount {
          spread.files[Shard.prefix(of: shard) + name] = content
        }
      }
      try environment.disk.restore(spread)
    } catch { throw .device(error) }
    try addShards(Array(0..<topology.nodeCount))
    for node in serving { try openEngine(of: node) }
    try router.prepare(self)
    for node in serving { try router.removeForeignRows(at: node, of: self) }
    for node in serving { try flush(node) }
    // Otherwise a crash would bring back the rows that belong to other shards.
    for node in cluster.nodes { try node.sync() }
  }

  /// Starts the shards' nodes, but not yet their engines.
  func addShards(_ numbers: [Int]) throws(EngineError) {
    for number in shards.count...(numbers.max() ?? 0) {
      shards.append(Shard(on: try cluster.addNode(prefix: Shard.prefix(of: number)).disk, .removed))
      guard numbers.contains(number) else { continue }
      cluster.nodes[number].disk.isSalvageable = false
      if cluster.damage[number] == nil { try cluster.start(number) }
      shards[number].status = .serving
    }
  }

  /// Allocates a slot for a new shard in the staging state.
  func addShard() throws(EngineError) -> Int {
    let number = shards.firstIndex { $0.status == .removed } ?? shards.count
    guard number < Self.shardSlotCount else {
      throw .cluster("a cluster can have at most \(Self.shardSlotCount) shards")
    }
    if number < shards.count { try cluster.apply(.start(number)) } else { try addShards([number]) }
    shards[number] = Shard(on: cluster.nodes[number].disk, .staging)
    return number
  }

  /// Removes a shard that owns no rows. Its node keeps running to report transaction outcomes.
  func removeShard(_ number: Int) {
    for session in (shards[number].running?.sessions ?? [:]).sorted(by: { $0.key < $1.key }) {
      session.value.close()
    }
    _ = transactional?.didStop(number, ReplicationErrors.lostWait())
    (shards[number].running, shards[number].status) = (nil, .removed)
    // Any leftover files are overwritten by the next shard in this slot.
    do throws(DiskError) { try shards[number].folder.restore(DiskImage()) } catch {}
  }

  // MARK: - Shards

  /// The shards that own data, including those whose nodes are down.
  package var serving: [Int] { shards.indices.filter { shards[$0].status == .serving } }

  /// The router is on the clients' side of a partition.
  var routerPosition: ClientPosition { ClientPosition(in: cluster) }

  /// The first running shard, which handles statements that need no sharded rows.
  package func homeShard() throws(EngineError) -> Int {
    func isUp(_ node: Int) -> Bool { shards[node].running != nil && cluster.isRunning(node) }
    let home =
      serving.first { isUp($0) && routerPosition.reaches($0) } ?? serving.first(where: isUp)
    guard let home else { throw ReplicationErrors.down(0) }
    return home
  }

  package func running(at node: Int) throws(EngineError) -> Shard.Running {
    if shards[node].status == .removed {
      throw .cluster("n\(node + 1) was merged into another shard")
    }
    guard let running = shards[node].running, network.state(of: node) == .running else {
      throw ReplicationErrors.down(node)
    }
    if isExecuting { try routerPosition.requireLink(to: node) }
    set(running.clock, of: node)
    return running
  }

  func set(_ clock: StatementClock, of node: Int) {
    clock.nowMilliseconds = network.milliseconds(at: node)
  }

  package func nextSeed() -> UInt64 {
    statementCount += 1
    return StableHash.hash(statementCount, seed: environment.seed)
  }

  /// Opens a shard's engine from its disk.
  func openEngine(of node: Int) throws(EngineError) {
    let clock = StatementClock(stopwatch: environment.time)
    set(clock, of: node)
    let seed =
      router.hasEqualSeeds ? environment.seed : StableHash.hash(UInt64(node), seed: nextSeed())
    let engine = try family.open(cluster.environment(clock, shards[node].disk, seed: seed))
    shards[node].running = Shard.Running(engine: engine, clock: clock)
    router.didStart(engine, at: node, of: self)
  }
}
