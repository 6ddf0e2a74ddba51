import EngineAPI

/// The effect of an input record on one entry of a join's state.
struct JoinChange {
  /// 0 for the query's source, followed by the joined sources.
  var input: Int
  /// The key of a table row, or the sequence number of a stream record.
  var name: String
  /// Whether the entry was removed. Otherwise it now holds the input record.
  var isRemoval = false
}

/// The compacted topic that stores a join's state, which can outlive the records of its sources.
///
/// | part | |
/// | --- | --- |
/// | key | The entry, as `input:name` |
/// | value | The input record's value; a tombstone for a removed entry |
/// | header `source` | The input record's `input:partition:offset:timestamp` |
/// | header `key` | The input record's key |
///
/// In a cluster, each step's batch ends with the offsets that it consumed, because a crash can
/// leave the changelog ahead of the query's group. Their key is `@topic-partition`, their value is
/// the offset, and their header `metadata` is the ``QueryProgress``.
struct JoinChangelog {
  /// The input records that the state holds, in arrival order. For a stream record, `number` is
  /// its sequence number.
  let entries: [(item: SourceReader.Item, number: Int?)]
  let offsets: [TopicPartition: CommittedOffset]

  init(reading log: PartitionLog) throws(EngineError) {
    try log.checkLeader()
    var latest: [[UInt8]?: Message] = [:]
    try log.visitRecords { record in
      let message = record.message
      latest[message.key] = message.value == nil ? nil : message
    }
    let messages = latest.values.sorted { $0.offset < $1.offset }
    entries = messages.compactMap { message in
      Self.item(in: message).map { ($0, Self.number(in: message)) }
    }
    offsets = Dictionary(messages.compactMap(Self.offset)) { $1 }
  }

  static func message(for change: JoinChange, causedBy item: SourceReader.Item, now: Int64)
    -> Message
  {
    let source = "\(item.input):\(item.partition):\(item.message.offset):\(item.message.timestamp)"
    return Message(
      timestamp: now, key: Array("\(change.input):\(change.name)".utf8),
      value: change.isRemoval ? nil : item.message.value,
      headers: [
        .init(name: "source", value: Array(source.utf8)),
        .init(name: "key", value: change.isRemoval ? nil : item.message.key),
      ])
  }

  static func message(for partition: TopicPartition, at offset: CommittedOffset) -> Message {
    Message(
      timestamp: offset.commitMilliseconds, key: Array("@\(partition)".utf8),
      value: Array("\(offset.offset)".utf8),
      headers: [.init(name: "metadata", value: Array(offset.metadata.utf8))])
  }

  /// Keeps the last record of each key.
  static func compacted(_ messages: [Message]) -> [Message] {
    var seen: Set<[UInt8]?> = []
    return messages.reversed().filter { seen.insert($0.key).inserted }.reversed()
  }

  private static func text(_ bytes: [UInt8]?) -> String {
    String(decoding: bytes ?? [], as: UTF8.self)
  }

  private static func offset(in message: Message) -> (TopicPartition, CommittedOffset)? {
    guard message.headers.map(\.name) == ["metadata"], let offset = Int64(text(message.value)),
      let partition = TopicPartition(String(text(message.key).dropFirst()))
    else { return nil }
    let metadata = text(message.headers[0].value)
    return (
      partition,
      CommittedOffset(offset: offset, metadata: metadata, commitMilliseconds: message.timestamp)
    )
  }

  /// A client can write to this topic, so a number that could overflow is ignored.
  private static func number(in message: Message) -> Int? {
    let number = text(message.key).split(separator: ":", maxSplits: 1).last.flatMap { Int($0) }
    return number.flatMap { $0 < .max / 2 ? $0 : nil }
  }

  private static func item(in message: Message) -> SourceReader.Item? {
    guard message.headers.map(\.name) == ["source", "key"] else { return nil }
    let numbers = text(message.headers[0].value).split(separator: ":").compactMap { Int64($0) }
    guard numbers.count == 4 else { return nil }
    return SourceReader.Item(
      message: Message(
        offset: numbers[2], timestamp: numbers[3], key: message.headers[1].value,
        value: message.value), partition: Int(numbers[1]), input: Int(numbers[0]))
  }
}
