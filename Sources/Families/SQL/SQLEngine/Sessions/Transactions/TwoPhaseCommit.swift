import EngineAPI
import SQLSyntax

/// Runs PREPARE TRANSACTION, COMMIT PREPARED and ROLLBACK PREPARED. See ``PreparedTransaction``.
///
/// **Source:** PostgreSQL 15, xact.c (PrepareTransaction) and twophase.c.
struct TwoPhaseCommit {
  let session: SQLSession

  /// Runs PREPARE TRANSACTION. As in PostgreSQL, any failure rolls the transaction back.
  func prepareTransaction(_ name: String) throws(EngineError) -> Outcome {
    guard let transaction = session.transaction else {
      return .tag("ROLLBACK", notices: [.noTransaction])
    }
    guard !transaction.isFailed else {
      session.rollBack()
      return session.tag("ROLLBACK")
    }
    do throws(EngineError) {
      try session.refuseDuringRecovery("PREPARE TRANSACTION")
      try session.runDeferredChecks(transaction)
      try session.catalogEditor.awaitConflictingDDL()
      try requirePreparable(transaction)
      try validateName(name)
      let state = preparedState(name, transaction)
      if let tracked = transaction.serializable {
        try session.database.serializable.prepare(tracked)
      }
      try session.cursors.commit(transaction.id)
      try session.engine.logPrepare(transaction, of: session, state)
    } catch {
      if session.transaction === transaction { session.rollBack() }
      throw error
    }
    detach(transaction, as: name)
    session.awaitStandbys()
    session.engine.checkpointIfDue(session)
    return session.tag("PREPARE TRANSACTION")
  }

  /// Moves a transaction and its locks from the session to a holder.
  func detach(_ transaction: Transaction, as name: String) {
    let prepared = PreparedTransaction(
      preparedState(name, transaction), transaction, preparedAt: session.evaluation.statementTime,
      session.engine)
    session.engine.prepared.append(prepared)
    session.database.locks.transfer(
      from: session.number, to: prepared.holder.number, subtransaction: transaction.id)
    session.transaction = nil
    if session.settings.hasLocal { session.settings.endTransaction() }
  }

  private func preparedState(_ name: String, _ transaction: Transaction)
    -> PreparedState
  {
    let rowLocks = session.database.rowLocks
    return PreparedState(
      name: name, owner: session.roles.current.id, database: session.databaseID,
      isSerializable: transaction.serializable != nil,
      locks: session.database.locks.held(by: session.number).filter { !$0.holder.isSessionLevel }
        .map {
          PreparedState.Lock(target: $0.target, mode: $0.holder.mode)
        },
      rowLocks: rowLocks.rows(of: transaction.id).flatMap { row in
        (rowLocks.holders[row] ?? []).filter { $0.owner == transaction.id }.map {
          PreparedState.RowLock(row: row, strength: $0.strength)
        }
      })
  }

  /// Rejects a transaction that uses session-level state, which a prepared transaction cannot keep.
  private func requirePreparable(_ transaction: Transaction) throws(EngineError) {
    func refusal(_ what: String) -> EngineError {
      .sql(.featureNotSupported, "cannot PREPARE " + what)
    }
    if transaction.hasNotified {
      throw refusal("a transaction that has executed LISTEN, UNLISTEN, or NOTIFY")
    }
    let cursors = session.cursors.sorted.map(\.value)
    if cursors.contains(where: { $0.isHeld && $0.transaction == transaction.id }) {
      throw refusal("a transaction that has created a cursor WITH HOLD")
    }
    let held = session.database.locks.held(by: session.number)
    let usesTemporary =
      held.contains { lock in
        if case .relation(let id) = lock.target, !lock.holder.isSessionLevel {
          return session.catalog.isTemporary(relation: id)
        }
        return false
      }
      || transaction.catalogChanges.contains { change in
        (change.after ?? change.before).map { Catalog.isTemporary($0.schemaID) } ?? false
      }
    if usesTemporary { throw refusal("a transaction that has operated on temporary objects") }
    let ofSession = Set(held.filter(\.holder.isSessionLevel).map(\.target))
    if held.contains(where: { !$0.holder.isSessionLevel && ofSession.contains($0.target) }) {
      throw refusal(
        "while holding both session-level and transaction-level locks on the same object")
    }
  }

  private func validateName(_ name: String) throws(EngineError) {
    if name.utf8.count > PreparedTransaction.nameLengthMax {
      throw .sql(.invalidParameterValue, "transaction identifier \"\(name)\" is too long")
    }
    if session.engine.prepared.contains(where: { $0.state.name == name }) {
      throw .sql(.duplicateObject, "transaction identifier \"\(name)\" is already in use")
    }
    let countMax = ServerLimits(session: session).value("max_prepared_transactions")
    if countMax == 0 {
      throw .sql(
        .objectNotInPrerequisiteState, "prepared transactions are disabled",
        hint: "Set max_prepared_transactions to a nonzero value.")
    }
    if session.engine.prepared.count >= countMax {
      throw .sql(
        .outOfMemory, "maximum number of prepared transactions reached",
        hint: "COMMIT PREPARED or ROLLBACK PREPARED makes room: max_prepared_transactions is "
          + "\(countMax).")
    }
  }

  /// Runs COMMIT PREPARED or ROLLBACK PREPARED.
  func endPrepared(_ name: String, isCommitted: Bool) throws(EngineError) -> Outcome {
    let words = isCommitted ? "COMMIT PREPARED" : "ROLLBACK PREPARED"
    if session.transaction?.isFailed == true { throw .failedTransaction() }
    try session.refuseDuringRecovery(words)
    if session.branches != nil {
      throw .sql(.featureNotSupported, "\(words) is not supported on shards")
    }
    try session.preventInTransactionBlock(words)
    guard let prepared = session.engine.prepared.first(where: { $0.state.name == name }) else {
      throw .sql(
        .undefinedObject, "prepared transaction with identifier \"\(name)\" does not exist")
    }
    guard session.roles.isSuperuser || session.roles.current.id == prepared.state.owner else {
      throw .sql(
        .insufficientPrivilege, "permission denied to finish prepared transaction",
        hint: "Must be superuser or the user that prepared the transaction.")
    }
    guard prepared.state.database == session.databaseID else {
      throw .sql(
        .featureNotSupported, "prepared transaction belongs to another database",
        hint: "Connect to the database where the transaction was prepared to finish it.")
    }
    try prepared.holder.endHeld(isCommitted: isCommitted)
    session.engine.prepared.removeAll { $0.holder === prepared.holder }
    prepared.holder.tearDown()
    session.awaitStandbys()
    session.engine.checkpointIfDue(session)
    return session.tag(words)
  }
}
