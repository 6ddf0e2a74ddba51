import EngineAPI

/// Queues the checks and triggers of written rows.
extension RowWriter {
  /// - Parameter isMove: whether this is one half of an update that moves a row between partitions.
  ///   Row triggers see a delete and an insert, but transition tables and foreign keys an update.
  func queueEvents(
    _ operation: Trigger.Operation, old: VersionedRow?, new: [SQLValue]?, isMove: Bool = false
  ) throws(EngineError) {
    if plan.isPlain, !plan.hasLateChecks, plan.references.isEmpty, transitions.isEmpty { return }
    let event = TriggerEvent(
      operation: operation, relation: plan.relationID, old: old?.row,
      new: operation == .delete ? nil : new)
    for (triggers, attributes) in transitions {
      func converted(_ row: [SQLValue]) -> [SQLValue] {
        attributes?.map { $0.map { row[$0] } ?? .null } ?? row
      }
      triggers.capture(
        isMove ? .update : operation, old: event.old.map(converted), new: event.new.map(converted))
    }
    try triggers?.queue(event, beforeForeignKeys: true)
    if let old { queueReleasedKeys(of: old.row, after: new, isMove: isMove) }
    if let row = event.new, let lastVersion { try queueChecks(of: row, lastVersion, old) }
    try triggers?.queue(event, beforeForeignKeys: false)
  }

  private func queue(_ check: ReferenceCheck) {
    statement.afterTriggers.append(
      .check(DeferredCheck(check: check, relation: plan.relationID, heap: heap.id, shard: shard)))
  }

  private func queueChecks(of row: [SQLValue], _ version: Int, _ old: VersionedRow?)
    throws(EngineError)
  {
    for index in plan.indexes {
      guard let constraint = index.deferrable, let key = try index.key(row, context) else {
        continue
      }
      let id = index.definition.id
      queue(
        index.exclusion == nil
          ? .unique(constraint, index: id, key: key)
          : .excluded(constraint, index: id, version: version))
    }
    for (constraint, key) in plan.foreignKeys
    where needsForeignKeyCheck(constraint, old, row) && !skipsForeignKeyChecks {
      queue(.present(constraint, key, constraint.columns.map { row[$0] }, version: version))
    }
  }

  /// Whether a foreign key must be checked. It can be skipped if it is unchanged and the old row
  /// version was written, and thus checked, by an earlier transaction.
  private func needsForeignKeyCheck(
    _ constraint: Constraint, _ old: VersionedRow?, _ row: [SQLValue]
  )
    -> Bool
  {
    guard let old,
      database.transactions.topLevelID(of: heap.version(old.index).xmin) != transaction.id
    else { return true }
    return constraint.columns.contains { !old.row[$0].isIdentical(to: row[$0]) }
  }

  /// Queues a check for each foreign key that references a deleted or updated key, in this table or
  /// a partitioned ancestor.
  private func queueReleasedKeys(of before: [SQLValue], after: [SQLValue]?, isMove: Bool) {
    for reference in plan.references {
      // For a key that references only this partition, a row that leaves it is deleted.
      let after = isMove && reference.key.target == plan.relationID ? nil : after
      // A change of representation counts as an update, even if both values compare as equal.
      if let after, reference.columns.allSatisfy({ before[$0].isIdentical(to: after[$0]) }) {
        continue
      }
      let old = reference.columns.map { before[$0] }
      let new = after.map { row in reference.columns.map { row[$0] } }
      if old.contains(where: \.isNull) || skipsForeignKeyChecks { continue }
      queue(
        .released(reference.constraint, reference.key, child: reference.child, old: old, new: new))
    }
  }

  /// Call after the last row has been written.
  func finish() {
    database.noteDeletions(in: heap, of: plan.relationID)
    guard insertedCount > 0, !references.isEmpty, !skipsForeignKeyChecks else { return }
    context.afterTriggers.append(.keys(references, table: plan.relationID))
  }

  /// Whether foreign keys go unchecked, by DISABLE TRIGGER ALL or `session_replication_role`.
  private var skipsForeignKeyChecks: Bool {
    plan.relation.skipsForeignKeyChecks
      || context.session.settings.values["session_replication_role"] == "replica"
  }
}
