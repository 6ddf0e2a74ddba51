import EngineAPI

/// Statements that wait: they are run again as soon as what they wait for is over.
extension SQLEngine {
  /// A session's statement has stopped to wait.
  /// - Returns: its answer for now; an error if it was chosen to break a deadlock.
  func block(_ session: SQLSession, _ wait: Wait) -> Result<Outcome, EngineError> {
    if !waiting.contains(where: { $0 === session }) { waiting.append(session) }
    session.run?.waitStartMilliseconds = environment.time.nowMilliseconds
    if case .lock(let target, let mode) = wait {
      database.locks.enqueue(target, mode, owner: session.number, part: session.lockRequestPart)
    }
    let name = blocker(of: session)?.name
    if let error = breakDeadlock(closedBy: session) { return .failure(error) }
    return .success(.blocked(waitsFor: name))
  }

  /// Runs all statements whose wait is over, oldest first, until none is left.
  func settleWaits() {
    hasPostponedWaits = !pausedRuns.isEmpty
    guard !hasPostponedWaits else { return }
    if !pendingSignals.isEmpty { deliverSignals() }
    var index = 0
    while index < waiting.count {
      let session = waiting[index]
      guard let wait = session.run?.wait, isOver(wait, of: session) else {
        index += 1
        continue
      }
      let eventCount = events.count
      pulledRows?.finish()
      let result = session.proceed()
      if case .success(.blocked) = result {
        deliverSignals()
        index = events.count == eventCount ? index + 1 : 0
        continue
      }
      waiting.removeAll { $0 === session }
      finish(session, result)
      deliverSignals()
      // What it let go of may be what those before it wait for.
      index = 0
    }
  }

  /// A wait has ended: its answer is handed out, and the statements behind it get their turn.
  private func finish(_ session: SQLSession, _ result: Result<Outcome, EngineError>) {
    session.recorder.remember(result)
    session.activity.stateChangeMicroseconds = microseconds
    events.append(FinishedWait(session: session.name, result: result))
    while session.run == nil, !session.queue.isEmpty {
      let next = session.queue.removeFirst()
      pulledRows?.finish()
      session.recorder.last = LastStatement()
      let answer = session.start(next.text.span, next.parameters)
      session.recorder.remember(answer)
      if case .success(.blocked) = answer { return }
      events.append(FinishedWait(session: session.name, result: answer))
    }
    session.becomeIdle()
  }

  /// Ends a session's wait with an error.
  func fail(_ session: SQLSession, _ error: EngineError) {
    stopWaiting(session)
    if let run = session.run { session.endRun(failing: run) }
    finish(session, .failure(error))
  }

  /// Takes a session out of all lines.
  func stopWaiting(_ session: SQLSession) {
    waiting.removeAll { $0 === session }
    database.locks.leave(owner: session.number)
    database.locks.releaseAll(owner: session.number) { _, holder in
      holder.isUnclaimed && holder.isOfSession
    }
  }

  /// A session is closed: nobody hears the answer of its statement.
  func forget(_ session: SQLSession) {
    stopWaiting(session)
    session.queue = []
    if let run = session.run { session.endRun(failing: run) }
  }

  private func isOver(_ wait: Wait, of session: SQLSession) -> Bool {
    switch wait {
    case .lock: database.locks.waiting[session.number] == nil
    case .safeSnapshot: session.transaction?.serializable?.safety != .unknown
    case .parts(let parts):
      parts.allSatisfy { database.transactions.status(of: $0) != .running }
    case .time(let milliseconds): milliseconds <= environment.time.nowMilliseconds
    case .departure(let id, let end):
      end <= environment.time.nowMilliseconds
        || !connectedSessions.contains { $0 !== session && $0.databaseID == id }
    }
  }

  // Time.

  /// When a session's wait ends at the latest, and with what.
  func deadline(of session: SQLSession) -> (milliseconds: Int64, error: EngineError)? {
    guard let run = session.run, let wait = run.wait else { return nil }
    let lockTimeout = wait.endMilliseconds == nil ? session.settings.lockTimeoutMilliseconds : 0
    let timeout = run.memory.settings.timeoutMilliseconds
    let lockEnd = lockTimeout > 0 ? run.waitStartMilliseconds + lockTimeout : Int64.max
    if timeout > 0, run.startMilliseconds + timeout < lockEnd {
      return (run.startMilliseconds + timeout, .statementTimeout)
    }
    return lockTimeout > 0 ? (lockEnd, .lockTimeout) : nil
  }

  /// When the first wait ends by itself; nil if none does.
  var nextWaitDeadline: Int64? {
    var first = Int64.max
    for session in waiting {
      first = min(first, deadline(of: session)?.milliseconds ?? .max)
      if let end = session.run?.wait?.endMilliseconds { first = min(first, end) }
    }
    return first == .max ? nil : first
  }

  /// Fails a wait. If a PL/pgSQL handler may catch a lock timeout, the statement runs again and
  /// gets the error where it waited.
  private func expireWait(of session: SQLSession, _ error: EngineError) {
    guard error.code == EngineError.lockTimeout.code, let run = session.run,
      run.waitsInGuardedBlock, run.journal.hasEntries
    else { return fail(session, error) }
    var relation: ObjectID?
    if case .lock(.relation(let id), _)? = run.wait { relation = id }
    stopWaiting(session)
    run.journal.noteLockTimeout(on: relation)
    pulledRows?.finish()
    let result = session.proceed()
    if case .success(.blocked) = result { return }
    finish(session, result)
  }

  /// Ends the waits whose time has come, in the order of their times.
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
      settleWaits()
    }
    if waiting.contains(where: { $0.run?.wait?.endMilliseconds != nil }) {
      settleWaits()
    }
  }
}
