import EngineAPI
import EngineHost
import Rendering
import Workbench

extension Console {
  /// Makes a session the current one, on every side of a comparison too.
  public func switchTo(family: Int, session: String) {
    workbench.switchTo(family: family, session: session)
    comparison?.switchTo(family: family, session: session)
  }

  /// What stands before the cursor: `kv> `, `kv~try/B[3]*12…> `.
  ///
  ///     kv      the family            [3]  what the session says of its state
  ///     ~try    the fork, if in one   *12  acknowledged records that a power cut would lose
  ///     @raft   or the cluster
  ///     =db:80  or the server
  ///     /B      the session           …    its last statement waits
  ///
  /// A family that has not been used has no marks, and is opened only if it has a saved cluster.
  public var prompt: String {
    if let comparison { return comparison.prompt }
    guard let family = workbench.currentFamily else { return "> " }
    var text = family.name
    // The first statement reports an error.
    try? workbench.openSavedCluster(workbench.currentFamilyIndex)
    let fork = workbench.forks(of: workbench.currentFamilyIndex).current
    if let server = workbench.chosenServer(of: workbench.currentFamilyIndex) {
      text += "=\(server.engine.connection.place)"
    } else if fork != Workbench.mainFork {
      text += fork.hasPrefix("@") ? fork : "~\(fork)"
    }
    text += HostedSession.suffix(of: workbench.currentSessionName)
    if let conversation = workbench.currentSessionIfOpen {
      text += conversation.session.prompting?.promptMark ?? ""
      let unsafeCount = conversation.host.isBusy ? 0 : conversation.host.engine.exposure.recordCount
      if unsafeCount > 0 { text += "*\(unsafeCount)" }
      if conversation.isWaiting { text += "…" }
    }
    return TerminalText.escaped(text, keepsColors: false) + "> "
  }

  /// Has the width of the prompt, so that the lines of a statement are aligned.
  public var continuationPrompt: String {
    String(repeating: ".", count: max(1, prompt.count - 2)) + "> "
  }

  /// Handles Ctrl-C at the prompt by canceling the current session's wait.
  public func cancelCurrentWait() {
    if let comparison { return comparison.cancelWaits() }
    guard let conversation = workbench.currentSessionIfOpen, conversation.isWaiting else {
      return
    }
    workbench.cancelWait(of: conversation)
    logEndOfWait(of: conversation)
    show(workbench.takeEvents(), beside: nil)
  }
}
