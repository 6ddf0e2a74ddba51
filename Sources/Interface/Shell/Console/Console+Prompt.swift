import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension Console {
  /// Makes a session the current one, on every side of a comparison too.
  public func switchTo(family: Int, session: String) {
    workbench.current.switchTo(family: family, session: session)
    modes.runner?.select((family, session))
  }

  /// The session that a line without a prefix goes to.
  var addressedLabel: String {
    modes.runner.map { workbench.label(of: $0.address) } ?? workbench.current.label
  }

  /// The session that a statement is for, if its line has named one with a prefix.
  func label(of session: HostedSession) -> String? {
    if let runner = modes.runner { return runner.route.map(workbench.label(of:)) }
    return session.label == workbench.current.label ? nil : session.label
  }

  /// The workbench on which statements run.
  var shownWorkbench: Workbench { modes.runner?.shownWorkbench ?? workbench }

  /// Whether this is the console of the user's own prompt, and not of a lesson or a script.
  var isOwnPrompt: Bool { hooks.edit != nil }

  /// Whether typed statements can start tools.
  var runsTools: Bool { isOwnPrompt && modes.router == nil }

  /// The prompt text, such as `kv> ` or `kv~try/B[3]*12…> `.
  ///
  ///     kv      the family            [3]  the session's state
  ///     ~try    the current fork      *12  acknowledged records that a power failure would lose
  ///     @raft   or the cluster
  ///     =db:80  or the server
  ///     /B      the session           …    its last statement is blocked
  ///
  /// An unused family has no markers, and is opened only if it has a saved cluster.
  public var prompt: String {
    for mode in modes.all { if let prompt = mode.prompt(at: self) { return prompt } }
    guard let family = workbench.current.family else { return "> " }
    var text = family.name
    // Ignore an error here: the first statement will report it.
    try? workbench.engines.openSavedCluster(workbench.current.familyIndex)
    let fork = workbench.engines.forks(of: workbench.current.familyIndex).current
    if let server = workbench.servers.chosen(of: workbench.current.familyIndex) {
      text += "=\(server.engine.connection.endpoint)"
    } else if fork != Workbench.mainFork {
      text +=
        fork.hasPrefix("@")
        ? "@" + (workbench.topologyName ?? String(fork.dropFirst())) : "~\(fork)"
    }
    text += HostedSession.suffix(of: workbench.current.sessionName)
    if let hostedSession = workbench.currentSessionIfOpen {
      text += hostedSession.session.promptSupport?.promptMark ?? ""
      let unsafeCount =
        hostedSession.host.isBusy ? 0 : hostedSession.host.engine.unsyncedWrites.recordCount
      if unsafeCount > 0 { text += "*\(unsafeCount)" }
      if hostedSession.isWaiting { text += "…" }
    }
    return TerminalText.escaped(text, keepsColors: false) + "> "
  }

  /// The continuation prompt. It is as wide as `prompt`, so that a statement's lines align.
  public var continuationPrompt: String {
    String(repeating: ".", count: max(1, prompt.count - 2)) + "> "
  }
}

extension Workbench {
  /// The word with which the user chose the current cluster, such as `sentinel`.
  var topologyName: String? {
    (engines.currentEngine as? ClusterEngine)?.cluster.topology.settings.first?.lowercased()
  }
}
