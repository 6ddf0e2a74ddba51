import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var search: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(search:))
    support.settingNames = ["shards", "replicas"]
    return support
  }
}

extension ShakeProfile {
  fileprivate init(search settings: ClusterSettings) throws(EngineError) {
    let nodeCount = try settings.nodeCount()
    let shardCount = try settings.number("shards", in: 1...16) ?? 2
    let replicaCount =
      try settings.number("replicas", in: 0...nodeCount - 1) ?? min(1, nodeCount - 1)
    self.init(
      summary: "\(counted(nodeCount, "node")), \(counted(shardCount, "shard")), "
        + counted(replicaCount, "replica"),
      failoverTime: (try settings.failoverDelay() ?? SearchNode.faultTimeout) + 5 * Ticks.second)
    let counts = #"{"number_of_shards": \#(shardCount), "number_of_replicas": \#(replicaCount)}"#
    adapt = { workload in
      workload.schema[0].replace(" {", with: #" {"settings": \#(counts), "#, maxReplacements: 1)
      workload.editWrites { $0 = $0.map { $0.replacing(" {", with: "?timeout=10s {") } }
    }
    staleReason = "a node that has been cut off from the cluster still reads its own shard copies"
    isReadableOnEveryNode = true
  }
}
