import EngineAPI

/// Aborts the transactions that are too old. Until then, a disconnected client's keeps its locks.
///
/// **Source:** MongoDB 7.0 manual, "Production Considerations: Runtime Limit". **Differs:** MongoDB
/// checks periodically, so its transactions can live half as long again.
extension DocumentEngine {
  var transactionLifetimeMilliseconds: Int64 {
    Int64(parameters[.transactionLifetimeSeconds]) * 1000
  }

  private var lifetimeHint: String {
    "The transaction was open for longer than transactionLifetimeLimitSeconds, which is"
      + " \(parameters[.transactionLifetimeSeconds]). Retry it, and keep slow work outside of it."
  }

  private func isTooOld(_ transaction: Transaction) -> Bool {
    !transaction.isInternal
      && nowMilliseconds - transaction.startMilliseconds >= transactionLifetimeMilliseconds
  }

  func abortForAge(_ transaction: Transaction) {
    client(of: transaction)?.abortTransaction(because: lifetimeHint)
  }

  /// Runs before each command, so it needs no timer.
  func abortOldTransactions() {
    guard let oldest = oldestTransactionMilliseconds,
      nowMilliseconds - oldest >= transactionLifetimeMilliseconds,
      pausedCommands.allSatisfy(\.isReading)
    else { return }
    for client in clients where environment.strictness.isOn || client.isDisconnected {
      if client.transaction.map(isTooOld) == true { client.abortTransaction(because: lifetimeHint) }
    }
    oldestTransactionMilliseconds = openTransactions.map(\.startMilliseconds).min()
  }

  /// Whether a transaction still blocks a write that conflicts with it.
  func keepsLocks(_ transaction: Transaction) -> Bool { client(of: transaction) != nil }
}

/// Whether a client has closed its connections without ending its transaction.
package func hasDisconnectedTransaction(in engine: any Engine) -> Bool {
  (engine as? DocumentEngine)?.clients.contains { $0.isDisconnected && $0.transaction != nil }
    == true
}

extension EngineError {
  static func aborted(_ number: Int, hint: String?) -> EngineError {
    .server(
      .noSuchTransaction, "Transaction with { txnNumber: \(number) } has been aborted.", hint: hint)
  }
}
