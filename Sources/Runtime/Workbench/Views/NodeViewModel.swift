import EngineAPI

/// The view of one node of a cluster: the engine's own view, with the node in its title.
package struct NodeViewModel: ViewModel, CustomReflectable {
  private let base: any ViewModel
  private let node: String

  package init(_ base: any ViewModel, of node: String) { (self.base, self.node) = (base, node) }

  package var claim: Claim? { base.claim }
  package var playback: Playback? { base.playback }

  /// Reflects the base view, so that `--json` output has the same members as on a single node.
  package var customMirror: Mirror { Mirror(reflecting: base) }

  package func figure() -> Figure {
    let figure = base.figure()
    let titled = titled(figure)
    return titled == figure ? .stack([.text("@\(node)"), figure]) : titled
  }

  private func titled(_ figure: Figure) -> Figure {
    switch figure {
    case .panel(var panel):
      panel.subject += (panel.subject.isEmpty ? "@" : " @") + node
      return .panel(panel)
    case .stack(let figures): return .stack(figures.map(titled))
    default: return figure
    }
  }

  package static func == (one: Self, other: Self) -> Bool { one.figure() == other.figure() }
}
