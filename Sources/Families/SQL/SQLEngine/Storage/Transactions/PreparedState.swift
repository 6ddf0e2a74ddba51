import EngineAPI
import SQLSyntax

/// The state that is persisted along with the transaction's changes.
struct PreparedState: Equatable {
  /// The global transaction identifier (GID), chosen by the client.
  var name: String
  /// The role that prepared the transaction.
  var owner: ObjectID
  /// The transaction's database; 0 for the initial database.
  var database: ObjectID
  var isSerializable: Bool
  /// The transaction's locks, in acquisition order.
  var locks: [Lock]
  var rowLocks: [RowLock]
}

extension PreparedState {
  struct Lock: Equatable {
    var target: LockTarget
    var mode: LockMode
  }

  struct RowLock: Equatable {
    var row: RowLocks.Row
    var strength: RowLockStrength
  }

  /// The default of `max_prepared_transactions`.
  static let countMax = 64
}
