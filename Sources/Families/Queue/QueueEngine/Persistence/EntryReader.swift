import EngineAPI

/// Replays the entries written by ``EntryWriter``.
struct EntryReader {
  private let broker: Broker
  private var lastMessage: Message?

  init(_ broker: Broker) { self.broker = broker }

  /// - Throws: `RecordError` for a malformed entry, `StorageError` if a page cannot be read.
  mutating func apply(_ payload: [UInt8]) throws {
    try payload.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      while !reader.isAtEnd { try applyEntry(&reader) }
    }
  }

  private mutating func applyEntry(_ reader: inout RecordReader) throws {
    guard let kind = EntryWriter.Kind(rawValue: try reader.byte()) else {
      throw reader.makeError("an entry of an unknown kind")
    }
    switch kind {
    case .message: lastMessage = try reader.message()
    case .define, .drop:
      let definition = try reader.definition()
      do throws(EngineError) {
        try kind == .define
          ? DefinitionEditor(broker).add(definition) : DefinitionEditor(broker).drop(definition)
      } catch { throw reader.makeError(error.message) }
    case .purge: try purge(&reader)
    case .delay:
      guard let message = lastMessage else {
        throw reader.makeError("no message stands before this")
      }
      let number: UInt64 = try reader.number()
      let due: Int64 = try reader.number()
      let host = try reader.text()
      broker.add(
        DelayedMessage(message: message, exchange: try reader.text(), host: host, due: due),
        number: number)
    case .release: _ = broker.delayed.remove(try reader.number())
    case .enqueue, .remove, .deliver, .page, .counter: try changeQueue(kind, &reader)
    case .append, .startSegment, .removeSegment, .stream: try changeStream(kind, &reader)
    }
  }

  private func changeQueue(_ kind: EntryWriter.Kind, _ reader: inout RecordReader) throws {
    let number: UInt64 = try reader.number()
    let level = Int(try reader.byte())
    let sequence: UInt64 = try reader.number()
    let pages = broker.wal.pages
    let found = broker.queues[number]
    if kind == .page {
      let page = try reader.page(in: sequence)
      guard !pages.leavesOut(page) else { return }
      pages.adopt(page)
      guard let found, found.levels.indices.contains(level) else { return }
      return try found.levels[level].append(page, found.limits, pages)
    }
    guard let queue = found, queue.levels.indices.contains(level) else {
      throw reader.makeError("a message of a queue that is not there")
    }
    queue.skipSequences(to: sequence)
    switch kind {
    case .remove: _ = try queue.levels[level].remove(sequence, pages)
    case .deliver: try queue.levels[level].noteDelivery(of: sequence, pages)
    case .enqueue:
      guard let message = lastMessage else {
        throw reader.makeError("no message stands before this")
      }
      broker.queues.noteUse(of: queue)
      queue.levels[level].append(
        QueuedMessage(
          message: message, sequence: sequence, expiry: try reader.number(),
          deliveryCount: try reader.number()))
      if queue.levels[level].needsPaging(queue.limits) {
        try queue.levels[level].writePages(queue.limits, to: pages)
      }
    default: break
    }
  }

  private func changeStream(_ kind: EntryWriter.Kind, _ reader: inout RecordReader)
    throws(RecordError)
  {
    guard let queue = broker.queues[try reader.number()], let log = queue.stream else {
      throw reader.makeError("an entry refers to a stream that does not exist")
    }
    let pages = broker.wal.pages
    switch kind {
    case .append:
      guard let message = lastMessage else {
        throw reader.makeError("no message stands before this")
      }
      broker.queues.noteUse(of: queue)
      log.append(message, at: try reader.number(), pages)
    case .startSegment: log.startSegment()
    case .removeSegment: log.removeFirstSegment(pages)
    default: try log.decode(&reader, pages)
    }
  }

  private func purge(_ reader: inout RecordReader) throws {
    let queue = broker.queues[try reader.number()]
    let kept = try reader.list { (reader) throws(RecordError) in
      (level: Int(try reader.byte()), sequence: try reader.number(UInt64.self))
    }
    let pages = broker.wal.pages
    guard let queue else { return }
    var left: [(level: Int, entry: QueuedMessage)] = []
    for (level, sequence) in kept where queue.levels.indices.contains(level) {
      if let entry = try queue.levels[level].remove(sequence, pages) {
        left.append((level, entry))
      }
    }
    for level in queue.levels.indices { queue.levels[level].removeAll(pages) }
    for (level, entry) in left { queue.levels[level].append(entry) }
  }
}
