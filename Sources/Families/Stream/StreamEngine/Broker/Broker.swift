import EngineAPI
import Storage

/// The broker: topics with their logs, groups, transactions, and the log that makes changes
/// durable.
///
///     statement ─► ChangeSet ─► broker's log ─ synced ─► applied ─┬─► partitions, in memory
///                               one record a statement            ├─► groups, transactions
///                                                                 └─► files, later (checkpoint)
///
/// Everything that a statement changes is one record, so a power cut leaves all of it or nothing:
/// markers of a transaction in all its partitions, too. Only large batches go past the log, to the
/// files of their partitions.
///
/// Invariants:
/// 1. A change is applied when the broker's log has it, and durable then unless it was asked
///    otherwise (`acks`).
/// 2. What the log no longer has is durable in files.
///
/// **Source:** ARIES' write-ahead rule; Kafka keeps such changes in `__cluster_metadata` and in the
/// partitions themselves.
final class Broker {
  static let logPrefix = "broker"
  /// When the log is longer, its changes go to the files.
  static let logSizeBytesMax = 8 << 20
  /// So many bytes that went past the log are read again at most when a process has been killed.
  static let directSizeBytesMax = 256 << 20

  let environment: Environment
  var log: WriteAheadLog
  private(set) var topics: [String: StreamTopic] = [:]
  private(set) var topicsByNumber: [Int: StreamTopic] = [:]
  private(set) var topicsByID: [TopicID: StreamTopic] = [:]
  /// The names of the topics by ``StreamTopic/metricName(of:)``.
  private(set) var namesByMetricName: [String: Set<String>] = [:]
  var nextTopicNumber = StreamTopic.firstNumber
  private(set) var configuration = Configuration()
  /// The topic settings to which ``configuration`` gives new defaults.
  private(set) var topicDefaults = Configuration()
  /// The first producer ids are free for batches that are typed by hand.
  private(set) var nextProducerID: Int64 = 1000
  /// What streams, tables and queries were made by, in the order of their making.
  private(set) var definitions: [(name: String, statement: String)] = []
  /// The brokers of a cluster share both tables with its gateway, and only show them in views.
  var groups = GroupTable()
  var transactions = TransactionTable()
  /// Set if this broker stores nothing itself, and stands for the leaders of a cluster.
  weak var gateway: ClusterGateway?
  /// Set if this broker is a node of a cluster.
  weak var member: ClusterBroker?
  /// Statements that changed something.
  var changeCount = 0
  /// Partitions that have got records since queries and waits last looked.
  var grown: Set<LogPlace> = []
  /// Partitions in which a segment was closed, as it was full.
  var rolled: [LogPlace] = []
  /// No segment goes for its age before; nil if none ever does.
  var earliestExpiry: Int64?
  /// When a topic's settings last changed, if ``earliestExpiry`` may have been too early since.
  var expiryOutdatedMilliseconds: Int64?
  /// A record that was refused may still be in the log's file.
  var isRollBackDue = false
  /// Bytes that went to files past the log since the last checkpoint.
  var directSizeBytes = 0
  var recovery = RecoverySnapshot()
  var focus = ViewFocus()

  /// Opens a broker over what the disk holds.
  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    do throws(StorageError) {
      let start = try Self.checkpoints.newest(on: environment.disk) ?? 0
      var records: [[UInt8]] = []
      let (log, found) = try WriteAheadLog.open(
        on: environment.disk, prefix: Self.logPrefix, from: start
      ) { records.append($1) }
      self.log = log
      log.policy.checkpointSizeBytesMin = Self.logSizeBytesMax
      recovery.log = found
      for topic in [offsetsTopic, transactionsTopic] { register(topic) }
      try recover(records)
    } catch { throw .storage(error) }
    try readInternalTopics()
    updateEarliestExpiry()
  }

  var now: Int64 { environment.time.nowMilliseconds }

  // MARK: - Topics

  /// By name; internal ones behind the others, once they hold something.
  var sortedTopics: [StreamTopic] {
    topics.values.filter { !$0.isInternal || !$0.partitions[0].isEmpty }
      .sorted { ($0.isInternal ? 1 : 0, $0.name) < ($1.isInternal ? 1 : 0, $1.name) }
  }

  func topic(_ name: String) throws(EngineError) -> StreamTopic {
    if let topic = topics[name] { return topic }
    throw .unknownTopic(name, among: sortedTopics.map(\.name))
  }

  func topic(withID id: TopicID) throws(EngineError) -> StreamTopic {
    if let topic = topicsByID[id] { return topic }
    throw .unknownTopicID(id.description)
  }

  func partition(_ name: TopicPartition) throws(EngineError) -> PartitionLog {
    let topic = try topic(name.topic)
    guard topic.partitions.indices.contains(name.partition) else {
      throw .unknownPartition(name, count: topic.partitions.count)
    }
    return topic.partitions[name.partition]
  }

  /// Nil if the partition is gone.
  func existingPartition(_ name: TopicPartition) -> PartitionLog? {
    guard let topic = topics[name.topic], topic.partitions.indices.contains(name.partition) else {
      return nil
    }
    return topic.partitions[name.partition]
  }

  var offsetsLog: PartitionLog? { topicsByNumber[0]?.partitions.first }
  var transactionsLog: PartitionLog? { topicsByNumber[1]?.partitions.first }

  func register(_ topic: StreamTopic) {
    topics[topic.name] = topic
    topicsByNumber[topic.number] = topic
    topicsByID[topic.id] = topic
    namesByMetricName[StreamTopic.metricName(of: topic.name), default: []].insert(topic.name)
    if !topic.isInternal { focus.use(topic: topic.number) }
    nextTopicNumber = max(nextTopicNumber, topic.number + 1)
  }

  /// Forgets a topic.
  func unregister(_ number: Int) -> StreamTopic? {
    guard let topic = topicsByNumber.removeValue(forKey: number) else { return nil }
    topics[topic.name] = nil
    topicsByID[topic.id] = nil
    let metricName = StreamTopic.metricName(of: topic.name)
    namesByMetricName[metricName]?.remove(topic.name)
    if namesByMetricName[metricName]?.isEmpty == true { namesByMetricName[metricName] = nil }
    return topic
  }

  // MARK: - Small state

  func configure(_ changes: [ConfigurationChange]) {
    configuration = configuration.applying(changes)
    topicDefaults = BrokerKeys.topicDefaults(in: configuration)
    for topic in topicsByNumber.values { topic.configure([], defaults: topicDefaults) }
  }

  func reserveProducerIDs(before next: Int64) { nextProducerID = max(nextProducerID, next) }

  func define(_ name: String, as statement: String?) {
    definitions.removeAll { $0.name == name }
    if let statement { definitions.append((name, statement)) }
  }

  // MARK: - Internal topics

  /// They are there from the start, as Kafka makes them when they are first needed. One partition
  /// each: with one broker the work can't be shared.
  private var offsetsTopic: StreamTopic { internalTopic(0, "__consumer_offsets") }
  private var transactionsTopic: StreamTopic { internalTopic(1, "__transaction_state") }

  private func internalTopic(_ number: Int, _ name: String) -> StreamTopic {
    var configuration = Configuration()
    configuration.set("cleanup.policy", "compact")
    // They are read whole at each start.
    configuration.set("segment.bytes", "1048576")
    return StreamTopic(
      number: number, name: name, partitionCount: 1,
      settings: TopicSettings(configuration, defaults: topicDefaults),
      createdMilliseconds: 0, disk: environment.disk)
  }
}
