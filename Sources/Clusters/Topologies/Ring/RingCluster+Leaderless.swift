import EngineAPI
import Simulation

extension RingCluster: Leaderless {
  package var failureDetector: Gossiper { gossip }
  package var lastActivity: Activity? { lastRun?.activity }

  package var usualReplicationFactor: Int {
    max(1, min(3, memberNodes.count / cluster.topology.ring.dataCenterCount))
  }

  package var runsCommandsOnNodes: Bool {
    cluster.family.support(RingSupport.self)?.isNative == true
  }
}
