import EngineAPI

/// A view of an engine's own log on a node whose writes are recovered from a replicated log. The
/// engine's prediction of what a power failure would lose does not hold there.
struct EngineLogViewModel: ViewModel, CustomReflectable {
  private static let words: String =
    "in this topology, a node recovers from the replicated log (`\\view replication`), so the "
    + "engine's own log does not decide what a crash loses"

  private let base: any ViewModel
  let claim: Claim?

  /// Nil unless the view predicts the effect of a power failure.
  init?(_ base: any ViewModel) {
    guard let basis = base.claim?.basis, case .experiment(let experiment) = basis,
      experiment.start == .powerCut
    else { return nil }
    (self.base, claim) = (base, Claim(Self.words, basis))
  }

  var playback: Playback? { base.playback }

  /// Reflects the base view, so that `--json` output has the same members as on a single node.
  var customMirror: Mirror { Mirror(reflecting: base) }

  func figure() -> Figure {
    let figure: Figure = base.figure()
    guard case .panel(var panel) = figure else { return figure }
    panel.consequence = Self.words
    return .panel(panel)
  }

  static func == (one: Self, other: Self) -> Bool { one.figure() == other.figure() }
}
