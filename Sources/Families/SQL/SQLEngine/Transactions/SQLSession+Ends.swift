import Core

/// How transactions, and parts of them, begin and end.
extension SQLSession {
  /// After an error: what was done since the last savepoint is gone, and others need not wait for
  /// it; only ROLLBACK is heard.
  func failTransaction() {
    guard let transaction, transaction.isExplicit else { return }
    transaction.isFailed = true
    let undo = transaction.savepoints.last.map(Undo.init) ?? .everything
    rollBack(to: undo, transaction)
    if transaction.savepoints.isEmpty, let tracked = transaction.serializable {
      database.serializable.rollBack(tracked)
    }
  }

  /// Rows that a rollback leaves dead are for VACUUM to find, in tables that were locked for them.
  private func noteRollback() {
    for lock in database.locks.held(by: number) where lock.holder.mode >= .rowExclusive {
      if case .relation(let id) = lock.target { database.noteRollback(of: id) }
    }
  }

  /// Undoes what a transaction did since a mark.
  func rollBack(to undo: Undo, _ transaction: Transaction) {
    if transaction.hasWritten { noteRollback() }
    let ended = Array(transaction.liveIDs[min(undo.liveCount, transaction.liveIDs.count)...])
    engine.log(end: ended, of: transaction)
    database.transactions.end(ended, as: .aborted)
    transaction.liveIDs.removeLast(ended.count)
    cursors = cursors.filter { _, cursor in
      cursor.transaction != transaction.id || cursor.liveCount <= undo.liveCount
    }
    transaction.heldLock = nil
    database.rowLocks.release(parts: ended, owner: transaction.id)
    database.locks.releaseAll(owner: number) { _, holder in ended.contains(holder.part) }
    undoDefinitions(of: transaction, downTo: undo.catalogCount)
    if transaction.deferredChecks.count > undo.deferredCount {
      transaction.deferredChecks.removeLast(
        transaction.deferredChecks.count - undo.deferredCount)
    }
    settings = undo.settings.map { $0 } ?? settings
  }

  /// A point of a transaction to come back to.
  struct Undo {
    var liveCount: Int
    var catalogCount: Int
    var deferredCount: Int
    var settings: Settings?

    init(_ transaction: Transaction) {
      liveCount = transaction.liveIDs.count
      catalogCount = transaction.catalogChanges.count
      deferredCount = transaction.deferredChecks.count
    }

    init(_ savepoint: Transaction.Savepoint) {
      liveCount = savepoint.liveCount
      catalogCount = savepoint.catalogCount
      deferredCount = savepoint.deferredCount
      settings = savepoint.settings
    }

    private init() {
      liveCount = 0
      catalogCount = 0
      deferredCount = 0
    }

    /// The transaction's beginning.
    static let everything = Undo()
  }

  func begin(isExplicit: Bool) throws(EngineError) {
    let id = database.transactions.begin()
    settingsAtBegin = settings
    let begun = Transaction(
      id: id, isolation: usualModes.isolation, isExplicit: isExplicit,
      startMicroseconds: evaluation.statementTime)
    begun.isReadOnly = usualModes.isReadOnly
    begun.isDeferrable = usualModes.isDeferrable
    transaction = begun
  }

  func commit() throws(EngineError) {
    guard let transaction else { return }
    do throws(EngineError) {
      try runDeferredChecks(transaction)
      try awaitRivals()
      if let tracked = transaction.serializable { try database.serializable.prepare(tracked) }
    } catch {
      if !error.isWait { rollBack() }
      throw error
    }
    do throws(EngineError) {
      try endCursors(isCommitted: true, of: transaction.id)
      try endTemporaryTables()
    } catch {
      if !error.isWait { rollBack() }
      throw error
    }
    do throws(EngineError) { try complete(transaction) } catch {
      if self.transaction === transaction { rollBack() }
      throw error
    }
    engine.checkpointIfDue(self)
  }

  /// Commits a transaction in whose way nothing stands but the disk.
  func complete(_ transaction: Transaction) throws(EngineError) {
    try engine.makeDurable(transaction, of: self)
    publishDefinitions(of: transaction)
    if transaction.hasWritten { database.changeCount += 1 }
    database.transactions.end(transaction.liveIDs, as: .committed)
    if settings.hasLocal { settings.endTransaction() }
    if let tracked = transaction.serializable { database.serializable.commit(tracked) }
    if !transaction.notifications.isEmpty { deliverNotifications(of: transaction) }
    finish(transaction)
  }

  func rollBack() {
    guard let transaction else { return }
    if transaction.hasWritten { noteRollback() }
    undoDefinitions(of: transaction, downTo: 0)
    settings = settingsAtBegin
    engine.log(end: transaction.liveIDs, of: transaction)
    database.transactions.end(transaction.liveIDs, as: .aborted)
    cursors = cursors.filter { $0.value.transaction != transaction.id }
    if let tracked = transaction.serializable { database.serializable.rollBack(tracked) }
    finish(transaction)
  }

  /// Nobody waits for the transaction any longer.
  private func finish(_ transaction: Transaction) {
    database.rowLocks.releaseAll(owner: transaction.id)
    database.locks.releaseTransaction(owner: number)
    if !transaction.storages.isEmpty { database.release(transaction.storages) }
    self.transaction = nil
    // Who waits for it finds out that it has ended by its number.
    guard !transaction.hasWritten, !transaction.isNumberKnown, transaction.serializable == nil,
      engine.waiting.isEmpty
    else { return }
    database.transactions.giveBack(transaction.id)
  }
}
