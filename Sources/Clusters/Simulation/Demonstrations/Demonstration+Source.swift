import EngineAPI

extension Demonstration {
  /// Where a demo's numbers come from.
  public enum Source: String, CaseIterable, Sendable {
    /// Nodes run a protocol and exchange messages over a simulated network.
    case simulation
    /// Statements run on the same engines as at the prompt.
    case engine
    /// An algorithm, a formula or random sampling, with no nodes or engines.
    case model

    private var title: String {
      switch self {
      case .simulation: "protocol simulation"
      case .engine: "real engine"
      case .model: "model"
      }
    }

    /// The note under a figure that names its source.
    var note: Figure {
      let meaning =
        switch self {
        case .simulation: "nodes exchange messages on a simulated network"
        case .engine: "the same Loupe engines that run at the prompt"
        case .model: "computed or sampled, without nodes or engines"
        }
      return .notes([FigureNote("", FigureText("source: \(title) (\(meaning))", .dim))])
    }
  }
}
