import EngineAPI

/// Kafka's protocol error codes.
///
/// **Source:** Kafka's protocol guide, "Error Codes".
package enum DriverError {
  private static let names = [
    1: "OffsetOutOfRange", 2: "CorruptRecord", 3: "UnknownTopicOrPartition",
    5: "LeaderNotAvailable",
    6: "NotLeaderOrFollower", 7: "RequestTimedOut", 8: "BrokerNotAvailable",
    9: "ReplicaNotAvailable", 10: "RecordTooLarge", 12: "OffsetMetadataTooLarge",
    13: "Network", 14: "CoordinatorLoadInProgress", 15: "CoordinatorNotAvailable",
    16: "NotCoordinator", 17: "InvalidTopic", 18: "RecordBatchTooLarge", 19: "NotEnoughReplicas",
    20: "NotEnoughReplicasAfterAppend", 21: "InvalidRequiredAcks", 22: "IllegalGeneration",
    23: "InconsistentGroupProtocol", 24: "InvalidGroupId", 25: "UnknownMemberId",
    26: "InvalidSessionTimeout", 27: "RebalanceInProgress", 29: "TopicAuthorization",
    30: "GroupAuthorization", 31: "ClusterAuthorization", 32: "InvalidTimestamp",
    33: "UnsupportedSaslMechanism", 35: "UnsupportedVersion", 36: "TopicExists",
    37: "InvalidPartitions", 38: "InvalidReplicationFactor", 39: "InvalidReplicaAssignment",
    40: "InvalidConfiguration", 41: "NotController", 42: "InvalidRequest", 44: "PolicyViolation",
    45: "OutOfOrderSequence", 46: "DuplicateSequence", 47: "InvalidProducerEpoch",
    48: "InvalidTxnState", 49: "InvalidPidMapping", 50: "InvalidTxnTimeout",
    51: "ConcurrentTransactions", 52: "TransactionCoordinatorFenced",
    53: "TransactionalIdAuthorization", 55: "OperationNotAttempted", 56: "KafkaStorage",
    58: "SaslAuthentication", 59: "UnknownProducerId", 68: "GroupNotEmpty", 69: "GroupIdNotFound",
    74: "FencedLeaderEpoch", 75: "UnknownLeaderEpoch", 78: "OffsetNotAvailable",
    80: "PreferredLeaderNotAvailable", 83: "EligibleLeadersNotAvailable", 84: "ElectionNotNeeded",
    85: "NoReassignmentInProgress",
    76: "UnsupportedCompressionType", 82: "FencedInstanceId", 86: "GroupSubscribedToTopic",
    87: "InvalidRecord", 88: "UnstableOffsetCommit", 89: "ThrottlingQuotaExceeded",
    43: "UnsupportedForMessageFormat", 54: "SecurityDisabled", 57: "LogDirNotFound",
    64: "UnsupportedByAuthentication", 73: "TopicDeletionDisabled", 81: "GroupMaxSizeReached",
    91: "ResourceNotFound", 100: "UnknownTopicId", 114: "MismatchedEndpointType",
    115: "UnsupportedEndpointType", 90: "ProducerFenced", 105: "TransactionalIdNotFound",
  ]

  /// The protocol's names that differ from those of the exceptions.
  private static let protocolNames = [
    2: "CORRUPT_MESSAGE", 10: "MESSAGE_TOO_LARGE", 18: "RECORD_LIST_TOO_LARGE",
    29: "TOPIC_AUTHORIZATION_FAILED", 30: "GROUP_AUTHORIZATION_FAILED",
    31: "CLUSTER_AUTHORIZATION_FAILED", 36: "TOPIC_ALREADY_EXISTS", 40: "INVALID_CONFIG",
    45: "OUT_OF_ORDER_SEQUENCE_NUMBER", 46: "DUPLICATE_SEQUENCE_NUMBER",
    49: "INVALID_PRODUCER_ID_MAPPING", 50: "INVALID_TRANSACTION_TIMEOUT",
    53: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", 56: "KAFKA_STORAGE_ERROR",
    58: "SASL_AUTHENTICATION_FAILED", 64: "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
    68: "NON_EMPTY_GROUP",
  ]

  private static let numbers = Dictionary(
    [names, protocolNames].joined().map { (normalized($0.value), Int16($0.key)) },
    uniquingKeysWith: { first, _ in first })

  /// Normalizes an error name, so that `NotLeaderOrFollowerException` equals
  /// `NOT_LEADER_OR_FOLLOWER`.
  private static func normalized(_ name: String) -> String {
    name.filter { $0 != "_" }.lowercased().replacingSuffix("exception", with: "")
  }

  /// Returns an error's protocol code; -1 (`UNKNOWN_SERVER_ERROR`) if it has none.
  package static func code(_ error: EngineError) -> Int16 {
    Int16(error.code) ?? numbers[normalized(error.code)] ?? -1
  }

  /// Converts an error code from a real broker to an error; nil for 0.
  static func error(_ number: Int64, about subject: String, message: String? = nil) -> EngineError?
  {
    guard number != 0 else { return nil }
    let name = (names[Int(number)] ?? "UnknownServer") + "Exception"
    return .kafka(
      name, number == 3 ? .reference : .usage,
      message ?? "the broker returned error \(number) for \(subject)")
  }

  static func fields(of error: EngineError) -> [Value.Field] {
    [.init("error", .int32(Int32(code(error)))), .init("message", .text(error.message))]
  }
}
