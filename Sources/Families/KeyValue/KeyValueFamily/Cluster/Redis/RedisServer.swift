import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// One `redis-server` process, from its start until its node stops.
///
///     clients ─► engine ─► propagate ─► history ─► replicas' engines
///                  ▲
///                admit ◄── Sentinel or ClusterBus sets the role
///
/// Invariants:
/// 1. A replica's data is its primary's data at the replica's offset.
/// 2. The replication ID is not stored, so a restart always causes a full resynchronization, as it
///    does in Redis 7.0 with an append-only file.
/// 3. WAIT counts only replicas that have reached the offset.
/// 4. The stored epochs never decrease.
final class RedisServer {
  /// A replica's connection, as its primary sees it.
  struct Replica {
    let node: Int
    let connection: Int
    var acknowledged: Int
    var lastHeard: Tick
    /// The primary's offset at the replica's previous heartbeat.
    var expected: Int
  }

  /// A replica's connection to its primary.
  struct Link {
    let connection: Int
    var isUp = false
    var lastHeard: Tick
    /// The offset at which the replica last reported a gap in the stream.
    var reportedGap: Int?
  }

  /// A client that waits for replicas.
  struct Wait {
    let id: Int
    let offset: Int
    let count: Int
    let done: (Result<Int, EngineError>) -> Void
  }

  let id: Int
  let node: KeyValueNode
  unowned let deployment: RedisDeployment
  var configuration: NodeConfiguration
  var history: ReplicationHistory
  /// The connected replicas, sorted by node.
  var replicas: [Replica] = []
  var link: Link?
  /// When the link to the primary went down, or nil if it has never been up.
  var linkDownSince: Tick?
  var waits: [Wait] = []
  var lastPing: Tick
  /// The number of client writes so far.
  var writeCount = 0
  var resyncCounts = (full: 0, partial: 0, refused: 0)
  /// The number of accepted or applied writes that the last full resynchronization discarded.
  var discardedWriteCount = 0
  private(set) var sentinel: Sentinel?
  private(set) var bus: ClusterBus?
  private(set) var isStopped = false
  let runID: String
  private var pauseCount = 0
  private var pausedWrites: [() -> Void] = []
  private var isRestoringSettings = true

  var cluster: Cluster { deployment.cluster }
  var network: ClusterNetwork { deployment.network }
  /// The node that this server replicates; nil for a primary.
  var primary: Int? { configuration.primary }

  init(_ id: Int, of deployment: RedisDeployment) throws(EngineError) {
    let cluster = deployment.cluster
    (self.id, self.deployment) = (id, deployment)
    configuration = try NodeConfiguration(of: cluster.nodes[id], nodeCount: cluster.nodes.count)
    node = try KeyValueNode(cluster.environment(of: id, disk: try cluster.nodes[id].dataDisk()))
    history = ReplicationHistory(id: deployment.randomID(), lineage: deployment.storedLineages[id])
    (runID, lastPing) = (deployment.randomID(), cluster.network.now)
  }

  func start() throws(EngineError) {
    node.isReplica = primary != nil
    var mode: ClusterMode?
    if deployment.options.shardCount == nil {
      sentinel = Sentinel(self)
    } else {
      let bus = ClusterBus(self)
      self.bus = bus
      mode = ClusterMode { [weak bus] in bus?.localSlot(of: $0) }
    }
    node.setDelegate(self, clusterMode: mode)
    for line in configuration.settingCommands {
      try node.run(CommandText.words(of: Array(line.utf8)))
    }
    isRestoringSettings = false
    network.every(Ticks.second, on: id) { [weak self] in self?.runReplicationCron() }
    sentinel?.start()
    bus?.start()
    connectToPrimary()
  }

  func stop() {
    isStopped = true
    node.failBlockedCommands { _ in ReplicationErrors.down(id) }
    node.setDelegate(nil, clusterMode: nil)
    (waits, pausedWrites) = ([], [])
  }

  /// Stores the configuration. A node that cannot do so crashes.
  func save() {
    guard !isStopped else { return }
    cluster.attempt(on: id) { () throws(EngineError) in
      try configuration.write(to: cluster.nodes[id])
      assert(recordStoredEpochs(), "epochs never decrease, even across a restart")
    }
  }

  func saveConfiguration() throws(EngineError) {
    guard !isRestoringSettings else { return }
    configuration.settingCommands = node.settingCommands
    try configuration.write(to: cluster.nodes[id])
    cluster.changes += 1
  }

  func seconds(_ setting: ReplicationSetting) -> Tick { node.setting(setting) * Ticks.second }

  func note(_ text: String) { network.note(text, at: id) }

  /// Sends a message to whichever server is running on the target node at delivery time. As over
  /// TCP, it arrives at most once.
  func send(_ verb: String, to target: Int, _ handle: @escaping (RedisServer) -> Void) {
    guard !isStopped else { return }
    deployment.send(verb, from: id, to: target, handle)
  }

  /// Handles the exit of another node's process, which closed its connections.
  func connectionsWereReset(by other: Int) {
    replicas.removeAll { $0.node == other }
    if primary == other { linkDidFail() }
    sentinel?.expectReply(from: other)
    bus?.expectPong(from: other)
  }

  // MARK: - Roles

  /// `REPLICAOF`: follows another server, or with nil becomes a primary.
  func replicate(_ target: Int?) {
    guard target != primary else { return }
    let wasPrimary = primary == nil
    closeLink()
    configuration.primary = target
    (node.isReplica, linkDownSince) = (target != nil, nil)
    save()
    disconnectReplicas()
    guard let target else {
      history.shift(to: deployment.randomID())
      return note("becomes a primary at offset \(history.offset)")
    }
    note("becomes a replica of n\(target + 1)")
    if wasPrimary {
      if bus == nil { node.failBlockedCommands { _ in .unblockedByDemotion } }
      let ended = waits
      waits = []
      for wait in ended { wait.done(.failure(.unblockedByDemotion)) }
    }
    connectToPrimary()
  }

  // MARK: - Pausing writes

  /// Holds clients' writes during MIGRATE or a manual failover.
  /// - Returns: a function that ends the pause. Only its first call has an effect.
  func pauseWrites() -> () -> Void {
    pauseCount += 1
    var isOver = false
    return { [weak self] in
      guard let self, !isOver else { return }
      isOver = true
      pauseCount -= 1
      while pauseCount == 0, !pausedWrites.isEmpty { pausedWrites.removeFirst()() }
    }
  }

  func whenWritable(_ work: @escaping () -> Void) {
    if pauseCount == 0 { work() } else { pausedWrites.append(work) }
  }
}
