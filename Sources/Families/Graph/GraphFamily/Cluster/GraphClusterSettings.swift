import EngineAPI
import Simulation
import Topologies

/// The settings of `\topology cypher cluster`, with Neo4j's default timeouts.
struct GraphClusterSettings {
  /// `db.transaction.bookmark_ready_timeout`
  static let bookmarkTimeout = 30 * Ticks.second
  private static let nodeCountMax = 9

  /// The nodes after the primaries are the secondaries. Nodes that join later are primaries.
  let primaryCount: Int
  let secondaryCount: Int
  /// The start of `dbms.cluster.raft.leader_failure_detection_window`, which is 20s-23s.
  let failureDetection: Tick
  /// `db.cluster.catchup.pull_interval`
  let pullInterval: Tick

  init(_ settings: ClusterSettings) throws(EngineError) {
    if let mode = settings.mode, mode != .majority {
      throw .cluster(
        "cypher cluster has no mode '\(mode.rawValue)': Neo4j always commits on a majority",
        hint: "secondaries=N adds servers that replicate asynchronously.")
    }
    let nodes = try settings.number("nodes", in: 1...Self.nodeCountMax)
    let primaries = try settings.number("primaries", in: 1...Self.nodeCountMax)
    let secondaries = try settings.number("secondaries", in: 0...Self.nodeCountMax - 1)
    let primaryCount = primaries ?? nodes.map { $0 - (secondaries ?? 0) } ?? 3
    let secondaryCount = secondaries ?? nodes.map { $0 - primaryCount } ?? 0
    let total = primaryCount + secondaryCount
    guard primaryCount > 0, secondaryCount >= 0, nodes ?? total == total else {
      throw .cluster(
        "nodes= must be the sum of primaries= and secondaries=, with one primary or more")
    }
    guard total <= Self.nodeCountMax else {
      throw .cluster("a new cluster can have at most \(Self.nodeCountMax) nodes")
    }
    (self.primaryCount, self.secondaryCount) = (primaryCount, secondaryCount)
    failureDetection =
      try settings.failoverDelay(or: "failure_detection", atLeast: 100 * Ticks.millisecond) ?? 20
      * Ticks.second
    pullInterval = try Self.duration("pull_interval", in: settings) ?? Ticks.second
  }

  private static func duration(_ name: String, in settings: ClusterSettings) throws(EngineError)
    -> Tick?
  {
    guard let duration = try settings.duration(name) else { return nil }
    guard (100 * Ticks.millisecond...60 * Ticks.second).contains(duration) else {
      throw .cluster("\(name)= takes a duration from 100ms to 60s")
    }
    return duration
  }

  var electionTimeout: ClosedRange<Tick> { failureDetection...failureDetection / 20 * 23 }
  var heartbeatInterval: Tick { min(Ticks.second, failureDetection / 4) }
  /// How long a commit waits for a majority, and the prompt for a leader. Specific to Loupe.
  var failoverTimeout: Tick { failureDetection / 2 * 5 }

  static func summary(_ primaryCount: Int, _ secondaryCount: Int) -> String {
    let primaries = counted(primaryCount, "primary", "primaries")
    return secondaryCount == 0
      ? primaries : "\(primaries), \(counted(secondaryCount, "secondary", "secondaries"))"
  }

  func isPrimary(_ node: Int) -> Bool {
    node < primaryCount || node >= primaryCount + secondaryCount
  }
}

extension ClusterSupport {
  /// Neo4j's primaries and secondaries.
  static var neo4j: ClusterSupport {
    var support = ClusterSupport(
      port: 7687,
      nodeCount: { (words) throws(EngineError) in
        let settings = try GraphClusterSettings(words)
        return settings.primaryCount + settings.secondaryCount
      }, makeModel: { (cluster) throws(EngineError) in try GraphCluster(cluster) })
    support.settings = ["primaries=3", "secondaries=1", "failure_detection=1s", "pull_interval=5s"]
    support.nodeFiles = .nodeLog("raft")
    return support
  }
}
