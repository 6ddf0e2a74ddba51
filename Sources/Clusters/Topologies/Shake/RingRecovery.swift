import EngineAPI
import Experiments
import Simulation

/// Brings the replicas of a healed ring together, with hints and then with repair.
struct RingRecovery {
  private unowned let trial: Trial
  let cluster: RingCluster

  init(_ trial: Trial) throws(EngineError) {
    guard let ring = trial.engine.model as? RingCluster else { throw .cluster("this needs a ring") }
    (self.trial, cluster) = (trial, ring)
  }

  /// Waits for requests to time out, and for gossip, hints and streaming.
  func awaitHints() {
    trial.run(for: RingCluster.readTimeout + RingCluster.writeTimeout)
    trial.run(for: 120 * Ticks.second) {
      let members = cluster.present
      return cluster.movement?.isFinished != false
        && members.allSatisfy { member in
          cluster.gossip.liveNodes[member.id].count == members.count
            && members.allSatisfy { member.hintCount(for: $0.id) == 0 }
        }
    }
  }

  /// Repairs every node, and judges whether the replicas have converged.
  func repair(_ result: inout TrialResult) throws(EngineError) {
    result.totals.divergentCount = try partitionCounts().divergent
    // The nodes' primary ranges together cover the ring.
    for table in cluster.database.tables {
      for member in cluster.present {
        let run = try cluster.begin("repair", at: member.id)
        var report: Result<RepairReport, EngineError>?
        cluster.repair(table, isPrimaryOnly: true, run) { report = $0 }
        cluster.cluster.wait(atMost: 3600 * Ticks.second) { report != nil }
        guard try report?.get() != nil else { throw .cluster("the repair did not finish") }
      }
    }
    let (all, divergent) = try partitionCounts()
    let witness: Witness =
      "replicas still differed in \(counted(divergent, "partition")) after repair"
    result.judge(.convergence, examined: all, divergent > 0 ? witness : nil)
  }

  /// A partition is divergent if its replicas do not all store the same cells.
  private func partitionCounts() throws(EngineError) -> (all: Int, divergent: Int) {
    var (all, divergent) = (0, 0)
    for table in cluster.database.tables {
      var copies: [[UInt8]: [Int: PartitionData]] = [:]
      for member in cluster.members {
        try member.replica?.forEachPartition(of: table.id) {
          copies[$0.key, default: [:]][member.id] = $0
        }
      }
      all += copies.count
      divergent += copies.values.count { byNode in
        guard let token = byNode.values.first?.token else { return false }
        return Set(cluster.placement.replicas(of: token, table.strategy).map { byNode[$0]?.cells })
          .count > 1
      }
    }
    return (all, divergent)
  }
}
