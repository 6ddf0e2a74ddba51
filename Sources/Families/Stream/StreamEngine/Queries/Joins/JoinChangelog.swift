import EngineAPI

/// The effect of an input record on one entry of a join's state.
struct JoinChange {
  /// 0 for the query's source, followed by the joined sources.
  var input: Int
  /// The key of a table row, or the partition and offset of a stream record.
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
enum JoinChangelog {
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

  /// Returns the input records that the state holds, in arrival order.
  /// - Parameter isConsumed: whether the query's offsets cover an input record. In a cluster, a
  ///   crash can leave the changelog ahead of them.
  static func items(in log: PartitionLog, isConsumed: (SourceReader.Item) -> Bool)
    throws(EngineError) -> [SourceReader.Item]
  {
    try log.checkLeader()
    var entries: [[UInt8]: (offset: Int64, item: SourceReader.Item)] = [:]
    try log.visitRecords { record in
      let message = record.message
      guard let key = message.key, let item = item(in: message), isConsumed(item) else { return }
      entries[key] = message.value == nil ? nil : (record.offset, item)
    }
    return entries.values.sorted { $0.offset < $1.offset }.map(\.item)
  }

  /// - Returns: nil for a record that no query wrote.
  private static func item(in message: Message) -> SourceReader.Item? {
    guard message.headers.map(\.name) == ["source", "key"] else { return nil }
    let numbers = String(decoding: message.headers[0].value ?? [], as: UTF8.self)
      .split(separator: ":").compactMap { Int64($0) }
    guard numbers.count == 4 else { return nil }
    return SourceReader.Item(
      message: Message(
        offset: numbers[2], timestamp: numbers[3], key: message.headers[1].value,
        value: message.value), partition: Int(numbers[1]), input: Int(numbers[0]))
  }
}
