import EngineAPI
import SQLSyntax

/// A COMMIT or ROLLBACK statement in a procedure.
final class TransactionStep: PLpgSQLStep {
  private let isCommit: Bool
  private let andChain: Bool

  init(isCommit: Bool, andChain: Bool) {
    self.isCommit = isCommit
    self.andChain = andChain
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let session = frame.session
    guard session.routines.mayEndTransaction, let before = session.transaction else {
      throw .sql(.invalidTransactionTermination, "invalid transaction termination")
    }
    guard session.routines.subtransactionCount == 0 else {
      throw .sql(
        .invalidTransactionTermination,
        "cannot \(isCommit ? "commit" : "roll back") while a subtransaction is active")
    }
    try session.routines.materializeLoops()
    if isCommit {
      try session.catalogEditor.readBackDefinitions()
      try session.commit(isInProcedure: true)
    } else {
      session.rollBack()
    }
    if andChain {
      try session.begin(like: before)
    } else {
      try session.begin(isExplicit: false)
    }
    if let run = session.run { (run.snapshot, run.currentSnapshot) = (nil, nil) }
    let now = session.engine.statementTime
    session.transaction?.startMicroseconds = now
    session.evaluation.transactionTime = now
    return .next
  }
}
