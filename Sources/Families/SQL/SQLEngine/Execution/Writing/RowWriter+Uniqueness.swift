import EngineAPI

/// Keys that one row at most may have.
extension RowWriter {
  /// Whether a change enters a row into the indexes of its table: all or none, as in PostgreSQL,
  /// where a change beside the keys stays on its page.
  func changesKeys(_ old: Seen?, _ row: [SQLValue]) throws(EngineError) -> Bool {
    guard let before = old?.row else { return true }
    for index in plan.indexes {
      let order = index.definition.order
      switch (try index.key(before, context), try index.key(row, context)) {
      case (nil, nil): continue
      case (let old?, let new?) where order.comparePrefix(old, new) == 0: continue
      default: return true
      }
    }
    return false
  }

  /// Whether a row has had a key before it was changed: then no other row has it, or is about to.
  func keeps(_ key: WritePlan.Key, of old: Seen?, in index: WritePlan.Index) throws(EngineError)
    -> Bool
  {
    guard let old, index.hasEveryRow else { return false }
    return try index.treeKey(old.row, context)?.bytes.hasKey(of: key.bytes) == true
  }

  /// A version with the same key that is not gone; NULLs differ from each other.
  /// - Parameter old: a version that makes room.
  /// - Throws: `mustWait` while another transaction has not decided about one.
  func duplicate(of key: WritePlan.Key, _ definition: WritePlan.Index, except old: Int?)
    throws(EngineError) -> Int?
  {
    if key.hasNull, definition.isNullsDistinct { return nil }
    if definition.tree.isBelow(key.bytes) { return nil }
    for index in definition.tree.versions(of: key.bytes) where index != old {
      if try isThere(index) { return index }
    }
    return nil
  }

  /// Whether a version is not gone.
  /// - Throws: `mustWait` while another transaction has not decided about it.
  func isThere(_ index: Int) throws(EngineError) -> Bool {
    let version = heap.version(index)
    switch fate(of: version.xmin) {
    case .aborted: return false
    case .running: throw context.session.wait(forParts: [version.xmin])
    case .committed: break
    }
    guard version.xmax != TransactionManager.none else { return true }
    switch fate(of: version.xmax) {
    case .aborted: return true
    case .running: throw context.session.wait(forParts: [version.xmax])
    case .committed: return false
    }
  }

  /// Sees that one row at most has a key of an index whose constraint is checked late.
  /// - Throws: 23505; `mustWait` while another transaction has not decided about such a row.
  func requireUnique(_ id: ObjectID, _ key: [SQLValue]) throws(EngineError) {
    guard let index = plan.indexes.first(where: { $0.definition.id == id }) else { return }
    let encoded = WritePlan.Key(
      bytes: index.tree.key(key), hasNull: key.contains(where: \.isNull))
    guard let found = try duplicate(of: encoded, index, except: nil),
      try duplicate(of: encoded, index, except: found) != nil
    else { return }
    throw try taken(key, index.definition)
  }

  /// Sees that no row is beside another that an EXCLUDE constraint keeps apart, when that is
  /// checked late.
  func requireAlone(_ id: ObjectID, _ version: Int) throws(EngineError) {
    guard let index = plan.indexes.first(where: { $0.definition.id == id }) else { return }
    try requireAlone(stored(version), index, except: version)
  }

  /// What became of a transaction, as this one has to see it: what it did itself is done.
  func fate(of id: TransactionID) -> TransactionManager.Status {
    let status = database.transactions.status(of: id)
    let isOwn = status == .running && database.transactions.top(of: id) == transaction.id
    return isOwn ? .committed : status
  }
}
