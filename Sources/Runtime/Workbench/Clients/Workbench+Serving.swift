import EngineAPI
import EngineHost
import Simulation
import Topologies

extension Workbench {
  package var hasForks: Bool { slots.indices.contains { slots[$0].layout.forks.count > 1 } }

  /// The cluster that a family's clients reach, and its host; nil for a single node.
  package func servedCluster(of familyIndex: Int) -> (host: EngineHost, cluster: ServedCluster)? {
    // A cluster is never a family's only fork.
    guard slots[familyIndex].layout.forks.count > 1, let host = slots[familyIndex].current else {
      if !servedClusters.isEmpty { servedClusters[familyIndex] = nil }
      return nil
    }
    if !host.isBusy { servedClusters[familyIndex] = ServedCluster(host.engine) }
    return servedClusters[familyIndex].map { (host, $0) }
  }

  /// Gives a cluster its nodes' addresses, and lets its time follow the clock or not. The command
  /// joins the last step, so the timeline does not list it and `\undo` does not stop at it.
  package func announce(
    _ addresses: [NodeAddress], timeMode: ServedCluster.TimeMode, to host: EngineHost
  )
    throws(EngineError)
  {
    guard !host.isBusy else { return }
    _ = try host.runClusterCommand(.serve(timeMode, addresses), continuesStep: true)
  }
}
