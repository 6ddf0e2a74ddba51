import EngineAPI

/// Foreign key checks for written rows.
extension RowWriter {
  /// Whether a foreign key must be checked. It can be skipped if it is unchanged and the old row
  /// version was written, and thus checked, by an earlier transaction.
  func needsForeignKeyCheck(_ constraint: Constraint, _ old: VersionedRow?, _ row: [SQLValue])
    -> Bool
  {
    guard let old,
      database.transactions.topLevelID(of: heap.version(old.index).xmin) != transaction.id
    else { return true }
    return constraint.columns.contains { column in
      let before = old.row[column]
      let after = row[column]
      if before.isNull || after.isNull { return before.isNull != after.isNull }
      return ValueOrder.compare(before, after, as: plan.claimed.types[column]) != 0
    }
  }

  /// Queues a check for each foreign key that references a deleted or updated key, in this table or
  /// a partitioned ancestor.
  func queueReferenceChecks(before: [SQLValue], after: [SQLValue]?) throws(EngineError) {
    for reference in plan.references {
      // A change of representation counts as an update, even if the collation treats both values as
      // equal.
      if let after,
        reference.columns.allSatisfy({
          KeyOrder.compare(before[$0], after[$0], KeyOrder.Term(type: plan.claimed.types[$0])) == 0
        })
      {
        continue
      }
      let old = reference.columns.map { before[$0] }
      let new = after.map { row in reference.columns.map { row[$0] } }
      if old.contains(where: \.isNull) { continue }
      pending.append(
        .released(
          reference.constraint, reference.key, child: reference.child, old: old, new: new))
    }
  }

  /// Runs the queued checks after all rows have been written.
  func finish() throws(EngineError) {
    database.noteDeletions(in: heap, of: plan.relationID)
    if references.isEmpty, pending.isEmpty, plan.isPlain { return }
    if skipsForeignKeyChecks {
      references = []
      pending.removeAll(where: \.isForeignKeyCheck)
    }
    if insertedCount > 0, !references.isEmpty {
      let batches = references
      references = []
      try ReferenceBatch.check(batches, References(context: context, parent: plan.relation))
    }
    if !pending.isEmpty {
      let relation = plan.relation.id
      let checks = pending.map { DeferredCheck(check: $0, relation: relation) }
      pending = []
      try References.run(checks, context, isAtCommit: false)
    }
    try triggers?.fireEvents(changed: changedColumns)
  }

  /// Like ``finish()``, for writes made by a referential action. Adds its checks to the caller's
  /// queue instead of running them.
  func finish(into queue: inout [DeferredCheck]) throws(EngineError) {
    let relation = plan.relation.id
    if skipsForeignKeyChecks { pending.removeAll(where: \.isForeignKeyCheck) }
    queue += pending.map { DeferredCheck(check: $0, relation: relation) }
    pending = []
    try finish()
  }

  /// Whether foreign keys go unchecked, by DISABLE TRIGGER ALL or `session_replication_role`.
  private var skipsForeignKeyChecks: Bool {
    plan.relation.skipsForeignKeyChecks
      || context.session.settings.values["session_replication_role"] == "replica"
  }
}

extension ReferenceCheck {
  /// Whether this is a foreign key check.
  fileprivate var isForeignKeyCheck: Bool {
    switch self {
    case .present, .released: true
    case .unique, .excluded, .trigger: false
    }
  }
}
