import EngineAPI

/// What a cluster needs to know about a family's language and defaults.
///
/// Replication with a leader copies disk writes, so it also works for a family that adds none.
package struct ReplicationSupport: Sendable {
  /// A request to wait until followers have all earlier writes.
  package typealias FollowerWait = (followerCount: Int, milliseconds: Int)

  package var errors = ReplicationErrors()
  /// The mode of `\topology FAMILY replicas` when the user names none.
  package var defaultMode = Topology.Mode.asynchronous
  /// Shown in place of the mode, where each request chooses its own acknowledgment.
  package var modeSummary: String?
  /// Statements that abort a session's open transaction.
  package var rollbackStatements: [String] = []
  /// Tags of statements that begin or roll back a transaction. Their log records are replicated
  /// with the next write.
  package var localTags: Set<String> = []
  /// Status replies that report no data, and so need no read quorum.
  package var sessionStatuses: Set<String> = []
  /// Whether a read may run again at a new leader.
  package var isRetryable: @Sendable (ClientStatement) -> Bool = { _ in true }
  /// Recognizes a ``FollowerWait``, which the cluster answers itself.
  package var followerWait: @Sendable (ClientStatement) -> FollowerWait? = { _ in nil }
  /// The name of the setting that a statement changed, if ``Session/preamble`` omits it.
  package var changedSetting: @Sendable (ClientStatement, Outcome) -> String? = { _, _ in nil }

  package init() {}
}

extension Family {
  var replication: ReplicationSupport { support(ReplicationSupport.self) ?? ReplicationSupport() }
}
