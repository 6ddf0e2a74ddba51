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

extension SQLEngine {
  /// The snapshots in use by any statement, transaction or cursor.
  var activeSnapshots: [MVCCSnapshot] {
    let own = sessions.flatMap(\.snapshots)
    guard let routingEngine else { return own }
    return own + routingEngine.activeSnapshots.compactMap { $0.shards?.part(in: database) }
  }

  var vacuumLimits: VacuumLimits {
    VacuumLimits(
      snapshots: activeSnapshots,
      oldestWriter: holders.reduce(.max) { oldest, holder in
        min(oldest, holder.writerHorizon ?? .max)
      })
  }

  /// The xmin horizon: the lowest transaction ID that an active snapshot might not see.
  var horizon: TransactionID {
    let next = database.transactions.nextID
    return activeSnapshots.map { view in min(view.running.first ?? view.xmax, view.xmax) }.min()
      ?? next
  }

  func isRemovable(_ version: RowVersion) -> Bool {
    vacuumLimits.allowRemoval(of: version, database.transactions)
  }
}

extension SQLSession {
  var snapshots: [MVCCSnapshot] {
    [transaction?.snapshot, run?.snapshot, pulledRows?.view].compactMap { $0 }
      + (transaction?.heldSnapshots ?? [])
  }

  /// The ID with which this session's transaction holds back VACUUM, even without a snapshot.
  var writerHorizon: TransactionID? {
    guard let id = isHolder ? transaction?.id : assignedTransactionID else { return nil }
    return database.transactions.status(of: id) == .running ? id : nil
  }
}
