import EngineAPI

/// A statement outside a transaction that waits for a transaction to end.
struct TransactionWait {
  let statement: SuspendableStatement
  let holder: Transaction
  let startMilliseconds: Int64
  /// The driver's request; nil for a shell statement.
  var request: DocumentRequest?
  /// When the command's `maxTimeMS` runs out.
  var deadlineMilliseconds: Int64?
  /// Set by `killOp`. The wait ends after the statement that sent it.
  var isKilled = false

  var session: DocumentSession { statement.session }
}

/// A write or DDL command that conflicts with an open transaction is rolled back, and is retried
/// when that transaction ends, as in MongoDB. The script that sent it is suspended meanwhile.
///
/// **Source:** MongoDB 7.0 manual, "In-progress Transactions and Write Conflicts".
extension DocumentEngine {
  func client(of transaction: Transaction) -> ClientSession? {
    clients.first { $0.transaction === transaction }
  }

  /// The interim outcome of the statement that has just begun to wait.
  var blockedOutcome: Outcome {
    .blocked(waitsFor: waits.last.flatMap { sessionName(of: $0.holder) })
  }

  func sessionName(of transaction: Transaction) -> String? {
    // A session's additional clients are named after it, as in `a 1`.
    client(of: transaction)?.name.split(separator: " ").dropLast().joined(separator: " ")
  }

  /// When the transaction that a statement waits for is aborted; nil if it cannot be now.
  private func abortMilliseconds(of wait: TransactionWait) -> Int64? {
    guard !isUnblocked(wait), pausedCommands.allSatisfy(\.isReading) else { return nil }
    return wait.holder.startMilliseconds + transactionLifetimeMilliseconds
  }

  private func isUnblocked(_ wait: TransactionWait) -> Bool { client(of: wait.holder) == nil }

  var nextWaitDeadlineMilliseconds: Int64? {
    waits.flatMap { [$0.deadlineMilliseconds, abortMilliseconds(of: $0)].compactMap { $0 } }.min()
  }

  /// Finishes the statements that no longer have to wait, in arrival order.
  func resumeWaits() {
    guard !waits.isEmpty else { return }
    let now = environment.time.nowMilliseconds
    for wait in waits {
      guard let end = abortMilliseconds(of: wait), keepsLocks(wait.holder) else { continue }
      if now >= end { abortForAge(wait.holder) }
    }
    func retries(_ wait: TransactionWait) -> Bool {
      !statementQueue.resumesWaits && isUnblocked(wait)
    }
    while let index = waits.firstIndex(where: {
      $0.isKilled || retries($0) || now >= $0.deadlineMilliseconds ?? .max
    }) {
      let wait = waits.remove(at: index)
      let error = EngineError.stopped(.interrupted(wait.isKilled ? .request : .statementTimeout))
      resume(wait, throwing: retries(wait) && !wait.isKilled ? nil : error)
    }
  }

  var unblockedSessions: [any Session] {
    waits.isEmpty ? [] : waits.filter(isUnblocked).map(\.session)
  }

  func continueStatement(of session: any Session) -> EngineError? {
    guard let index = waits.firstIndex(where: { $0.session === session && isUnblocked($0) }) else {
      return nil
    }
    return resume(waits.remove(at: index))
  }

  /// - Returns: the statement's error, if it has ended with one.
  @discardableResult
  private func resume(_ wait: TransactionWait, throwing error: EngineError? = nil) -> EngineError? {
    wait.statement.fiber.resume(throwing: error)
    guard let result = wait.statement.result else { return nil }
    events.append(FinishedWait(session: wait.session.name, result: result))
    guard case .failure(let error) = result else { return nil }
    return error
  }
}
