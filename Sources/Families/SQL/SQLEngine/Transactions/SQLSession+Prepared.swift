import Core
import SQLSyntax

/// PREPARE TRANSACTION, COMMIT PREPARED, ROLLBACK PREPARED.
///
/// **Source:** PostgreSQL 15, xact.c (PrepareTransaction) and twophase.c.
extension SQLSession {
  /// What fails here rolls the transaction back, as the manual says.
  func prepareTransaction(_ name: String) throws(EngineError) -> Outcome {
    guard let transaction else {
      return .tag("ROLLBACK", notices: ["there is no transaction in progress"])
    }
    guard !transaction.isFailed else {
      rollBack()
      return tag("ROLLBACK")
    }
    let state: PreparedTransaction.State
    do throws(EngineError) {
      try runDeferredChecks(transaction)
      try awaitRivals()
      try refusePreparing(transaction)
      try refuseName(name)
      state = preparedState(name, transaction)
      if let tracked = transaction.serializable { try database.serializable.prepare(tracked) }
      try endCursors(isCommitted: true, of: transaction.id)
      try engine.makePrepared(transaction, of: self, state)
    } catch {
      if !error.isWait, self.transaction === transaction { rollBack() }
      throw error
    }
    let prepared = PreparedTransaction(
      state, transaction, preparedAt: evaluation.statementTime, engine)
    engine.prepared.append(prepared)
    database.locks.handOver(from: number, to: prepared.holder.number, part: transaction.id)
    self.transaction = nil
    if settings.hasLocal { settings.endTransaction() }
    engine.checkpointIfDue(self)
    return tag("PREPARE TRANSACTION")
  }

  private func preparedState(_ name: String, _ transaction: Transaction)
    -> PreparedTransaction.State
  {
    let rowLocks = database.rowLocks
    return PreparedTransaction.State(
      name: name, owner: currentRole.id, database: databaseID,
      isSerializable: transaction.serializable != nil,
      locks: database.locks.held(by: number).filter { !$0.holder.isOfSession }.map {
        PreparedTransaction.Lock(target: $0.target, mode: $0.holder.mode)
      },
      rowLocks: rowLocks.rows(of: transaction.id).flatMap { row in
        (rowLocks.holders[row] ?? []).filter { $0.owner == transaction.id }.map {
          PreparedTransaction.RowLock(row: row, strength: $0.strength)
        }
      })
  }

  /// What ends with the session can't outlast it.
  private func refusePreparing(_ transaction: Transaction) throws(EngineError) {
    func refusal(_ what: String) -> EngineError { .sql("0A000", "cannot PREPARE " + what) }
    if transaction.hasNotified {
      throw refusal("a transaction that has executed LISTEN, UNLISTEN, or NOTIFY")
    }
    if cursors.values.contains(where: { $0.isHeld && $0.transaction == transaction.id }) {
      throw refusal("a transaction that has created a cursor WITH HOLD")
    }
    let held = database.locks.held(by: number)
    let usesTemporary =
      held.contains { lock in
        if case .relation(let id) = lock.target, !lock.holder.isOfSession { return isTemporary(id) }
        return false
      }
      || transaction.catalogChanges.contains { change in
        (change.after ?? change.before).map { Catalog.isTemporary($0.schemaID) } ?? false
      }
    if usesTemporary { throw refusal("a transaction that has operated on temporary objects") }
    let ofSession = Set(held.filter(\.holder.isOfSession).map(\.target))
    if held.contains(where: { !$0.holder.isOfSession && ofSession.contains($0.target) }) {
      throw refusal(
        "while holding both session-level and transaction-level locks on the same object")
    }
  }

  private func refuseName(_ name: String) throws(EngineError) {
    if name.utf8.count > PreparedTransaction.nameLengthMax {
      throw .sql("22023", "transaction identifier \"\(name)\" is too long")
    }
    if engine.prepared.contains(where: { $0.state.name == name }) {
      throw .sql("42710", "transaction identifier \"\(name)\" is already in use")
    }
    if engine.prepared.count >= PreparedTransaction.countMax {
      throw .sql(
        "53200", "maximum number of prepared transactions reached",
        hint: "COMMIT PREPARED or ROLLBACK PREPARED makes room: max_prepared_transactions is "
          + "\(PreparedTransaction.countMax).")
    }
  }

  /// COMMIT PREPARED and ROLLBACK PREPARED.
  func endPrepared(_ name: String, isCommitted: Bool) throws(EngineError) -> Outcome {
    let words = isCommitted ? "COMMIT PREPARED" : "ROLLBACK PREPARED"
    if transaction?.isFailed == true { throw .failedTransaction() }
    try refuseBlock(words)
    guard let prepared = engine.prepared.first(where: { $0.state.name == name }) else {
      throw .sql("42704", "prepared transaction with identifier \"\(name)\" does not exist")
    }
    guard isSuperuser || currentRole.id == prepared.state.owner else {
      throw .sql(
        "42501", "permission denied to finish prepared transaction",
        hint: "Must be superuser or the user that prepared the transaction.")
    }
    guard prepared.state.database == databaseID else {
      throw .sql(
        "0A000", "prepared transaction belongs to another database",
        hint: "Connect to the database where the transaction was prepared to finish it.")
    }
    try prepared.holder.endHeld(isCommitted: isCommitted)
    engine.prepared.removeAll { $0.holder === prepared.holder }
    prepared.holder.letGo()
    engine.checkpointIfDue(self)
    return tag(words)
  }

  /// Ends the transaction that the session stands for. It stays prepared if the disk refuses.
  private func endHeld(isCommitted: Bool) throws(EngineError) {
    guard let transaction else { return }
    if isCommitted { return try complete(transaction) }
    try engine.makeRolledBack(transaction, of: self)
    rollBack()
  }
}
