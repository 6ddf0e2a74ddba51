import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension Workbench {
  /// `\why`, which is also a view that `\prove` can test.
  func explainLastStatement() throws(EngineError) -> Outcome {
    if let server = servers.chosen(of: current.familyIndex), let topic = server.engine.planTopic {
      let session = try currentSession().name
      return .view(name: "why", try server.engine.viewModel(of: topic, arguments: [session]))
    }
    try servers.expectLocalEngine(current.familyIndex)
    guard let why = current.why().map({ current.advising($0, at: steps.last) }) else {
      return .message("there is no statement to explain; run one, and then \\why")
    }
    guard !passwords.isIn(why) else { return .hiddenExplanation }
    current.lastView = .why
    return .view(name: "why", why)
  }

  /// Tests the claim of the last view or `\why`. The view is taken again, so the claim describes
  /// the current state.
  func prove() throws(EngineError) -> Outcome {
    if let outcome = try current.proveAdvice(at: steps.last) { return outcome }
    guard let (viewModel, host) = try pollPending() else {
      throw .usage(
        "there is no conclusion to test yet", hint: "Run \\view or \\why first.")
    }
    guard let claim = viewModel.claim else { return .message("this view makes no claim to test") }
    switch claim.basis {
    case .experiment(let experiment):
      if case .topic(let name, let arguments, let familyIndex)? = current.lastView,
        views.isNodeView(name, of: familyIndex)
      {
        return try prove(claim, by: experiment, at: host, families[familyIndex], arguments)
      }
      return .view(
        name: "proof", try host.run(experiment, for: claim.words, brief: Renderer.brief))
    case .rule(let source):
      return .message(
        "\(claim.words)\nThis is a general rule and does not depend on the current "
          + "state: \(source)."
      )
    case .observation:
      return .message("\(claim.words)\nThis describes a past event, which cannot be reproduced.")
    }
  }

  /// Tests a claim about one node on a copy of that node alone. Through the cluster, the
  /// experiment's statements would reach other nodes.
  private func prove(
    _ claim: Claim, by experiment: Experiment, at host: EngineHost, _ family: Family,
    _ arguments: [String]
  ) throws(EngineError) -> Outcome {
    if let obstacle = NodeViews.unsupportedReason(to: experiment, in: host.engine) {
      return .message("\(claim.words)\nThis cannot be tested on a node of a cluster: \(obstacle).")
    }
    let proof = try host.run(
      experiment, for: claim.words,
      isolating: { (cluster, environment) throws(EngineError) in
        try NodeViews.isolate(
          from: cluster, arguments: arguments, as: family, isCrashed: experiment.start == .powerCut,
          in: environment)
      }, brief: Renderer.brief)
    guard let node = NodeViews.nodeName(in: arguments) else { return .view(name: "proof", proof) }
    return .view(name: "proof", NodeViewModel(proof, of: node))
  }

  private func pollPending() throws(EngineError) -> (any ViewModel, EngineHost)? {
    switch current.lastView {
    case nil: return nil
    case .why?:
      guard let host = current.lastHost else { return nil }
      try host.advance()
      return current.why().map { ($0, host) }
    case .topic(let name, let arguments, let familyIndex)?:
      return (
        try views.viewModel(of: name, arguments: arguments, family: familyIndex),
        try engines.host(familyIndex)
      )
    }
  }
}
