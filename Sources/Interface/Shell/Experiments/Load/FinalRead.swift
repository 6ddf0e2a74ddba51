import EngineAPI
import EngineHost
import Experiments
import Simulation
import Topologies
import Workbench

/// Reads what is left of the current family's data once all faults have ended. It leaves the
/// experiment undisturbed, unless that has ended.
struct FinalRead {
  /// Where it ends the faults.
  enum Target { case copy, original }

  /// The copy replays the load's requests, which must not hold up a view of a long, running load.
  private static let runningRequestCountMax = 20_000
  private static let session = "(final read)"

  private let healed: Workbench
  private let family: Int

  init(after workbench: Workbench, on target: Target) throws(EngineError) {
    healed = target == .copy ? try workbench.copied() : workbench
    family = workbench.current.familyIndex
    try LoadExperiment(healed).stop()
    let nodes = healed.engines.nodeNames(of: family)
    let starts = nodes.compactMap { try? Fault.start(Fault.node($0, nodeCount: .max)) }
    for fault in nodes.isEmpty ? [] : [Fault.heal] + starts {
      _ = try? healed.clusters.run(.fault(fault), in: try healed.engines.host(family))
    }
    var idle = IdleWait()
    while healed.loads.isRunning, try idle.advance(healed) {}
    if !nodes.isEmpty {
      _ = try? healed.clusters.run(.settle(limit: nil), in: try healed.engines.host(family))
    }
  }

  /// A view of the current family's loads with the result of a final read, if one is possible.
  static func completing(_ view: LoadViewModel, of workbench: Workbench, on target: Target)
    -> LoadViewModel
  {
    guard view.findings != nil,
      target == .original || view.sent <= runningRequestCountMax || !workbench.loads.isRunning,
      let end = workbench.loads.time, let read = try? FinalRead(after: workbench, on: target),
      let findings = read.healed.loads.runner?.finalFindings(until: end, readers: read.readers)
    else { return view }
    var view = view
    view.complete(with: findings)
    return view
  }

  /// Each runs a statement, and returns nil if it fails. Where replicas can differ for good, there
  /// is one for each node.
  var readers: [(String) -> RecordedValue?] {
    let hasPeers = (healed.engines.currentEngine as? ClusterEngine)?.resolvesConflicts == true
    let suffixes = hasPeers ? healed.engines.nodeNames(of: family).map { "@" + $0 } : [""]
    return suffixes.map { suffix in
      { [healed, family] text in
        guard
          let session = try? healed.hostedSession(family: family, session: Self.session + suffix),
          !session.isWaiting, let result = HostedClient(session, on: healed).submit(text),
          result.failure == nil, !result.isBlocked
        else { return nil }
        return result.value
      }
    }
  }
}
