import EngineAPI

/// The constraint checks, referential actions and AFTER triggers that run at the end of a
/// statement.
///
/// All writes of a statement share one queue: its own, those in WITH, those routed to partitions,
/// and those of referential actions. Events run in the order in which their rows were written, and
/// an action appends the events of its own rows. A statement in a trigger function has its own
/// queue.
///
/// **Source:** PostgreSQL 15, commands/trigger.c (`AfterTriggerEndQuery`).
final class AfterTriggerQueue {
  enum Event {
    case check(DeferredCheck)
    /// The foreign keys of rows that were inserted in bulk.
    case keys([ReferenceBatch], table: ObjectID)
    case trigger(CompiledTrigger, TriggerEvent, TableChanges?)
  }

  /// One kind of change to one table. Its statement triggers fire once, however many writes of the
  /// statement contribute to it.
  final class TableChanges {
    let table: Relation
    let operation: Trigger.Operation
    /// The rows of the transition tables.
    var oldRows: [[SQLValue]] = []
    var newRows: [[SQLValue]] = []
    var hasFiredBefore = false
    /// The queue positions of its AFTER STATEMENT triggers.
    fileprivate var statementEvents = 0..<0

    fileprivate init(_ table: Relation, _ operation: Trigger.Operation) {
      (self.table, self.operation) = (table, operation)
    }
  }

  /// An event is nil once it has run or has been replaced.
  private var events: [Event?] = []
  private var openChanges: [TableChanges] = []
  /// Whether the write that ends next is only a part of the statement.
  var isHeld = false
  var hasWritesInWith = false
  /// The later command IDs under which the statement has changed rows. Each function call that
  /// runs a statement advances the ID.
  var commandIDs: Set<UInt32> = []

  func append(_ event: Event) { events.append(event) }

  func changes(to table: Relation, _ operation: Trigger.Operation) -> TableChanges {
    let known = openChanges.first { $0.table.id == table.id && $0.operation == operation }
    if let known { return known }
    let changes = TableChanges(table, operation)
    openChanges.append(changes)
    return changes
  }

  /// Queues AFTER STATEMENT triggers in place of those that an earlier write has queued.
  func append(statementTriggers triggers: [CompiledTrigger], for changes: TableChanges) {
    for position in changes.statementEvents { events[position] = nil }
    let event = TriggerEvent(operation: changes.operation, relation: changes.table.id)
    changes.statementEvents = events.count..<events.count + triggers.count
    for trigger in triggers { append(.trigger(trigger, event, changes)) }
  }

  /// Runs all events, unless the queue is held.
  func run(_ context: ExecutionContext) throws(EngineError) {
    guard !isHeld else { return }
    isHeld = true
    defer { (events, openChanges, isHeld) = ([], [], false) }
    var next = 0
    while next < events.count {
      try context.checkInterrupt(atRow: next)
      let event = events[next].take()
      next += 1
      switch event {
      case nil: break
      case .check(let check)?: try check.runOrDefer(context)
      case .keys(let batches, let table)?: try ReferenceBatch.check(batches, of: table, context)
      case .trigger(let trigger, let row, let changes)?: try fire(trigger, row, changes, context)
      }
    }
  }

  private func fire(
    _ trigger: CompiledTrigger, _ event: TriggerEvent, _ changes: TableChanges?,
    _ context: ExecutionContext
  ) throws(EngineError) {
    let definition = trigger.definition
    if context.session.transaction?.defers(definition) == true {
      return try DeferredCheck(check: .trigger(definition, event), relation: event.relation)
        .runOrDefer(context)
    }
    var tables: TransitionTables?
    if let changes, definition.hasTransitionTables {
      // Once a trigger has seen the rows, later ones go into new transition tables.
      openChanges.removeAll { $0 === changes }
      tables = TransitionTables(definition, changes, depth: context.session.routineDepth + 1)
    }
    _ = try trigger.fire(event, tables, context.session)
  }
}

extension ExecutionContext {
  /// Holds the events of several writes until the last one has ended.
  func asOneWrite(_ writes: () throws(EngineError) -> Void) throws(EngineError) {
    let wasHeld = afterTriggers.isHeld
    afterTriggers.isHeld = true
    try writes()
    afterTriggers.isHeld = wasHeld
    try endWrite()
  }
}
