/// Every setting of a topic.
enum TopicKeys {
  static let cleanupPolicy = ConfigurationKey(
    name: "cleanup.policy", kind: .list(["compact", "delete"]), defaultValue: "delete",
    summary: "what happens to old segments: delete, compact, or both")
  static let compressionType = ConfigurationKey.word(
    "compression.type", "producer",
    of: ["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"],
    "the compression codec; producer keeps the producer's codec")
  static let deleteRetentionMs = ConfigurationKey.number(
    "delete.retention.ms", 86_400_000, "how long compaction keeps tombstones")
  static let flushMessages = ConfigurationKey.number(
    "flush.messages", .max, "sync after this many records, regardless of acks", atLeast: 1)
  static let indexIntervalBytes = ConfigurationKey.number(
    "index.interval.bytes", 4096, "bytes between two entries of the index",
    atMost: Int64(Int32.max))
  static let maxMessageBytes = ConfigurationKey.number(
    "max.message.bytes", 1_048_588, "the largest batch", atMost: Int64(Int32.max))
  static let minCleanableDirtyRatio = ConfigurationKey(
    name: "min.cleanable.dirty.ratio", kind: .ratio, defaultValue: "0.5",
    summary: "the uncompacted share of the log that triggers compaction")
  static let minCompactionLagMs = ConfigurationKey.number(
    "min.compaction.lag.ms", 0, "how long a record is safe from compaction")
  static let retentionBytes = ConfigurationKey.number(
    "retention.bytes", -1, "the maximum size of a partition; -1 for no limit", atLeast: -1)
  static let retentionMs = ConfigurationKey.number(
    "retention.ms", 604_800_000, "how long records are kept; -1 for no limit", atLeast: -1)
  /// Not Kafka's: `retention.bytes` counted in records, which is easier to follow.
  static let retentionRecords = ConfigurationKey.number(
    "retention.records", -1, "like retention.bytes, but in records (not in Kafka)", atLeast: -1)
  static let segmentBytes = ConfigurationKey.number(
    "segment.bytes", 1_073_741_824, "the size of a segment", atLeast: 14,
    atMost: Int64(Int32.max))
  static let segmentMs = ConfigurationKey.number(
    "segment.ms", 604_800_000, "the age at which a segment is closed", atLeast: 1)
  static let timestampType = ConfigurationKey.word(
    "message.timestamp.type", "CreateTime", of: ["CreateTime", "LogAppendTime"],
    "whether the producer or the broker sets timestamps")
  static let timestampDifference = ConfigurationKey.number(
    "message.timestamp.difference.max.ms", .max,
    "how far a record's time may be from the broker's")

  static let minInSyncReplicas = ConfigurationKey.number(
    "min.insync.replicas", 1, "replicas that must have a record", atLeast: 1
  ).idle
  static let uncleanElection = ConfigurationKey.flag(
    "unclean.leader.election.enable", false, "allow an out-of-sync replica to become leader"
  ).idle

  static let all: [ConfigurationKey] = [
    cleanupPolicy, compressionType, deleteRetentionMs,
    .number("file.delete.delay.ms", 60_000, "how long deleted files stay").idle, flushMessages,
    .number("flush.ms", .max, "the maximum time between syncs").idle,
    throttled("follower"), indexIntervalBytes, throttled("leader"),
    .number("max.compaction.lag.ms", .max, "how long a record may wait for compaction", atLeast: 1)
      .idle, maxMessageBytes, timestampDifference, timestampType, minCleanableDirtyRatio,
    minCompactionLagMs,
    minInSyncReplicas,
    .flag("preallocate", false, "allocate segment files at their full size").idle, retentionBytes,
    retentionMs, retentionRecords, segmentBytes,
    .number("segment.index.bytes", 10_485_760, "the size of an index", atLeast: 4).idle,
    .number("segment.jitter.ms", 0, "random jitter for segment rolls").idle, segmentMs,
    uncleanElection,
  ]

  private static func throttled(_ role: String) -> ConfigurationKey {
    ConfigurationKey(
      name: "\(role).replication.throttled.replicas", kind: .text, defaultValue: "",
      summary: "replicas whose replication is throttled", isIdle: true)
  }

  static func key(named name: String) -> ConfigurationKey? { all.first { $0.name == name } }
}

/// A topic's settings, read once for the paths that ask for them with every record.
struct TopicSettings: Equatable, Sendable {
  private(set) var configuration: Configuration
  private(set) var isCompacted = false
  private(set) var isDeleted = true
  private(set) var segmentSizeBytes = 0
  private(set) var segmentMilliseconds: Int64 = 0
  private(set) var indexIntervalBytes = 0
  private(set) var maxMessageSizeBytes = 0
  private(set) var flushCount: Int64 = 0
  /// Nil leaves it to the producer.
  private(set) var compression: CompressionType?
  private(set) var usesAppendTime = false

  init(_ configuration: Configuration = Configuration()) {
    self.configuration = configuration
    let policies = configuration.text(TopicKeys.cleanupPolicy).split(separator: ",")
    isCompacted = policies.contains { $0.contains("compact") }
    isDeleted = policies.contains { $0.contains("delete") }
    segmentSizeBytes = Int(configuration.number(TopicKeys.segmentBytes))
    segmentMilliseconds = configuration.number(TopicKeys.segmentMs)
    indexIntervalBytes = Int(configuration.number(TopicKeys.indexIntervalBytes))
    maxMessageSizeBytes = Int(configuration.number(TopicKeys.maxMessageBytes))
    flushCount = configuration.number(TopicKeys.flushMessages)
    usesAppendTime = configuration.text(TopicKeys.timestampType) == "LogAppendTime"
    let compression = configuration.text(TopicKeys.compressionType)
    self.compression =
      compression == "uncompressed" ? CompressionType.none : CompressionType(named: compression)
  }

  var deleteRetentionMilliseconds: Int64 { configuration.number(TopicKeys.deleteRetentionMs) }
  var retentionMilliseconds: Int64 { configuration.number(TopicKeys.retentionMs) }
  var retentionSizeBytes: Int64 { configuration.number(TopicKeys.retentionBytes) }
  var retentionRecordCount: Int64 { configuration.number(TopicKeys.retentionRecords) }
  var minDirtyRatio: Double {
    Double(configuration.text(TopicKeys.minCleanableDirtyRatio)) ?? 0.5
  }
  var minCompactionLagMilliseconds: Int64 { configuration.number(TopicKeys.minCompactionLagMs) }
  var timestampDifferenceMilliseconds: Int64 { configuration.number(TopicKeys.timestampDifference) }
}
