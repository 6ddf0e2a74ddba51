import Experiments
import EngineAPI
import EngineHost
import Simulation
import Topologies

extension EngineHost {
  var loadRunner: LoadRunner? { load as? LoadRunner }
}

/// The current family's loads, which run as time passes.
extension Workbench {
  package var loadRunner: LoadRunner? {
    guard chosenServer(of: currentFamilyIndex) == nil else { return nil }
    let runner = families.isEmpty ? nil : slots[currentFamilyIndex].current?.loadRunner
    return runner?.isEmpty == false ? runner : nil
  }

  /// Whether a load has figures to show.
  package var hasLoad: Bool { loadRunner != nil || savedLoad != nil || serverLoad != nil }
  /// Whether requests are arriving or waiting.
  package var isLoadRunning: Bool { loadRunner?.isRunning == true }
  /// How long loads have run.
  package var loadTime: Tick? { loadRunner?.now }
  /// Whether a load runs on a single node, where it follows the workbench's clock.
  package var hasStandaloneLoad: Bool { isLoadRunning && !isReplicated(currentFamilyIndex) }

  package func loadView() -> LoadViewModel? {
    serverLoad?.viewModel
      ?? loadRunner?.viewModel(audits: slots[currentFamilyIndex].current?.isBusy == false)
      ?? savedLoad
  }

  private var savedLoad: LoadViewModel? {
    guard !families.isEmpty, chosenServer(of: currentFamilyIndex) == nil,
      let host = slots[currentFamilyIndex].current
    else { return nil }
    return slots[currentFamilyIndex].savedLoads[host.lineage]
  }

  /// Moves the clock, and sends the requests of every load on a single node, as one step.
  /// - Parameter continuesStep: whether it is undone together with the last step.
  package func advanceClock(byMilliseconds duration: Int64, continuesStep: Bool = false)
    throws(EngineError)
  {
    let hosts = openHosts.filter {
      $0.loadRunner?.isRunning == true && !Topology.isReplicated($0.engine)
    }
    guard !hosts.isEmpty else { return try moveClock(byMilliseconds: duration) }
    guard duration <= ClusterCommand.advanceMax / Ticks.millisecond else { throw .advanceUnderLoad }
    try expectLocalEngine(currentFamilyIndex)
    try waitForStatements()
    if !continuesStep { _ = steps.next() }
    steps.holdLast()
    defer { steps.release() }
    // Images are taken between the slices, so that an undo replays a bounded number of requests.
    for start in stride(from: 0, to: duration, by: 1000) {
      let slice = min(1000, duration - start)
      for host in hosts {
        try host.requireRoomForLoad()
        try host.perform(
          loadCommand: LoadCommand.run(milliseconds: slice),
          continuesStep: continuesStep || start > 0)
      }
      try moveClock(byMilliseconds: slice)
      for host in hosts { host.finishLoadCommand() }
    }
  }
}
