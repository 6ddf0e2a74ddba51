import EngineAPI

/// Reads records from a real Kafka.
extension RelayedCluster {
  private static let fetchSizeBytes = Value.int32(1 << 20)
  /// The default number of records that a statement reads when `max` is not given.
  private static let defaultCountMax = 100_000

  /// With a group, starts at the committed offsets and commits the new positions. It does not join
  /// the group, so the broker rejects the commit while the group has members.
  func consume(_ call: Call) throws(EngineError) -> Outcome {
    guard call.arguments.option("wait") == nil else { throw .builtInOnly("wait=") }
    let topic = try topic(try call.word(0, "a topic").text)
    let group = call.arguments.text("group")
    let choice = try Self.startPosition(call, hasGroup: group != nil)
    let isCommittedOnly = try ConsumeCommands.isCommittedOnly(call)
    let countMax = try call.arguments.number("max", atLeast: 1) ?? Self.defaultCountMax
    var offsets: [TopicPartition: Int64] = [:]
    if let group { offsets = try committed(by: group, in: topic) }
    var polled: [StreamEngine.PolledRecord] = []
    var notices: [Notice] = []
    let chosen = try call.arguments.number("partition", as: Int.self)
    for partition in chosen.map({ [$0] }) ?? Array(topic.leaders.indices) {
      let name = TopicPartition(topic.name, partition)
      func read(from start: Int64) throws(EngineError) {
        offsets[name] = try self.read(
          topic, partition, from: start, isCommittedOnly: isCommittedOnly, into: &polled,
          countMax: countMax)
      }
      let committed = offsets[name]
      if let committed {
        do throws(EngineError) {
          try read(from: committed)
          continue
        } catch {
          guard error.code == "OffsetOutOfRangeException", choice != nil else { throw error }
        }
      }
      guard let choice else { throw .noOffset(for: [name]) }
      let start = try offset(choice, in: topic, partition, isCommittedOnly: isCommittedOnly)
      if let committed {
        notices.append("offset \(committed) of \(name) is out of range; resetting to \(start)")
      }
      try read(from: start)
    }
    if let group { try commit(offsets, of: topic, by: group) }
    if polled.count == countMax { notices.append("there may be more records: raise max=N") }
    return .rows(
      try LogRows(
        RecordFeed(polled), showsHeaders: try call.arguments.flag("headers"), notices: notices))
  }

  /// Returns the start position to use without a valid committed offset; nil for
  /// `auto.offset.reset=none`.
  private static func startPosition(_ call: Call, hasGroup: Bool) throws(EngineError)
    -> OffsetChoice?
  {
    let reset = hasGroup ? try call.setting(ClientKeys.offsetReset) : "beginning"
    guard let from = call.arguments.text("from") ?? (reset == "none" ? nil : reset) else {
      return nil
    }
    guard let choice = OffsetChoice(from, now: call.now) else {
      throw .usage("'\(from)' is not a valid start position", syntax: "from=\(OffsetChoice.syntax)")
    }
    return choice
  }

  /// Reads a partition up to its current end.
  /// - Returns: the offset of the next record.
  private func read(
    _ topic: Topic, _ partition: Int, from start: Int64, isCommittedOnly: Bool,
    into polled: inout [StreamEngine.PolledRecord], countMax: Int
  ) throws(EngineError) -> Int64 {
    let end = try offset(.end, in: topic, partition, isCommittedOnly: isCommittedOnly)
    var position = start
    // Fetch even if the start is past the end, so that the broker reports whether it is out of
    // range.
    while position < end || position == start && start > end, polled.count < countMax {
      let fetched = try fetch(topic, partition, from: position, isCommittedOnly: isCommittedOnly)
      guard fetched.nextOffset > position else { break }
      let taken = fetched.messages.prefix(countMax - polled.count)
      polled += taken.map { .init(partition: TopicPartition(topic.name, partition), message: $0) }
      position = fetched.messages.dropFirst(taken.count).first?.offset ?? fetched.nextOffset
    }
    return position
  }

  private func fetch(_ topic: Topic, _ partition: Int, from offset: Int64, isCommittedOnly: Bool)
    throws(EngineError) -> PartitionLog.FetchResult
  {
    let size = Value.Field("max_bytes", Self.fetchSizeBytes)
    let part = try sendRequest(
      "Fetch", [size, .init("isolation", isCommittedOnly ? 1 : 0), .init("epoch", -1)], of: topic,
      partition, [size, .init("offset", .int64(offset)), .init("start", -1)])
    // The aborted transactions with their first offsets. Each extends to its producer's next
    // marker.
    var aborted = part.list("aborted").map { ($0.integer("producer"), $0.integer("first")) }
    var fetched = PartitionLog.FetchResult(nextOffset: offset)
    var rest = part.bytes("records")[...]
    // The last batch may be truncated.
    while let header = rest.withUnsafeBytes({ BatchHeader($0) }), header.sizeBytes <= rest.count {
      let batch = rest.prefix(header.sizeBytes)
      rest = rest.dropFirst(header.sizeBytes)
      fetched.nextOffset = max(offset, header.nextOffset)
      func isOwn(_ begun: (producer: Int64, first: Int64)) -> Bool {
        begun.producer == header.producerID && begun.first <= header.lastOffset
      }
      if header.isControl {
        aborted.removeAll(where: isOwn)
      } else if !header.isTransactional || !aborted.contains(where: isOwn) {
        fetched.messages += try Self.messages(in: batch, header).filter { $0.offset >= offset }
      }
    }
    return fetched
  }

  private static func messages(in batch: ArraySlice<UInt8>, _ header: BatchHeader)
    throws(EngineError) -> [Message]
  {
    let result = batch.withUnsafeBytes { bytes -> Result<[Message], EngineError> in
      do throws(EngineError) {
        guard header.isIntact(in: bytes) else {
          throw .corruptRecord("the checksum of the batch at offset \(header.baseOffset) is wrong")
        }
        return try RecordCursor.withRecords(of: bytes, header) { (cursor) throws(EngineError) in
          var messages: [Message] = []
          while let record = try cursor.next() { messages.append(record.message) }
          return .success(messages)
        }
      } catch { return .failure(error) }
    }
    return try result.get()
  }
}
