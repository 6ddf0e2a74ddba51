import EngineAPI

/// The triggers of a table that one statement may fire.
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
  /// Rows written so far, for AFTER triggers and transition tables.
  private var events: [TriggerEvent] = []
  private let keepsEvents: Bool

  /// - Returns: nil if no trigger of the table can fire.
  init?(_ relation: Relation, _ context: ExecutionContext) throws(EngineError) {
    guard !relation.triggers.isEmpty else { return nil }
    triggers = try context.session.writePlans.triggers(of: relation, context.session)
    guard !triggers.isEmpty else { return nil }
    (self.relation, self.context) = (relation, context)
    keepsEvents = triggers.contains {
      $0.definition.timing == .after
        && ($0.definition.isForEachRow || $0.definition.hasTransitionTables)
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
    _ timing: Trigger.Timing, _ operation: Trigger.Operation, old: [SQLValue]?, new: [SQLValue]?,
    changed: Set<Int> = []
  ) throws(EngineError) -> [SQLValue]? {
    var row = new
    for trigger in matching(timing, operation, isForEachRow: true) {
      guard trigger.definition.matchesColumns(operation, changed), try passes(trigger, old, row)
      else { continue }
      let event = TriggerEvent(operation: operation, relation: relation.id, old: old, new: row)
      let result = try trigger.fire(event, context.session)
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

  private func passes(_ trigger: CompiledTrigger, _ old: [SQLValue]?, _ new: [SQLValue]?)
    throws(EngineError) -> Bool
  {
    guard let condition = trigger.condition else { return true }
    let none = [SQLValue](repeating: .null, count: relation.columns.count)
    return try condition.isTrue((old ?? none) + (new ?? none), context)
  }

  /// Runs the statement-level triggers.
  func fireStatement(
    _ timing: Trigger.Timing, _ operation: Trigger.Operation, changed: Set<Int> = []
  ) throws(EngineError) {
    for trigger in matching(timing, operation, isForEachRow: false) {
      guard trigger.definition.matchesColumns(operation, changed), try passes(trigger, nil, nil)
      else { continue }
      let event = TriggerEvent(operation: operation, relation: relation.id)
      try fire(trigger, event, operation)
    }
  }

  // MARK: - AFTER triggers

  func queueEvent(_ operation: Trigger.Operation, old: [SQLValue]?, new: [SQLValue]?) {
    guard keepsEvents else { return }
    events.append(
      TriggerEvent(operation: operation, relation: relation.id, old: old, new: new))
  }

  /// Runs or defers the AFTER triggers for all rows that the statement has written.
  func fireEvents(changed: Set<Int>) throws(EngineError) {
    let due = events
    for event in due {
      for trigger in matching(.after, event.operation, isForEachRow: true) {
        guard trigger.definition.matchesColumns(event.operation, changed),
          try passes(trigger, event.old, event.new)
        else { continue }
        if let transaction = context.session.transaction, transaction.defers(trigger.definition) {
          transaction.deferredChecks.append(
            DeferredCheck(check: .trigger(trigger.definition, event), relation: relation.id))
          continue
        }
        try fire(trigger, event, event.operation)
      }
    }
  }

  private func fire(
    _ trigger: CompiledTrigger, _ event: TriggerEvent, _ operation: Trigger.Operation
  ) throws(EngineError) {
    guard trigger.definition.hasTransitionTables else {
      _ = try trigger.fire(event, context.session)
      return
    }
    let rows = events.filter { $0.operation == operation }
    var tables: [TransitionTable] = []
    if let name = trigger.definition.oldTable {
      tables.append(
        TransitionTable(
          name: name, isNew: false, relation: relation, rows: rows.compactMap(\.old)))
    }
    if let name = trigger.definition.newTable {
      tables.append(
        TransitionTable(
          name: name, isNew: true, relation: relation, rows: rows.compactMap(\.new)))
    }
    try context.session.routines.withTransitionTables(tables) { () throws(EngineError) in
      _ = try trigger.fire(event, context.session)
    }
  }
}

extension Trigger {
  /// Whether the changed columns satisfy the trigger's UPDATE OF list.
  func matchesColumns(_ operation: Operation, _ changed: Set<Int>) -> Bool {
    operation != .update || columns.isEmpty || columns.contains(where: changed.contains)
  }
}

extension Transaction {
  /// Whether a constraint trigger is deferred to the end of the transaction.
  func defers(_ trigger: Trigger) -> Bool {
    guard trigger.isDeferrable else { return false }
    return constraintModes[trigger.id] ?? allConstraintsDeferred ?? trigger.isInitiallyDeferred
  }
}
