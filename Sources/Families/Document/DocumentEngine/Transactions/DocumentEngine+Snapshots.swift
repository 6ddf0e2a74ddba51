import EngineAPI

extension DocumentEngine {
  /// The collections that a command with the read concern `snapshot` is to see, outside of a
  /// transaction: those of now, or those that the session saw when it began to read so.
  /// - Returns: nil for any other command.
  /// - Throws: `SnapshotTooOld`.
  func snapshot(for command: BSONDocument, _ client: ClientSession) throws(EngineError) -> Catalog?
  {
    guard let concern = command["readConcern"]?.document, concern["level"] == "snapshot" else {
      return nil
    }
    guard case .timestamp(let time)? = concern["atClusterTime"] else {
      let copy = catalog.copy()
      client.snapshot = (operations.last, copy)
      return copy
    }
    if let snapshot = client.snapshot, snapshot.time == time { return snapshot.catalog }
    if time == operations.last { return catalog }
    throw .server(
      .snapshotTooOld,
      "Read timestamp \(time.seconds), \(time.increment) is older than the oldest available"
        + " timestamp.")
  }
}
