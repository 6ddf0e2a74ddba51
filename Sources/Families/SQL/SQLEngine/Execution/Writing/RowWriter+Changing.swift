import EngineAPI

/// Rows that a statement saw, and that others may have changed since.
extension RowWriter {
  /// Changes a row that the statement saw.
  /// - Parameter recheck: what the changes are if others have made the row another version; nil if
  ///   the row is no longer one to change.
  /// - Returns: the row as it is now; nil if nothing was changed.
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

  /// As ``update(_:_:moves:recheck:)``, where no trigger sees the row before it is changed.
  func update(
    _ version: Int, from before: [SQLValue], to after: [SQLValue], moves: Mover? = nil,
    recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    let (row, claims) = (try complete(after), claims)
    switch try claims.claim(version, claims.strength(of: before, row), keeps: false) {
    case .gone: return nil
    case .current:
      return try replace(Seen(index: version, row: before), row, moves: moves)
    case .changed(let newest):
      guard let changes = try recheck(newest) else { return nil }
      let old = Seen(index: newest, row: stored(newest))
      return try replace(old, try complete(Self.merged(old.row, changes)), moves: moves)
    }
  }

  /// As ``update(_:_:moves:recheck:)``, where triggers see the row before it is changed: so it is
  /// locked first.
  private func updateWithTriggers(
    _ version: Int, _ before: [SQLValue], _ changes: [(Int, SQLValue)], _ moves: Mover?,
    _ recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    var version = version
    var changes = changes
    let strength = claims.strength(of: before, Self.merged(before, changes))
    switch try claims.claim(version, strength, keeps: true) {
    case .gone: return nil
    case .current: break
    case .changed(let newest):
      guard let again = try recheck(newest) else { return nil }
      version = newest
      changes = again
    }
    let old = stored(version)
    guard
      let row = try firedUpdate(
        version, old, Self.merged(old, changes), Set(changes.map(\.0)))
    else { return nil }
    return try replace(Seen(index: version, row: old), try complete(row), moves: moves)
  }

  /// The new row as BEFORE UPDATE triggers leave it; nil if they say that nothing is to be done.
  func firedUpdate(
    _ version: Int, _ old: [SQLValue], _ new: [SQLValue], _ changed: Set<Int>
  ) throws(EngineError) -> [SQLValue]? {
    guard let triggers, triggers.has(.before, .update) else { return new }
    var new = new
    // They are computed from what the triggers leave.
    for item in plan.generated { new[item.attribute] = .null }
    let row = try triggers.fireRow(.before, .update, old: old, new: new, changed: changed)
    if row != nil { try requireUntouched(version, "updated") }
    return row
  }

  /// A trigger may have changed the very row that it was asked about.
  private func requireUntouched(_ version: Int, _ word: String) throws(EngineError) {
    guard context.session.run?.journal.isReplaying != true else { return }
    let xmax = heap.version(version).xmax
    guard xmax != TransactionManager.none, fate(of: xmax) == .committed else { return }
    throw .sql(
      "27000",
      "tuple to be \(word) was already modified by an operation triggered by the current command",
      hint: "Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes to "
        + "other rows.")
  }

  private static func merged(_ row: [SQLValue], _ changes: [(Int, SQLValue)]) -> [SQLValue] {
    var row = row
    for (attribute, value) in changes { row[attribute] = value }
    return row
  }

  /// Puts a new version in the place of one that the transaction has got hold of.
  func replace(_ old: Seen, _ row: [SQLValue], moves: Mover?) throws(EngineError)
    -> [SQLValue]
  {
    try requireSameShardKey(old.row, row)
    if let partition, try !partition.accepts(row) {
      guard let moves else {
        throw .partitionViolation(relation, row: try describe(row), context.session)
      }
      try remove(old.index, old.row, movedTo: row)
      try moves(row)
      return row
    }
    try write(row, replacing: old)
    try noteReferences(before: old.row, after: row)
    triggers?.note(.update, old: old.row, new: row)
    return row
  }

  /// Where a row goes that belongs in another partition after an update.
  typealias Mover = ([SQLValue]) throws(EngineError) -> Void

  /// Takes a row out that goes on in another partition.
  private func remove(_ version: Int, _ before: [SQLValue], movedTo row: [SQLValue])
    throws(EngineError)
  {
    if let triggers, triggers.has(.before, .delete) {
      guard try triggers.fireRow(.before, .delete, old: before, new: nil) != nil else { return }
    }
    try end(version, isMove: true)
    try noteReferences(before: before, after: row)
    triggers?.note(.delete, old: before, new: nil)
  }

  /// Gets hold of a row that the statement saw, before it is decided what becomes of it: what
  /// MERGE does.
  /// - Parameter changes: nil for a deletion.
  func claim(_ version: Int, toChange changes: [(Int, SQLValue)]?) throws(EngineError) -> RowClaim {
    let before = stored(version)
    let strength = changes.map { claims.strength(of: before, Self.merged(before, $0)) }
    return try claims.claim(version, strength ?? .update, keeps: false)
  }

  /// Deletes a row that the statement saw.
  /// - Parameter recheck: whether the row is still one to delete if others have made it another
  ///   version.
  /// - Returns: the row as it was; nil if nothing was deleted.
  func delete(_ version: Int, recheck: (Int) throws(EngineError) -> Bool) throws(EngineError)
    -> [SQLValue]?
  {
    var version = version
    switch try claims.claim(version, .update, keeps: false) {
    case .gone: return nil
    case .current: break
    case .changed(let newest):
      guard try recheck(newest) else { return nil }
      version = newest
    }
    let before = stored(version)
    if let triggers, triggers.has(.before, .delete) {
      guard try triggers.fireRow(.before, .delete, old: before, new: nil) != nil else {
        return nil
      }
      try requireUntouched(version, "deleted")
    }
    try end(version)
    lastVersion = version
    try noteReferences(before: before, after: nil)
    triggers?.note(.delete, old: before, new: nil)
    return before
  }
}
