import EngineAPI
import Simulation
import Topologies

/// The settings of `\topology sql cluster` and `\topology sql replicas`.
struct StreamingOptions {
  /// Patroni's default `ttl`.
  private static let defaultLeaseTime = 30 * Ticks.second

  let nodeCount: Int
  let mode: Topology.Mode
  /// How long the primary's lease lasts; nil for manual failover.
  let leaseTime: Tick?

  init(_ settings: ClusterSettings) throws(EngineError) {
    (nodeCount, mode) = (try settings.nodeCount(), settings.mode ?? .asynchronous)
    let failover = try settings.choice("failover", of: ["manual", "auto"])
    let given = try settings.failoverDelay(
      or: "ttl", atLeast: 3 * Ticks.second, atMost: ClusterCommand.advanceMax)
    let isAutomatic =
      failover.map { $0 == "auto" } ?? (settings.isReplicas || settings["failover_after"] != nil)
    guard isAutomatic || given == nil else {
      throw .cluster("ttl= and failover_after= apply only with failover=auto")
    }
    leaseTime = isAutomatic ? given ?? Self.defaultLeaseTime : nil
  }

  var summary: String { "\(mode.rawValue), \(leaseTime == nil ? "manual" : "auto") failover" }

  /// The default of `synchronous_standby_names`. It lists all nodes, so that it stays valid
  /// whichever one is the primary.
  func standbyNames(among names: [String]) -> String {
    let count =
      switch mode {
      case .asynchronous: 0
      case .semiSynchronous: min(1, names.count - 1)
      case .majority: names.count / 2
      case .synchronous: names.count - 1
      }
    return count > 0 ? "ANY \(count) (\(names.joined(separator: ", ")))" : ""
  }
}

extension ClusterSupport {
  /// PostgreSQL's streaming replication.
  static var postgres: ClusterSupport {
    var support = ClusterSupport(
      port: StreamingCluster.port,
      nodeCount: { (settings) throws(EngineError) in try StreamingOptions(settings).nodeCount },
      makeModel: { (cluster) throws(EngineError) in try StreamingCluster(cluster) })
    (support.servesReplicas, support.productName) = (true, "patroni")
    support.settings = ["failover=auto", "failover=manual", "ttl=10s"]
    support.nodeFiles = StoredFiles.replaced(#"node\.json"#).prefixed(#"data\d+-"#)
    support.sharedFiles = .replaced("lease")
    return support
  }
}
