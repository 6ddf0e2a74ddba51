import EngineAPI

/// Table locks and advisory locks.
extension SQLSession {
  /// The (sub)transaction that owns newly acquired locks.
  var lockSubtransaction: TransactionID { transaction?.writerID ?? TransactionManager.none }

  /// Locks a table until the end of the transaction, waiting if necessary. The table may have been
  /// altered or dropped by then. A ``DefinitionRun`` handles that for its command.
  /// - Throws: 55P03 under NOWAIT.
  func lock(_ relation: ObjectID, _ mode: LockMode, noWait: Bool) throws(EngineError) {
    guard !tryLock(relation, mode) else { return }
    guard !noWait else {
      throw .lockNotAvailable(relation: catalog.objects[relation]?.name ?? "?")
    }
    try waitForLock(.relation(relation), mode, subtransaction: lockSubtransaction)
    try definitionRun?.requireCurrentCatalog()
  }

  /// Like ``lock(_:_:noWait:)``, for a running plan, which reads the definition afterward.
  func lockWhileRunning(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    guard !tryLock(relation, mode) else { return }
    try waitForLock(.relation(relation), mode, subtransaction: lockSubtransaction)
  }

  /// - Returns: false if the statement would have to wait for the lock.
  func tryLock(_ relation: ObjectID, _ mode: LockMode) -> Bool {
    // System tables need no lock, because they never change while they are being read. Nor does a
    // view that inspects an idle or waiting session.
    guard relation >= Catalog.firstUserID, run != nil, !fiber.isSuspended, let transaction else {
      return true
    }
    if let held = transaction.heldLock, held.relation == relation, held.mode == mode { return true }
    guard
      database.locks.acquire(
        .relation(relation), mode, owner: number, subtransaction: transaction.writerID)
    else { return false }
    transaction.heldLock = (relation, mode)
    return true
  }

  /// Locks a table with all its partitions or inheritance children.
  func lockHierarchy(of table: ObjectID, _ mode: LockMode, noWait: Bool = false) throws(EngineError)
  {
    try lock(table, mode, noWait: noWait)
    for child in catalog.children(of: table) { try lockHierarchy(of: child, mode, noWait: noWait) }
  }

  /// For assertions. Work outside a statement takes no locks.
  func holdsLock(on relation: ObjectID, _ mode: LockMode) -> Bool {
    relation < Catalog.firstUserID || run == nil || fiber.isSuspended
      || database.locks.isHeld(.relation(relation), mode, by: number)
  }

  /// Joins a lock's queue, and returns when the session holds the lock.
  func waitForLock(_ target: LockTarget, _ mode: LockMode, subtransaction: TransactionID)
    throws(EngineError)
  {
    let locks = database.locks
    locks.enqueue(target, mode, owner: number, subtransaction: subtransaction)
    do throws(EngineError) { try wait(for: .lock(target, mode)) } catch {
      locks.withdraw(owner: number)
      throw error
    }
    let isHeld = locks.acquire(target, mode, owner: number, subtransaction: subtransaction)
    assert(isHeld, "a lock is granted before its waiter continues")
  }
}
