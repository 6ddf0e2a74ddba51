import EngineAPI

/// Unique constraint checks.
extension RowWriter {
  /// Whether a write needs new index entries. As with PostgreSQL's HOT updates, either all indexes
  /// get an entry or, if no key changed, none does.
  func changesKeys(_ old: VersionedRow?, _ row: [SQLValue]) throws(EngineError) -> Bool {
    guard let before = old?.row else { return true }
    for index in plan.indexes + plan.lossyIndexes {
      let order = index.definition.order
      switch (try index.key(before, context), try index.key(row, context)) {
      case (nil, nil): continue
      case (let old?, let new?) where order.comparePrefix(old, new) == 0: continue
      default: return true
      }
    }
    return false
  }

  /// Whether an update leaves this index key unchanged, in which case it cannot create a duplicate.
  func isUnchanged(_ key: WritePlan.Key, of old: VersionedRow?, in index: WritePlan.Index)
    throws(EngineError)
    -> Bool
  {
    guard let old, index.hasEveryRow else { return false }
    return try index.treeKey(old.row, context)?.bytes.hasKey(of: key.bytes) == true
  }

  /// Finds a row version with the same key that may be live. NULLs are distinct unless the index is
  /// NULLS NOT DISTINCT.
  /// - Parameter old: the row version being replaced, which is ignored.
  func duplicate(of key: WritePlan.Key, _ definition: WritePlan.Index, except old: Int?) -> Int? {
    if key.hasNull, definition.isNullsDistinct { return nil }
    if definition.tree.isEntirelyBelow(key.bytes) { return nil }
    return definition.tree.versions(of: key.bytes).first { $0 != old && mayBeLive($0) }
  }

  /// On a gateway, fetches the stored rows that have the same unique key as one of these rows.
  func fetchDuplicates(of rows: [[SQLValue]], in index: WritePlan.Index) throws(EngineError) {
    guard index.isUnique else { return }
    var intervals: [KeyInterval] = []
    for row in rows {
      guard let key = try index.key(row, context),
        !index.isNullsDistinct || !key.contains(where: \.isNull)
      else { continue }
      intervals.append(KeyInterval(key, index.tree.order))
    }
    try database.remote?.fetch(intervals, in: index.storage, of: heap.id)
  }

  /// Whether a row version is live, or could be once the transactions in progress have ended.
  func mayBeLive(_ index: Int) -> Bool {
    let version = heap.version(index)
    return !version.isRemoved && effectiveStatus(of: version.xmin) != .aborted
      && (version.xmax == TransactionManager.none
        || effectiveStatus(of: version.xmax) != .committed)
  }

  /// Waits for another transaction that is inserting or deleting a row version.
  /// - Returns: whether it has waited. The caller must then search the index again.
  func waitForWriter(of index: Int) throws(EngineError) -> Bool {
    let version = heap.version(index)
    let writer = [version.xmin, version.xmax].first { effectiveStatus(of: $0) == .running }
    if let writer { try context.session.wait(forTransactions: [writer], of: nil) }
    return writer != nil
  }

  /// Checks a deferrable unique constraint: at most one live row may have `key`.
  /// - Throws: 23505 for a duplicate.
  func requireUnique(_ id: ObjectID, _ key: [SQLValue]) throws(EngineError) {
    while let index = try currentIndex(id) {
      try database.remote?.fetch(
        [KeyInterval(key, index.tree.order)], in: index.storage, of: heap.id)
      let encoded = WritePlan.Key(
        bytes: index.tree.key(key), hasNull: key.contains(where: \.isNull))
      guard let found = duplicate(of: encoded, index, except: nil),
        let other = duplicate(of: encoded, index, except: found)
      else { return }
      if try waitForWriter(of: found) { continue }
      if try !waitForWriter(of: other) { throw try uniqueViolation(key, index.definition) }
    }
  }

  /// Checks a deferrable exclusion constraint for one row version.
  func checkExclusion(_ id: ObjectID, _ version: Int) throws(EngineError) {
    let row = stored(version)
    while let index = try currentIndex(id),
      let rival = try findConflict(of: row, index, except: version)
    {
      if try !waitForWriter(of: rival) { throw try exclusionViolation(row, rival, index) }
    }
  }

  private func currentIndex(_ id: ObjectID) throws(EngineError) -> WritePlan.Index? {
    try refreshPlan()
    return plan.indexes.first { $0.definition.id == id }
  }

  /// Returns a transaction's status, treating the current transaction and its subtransactions as
  /// committed.
  func effectiveStatus(of id: TransactionID) -> TransactionManager.Status {
    let status = database.transactions.status(of: id)
    let isOwn = status == .running && database.transactions.topLevelID(of: id) == transaction.id
    return isOwn ? .committed : status
  }
}
