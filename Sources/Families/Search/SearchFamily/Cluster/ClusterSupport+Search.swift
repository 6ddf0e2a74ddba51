import EngineAPI
import Simulation
import Topologies

extension ClusterSupport {
  /// `\topology search cluster` and `replicas`.
  static var search: ClusterSupport {
    var support = ClusterSupport(
      port: 9200,
      nodeCount: { (settings) throws(EngineError) in
        _ = try settings.failoverDelay()
        return try settings.nodeCount()
      },
      makeModel: { (cluster) throws(EngineError) in try SearchCluster(cluster) })
    support.servesReplicas = true
    support.nodeFiles = StoredFiles([.replaced("incarnation", "initial-state"), .nodeLog("state")])
    support.enginePrefix = #"[\w-]+\.\d+\."#
    return support
  }
}
