/// The broker settings. The ones declared here have an effect.
///
/// **Source:** Kafka 3.7's `KafkaConfig`, `DynamicBrokerConfig` and `ServerTopicConfigSynonyms`.
enum BrokerKeys {
  // Kafka needs a restart to change these three, but Loupe's AlterConfigs accepts them.
  static let partitionCount = ConfigurationKey.number(
    "num.partitions", 1, "the default number of partitions per topic", atLeast: 1,
    atMost: Int64(StreamTopic.partitionCountMax))
  static let autoCreate = ConfigurationKey.flag(
    "auto.create.topics.enable", true, "create a topic when a producer first writes to it")
  static let offsetsRetention = ConfigurationKey.integer(
    "offsets.retention.minutes", 10_080, "how long an empty group's offsets are kept", atLeast: 1)

  static let steppedRebalance = ConfigurationKey.flag(
    "rebalance.stepped", false, "each step of a rebalance waits for `group step` (not in Kafka)")

  static let replicationFactor = ConfigurationKey.integer(
    "default.replication.factor", 1, "the default number of replicas", atLeast: 1
  ).readOnly
  static let topicDeletion = ConfigurationKey.flag(
    "delete.topic.enable", true, "allow topics to be deleted"
  ).readOnly
  static let fetchMaxBytes = ConfigurationKey.integer(
    "fetch.max.bytes", 55 << 20, "the largest response to a driver's fetch", atLeast: 1024
  ).readOnly
  static let groupMaxSize = ConfigurationKey.integer(
    "group.max.size", Int64(Int32.max), "the maximum number of members in a group", atLeast: 1
  ).readOnly
  static let minSessionTimeout = ConfigurationKey.integer(
    "group.min.session.timeout.ms", 6_000, "the lowest session.timeout.ms of a driver"
  ).readOnly
  static let maxSessionTimeout = ConfigurationKey.integer(
    "group.max.session.timeout.ms", 1_800_000, "the highest session.timeout.ms of a driver"
  ).readOnly
  static let offsetMetadataMaxBytes = ConfigurationKey.number(
    "offset.metadata.max.bytes", 4096, "the largest metadata of a committed offset",
    atMost: Int64(Int32.max)
  ).readOnly
  static let maxTransactionTimeout = ConfigurationKey.integer(
    "transaction.max.timeout.ms", 900_000, "the highest transaction.timeout.ms of a driver",
    atLeast: 1
  ).readOnly
  static let transactionalIDExpiration = ConfigurationKey.integer(
    "transactional.id.expiration.ms", 604_800_000, "how long an unused transactional ID is valid",
    atLeast: 1
  ).readOnly
  static let cleaner = ConfigurationKey.flag(
    "log.cleaner.enable", true, "compact topics automatically"
  ).readOnly
  static let retentionInterval = ConfigurationKey.number(
    "log.retention.check.interval.ms", 300_000, "how often expired segments are deleted", atLeast: 1
  ).readOnly
  static let leaderRebalance = ConfigurationKey.flag(
    "auto.leader.rebalance.enable", true, "return leadership to the preferred replicas"
  ).readOnly
  static let replicaLag = ConfigurationKey.number(
    "replica.lag.time.max.ms", 30_000, "how long a follower may lag and stay in the ISR",
    atLeast: 500
  ).readOnly

  /// A broker setting that is the default of a topic setting.
  struct TopicDefault: Sendable {
    var key: ConfigurationKey
    var topicName: String
    /// Converts minutes and hours to the topic setting's milliseconds.
    var factor: Int64 = 1
  }

  /// If several broker settings map to one topic setting, the first that is set wins.
  static let topicDefaults: [TopicDefault] =
    topicDefaultNames.split(whereSeparator: \.isWhitespace).compactMap { pair in
      let names = pair.split(separator: "=").map(String.init)
      guard var key = TopicKeys.key(named: names[1]) else { return nil }
      key.name = names[0]
      if ["segment.ms", "retention.ms", "flush.ms", "segment.jitter.ms"].contains(names[1]) {
        (key.hasDefault, key.defaultValue) = (false, "")
      }
      key.isDynamic = names[1] != "message.format.version"
      return TopicDefault(key: key, topicName: names[1])
    } + [
      scaled("log.retention.minutes", nil, TopicKeys.retentionMs, 60_000, atLeast: -1),
      scaled("log.retention.hours", 168, TopicKeys.retentionMs, 3_600_000, atLeast: -1),
      scaled("log.roll.hours", 168, TopicKeys.segmentMs, 3_600_000, atLeast: 1),
    ]

  private static let topicDefaultNames = """
    compression.type=compression.type log.cleaner.delete.retention.ms=delete.retention.ms
    log.cleaner.max.compaction.lag.ms=max.compaction.lag.ms
    log.cleaner.min.cleanable.ratio=min.cleanable.dirty.ratio
    log.cleaner.min.compaction.lag.ms=min.compaction.lag.ms log.cleanup.policy=cleanup.policy
    log.flush.interval.messages=flush.messages log.flush.interval.ms=flush.ms
    log.index.interval.bytes=index.interval.bytes log.index.size.max.bytes=segment.index.bytes
    log.local.retention.bytes=local.retention.bytes log.local.retention.ms=local.retention.ms
    log.message.downconversion.enable=message.downconversion.enable
    log.message.format.version=message.format.version
    log.message.timestamp.after.max.ms=message.timestamp.after.max.ms
    log.message.timestamp.before.max.ms=message.timestamp.before.max.ms
    log.message.timestamp.difference.max.ms=message.timestamp.difference.max.ms
    log.message.timestamp.type=message.timestamp.type log.preallocate=preallocate
    log.retention.bytes=retention.bytes log.retention.ms=retention.ms
    log.roll.jitter.ms=segment.jitter.ms log.roll.ms=segment.ms log.segment.bytes=segment.bytes
    log.segment.delete.delay.ms=file.delete.delay.ms message.max.bytes=max.message.bytes
    min.insync.replicas=min.insync.replicas
    unclean.leader.election.enable=unclean.leader.election.enable
    """

  private static func scaled(
    _ name: String, _ defaultValue: Int64?, _ topicKey: ConfigurationKey, _ factor: Int64,
    atLeast least: Int64
  ) -> TopicDefault {
    var key = ConfigurationKey.integer(name, defaultValue ?? 0, topicKey.summary, atLeast: least)
    if defaultValue == nil { (key.hasDefault, key.defaultValue) = (false, "") }
    return TopicDefault(key: key.readOnly, topicName: topicKey.name, factor: factor)
  }

  /// Returns the topic defaults that a broker's settings override.
  static func topicDefaults(in broker: Configuration) -> Configuration {
    var defaults = Configuration()
    if broker.isEmpty { return defaults }
    for source in topicDefaults where defaults[source.topicName] == nil {
      guard let value = broker[source.key.name] else { continue }
      let number = broker.number(source.key)
      defaults.set(
        source.topicName, source.factor == 1 || number < 0 ? value : "\(number * source.factor)")
    }
    return defaults
  }

  static let all =
    [
      partitionCount, autoCreate, offsetsRetention, steppedRebalance, replicationFactor,
      topicDeletion, fetchMaxBytes, groupMaxSize, minSessionTimeout, maxSessionTimeout,
      offsetMetadataMaxBytes, maxTransactionTimeout, transactionalIDExpiration, cleaner,
      retentionInterval, leaderRebalance,
      replicaLag,
    ] + topicDefaults.map(\.key) + idle + fixed
}
