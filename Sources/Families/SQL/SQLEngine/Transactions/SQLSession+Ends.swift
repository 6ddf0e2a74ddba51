import EngineAPI

/// How transactions, and parts of them, begin and end.
extension SQLSession {
  /// After an error: what was done since the last savepoint is gone, and others need not wait for
  /// it; only ROLLBACK is heard.
  func failTransaction() {
    guard let transaction, transaction.isExplicit else { return }
    transaction.isFailed = true
    let undo = transaction.savepoints.last?.undo ?? .everything
    rollBack(to: undo, transaction)
    if transaction.savepoints.isEmpty { settings.rollBack(to: settingsAtBegin) }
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
    cursors.removeAll { $0.transaction == transaction.id && $0.liveCount > undo.liveCount }
    transaction.heldLock = nil
    database.rowLocks.release(parts: ended, owner: transaction.id)
    database.locks.releaseAll(owner: number) { _, holder in ended.contains(holder.part) }
    catalogEditor.undoDefinitions(of: transaction, downTo: undo.catalogCount)
    transaction.undoDeferrals(to: undo)
    if let earlier = undo.settings { settings.rollBack(to: earlier) }
  }

  /// A point of a transaction to come back to.
  struct Undo {
    var liveCount = 0
    var catalogCount = 0
    var deferredCount = 0
    /// The number of SET CONSTRAINTS statements.
    var deferralCount = 0
    var settings: Settings?

    init(_ transaction: Transaction, settings: Settings? = nil) {
      liveCount = transaction.liveIDs.count
      catalogCount = transaction.catalogChanges.count
      deferredCount = transaction.deferredChecks.count
      deferralCount = transaction.earlierDeferrals.count
      self.settings = settings
    }

    private init() {}

    /// The transaction's beginning.
    static let everything = Undo()
  }

  func begin(isExplicit: Bool) throws(EngineError) {
    let id = database.transactions.begin()
    settingsAtBegin = settings
    let begun = Transaction(
      id: id, isolation: settings.defaultModes.isolation, isExplicit: isExplicit,
      startMicroseconds: evaluation.statementTime)
    begun.beganInRecovery = replication?.redo != nil
    begun.isReadOnly = settings.defaultModes.isReadOnly || begun.beganInRecovery
    begun.isDeferrable = settings.defaultModes.isDeferrable
    transaction = begun
  }

  /// - Parameter isInProcedure: the statement continues, and must see what it has committed.
  func commit(isInProcedure: Bool = false) throws(EngineError) {
    guard let transaction else { return }
    do throws(EngineError) {
      try runDeferredChecks(transaction)
      try catalogEditor.awaitRivals()
      if let tracked = transaction.serializable { try database.serializable.prepare(tracked) }
    } catch {
      if !error.isWait { rollBack() }
      throw error
    }
    do throws(EngineError) {
      try cursors.commit(transaction.id)
      try temporaryTables.runCommitActions()
    } catch {
      if !error.isWait { rollBack() }
      throw error
    }
    do throws(EngineError) { try complete(transaction, mayHold: !isInProcedure) } catch {
      if self.transaction === transaction { rollBack() }
      throw error
    }
    engine.checkpointIfDue(self)
  }

  /// Commits a transaction in whose way nothing stands but the disk.
  /// - Parameter mayHold: it stays invisible while it waits for synchronous standbys.
  func complete(_ transaction: Transaction, mayHold: Bool = false) throws(EngineError) {
    let isReplicated =
      replication != nil && !isHolder
      && (database.log.isWriting(transaction.id) || transaction.hasMovedSequence)
    try engine.makeDurable(transaction, of: self)
    if isReplicated, let wait = awaitStandbys(), mayHold { return hold(transaction, until: wait) }
    publish(transaction, process: number)
  }

  /// Makes a committed transaction visible to other sessions.
  /// - Parameter process: the sender that its notifications name.
  func publish(_ transaction: Transaction, process: Int) {
    if transaction.hasWritten { engine.noteCommit(by: self) }
    catalogEditor.publishDefinitions(of: transaction)
    if transaction.hasWritten { database.changeCount += 1 }
    database.transactions.end(transaction.liveIDs, as: .committed)
    database.commitCounts[databaseID, default: 0] += 1
    if settings.hasLocal { settings.endTransaction() }
    if let tracked = transaction.serializable { database.serializable.commit(tracked) }
    if !transaction.notifications.isEmpty { notifications.deliver(of: transaction, from: process) }
    finish(transaction)
  }

  func rollBack() {
    guard let transaction else { return }
    if transaction.hasWritten { noteRollback() }
    catalogEditor.undoDefinitions(of: transaction, downTo: 0)
    settings.rollBack(to: settingsAtBegin)
    engine.log(end: transaction.liveIDs, of: transaction)
    database.transactions.end(transaction.liveIDs, as: .aborted)
    database.rollbackCounts[databaseID, default: 0] += 1
    cursors.removeAll { $0.transaction == transaction.id }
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

  /// Checks what was put off until now.
  func runDeferredChecks(_ transaction: Transaction) throws(EngineError) {
    // What a trigger writes may itself put something off.
    while !transaction.deferredChecks.isEmpty {
      let due = transaction.deferredChecks
      transaction.deferredChecks = []
      do throws(EngineError) {
        try References.run(due, plainContext(), isAtCommit: true)
      } catch {
        // After a wait all of it is due again.
        if error.isWait { transaction.deferredChecks = due + transaction.deferredChecks }
        throw error
      }
    }
  }

  /// Checks what was put off but is to be checked at once from now on.
  func runImmediateChecks(_ transaction: Transaction) throws(EngineError) {
    let due = transaction.deferredChecks.filter { !$0.check.isDeferred(in: transaction) }
    try References.run(due, plainContext(), isAtCommit: true)
    transaction.deferredChecks.removeAll { !$0.check.isDeferred(in: transaction) }
  }

  /// Ends the transaction that the session stands for. It stays prepared if the disk refuses.
  func endHeld(isCommitted: Bool) throws(EngineError) {
    guard let transaction else { return }
    if isCommitted { return try complete(transaction) }
    try engine.makeRolledBack(transaction, of: self)
    rollBack()
  }

  /// The transaction is gone, and the database that it was of; a block waits for its ROLLBACK.
  func loseTransaction() {
    let isExplicit = transaction?.isExplicit == true
    transaction = nil
    guard isExplicit else { return }
    let empty = Transaction(
      id: database.transactions.begin(), isolation: .readCommitted, isExplicit: true,
      startMicroseconds: evaluation.statementTime)
    empty.isFailed = true
    transaction = empty
  }

  /// A commit failed, and its transaction is over.
  func forgetTransaction() { transaction = nil }
}
