import EngineAPI
import Storage

/// What `\view` shows of the stream engine.
extension StreamEngine {
  var topics: [Topic] {
    [
      Topic(
        "stream.topic", "partitions, segments and offsets, and how far groups have read",
        syntax: "TOPIC"),
      Topic(
        "stream.group", "which member reads which partition, how much is left", syntax: "GROUP"),
      Topic(
        "stream.segment", "a batch of a segment, to its bytes", syntax: "FILE [OFFSET]"),
      Topic("stream.compaction", "what compaction would leave", syntax: "TOPIC/PARTITION"),
      Topic("stream.transactions", "open transactions, and what waits for them"),
      Topic("stream.wal", "the broker's log: what a power cut would lose"),
      Topic("stream.recovery", "what the last opening found on the disk"),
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

  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    switch topic {
    case "stream.topic":
      return TopicSnapshot(try broker.topic(try argument(arguments, topic, "a topic")), broker)
    case "stream.group":
      let name = try argument(arguments, topic, "a group")
      guard let group = broker.groups[name] else {
        throw .unknownGroup(name, among: broker.groups.sorted.map(\.name))
      }
      return try GroupSnapshot(group, self)
    case "stream.segment":
      let name = try argument(arguments, topic, "a file, as `log segments` lists them")
      guard let found = segments.first(where: { $0.file == name }) else {
        throw EngineError(
          "view", .reference, "there is no segment '\(name)'",
          hint: "`log segments TOPIC/0` lists them")
      }
      return try SegmentSnapshot(
        found.log, segment: found.number,
        offset: arguments.count > 1 ? Int64(arguments[1]) : nil)
    case "stream.compaction":
      let text = try argument(arguments, topic, "a partition, as in `orders/0`")
      return try CompactionSnapshot(
        try broker.partition(TopicPartition(text) ?? TopicPartition(text, 0)), broker)
    case "stream.transactions": return TransactionsSnapshot(broker)
    case "stream.wal": return try logSnapshot
    case "stream.recovery": return broker.recovery
    default:
      throw EngineError(
        "view", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  private func argument(_ arguments: [String], _ topic: String, _ what: String)
    throws(EngineError) -> String
  {
    if let first = arguments.first { return first }
    throw EngineError("usage", .usage, "\(topic) needs \(what)")
  }

  private var logSnapshot: LogSnapshot {
    get throws(EngineError) {
      do throws(StorageError) {
        return try broker.log.snapshot(
          subject: "stream", policy: "acks=all is synced", countMax: 8,
          cut: broker.recovery.log.cut,
          words: Change.words(of:))
      } catch { throw .storage(error) }
    }
  }
}

extension Change {
  /// What a record of the log does, in a line.
  static func words(of payload: [UInt8]) -> String {
    do throws(RecordFault) {
      let changes = try all(in: payload)
      let first = changes.first?.words ?? "nothing"
      return changes.count > 1 ? "\(first) and \(changes.count - 1) more" : first
    } catch { return "can't be read: \(error.reason)" }
  }

  private var words: String {
    switch self {
    case .topicCreated(let record): "make topic \(record.name)"
    case .topicDeleted(let number): "delete topic \(number)"
    case .topicConfigured(let number, _): "settings of topic \(number)"
    case .partitionsAdded(let number, let count):
      "\(counted(count, "partition")) for topic \(number)"
    case .brokerConfigured: "settings of the broker"
    case .appended(let place, let batch):
      "\(batch.count) B to partition \(place.partition) of topic \(place.topicNumber)"
    case .rolled(let place, _):
      "close a segment of partition \(place.partition) of topic \(place.topicNumber)"
    case .replaced(let place, _):
      "other segments for partition \(place.partition) of topic \(place.topicNumber)"
    case .producerSet(_, let producerID, _): "state of producer \(producerID)"
    case .producerIDs(let next): "producer ids below \(next) are taken"
    case .defined(let name, let statement): "\(statement == nil ? "drop" : "define") \(name)"
    case .restored: "a partition"
    }
  }
}
