import SQLSyntax

/// Which statements a read-only transaction refuses.
///
/// **Source:** PostgreSQL 15, `ClassifyUtilityCommandAsReadOnly` and `CreateCommandTag`.
extension Statement {
  /// The command tag of a statement that no read-only transaction may run; nil for all others.
  ///
  /// The switch has no default, so every new kind of statement has to be classified.
  var commandRefusedIfReadOnly: String? {
    switch self {
    case .query(let query): query.intoClause == nil ? nil : "SELECT INTO"
    // These depend on the tables that they write: see `PlannedWrite`.
    case .insert, .update, .delete, .merge, .copy: nil
    // These are checked when they run another statement or plan.
    case .explain, .execute, .declareCursor, .fetch, .call, .doBlock: nil
    // These change only the session or the transaction.
    case .transaction, .setConstraints, .lock, .set, .show, .reset, .discard, .prepare, .deallocate,
      .closeCursor, .listen, .notify, .unlisten:
      nil
    // Maintenance changes how data is stored, but not the data.
    case .vacuum, .analyze, .reindex, .cluster, .checkpoint: nil
    // ALTER SYSTEM changes a configuration file, not the database.
    case .alterSystem: nil
    case .truncate: "TRUNCATE TABLE"
    case .createTable: "CREATE TABLE"
    case .createTableAs(let statement):
      statement.isMaterializedView ? "CREATE MATERIALIZED VIEW" : "CREATE TABLE AS"
    case .createView: "CREATE VIEW"
    case .createIndex: "CREATE INDEX"
    case .createSequence: "CREATE SEQUENCE"
    case .createSchema: "CREATE SCHEMA"
    case .createType: "CREATE TYPE"
    case .createDomain: "CREATE DOMAIN"
    case .createLanguage: "CREATE LANGUAGE"
    case .createFunction(let statement): statement.isProcedure ? "CREATE PROCEDURE" : commandName
    case .policy(let statement): statement.isAlter ? "ALTER POLICY" : "CREATE POLICY"
    case .searchMapping: "ALTER TEXT SEARCH CONFIGURATION"
    case .alterTable(let statement): "ALTER \(statement.kind.tagWords)"
    case .alterFunction(let statement): "ALTER \(statement.kind.tagWords)"
    case .rename(let statement): "ALTER \((statement.relationKind ?? statement.kind).tagWords)"
    case .setSchema(let statement): "ALTER \(statement.kind.tagWords)"
    case .setOwner(let statement): "ALTER \(statement.kind.tagWords)"
    case .drop(let statement): "DROP \(statement.kind.tagWords)"
    case .comment: "COMMENT"
    case .grant(let statement): statement.isGrant ? "GRANT" : "REVOKE"
    case .grantRole(let statement): statement.isGrant ? "GRANT ROLE" : "REVOKE ROLE"
    case .defaultPrivileges: "ALTER DEFAULT PRIVILEGES"
    case .createTrigger, .createRule, .createExtension, .createRole, .createDatabase,
      .createStatistics, .alterStatistics, .publication, .define, .createCast, .alterSequence,
      .alterDomain, .alterEnum, .alterRole,
      .alterDatabase, .refresh, .reassignOwned, .dropOwned, .unsupported:
      commandName
    }
  }
}

extension ObjectKind {
  /// The object kind as it appears in a command tag.
  fileprivate var tagWords: String {
    switch self {
    case .user, .group: "ROLE"
    case .column, .constraint: "TABLE"
    default: rawValue.uppercased()
    }
  }
}
