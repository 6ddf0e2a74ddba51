import EngineAPI

/// Retries of the errors that Kafka's protocol guide marks as retriable.
extension RelayedCluster {
  /// Whether a request is safe to send twice.
  enum RetrySafety {
    /// The request only reads, or the broker discards a duplicate.
    case idempotent
    /// The request is retried only if the broker rejected it without applying it.
    case unsafe
  }

  static let unknownTopicCode = "UnknownTopicOrPartitionException"

  /// The errors after which a request has certainly not been applied.
  private static let rejectionCodes = Set(
    [
      "LeaderNotAvailable", "BrokerNotAvailable", "NotEnoughReplicas", "NotController",
      "CoordinatorLoadInProgress", "CoordinatorNotAvailable", "NotCoordinator", "FencedLeaderEpoch",
      "UnknownLeaderEpoch", "OffsetNotAvailable", "UnstableOffsetCommit", "ThrottlingQuotaExceeded",
    ].map { $0 + "Exception" })
  /// The errors after which a request may have been applied. A leader that steps down reports
  /// NotLeaderOrFollower even for records that it has appended.
  private static let uncertainCodes = Set(
    [
      "NotLeaderOrFollower", "RequestTimedOut", "NotEnoughReplicasAfterAppend", "KafkaStorage",
      "ReplicaNotAvailable", "Network",
    ].map { $0 + "Exception" } + ["connection"])
  /// Allows about 4.5 seconds for a new topic to reach all brokers. The limit is needed because the
  /// topic may never be created.
  private static let newTopicRetryCountMax = 8

  static func isUncertain(_ error: EngineError) -> Bool { uncertainCodes.contains(error.code) }

  /// Runs `attempt` again, after a pause, while it fails with a retriable error. Calls must not be
  /// nested, because they share one timeout.
  /// - Parameters:
  ///   - expectsTopic: whether the topic is known to exist, so that a broker that lacks it has
  ///     stale metadata.
  ///   - attempt: receives true if it is a retry.
  func retrying<Result>(
    _ repetition: RetrySafety = .idempotent, expectsTopic: Bool = false,
    _ attempt: (_ isRetry: Bool) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var retryCount = 0
    while true {
      do throws(EngineError) { return try attempt(retryCount > 0) } catch {
        let isRetriable =
          Self.rejectionCodes.contains(error.code)
          || repetition == .idempotent && Self.isUncertain(error)
          || expectsTopic && error.code == Self.unknownTopicCode
            && retryCount < Self.newTopicRetryCountMax
        guard isRetriable,
          case .value(true) = try server.sendRequest([
            Array("pause".utf8), Array("\(retryCount)".utf8),
          ])
        else { throw error }
        retryCount += 1
      }
    }
  }
}
