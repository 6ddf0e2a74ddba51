import EngineAPI

/// The part of a router's session that is on one shard.
///
/// Its session runs no statements of its own. The router's statement calls into it, on the
/// router's fiber, after ``enter()`` has given it that statement's transaction state.
final class ShardBranch {
  let shard: Int
  /// Keeps a stopped shard's engine until the statements that use it have unwound.
  let engine: SQLEngine
  let session: SQLSession
  unowned let origin: SQLSession
  /// Nil unless the shard takes part in the router's transaction.
  private(set) var transaction: Transaction?
  /// The subtransactions, each with the router's ``Transaction/liveIDs`` count when it began.
  private var levels: [(liveCount: Int, id: TransactionID, undo: RollbackPoint)] = []

  init(_ shard: Int, _ engine: SQLEngine, of origin: SQLSession) {
    (self.shard, self.engine, self.origin) = (shard, engine, origin)
    session = engine.addSession(named: origin.name)
    session.branch = self
  }

  /// Joins the router's transaction, subtransaction and statement.
  func enter() throws(EngineError) {
    guard let parent = origin.transaction, let run = origin.run, !origin.fiber.isSuspended else {
      throw .unsupported("reading the shards outside a statement")
    }
    try requireTransaction()
    if session.run == nil {
      engine.stepCount += 1
      engine.finishRows(before: session)
      Autovacuum(engine: engine).runIfDue(at: engine.statementTime)
      session.evaluation.statementTime = origin.evaluation.statementTime
      session.run = StatementRun(run.statement, [], of: session)
    }
    (session.settings, session.security) = (origin.settings, origin.security)
    session.stack = origin.stack
    session.evaluation.transactionTime = origin.evaluation.transactionTime
    if transaction == nil { try session.begin(isExplicit: true) }
    transaction = session.transaction
    guard let transaction else { throw .internalError("no transaction") }
    (transaction.isolation, transaction.isReadOnly) = (parent.isolation, parent.isReadOnly)
    transaction.commandID = parent.commandID
    if parent.liveIDs.count > levels.last?.liveCount ?? 1 {
      let undo = RollbackPoint(transaction)
      transaction.writerID = session.database.transactions.begin(under: transaction.id)
      transaction.liveIDs.append(transaction.writerID)
      levels.append((parent.liveIDs.count, transaction.writerID, undo))
    }
    try awaitDefinitions()
    if transaction.snapshot == nil, let view = parent.snapshot {
      try awaitCopies(of: nil)
      // The shard has not tracked the conflicts since a part that was taken early.
      if parent.isolation == .serializable, view.shards?.part(in: session.database) != nil {
        throw .serialization("could not serialize access due to a change of a reference table")
      }
      session.takeView(transaction)
      transaction.snapshot = snapshot(for: view)
    }
  }

  /// A disk error makes a shard reload its data, which ends all of its transactions.
  func requireTransaction() throws(EngineError) {
    if let failure = engine.failure { throw failure }
    guard transaction != nil, session.transaction !== transaction || transaction?.isFailed == true
    else { return }
    throw .serialization("n\(shard + 1) has lost its part of the transaction")
  }

  /// A plan fits only the catalog that it was made from, so prepared definitions block the shard.
  private func awaitDefinitions() throws(EngineError) {
    let prepared = engine.prepared.compactMap(\.holder.transaction)
    guard let first = prepared.first(where: { !$0.catalogChanges.isEmpty }) else { return }
    try session.wait(forTransactions: [first.id])
  }

  /// Waits until the shard has committed the writes to reference tables that the router has.
  /// - Parameter tables: nil for all.
  func awaitCopies(of tables: [ObjectID]?) throws(EngineError) {
    let pending = engine.prepared.filter { part in
      !origin.engine.prepared.contains { $0.state.name == part.state.name }
        && part.state.locks.contains { lock in
          guard case .relation(let id) = lock.target, lock.mode >= .rowExclusive,
            tables?.contains(id) != false
          else { return false }
          return origin.catalog.relation(id).flatMap(origin.placement) == .copied
        }
    }.compactMap(\.holder.transaction?.id)
    if !pending.isEmpty { try session.wait(forTransactions: pending) }
  }

  /// Takes the locks that the router's session has on a table.
  func lock(_ table: ObjectID) throws(EngineError) {
    for holder in origin.database.locks.states[.relation(table)]?.holders ?? []
    where holder.owner == origin.number {
      try session.lockWhileRunning(table, holder.mode)
    }
  }

  /// Suspends the router's statement until a wait of ``session`` is over.
  func suspend() throws(EngineError) {
    do {
      engine.waiting.append(session)
      session.run?.waitStartMilliseconds = engine.environment.time.nowMilliseconds
      defer { engine.waiting.removeAll { $0 === session } }
      try origin.wait(for: .shard(shard))
    }
    session.run?.wait = nil
    try requireTransaction()
    try awaitDefinitions()
  }

  // MARK: - Snapshots

  private func snapshot(for view: MVCCSnapshot) -> MVCCSnapshot {
    view.shards?.take(shard, session.database) ?? session.freshSnapshot()
  }

  /// What one of the router's statements sees on this shard.
  func visibility(_ seen: Visibility) -> Visibility {
    Visibility(
      manager: session.database.transactions, snapshot: snapshot(for: seen.snapshot),
      transactionID: transaction?.id ?? 0, command: seen.command)
  }

  func context(for statement: ExecutionContext) -> ExecutionContext {
    ExecutionContext(
      session: session, visibility: visibility(statement.visibility),
      parameters: statement.parameters)
  }

  // MARK: - Ending

  /// Rolls back the work since the router's transaction had `liveCount` IDs.
  func rollBack(toLiveCount liveCount: Int) {
    guard liveCount > 0 else { return leave() }
    guard let transaction, session.transaction === transaction,
      let first = levels.firstIndex(where: { $0.liveCount > liveCount })
    else { return }
    session.rollBack(to: levels[first].undo, transaction)
    levels.removeSubrange(first...)
    transaction.writerID = levels.last?.id ?? transaction.id
  }

  /// Leaves the router's transaction, and rolls back unless the work is committed or prepared.
  func leave() {
    session.rollBack()
    (transaction, levels) = (nil, [])
    endStatement()
  }

  func endStatement() {
    (session.run, session.notices, session.evaluation.notices) = (nil, [], [])
    engine.resumeUnblocked()
    engine.freeDeadVersions()
  }
}

extension ShardBranch: ShardConnection {
  var runContext: any RunContext { session }

  func noteWrittenRows() { origin.branches?.work.hasWrittenRows = true }
}
