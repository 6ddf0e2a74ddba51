import EngineAPI
import SQLSyntax

/// Updates and deletes of rows that other transactions may have changed concurrently.
extension RowWriter {
  /// Updates a row that the statement has read.
  /// - Parameter recheck: given the newest version of a concurrently updated row, returns its
  ///   assignments, or nil if it no longer matches.
  /// - Returns: the updated row, or nil if nothing was updated.
  func update(
    _ version: Int, _ changes: [(Int, SQLValue)], moves: Mover? = nil,
    recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    let before = stored(version)
    if let triggers, triggers.has(.before, .update) {
      return try updateWithTriggers(version, before, changes, moves, recheck)
    }
    let after = Self.merged(before, changes)
    return try update(version, from: before, to: after, moves: moves, recheck: recheck)
  }

  /// Like ``update(_:_:moves:recheck:)``, for tables without BEFORE UPDATE row triggers.
  func update(
    _ version: Int, from before: [SQLValue], to after: [SQLValue], moves: Mover? = nil,
    recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    let (row, claims) = (try complete(after, from: before), claims)
    let strength = claims.strength(of: before, row)
    switch try claims.claim(version, strength, keepsLock: false) {
    case .gone:
      try rejectTriggeredChange(of: version, "updated")
      return nil
    case .current:
      return try claims.holding(version, strength) { () throws(EngineError) in
        try replace(VersionedRow(index: version, row: before), row, moves: moves)
      }
    case .changed(let newest):
      guard let changes = try recheck(newest) else { return nil }
      let old = VersionedRow(index: newest, row: stored(newest))
      return try replace(old, try complete(Self.merged(old.row, changes)), moves: moves)
    }
  }

  /// Like ``update(_:_:moves:recheck:)``, for tables with BEFORE UPDATE row triggers. The row is
  /// locked before they fire.
  private func updateWithTriggers(
    _ version: Int, _ before: [SQLValue], _ changes: [(Int, SQLValue)], _ moves: Mover?,
    _ recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    var version = version
    var changes = changes
    let strength = claims.strength(of: before, Self.merged(before, changes))
    switch try claims.claim(version, strength, keepsLock: true) {
    case .gone:
      try rejectTriggeredChange(of: version, "updated")
      return nil
    case .current: break
    case .changed(let newest):
      guard let again = try recheck(newest) else { return nil }
      version = newest
      changes = again
    }
    let old = stored(version)
    guard
      let row = try fireBeforeUpdate(
        version, old, Self.merged(old, changes))
    else { return nil }
    return try replace(VersionedRow(index: version, row: old), try complete(row), moves: moves)
  }

  /// Fires BEFORE UPDATE row triggers and returns the resulting row, or nil if a trigger skips the
  /// update.
  func fireBeforeUpdate(
    _ version: Int, _ old: [SQLValue], _ new: [SQLValue]
  ) throws(EngineError) -> [SQLValue]? {
    guard let triggers, triggers.has(.before, .update) else { return new }
    var new = new
    // Generated columns are computed after the triggers have run.
    for item in plan.generated { new[item.attribute] = .null }
    let row = try triggers.fireRow(.before, .update, old: old, new: new)
    if row != nil { try requireUntouched(version, "updated") }
    return row
  }

  /// Throws if a BEFORE trigger has modified the row that it was fired for.
  private func requireUntouched(_ version: Int, _ word: String) throws(EngineError) {
    let xmax = heap.version(version).xmax
    guard xmax != TransactionManager.none, effectiveStatus(of: xmax) == .committed else { return }
    throw .sql(
      .triggeredDataChangeViolation,
      "tuple to be \(word) was already modified by an operation triggered by the current command",
      hint: "Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes to "
        + "other rows.")
  }

  /// A statement skips a row that it has already changed itself. If one of its triggers or
  /// functions made that change, skipping would lose the statement's own.
  private func rejectTriggeredChange(of index: Int, _ word: String) throws(EngineError) {
    let version = heap.version(index)
    guard !version.isRemoved, version.xmax != TransactionManager.none,
      database.transactions.topLevelID(of: version.xmax) == transaction.id,
      version.cmax > statement.visibility.command,
      !statement.afterTriggers.commandIDs.contains(version.cmax)
    else { return }
    try requireUntouched(index, word)
  }

  /// Call when a row is updated or deleted.
  @inline(__always)
  func noteCommandID() {
    guard transaction.commandID != statement.visibility.command else { return }
    statement.afterTriggers.commandIDs.insert(transaction.commandID)
  }

  private static func merged(_ row: [SQLValue], _ changes: [(Int, SQLValue)]) -> [SQLValue] {
    var row = row
    for (attribute, value) in changes { row[attribute] = value }
    return row
  }

  /// Replaces a row version that the transaction has locked with a new version.
  func replace(_ old: VersionedRow, _ row: [SQLValue], moves: Mover?) throws(EngineError)
    -> [SQLValue]?
  {
    try requireSameShardKey(old.row, row)
    if let partition, try !partition.accepts(row) {
      guard let moves else {
        throw .partitionViolation(relation, row: try describe(row), context.session)
      }
      if let triggers, triggers.has(.before, .delete) {
        guard try triggers.fireRow(.before, .delete, old: old.row, new: nil) != nil else {
          return nil
        }
        try requireUntouched(old.index, "deleted")
      }
      try expire(old.index, isMove: true)
      try queueEvents(.delete, old: old, new: row, isMove: true)
      try moves(row)
      return row
    }
    while try !write(row, replacing: old) {}
    try queueEvents(.update, old: old, new: row)
    return row
  }

  /// Inserts an updated row into its new partition.
  typealias Mover = ([SQLValue]) throws(EngineError) -> Void

  /// Locks a row that the statement has read, before MERGE commits to an action for it.
  /// - Parameter changes: the assignments, or nil for a delete.
  func claim(_ version: Int, toChange changes: [(Int, SQLValue)]?) throws(EngineError) -> RowClaim {
    let before = stored(version)
    let strength = changes.map { claims.strength(of: before, Self.merged(before, $0)) }
    // A function in a constraint or a policy could wait before the row is written.
    let keepsLock = !plan.checks.isEmpty || !plan.generated.isEmpty || policies != nil
    try rejectTriggeredChange(of: version, "updated or deleted")
    return try claims.claim(version, strength ?? .update, keepsLock: keepsLock)
  }

  /// Deletes a row that the statement has read.
  /// - Parameter recheck: given the newest version of a concurrently updated row, returns whether
  ///   it still matches.
  /// - Returns: the deleted row, or nil if nothing was deleted.
  func delete(_ version: Int, recheck: (Int) throws(EngineError) -> Bool) throws(EngineError)
    -> [SQLValue]?
  {
    var version = version
    switch try claims.claim(version, .update, keepsLock: false) {
    case .gone:
      try rejectTriggeredChange(of: version, "deleted")
      return nil
    case .current: break
    case .changed(let newest):
      guard try recheck(newest) else { return nil }
      version = newest
    }
    let before = stored(version)
    if let triggers, triggers.has(.before, .delete) {
      let row = try claims.holding(version, .update) { () throws(EngineError) in
        try triggers.fireRow(.before, .delete, old: before, new: nil)
      }
      guard row != nil else { return nil }
      try requireUntouched(version, "deleted")
    }
    try expire(version)
    lastVersion = version
    try queueEvents(.delete, old: VersionedRow(index: version, row: before), new: nil)
    return before
  }
}
