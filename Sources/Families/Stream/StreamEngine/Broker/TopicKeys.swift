import EngineAPI

/// The definitions of all topic settings.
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
  static let flushMs = ConfigurationKey.number("flush.ms", .max, "the maximum time between syncs")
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
  /// A Loupe extension: like `retention.bytes`, but counted in records, which is easier to follow.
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

  static let timestampBefore = ConfigurationKey.number(
    "message.timestamp.before.max.ms", .max, "how far a record's time may be before the broker's")
  static let timestampAfter = ConfigurationKey.number(
    "message.timestamp.after.max.ms", .max, "how far a record's time may be after the broker's")
  static let maxCompactionLagMs = ConfigurationKey.number(
    "max.compaction.lag.ms", .max, "how long a record may wait for compaction", atLeast: 1)
  static let downConversion = ConfigurationKey.flag(
    "message.downconversion.enable", true, "convert records for consumers older than Kafka 0.11")
  static let minInSyncReplicas = ConfigurationKey.integer(
    "min.insync.replicas", 1, "replicas that must have a record", atLeast: 1)
  static let uncleanElection = ConfigurationKey.flag(
    "unclean.leader.election.enable", false, "allow an out-of-sync replica to become leader")

  static let all: [ConfigurationKey] =
    ([
      cleanupPolicy, compressionType, deleteRetentionMs, downConversion, flushMessages, flushMs,
      indexIntervalBytes, maxCompactionLagMs, maxMessageBytes, minCleanableDirtyRatio,
      minCompactionLagMs, minInSyncReplicas, retentionBytes, retentionMs, retentionRecords,
      segmentBytes, segmentMs, timestampAfter, timestampBefore, timestampDifference, timestampType,
      uncleanElection,
      ConfigurationKey.flag("remote.storage.enable", false, "use tiered storage").fixed,
    ] + idle.map(\.idle)).sorted { $0.name < $1.name }

  private static let idle: [ConfigurationKey] = [
    .number("file.delete.delay.ms", 60_000, "how long deleted files stay"),
    throttled("follower"), throttled("leader"),
    .number("local.retention.bytes", -2, "retention.bytes with tiered storage", atLeast: -2),
    .number("local.retention.ms", -2, "retention.ms with tiered storage", atLeast: -2),
    ConfigurationKey(
      name: "message.format.version", kind: .text, defaultValue: "3.0-IV1",
      summary: "ignored since Kafka 3.0, which always writes format 2"),
    .flag("preallocate", false, "allocate segment files at their full size"),
    .integer("segment.index.bytes", 10_485_760, "the size of an index", atLeast: 4),
    .number("segment.jitter.ms", 0, "random jitter for segment rolls"),
  ]

  private static func throttled(_ role: String) -> ConfigurationKey {
    ConfigurationKey(
      name: "\(role).replication.throttled.replicas", kind: .texts, defaultValue: "",
      summary: "replicas whose replication is throttled")
  }

  static func key(named name: String) -> ConfigurationKey? { all.first { $0.name == name } }
}
