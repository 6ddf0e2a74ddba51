import SQLSyntax

/// A trigger on a table or view: a function and the events that fire it.
///
/// **Source:** PostgreSQL 15, manual, "CREATE TRIGGER"; catalog pg_trigger.
struct Trigger {
  enum Timing: UInt8 {
    case before, after, insteadOf

    var keyword: String { self == .before ? "BEFORE" : self == .after ? "AFTER" : "INSTEAD OF" }
  }

  enum Operation: String {
    case insert = "INSERT"
    case update = "UPDATE"
    case delete = "DELETE"
    case truncate = "TRUNCATE"
  }

  /// The firing mode, set by `ALTER TABLE … ENABLE | DISABLE TRIGGER`.
  enum State: UInt8 { case enabled, disabled, replica, always }

  var id: ObjectID
  var name: String
  var timing: Timing
  var operations: [Operation]
  /// The attribute indices of UPDATE OF; empty for all columns.
  var columns: [Int] = []
  var isForEachRow: Bool
  var condition: Expression?
  var routine: ObjectID
  var arguments: [String] = []
  var state = State.enabled
  /// Whether this is a constraint trigger, which can be deferred to the end of the transaction.
  var isConstraint = false
  /// A constraint trigger's FROM table. Dropping that table also drops the trigger.
  var referencedTable: ObjectID?
  var isDeferrable = false
  var isInitiallyDeferred = false
  /// The names of the transition tables, from the REFERENCING clause.
  var oldTable: String?
  var newTable: String?
  /// The partitioned table's trigger from which this one was cloned.
  var parent: ObjectID?
  var comment: String?
  /// The statements of the rule that this trigger implements instead of calling a function. See
  /// ``RuleDefinition``.
  var rule: String?
  /// The objects that the WHEN condition and a rule's statements reference.
  var dependencies = DefinitionDependencies()

  /// Whether the statement's rows must be collected for transition tables.
  var hasTransitionTables: Bool { oldTable != nil || newTable != nil }
}

/// A row change, recorded so that triggers can fire on it later.
struct TriggerEvent {
  var operation: Trigger.Operation
  var relation: ObjectID
  var old: [SQLValue]?
  var new: [SQLValue]?
}

/// The event data passed to a trigger function.
struct TriggerCall {
  /// The table's row fields, which are needed even if OLD or NEW is absent.
  var fields: [TypeInfo.Field]
  /// The value for each of ``names``.
  var values: [SQLValue]

  static let names = [
    "new", "old", "tg_op", "tg_name", "tg_when", "tg_level", "tg_relid", "tg_relname",
    "tg_table_name", "tg_table_schema", "tg_nargs", "tg_argv",
  ]
}

extension Trigger.State {
  init(_ state: AlterTableAction.TriggerState) {
    switch state {
    case .enabled: self = .enabled
    case .disabled: self = .disabled
    case .replica: self = .replica
    case .always: self = .always
    }
  }
}
