import SQLSyntax

/// A trigger of a table or view: which function runs when.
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

  /// `ALTER TABLE … ENABLE | DISABLE TRIGGER`.
  enum State: UInt8 { case enabled, disabled, replica, always }

  var id: ObjectID
  var name: String
  var timing: Timing
  var operations: [Operation]
  /// UPDATE OF: attribute indices; empty for all.
  var columns: [Int] = []
  var isForEachRow: Bool
  var condition: Expression?
  var routine: ObjectID
  var arguments: [String] = []
  var state = State.enabled
  /// A constraint trigger, which may wait for the end of the transaction.
  var isConstraint = false
  /// FROM: the table whose removal also removes this constraint trigger.
  var referencedTable: ObjectID?
  var isDeferrable = false
  var isInitiallyDeferred = false
  /// REFERENCING: under which names the rows of the whole statement are seen.
  var oldTable: String?
  var newTable: String?
  /// The trigger of the partitioned table from which it was copied.
  var parent: ObjectID?
  var comment: String?
  /// The statements of a rule, for which it stands: it has no function then.
  /// See ``RuleDefinition``.
  var rule: String?
  /// What its condition and the statements of a rule name.
  var needs = DefinitionNeeds()

  /// Whether the statement's rows are to be kept for it.
  var hasTransitionTables: Bool { oldTable != nil || newTable != nil }
}

/// What has happened to a row, for triggers that run later.
struct TriggerEvent {
  var operation: Trigger.Operation
  var relation: ObjectID
  var old: [SQLValue]?
  var new: [SQLValue]?
}

/// What a trigger's function is told of the event.
struct TriggerCall {
  /// What a row of the table is made of, also where there is no OLD or no NEW.
  var fields: [TypeInfo.Field]
  /// The values of NEW, OLD and what begins with TG_.
  var variables: [(String, SQLValue)]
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
