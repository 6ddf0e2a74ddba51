import EngineAPI
import EngineHost

/// Work that one session causes for another. It runs on behalf of the session that it belongs to,
/// so only that session's client can cancel it, and the other one does not have to wait for it.
extension Workbench {
  /// Continues unblocked statements, and computes the results that keep other clients waiting.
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
      if !host.queue.entries.isEmpty, try readAhead(at: host) { hasRun = true }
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
    while !host.isContended(for: nil),
      let hosted = host.nextUnblocked(where: { $0.listener == nil })
    {
      do throws(EngineError) { try continueStatement(of: hosted) } catch { return }
    }
  }

  private func continueStatement(of hosted: HostedSession) throws(EngineError) {
    let host = hosted.host
    hosted.isContinuing = true
    defer { hosted.isContinuing = false }
    if host.isContended(for: hosted) {
      try admit({ .unblock(hosted.session) }, to: host, in: hosted)
    }
    guard hosted.isOpen else { return }
    defer { hosted.interrupt.end() }
    try pausable(hosted, for: client(of: hosted)) {
      host.continueStatement(of: hosted)
    }
  }

  private func readAhead(at host: EngineHost) throws(EngineError) -> Bool {
    // The reference is weak, so that the work ends when the client drops the result.
    weak let result = host.openResult
    guard let owner = result?.owner, result?.isReadingAhead == false,
      host.queue.entries.contains(where: host.waitsForResult)
    else { return false }
    result?.isReadingAhead = true
    defer {
      result?.isReadingAhead = false
      host.reconsiderQueue()
    }
    try fiberScheduler?.wait {
      if case .wait = host.admission(of: .read(owner.session)) { return !owner.isOpen }
      return true
    }
    owner.interrupt.begin()
    defer { owner.interrupt.end() }
    try pausable(owner, for: client(of: owner)) {
      while let rows = result, rows.isComputing { rows.computeBatch() }
    }
    return true
  }

  private func client(of hosted: HostedSession) -> Client? {
    guard fiberScheduler != nil, let number = hosted.client.driverNumber else {
      return nil
    }
    return clients.first { $0.number == number }
  }
}
