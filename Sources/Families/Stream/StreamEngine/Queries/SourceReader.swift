import EngineAPI

/// Merges the committed records of several partitions in timestamp order.
///
/// **Source:** Kafka Streams' `PartitionGroup`, which picks the partition whose next record is the
/// oldest.
struct SourceReader {
  private struct Cursor {
    var log: PartitionLog
    /// The input's index: 0 for the query's source, followed by the joined sources.
    var input: Int
    /// Whether this input wins timestamp ties, so that a table row exists before it is looked up.
    var isFirst: Bool
    var position: Int64
    var records: ArraySlice<Message> = []
    /// The offset of the next fetch, after the buffered `records`.
    var next: Int64
  }

  /// A record with its partition and input index.
  struct Item {
    var message: Message
    var partition: Int
    var input: Int
  }

  private static let countPerFetch = 500

  private var cursors: [Cursor] = []

  mutating func add(
    _ log: PartitionLog, input: Int, isFirst: Bool = false, from position: Int64
  ) {
    let start = min(max(position, log.startOffset), log.endOffset)
    cursors.append(Cursor(log: log, input: input, isFirst: isFirst, position: start, next: start))
  }

  /// The offset up to which each partition has been consumed.
  var positions: [(TopicPartition, Int64)] { cursors.map { ($0.log.name, $0.position) } }

  /// Returns the oldest of the partitions' next records. Table records win ties.
  mutating func next() throws(EngineError) -> Item? {
    var best: Int?
    for index in cursors.indices {
      try cursors[index].log.checkLeader()
      if cursors[index].records.isEmpty { try fill(index) }
      guard let record = cursors[index].records.first else { continue }
      guard let other = best, let oldest = cursors[other].records.first else {
        best = index
        continue
      }
      if record.timestamp < oldest.timestamp
        || record.timestamp == oldest.timestamp && cursors[index].isFirst
          && !cursors[other].isFirst
      {
        best = index
      }
    }
    guard let best, let record = cursors[best].records.popFirst() else { return nil }
    cursors[best].position =
      cursors[best].records.isEmpty ? cursors[best].next : record.offset + 1
    return Item(
      message: record, partition: cursors[best].log.id.partition,
      input: cursors[best].input)
  }

  private mutating func fill(_ index: Int) throws(EngineError) {
    let fetched = try cursors[index].log.fetch(
      from: cursors[index].next, isCommittedOnly: true,
      limit: .init(recordCount: Self.countPerFetch, sizeBytes: 1 << 20))
    cursors[index].records = fetched.messages[...]
    cursors[index].next = fetched.nextOffset
    if fetched.messages.isEmpty { cursors[index].position = fetched.nextOffset }
  }
}
