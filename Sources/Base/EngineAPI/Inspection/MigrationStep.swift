/// A session in which `\judge` can rehearse a schema migration.
package protocol MigrationSupport: Session {
  /// Call only on a copy of the engine. The tables that exist now are taken to be large and in use.
  func beginRehearsal() throws(EngineError) -> any MigrationRehearsal
}

/// Runs the statements of one migration, in order.
package protocol MigrationRehearsal: AnyObject {
  func run(_ statement: String) throws(EngineError) -> MigrationStep
}

/// A lock on a table.
package struct TableLock: Equatable, Sendable {
  /// The statements of other sessions that have to wait for a lock.
  package enum Blocked: String, Sendable {
    case schemaChanges = "schema changes"
    case writes
    case readsAndWrites = "reads and writes"
  }

  /// Stays the same if the table is renamed.
  package var tableID: Int
  package var table: String
  /// The real system's name for it.
  package var mode: String
  package var blocked: Blocked

  package init(tableID: Int, table: String, mode: String, blocked: Blocked) {
    (self.tableID, self.table, self.mode, self.blocked) = (tableID, table, mode, blocked)
  }

  /// Whether an application has to wait for it.
  package var isBlocking: Bool { blocked != .schemaChanges }
}

/// Work whose duration grows with a table: a scan of all its rows, or a rewrite.
package struct TablePass: Equatable, Sendable {
  package var tableID: Int
  package var table: String
  package var isRewrite: Bool
  /// Such as `to build an index`; empty for the scan of a query.
  package var purpose: String
  /// The blocking locks that the transaction held meanwhile.
  package var locks: [TableLock]

  package init(tableID: Int, table: String, isRewrite: Bool, purpose: String, locks: [TableLock]) {
    (self.tableID, self.table, self.isRewrite) = (tableID, table, isRewrite)
    (self.purpose, self.locks) = (purpose, locks)
  }

  /// The lock to name first: the one on the same table, if there is one.
  package var obstructingLock: TableLock? { locks.first { $0.tableID == tableID } ?? locks.first }

  /// Such as `scans orders`.
  package var summary: String { (isRewrite ? "rewrites " : "scans ") + table }

  /// Such as `scans orders to build an index`.
  package var clause: String { purpose.isEmpty ? summary : "\(summary) \(purpose)" }
}

/// What one statement of a migration did to the tables that existed before the migration.
package struct MigrationStep: Equatable, Sendable {
  /// The strongest lock on each table, including those that earlier statements took.
  package var locks: [TableLock] = []
  package var passes: [TablePass] = []
  /// How to avoid the passes under a blocking lock, as a clause; nil if there are none.
  package var remedy: String?
  /// The statements to run in place of this one, if there are any.
  package var saferStatements: [String] = []
  /// Risks that do not fail the migration, as clauses.
  package var notes: [String] = []

  package init() {}
}
