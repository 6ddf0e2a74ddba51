import EngineAPI

/// One server's copy of a cluster's database.
///
///     ReplicaSession.run ─► GraphCommit ─► the cluster ─► GraphReplica.apply, on every server
///
/// Invariants:
/// 1. Committed data changes only in ``apply(_:)``, on the leader too. A commit that the cluster
///    rejects therefore leaves nothing behind.
/// 2. The transaction ID is logged with the changes, so that a replayed commit is skipped.
package final class GraphReplica {
  let database: GraphDatabase
  let state = ReplicationState()
  /// Sessions not yet notified that ``abortWriter()`` rolled back their transaction.
  var abortedSessions: [ObjectIdentifier] = []

  package init(_ environment: Environment) throws(EngineError) {
    database = try GraphDatabase(environment)
    database.replication = state
  }

  package var engine: any Engine { database }
  /// The last transaction that has been applied.
  package var transactionID: Int { database.store.transactionID }
  /// Whether a session has an open transaction that has changed the graph.
  package var hasWriter: Bool { database.writer != nil }

  /// The session whose commit is being replicated. No other write starts while it is set.
  package var committer: String? {
    get { state.committer }
    set { state.committer = newValue }
  }

  /// Logs and applies a commit, unless it has been applied before.
  package func apply(_ commit: GraphCommit) throws(EngineError) {
    guard commit.previousID >= transactionID else { return }
    guard commit.previousID == transactionID else {
      throw GraphCommit.damaged("transaction \(transactionID + 1) is missing")
    }
    abortWriter()
    try database.write(commit.record)
    do throws(RecordError) { try database.store.apply(record: commit.record) } catch {
      throw GraphCommit.damaged(error.reason)
    }
    database.checkpointIfNeeded()
  }

  /// All committed data, to be applied to an empty replica.
  package func storeCopy() -> GraphCommit {
    var record: [UInt8] = []
    func encode() { database.store.encodeAll { write in write(&record) } }
    if let transaction = database.writer?.transaction {
      transaction.withChangesHidden(encode)
    } else {
      encode()
    }
    return GraphCommit(previousID: 0, lastID: transactionID, record: record)
  }

  /// Rolls back the open write transaction. Its session's next statement fails.
  package func abortWriter() {
    guard let writer = database.writer else { return }
    writer.abort()
    abortedSessions.append(ObjectIdentifier(writer))
  }
}

extension GraphReplica {
  /// Continues after a transaction ID, so that the bookmarks of an earlier cluster stay satisfied.
  package func skip(to id: Int) throws(EngineError) {
    guard id > transactionID else { return }
    var record: [UInt8] = []
    GraphChange.transactionID(id).append(to: &record)
    try apply(GraphCommit(previousID: transactionID, lastID: id, record: record))
  }
}
