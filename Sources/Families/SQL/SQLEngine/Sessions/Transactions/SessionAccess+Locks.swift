import EngineAPI

/// Backs the advisory lock functions, and those that return the session and transaction IDs.
extension SessionAccess {
  /// - Returns: whether the lock was acquired; always true if `waits` is set.
  func takeLock(_ lock: AdvisoryLock, waits: Bool) throws(EngineError) -> Bool {
    try session.pauseBeforeLock(on: nil)
    let mode: LockMode = lock.isShared ? .share : .exclusive
    let part = lock.isTransactionLevel ? session.lockSubtransaction : TransactionManager.none
    let (locks, target) = (session.database.locks, lock.target(in: session.databaseID))
    if locks.acquire(target, mode, owner: session.number, subtransaction: part) { return true }
    if waits { try session.waitForLock(target, mode, subtransaction: part) }
    return waits
  }

  /// Releases one acquisition of a session-level lock, and returns false if it was not held.
  func releaseLock(_ lock: AdvisoryLock) -> Bool {
    session.database.locks.release(
      lock.target(in: session.databaseID), lock.isShared ? .share : .exclusive,
      owner: session.number, isSessionLevel: true)
  }

  func releaseAllLocks() {
    session.database.locks.releaseAll(owner: session.number) { target, holder in
      if case .relation = target { return false }
      return holder.isSessionLevel
    }
  }

  var sessionNumber: Int { session.number }

  var transactionNumber: Int64 {
    session.transaction?.isIDExposed = true
    session.transaction?.hasRequestedID = true
    return Int64(session.transaction?.id ?? 0)
  }
}
