import EngineAPI
import SQLSyntax
import Simulation
import Topologies

extension ReplicationSupport {
  /// PostgreSQL's error codes and transaction statements.
  static var postgres: ReplicationSupport {
    var support = ReplicationSupport()
    support.errors.readOnly = (
      SQLState.readOnlySQLTransaction.rawValue,
      "cannot execute this statement in a read-only transaction"
    )
    support.errors.unconfirmed = (
      SQLState.statementCompletionUnknown.rawValue,
      "result is ambiguous: too few nodes acknowledged the commit"
    )
    support.errors.unconfirmedRead.code = SQLState.cannotConnectNow.rawValue
    support.errors.lostTransactionCode = SQLState.connectionFailure.rawValue
    (support.errors.abortedCode, support.errors.inDoubtCode) = (
      SQLState.serializationFailure.rawValue, SQLState.statementCompletionUnknown.rawValue
    )
    // A session that holds a lock cannot be saved, and would lose its settings.
    support.rollbackStatements = ["ROLLBACK;", "DO 'BEGIN PERFORM pg_advisory_unlock_all(); END';"]
    // A new leader may have reused the IDs of temporary objects, or dropped their types.
    support.discardStatements = ["DISCARD TEMP;"]
    support.localTags = ["BEGIN", "START TRANSACTION", "ROLLBACK"]
    support.changedSetting = { statement, outcome in
      guard case .tag("SET", _) = outcome, let text = statement.text else { return nil }
      let words = String(decoding: text, as: UTF8.self).lowercased()
        .split { $0.isWhitespace || $0 == "=" }
      return String(words.dropFirst().first { $0 != "session" && $0 != "local" } ?? "")
    }
    return support
  }
}

extension SQLRouter {
  var beginStatement: String { "BEGIN;" }

  func statement(for outcome: CommitNode.Outcome) -> String {
    outcome == .committed ? "COMMIT;" : "ROLLBACK;"
  }
}
