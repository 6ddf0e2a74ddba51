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

  /// Finds a live row version with the same key. NULLs are distinct unless the index is NULLS NOT
  /// DISTINCT.
  /// - Parameter old: the row version being replaced, which is ignored.
  /// - Throws: `mustWait` if the result depends on a transaction in progress.
  func duplicate(of key: WritePlan.Key, _ definition: WritePlan.Index, except old: Int?)
    throws(EngineError) -> Int?
  {
    if key.hasNull, definition.isNullsDistinct { return nil }
    if definition.tree.isEntirelyBelow(key.bytes) { return nil }
    for index in definition.tree.versions(of: key.bytes) where index != old {
      if try isLive(index) { return index }
    }
    return nil
  }

  /// Whether a row version is live: its insert has committed and no delete of it has.
  /// - Throws: `mustWait` if the result depends on a transaction in progress.
  func isLive(_ index: Int) throws(EngineError) -> Bool {
    let version = heap.version(index)
    switch effectiveStatus(of: version.xmin) {
    case .aborted: return false
    case .running: throw context.session.wait(forTransactions: [version.xmin])
    case .committed: break
    }
    guard version.xmax != TransactionManager.none else { return true }
    switch effectiveStatus(of: version.xmax) {
    case .aborted: return true
    case .running: throw context.session.wait(forTransactions: [version.xmax])
    case .committed: return false
    }
  }

  /// Checks a deferrable unique constraint: at most one live row may have `key`.
  /// - Throws: 23505 for a duplicate; `mustWait` if the result depends on a transaction in
  ///   progress.
  func requireUnique(_ id: ObjectID, _ key: [SQLValue]) throws(EngineError) {
    guard let index = plan.indexes.first(where: { $0.definition.id == id }) else { return }
    let encoded = WritePlan.Key(
      bytes: index.tree.key(key), hasNull: key.contains(where: \.isNull))
    guard let found = try duplicate(of: encoded, index, except: nil),
      try duplicate(of: encoded, index, except: found) != nil
    else { return }
    throw try uniqueViolation(key, index.definition)
  }

  /// Checks a deferrable exclusion constraint for one row version.
  func checkExclusion(_ id: ObjectID, _ version: Int) throws(EngineError) {
    guard let index = plan.indexes.first(where: { $0.definition.id == id }) else { return }
    try checkExclusion(stored(version), index, except: version)
  }

  /// Returns a transaction's status, treating the current transaction and its subtransactions as
  /// committed.
  func effectiveStatus(of id: TransactionID) -> TransactionManager.Status {
    let status = database.transactions.status(of: id)
    let isOwn = status == .running && database.transactions.topLevelID(of: id) == transaction.id
    return isOwn ? .committed : status
  }
}
