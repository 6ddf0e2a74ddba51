import EngineAPI

/// Aborts the transactions that their clients do not end.
///
/// | Transaction | Strict mode, as MongoDB | Otherwise |
/// | --- | --- | --- |
/// | Too old | Aborted | Aborted if it is disconnected or a write waits for it; else a warning |
/// | Disconnected | Keeps its locks | Aborted, with a warning, when a write conflicts with it |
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

  func warnIfTooOld(_ transaction: Transaction) {
    guard !environment.strictness.isOn, isTooOld(transaction) else { return }
    environment.strictness.warn(of: .aborted(transaction.number, hint: lifetimeHint))
  }

  /// Whether a transaction blocks a write that conflicts with it. Outside strict mode, a
  /// disconnected one is aborted instead.
  func keepsLocks(_ transaction: Transaction) -> Bool {
    guard let client = client(of: transaction) else { return false }
    guard client.isDisconnected, !environment.strictness.isOn else { return true }
    client.abortTransaction(because: "Another write conflicted with it while it was disconnected.")
    environment.strictness.warn(
      of: .server(
        .writeConflict,
        "a disconnected client's transaction keeps its locks for transactionLifetimeLimitSeconds,"
          + " so this write would wait or fail"))
    return false
  }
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
