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

  package func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode != .power { try members[node].sync() }
    if mode == .clean { gossip.announceShutdown(of: node) }
  }

  /// The node keeps its tokens, and serves them without data until a repair.
  package func wipe(_ node: Int) throws(EngineError) {
    try cluster.nodes[node].renewWriterID { () throws(EngineError) in
      do throws(DiskError) { try members[node].disk.restore(DiskImage()) } catch {
        throw .device(error)
      }
    }
  }
}
