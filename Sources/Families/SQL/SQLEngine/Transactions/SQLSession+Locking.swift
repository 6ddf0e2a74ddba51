import EngineAPI

/// Lock acquisition and waiting.
extension SQLSession {
  /// Performs a side effect only once, even if the statement runs again after a wait.
  @inline(__always)
  func once(_ effect: () throws(EngineError) -> StatementJournal.Entry) throws(EngineError)
    -> StatementJournal.Entry
  {
    guard let run else { return try effect() }
    return try run.journal.once(effect)
  }

  /// Records the row of the next effect.
  /// - Throws: 40001 if an earlier run had this effect on another row.
  func requireSameRow(_ row: RowLocks.Row) throws(EngineError) {
    guard try once({ .row(row) }) != .row(row) else { return }
    throw .serialization("could not continue after a wait, because the order of rows has changed")
  }

  /// Suspends the statement until the wait is over.
  /// - Returns: the error that the caller must throw.
  func wait(for wait: Wait) -> EngineError {
    guard let run else { return .internalError("nothing runs that could wait") }
    do throws(EngineError) { try journal.replayLockTimeout() } catch { return error }
    run.wait = wait
    return .mustWait
  }

  /// The (sub)transaction that owns newly acquired locks.
  var lockSubtransaction: TransactionID { transaction?.writerID ?? TransactionManager.none }

  /// Locks a table until the end of the transaction, waiting if necessary.
  /// - Throws: `mustWait`, or 55P03 under NOWAIT.
  func lock(_ relation: ObjectID, _ mode: LockMode, noWait: Bool = false) throws(EngineError) {
    // System tables need no lock, because they never change while they are being read.
    guard relation >= Catalog.firstUserID, run != nil, let transaction else { return }
    try journal.replayLockTimeout(on: relation)
    if let held = transaction.heldLock, held.relation == relation, held.mode == mode { return }
    let target = LockTarget.relation(relation)
    if database.locks.acquire(target, mode, owner: number, subtransaction: lockSubtransaction) {
      transaction.heldLock = (relation, mode)
      return
    }
    guard !noWait else { throw .lockNotAvailable(relation: catalog.objects[relation]?.name ?? "?") }
    throw wait(for: .lock(target, mode))
  }

  /// Waits for other (sub)transactions to commit or abort.
  func wait(forTransactions parts: [TransactionID]) -> EngineError {
    var distinct: [TransactionID] = []
    for part in parts where !distinct.contains(part) { distinct.append(part) }
    return wait(for: .transactions(distinct))
  }

  /// Takes a new snapshot for a query nested in a statement, such as a foreign key check or a query
  /// in a volatile function.
  func freshSnapshot() throws(EngineError) -> MVCCSnapshot {
    let entry = try once { () throws(EngineError) in .snapshot(database.transactions.takeSnapshot())
    }
    guard case .snapshot(let view) = entry else {
      throw .internalError("the journal is out of step")
    }
    return view
  }

  /// The (sub)transaction that will own the lock that the session is waiting for.
  var lockRequestSubtransaction: TransactionID {
    run?.isSessionLock == true
      ? TransactionManager.none : run?.start?.writer ?? transaction?.id ?? TransactionManager.none
  }

  /// Waits for the (sub)transactions that hold conflicting locks on a row.
  func wait(forTransactions parts: [TransactionID], of row: RowLocks.Row) -> EngineError {
    run?.awaitedRow = row
    return wait(forTransactions: parts)
  }

  func cancelWait() {
    engine.forget(self)
    engine.resumeUnblocked()
  }
}
