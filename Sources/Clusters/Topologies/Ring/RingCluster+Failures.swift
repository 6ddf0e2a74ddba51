import EngineAPI
import Simulation

extension RingCluster {
  /// Gossip matches the links, and no hints or ranges are still to be delivered.
  package var isSettled: Bool {
    let running = present.filter { isRunning($0.id) }
    return !running.isEmpty && movement?.isFinished != false
      && running.allSatisfy { member in
        let peers = cluster.reachable(from: member.id)
        return gossip.liveNodes[member.id] == NodeSet(peers)
          && peers.allSatisfy { member.hintCount(for: $0) == 0 }
      } && network.flights.allSatisfy { $0.verb.hasPrefix("GOSSIP") }
  }

  package func didApply(_ fault: Fault) {
    if fault == .heal {
      attempt(on: defaultNode) { _ throws(EngineError) in try database.synchronize(self) }
    }
  }

  /// A node that cannot sync loses all of its unsynced records, which ``stop(_:)`` counts.
  package func prepareToStop(_ node: Int, _ mode: StopMode) {
    guard mode != .power, (try? members[node].sync()) != nil else { return }
    if mode == .clean { gossip.announceShutdown(of: node) }
  }

  package func othersHaveData(of node: Int) -> Bool {
    database.tables.allSatisfy { table in
      placement.ranges(of: node, table.strategy).allSatisfy { range in
        placement.replicas(of: range.upperBound, table.strategy).contains {
          $0 != node && isRunning($0)
        }
      }
    }
  }

  /// Unlike a wiped node, this one gets its data back at once, as with Cassandra's
  /// `replace_address`.
  package func rebuild(_ node: Int) throws(EngineError) {
    let others = present.map(\.id).filter { $0 != node && cluster.damage[$0] == nil }
    guard !others.isEmpty, others.allSatisfy(isRunning) else { throw cluster.noDonor(for: node) }
    try wipe(node)
    try cluster.apply(.start(node))
    repairRanges(of: node)
    try cluster.stop(node, .clean)
  }

  /// Fails while another replica is damaged too. That one's repair then covers both.
  func repairRanges(of node: Int) {
    cluster.advance(atMost: ClusterCommand.settleLimit) { isSettled }
    for table in database.tables {
      var isDone = false
      let run = StatementRun("repair", at: node, Waiter(cluster, on: node), start: network.now)
      repair(table, run) { _ in isDone = true }
      cluster.advance(atMost: ClusterCommand.advanceMax) { isDone }
    }
  }

  /// The node keeps its tokens, and serves them without data until a repair.
  package func wipe(_ node: Int) throws(EngineError) {
    noteWipe(of: node)
    try cluster.nodes[node].renewWriterID { () throws(EngineError) in
      do throws(DiskError) { try members[node].disk.restore(DiskImage()) } catch {
        throw .device(error)
      }
    }
  }
}
