import EngineAPI

/// A statement outside a transaction that waits for a transaction to end.
struct TransactionWait {
  let session: DocumentSession
  let holder: Transaction
  let startMilliseconds: Int64
  /// The driver's request; nil for a shell statement.
  var request: DocumentRequest?
  /// When the statement's `maxTimeMS` runs out.
  var deadlineMilliseconds: Int64?
  /// Runs the statement again.
  let retry: () throws(EngineError) -> Outcome
  /// The statement's result if the deadline passes.
  var expiry: Result<Outcome, EngineError> = .failure(.stopped(.interrupted(.statementTimeout)))
}

/// A write or DDL command that conflicts with an open transaction is rolled back, and runs again
/// when that transaction ends.
///
/// **Source:** MongoDB 7.0 manual, "In-progress Transactions and Write Conflicts". **Differs:** a
/// transaction is aborted for its age only while a statement waits for it.
extension DocumentEngine {
  /// MongoDB's `transactionLifetimeLimitSeconds`.
  private static let lifetimeMillisecondsMax: Int64 = 60_000

  func client(of transaction: Transaction) -> ClientSession? {
    clients.first { $0.transaction === transaction }
  }

  func wait(_ wait: TransactionWait) -> Outcome {
    waits.append(wait)
    // A session's additional clients are named after it, as in `a 1`.
    let name = client(of: wait.holder)?.name.split(separator: " ").dropLast()
    return .blocked(waitsFor: name?.joined(separator: " "))
  }

  /// When the transaction that a statement waits for is aborted; nil if it cannot be now.
  private func abortMilliseconds(of wait: TransactionWait) -> Int64? {
    guard !isUnblocked(wait), pausedCommands.allSatisfy(\.isReading) else { return nil }
    return wait.holder.startMilliseconds + Self.lifetimeMillisecondsMax
  }

  private func isUnblocked(_ wait: TransactionWait) -> Bool { client(of: wait.holder) == nil }

  var nextWaitDeadlineMilliseconds: Int64? {
    waits.flatMap { [$0.deadlineMilliseconds, abortMilliseconds(of: $0)].compactMap { $0 } }.min()
  }

  /// Finishes the statements that no longer have to wait, in arrival order.
  func resumeWaits() {
    guard !waits.isEmpty else { return }
    let now = environment.time.nowMilliseconds
    for wait in waits where now >= abortMilliseconds(of: wait) ?? .max {
      client(of: wait.holder)?.abortTransaction()
    }
    func retries(_ wait: TransactionWait) -> Bool {
      !statementQueue.resumesWaits && isUnblocked(wait)
    }
    while let index = waits.firstIndex(where: {
      retries($0) || now >= $0.deadlineMilliseconds ?? .max
    }) {
      let wait = waits.remove(at: index)
      finish(wait, retries(wait) ? Result(catching: wait.retry) : wait.expiry)
    }
  }

  var unblockedSessions: [any Session] {
    waits.isEmpty ? [] : waits.filter(isUnblocked).map(\.session)
  }

  func continueStatement(of session: any Session) -> EngineError? {
    guard let index = waits.firstIndex(where: { $0.session === session && isUnblocked($0) }) else {
      return nil
    }
    let wait = waits.remove(at: index)
    let result = Result(catching: wait.retry)
    finish(wait, result)
    guard case .failure(let error) = result else { return nil }
    return error
  }

  private func finish(_ wait: TransactionWait, _ result: Result<Outcome, EngineError>) {
    if case .success(.blocked) = result {
      waits[waits.count - 1].deadlineMilliseconds = wait.deadlineMilliseconds
    } else {
      events.append(FinishedWait(session: wait.session.name, result: result))
    }
  }
}
