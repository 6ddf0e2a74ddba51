import EngineAPI
import EngineHost
import Simulation
import Topologies

/// Sends commands to the simulated clusters.
///
/// Invariant: all clusters share one time. A command that advances one of them advances the others
/// in the same step.
package struct ClusterControl {
  let engines: Engines

  private var steps: StepNumbers { engines.steps }

  /// The simulated time of the cluster that commands act on; nil if none is open.
  package var time: ClusterTime? {
    let hosts = engines.openHosts.filter { Topology.isReplicated($0.engine) && !$0.isBusy }
    let current = hosts.first { $0 === engines.currentHost }
    return (current ?? (hosts.count == 1 ? hosts[0] : nil)).flatMap { ClusterTime($0.engine) }
  }

  /// The cluster that commands act on: the current family's, or else the only one that exists.
  package func host() throws(EngineError) -> EngineHost {
    guard !engines.families.isEmpty else { throw .noCluster("FAMILY") }
    let current = engines.current.familyIndex
    try engines.openSavedCluster(current)
    if engines.isReplicated(current) { return try engines.host(current) }
    for index in engines.families.indices { try engines.openSavedCluster(index) }
    let replicated = engines.families.indices.filter(engines.isReplicated)
    guard replicated.count == 1 else {
      try engines.servers.expectLocalEngine(current, for: "a simulated cluster")
      throw .noCluster(engines.families[current].name)
    }
    return try engines.host(replicated[0])
  }

  /// Runs a cluster command as a statement, so that it can be undone.
  /// - Parameter continuesStep: whether it is undone together with the last step.
  package func run(
    _ command: ClusterCommand, continuesStep: Bool = false, in chosen: EngineHost? = nil
  ) throws(EngineError) -> Outcome {
    let host = if let chosen { chosen } else { try self.host() }
    let before = ClusterTime(host.engine)?.advanced ?? 0
    // A `\settle` that fails has moved time too.
    let result = Result { () throws(EngineError) in
      try host.runClusterCommand(command, continuesStep: continuesStep)
    }
    let duration = (ClusterTime(host.engine)?.advanced ?? 0) - before
    guard duration > 0 else { return try result.get() }
    // The other clusters run for the same time, in the same step.
    let wasDeferred = engines.budget.interrupt.setDeferred(true)
    defer { engines.budget.interrupt.setDeferred(wasDeferred) }
    let time = min(duration, ClusterCommand.advanceMax)
    var following = ClusterCommand.run(time)
    if case .run(_, _, let isPreview, let holdsClocks) = command {
      following = .run(time, isPreview: isPreview, holdsClocks: holdsClocks)
    }
    for other in try hosts() where other !== host {
      if steps.name(of: steps.last) == nil {
        steps.rename(steps.last, to: "\\" + command.words.joined(separator: " "))
      }
      steps.holdLast()
      defer { steps.release() }
      _ = try other.runClusterCommand(following, continuesStep: continuesStep)
    }
    try alignClocks()
    return try result.get()
  }

  /// Sets the clocks of a cluster that started later to those of the others.
  func alignClocks() throws(EngineError) {
    let hosts = try hosts()
    let elapsed = hosts.map(\.clusterElapsed).max() ?? 0
    for host in hosts where host.clusterElapsed < elapsed {
      _ = try host.runClusterCommand(.setClocks(ahead: elapsed), continuesStep: true)
    }
  }

  func hosts() throws(EngineError) -> [EngineHost] {
    try engines.families.indices.filter(engines.isReplicated).map(engines.localHost)
  }
}

extension EngineHost {
  fileprivate var clusterElapsed: Int { ClusterTime(engine)?.elapsed ?? 0 }

  func runClusterCommand(_ command: ClusterCommand, continuesStep: Bool) throws(EngineError)
    -> Outcome
  {
    let hosted = try hostedSession(for: .control)
    if continuesStep { return try continueStep(with: .request(command), in: hosted) }
    return try execute(.request(command), in: hosted)
  }
}
