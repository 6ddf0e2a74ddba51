import EngineAPI
import EngineHost

/// Access to engines while statements may be paused. Without ``Turns`` none ever is.
extension Workbench {
  public var hasPausedStatements: Bool { turns?.pausedCount ?? 0 > 0 }

  /// Waits until no statement of any family is paused.
  package func waitForStatements() throws(EngineError) {
    try turns?.wait { !hasPausedStatements }
  }

  /// Waits until a host's sessions may be read.
  func waitForSessions(of host: EngineHost) throws(EngineError) {
    if host.isBusy { try turns?.wait { host.areSessionsReadable } }
  }

  /// Waits until an engine admits some work.
  /// - Returns: the result that the engine gives in place of running it, if any.
  @discardableResult
  func admit(_ work: () throws(EngineError) -> PendingWork, to host: EngineHost)
    throws(EngineError) -> Outcome?
  {
    var answer: Result<Outcome, EngineError>?
    try turns?.wait { () throws(EngineError) in
      guard host.isBusy else { return true }
      switch host.admission(of: try work()) {
      case .wait: return false
      case .answer(let result): answer = result
      case .run: break
      }
      return true
    }
    return try answer?.get()
  }

  /// Waits until a statement of the shell is admitted. The prompt and `loupe control` share
  /// sessions, so this also waits for the session's own statement.
  func admit(_ work: PendingWork, in conversation: HostedSession) throws(EngineError) -> Outcome? {
    try turns?.wait { conversation.pausedMilliseconds == nil }
    let answer = try admit({ work }, to: conversation.host)
    guard conversation.isOpen else {
      throw EngineError("session", .conflict, "the session ended before its statement")
    }
    return answer
  }

  /// The session of a name, opened as soon as the engine allows it.
  func hostedSession(named name: String, at host: EngineHost) throws(EngineError) -> HostedSession {
    if host.isBusy, host.existingSession(named: name) == nil { try admit({ .open }, to: host) }
    try waitForSessions(of: host)
    return try host.hostedSession(named: name)
  }

  /// Runs a statement, or computes rows of its result, so that it can be paused.
  func pausable<Result>(
    _ conversation: HostedSession, for client: Client? = nil,
    _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard let turns, !steps.isHeld, conversation.host.allowsPauses else { return try work() }
    (turns.context.running, turns.context.firstRequestMilliseconds) = (conversation, nil)
    turns.context.client = client
    defer {
      (turns.context.running, turns.context.client) = (nil, nil)
      conversation.pausedMilliseconds = nil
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
    turns?.context.loan = Turns.Loan(prompt: prompt, isAbandoned: isAbandoned)
    returnTo(family: route.family, session: route.session)
    work()
    route = (currentFamilyIndex, currentSessionName)
    prompt = turns?.context.loan.take()?.prompt ?? prompt
    returnTo(family: prompt.family, session: prompt.session)
  }
}
