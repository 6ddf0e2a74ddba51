import EngineAPI
import SQLSyntax

/// Records that a plan modifies or locks rows of a non-temporary relation.
///
/// Every run of a plan checks this before it starts. So a read-only transaction refuses a cached
/// plan too, and refuses a statement before its triggers fire and whether or not it finds rows.
///
/// **Source:** PostgreSQL 15, `ExecCheckXactReadOnly`.
struct PlannedWrite {
  /// The command tag for the error message.
  let command: String

  /// - Returns: nil if the bound statement only reads, or writes only temporary relations.
  init?(_ statement: Statement, _ binder: Binder) {
    let session = binder.session
    guard
      binder.lookup.locks.contains(where: {
        $0.mode >= .rowShare && !session.catalog.isTemporary(relation: $0.relation)
      })
    else { return nil }
    if statement.isQuery, let strength = binder.lookup.firstRowLockStrength {
      command = "SELECT \(strength.rowLock.keywords)"
    } else {
      command = statement.commandName
    }
  }

  /// - Throws: 25006 in a read-only transaction.
  func check(in session: any RunContext) throws(EngineError) {
    try session.requireReadWrite(command)
  }
}
