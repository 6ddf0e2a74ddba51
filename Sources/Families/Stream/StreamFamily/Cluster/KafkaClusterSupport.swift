import EngineAPI
import Simulation
import Topologies

extension ClusterSupport {
  /// Kafka in KRaft mode, with every node as both a broker and a controller.
  static var kafka: ClusterSupport {
    var support = ClusterSupport(
      port: 9092,
      nodeCount: { (settings) throws(EngineError) in
        _ = try settings.failoverDelay()
        return try settings.nodeCount()
      },
      makeModel: { (cluster) throws(EngineError) in KafkaCluster(cluster) })
    support.servesReplicas = true
    support.nodeFiles = StoredFiles([
      .replaced(#"bootstrap\.checkpoint"#, "incarnation", "replication-offset-checkpoint"),
      .nodeLog("metadata"),
    ])
    return support
  }
}
