import Topologies

extension ReplicationSupport {
  /// Neo4j's errors and transaction tags.
  static var neo4j: ReplicationSupport {
    var support = ReplicationSupport()
    support.errors.readOnly = (
      "Neo.ClientError.Cluster.NotALeader",
      "No write operations are allowed directly on this database. Writes must pass through the "
        + "leader."
    )
    support.errors.unconfirmed = (
      "Neo.TransientError.Cluster.ReplicationFailure", "Replication failure: no quorum"
    )
    support.errors.unconfirmedRead = (
      "Neo.TransientError.General.DatabaseUnavailable", "The database is not currently available"
    )
    support.localTags = ["BEGIN", "ROLLBACK"]
    return support
  }
}
