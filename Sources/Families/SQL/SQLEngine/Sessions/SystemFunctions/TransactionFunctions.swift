import EngineAPI
import SQLSyntax

/// Functions that report transaction IDs, their age and their commit status.
///
/// **Source:** PostgreSQL 15, manual, "Transaction ID and Snapshot Information Functions".
enum TransactionFunctions {
  static let functions: [FunctionDefinition] = [
    sessionFunction("pg_current_xact_id_if_assigned() xid8") { _, session in
      exposedID(session).map { FullTransactionID.value(UInt64($0)) }
    },
    sessionFunction("txid_current_if_assigned() int8") { _, session in
      exposedID(session).map { .int($0) }
    },
    sessionFunction("pg_xact_status(xid8) text", .volatile) { a, session throws(EngineError) in
      try status(of: FullTransactionID.id(a[0].integer), session)
    },
    sessionFunction("txid_status(int8) text", .volatile) { a, session throws(EngineError) in
      try status(of: UInt64(bitPattern: a[0].integer), session)
    },
    sessionFunction("age(xid) int4") { a, session in
      let id = TransactionID(truncatingIfNeeded: a[0].integer)
      guard id >= TransactionManager.first else { return .int(Int(Int32.max)) }
      let now = session.assignedTransactionID ?? nextID(session)
      return .int(Int(Int32(bitPattern: now &- id)))
    },
  ]

  private static func exposedID(_ session: SQLSession) -> Int64? {
    session.assignedTransactionID == nil ? nil : session.access.transactionNumber
  }

  /// The ID that the next writer gets. A transaction that only reads gives its own ID back.
  private static func nextID(_ session: SQLSession) -> TransactionID {
    let next = session.database.transactions.nextID
    return session.assignedTransactionID == nil && session.transaction?.id == next - 1
      ? next - 1 : next
  }

  private static func status(of id: UInt64, _ session: SQLSession) throws(EngineError) -> SQLValue?
  {
    // A standby numbers the primary's transactions differently.
    guard !session.engine.isStandby else { return nil }
    guard id < UInt64(nextID(session)) else {
      throw .invalidParameter("transaction ID \(id) is in the future")
    }
    return switch session.database.transactions.knownStatus(of: TransactionID(id)) {
    case .running: .text("in progress")
    case .committed: .text("committed")
    case .aborted: .text("aborted")
    case nil: nil
    }
  }
}

extension SQLSession {
  /// The transaction's ID if PostgreSQL would have assigned one: the transaction has written,
  /// locked a row or asked for its ID.
  var assignedTransactionID: TransactionID? {
    guard let transaction,
      transaction.hasWritten || transaction.hasRequestedID
        || !database.rowLocks.rows(of: transaction.id).isEmpty
    else { return nil }
    return transaction.id
  }
}
