import EngineAPI
import SQLSyntax

/// Blocked statements, which continue as soon as their wait ends.
extension SQLEngine {
  /// Registers a session's suspended statement as blocked.
  /// - Returns: the interim outcome, or an error if the statement was chosen as a deadlock victim.
  func block(_ session: SQLSession) -> Result<Outcome, EngineError> {
    if !waiting.contains(where: { $0 === session }) { waiting.append(session) }
    session.run?.waitStartMilliseconds = environment.time.nowMilliseconds
    let other = blocker(of: session)
    // In a replay, a paused statement or an unread result would not hold its locks now.
    if let other, isPaused(other) || other.pulledRows?.isRunning == true {
      statementQueue.breaksReplay = true
    }
    if let error = breakDeadlock(closedBy: session) { return .failure(error) }
    return .success(.blocked(waitsFor: other?.name))
  }

  /// Resumes all unblocked statements, oldest first, until none is left. Under a server it only
  /// marks them, and the host calls ``continueStatement(of:)``.
  func resumeUnblocked() {
    if !pendingSignals.isEmpty { deliverSignals() }
    guard !statementQueue.resumesWaits else { return markUnblocked() }
    var hasResumed = !waiting.isEmpty
    // Even a statement that blocks again may have released locks that earlier waiters need.
    while hasResumed {
      hasResumed = false
      for session in waiting {
        guard let run = session.run, canContinue(session) else { continue }
        hasResumed = true
        resume(run, of: session)
        deliverSignals()
        if session.run !== run { break }
      }
    }
  }

  func markUnblocked() {
    for session in waiting where canContinue(session) { session.run?.isUnblocked = true }
  }

  var unblockedSessions: [any Session] {
    waiting.isEmpty ? [] : waiting.filter { $0.run?.isUnblocked == true }
  }

  func continueStatement(of session: any Session) -> EngineError? {
    guard let session = session as? SQLSession, let run = session.run, run.isUnblocked else {
      return nil
    }
    defer { resumeUnblocked() }
    return resume(run, of: session)
  }

  /// - Returns: the statement's error, if it failed.
  @discardableResult
  private func resume(_ run: StatementRun, of session: SQLSession) -> EngineError? {
    let result = session.resume(run)
    if case .success(.blocked) = result { return nil }
    waiting.removeAll { $0 === session }
    finish(session, result)
    guard case .failure(let error) = result else { return nil }
    return error
  }

  /// Delivers the result of a statement that was blocked, then runs the session's queued
  /// statements.
  private func finish(_ session: SQLSession, _ result: Result<Outcome, EngineError>) {
    session.copyInput.data = nil
    session.recorder.remember(result)
    session.activity.stateChangeMicroseconds = microseconds
    events.append(FinishedWait(session: session.name, result: result))
    while session.run == nil, !session.queue.isEmpty {
      let next = session.queue.removeFirst()
      finishRows(before: session)
      session.recorder.last = LastStatement()
      let nextResult = session.start(next.text.span, next.parameters)
      session.recorder.remember(nextResult)
      if case .success(.blocked) = nextResult { return }
      events.append(FinishedWait(session: session.name, result: nextResult))
    }
    session.becomeIdle()
  }

  /// Ends a session's wait with an error. If a PL/pgSQL handler may catch it, the statement can
  /// still run for long, so it continues like any other unblocked statement.
  func failWait(of session: SQLSession, _ error: EngineError) {
    guard session.routines.subtransactionCount > 0 else { return fail(session, error) }
    database.locks.withdraw(owner: session.number)
    session.run?.waitFailure = error
  }

  /// Ends a session's blocked statement with an error that it cannot catch.
  func fail(_ session: SQLSession, _ error: EngineError) {
    unwind(session, error)
    var error = session.routines.withErrorContext(error)
    error.notices = session.allNotices
    finish(session, .failure(error))
  }

  /// Abandons the blocked and queued statements of a closed session, without reporting results.
  func forget(_ session: SQLSession) {
    session.queue = []
    unwind(session, .canceled)
  }

  private func unwind(_ session: SQLSession, _ error: EngineError) {
    waiting.removeAll { $0 === session }
    guard session.run?.wait != nil else { return }
    session.fiber.unwind(throwing: error)
    session.endFailedRun()
  }

  private func canContinue(_ session: SQLSession) -> Bool {
    // A branch continues with its router's statement.
    guard let run = session.run, let wait = run.wait, session.branch == nil else { return false }
    return run.waitFailure != nil || isOver(wait, of: session)
  }

  func isOver(_ wait: Wait, of session: SQLSession) -> Bool {
    switch wait {
    case .lock: database.locks.waiting[session.number] == nil
    case .safeSnapshot: session.transaction?.serializable?.safety != .unknown
    case .transactions(let parts):
      parts.allSatisfy { database.transactions.status(of: $0) != .running }
    case .store: session.gateway?.hasResponse != false
    case .shard: session.branches?.isWaitOver != false
    case .time(let milliseconds): milliseconds <= environment.time.nowMilliseconds
    case .disconnection(let id, let end):
      end <= environment.time.nowMilliseconds
        || !connectedSessions.contains { $0 !== session && $0.databaseID == id }
    }
  }

  // MARK: - Timeouts

  /// The time at which a session's wait times out, and the error that it then raises.
  func deadline(of session: SQLSession) -> (milliseconds: Int64, error: EngineError)? {
    guard let run = session.run, let wait = run.wait, run.waitFailure == nil, session.branch == nil,
      wait != .store
    else { return nil }
    let isForLock = wait.deadlineMilliseconds == nil && !run.isUnblocked
    let lockTimeout = isForLock ? session.settings.lockTimeoutMilliseconds : 0
    let timeout = run.timeoutMilliseconds
    let lockEnd = lockTimeout > 0 ? run.waitStartMilliseconds + lockTimeout : Int64.max
    if timeout > 0, run.startMilliseconds + timeout < lockEnd {
      return (run.startMilliseconds + timeout, .statementTimeout)
    }
    return lockTimeout > 0 ? (lockEnd, .lockTimeout) : nil
  }

  /// The earliest time at which a wait times out or a sleep ends; nil if there is none.
  var nextWaitDeadline: Int64? {
    var first = Int64.max
    for session in waiting {
      first = min(first, deadline(of: session)?.milliseconds ?? .max)
      guard let run = session.run, !run.isUnblocked else { continue }
      first = min(first, run.wait?.deadlineMilliseconds ?? .max)
    }
    return first == .max ? nil : first
  }

  /// Ends the expired waits, in deadline order.
  func endOverdueWaits() {
    guard !waiting.isEmpty else { return }
    let now = environment.time.nowMilliseconds
    func next() -> (session: SQLSession, error: EngineError)? {
      var first: (session: SQLSession, milliseconds: Int64, error: EngineError)?
      for session in waiting {
        guard let end = deadline(of: session), end.milliseconds <= now else { continue }
        if first.map({ end.milliseconds < $0.milliseconds }) ?? true {
          first = (session, end.milliseconds, end.error)
        }
      }
      return first.map { ($0.session, $0.error) }
    }
    while let due = next() {
      if due.error.sqlState == .queryCanceled { due.session.run?.timeoutMilliseconds = 0 }
      failWait(of: due.session, due.error)
      resumeUnblocked()
    }
    if waiting.contains(where: { $0.run?.wait?.deadlineMilliseconds != nil }) {
      resumeUnblocked()
    }
  }
}
