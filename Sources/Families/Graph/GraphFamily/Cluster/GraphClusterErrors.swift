import EngineAPI

/// The errors of a Neo4j cluster.
///
/// **Source:** Neo4j documentation, "Status codes: List of all error codes".
extension EngineError {
  /// - Parameter role: the server's Raft role; nil for a secondary.
  static func notALeader(role: String?, leader: Int?) -> EngineError {
    EngineError(
      "Neo.ClientError.Cluster.NotALeader", .conflict,
      "No write operations are allowed directly on this database. Writes must pass through the "
        + "leader." + (role.map { " The role of this server is: \($0.uppercased())" } ?? ""),
      hint: leader.map { "This server follows n\($0 + 1)." })
  }

  /// The error for a commit whose Raft entry was overwritten by another leader.
  static func leaderChanged() -> EngineError {
    EngineError(
      "Neo.ClientError.Cluster.NotALeader", .conflict,
      "Failed to write to the database due to a cluster leader change.",
      hint: "The transaction was not committed, so it is safe to retry.")
  }

  static func replicationFailure() -> EngineError {
    EngineError(
      "Neo.TransientError.Cluster.ReplicationFailure", .conflict,
      "Replication failure: a majority of the primaries did not confirm the transaction in time.",
      hint: "The transaction may still commit when the primaries reconnect.")
  }

  static func leaseExpired() -> EngineError {
    EngineError(
      "Neo.TransientError.Transaction.LeaseExpired", .conflict,
      "The transaction was rolled back because this server lost its leadership.",
      hint: "Retry the transaction.")
  }

  static func storeReplaced() -> EngineError {
    EngineError(
      "Neo.TransientError.General.DatabaseUnavailable", .conflict,
      "The transaction was rolled back because the database on this server was restarted.",
      hint: "Retry the transaction.")
  }

  static func bookmarkTimeout(required: Int, applied: Int) -> EngineError {
    EngineError(
      "Neo.TransientError.Transaction.BookmarkTimeout", .conflict,
      "Database 'neo4j' not up to the requested version: \(required). Latest database version is "
        + "\(applied)")
  }

  static func noServer(forWriting isWriting: Bool) -> EngineError {
    EngineError(
      "Neo.TransientError.General.DatabaseUnavailable", .conflict,
      "Database 'neo4j' has no available \(isWriting ? "writer" : "reader").",
      hint: isWriting
        ? "Electing a leader needs a majority of the primaries; see \\nodes. After `:access-mode "
          + "read`, any server can run read queries." : "\\nodes shows the state of each server.")
  }
}
