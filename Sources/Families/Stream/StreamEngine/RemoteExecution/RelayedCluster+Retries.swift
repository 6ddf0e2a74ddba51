import EngineAPI

/// Retries of the errors that Kafka's protocol guide marks as retriable.
extension RelayedCluster {
  /// What a request can do if it is sent twice.
  enum Repetition {
    /// It only reads, or the broker discards a duplicate.
    case idempotent
    /// It is sent again only if the broker has rejected it without applying it.
    case unsafe
  }

  static let unknownTopicCode = "UnknownTopicOrPartitionException"

  /// The request has not been applied.
  private static let rejections = Set(
    [
      "LeaderNotAvailable", "BrokerNotAvailable", "NotEnoughReplicas", "NotController",
      "CoordinatorLoadInProgress", "CoordinatorNotAvailable", "NotCoordinator", "FencedLeaderEpoch",
      "UnknownLeaderEpoch", "OffsetNotAvailable", "UnstableOffsetCommit", "ThrottlingQuotaExceeded",
    ].map { $0 + "Exception" })
  /// The request may have been applied. A leader that steps down reports NotLeaderOrFollower even
  /// for records that it has appended.
  private static let uncertainties = Set(
    [
      "NotLeaderOrFollower", "RequestTimedOut", "NotEnoughReplicasAfterAppend", "KafkaStorage",
      "ReplicaNotAvailable", "Network",
    ].map { $0 + "Exception" } + ["connection"])
  /// About 4.5 seconds for a new topic to reach all brokers. It may also never be created.
  private static let newTopicRetryCountMax = 8

  static func isUncertain(_ error: EngineError) -> Bool { uncertainties.contains(error.code) }

  /// Runs `attempt` again, after a pause, while it fails with a retriable error. Calls must not be
  /// nested, because they share one timeout.
  /// - Parameters:
  ///   - expectsTopic: the topic has been seen or just been created, so a broker that does not know
  ///     it is behind.
  ///   - attempt: receives true if it is a retry.
  func retrying<Result>(
    _ repetition: Repetition = .idempotent, expectsTopic: Bool = false,
    _ attempt: (_ isRetry: Bool) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var retryCount = 0
    while true {
      do throws(EngineError) { return try attempt(retryCount > 0) } catch {
        let isRetriable =
          Self.rejections.contains(error.code)
          || repetition == .idempotent && Self.isUncertain(error)
          || expectsTopic && error.code == Self.unknownTopicCode
            && retryCount < Self.newTopicRetryCountMax
        guard isRetriable,
          case .value(true) = try server.ask([Array("pause".utf8), Array("\(retryCount)".utf8)])
        else { throw error }
        retryCount += 1
      }
    }
  }
}
