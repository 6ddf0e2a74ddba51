import EngineAPI
import Simulation

/// Partitions a family's rows over several engines by a shard key.
///
///     statement ─► router ─┬─ has the key ──► the shard that owns it
///                          └─ has no key ───► all shards ─► merged result
///
/// A transaction that spans shards uses two-phase commit over a simulated network
/// (``CommitNode``). Time is frozen between statements. Faults and splits are statements too
/// (``FaultConsole``), so they can be undone.
///
/// Invariants:
/// 1. A row is stored only on the shard that the map assigns to its key.
/// 2. All files are on the environment's disk, with one name prefix per shard. That disk is what
///    survives a crash of the whole cluster.
/// 3. A prepared transaction keeps its locks until it learns the outcome.
package final class ShardedCluster: ClusterEngine {
  /// The client timeout, in simulated time.
  static let clientTimeout = 5 * Ticks.second
  package static let shardSlotCount = 16

  let family: Family
  let replication: ReplicationSupport
  let topology: Topology
  let environment: Environment
  /// The two-phase commit simulation, with a slot for every shard that may be added later.
  var world: World<CommitNode>
  package private(set) var shards: [Shard] = []
  package var map: ShardMap
  package var load = ShardLoad()
  private(set) var router: any ShardRouter
  var clients: [String: ShardClient] = [:]
  /// The number of cross-shard transactions so far, and records of the most recent ones.
  var transactionCount = 0
  var commits: [CommitRecord] = []
  /// Unapplied commits that have no ``Shard/TransactionBranch``: those in progress, or recovered
  /// from disk.
  var pendingCommits: [UnappliedCommit] = []
  /// The disk error that kept a shard from committing its part of the current transaction.
  var commitFailure: EngineError?
  /// The shard that receives rows, while a split or merge changes the shards' files.
  var movingTo: Int?
  /// A pending crash, injected during two-phase commit.
  var trap: CommitTrap?
  var split: ShardSplit?
  /// Whether a statement is executing.
  var isExecuting = false
  /// Finished splits and merges, oldest first.
  var pastSplits: [ShardSplit] = []
  /// The number of faults, writes and splits so far.
  package var changes = 0
  /// The messages of the last statement, for `\view messages`.
  var messageTrace = MessageTrace()
  var wallClock = WallClockFollower()
  var gatheredEvents = EventQueue()
  /// The wait-for graph that the shards have reported, by waiting client.
  var waits: [String: Wait] = [:]
  private var statementCount: UInt64 = 0

  /// The lock holder that a client is waiting for, and the shard of the lock.
  struct Wait {
    var holder: String
    var node: Int
  }

  init(
    _ family: Family, _ support: ShardingSupport, on topology: Topology, _ environment: Environment
  ) throws(EngineError) {
    (self.family, self.topology, self.environment) = (family, topology, environment)
    replication = family.replication
    map = topology.sharding.map(shardCount: topology.nodeCount, for: support)
    world = World(
      (0..<Self.shardSlotCount).map { CommitNode(shard: $0) },
      latency: .uniform(Ticks.millisecond, 3 * Ticks.millisecond), seed: environment.seed)
    world.trace.isEnabled = true
    router = support.makeRouter(topology.sharding.columns)
    if let kept = try loadState() {
      map = kept.map
      addShards(kept.serving)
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
    addShards(Array(0..<topology.nodeCount))
    for node in serving { try start(node) }
    try router.prepare(self)
    for node in serving { try router.removeForeignRows(at: node, of: self) }
    for node in serving { try flush(node) }
    // Otherwise a crash would bring back the rows that belong to other shards.
    do throws(DiskError) {
      for disk in shards.map(\.folder) {
        for name in try disk.names() { try disk.open(name, create: false).sync() }
        try disk.syncNames()
      }
    } catch { throw .device(error) }
  }

  private func addShards(_ numbers: [Int]) {
    for number in 0...(numbers.max() ?? 0) {
      let isThere = numbers.contains(number)
      shards.append(Shard(number, on: environment.disk, isThere ? .serving : .removed))
      if isThere { world.start(number) }
    }
  }

  /// Allocates a slot for a new shard in the staging state.
  func addShard() throws(EngineError) -> Int {
    let number = shards.firstIndex { $0.status == .removed } ?? shards.count
    guard number < Self.shardSlotCount else {
      throw .cluster("a cluster can have at most \(Self.shardSlotCount) shards")
    }
    let shard = Shard(number, on: environment.disk, .staging)
    if number < shards.count { shards[number] = shard } else { shards.append(shard) }
    world.start(number)
    return number
  }

  /// Removes a shard that owns no rows. Its node keeps running to report transaction outcomes.
  func removeShard(_ number: Int) {
    for session in (shards[number].running?.sessions ?? [:]).sorted(by: { $0.key < $1.key }) {
      session.value.close()
    }
    (shards[number].running, shards[number].status) = (nil, .removed)
    // Any leftover files are overwritten by the next shard in this slot.
    do throws(DiskError) { try shards[number].folder.restore(DiskImage()) } catch {}
  }

  // MARK: - Shards

  var nodeCount: Int { shards.count }

  /// The shards that own data, including those whose nodes are down.
  package var serving: [Int] { shards.indices.filter { shards[$0].status == .serving } }

  /// The first running shard, which handles statements that need no sharded rows.
  package func homeShard() throws(EngineError) -> Int {
    let home = serving.first {
      shards[$0].running != nil && world.members[$0].state == .running
    }
    guard let home else { throw ReplicationErrors.down(0) }
    return home
  }

  package func running(at node: Int) throws(EngineError) -> Shard.Running {
    if shards[node].status == .removed {
      throw .cluster("n\(node + 1) was merged into another shard")
    }
    guard let running = shards[node].running, world.members[node].state == .running else {
      throw ReplicationErrors.down(node)
    }
    set(running.clock, of: node)
    return running
  }

  /// How far the cluster's time is ahead of the environment's clock, due to message latency.
  var leadMilliseconds: Int64 { Int64((world.now - wallClock.followed) / Ticks.millisecond) }

  func set(_ clock: StatementClock, of node: Int) {
    let error = world.members[node].clock.error(at: world.now)
    clock.nowMilliseconds =
      environment.time.nowMilliseconds + leadMilliseconds + Int64(error / Ticks.millisecond)
  }

  package func nextSeed() -> UInt64 {
    statementCount += 1
    return StableHash.hash(statementCount, seed: environment.seed)
  }

  /// Opens a shard's engine from its disk.
  func start(_ node: Int) throws(EngineError) {
    let clock = StatementClock(stopwatch: environment.time)
    set(clock, of: node)
    let seed =
      router.hasEqualSeeds ? environment.seed : StableHash.hash(UInt64(node), seed: nextSeed())
    let engine = try family.open(
      Environment(
        time: clock, disk: shards[node].disk, budget: environment.budget, seed: seed,
        callDepthMax: environment.callDepthMax))
    shards[node].running = Shard.Running(engine: engine, clock: clock)
    router.didStart(engine, at: node, of: self)
    try recoverBranches(at: node)
  }
}
