import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// The settings of `\topology doc cluster` and `replicas`.
struct DocumentClusterSettings {
  /// The number of members in each replica set.
  let memberCount: Int
  /// The number of shards; nil for a single replica set without routers.
  let shardCount: Int?
  let electionTimeout: Tick
  private let mode: Topology.Mode

  init(_ settings: ClusterSettings) throws(EngineError) {
    memberCount = try settings.nodeCount()
    shardCount = try settings.number("shards", in: 1...8)
    electionTimeout =
      try settings.failoverDelay(or: "election_timeout", atMost: ClusterCommand.advanceMax) ?? 10
      * Ticks.second
    mode = settings.mode ?? .majority
    guard nodeCount <= Cluster.nodeCountMax else {
      throw .cluster("shards= times nodes= can be at most \(Cluster.nodeCountMax)")
    }
  }

  var nodeCount: Int { memberCount * (shardCount ?? 1) }
  var heartbeatInterval: Tick { min(2 * Ticks.second, electionTimeout / 5) }

  /// The default write concern of a replica set with `count` members.
  func defaultMembers(of count: Int) -> WriteConcern.Members {
    switch mode {
    case .asynchronous: .count(1)
    case .semiSynchronous: .count(min(2, count))
    case .majority: .majority
    case .synchronous: .count(count)
    }
  }

  /// The default write concern as text, such as `w: majority`.
  func defaultConcernText(of count: Int) -> String {
    guard case .count(let number) = defaultMembers(of: count) else { return "w: majority" }
    return "w: \(number)"
  }
}

extension ClusterSupport {
  /// A MongoDB replica set, or several as shards.
  static var mongoDB: ClusterSupport {
    var support = ClusterSupport(
      port: 27017,
      nodeCount: { (settings) throws(EngineError) in try DocumentClusterSettings(settings).nodeCount
      }, makeModel: { (cluster) throws(EngineError) in try DocumentCluster(cluster) })
    (support.servesReplicas, support.productName) = (true, "replicaset")
    support.settings = ["shards=2", "election_timeout=10s"]
    (support.nodeFiles, support.sharedFiles) = (
      .replaced("member", "rollback"), .replaced("chunks")
    )
    return support
  }
}
