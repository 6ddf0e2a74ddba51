import SQLSyntax

extension Statement {
  var isQuery: Bool { if case .query = self { true } else { false } }

  /// Whether the statement only returns the rows of a query to the client.
  var returnsQueryRows: Bool {
    switch self {
    case .query, .execute: true
    case .copy(let copy): copy.direction == .to
    default: false
    }
  }

  /// The command tag without its row count.
  var tagPrefix: String {
    switch self {
    case .query: "SELECT"
    case .insert: "INSERT 0"
    case .update: "UPDATE"
    case .delete: "DELETE"
    case .merge: "MERGE"
    default: ""
    }
  }

  /// The command's name in error messages.
  var commandName: String {
    switch self {
    case .query: "SELECT"
    case .insert: "INSERT"
    case .update: "UPDATE"
    case .delete: "DELETE"
    case .merge: "MERGE"
    case .copy: "COPY"
    case .set: "SET"
    case .reset: "RESET"
    case .show: "SHOW"
    case .createFunction: "CREATE FUNCTION"
    case .createTrigger: "CREATE TRIGGER"
    case .createRule: "CREATE RULE"
    case .alterTable: "ALTER TABLE"
    case .alterSequence: "ALTER SEQUENCE"
    case .alterDomain: "ALTER DOMAIN"
    case .alterEnum: "ALTER TYPE"
    case .rename: "RENAME"
    case .lock: "LOCK TABLE"
    case .explain: "EXPLAIN"
    case .declareCursor, .fetch, .closeCursor: "a cursor"
    case .setConstraints: "SET CONSTRAINTS"
    case .refresh: "REFRESH MATERIALIZED VIEW"
    case .grant, .grantRole: "GRANT"
    case .createExtension: "CREATE EXTENSION"
    case .createRole: "CREATE ROLE"
    case .createDatabase: "CREATE DATABASE"
    case .createStatistics: "CREATE STATISTICS"
    case .alterStatistics: "ALTER STATISTICS"
    case .publication(let statement):
      statement.action == .create ? "CREATE PUBLICATION" : "ALTER PUBLICATION"
    case .createCast: "CREATE CAST"
    case .define(let statement): "CREATE \(statement.kind.rawValue.uppercased())"
    case .alterRole: "ALTER ROLE"
    case .alterDatabase: "ALTER DATABASE"
    case .alterSystem: "ALTER SYSTEM"
    case .listen: "LISTEN"
    case .unlisten: "UNLISTEN"
    case .notify: "NOTIFY"
    case .reassignOwned: "REASSIGN OWNED"
    case .dropOwned: "DROP OWNED"
    case .call: "CALL"
    case .doBlock: "DO"
    case .unsupported(let statement): statement.tag
    default: "this statement"
    }
  }

  /// Whether the statement accesses data, and so needs a transaction snapshot.
  var requiresSnapshot: Bool {
    switch self {
    case .transaction, .lock, .set, .show, .reset, .setConstraints, .discard, .deallocate, .fetch,
      .closeCursor, .checkpoint, .alterSystem, .listen, .notify, .unlisten:
      false
    default: true
    }
  }
}

extension Query {
  /// The INTO clause, which belongs to the first SELECT of a query.
  var intoClause: IntoClause? {
    get { body.intoClause }
    set { body.intoClause = newValue }
  }
}

extension QueryBody {
  var intoClause: IntoClause? {
    get {
      switch self {
      case .select(let core): core.into
      case .setOperation(let operation): operation.left.intoClause
      case .values, .nested: nil
      }
    }
    set {
      switch self {
      case .select(var core):
        core.into = newValue
        self = .select(core)
      case .setOperation(var operation):
        operation.left.intoClause = newValue
        self = .setOperation(operation)
      case .values, .nested: break
      }
    }
  }
}
