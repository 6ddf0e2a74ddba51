import EngineAPI
import Simulation

/// `\view cluster`: the nodes, links, logs, timers, messages and waiting clients of any topology.
package struct ClusterViewModel: ViewModel {
  package let time: Tick
  package var picture: FigureCluster
  private let family: String
  private let configuration: String
  private let conclusion: String?

  package init(_ engine: ClusterEngine) {
    let drawn = ClusterPicture(engine.model)
    time = engine.cluster.network.now - engine.cluster.network.history.origin
    (picture, family) = (drawn.figure, engine.cluster.family.name)
    (configuration, conclusion) = (drawn.sketch.configuration, drawn.sketch.conclusion)
  }

  package var claim: Claim? { conclusion.map { Claim($0, .observation) } }

  package func figure() -> Figure {
    var panel = panel
    panel.consequence = conclusion ?? ""
    panel.keys = NodesViewModel.keys + [.init("r", "replay step", "\\play last")]
    return .panel(panel)
  }

  /// The picture without the keys and the conclusion, which refer to a cluster at the prompt.
  package var panel: Figure.Panel {
    Figure.Panel(
      title: "cluster", subject: family, facts: [configuration, "t=\(Ticks.clockText(time))"],
      body: .cluster(picture), claim: nil, participants: picture.nodes.map(\.name))
  }
}

extension ClusterViewModel: CustomReflectable {
  /// The members of its JSON form, with names instead of indexes and plain text instead of colors.
  package var customMirror: Mirror {
    let names = picture.nodes.map(\.name)
    let nodes = picture.nodes.map { node in
      var logs: [(name: String, entries: [String], end: String)] = []
      for case .log(let label, let entries, let end) in node.rows {
        logs.append((label.plain.trimmed, entries.map(\.rawValue), end))
      }
      return (
        name: node.name, state: node.state.rawValue, role: node.role, isLeader: node.isLeader,
        logs: logs
      )
    }
    let messages = picture.messages.map {
      (
        from: names[$0.link.from], to: names[$0.link.to], name: $0.name, progress: $0.progress,
        isLost: $0.isLost
      )
    }
    let members: KeyValuePairs<String, Any> = [
      "family": family, "timeNanoseconds": time, "nodes": nodes, "messages": messages,
      "cuts": picture.cuts.map { (from: names[$0.from], to: names[$0.to]) },
      "waitingClients": picture.clients.map(\.name),
      "events": picture.events.map { (time: $0.label, text: $0.text.plain) },
      "notes": picture.notes.map { (label: $0.label, text: $0.text.plain) },
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}
