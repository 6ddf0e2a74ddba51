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

  /// Runs a cluster command as a statement, so that it can be undone.
  /// - Parameter continuesStep: whether it is undone together with the last step.
  package func runClusterCommand(_ command: String, continuesStep: Bool = false) throws(EngineError)
    -> Outcome
  {
    let host = try clusterHost()
    let before = host.clusterElapsed
    let outcome = try host.runClusterCommand(command, continuesStep: continuesStep)
    if host.clusterElapsed > before {
      try shareClusterTime(of: host, after: host.clusterElapsed - before, isNewStep: !continuesStep)
    }
    return outcome
  }

  /// Runs the other clusters for as long as one has just run, and sets all to the same clock.
  func shareClusterTime(of source: EngineHost, after duration: Int, isNewStep: Bool = false)
    throws(EngineError)
  {
    let hosts = try families.indices.filter(isReplicated).map(localHost)
    let elapsed = hosts.map { $0.clusterElapsed + ($0 === source ? 0 : duration) }.max() ?? 0
    let wasDeferred = interrupt.setDeferred(true)
    defer { interrupt.setDeferred(wasDeferred) }
    for host in hosts where host.clusterElapsed < elapsed {
      let command = ClusterCommand.follow(host === source ? 0 : duration, to: elapsed)
      steps.holdLast()
      defer { steps.release() }
      _ = try host.runClusterCommand(command, continuesStep: !isNewStep || host === source)
    }
  }
}

extension EngineHost {
  fileprivate var clusterElapsed: Int { ClusterTime(engine)?.elapsed ?? 0 }

  func runClusterCommand(_ command: String, continuesStep: Bool) throws(EngineError) -> Outcome {
    let (text, hosted) = (Array("\\\(command)".utf8), try hostedSession(for: .control))
    if continuesStep { return try continueStep(with: text.span, in: hosted) }
    return try execute(text.span, in: hosted)
  }
}
