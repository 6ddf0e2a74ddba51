import EngineAPI

/// Backs the advisory lock functions, and those that return the session and transaction IDs.
extension SessionAccess {
  func takeLock(_ lock: AdvisoryLock, waits: Bool) throws(EngineError) -> Bool {
    let mode: LockMode = lock.isShared ? .share : .exclusive
    let part = lock.isTransactionLevel ? session.lockSubtransaction : TransactionManager.none
    let (locks, target) = (session.database.locks, lock.target(in: session.databaseID))
    let entry = try session.once { () throws(EngineError) in
      if locks.acquire(target, mode, owner: session.number, subtransaction: part) { return .done }
      guard waits else { return .refused }
      session.run?.isSessionLock = !lock.isTransactionLevel
      throw session.wait(for: .lock(target, mode))
    }
    return entry == .done
  }

  func releaseLock(_ lock: AdvisoryLock) throws(EngineError) -> Bool {
    let mode: LockMode = lock.isShared ? .share : .exclusive
    let entry = try session.once { () throws(EngineError) in
      session.database.locks.release(
        lock.target(in: session.databaseID), mode, owner: session.number, isSessionLevel: true
      ) ? .done : .refused
    }
    return entry == .done
  }

  func releaseAllLocks() throws(EngineError) {
    _ = try session.once { () throws(EngineError) in
      session.database.locks.releaseAll(owner: session.number) { target, holder in
        if case .relation = target { return false }
        return holder.isSessionLevel
      }
      return .done
    }
  }

  var sessionNumber: Int { session.number }

  var transactionNumber: Int64 {
    session.transaction?.isIDExposed = true
    session.transaction?.hasRequestedID = true
    return Int64(session.transaction?.id ?? 0)
  }
}
