import EngineAPI

/// The errors of a cluster. A family replaces the codes and messages with its real system's.
package struct ReplicationErrors: Sendable {
  package typealias Text = (code: String, message: String)

  /// A write was sent to a follower.
  package var readOnly: Text = ("read-only", "this node is a follower and does not accept writes")
  /// Too few nodes acknowledged a write. It may still take effect.
  package var unconfirmed: Text = ("timeout", "too few nodes acknowledged the write in time")
  /// Too few nodes confirmed that a read is current.
  package var unconfirmedRead: Text = (
    "timeout", "this node could not confirm with a majority that its data is current"
  )
  /// A write asked for more nodes than the cluster has.
  package var tooFewNodes: Text = ("unsatisfiable", "the cluster has too few nodes")
  /// A write asked for more in-sync replicas than there are.
  package var tooFewInSync: Text = ("unsatisfiable", "too few replicas are in sync")
  /// The name of the setting for the minimum number of in-sync replicas.
  package var inSyncSetting = "minimum"
  /// The message of a timeout in a ring, given the number of responses.
  package var timeoutMessage: (@Sendable (Int) -> String)?
  /// The code for a transaction that was lost with its node.
  package var lostTransactionCode = "connection"
  /// The code for a two-phase commit that was rolled back.
  package var abortedCode = "aborted"
  /// The code for a two-phase commit that is in doubt.
  package var inDoubtCode = "in-doubt"

  private func error(_ text: Text, hint: String) -> EngineError {
    EngineError(text.code, .conflict, text.message, hint: hint)
  }

  func readOnly(leader: Int?) -> EngineError {
    error(readOnly, hint: leader.map { "The leader is n\($0 + 1)." } ?? "There is no leader now.")
  }

  func uncertainRead() -> EngineError {
    error(
      unconfirmedRead,
      hint: "Only a leader that reaches a majority can serve this read. See \\nodes.")
  }

  /// The error for a write that did not satisfy its write concern.
  /// - Parameters:
  ///   - nodeCount: the number of nodes in the cluster.
  ///   - inSyncCount: the number of in-sync replicas, including the leader.
  func unconfirmed(_ demand: ReplicationRequirement?, nodeCount: Int, inSyncCount: Int)
    -> EngineError
  {
    switch demand?.requiredReplicas {
    case .nodes(let count)? where count > nodeCount:
      error(
        tooFewNodes,
        hint: "The leader stored the write, but the cluster has only "
          + "\(counted(nodeCount, "node")), fewer than \(count).")
    case .inSync(let least)? where least > inSyncCount:
      error(
        tooFewInSync,
        hint: "\(inSyncSetting)=\(least), but only "
          + "\(counted(inSyncCount, "replica is", "replicas are")) in sync. See \\nodes.")
    default:
      error(
        unconfirmed,
        hint: "The write may still take effect when the nodes reconnect. See \\nodes and \\heal.")
    }
  }

  /// In a ring: too few replicas responded in time.
  /// - Parameter silent: the nodes that did not respond.
  func tooFewResponses(isRead: Bool, _ responseCount: Int, of needed: Int, silent: String)
    -> EngineError
  {
    ringTimeout(
      isRead: isRead, responseCount, of: needed, "No response came from \(silent).")
  }

  /// In a ring: a Paxos round lost against concurrent ones.
  func contended(isRead: Bool, required: Int) -> EngineError {
    ringTimeout(isRead: isRead, 0, of: required, "Other Paxos rounds competed for the partition.")
  }

  private func ringTimeout(isRead: Bool, _ responseCount: Int, of needed: Int, _ cause: String)
    -> EngineError
  {
    var text = isRead ? unconfirmedRead : unconfirmed
    if let timeoutMessage { text.message = timeoutMessage(responseCount) }
    let responses = EngineError.Responses(received: responseCount, required: needed)
    return error(
      text,
      hint: "\(responses.text). \(cause)" + (isRead ? "" : " The write may still take effect."))
  }

  package static func down(_ node: Int) -> EngineError {
    EngineError(
      "unreachable", .conflict, "n\(node + 1) is not responding",
      hint: "\\nodes shows each node's state, and \\start n\(node + 1) restarts this one.")
  }

  static func noLeader() -> EngineError {
    EngineError(
      "no-leader", .conflict, "there is no leader, and none was elected in time",
      hint: "An election needs a majority of connected nodes. See \\nodes, \\heal and \\start.")
  }

  /// The error for a membership change that no majority acknowledged.
  static func uncommittedMembershipChange() -> EngineError {
    EngineError(
      "timeout", .conflict, "too few nodes acknowledged the membership change",
      hint: "The change needs a majority of connected nodes. See \\nodes, \\heal and \\start.")
  }

  // MARK: - Connections

  /// The error for a transaction that was lost with the client's node.
  package func lostTransaction() -> EngineError {
    EngineError(
      lostTransactionCode, .conflict,
      "the connection was lost, and the open transaction was rolled back",
      hint: "Retry the transaction. The next statement goes to a running node.")
  }

  /// A node closed a client's connection before a statement had its result.
  package func lostConnection(to node: Int) -> EngineError {
    EngineError(
      lostTransactionCode, .conflict, "the connection to n\(node + 1) was lost",
      hint: "The statement may or may not have taken effect. See \\nodes.")
  }

  /// The error for a blocked statement whose node was lost.
  static func lostWait() -> EngineError {
    EngineError(
      "connection", .conflict, "the connection was lost while the statement was waiting",
      hint: "Retry the statement. It will go to a running node.")
  }

  // MARK: - Cross-shard transactions

  /// The error for a two-phase commit in which not every shard voted yes.
  func aborted(missing: [Int]) -> EngineError {
    let names = missing.map { "n\($0 + 1)" }.joined(separator: " and ")
    return EngineError(
      abortedCode, .conflict,
      "the transaction was rolled back because not every shard voted to commit",
      hint: names.isEmpty ? "Retry the transaction." : "\(names) cannot be reached. See \\nodes.")
  }

  /// The error for a transaction that is in doubt because its coordinator is down.
  func undecided(_ family: String, coordinator: Int) -> EngineError {
    EngineError(
      inDoubtCode, .conflict, "transaction outcome unknown (in doubt)",
      hint: "The coordinator, n\(coordinator + 1), is down. The locks are held until it returns: "
        + "\\view \(family).transactions, \\start n\(coordinator + 1).")
  }
}
