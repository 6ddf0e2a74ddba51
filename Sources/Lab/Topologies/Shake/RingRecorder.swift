import ConsistencyCheckers
import EngineAPI
import Simulation

/// Records a schedule's run on a ring of real engines, with times that count from its start.
final class RingRecorder {
  private let cluster: RingCluster
  private let start: Tick
  private var recording: Recording

  init(_ title: String, _ cluster: RingCluster) {
    (self.cluster, start, recording) = (cluster, cluster.network.now, Recording(title))
    cluster.network.trace.forgetLines()
    (cluster.network.trace.isTold, cluster.network.tracesMessages) = (true, true)
    observe()
  }

  /// Records the messages since the last call, and each node's state.
  func observe() {
    let (network, members) = (cluster.network, cluster.members)
    recording.record(network.trace.lines.map(shifted))
    network.trace.forgetLines()
    for member in members {
      let status: Recording.NodeState.Status =
        network.state(of: member.id) == .stopped
        ? .down : cluster.isRunning(member.id) ? .up : .paused
      let unreachable = members.indices.filter { network.links.isCut(from: member.id, to: $0) }
      let hintCount = members.reduce(0) { $0 + member.hintCount(for: $1.id) }
      var text: FigureText =
        "sees \(cluster.gossip.liveNodes[member.id].count) of \(members.count) up"
      if hintCount > 0 { text.append(", " + counted(hintCount, "hint"), .warning) }
      recording.record(
        .init(status, unreachable: unreachable, text: text), of: member.id, at: network.now - start)
    }
  }

  /// The recording, with one lane of requests for each coordinator.
  func finish(with history: RingHistory) -> Recording {
    observe()
    cluster.network.trace.isTold = false
    recording.operations = history.entries.map { entry in
      let (request, response): (String, String) =
        switch entry.action {
        case .write(let value): ("write k\(entry.key)=\(value)", "ok")
        case .read(let found): ("read k\(entry.key)", found.map { "\($0)" } ?? "no value")
        case .compareAndSet(let from, let to, let hasSwapped):
          ("CAS k\(entry.key) \(from)→\(to)", hasSwapped == true ? "applied" : "not applied")
        case nil: ("request for k\(entry.key)", "failed")
        }
      let hasSucceeded = entry.action != nil && entry.end != nil
      return Recording.Operation(
        client: "via n\(entry.coordinator + 1)", request: request, start: entry.call.time,
        end: entry.end?.time ?? entry.call.time,
        response: hasSucceeded || entry.end != nil ? response : "will fail or time out",
        hasSucceeded: hasSucceeded)
    }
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
