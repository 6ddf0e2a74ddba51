import EngineAPI

/// The records of a topic, by partition and offset. A scan seeks through the segments' indexes.
struct TopicRecords {
  static let headings: [FigureTable.Heading] = [
    .init("partition", alignsRight: true),
    .init("offset", alignsRight: true, meaning: "the record's position in its partition"),
    .init("key"), .init("value", meaning: "NULL is a tombstone"),
  ]

  let topic: StreamTopic

  /// Nil if a log starts inside a compacted segment, whose remaining records are not counted.
  var count: Int? {
    var count = 0
    for log in topic.partitions {
      for summary in log.segments.lazy.map(\.summary) where summary.endOffset > log.startOffset {
        let deletedCount = max(0, log.startOffset - summary.baseOffset)
        if deletedCount > 0, summary.hasGaps { return nil }
        count += summary.recordCount - Int(deletedCount)
      }
    }
    return count
  }

  func scan(from key: String?, isBackward: Bool, _ visit: (ItemList.Row) -> Bool)
    throws(EngineError)
  {
    var (partition, offset) = (isBackward ? topic.partitions.count - 1 : 0, Int64?.none)
    if let start = key.flatMap(RecordKey.parse), topic.partitions.indices.contains(start.partition)
    {
      (partition, offset) = start
    }
    while topic.partitions.indices.contains(partition) {
      let log = topic.partitions[partition]
      let continues =
        try isBackward
        ? scanBackward(log, from: offset ?? .max, visit) : scan(log, from: offset ?? 0, visit)
      guard continues else { return }
      (partition, offset) = (partition + (isBackward ? -1 : 1), nil)
    }
  }

  /// - Returns: false if `visit` stopped the scan.
  private func scan(_ log: PartitionLog, from offset: Int64, _ visit: (ItemList.Row) -> Bool)
    throws(EngineError) -> Bool
  {
    let first = max(offset, log.startOffset)
    guard first < log.endOffset else { return true }
    var continues = true
    try log.visitBatches(from: first) { (batch, header) throws(EngineError) in
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while continues, let record = try cursor.next() {
          guard record.offset >= first else { continue }
          continues = visit(ListedRecord(record, header, partition: log.id.partition).row)
        }
      }
      return continues
    }
    return continues
  }

  /// Batches can only be read forward, so this reads from one index entry to the next at a time.
  private func scanBackward(
    _ log: PartitionLog, from offset: Int64, _ visit: (ItemList.Row) -> Bool
  ) throws(EngineError) -> Bool {
    var last = min(offset, log.endOffset - 1)
    while last >= max(log.startOffset, log.segments[0].summary.baseOffset) {
      let number = log.segmentNumber(of: last)
      let base = log.segments[number].summary.baseOffset
      let position = try log.index(of: log.segments[number]).position(ofOffset: last - base)
      var (records, first) = ([ListedRecord](), last)
      _ = try log.visitBatches(of: number, from: position) { (batch, header) throws(EngineError) in
        guard header.baseOffset <= last else { return false }
        first = min(first, header.baseOffset)
        try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
          while let record = try cursor.next(), record.offset <= last {
            guard record.offset >= log.startOffset else { continue }
            records.append(ListedRecord(record, header, partition: log.id.partition))
          }
        }
        return true
      }
      for record in records.reversed() where !visit(record.row) { return false }
      last = (position == 0 ? base : first) - 1
    }
    return true
  }

  func open(_ key: String) throws(EngineError) -> ItemList? {
    guard let (partition, offset) = RecordKey.parse(key), let offset,
      topic.partitions.indices.contains(partition)
    else { return nil }
    let log = topic.partitions[partition]
    guard offset >= log.startOffset, offset < log.endOffset else { return nil }
    var contents: ItemList?
    try log.visitBatches(from: offset) { (batch, header) throws(EngineError) in
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while contents == nil, let record = try cursor.next() {
          guard record.offset == offset else { continue }
          contents = ListedRecord.contents(of: record.message, header, in: log)
        }
      }
      return false
    }
    return contents
  }
}

extension StreamEngine: BrowsableEngine {
  var itemRecorder: ItemRecorder? {
    get { broker.itemRecorder }
    set { broker.itemRecorder = newValue }
  }

  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    switch topic {
    case "stream.wal": try logItemList()
    case "stream.topic": try recordList(of: arguments.first)
    default: nil
    }
  }

  private func recordList(of name: String?) throws(EngineError) -> ItemList? {
    let named = try name.map { (name) throws(EngineError) in try broker.topic(name) }
    guard let topic = named ?? broker.followedTopic else { return nil }
    let (records, collection) = (TopicRecords(topic: topic), RecordKey.collection(of: topic.name))
    let count = records.count
    // A topic that has just lost its last records still shows them as removed.
    var removed: [String] { itemRecorder?.keys(in: collection, marked: [.removed]) ?? [] }
    guard count != 0 || !removed.isEmpty else { return nil }
    return ItemList(
      TopicViewModel(topic, broker).listPanel, collection: collection,
      headings: TopicRecords.headings, count: count,
      scan: { (key, isBackward, visit) throws(EngineError) in
        try records.scan(from: key, isBackward: isBackward, visit)
      }, open: records.open)
  }
}
