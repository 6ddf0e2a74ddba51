import EngineAPI
import EngineHost

/// Access to engines while statements may be paused. Without a ``FiberScheduler``, none ever is.
extension Workbench {
  public var hasPausedStatements: Bool { fiberScheduler?.pausedCount ?? 0 > 0 }

  /// Waits until no statement of any family is paused.
  package func waitForStatements() throws(EngineError) {
    guard hasPausedStatements else { return }
    let entries = liveHosts.map { (host: $0, entry: $0.enqueue(.exclusive)) }
    defer { for (host, entry) in entries { host.dequeue(entry) } }
    try fiberScheduler?.wait {
      for (_, entry) in entries { entry.wasRefused = true }
      return !hasPausedStatements
    }
  }

  /// Waits until none of a host's statements is paused.
  func waitUntilFree(_ host: EngineHost) throws(EngineError) {
    if host.isBusy { try admit({ .exclusive }, to: host, in: nil) }
  }

  /// Waits until a host's sessions may be read.
  func waitForSessions(of host: EngineHost) throws(EngineError) {
    if !host.areSessionsReadable { try waitUntilFree(host) }
  }

  /// Queues some work, and waits for its turn.
  /// - Parameter hosted: the session that the work is for, if it is open.
  /// - Returns: the result that the engine supplies instead of running it, if any.
  @discardableResult
  func admit(
    _ work: () throws(EngineError) -> PendingWork, to host: EngineHost,
    in hosted: HostedSession?
  ) throws(EngineError) -> Outcome? {
    guard let fiberScheduler else { return nil }
    let (entry, start) = (host.enqueue(try work()), fiberScheduler.nowMilliseconds)
    defer { host.dequeue(entry) }
    lazy var timeout = host.timeout(of: entry.work)
    var directResult: Result<Outcome, EngineError>?
    try fiberScheduler.wait { () throws(EngineError) in
      if let failure = entry.failure { throw failure }
      // `\undo` may have replaced the session.
      entry.work = try work()
      entry.elapsedMilliseconds = Int(fiberScheduler.nowMilliseconds - start)
      switch host.admission(of: entry) {
      case .respond(let result): directResult = result
      case .run: break
      case .wait:
        if let timeout, entry.elapsedMilliseconds >= timeout.milliseconds { throw timeout.error }
        return false
      }
      return true
    }
    if let directResult { return try directResult.get() }
    hosted?.arrivalNumber = entry.number
    if entry.work.statementSession != nil {
      hosted?.queuedMilliseconds = Int64(entry.elapsedMilliseconds)
    }
    return nil
  }

  /// Like ``admit(_:to:in:)``, for work that cannot fail. It ends early if the session is closed.
  func admitUninterrupted(_ work: PendingWork, in hosted: HostedSession) {
    let host = hosted.host
    guard let fiberScheduler, hosted.isOpen, host.isContended else { return }
    let entry = host.enqueue(work)
    defer { host.dequeue(entry) }
    fiberScheduler.waitUninterrupted {
      guard hosted.isOpen else { return true }
      if hosted.pausedMilliseconds != nil {
        entry.wasRefused = true
        return false
      }
      if case .wait = host.admission(of: entry) { return false }
      return true
    }
  }

  /// Waits until a statement of the shell is admitted. The prompt and `loupe control` share
  /// sessions, so this also waits for the session's own statement.
  func admit(_ work: PendingWork, in hosted: HostedSession) throws(EngineError) -> Outcome? {
    let host = hosted.host
    try fiberScheduler?.wait {
      hosted.pausedMilliseconds == nil
        && host.queue.statement(of: hosted.session) == nil
    }
    let result = try admit({ work }, to: host, in: hosted)
    guard hosted.isOpen else {
      throw EngineError("session", .conflict, "the session ended before its statement")
    }
    return result
  }

  /// A client's session, opened as soon as the engine allows it.
  func hostedSession(for client: ClientIdentity, at host: EngineHost) throws(EngineError)
    -> HostedSession
  {
    if host.isBusy, host.existingSession(named: client.name) == nil {
      try admit({ .open }, to: host, in: nil)
    }
    try waitForSessions(of: host)
    return try host.hostedSession(for: client)
  }

  /// Runs a statement, or computes rows of its result, so that it can be paused.
  func pausable<Result>(
    _ hosted: HostedSession, for client: Client? = nil,
    _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard let fiberScheduler, !steps.isHeld, hosted.host.allowsPauses else { return try work() }
    (fiberScheduler.context.running, fiberScheduler.context.firstRequestMilliseconds) = (
      hosted, nil
    )
    (fiberScheduler.context.client, fiberScheduler.context.refusedMilliseconds) = (client, nil)
    defer {
      (fiberScheduler.context.running, fiberScheduler.context.client) = (nil, nil)
      hosted.host.endPausable(hosted)
    }
    return try work()
  }

  /// Runs a request of `loupe control` in its own family and session. The prompt keeps its own.
  /// - Parameter isAbandoned: whether the caller has disconnected.
  package func lendShell(
    to route: inout (family: Int, session: String), isAbandoned: @escaping () -> Bool,
    _ work: () -> Void
  ) {
    var prompt = (family: currentFamilyIndex, session: currentSessionName)
    fiberScheduler?.context.borrowedShell = FiberScheduler.BorrowedShell(
      prompt: prompt, isAbandoned: isAbandoned)
    returnTo(family: route.family, session: route.session)
    work()
    route = (currentFamilyIndex, currentSessionName)
    prompt = fiberScheduler?.context.borrowedShell.take()?.prompt ?? prompt
    returnTo(family: prompt.family, session: prompt.session)
  }
}
