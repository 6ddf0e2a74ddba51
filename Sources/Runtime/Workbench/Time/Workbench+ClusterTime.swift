import EngineAPI
import EngineHost
import Topologies

extension Workbench {
  /// The simulated time of the cluster that commands act on; nil if none is open.
  package var clusterTime: ClusterTime? {
    let hosts = openHostsByFamily.filter { isReplicated($0.familyIndex) && !$0.host.isBusy }
    let current = hosts.first { $0.familyIndex == currentFamilyIndex }
    return (current ?? (hosts.count == 1 ? hosts[0] : nil)).flatMap { ClusterTime($0.host.engine) }
  }

  /// Runs a cluster command as a part of the cluster's last step, so that both are undone together.
  package func continueClusterCommand(_ command: String) throws(EngineError) -> Outcome {
    let host = try clusterHost()
    let hosted = try host.hostedSession(named: ClusterCommand.sessionName)
    return try host.continueStep(with: Array("\\\(command)".utf8).span, in: hosted)
  }
}
