import EngineAPI
import SQLSyntax

/// A condition that a statement waits for.
enum Wait: Equatable, Sendable {
  /// A table lock or an advisory lock, for which the session is queued.
  case lock(LockTarget, LockMode)
  /// The commit or abort of all of these (sub)transactions.
  case transactions([TransactionID])
  /// The end of the serializable transactions that could make a DEFERRABLE transaction's snapshot
  /// unsafe.
  case safeSnapshot([TransactionID])
  /// A point in time on the environment's clock.
  case time(milliseconds: Int64)
  /// The disconnection of a database's other sessions, with a deadline.
  case disconnection(database: ObjectID, untilMilliseconds: Int64)
  /// The end of the wait of the session's ``ShardBranch`` on a shard.
  case shard(Int)
  /// A response from the store below a gateway.
  case store

  /// The wait's deadline; nil if only `lock_timeout` limits it.
  var deadlineMilliseconds: Int64? {
    switch self {
    case .time(let end), .disconnection(_, let end): end
    case .lock, .transactions, .safeSnapshot, .shard, .store: nil
    }
  }
}

extension EngineError {
  static func lockNotAvailable(relation name: String) -> EngineError {
    .sql(.lockNotAvailable, "could not obtain lock on relation \"\(name)\"")
  }

  static func lockNotAvailable(rowOf name: String) -> EngineError {
    .sql(.lockNotAvailable, "could not obtain lock on row in relation \"\(name)\"")
  }

  static let lockTimeout = EngineError.sql(
    .lockNotAvailable, "canceling statement due to lock timeout"
  ).because(.lockTimeout)

  static let statementTimeout = EngineError.sql(
    .queryCanceled, "canceling statement due to statement timeout"
  ).because(.statementTimeout)
}
