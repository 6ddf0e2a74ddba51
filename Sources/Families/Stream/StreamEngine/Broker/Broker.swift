import EngineAPI
import Storage

/// The broker: topics and their partition logs, groups, transactions, and the write-ahead log (WAL)
/// that makes changes durable.
///
///     statement ─► ChangeSet ─► broker's WAL ─ synced ─► applied ─┬─► partitions, in memory
///                               one record per statement          ├─► groups, transactions
///                                                                 └─► files, later (checkpoint)
///
/// All changes of a statement form one WAL record, so they survive a power failure together or not
/// at all. This includes a transaction's markers in all its partitions. Only large batches bypass
/// the WAL and go directly to their partition files.
///
/// Invariants:
/// 1. A change is applied once it is in the WAL, and is durable at that point unless `acks` says
///    otherwise.
/// 2. Every change truncated from the WAL is durable in the data files.
///
/// **Source:** ARIES' write-ahead rule; Kafka keeps such changes in `__cluster_metadata` and in the
/// partitions themselves.
final class Broker {
  static let logPrefix = "broker"
  /// The WAL size that triggers a checkpoint.
  static let logSizeBytesMax = 8 << 20
  /// The limit on bytes that bypass the WAL between checkpoints. It bounds the data rescanned after
  /// a crash.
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
  /// The next producer ID to assign. Lower IDs are reserved for manually entered batches.
  private(set) var nextProducerID: Int64 = 1000
  /// The statements that define streams, tables and queries, in creation order.
  private(set) var definitions: [(name: String, statement: String)] = []
  /// The brokers of a cluster share both tables with its gateway, and only show them in views.
  var groups = GroupTable()
  var transactions = TransactionTable()
  /// Set if this broker stores nothing itself and is a proxy for a cluster's partition leaders.
  weak var gateway: ClusterGateway?
  /// Set if this broker is a node of a cluster.
  weak var member: ClusterBroker?
  /// The number of statements that changed the broker's state.
  var changeCount = 0
  /// The partitions that received records since queries and waiting polls were last served.
  var appendedPartitions: Set<PartitionID> = []
  /// The partitions that rolled a full segment and have not been cleaned up since.
  var rolledPartitions: [PartitionID] = []
  /// The earliest time at which a segment can expire; nil if none ever will.
  var earliestExpiry: Int64?
  /// The time of the last topic configuration change or deletion by size, if it may have made
  /// ``earliestExpiry`` too early.
  var expiryOutdatedMilliseconds: Int64?
  /// Whether a record whose write failed may still be in the WAL file.
  var needsRollback = false
  /// The bytes that bypassed the WAL since the last checkpoint.
  var directSizeBytes = 0
  var recovery = RecoveryViewModel()
  var focus = ViewFocus()
  /// Set only while a view is open.
  var itemRecorder: ItemRecorder?

  /// Opens the broker and recovers its state from disk.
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

  /// The topics sorted by name, with internal topics last. Empty internal topics are omitted.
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

  /// Returns a partition's log; nil if the partition no longer exists.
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

  /// Removes a topic from the lookup tables and returns it.
  func unregister(_ number: Int) -> StreamTopic? {
    guard let topic = topicsByNumber.removeValue(forKey: number) else { return nil }
    topics[topic.name] = nil
    topicsByID[topic.id] = nil
    let metricName = StreamTopic.metricName(of: topic.name)
    namesByMetricName[metricName]?.remove(topic.name)
    if namesByMetricName[metricName]?.isEmpty == true { namesByMetricName[metricName] = nil }
    return topic
  }

  // MARK: - Metadata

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

  /// The internal topics exist from the start, because Kafka creates them on first use. Each has
  /// one partition, since there is only one broker to share the work.
  private var offsetsTopic: StreamTopic { internalTopic(0, "__consumer_offsets") }
  private var transactionsTopic: StreamTopic { internalTopic(1, "__transaction_state") }

  private func internalTopic(_ number: Int, _ name: String) -> StreamTopic {
    var configuration = Configuration()
    configuration.set("cleanup.policy", "compact")
    // Keep segments small, because internal topics are read in full at each start.
    configuration.set("segment.bytes", "1048576")
    return StreamTopic(
      number: number, name: name, partitionCount: 1,
      settings: TopicSettings(configuration, defaults: topicDefaults),
      createdMilliseconds: 0, disk: environment.disk)
  }
}
