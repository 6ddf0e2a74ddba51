import EngineAPI
import SQLSyntax

/// A pending constraint check or constraint trigger.
enum ReferenceCheck {
  /// A referenced key must exist, unless the referencing row version has since been updated or
  /// deleted.
  case present(Constraint, ForeignKey, [SQLValue], version: Int)
  /// A referenced key was deleted or updated, and rows of `child` may still reference it.
  case released(Constraint, ForeignKey, child: ObjectID, old: [SQLValue], new: [SQLValue]?)
  /// A key must be unique when the check runs.
  case unique(Constraint, index: ObjectID, key: [SQLValue])
  /// A row version must satisfy an exclusion constraint when the check runs, unless it has since
  /// been updated or deleted.
  case excluded(Constraint, index: ObjectID, version: Int)
  /// A constraint trigger.
  case trigger(Trigger, TriggerEvent)

  /// Whether the check is deferred to the end of the transaction.
  func isDeferred(in transaction: Transaction) -> Bool {
    switch self {
    case .present(let constraint, _, _, _),
      .unique(let constraint, _, _), .excluded(let constraint, _, _):
      transaction.defers(constraint)
    case .released(let constraint, let key, _, _, let new):
      (new == nil ? key.onDelete : key.onUpdate) == .noAction && transaction.defers(constraint)
    case .trigger(let trigger, _): transaction.defers(trigger)
    }
  }
}

/// A check queued until the end of its statement or transaction.
struct DeferredCheck {
  var check: ReferenceCheck
  /// The modified table.
  var relation: ObjectID
  /// The heap that the check's row version is in.
  var heap: ObjectID?
  /// The shard that has that heap, if the table is sharded.
  var shard: Int?

  /// Call at the end of the statement.
  func runOrDefer(_ context: ExecutionContext) throws(EngineError) {
    guard let transaction = context.session.transaction, check.isDeferred(in: transaction) else {
      return try run(context)
    }
    transaction.deferredChecks.append(self)
  }

  func run(_ context: ExecutionContext) throws(EngineError) {
    switch check {
    case .present(let constraint, _, _, _), .released(let constraint, _, _, _, _):
      try context.session.indirectWork.measure(
        .foreignKey, constraint.id, named: constraint.name, on: relation, context.session
      ) { () throws(EngineError) in try perform(context) }
    case .unique, .excluded, .trigger: try perform(context)
    }
  }

  private func perform(_ context: ExecutionContext) throws(EngineError) {
    let session = context.session
    // The transaction may have dropped the table since.
    guard let table = session.catalog.relation(relation) else { return }
    var own = context
    if let shard, heap == table.heap, let branches = session.shardConnections {
      own = try branches.connection(to: shard, locking: []).context(for: context)
    }
    switch check {
    case .present(let constraint, let key, let values, let version):
      let isRewritten = heap != table.heap
      guard isRewritten || !isReplaced(version, in: table, own.session),
        let check = ForeignKeyCheck(constraint, key, of: table, context)
      else { return }
      do throws(EngineError) { try check.requireTarget(of: values) } catch {
        // The version has a new number, so only a scan shows whether the row still exists.
        guard isRewritten, error.sqlState == .foreignKeyViolation else { throw error }
        try check.validate()
      }
    case .unique(_, let index, let key):
      try RowWriter(.locking(relation, own.session), own).requireUnique(index, key)
    case .excluded(_, let index, let version):
      // A rewrite of the table has checked all rows.
      guard heap == table.heap, !isReplaced(version, in: table, own.session) else { return }
      try RowWriter(.locking(relation, own.session), own).checkExclusion(index, version)
    case .released(let constraint, let key, let child, let old, let new):
      // The transaction may have dropped the constraint since.
      guard session.catalog.holder(ofPart: constraint.id) != nil else { return }
      try ReferentialAction(constraint, key, child: child, old: old, new: new, context)?.run()
    case .trigger(let trigger, let event):
      _ = try CompiledTrigger(trigger, of: table, session).fire(event, nil, session)
    }
  }

  /// Whether a row version has been updated or deleted by this transaction or by a committed one.
  private func isReplaced(_ version: Int, in table: Relation, _ session: any RunContext) -> Bool {
    guard let heap = session.database.heaps[table.heap], version < heap.versionCount else {
      return true
    }
    let manager = session.database.transactions
    let xmax = heap.version(version).xmax
    guard xmax != TransactionManager.none else { return false }
    switch manager.status(of: xmax) {
    case .committed: return true
    case .aborted: return false
    case .running: return manager.topLevelID(of: xmax) == session.transaction?.id
    }
  }

}
