import EngineAPI

/// The errors of a cluster.
extension EngineError {
  private static let retriableCodes: Set<String> = [
    "NotLeaderOrFollowerException", "LeaderNotAvailableException", "OffsetNotAvailableException",
    "CoordinatorNotAvailableException", "NotCoordinatorException",
    "ConcurrentTransactionsException",
  ]

  /// Whether a client should refresh its metadata and send the request again.
  package var isRetriableInCluster: Bool { Self.retriableCodes.contains(code) }

  /// Whether the same broker will soon accept the request.
  package var isConcurrentTransaction: Bool { code == Self.concurrentTransactions.code }

  static func notLeader(of name: TopicPartition, leader: Int?) -> EngineError {
    kafka(
      "NotLeaderOrFollowerException", .conflict, "This broker is not the leader of \(name).",
      hint: leader.map { "Its metadata names n\($0 + 1) as the leader." }
        ?? "Its metadata names no leader. See \\view stream.replication.")
  }

  static func leaderNotAvailable(_ name: TopicPartition) -> EngineError {
    kafka(
      "LeaderNotAvailableException", .conflict, "There is no available leader for \(name).",
      hint: "An election needs a majority of the controllers and a running in-sync replica. "
        + "See \\view stream.replication.")
  }

  static func offsetNotAvailable(_ name: TopicPartition) -> EngineError {
    kafka(
      "OffsetNotAvailableException", .conflict,
      "The high watermark of \(name) has not caught up after a recent leader election.")
  }

  /// The internal topic of a coordinator has no usable leader.
  package static let coordinatorNotAvailable = kafka(
    "CoordinatorNotAvailableException", .conflict, "The coordinator is not available.",
    hint: "The leader of __consumer_offsets coordinates groups, and the leader of "
      + "__transaction_state coordinates transactions. See \\nodes.")

  static let notCoordinator = kafka(
    "NotCoordinatorException", .conflict, "This is not the correct coordinator.",
    hint: "\\nodes shows which broker is the coordinator.")

  static let concurrentTransactions = kafka(
    "ConcurrentTransactionsException", .conflict,
    "Another operation on the same transaction is still in progress.")

  static let notEnoughReplicasAfterAppend = kafka(
    "NotEnoughReplicasAfterAppendException", .conflict,
    "Messages are written to the log, but to fewer in-sync replicas than required.")

  /// The leader has the records, but the high watermark has not passed them.
  package static let replicationTimeout = kafka(
    "RequestTimedOutException", .conflict,
    "The request timed out before all in-sync replicas had the records.",
    hint: "The records may still be committed later. See \\view stream.replication.")

  /// A majority of the controllers has not confirmed a change of the metadata.
  package static let controllerTimeout = kafka(
    "RequestTimedOutException", .conflict,
    "The request timed out before the controller quorum committed the change.",
    hint: "A metadata change needs a majority of connected nodes, and may still be committed "
      + "later. See \\nodes.")

  static let partiallyLost = kafka(
    "NotLeaderOrFollowerException", .conflict,
    "A leader failed before it had replicated its records, so only some of them were written.")

  static let electionNotNeeded = kafka(
    "ElectionNotNeededException", .conflict, "Leader election not needed for topic partition.")

  static func invalidAssignment(_ message: String) -> EngineError {
    kafka("InvalidReplicaAssignmentException", .constraint, message)
  }

  /// The requested replication factor is not possible outside a cluster.
  static func invalidReplicationFactor(_ factor: Int, brokerCount: Int) -> EngineError {
    guard factor > 0 else {
      return kafka(
        "InvalidReplicationFactorException", .constraint,
        "Replication factor must be larger than 0.")
    }
    return kafka(
      "InvalidReplicationFactorException", .constraint,
      "Replication factor: \(factor) larger than available brokers: \(brokerCount).",
      hint: "\\topology stream cluster starts three brokers, and nodes=N sets their number.")
  }

  static func needsCluster(_ subject: String) -> EngineError {
    kafka(
      "UnsupportedVersionException", .unsupported, "\(subject) needs a cluster of brokers",
      hint: "\\topology stream cluster starts one.")
  }
}
