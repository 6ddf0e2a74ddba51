import Core

/// What clients of each system are told where replication stands in their way, in its words.
struct ReplicationErrors {
  typealias Text = (code: String, message: String)

  /// A write that was sent to a follower.
  let readOnly: Text
  /// Not enough nodes have confirmed something. Whether a write happens yet is open.
  let unconfirmed: Text
  /// The same of a read, which no node may answer alone.
  let unread: Text

  private static let tables: [String: ReplicationErrors] = [
    "sql": ReplicationErrors(
      readOnly: ("25006", "cannot execute this statement in a read-only transaction"),
      unconfirmed: ("40003", "result is ambiguous: too few nodes have confirmed it"),
      unread: ("57P03", "too few nodes confirm that this one knows the newest state")),
    "doc": ReplicationErrors(
      readOnly: ("NotWritablePrimary", "not primary"),
      unconfirmed: ("WriteConcernFailed", "waiting for replication timed out"),
      unread: (
        "ReadConcernMajorityNotAvailableYet",
        "Read concern majority reads are currently not possible."
      )),
    "kv": ReplicationErrors(
      readOnly: ("READONLY", "You can't write against a read only replica."),
      unconfirmed: ("NOREPLICAS", "Not enough good replicas to write."),
      unread: ("CLUSTERDOWN", "The cluster is down")),
    "cql": ReplicationErrors(
      readOnly: ("InvalidRequest", "this replica takes no writes"),
      unconfirmed: ("WriteTimeout", "Operation timed out - received too few responses."),
      unread: ("ReadTimeout", "Operation timed out - received too few responses.")),
    "cypher": ReplicationErrors(
      readOnly: (
        "Neo.ClientError.Cluster.NotALeader",
        "No write operations are allowed directly on this database. Writes must pass through the "
          + "leader."
      ),
      unconfirmed: (
        "Neo.TransientError.Cluster.ReplicationFailure", "Replication failure: no quorum"
      ),
      unread: (
        "Neo.TransientError.General.DatabaseUnavailable", "The database is not currently available"
      )),
    "queue": ReplicationErrors(
      readOnly: ("NOT_LEADER", "this node is a follower and takes no commands"),
      unconfirmed: ("NACK", "not confirmed: too few replicas of the queue have it"),
      unread: ("TIMEOUT", "too few replicas confirm that this one knows the newest state")),
    "stream": ReplicationErrors(
      readOnly: ("NotLeaderOrFollowerException", "This server is not the leader."),
      unconfirmed: (
        "TimeoutException", "The request timed out before the in-sync replicas had the records."
      ),
      unread: ("LeaderNotAvailableException", "There is no leader for this topic-partition.")),
  ]

  /// For systems that have no such words of their own.
  private static let common = ReplicationErrors(
    readOnly: ("read-only", "this node is a follower and takes no writes"),
    unconfirmed: ("timeout", "too few nodes have confirmed it in time"),
    unread: ("timeout", "too few nodes confirm that this one knows the newest state"))

  private static func of(_ family: String) -> ReplicationErrors { tables[family] ?? common }

  private static func error(_ text: Text, hint: String) -> EngineError {
    EngineError(text.code, .conflict, text.message, hint: hint)
  }

  static func readOnly(_ family: String, leader: Int?) -> EngineError {
    error(
      of(family).readOnly,
      hint: leader.map { "The leader is n\($0 + 1)." } ?? "There is no leader now.")
  }

  static func unread(_ family: String) -> EngineError {
    error(
      of(family).unread,
      hint: "Only a leader that reaches more than half of the nodes knows what is true: \\nodes.")
  }

  /// A write is not where it is to be.
  /// - Parameters:
  ///   - nodeCount: how many there are.
  ///   - inSyncCount: how many keep up with the leader, itself included.
  static func unconfirmed(
    _ family: String, _ demand: ReplicationDemand?, nodeCount: Int, inSyncCount: Int
  ) -> EngineError {
    switch demand?.copies {
    case .nodes(let count)? where count > nodeCount:
      return EngineError(
        "UnsatisfiableWriteConcern", .conflict, "Not enough data-bearing nodes",
        hint: "The leader has it. The cluster has \(counted(nodeCount, "node")), fewer than "
          + "\(count).")
    case .inSync(let least)? where least > inSyncCount:
      return EngineError(
        "NotEnoughReplicasAfterAppendException", .conflict,
        "Messages are written to the log, but to fewer in-sync replicas than required.",
        hint: "min.insync.replicas=\(least), and \(counted(inSyncCount, "keeps", "keep")) up: "
          + "\\nodes.")
    default:
      return error(
        of(family).unconfirmed,
        hint: "It may happen yet, when the nodes reach each other again: \\nodes, \\heal.")
    }
  }

  /// Without a leader: too few have answered.
  static func unanswered(_ family: String, isRead: Bool, _ answered: Int, of needed: Int)
    -> EngineError
  {
    var text = isRead ? of(family).unread : of(family).unconfirmed
    if family == "cql" {
      text.message = "Operation timed out - received only \(answered) responses."
    }
    let responses = EngineError.Responses(received: answered, required: needed)
    return error(
      text,
      hint: "\(responses.words). \\nodes shows who is there"
        + (isRead ? "." : "; the write may happen yet."))
  }

  static func down(_ node: Int) -> EngineError {
    EngineError(
      "unreachable", .conflict, "n\(node + 1) does not answer",
      hint: "\\nodes shows who is there, \\start n\(node + 1) starts it.")
  }

  static func noLeader() -> EngineError {
    EngineError(
      "no-leader", .conflict, "there is no leader, and none was elected in time",
      hint: "More than half of the nodes have to reach each other: \\nodes, \\heal, \\start.")
  }

  /// Who takes part is agreed on by those who do.
  static func unagreed() -> EngineError {
    EngineError(
      "timeout", .conflict, "too few nodes have agreed on who takes part",
      hint: "More than half of them have to reach each other: \\nodes, \\heal, \\start.")
  }

  // Connections.

  /// The node of a client is gone, and a transaction with it.
  static func lostTransaction(_ family: String) -> EngineError {
    let code = ["sql": "08006", "doc": "NoSuchTransaction"][family] ?? "connection"
    return EngineError(
      code, .conflict, "the connection was lost, and with it the open transaction",
      hint: "Nothing of it was kept. The next statement goes to a node that is there.")
  }

  /// The node where a client waited is gone.
  static func lostWait() -> EngineError {
    EngineError(
      "connection", .conflict, "the connection was lost while the statement waited",
      hint: "Type it again: it goes to a node that is there.")
  }

  // Transactions over several shards.

  /// Not all shards have said yes.
  static func aborted(missing: [Int]) -> EngineError {
    let names = missing.map { "n\($0 + 1)" }.joined(separator: " and ")
    return EngineError(
      "40001", .conflict, "the transaction was rolled back: not all of its shards have said yes",
      hint: names.isEmpty ? "Type it again." : "\(names) can't be reached: \\nodes.")
  }

  /// The shard that sees a transaction through is gone.
  static func undecided(_ family: String, coordinator: Int) -> EngineError {
    EngineError(
      "40003", .conflict, "it is open whether the transaction has happened",
      hint: "n\(coordinator + 1) sees it through, and is down. Its locks stay until it is back: "
        + "\\view \(family).transactions, \\start n\(coordinator + 1).")
  }

  /// Statements that end a transaction, whatever has come of it.
  static func endings(of family: String) -> [String] {
    ["sql": ["ROLLBACK;"], "kv": ["DISCARD", "UNWATCH"]][family] ?? []
  }
}
