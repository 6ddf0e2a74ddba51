import EngineAPI
import Storage

/// The stream engine's views for `\view`.
extension StreamEngine {
  var topics: [Topic] {
    [
      Topic(
        "stream.topic", "partitions, segments, and each group's committed offsets",
        syntax: "[TOPIC]", pane: 1),
      Topic(
        "stream.group", "a consumer group's assignment, rebalances and lag (how far behind it is)",
        syntax: "[GROUP]",
        pane: 2),
      Topic("stream.segment", "the bytes of a record batch", syntax: "FILE [OFFSET]"),
      Topic("stream.compaction", "what compaction would keep", syntax: "TOPIC/PARTITION"),
      Topic("stream.transactions", "open transactions, and the offsets that they hold back"),
      Topic("stream.wal", "the broker's write-ahead log, and which records are on disk"),
      Topic("stream.recovery", "the result of the last recovery"),
    ]
  }

  private static let argumentsOfferedMax = 100

  func arguments(of topic: String, after words: [String]) -> [String] {
    guard words.isEmpty else { return [] }
    let names: [String] =
      switch topic {
      case "stream.topic": broker.sortedTopics.map(\.name)
      case "stream.group": broker.groups.sorted.map(\.name)
      case "stream.segment": segments.map(\.file)
      case "stream.compaction":
        broker.sortedTopics.flatMap(\.partitions).map { "\($0.name.topic)/\($0.name.partition)" }
      default: []
      }
    return Array(names.prefix(Self.argumentsOfferedMax))
  }

  private var segments: [(file: String, log: PartitionLog, number: Int)] {
    broker.sortedTopics.flatMap(\.partitions).flatMap { log in
      log.segments.enumerated().map { ($1.fileName, log, $0) }
    }
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    switch topic {
    case "stream.topic": return try topicSnapshot(arguments.first)
    case "stream.group": return try groupSnapshot(arguments.first)
    case "stream.segment":
      let name = try argument(arguments, topic, "a file, as `log segments` lists them")
      guard let found = segments.first(where: { $0.file == name }) else {
        throw EngineError(
          "view", .reference, "there is no segment '\(name)'",
          hint: "`log segments TOPIC/0` lists them")
      }
      return try SegmentViewModel(
        found.log, segment: found.number,
        offset: arguments.count > 1 ? Int64(arguments[1]) : nil)
    case "stream.compaction":
      let text = try argument(arguments, topic, "a partition, as in `orders/0`")
      return try CompactionViewModel(
        try broker.partition(TopicPartition(text) ?? TopicPartition(text, 0)), broker)
    case "stream.transactions": return TransactionsViewModel(broker)
    case "stream.wal": return try logSnapshot
    case "stream.recovery": return broker.recovery
    default:
      throw EngineError(
        "view", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  private func topicSnapshot(_ name: String?) throws(EngineError) -> any ViewModel {
    if let name { return TopicViewModel(try broker.topic(name), broker) }
    if let topic = broker.followedTopic { return TopicViewModel(topic, broker) }
    return EmptyViewModel(
      view: "topic", message: "There are no topics yet. Create one:",
      example: "topic create orders partitions=3")
  }

  private func groupSnapshot(_ name: String?) throws(EngineError) -> any ViewModel {
    if let name {
      if let group = broker.groups[name] { return try GroupViewModel(group, self) }
      throw .unknownGroup(name, among: broker.groups.sorted.map(\.name))
    }
    if let group = broker.followedGroup { return try GroupViewModel(group, self) }
    let topic = broker.followedTopic?.name ?? "orders"
    return EmptyViewModel(
      view: "group", message: "There are no consumer groups yet. Subscribe to a topic:",
      example: "subscribe \(topic) group=billing auto.offset.reset=earliest")
  }

  private func argument(_ arguments: [String], _ topic: String, _ what: String)
    throws(EngineError) -> String
  {
    if let first = arguments.first { return first }
    throw EngineError("usage", .usage, "\(topic) needs \(what)")
  }

  private var logSnapshot: LogViewModel {
    get throws(EngineError) {
      do throws(StorageError) {
        return try broker.log.viewModel(
          subject: "stream", policy: "Loupe syncs for acks=all", countMax: 8,
          cut: broker.recovery.log.cut,
          describe: { Change.summary(of: $0, broker) })
      } catch { throw .storage(error) }
    }
  }
}

extension Change {
  /// Describes a record of the WAL in one line.
  static func summary(of payload: [UInt8], _ broker: Broker) -> String {
    do throws(RecordError) {
      let changes = try all(in: payload)
      let shown = changes.prefix(3).map { $0.summary(broker) }.joined(separator: "; ")
      if changes.isEmpty { return "no change" }
      return changes.count > 3 ? "\(shown); and \(changes.count - 3) more" : shown
    } catch { return "unreadable: \(error.reason)" }
  }

  private func summary(_ broker: Broker) -> String {
    func topic(_ number: Int) -> String { broker.topicsByNumber[number]?.name ?? "#\(number)" }
    func partition(_ partitionID: PartitionID) -> String {
      "\(topic(partitionID.topicNumber))-\(partitionID.partition)"
    }
    return switch self {
    case .topicCreated(let record): "create topic \(record.name)"
    case .topicDeleted(let number): "delete topic \(topic(number))"
    case .topicConfigured(let number, _): "configure topic \(topic(number))"
    case .partitionsAdded(let number, let count):
      "\(counted(count, "partition")) for topic \(topic(number))"
    case .brokerConfigured: "configure the broker"
    case .appended(let partitionID, let batch):
      partition(partitionID)
        + batch.withUnsafeBytes {
          Self.summary(ofBatch: $0, in: topic(partitionID.topicNumber))
        }
    case .rolled(let partitionID, _): "roll a segment of \(partition(partitionID))"
    case .replaced(let partitionID, _): "replace segments of \(partition(partitionID))"
    case .producerSet(_, let producerID, _): "set the state of producer \(producerID)"
    case .producerIDs(let next): "reserve producer IDs below \(next)"
    case .defined(let name, let statement): "\(statement == nil ? "drop" : "define") \(name)"
    case .restored: "restore a partition"
    }
  }

  /// The offset and contents of a batch's first record: ` @7 key=value (+2 more)`.
  private static func summary(ofBatch batch: UnsafeRawBufferPointer, in topic: String) -> String {
    guard let header = BatchHeader(batch), header.sizeBytes <= batch.count else { return "" }
    let first: String? = try? RecordCursor.withRecords(of: batch, header) {
      (cursor) throws(EngineError) -> String in
      guard let record = try cursor.next() else { return "no records" }
      if topic == "__consumer_offsets", !header.isControl, let commit = OffsetRecord(record) {
        return commit.summary
      }
      if topic == "__transaction_state" { return "transaction state" }
      return ListedRecord(record, header, partition: 0).summary
    }
    let more: String = header.recordCount > 1 ? " (+\(header.recordCount - 1) more)" : ""
    return " @\(header.baseOffset) \(first ?? "unreadable")\(more)"
  }
}

extension OffsetRecord {
  fileprivate var summary: String {
    switch self {
    case .offset(let group, let partition, let committed):
      "\(group): \(partition.topic)-\(partition.partition) "
        + (committed.map { "at \($0.offset)" } ?? "deleted")
    case .group(let group, let generation, _, _):
      "\(group): " + (generation.map { "generation \($0)" } ?? "deleted")
    }
  }
}
