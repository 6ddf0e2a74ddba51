import EngineAPI

/// Enforces `idle_in_transaction_session_timeout` and `idle_session_timeout`.
extension SQLSession {
  /// When the idle session is terminated, and why; nil if it is busy or has no timeout.
  fileprivate var idleDeadline: (milliseconds: Int64, reason: Termination)? {
    guard settings.hasIdleTimeout, run == nil, !isGrouping, !activity.isTerminated, branch == nil
    else {
      return nil
    }
    let isInTransaction = transaction != nil
    let timeout =
      isInTransaction ? settings.idleTimeouts.transaction : settings.idleTimeouts.session
    guard timeout > 0 else { return nil }
    let since = (activity.stateChangeMicroseconds + DateTimeText.epochMicroseconds) / 1000
    return (since + timeout, isInTransaction ? .idleInTransaction : .idle)
  }

  /// Starts the idle timeout, after a statement or a driver's request.
  func becomeIdle() {
    guard settings.hasIdleTimeout else { return }
    let elapsed = engine.environment.time.readElapsedMilliseconds() ?? 0
    activity.stateChangeMicroseconds = engine.microseconds + elapsed * 1000
    scheduleIdleCheck()
  }

  func scheduleIdleCheck() {
    guard let due = idleDeadline?.milliseconds else { return }
    engine.idleCheckMilliseconds = min(due, engine.idleCheckMilliseconds ?? .max)
  }
}

extension SQLEngine {
  func terminateIdleSessions() {
    guard let check = idleCheckMilliseconds, check <= environment.time.nowMilliseconds else {
      return
    }
    idleCheckMilliseconds = nil
    for session in sessions {
      guard let due = session.idleDeadline, due.milliseconds <= environment.time.nowMilliseconds
      else {
        session.scheduleIdleCheck()
        continue
      }
      guard !isActive(session) else {
        // A replay would not include the statement that keeps the session from being idle.
        statementQueue.breaksReplay = true
        continue
      }
      terminate(session, due.reason)
    }
    resumeUnblocked()
  }
}
