import EngineAPI

/// A ``GraphDatabase``'s cluster state, and the commits that it has prepared for replication.
final class ReplicationState {
  /// The error for writes; nil on the leader.
  var writeRefusal: EngineError?
  /// The session whose commit is being replicated. Other writers wait until its outcome is known.
  var committer: String?
  /// The server statuses for the running statement; nil if they have not been requested.
  var servers: [ServerStatus]?
  private var record: [UInt8] = []
  private var transactionCount = 0
  /// Prepared transactions. Their changes stay in the graph until the statement ends, because with
  /// IN TRANSACTIONS each batch must see the earlier ones.
  private var prepared: [GraphTransaction] = []

  func prepare(_ transaction: GraphTransaction) {
    prepare(transaction.record)
    prepared.append(transaction.detachChanges())
  }

  /// Adds a transaction whose changes have not been made in the graph.
  func prepare(_ changes: [UInt8]) {
    record += changes
    transactionCount += 1
  }

  /// Removes the prepared changes from the graph.
  /// - Returns: those changes; nil if the statement committed nothing.
  func takeCommit(after previousID: Int) -> GraphCommit? {
    guard transactionCount > 0 else { return nil }
    defer { (record, transactionCount, prepared) = ([], 0, []) }
    for transaction in prepared.reversed() { transaction.rollBack() }
    let lastID = previousID + transactionCount
    GraphChange.transactionID(lastID).append(to: &record)
    return GraphCommit(previousID: previousID, lastID: lastID, record: record)
  }
}
