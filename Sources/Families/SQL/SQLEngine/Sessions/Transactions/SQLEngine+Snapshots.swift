extension SQLEngine: SnapshotRegistry {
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
