import EngineAPI
import Simulation

/// Records a schedule's run on a cluster of real engines, with times that count from its start.
final class TrialRecorder {
  private let network: ClusterNetwork
  private let engine: ClusterEngine
  private let start: Tick
  private var recording: Recording

  init(_ title: String, _ engine: ClusterEngine) {
    (self.engine, network) = (engine, engine.cluster.network)
    (start, recording) = (network.now, Recording(title))
    network.trace.clearLines()
    (network.trace.isEnabled, network.tracesMessages) = (true, true)
    observe()
  }

  /// Records the messages since the last call, and each node's state.
  func observe() {
    recording.record(network.trace.lines.map(shifted))
    network.trace.clearLines()
    let nodeCount = engine.cluster.nodes.count
    for node in 0..<nodeCount {
      let status: Recording.NodeState.Status =
        switch network.state(of: node) {
        case .stopped: .down
        case .running: .up
        case .paused: .paused
        }
      let unreachable = (0..<nodeCount).filter { network.links.isCut(from: node, to: $0) }
      recording.record(
        .init(status, unreachable: unreachable, text: engine.model.caption(of: node)), of: node,
        at: network.now - start)
    }
  }

  func finish(with operations: [Recording.Operation]) -> Recording {
    observe()
    network.trace.isEnabled = false
    recording.operations = operations
    return recording
  }

  private func shifted(_ line: Trace.Line) -> Trace.Line {
    var line = line
    line.time -= start
    switch line.kind {
    case .arrival(let from, let to, let sent):
      line.kind = .arrival(from: from, to: to, sent: sent - start)
    case .loss(let from, let to, let sent):
      line.kind = .loss(from: from, to: to, sent: sent - start)
    default: break
    }
    return line
  }
}
