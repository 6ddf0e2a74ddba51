import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension Console {
  /// Makes a session the current one, on every side of a comparison too.
  public func switchTo(family: Int, session: String) {
    workbench.current.switchTo(family: family, session: session)
    comparison?.switchTo(family: family, session: session)
  }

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
    if script.race != nil { return "race> " }
    if let block = script.refusedBlock { return "\(block.name) (refused)> " }
    if tools.producer != nil { return "> " }
    if let comparison { return comparison.prompt }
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

  /// Handles Ctrl-C at the prompt by canceling the current session's wait.
  public func cancelCurrentWait() {
    sittingLog.appendPlayedTime()
    if let comparison {
      guard comparison.cancelWaits() else { return }
      return sittingLog.append(
        SittingLine(.directive, Directive.cancel(session: addressedLabel).text))
    }
    guard let hostedSession = workbench.currentSessionIfOpen, hostedSession.isWaiting else {
      return
    }
    workbench.engines.cancelWait(of: hostedSession)
    logCancel(of: hostedSession)
    show(workbench.takeEvents(), beside: nil)
  }

  func logCancel(of session: HostedSession) {
    sittingLog.appendPlayedTime()
    let text = Directive.cancel(session: session.label).text
    sittingLog.append(SittingLine(.directive, text, at: workbench.clock.passedMilliseconds))
  }
}

extension Workbench {
  /// The word with which the user chose the current cluster, such as `sentinel`.
  var topologyName: String? {
    (engines.currentEngine as? ClusterEngine)?.cluster.topology.settings.first?.lowercased()
  }
}
