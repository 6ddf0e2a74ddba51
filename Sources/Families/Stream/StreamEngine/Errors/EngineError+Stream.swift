import EngineAPI
import Storage

/// Errors named after Kafka's exceptions, mostly with Kafka's messages.
extension EngineError {
  static func kafka(
    _ name: String, _ category: Category, _ message: String, hint: String? = nil
  ) -> EngineError {
    EngineError(name, category, message, hint: hint)
  }

  /// Converts a storage error, such as a failed disk operation or corrupt data.
  static func storage(_ error: StorageError) -> EngineError {
    switch error {
    case .device(let cause):
      kafka(
        "KafkaStorageException", cause.code == .damaged ? .corruption : .device, error.description)
    default: error.engineError
    }
  }

  static func corruptRecord(_ reason: String) -> EngineError {
    kafka("CorruptRecordException", .corruption, "Record is corrupt: \(reason)")
  }

  static func unknownCompression(_ header: BatchHeader) -> EngineError {
    kafka(
      "UnsupportedCompressionTypeException", .unsupported,
      "Unknown compression type id: \(header.attributes.rawValue & 7)")
  }

  // MARK: - Topics and partitions

  static func unknownTopic(_ name: String, among names: [String]) -> EngineError {
    kafka(
      "UnknownTopicOrPartitionException", .reference, "Topic '\(name)' does not exist",
      hint: NearestName.hint(name, among: names) ?? "`topic create \(name)` creates it")
  }

  static func unknownTopicID(_ id: String) -> EngineError {
    kafka("UnknownTopicIdException", .reference, "TopicId '\(id.prefix(60))' does not exist")
  }

  static func invalidRequest(_ message: String, hint: String? = nil) -> EngineError {
    kafka("InvalidRequestException", .usage, message, hint: hint)
  }

  static func unsupportedVersion(_ message: String) -> EngineError {
    kafka("UnsupportedVersionException", .unsupported, message)
  }

  static func invalidConfiguration(_ message: String, hint: String? = nil) -> EngineError {
    kafka("InvalidConfigurationException", .constraint, message, hint: hint)
  }

  static let securityDisabled = kafka(
    "SecurityDisabledException", .unsupported, "No Authorizer is configured on the broker")

  static func unknownPartition(_ name: TopicPartition, count: Int) -> EngineError {
    kafka(
      "UnknownTopicOrPartitionException", .reference, "There is no partition \(name)",
      hint: "'\(name.topic)' has \(count), numbered from 0")
  }

  static func offsetOutOfRange(_ offset: Int64, in log: PartitionLog) -> EngineError {
    kafka(
      "OffsetOutOfRangeException", .reference,
      "Received request for offset \(offset) for partition \(log.name), but we only have log "
        + "segments in the range \(log.startOffset) to \(log.endOffset)")
  }

  static func recordTooLarge(_ size: Int, limit: Int) -> EngineError {
    kafka(
      "RecordTooLargeException", .limit,
      "The record is \(size) bytes, which is larger than \(limit), the value of max.message.bytes",
      hint: "`topic alter TOPIC max.message.bytes=\(size)`")
  }

  static let readOnlyInternalTopic = kafka(
    "InvalidTopicException", .constraint, "Only the broker can write to internal topics")

  // MARK: - Producers

  static func outOfOrderSequence(_ message: String) -> EngineError {
    kafka("OutOfOrderSequenceException", .conflict, message)
  }

  static func invalidProducerEpoch(_ message: String) -> EngineError {
    kafka(
      "InvalidProducerEpochException", .conflict, message,
      hint: "Another producer has taken over: `transaction init` starts a new epoch")
  }

  static func producerFenced(_ message: String) -> EngineError {
    kafka(
      "ProducerFencedException", .conflict, message,
      hint: "Another producer took the transactional.id, or transaction.timeout.ms passed; "
        + "`transaction init` takes it back")
  }

  static func invalidTransactionState(_ message: String, hint: String? = nil) -> EngineError {
    kafka("InvalidTxnStateException", .conflict, message, hint: hint)
  }

  static func coordinatorFenced(_ message: String) -> EngineError {
    kafka("TransactionCoordinatorFencedException", .conflict, message)
  }

  // MARK: - Consumers

  static func noOffset(for partitions: [TopicPartition]) -> EngineError {
    kafka(
      "NoOffsetForPartitionException", .reference,
      "Undefined offset with no reset policy for partitions: ["
        + partitions.map(\.description).joined(separator: ", ") + "]",
      hint: "Set a position with `seek`, or use reset=earliest.")
  }

  static func unknownGroup(_ name: String, among names: [String]) -> EngineError {
    kafka(
      "GroupIdNotFoundException", .reference, "Consumer group '\(name)' does not exist.",
      hint: NearestName.hint(name, among: names) ?? "`group list` shows all")
  }

  static func groupNotEmpty(_ name: String, isReset: Bool = false) -> EngineError {
    kafka(
      "GroupNotEmptyException", .conflict,
      isReset
        ? "Assignments can only be reset if the group '\(name)' is inactive, but it has members"
        : "Group '\(name)' could not be deleted: The group is not empty.",
      hint: "`\\close SESSION` or `unsubscribe` ends a consumer")
  }

  static func notSubscribed(_ what: String) -> EngineError {
    kafka(
      "IllegalStateException", .usage, "\(what): this session is not a consumer",
      hint: "`subscribe TOPIC group=NAME` joins a group")
  }

  // MARK: - Commands

  static func usage(_ message: String, syntax: String? = nil) -> EngineError {
    EngineError(
      "IllegalArgumentException", .usage, message, hint: syntax.map { "Usage: \($0)" })
  }
}

extension EngineError {
  /// The statement ran out of time or memory. It may have done part of its work, which a replay
  /// could not reproduce, so both cases count as interruptions.
  static func stopped(_ stop: StatementBudget.Stop) -> EngineError {
    guard case .memory(let wanted, let free) = stop else { return .interrupted() }
    return .kafka(
      "OutOfMemoryError", .interrupted,
      "out of memory: \(wanted) more bytes are needed, and \(free) are free")
  }
}

extension StatementBudget {
  /// - Throws: if the statement must stop, or cannot allocate this much memory.
  func charge(_ sizeBytes: Int) throws(EngineError) {
    if let stop = poll(taking: sizeBytes) { throw .stopped(stop) }
  }
}
