import EngineAPI

/// A statement outside a transaction that waits for a transaction to end.
struct TransactionWait {
  let session: DocumentSession
  let holder: Transaction
  /// When the statement's `maxTimeMS` runs out.
  var deadlineMilliseconds: Int64?
  /// Runs the statement again.
  let retry: () throws(EngineError) -> Outcome
  /// Its result after the deadline.
  var expiry: Result<Outcome, EngineError> = .failure(.stopped(.interrupted(.statementTimeout)))
}

/// A write or a definition that conflicts with an open transaction is rolled back, and runs again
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
    // A session's further clients are named after it: `a 1`.
    let name = client(of: wait.holder)?.name.split(separator: " ").dropLast()
    return .blocked(waitsFor: name?.joined(separator: " "))
  }

  var nextWaitDeadlineMilliseconds: Int64? {
    waits.map {
      min(
        $0.deadlineMilliseconds ?? .max, $0.holder.startMilliseconds + Self.lifetimeMillisecondsMax)
    }.min()
  }

  /// Finishes the statements that no longer have to wait, in the order of their arrival.
  func resumeWaits() {
    guard !waits.isEmpty else { return }
    let now = environment.time.nowMilliseconds
    for wait in waits where now >= wait.holder.startMilliseconds + Self.lifetimeMillisecondsMax {
      client(of: wait.holder)?.abortTransaction()
    }
    while let index = waits.firstIndex(where: {
      client(of: $0.holder) == nil || now >= $0.deadlineMilliseconds ?? .max
    }) {
      let wait = waits.remove(at: index)
      let result = client(of: wait.holder) == nil ? Result(catching: wait.retry) : wait.expiry
      if case .success(.blocked) = result {
        waits[waits.count - 1].deadlineMilliseconds = wait.deadlineMilliseconds
      } else {
        events.append(FinishedWait(session: wait.session.name, result: result))
      }
    }
  }
}
