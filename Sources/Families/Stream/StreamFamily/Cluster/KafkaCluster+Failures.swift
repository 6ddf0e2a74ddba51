import EngineAPI
import Simulation
import StreamEngine
import Topologies

extension KafkaCluster {
  var epochs: [Int] { shared?.gateway.metadata.epochs ?? [] }

  var isSettled: Bool {
    guard let controller, let (gateway, quorum) = shared, cluster.isSettled(quorum.nodes) else {
      return false
    }
    let peers = cluster.reachable(from: controller.id)
    guard gateway.metadata.liveBrokers == peers, gateway.isFullyReplicated,
      peers.allSatisfy({ nodes[$0]?.isRegistered == true }), let reports = try? reports(of: nil)
    else { return false }
    return reports.allSatisfy { report in
      let replicas = report.state.replicas.filter(peers.contains)
      return report.state.leader != nil && replicas.count >= report.minInSyncCount
        && replicas.allSatisfy {
          report.state.isr.contains($0) && report.endOffsets[$0] == report.highWatermark
        }
    }
  }

  /// A controlled shutdown moves the broker's leaderships before it stops.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode == .power, let count = try nodes[node]?.broker.losePageCache(), count > 0 {
      network.note("loses \(counted(count, "record")) from its page cache", at: node, isLoss: true)
    }
    guard mode != .power, let quorum = shared?.quorum else { return }
    if mode == .clean {
      cluster.handOver(quorum, from: node)
      leavingNode = node
      var isDone = false
      commit(.fence(node), via: node, deadline: network.now + Ticks.second) { _ in isDone = true }
      cluster.wait(atMost: sessionTimeout) { isDone }
      // A heartbeat that is still in flight would register the broker again.
      cluster.wait(atMost: 5 * Ticks.millisecond + cluster.regionAllowance) { false }
      leavingNode = nil
    }
    try writeBack(node)
  }

  func didSkip(_ duration: Tick) {
    shared?.gateway.age(departedClients, byMilliseconds: Int64(duration / Ticks.millisecond))
  }
}
