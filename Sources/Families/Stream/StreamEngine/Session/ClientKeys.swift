/// A session's producer and consumer settings, with Kafka's names. `set` changes them, and a
/// statement's options override them for that statement.
///
/// **Source:** Kafka 3.7's documentation, 3.3 "Producer Configs" and 3.4 "Consumer Configs".
/// **Differs:** two timeouts have other defaults, because interactive use is slower than a program.
enum ClientKeys {
  static let acks = ConfigurationKey.word(
    "acks", "all", of: ["all", "-1", "1", "0"],
    "all: acknowledged records are durable; 1 and 0: a power failure may lose them")
  static let idempotence = ConfigurationKey.flag(
    "enable.idempotence", true, "number the records, so that retries create no duplicates")
  static let lingerMs = ConfigurationKey.number(
    "linger.ms", 0, "how long the producer waits to fill a batch")
  static let batchSize = ConfigurationKey.number(
    "batch.size", 16_384, "the size at which a batch is sent without waiting", atMost: 1 << 20)
  static let compression = ConfigurationKey.word(
    "compression.type", "none", of: ["none", "gzip", "snappy", "lz4", "zstd"],
    "the compression codec for batches")
  static let transactionalID = ConfigurationKey(
    name: "transactional.id", kind: .text, defaultValue: "",
    summary: "the producer's transactional ID; the session's name by default")
  static let transactionTimeout = ConfigurationKey.number(
    "transaction.timeout.ms", 900_000,
    "the time after which an open transaction is aborted (Kafka's default is 60000)", atLeast: 1,
    atMost: 900_000)

  static let groupID = ConfigurationKey(
    name: "group.id", kind: .text, defaultValue: "", summary: "the consumer group")
  static let offsetReset = ConfigurationKey.word(
    "auto.offset.reset", "latest", of: ["earliest", "latest", "none"],
    "where to start when there is no committed offset")
  static let isolation = ConfigurationKey.word(
    "isolation.level", "read_uncommitted", of: ["read_uncommitted", "read_committed"],
    "whether records of open and aborted transactions are read")
  static let autoCommit = ConfigurationKey.flag(
    "enable.auto.commit", true, "commit offsets automatically at intervals")
  static let autoCommitInterval = ConfigurationKey.number(
    "auto.commit.interval.ms", 5_000, "how often")
  static let maxPollRecords = ConfigurationKey.number(
    "max.poll.records", 500, "the maximum number of records per poll", atLeast: 1,
    atMost: Int64(Int32.max))
  static let sessionTimeout = ConfigurationKey.number(
    "session.timeout.ms", 45_000, "the time without heartbeats after which a consumer is removed",
    atLeast: 1,
    atMost: 1_800_000)
  static let maxPollInterval = ConfigurationKey.number(
    "max.poll.interval.ms", Int64(Int32.max),
    "the time without a poll after which a consumer is removed (Kafka's default is 300000)",
    atLeast: 1,
    atMost: Int64(Int32.max))
  static let instanceID = ConfigurationKey(
    name: "group.instance.id", kind: .text, defaultValue: "",
    summary: "the ID of a static member, which can restart without a rebalance")
  static let assignors = ConfigurationKey(
    name: "partition.assignment.strategy", kind: .text, defaultValue: "range,cooperative-sticky",
    summary: "range, roundrobin, sticky, cooperative-sticky")

  static let producer = [
    acks, idempotence, lingerMs, batchSize, compression, transactionalID, transactionTimeout,
  ]
  static let consumer = [
    groupID, offsetReset, isolation, autoCommit, autoCommitInterval, maxPollRecords,
    sessionTimeout, maxPollInterval, instanceID, assignors,
  ]
  static let all = producer + consumer

  static func key(named name: String) -> ConfigurationKey? { all.first { $0.name == name } }
}
