import EngineAPI
import SQLSyntax

/// The engine in which the clients of a sharded cluster have their sessions.
///
///     statement ─► binder, planner, triggers, routines ─┬─► Gather ────► plans on the shards
///                  (once, in the router)                ├─► RowWriter ─► the shard of each row
///                                                       └─► DefinitionShipment ─► every shard
///
/// It has the catalog, the sequences, the table locks and the rows of reference tables. Its heap of
/// a sharded table is empty. It has no WAL, and is rebuilt from a shard when the cluster opens.
///
/// Invariants:
/// 1. An object has the same ID here and on every shard, so a plan can run on any of them.
/// 2. A heap never changes its ``Placement``. A table that needs another one gets a new heap.
/// 3. A transaction commits here only after it has committed on the shards.
///
/// **Source:** Cubukcu et al., "Citus: Distributed PostgreSQL for Data-Intensive Applications",
/// SIGMOD 2021. **Differs:** Citus sends SQL text, and its coordinator is durable and can fail.
package final class RouterEngine {
  let sql: SQLEngine
  unowned let host: any ShardHost
  let keys: ShardKeyChoice
  /// By heap. A heap that is missing exists only here, as that of a temporary table does.
  var placements: [ObjectID: Placement] = [:]

  package var engine: any Engine { sql }

  /// - Parameter environment: its disk holds a copy of one shard.
  init(
    _ environment: Environment, _ inspector: any Inspector, keys: ShardKeyChoice,
    host: any ShardHost
  )
    throws(EngineError)
  {
    sql = try SQLEngine(environment: environment, inspector: inspector)
    (self.keys, self.host) = (keys, host)
    let database = sql.database
    (database.log.log, database.slots) = (nil, [:])
    do throws(DiskError) { try environment.disk.restore(DiskImage()) } catch {
      throw .device(error)
    }
    (sql.router, sql.statementQueue) = (self, StatementQueue(resumesWaits: true))
    try sql.withInternalSession { (session) throws(EngineError) in
      for table in database.catalog.userRelations where database.heaps[table.heap] != nil {
        placements[table.heap] = keys.placement(of: table, session)
        if session.shardKey(of: table) != nil { try session.discardRows(of: table) }
      }
    }
    for (_, shard) in runningShards { adoptCounters(of: shard.database) }
    for (_, shard) in runningShards { didStart(shard) }
  }

  /// A shard that was down, or that lost unsynced writes, is behind the others.
  private func adoptCounters(of shard: Database) {
    let database = sql.database
    database.catalog.numbers.skip(to: shard.catalog.numbers.nextID)
    for relation in database.catalog.userRelations {
      if let state = shard.sequences[relation.heap] { database.advance(relation, to: state) }
    }
  }

  var runningShards: [(number: Int, engine: SQLEngine)] {
    host.shards.compactMap { shard in (host.engine(of: shard) as? SQLEngine).map { (shard, $0) } }
  }

  func complete(_ snapshots: ShardSnapshots) {
    for (shard, engine) in runningShards { snapshots.take(shard, engine.database) }
  }

  /// - Throws: `0A000` if a table cannot be sharded by the column that was requested for it.
  package func checkTables() throws(EngineError) {
    if let name = sql.prepared.first?.state.name {
      throw .sql(
        .featureNotSupported, "cannot shard a database while transaction \"\(name)\" is prepared",
        hint: "Run COMMIT PREPARED or ROLLBACK PREPARED first.")
    }
    try sql.withInternalSession { (session) throws(EngineError) in
      for table in session.catalog.userRelations { try keys.check(table, session, host) }
    }
  }

  /// The committed tables, with their columns.
  package var tables: [(id: UInt32, name: String, columns: [String], isSharded: Bool)] {
    sql.database.catalog.userRelations.filter { $0.kind == .table && !$0.isTemporary }.map {
      ($0.id, $0.name, $0.liveColumns.map(\.column.name), placements[$0.heap]?.key != nil)
    }
  }

  // MARK: - Shards that start and stop

  package func didStart(_ engine: any Engine) {
    guard let shard = engine as? SQLEngine else { return }
    shard.routingEngine = sql
    for relation in sql.database.catalog.userRelations where !relation.isTemporary {
      copySequence(relation.heap, to: shard)
    }
  }

  /// Rolls back the transactions that had a branch on a shard.
  /// - Parameter error: ends their blocked statements.
  /// - Returns: the sessions that have lost a transaction block.
  package func didStop(_ shard: Int, _ error: EngineError) -> [String] {
    var lost: [String] = []
    let dropped = sql.sessions.map { ($0, $0.branches?.drop(shard) == true) }
    for (session, wasEnlisted) in dropped where wasEnlisted {
      if session.run?.wait != nil { sql.fail(session, error) }
      // A statement that still runs is committing, and has only read from the shard.
      guard session.run == nil, session.transaction != nil else { continue }
      session.rollBack()
      session.isGrouping = false
      lost.append(session.name)
    }
    return lost
  }

  /// The sessions that have a branch on a shard, or a cursor or snapshot that may still read it.
  package func sessions(using shard: Int) -> [String] {
    sql.sessions.filter { session in
      session.transaction?.heldSnapshots.isEmpty == false
        || session.transaction?.snapshot?.shards?.contains(shard) == true
        || session.branches?.enlisted.contains { $0.shard == shard } == true
    }.map(\.name)
  }

  /// Ends the router's part of a transaction that was in doubt, if there is one.
  package func endPrepared(_ name: String, commits: Bool) throws(EngineError) {
    shipSequences()
    try sql.endPrepared(name, commits: commits)
  }

  // MARK: - Sequences

  /// Logs the sequences that have advanced on every running shard.
  func shipSequences() {
    let log = sql.database.log
    guard log.hasAdvancedSequences else { return }
    for (_, shard) in runningShards {
      for id in log.advancedSequences { copySequence(id, to: shard) }
    }
    log.appendSequences([:])
  }

  func copySequence(_ id: ObjectID, to shard: SQLEngine) {
    // Each log has its own shift, on which the positions of its slots depend.
    guard id != WALPositions.shiftID else { return }
    guard let state = sql.database.sequences[id], shard.database.sequences[id] != state else {
      return
    }
    shard.database.setSequence(id, state, isTemporary: false)
  }

  // MARK: - Statements

  package func takeTraffic(of session: any Session) -> ShardTraffic {
    let branches = (session as? SQLSession)?.branches
    defer { branches?.traffic = ShardTraffic() }
    return branches?.traffic ?? ShardTraffic()
  }

  /// The blocked sessions that can continue, oldest first.
  package var unblockedSessions: [String] {
    sql.resumeUnblocked()
    return sql.unblockedSessions.map(\.name)
  }

  /// Continues a blocked statement, whose result becomes an event of ``engine``.
  package func continueStatement(of session: any Session) {
    _ = sql.continueStatement(of: session)
  }

  /// The session, or the global identifier of the prepared transaction, that a session waits for.
  package func blocker(of session: any Session) -> String? {
    guard let session = session as? SQLSession else { return nil }
    let waiter = session.branches?.waiting?.session ?? session
    guard let holder = waiter.engine.blocker(of: waiter) else { return nil }
    return waiter.engine.prepared.first { $0.holder === holder }?.state.name ?? holder.name
  }
}

extension Database {
  /// Moves a sequence to a state, unless it is already beyond that.
  func advance(_ sequence: Relation, to state: SequenceState) {
    guard let own = sequences[sequence.heap], let increment = sequence.sequence?.increment,
      own.last == state.last ? state.isCalled : (own.last < state.last) == (increment > 0)
    else { return }
    setSequence(sequence.heap, state, isTemporary: false)
  }
}
