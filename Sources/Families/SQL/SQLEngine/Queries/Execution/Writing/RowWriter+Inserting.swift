import EngineAPI

/// Row insertion and ON CONFLICT handling.
extension RowWriter {
  func insert(
    _ values: [SQLValue], conflict: CompiledConflict?, as event: PolicyCheck.Event = .inserted
  ) throws(EngineError) -> [SQLValue]? {
    guard let row = try prepare(values, as: event) else { return nil }
    return try insert(prepared: row, conflict: conflict, as: event)
  }

  /// Runs the BEFORE triggers and the checks of a new row; nil if a trigger skips it.
  func prepare(_ values: [SQLValue], as event: PolicyCheck.Event) throws(EngineError) -> [SQLValue]?
  {
    var values = values
    if let triggers {
      guard let changed = try triggers.fireRow(.before, .insert, old: nil, new: values) else {
        return nil
      }
      values = changed
    }
    let row = try complete(values, as: event)
    // A BEFORE INSERT trigger may have changed the row so that it belongs in another partition.
    let isKnown = isRouted && triggers?.has(.before, .insert) != true
    if !isKnown, let partition, try !partition.accepts(row) {
      throw .partitionViolation(relation, row: try describe(row), context.session)
    }
    return row
  }

  func insert(prepared row: [SQLValue], conflict: CompiledConflict?, as event: PolicyCheck.Event)
    throws(EngineError) -> [SQLValue]?
  {
    lastHadConflict = false
    if pausesBetweenKeys { try context.session.pauseBeforeLock(on: nil) }
    // The conflicting row may be deleted or updated while we wait for its lock; if so, start over.
    while true {
      guard let conflict, let existing = try findConflict(row, conflict) else {
        if try write(row, replacing: nil, conflict: conflict) { break }
        try context.checkInterrupt()
        continue
      }
      try context.checkInterrupt()
      if try waitForWriter(of: existing) { continue }
      guard conflict.action.update != nil else {
        try requireVisible(existing)
        return nil
      }
      if isCreatedByStatement(existing) { throw .secondConflict() }
      let changed = conflict.values.map(\.attribute)
      let strength: RowLockStrength =
        plan.claimed.keyColumns.contains(where: changed.contains) ? .update : .noKeyUpdate
      guard case .current = try claims.claim(existing, strength, keepsLock: true, mayPause: false)
      else { continue }
      try requireVisible(existing)
      return try resolve(conflict, existing, row)
    }
    try queueEvents(.insert, old: nil, new: row, isMove: event == .updated)
    return row
  }

  /// A new key in a unique index blocks other inserts of that key, as a lock would.
  var pausesBetweenKeys: Bool {
    context.session.pausesBetweenLocks
      && plan.indexes.contains { $0.isUnique || $0.exclusion != nil }
  }

  /// Whether the current statement created this row version.
  private func isCreatedByStatement(_ index: Int) -> Bool {
    let version = heap.version(index)
    return database.transactions.topLevelID(of: version.xmin) == transaction.id
      && version.cmin >= context.visibility.command
  }

  /// Finds an existing row version that conflicts with `row` in an arbiter index.
  private func findConflict(_ row: [SQLValue], _ conflict: CompiledConflict) throws(EngineError)
    -> Int?
  {
    try refreshPlan()
    for index in plan.indexes where conflict.arbitrates(index) {
      if database.remote != nil { try fetchDuplicates(of: [row], in: index) }
      if index.exclusion != nil {
        if let found = try findConflict(of: row, index, except: nil) { return found }
      } else if let key = try index.treeKey(row, context),
        let found = duplicate(of: key, index, except: nil)
      {
        return found
      }
    }
    return nil
  }

  /// A transaction that keeps one snapshot must not act on a row that is invisible to that
  /// snapshot.
  private func requireVisible(_ version: Int) throws(EngineError) {
    guard transaction.isolation.usesTransactionSnapshot else { return }
    let isOwn = database.transactions.topLevelID(of: heap.version(version).xmin) == transaction.id
    guard isOwn || context.visibility.sees(heap.version(version)) else {
      throw .serialization("could not serialize access due to concurrent update")
    }
  }

  private func resolve(
    _ conflict: CompiledConflict, _ existing: Int, _ proposed: [SQLValue]
  ) throws(EngineError) -> [SQLValue]? {
    let before = stored(existing)
    let attributes = conflict.attributes
    let input = attributes.map { before[$0] } + attributes.map { proposed[$0] }
    if let filter = conflict.filter {
      guard case .bool(true) = try filter.value(input, statement) else { return nil }
    }
    try policies?.check(before, .conflicting, statement)
    try conflict.shared.compute(for: input, statement)
    var row = before
    for (attribute, value) in conflict.values {
      row[attribute] = try value.value(input, statement)
    }
    // The expressions can run a WITH query or a function that changes the same row.
    guard
      case .current = try claims.claim(existing, .noKeyUpdate, keepsLock: false, mayPause: false)
    else {
      return nil
    }
    guard let row = try fireBeforeUpdate(existing, before, row) else { return nil }
    lastHadConflict = true
    return try replace(VersionedRow(index: existing, row: before), try complete(row), moves: nil)
  }
}

extension CompiledConflict {
  /// Whether the clause handles conflicts in this index.
  func arbitrates(_ index: WritePlan.Index) -> Bool {
    (index.isUnique || index.exclusion != nil)
      && (action.indexes.isEmpty || action.indexes.contains(index.definition.id))
  }
}
