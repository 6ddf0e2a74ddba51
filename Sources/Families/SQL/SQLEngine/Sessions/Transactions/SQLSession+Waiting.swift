import EngineAPI
import SQLSyntax

/// A statement waits by suspending the session's fiber, and continues at the same point.
///
/// Other sessions run meanwhile. The statement's snapshot keeps its row versions, and its table
/// locks keep its heaps. Code that has read any other shared state must read it again.
extension SQLSession {
  /// Whether a statement needs a fiber. A server can accept another session while it runs.
  func mayWait(_ statement: Statement) -> Bool {
    if gateway != nil { return true }
    switch statement {
    case .transaction(.commit), .transaction(.prepare):
      guard transaction?.hasWorkAtCommit == true || hasCommitActions else { return false }
    case .transaction, .set, .reset, .show: return false
    default: break
    }
    let engine = engine
    return engine.sessions.count > 1 || engine.statementQueue.resumesWaits
      || !engine.prepared.isEmpty || replication != nil || isDriver
  }

  /// Returns when the wait is over.
  /// - Throws: 40P01, 55P03, 57014, or the error with which the statement is unwound.
  func wait(for wait: Wait) throws(EngineError) {
    guard let run, run.wait == nil else { throw .internalError("nothing runs that could wait") }
    for own in [self] + (branches?.all.map(\.session) ?? []) {
      for held in own.claimedRows { held.record(in: own.database.rowLocks) }
    }
    let buffers = database.bufferUsage
    run.wait = wait
    defer {
      waitCount += 1
      for branch in branches?.all ?? [] { branch.session.waitCount += 1 }
      othersBufferUsage = othersBufferUsage + (database.bufferUsage - buffers)
      (run.wait, run.awaitedRow, run.isUnblocked, run.currentSnapshot) = (nil, nil, false, nil)
    }
    if let branch { return try branch.suspend() }
    do throws(EngineError) { try fiber.suspend() } catch {
      if error.code == EngineError.abandoned.code { engine.detachFromDisk() }
      throw error.category == .limit ? .sql(.outOfMemory, error.message) : error
    }
    // The replay of a statement that was interrupted after its wait must stop too.
    if engine.statementQueue.resumesWaits, engine.environment.interrupt.isSet { throw .canceled }
  }

  /// Waits for other (sub)transactions to commit or abort.
  /// - Parameter row: the row on which they hold conflicting locks.
  func wait(forTransactions parts: [TransactionID], of row: RowLocks.Row? = nil)
    throws(EngineError)
  {
    var distinct: [TransactionID] = []
    for part in parts where !distinct.contains(part) { distinct.append(part) }
    run?.awaitedRow = row
    try wait(for: .transactions(distinct))
  }

  /// Continues the statement after its wait.
  func resume(_ run: StatementRun) -> Result<Outcome, EngineError> {
    engine.finishRows(before: self)
    return proceed(run) { fiber.resume(throwing: run.waitFailure.take()) }
  }

  func cancelWait() {
    engine.forget(self)
    engine.resumeUnblocked()
  }
}
