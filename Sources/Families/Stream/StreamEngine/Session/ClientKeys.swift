/// The settings of a session as a producer and as a consumer, by Kafka's names. `set` changes them,
/// and an option of a statement says otherwise for that statement.
///
/// **Source:** Kafka 3.7's documentation, 3.3 "Producer Configs" and 3.4 "Consumer Configs".
/// **Differs:** two time-outs, since a person types slower than a program sends.
enum ClientKeys {
  static let acks = ConfigurationKey.word(
    "acks", "all", of: ["all", "-1", "1", "0"],
    "all: durable when it is answered; 1 and 0: a power cut may lose it")
  static let idempotence = ConfigurationKey.flag(
    "enable.idempotence", true, "number the records, so that none is there twice")
  static let lingerMs = ConfigurationKey.number(
    "linger.ms", 0, "how long records wait for others to share a batch with")
  static let batchSize = ConfigurationKey.number(
    "batch.size", 16_384, "the size at which a batch waits no longer", atMost: 1 << 20)
  static let compression = ConfigurationKey.word(
    "compression.type", "none", of: ["none", "gzip", "snappy", "lz4", "zstd"],
    "the compression codec for batches")
  static let transactionalID = ConfigurationKey(
    name: "transactional.id", kind: .text, defaultValue: "",
    summary: "whose transactions they are; the session's name unless said")
  static let transactionTimeout = ConfigurationKey.number(
    "transaction.timeout.ms", 900_000,
    "when an open transaction is aborted (a program has 60000)", atLeast: 1, atMost: 900_000)

  static let groupID = ConfigurationKey(
    name: "group.id", kind: .text, defaultValue: "", summary: "the consumer group")
  static let offsetReset = ConfigurationKey.word(
    "auto.offset.reset", "latest", of: ["earliest", "latest", "none"],
    "where to begin without a committed offset")
  static let isolation = ConfigurationKey.word(
    "isolation.level", "read_uncommitted", of: ["read_uncommitted", "read_committed"],
    "whether records of open and aborted transactions are read")
  static let autoCommit = ConfigurationKey.flag(
    "enable.auto.commit", true, "commit what has been read from time to time")
  static let autoCommitInterval = ConfigurationKey.number(
    "auto.commit.interval.ms", 5_000, "how often")
  static let maxPollRecords = ConfigurationKey.number(
    "max.poll.records", 500, "how many records one poll gives", atLeast: 1,
    atMost: Int64(Int32.max))
  static let sessionTimeout = ConfigurationKey.number(
    "session.timeout.ms", 45_000, "when a consumer that is not heard of is given up", atLeast: 1,
    atMost: 1_800_000)
  static let maxPollInterval = ConfigurationKey.number(
    "max.poll.interval.ms", Int64(Int32.max),
    "when a consumer that does not poll is given up (a program has 300000)", atLeast: 1,
    atMost: Int64(Int32.max))
  static let instanceID = ConfigurationKey(
    name: "group.instance.id", kind: .text, defaultValue: "",
    summary: "the name of a static member, which may be away for a while")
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
