import EngineAPI

/// Makes REINDEX and queries wait for each other.
///
/// PostgreSQL's planner takes an AccessShareLock on every index of a table, whether or not the plan
/// uses it. REINDEX locks the index exclusively, so it blocks practically every query on the table.
///
/// **Source:** PostgreSQL 15, plancat.c (`get_relation_info`). **Differs:** a query's index locks
/// are implied by its table lock, and enter the lock table only when a REINDEX conflicts with them.
struct IndexLocks {
  let session: any BindingContext

  /// Waits for the open transactions that have read the indexes' tables, and blocks new readers.
  func lockExclusively(_ indexes: [IndexDefinition]) throws(EngineError) {
    let (database, locks) = (session.database, session.database.locks)
    let targets = indexes.map { LockTarget.relation($0.id) }
    for index in indexes {
      guard let table = session.catalog.relation(index.relation) else { continue }
      let tables = [table.id] + session.catalog.ancestors(of: table).map(\.id)
      for holder in tables.flatMap({ locks.states[.relation($0)]?.holders ?? [] })
      where holder.owner != session.number && holder.mode <= .rowShare {
        // A reader that arrived while this statement waited is queued behind it.
        if let awaited = locks.waiting[holder.owner], targets.contains(awaited) { continue }
        _ = locks.acquire(
          .relation(index.id), .accessShare, owner: holder.owner,
          subtransaction: holder.subtransaction)
      }
    }
    for index in indexes {
      if let table = session.catalog.relation(index.relation),
        !database.contendedIndexes.contains(where: { $0.index == index.id })
      {
        let tables = [table.id] + session.catalog.ancestors(of: table).map(\.id)
        database.contendedIndexes.append(ContendedIndex(index: index.id, tables: tables))
      }
      try session.lock(index.id, .accessExclusive)
    }
  }

  /// Waits until no REINDEX holds or awaits an index of the table.
  fileprivate func lockIndexes(of table: ObjectID) throws(EngineError) {
    let database = session.database
    database.contendedIndexes.removeAll { contended in
      guard let state = database.locks.states[.relation(contended.index)] else { return true }
      return state.queue.isEmpty && !state.holders.contains { $0.mode == .accessExclusive }
    }
    for contended in database.contendedIndexes where contended.tables.contains(table) {
      try session.lock(contended.index, .accessShare)
    }
  }
}

extension BindingContext {
  /// Locks a table that a plan reads or writes, together with its indexes.
  func lockWithIndexes(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    try lock(relation, mode)
    guard !database.contendedIndexes.isEmpty else { return }
    try IndexLocks(session: self).lockIndexes(of: relation)
  }
}
