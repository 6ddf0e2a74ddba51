import EngineAPI
import SQLSyntax

/// Runs `pg_export_snapshot()` and SET TRANSACTION SNAPSHOT, with which the workers of a parallel
/// dump all read the same data.
///
/// A snapshot can be imported for as long as the transaction that exported it is open.
///
/// **Source:** PostgreSQL 15, manual, "Snapshot Synchronization Functions".
struct ExportedSnapshots {
  let session: SQLSession

  /// - Returns: the identifier of the current statement's snapshot.
  func export() throws(EngineError) -> String {
    guard let transaction = session.transaction else { throw .internalError("no transaction") }
    guard transaction.savepoints.isEmpty, session.routines.subtransactionCount == 0 else {
      throw .sql(.activeSQLTransaction, "cannot export a snapshot from a subtransaction")
    }
    let numbers = [UInt32(truncatingIfNeeded: session.number), transaction.id].map { number in
      let digits = String(number, radix: 16, uppercase: true)
      return String(repeating: "0", count: 8 - digits.count) + digits
    }
    let name = "\(numbers[0])-\(numbers[1])-\(transaction.exportedSnapshots.count + 1)"
    let view = session.visibility().snapshot
    transaction.exportedSnapshots[name] = view
    transaction.heldSnapshots.append(view)
    // Otherwise a later transaction could reuse this ID, and so get the same snapshot identifier.
    transaction.isIDExposed = true
    return name
  }

  func importSnapshot(_ name: String) throws(EngineError) {
    session.warnUnlessInBlock("SET TRANSACTION")
    guard let transaction = session.transaction, !transaction.hasQueried,
      transaction.savepoints.isEmpty
    else {
      throw .sql(.activeSQLTransaction, "SET TRANSACTION SNAPSHOT must be called before any query")
    }
    guard transaction.isolation.usesTransactionSnapshot else {
      throw .sql(
        .featureNotSupported,
        "a snapshot-importing transaction must have isolation level SERIALIZABLE or REPEATABLE READ"
      )
    }
    let source = session.engine.sessions.first { $0.transaction?.exportedSnapshots[name] != nil }
    guard let source, let exporter = source.transaction, !exporter.isFailed else {
      throw .sql(.invalidParameterValue, "invalid snapshot identifier: \"\(name)\"")
    }
    if transaction.isolation == .serializable { try requireSerializable(exporter, transaction) }
    guard source.databaseID == session.databaseID else {
      throw .sql(.featureNotSupported, "cannot import a snapshot from a different database")
    }
    transaction.snapshot = exporter.exportedSnapshots[name]
    transaction.hasQueried = true
    guard transaction.isolation == .serializable else { return }
    transaction.serializable = session.database.serializable.begin(
      transaction.id, isReadOnly: transaction.isReadOnly, exporter: exporter.serializable)
  }

  private func requireSerializable(_ exporter: Transaction, _ importer: Transaction)
    throws(EngineError)
  {
    guard exporter.isolation == .serializable else {
      throw .sql(
        .featureNotSupported,
        "a serializable transaction cannot import a snapshot from a non-serializable transaction")
    }
    if exporter.isReadOnly, !importer.isReadOnly {
      throw .sql(
        .featureNotSupported,
        "a non-read-only serializable transaction cannot import a snapshot from a read-only "
          + "transaction")
    }
    if importer.isReadOnly, importer.isDeferrable {
      throw .sql(
        .featureNotSupported, "a snapshot-importing transaction must not be READ ONLY DEFERRABLE")
    }
  }
}
