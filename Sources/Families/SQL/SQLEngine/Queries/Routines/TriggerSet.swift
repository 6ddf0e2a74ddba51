import EngineAPI

/// The triggers of a table that one write may fire.
///
///     BEFORE STATEMENT ─► per row: BEFORE ROW ─► constraints ─► written ─► event queued
///                                                    end of statement: AFTER ROW, AFTER STATEMENT
///
/// Triggers for the same event fire in name order.
///
/// **Source:** PostgreSQL 15, commands/trigger.c.
final class TriggerSet {
  let relation: Relation
  let context: ExecutionContext
  private let triggers: [CompiledTrigger]
  /// The columns that count for UPDATE OF.
  private var changed: Set<Int>

  /// - Parameter changed: the columns that the write assigns.
  /// - Returns: nil if no trigger of the table can fire.
  init?(_ relation: Relation, changed: Set<Int> = [], _ context: ExecutionContext)
    throws(EngineError)
  {
    guard !relation.triggers.isEmpty else { return nil }
    var enabled = try context.session.writePlans.triggers(of: relation, context.session)
    if enabled.contains(where: \.isRule) { enabled.removeAll(where: \.isRule) }
    triggers = enabled
    guard !triggers.isEmpty else { return nil }
    (self.relation, self.context, self.changed) = (relation, context, changed)
    guard !changed.isEmpty, triggers.contains(where: { !$0.definition.columns.isEmpty }) else {
      return
    }
    // A generated column changes with its inputs, and a BEFORE trigger may change any of them.
    for (index, column) in relation.liveColumns where column.isGenerated {
      if has(.before, .update)
        || column.defaultValue?.bound.columns.isDisjoint(with: changed) == false
      {
        self.changed.insert(index)
      }
    }
  }

  private func matching(
    _ timing: Trigger.Timing, _ operation: Trigger.Operation, isForEachRow: Bool
  ) -> [CompiledTrigger] {
    triggers.filter {
      $0.definition.timing == timing && $0.definition.isForEachRow == isForEachRow
        && $0.definition.operations.contains(operation)
    }
  }

  func has(_ timing: Trigger.Timing, _ operation: Trigger.Operation) -> Bool {
    !matching(timing, operation, isForEachRow: true).isEmpty
  }

  // MARK: - BEFORE triggers

  /// Runs a row's BEFORE or INSTEAD OF triggers, passing each one the previous one's result.
  /// - Returns: the row to write (the old row for a DELETE); nil to skip the operation.
  func fireRow(
    _ timing: Trigger.Timing, _ operation: Trigger.Operation, old: [SQLValue]?, new: [SQLValue]?
  ) throws(EngineError) -> [SQLValue]? {
    var row = new
    for trigger in matching(timing, operation, isForEachRow: true) {
      guard try passes(trigger, operation, old, row) else { continue }
      let event = TriggerEvent(operation: operation, relation: relation.id, old: old, new: row)
      let result = try trigger.fire(event, nil, context.session)
      guard case .record(let record) = result else { return nil }
      if operation != .delete { row = try values(of: record) }
    }
    return operation == .delete ? old : row
  }

  /// Converts a record returned by a trigger function to a row of the table.
  private func values(of record: SQLRecord) throws(EngineError) -> [SQLValue] {
    var row = [SQLValue](repeating: .null, count: relation.columns.count)
    let live = relation.liveColumns
    guard record.values.count == live.count else {
      throw .mismatch(
        "returned row structure does not match the structure of the triggering table"
      ).withDetail(
        "Number of returned columns (\(record.values.count)) does not match expected column count "
          + "(\(live.count)).")
    }
    for (position, (index, column)) in live.enumerated() {
      let source = position < record.fields.count ? record.fields[position].type : column.type
      row[index] = try context.session.converter.converted(
        record.values[position], from: source, to: column.type)
    }
    return row
  }

  /// Whether an event satisfies a trigger's UPDATE OF list and WHEN condition.
  private func passes(
    _ trigger: CompiledTrigger, _ operation: Trigger.Operation, _ old: [SQLValue]?,
    _ new: [SQLValue]?
  )
    throws(EngineError) -> Bool
  {
    let columns = trigger.definition.columns
    if operation == .update, !columns.isEmpty, !columns.contains(where: changed.contains) {
      return false
    }
    guard let condition = trigger.condition else { return true }
    let none = [SQLValue](repeating: .null, count: relation.columns.count)
    return try condition.isTrue((old ?? none) + (new ?? none), context)
  }

  private func due(statement timing: Trigger.Timing, _ operation: Trigger.Operation)
    throws(EngineError) -> [CompiledTrigger]
  {
    var due: [CompiledTrigger] = []
    for trigger in matching(timing, operation, isForEachRow: false)
    where try passes(trigger, operation, nil, nil) {
      due.append(trigger)
    }
    return due
  }

  /// Runs the BEFORE STATEMENT triggers, unless an earlier write of the statement has.
  func begin(_ operations: [Trigger.Operation]) throws(EngineError) {
    for operation in operations where !matching(.before, operation, isForEachRow: false).isEmpty {
      let changes = context.afterTriggers.changes(to: relation, operation)
      guard !changes.hasFiredBefore else { continue }
      changes.hasFiredBefore = true
      let event = TriggerEvent(operation: operation, relation: relation.id)
      for trigger in try due(statement: .before, operation) {
        _ = try trigger.fire(event, nil, context.session)
      }
    }
  }

  // MARK: - AFTER triggers

  /// Queues the AFTER STATEMENT triggers.
  func end(_ operations: [Trigger.Operation]) throws(EngineError) {
    for operation in operations.reversed()
    where !matching(.after, operation, isForEachRow: false).isEmpty {
      let queue = context.afterTriggers
      queue.append(
        statementTriggers: try due(statement: .after, operation),
        for: queue.changes(to: relation, operation))
    }
  }

  /// Queues those of a row's AFTER triggers that fire before its foreign keys, or the others.
  func queue(_ event: TriggerEvent, beforeForeignKeys: Bool) throws(EngineError) {
    for trigger in triggers
    where trigger.precedesForeignKeys == beforeForeignKeys
      && trigger.definition.timing == .after && trigger.definition.isForEachRow
      && trigger.definition.operations.contains(event.operation)
    {
      guard try passes(trigger, event.operation, event.old, event.new) else { continue }
      let queue = context.afterTriggers
      let changes =
        trigger.definition.hasTransitionTables ? queue.changes(to: relation, event.operation) : nil
      queue.append(.trigger(trigger, event, changes))
    }
  }

  var hasTransitionTables: Bool { triggers.contains { $0.definition.hasTransitionTables } }

  /// Adds a row to the transition tables.
  func capture(_ operation: Trigger.Operation, old: [SQLValue]?, new: [SQLValue]?) {
    let changes = context.afterTriggers.changes(to: relation, operation)
    if let old { changes.oldRows.append(old) }
    if let new { changes.newRows.append(new) }
  }
}

extension Transaction {
  /// Whether a constraint trigger is deferred to the end of the transaction.
  func defers(_ trigger: Trigger) -> Bool {
    guard trigger.isDeferrable else { return false }
    return constraintModes[trigger.id] ?? allConstraintsDeferred ?? trigger.isInitiallyDeferred
  }
}
