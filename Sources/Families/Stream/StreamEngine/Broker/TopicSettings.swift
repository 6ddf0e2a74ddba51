import EngineAPI

/// A topic's settings, parsed once for the code that reads them for every record.
struct TopicSettings: Equatable, Sendable {
  /// The settings that were set explicitly on the topic.
  let configuration: Configuration
  /// The topic's explicit settings, merged with the broker's defaults.
  let effective: Configuration
  let isCompacted: Bool
  let hasDeletePolicy: Bool
  /// Whether retention deletes segments by size or record count.
  let hasSizeLimit: Bool
  let segmentSizeBytes: Int
  let segmentMilliseconds: Int64
  let indexIntervalBytes: Int
  let maxMessageSizeBytes: Int
  let flushCount: Int64
  /// The compression to enforce; nil keeps the producer's choice.
  let compression: CompressionType?
  let usesAppendTime: Bool
  private let timestampBeforeMilliseconds: Int64
  private let timestampAfterMilliseconds: Int64

  /// - Parameter defaults: the result of ``BrokerKeys/topicDefaults(in:)``.
  init(_ configuration: Configuration, defaults: Configuration) {
    self.configuration = configuration
    let all = defaults.applying(configuration.changes(from: Configuration()))
    effective = all
    let policies = all.text(TopicKeys.cleanupPolicy).split(separator: ",")
    isCompacted = policies.contains { $0.contains("compact") }
    hasDeletePolicy = policies.contains { $0.contains("delete") }
    hasSizeLimit =
      hasDeletePolicy
      && max(all.number(TopicKeys.retentionBytes), all.number(TopicKeys.retentionRecords)) >= 0
    segmentSizeBytes = Int(all.number(TopicKeys.segmentBytes))
    segmentMilliseconds = min(
      all.number(TopicKeys.segmentMs), isCompacted ? all.number(TopicKeys.maxCompactionLagMs) : .max
    )
    indexIntervalBytes = Int(all.number(TopicKeys.indexIntervalBytes))
    maxMessageSizeBytes = Int(all.number(TopicKeys.maxMessageBytes))
    // Syncing every write meets any limit on the time between syncs.
    flushCount = all.number(TopicKeys.flushMs) < .max ? 1 : all.number(TopicKeys.flushMessages)
    usesAppendTime = all.text(TopicKeys.timestampType) == "LogAppendTime"
    let codec = all.text(TopicKeys.compressionType)
    compression = codec == "uncompressed" ? CompressionType.none : CompressionType(named: codec)
    func limit(_ key: ConfigurationKey) -> Int64 {
      all.number(all.number(key) < .max ? key : TopicKeys.timestampDifference)
    }
    timestampBeforeMilliseconds = limit(TopicKeys.timestampBefore)
    timestampAfterMilliseconds = limit(TopicKeys.timestampAfter)
  }

  var deleteRetentionMilliseconds: Int64 { effective.number(TopicKeys.deleteRetentionMs) }
  var retentionMilliseconds: Int64 { effective.number(TopicKeys.retentionMs) }
  var retentionSizeBytes: Int64 { effective.number(TopicKeys.retentionBytes) }
  var retentionRecordCount: Int64 { effective.number(TopicKeys.retentionRecords) }
  var minDirtyRatio: Double { Double(effective.text(TopicKeys.minCleanableDirtyRatio)) ?? 0.5 }
  var minCompactionLagMilliseconds: Int64 { effective.number(TopicKeys.minCompactionLagMs) }
  var maxCompactionLagMilliseconds: Int64 { effective.number(TopicKeys.maxCompactionLagMs) }

  /// - Throws: if two settings contradict each other.
  func checkConsistency() throws(EngineError) {
    guard minCompactionLagMilliseconds > maxCompactionLagMilliseconds else { return }
    throw .invalidConfiguration(
      "conflict topic config setting min.compaction.lag.ms (\(minCompactionLagMilliseconds)) > "
        + "max.compaction.lag.ms (\(maxCompactionLagMilliseconds))")
  }

  /// Checks the timestamp that a producer has given a record; -1 is none.
  ///
  /// **Source:** Kafka's `LogValidator.validateTimestamp`.
  func check(timestamp: Int64, now: Int64) throws(EngineError) {
    let (before, after) = (timestampBeforeMilliseconds, timestampAfterMilliseconds)
    guard !usesAppendTime, timestamp != -1,
      now.subtractingClamped(timestamp) > before || timestamp.subtractingClamped(now) > after
    else { return }
    throw .kafka(
      "InvalidTimestampException", .constraint,
      "Timestamp \(timestamp) is out of range. The timestamp should be within "
        + "[\(now.subtractingClamped(before)), \(now.later(by: after))]")
  }
}
