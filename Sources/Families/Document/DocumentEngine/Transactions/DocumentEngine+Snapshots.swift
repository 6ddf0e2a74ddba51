import EngineAPI

extension DocumentEngine {
  /// The catalog that a command with read concern `snapshot` reads outside a transaction: the
  /// current one, or the session's earlier snapshot at `atClusterTime`. In a replica set,
  /// `snapshot` and `majority` both read the majority-committed state.
  /// - Returns: nil for any other command.
  /// - Throws: `SnapshotTooOld`.
  func snapshot(for command: BSONDocument, _ client: ClientSession) throws(EngineError) -> Catalog?
  {
    guard let concern = command["readConcern"]?.document else { return nil }
    guard concern["level"] == "snapshot" else {
      let isMajority = replica != nil && concern["level"] == "majority"
      return isMajority && !command.isWriteCommand ? try stableCatalog() : nil
    }
    let catalog = command.isWriteCommand ? catalog : try stableCatalog()
    let now = replica?.stableTimestamp ?? operations.last
    guard case .timestamp(let time)? = concern["atClusterTime"] else {
      let copy = catalog.copy()
      client.snapshot = (now, copy, nowMilliseconds)
      return copy
    }
    let seconds = parameters[.snapshotWindowSeconds]
    var error = EngineError.server(
      .snapshotTooOld,
      "Read timestamp \(time.seconds), \(time.increment) is older than the oldest available"
        + " timestamp.")
    guard let snapshot = client.snapshot, snapshot.time == time else {
      if time == now { return catalog }
      throw error
    }
    if nowMilliseconds - snapshot.startMilliseconds > seconds * 1000 {
      error.hint = "minSnapshotHistoryWindowInSeconds is \(seconds). Start a new snapshot session."
      try environment.strictness.refuse(error)
    }
    return snapshot.catalog
  }
}
