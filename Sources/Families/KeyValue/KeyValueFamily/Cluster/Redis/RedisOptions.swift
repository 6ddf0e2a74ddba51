import EngineAPI
import Simulation
import Topologies

/// The settings of `\topology kv replicas` and `\topology kv cluster`.
struct RedisOptions {
  private static let sentinelNames = ["down_after", "failover_timeout", "quorum"]
  private static let clusterNames = ["shards", "replicas", "node_timeout"]

  let nodeCount: Int
  /// The number of primaries of a new Redis Cluster; nil for one primary with sentinels.
  let shardCount: Int?
  let mode: Topology.Mode
  /// Sentinel's `down-after-milliseconds`.
  let downAfter: Tick
  let failoverTimeout: Tick
  /// How many sentinels must agree that the primary is down; nil for a majority.
  let quorum: Int?
  /// The initial `cluster-node-timeout`.
  let nodeTimeout: Tick

  init(_ settings: ClusterSettings) throws(EngineError) {
    let (own, other) = settings.isReplicas ? ("replicas", "cluster") : ("cluster", "replicas")
    let foreign = settings.isReplicas ? Self.clusterNames : Self.sentinelNames
    if let name = foreign.first(where: { settings[$0] != nil }) {
      throw .cluster(
        "kv \(own) has no setting '\(name)'", hint: "It belongs to `\\topology kv \(other)`.")
    }
    mode = settings.mode ?? .asynchronous
    let delay = try settings.failoverDelay(
      or: settings.isReplicas ? "down_after" : "node_timeout", atLeast: 100 * Ticks.millisecond,
      atMost: ClusterCommand.advanceMax)
    (downAfter, nodeTimeout) = (delay ?? 30 * Ticks.second, delay ?? 15 * Ticks.second)
    failoverTimeout = try settings.duration("failover_timeout") ?? 180 * Ticks.second
    guard failoverTimeout >= 100 * Ticks.millisecond else {
      throw .cluster("failover_timeout= must be at least 100ms")
    }
    guard !settings.isReplicas else {
      let count = try settings.nodeCount()
      quorum = try settings.number("quorum", in: 1...count)
      (nodeCount, shardCount) = (count, nil)
      return
    }
    let nodes = try settings.number("nodes", in: 1...18)
    let shards = try settings.number("shards", in: 1...9)
    let replicas = try settings.number("replicas", in: 0...5)
    let size = (replicas ?? nodes.map { $0 / (shards ?? $0) - 1 } ?? 1) + 1
    let count = shards ?? nodes.map { $0 / size } ?? 3
    guard count * size == nodes ?? count * size, count * size <= 18 else {
      throw .cluster(
        "a kv cluster has shards × (replicas + 1) nodes, and at most 18",
        hint: "Try `\\topology kv cluster shards=3 replicas=1`.")
    }
    (nodeCount, shardCount, quorum) = (count * size, count, nil)
  }

  /// The number of acknowledgments that a write waits for, given its primary's expected replica
  /// count.
  func awaitedCount(of replicaCount: Int) -> Int {
    switch mode {
    case .asynchronous: 0
    case .semiSynchronous: min(1, replicaCount)
    case .majority: (replicaCount + 1) / 2
    case .synchronous: replicaCount
    }
  }

  var summary: String {
    let waiting = mode == .asynchronous ? "" : " (implicit WAIT)"
    return "\(shardCount == nil ? "replicas" : "Redis Cluster"), \(mode.rawValue)\(waiting)"
  }
}

extension ClusterSupport {
  static var redis: ClusterSupport {
    var support = ClusterSupport(
      port: 6379,
      nodeCount: { (settings) throws(EngineError) in try RedisOptions(settings).nodeCount },
      makeModel: { (cluster) throws(EngineError) in try RedisDeployment(cluster) })
    (support.servesReplicas, support.productName) = (true, "sentinel")
    support.settings = [
      "shards=3", "replicas=1", "node_timeout=5s", "down_after=5s", "failover_timeout=60s",
      "quorum=2",
    ]
    support.nodeFiles = .replaced(#"redis\.conf"#, "successors")
    return support
  }
}
