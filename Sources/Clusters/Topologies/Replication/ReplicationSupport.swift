import EngineAPI

/// The details of a family's language and defaults that replication depends on.
///
/// Replication with a leader copies disk writes, so it also works for a family that adds none.
package struct ReplicationSupport: Sendable {
  /// A request to wait until followers have all earlier writes.
  package typealias FollowerWait = (followerCount: Int, milliseconds: Int)

  package var errors = ReplicationErrors()
  /// The mode of `\topology FAMILY replicas` when the user names none.
  package var defaultMode = Topology.Mode.asynchronous
  /// Text shown instead of the mode if each request chooses its own acknowledgment level.
  package var modeSummary: String?
  /// Statements that abort a session's open transaction.
  package var rollbackStatements: [String] = []
  /// Statements that discard the session state that is valid only in the engine that created it.
  package var discardStatements: [String] = []
  /// Tags of statements that begin or roll back a transaction. Their log records are replicated
  /// with the next write.
  package var localTags: Set<String> = []
  /// Status replies that report no data, and so need no read quorum.
  package var sessionStatuses: Set<String> = []
  /// The command lines of the real system's tools that stop or start the client's node.
  package var nodeCommands: [String: NodeCommand] = [:]
  /// Whether a read may run again at a new leader.
  package var isRetryable: @Sendable (ClientStatement) -> Bool = { _ in true }
  /// Recognizes a ``FollowerWait``, which the cluster handles itself.
  package var followerWait: @Sendable (ClientStatement) -> FollowerWait? = { _ in nil }
  /// The name of the setting that a statement changed, if ``Session/restoreStatements`` omits it.
  package var changedSetting: @Sendable (ClientStatement, Outcome) -> String? = { _, _ in nil }
  /// Statements that restore the settings that the engine keeps for a session, and that
  /// ``Session/restoreStatements`` therefore omits.
  package var recoveryStatements: @Sendable (any Session) -> [String] = { _ in [] }

  package init() {}
}

extension Family {
  var replication: ReplicationSupport { support(ReplicationSupport.self) ?? ReplicationSupport() }

  /// The statements that give a new session the settings that a client keeps when it reconnects.
  package func reconnectionStatements(of session: any Session) -> [String] {
    (session.restoreStatements ?? []) + replication.recoveryStatements(session)
  }
}

/// What one of the real system's tools does to a node.
package enum NodeCommand: Sendable {
  case shutDown, start
}
