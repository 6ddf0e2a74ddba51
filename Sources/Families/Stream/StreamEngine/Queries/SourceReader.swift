import EngineAPI

/// The records of several partitions in the order of their time, as far as each is committed.
///
/// **Source:** Kafka Streams' `PartitionGroup`: of all partitions the one goes on whose next record
/// is the oldest.
struct SourceReader {
  private struct Cursor {
    var log: PartitionLog
    /// 0 for the source of a query, then what is joined to it.
    var input: Int
    /// Of records of the same time it comes first: what is looked up is there then.
    var isFirst: Bool
    var position: Int64
    var records: ArraySlice<Message> = []
    /// Where reading goes on behind `records`.
    var next: Int64
  }

  /// A record, and where it comes from.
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

  /// Where each partition has been read up to.
  var positions: [(TopicPartition, Int64)] { cursors.map { ($0.log.name, $0.position) } }

  /// The oldest record that is next in its partition; those of the table come first.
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
      message: record, partition: cursors[best].log.place.partition,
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
