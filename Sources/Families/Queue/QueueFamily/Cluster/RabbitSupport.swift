import EngineAPI
import Simulation
import Topologies

extension ClusterSupport {
  /// RabbitMQ's clustering, with classic and quorum queues.
  static var rabbitMQ: ClusterSupport {
    var support = ClusterSupport(
      port: 5672,
      nodeCount: { (settings) throws(EngineError) in
        if let mode = settings.mode {
          throw .cluster(
            "queue cluster has no setting '\(mode.rawValue)'",
            hint: "Replication depends on the queue: declare it with x-queue-type=quorum.")
        }
        _ = try RabbitCluster.pausesMinority(settings)
        _ = try settings.failoverDelay()
        return try settings.nodeCount()
      },
      makeModel: { (cluster) throws(EngineError) in try RabbitCluster(cluster) })
    support.settings = ["partition_handling=pause_minority"]
    support.nodeFiles = StoredFiles([
      .replaced("boot", "partition", "initial[0-9x]+"), .nodeLog("(?:catalog|quorum[0-9x]+)"),
    ])
    return support
  }
}
