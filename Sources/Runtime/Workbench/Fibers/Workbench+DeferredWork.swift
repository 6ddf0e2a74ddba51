import EngineAPI
import EngineHost

/// Work that one session causes for another. It runs on behalf of the session that it belongs to,
/// so only that session's client can cancel it, and the other one does not have to wait for it.
extension Workbench {
  /// Continues unblocked statements.
  /// - Returns: whether there was such work.
  @discardableResult
  public func runDeferredWork() -> Bool {
    var hasRun = false
    for host in liveHosts where runDeferredWork(at: host) { hasRun = true }
    return hasRun
  }

  func runDeferredWork(at host: EngineHost) -> Bool {
    var hasRun = false
    // An error means that the process is ending.
    do throws(EngineError) {
      while let hosted = host.nextUnblocked(where: { _ in true }) {
        try continueStatement(of: hosted)
        hasRun = true
      }
    } catch { return false }
    return hasRun
  }

  /// Continues the unblocked statements of the shell's sessions, so that their results follow that
  /// of the statement that unblocked them.
  func continueShellStatements(at host: EngineHost) {
    while !host.isContended,
      let hosted = host.nextUnblocked(where: { $0.listener == nil })
    {
      do throws(EngineError) { try continueStatement(of: hosted) } catch { return }
    }
  }

  private func continueStatement(of hosted: HostedSession) throws(EngineError) {
    let host = hosted.host
    hosted.isContinuing = true
    defer { hosted.isContinuing = false }
    if host.isContended {
      try admit({ .unblock(hosted.session) }, to: host, in: hosted)
    }
    guard hosted.isOpen else { return }
    defer { hosted.interrupt.end() }
    try pausable(hosted, for: client(of: hosted)) {
      host.continueStatement(of: hosted)
    }
  }

  private func client(of hosted: HostedSession) -> Client? {
    guard fiberScheduler != nil, let number = hosted.client.driverNumber else {
      return nil
    }
    return clients.first { $0.number == number }
  }
}
