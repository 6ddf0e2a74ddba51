import EngineAPI

/// A node's `\why` without its conclusion about a power failure. A cluster recovers from the
/// replicated log, so the state of one engine's own log does not decide what is lost. Without a
/// quorum, a conclusion about later statements is omitted too, because they would fail.
struct ReplicatedExplanation: ViewModel, CustomReflectable {
  private let original: any ViewModel
  private let tree: FigureTree

  /// Nil if the explanation needs no change.
  init?(_ original: any ViewModel, hasQuorum: Bool) {
    guard case .experiment(let experiment)? = original.claim?.basis,
      experiment.start == .powerCut || !hasQuorum,
      case .tree(var tree) = original.figure()
    else { return nil }
    let conclusion = FigureTree("so: \(original.claim?.words ?? "")")
    tree.children.removeAll { $0 == conclusion }
    (self.original, self.tree) = (original, tree)
  }

  /// JSON output shows the node's values.
  var customMirror: Mirror { Mirror(reflecting: original) }

  func figure() -> Figure { .tree(tree) }

  static func == (a: Self, b: Self) -> Bool { a.tree == b.tree }
}
