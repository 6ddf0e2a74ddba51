/// The snapshots and transactions whose row versions VACUUM must keep.
struct VacuumLimits {
  /// The snapshots in use.
  var snapshots: [MVCCSnapshot]
  /// The oldest open or prepared transaction that would have an ID in PostgreSQL. As there, it
  /// holds back VACUUM even while it has no snapshot.
  var oldestWriter = TransactionID.max

  /// The lowest transaction ID that a snapshot might not see.
  var snapshotHorizon: TransactionID {
    snapshots.reduce(.max) { min($0, $1.running.first ?? .max, $1.xmax) }
  }

  /// Whether no transaction can need the state before a committed top-level transaction.
  func allSee(_ id: TransactionID) -> Bool {
    id < oldestWriter && snapshots.allSatisfy { $0.includes(id) }
  }

  func allowRemoval(of version: RowVersion, _ transactions: TransactionManager) -> Bool {
    if version.isRemoved { return false }
    if transactions.status(of: version.xmin) == .aborted { return true }
    guard version.xmax != TransactionManager.none,
      transactions.status(of: version.xmax) == .committed
    else { return false }
    return allSee(transactions.topLevelID(of: version.xmax))
  }
}

/// Knows the snapshots of all sessions, which decide what may be removed from a database.
protocol SnapshotRegistry: AnyObject {
  var database: Database { get }
  var vacuumLimits: VacuumLimits { get }
  /// A standby removes only what its primary has removed.
  var isStandby: Bool { get }
}
