import EngineAPI

/// Blocked statements, which are rerun as soon as their wait ends.
extension SQLEngine {
  /// Registers a session's statement as blocked.
  /// - Returns: the interim outcome, or an error if the statement was chosen as a deadlock victim.
  func block(_ session: SQLSession, _ wait: Wait) -> Result<Outcome, EngineError> {
    if !waiting.contains(where: { $0 === session }) { waiting.append(session) }
    session.run?.waitStartMilliseconds = environment.time.nowMilliseconds
    if case .lock(let target, let mode) = wait {
      database.locks.enqueue(
        target, mode, owner: session.number, subtransaction: session.lockRequestSubtransaction)
    }
    let name = blocker(of: session)?.name
    // In a replay, a paused statement or an unread result would not hold its locks now.
    if let other = blocker(of: session), isPaused(other) || other.pulledRows?.isRunning == true {
      statementQueue.breaksReplay = true
    }
    if let error = breakDeadlock(closedBy: session) { return .failure(error) }
    return .success(.blocked(waitsFor: name))
  }

  /// Reruns all unblocked statements, oldest first, until none is left. Under a server it only
  /// marks them, and the host calls ``continueStatement(of:)``.
  func resumeUnblocked() {
    if !pendingSignals.isEmpty { deliverSignals() }
    guard !statementQueue.resumesWaits else { return markUnblocked() }
    var index = 0
    while index < waiting.count {
      let session = waiting[index]
      guard let wait = session.run?.wait, isOver(wait, of: session) else {
        index += 1
        continue
      }
      let eventCount = events.count
      finishRows(before: session)
      let result = session.proceed()
      if case .success(.blocked) = result {
        deliverSignals()
        index = events.count == eventCount ? index + 1 : 0
        continue
      }
      waiting.removeAll { $0 === session }
      finish(session, result)
      deliverSignals()
      // Start over, because the statement may have released locks that earlier waiters need.
      index = 0
    }
  }

  func markUnblocked() {
    for session in waiting {
      if let wait = session.run?.wait, isOver(wait, of: session) { session.run?.isUnblocked = true }
    }
  }

  var unblockedSessions: [any Session] {
    waiting.isEmpty ? [] : waiting.filter { $0.run?.isUnblocked == true }
  }

  func continueStatement(of session: any Session) -> EngineError? {
    guard let session = session as? SQLSession, session.run?.isUnblocked == true else { return nil }
    finishRows(before: session)
    session.stack = StackMeter(sizeBytes: environment.stackSizeBytes)
    let result = session.proceed()
    defer { resumeUnblocked() }
    if case .success(.blocked) = result { return nil }
    waiting.removeAll { $0 === session }
    finish(session, result)
    guard case .failure(let error) = result else { return nil }
    return error
  }

  /// Delivers the result of a statement that was blocked, then runs the session's queued
  /// statements.
  private func finish(_ session: SQLSession, _ result: Result<Outcome, EngineError>) {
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

  /// Ends a session's wait with an error.
  func fail(_ session: SQLSession, _ error: EngineError) {
    stopWaiting(session)
    if let run = session.run { session.endRun(failing: run) }
    finish(session, .failure(error))
  }

  /// Removes a session from all wait queues.
  func stopWaiting(_ session: SQLSession) {
    waiting.removeAll { $0 === session }
    database.locks.dequeue(owner: session.number)
    database.locks.releaseAll(owner: session.number) { _, holder in
      holder.isUnclaimed && holder.isSessionLevel
    }
  }

  /// Abandons the blocked and queued statements of a closed session, without reporting results.
  func forget(_ session: SQLSession) {
    stopWaiting(session)
    session.queue = []
    if let run = session.run { session.endRun(failing: run) }
  }

  private func isOver(_ wait: Wait, of session: SQLSession) -> Bool {
    switch wait {
    case .lock: database.locks.waiting[session.number] == nil
    case .safeSnapshot: session.transaction?.serializable?.safety != .unknown
    case .transactions(let parts):
      parts.allSatisfy { database.transactions.status(of: $0) != .running }
    case .time(let milliseconds): milliseconds <= environment.time.nowMilliseconds
    case .disconnection(let id, let end):
      end <= environment.time.nowMilliseconds
        || !connectedSessions.contains { $0 !== session && $0.databaseID == id }
    }
  }

  // MARK: - Timeouts

  /// The time at which a session's wait times out, and the error that it then raises.
  func deadline(of session: SQLSession) -> (milliseconds: Int64, error: EngineError)? {
    guard let run = session.run, let wait = run.wait else { return nil }
    let isForLock = wait.deadlineMilliseconds == nil && !run.isUnblocked
    let lockTimeout = isForLock ? session.settings.lockTimeoutMilliseconds : 0
    let timeout = run.sessionState.settings.timeoutMilliseconds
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

  /// Fails a wait. If a PL/pgSQL handler may catch a lock timeout, the statement runs again and
  /// gets the error where it waited.
  private func expireWait(of session: SQLSession, _ error: EngineError) {
    guard error.code == EngineError.lockTimeout.code, let run = session.run,
      run.waitsInExceptionBlock, run.journal.hasEntries
    else { return fail(session, error) }
    var relation: ObjectID?
    if case .lock(.relation(let id), _)? = run.wait { relation = id }
    stopWaiting(session)
    run.journal.noteLockTimeout(on: relation)
    guard !statementQueue.resumesWaits else {
      run.isUnblocked = true
      return waiting.append(session)
    }
    finishRows(before: session)
    let result = session.proceed()
    if case .success(.blocked) = result { return }
    finish(session, result)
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
      expireWait(of: due.session, due.error)
      resumeUnblocked()
    }
    if waiting.contains(where: { $0.run?.wait?.deadlineMilliseconds != nil }) { resumeUnblocked() }
  }
}
