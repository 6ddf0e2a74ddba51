import EngineAPI
import Storage

/// Stream queues. Each consumer has its own offset, and an acknowledgment only returns prefetch
/// credit. Only retention deletes messages.
extension Broker {
  func append(_ message: Message, to log: StreamLog, of queue: Queue) throws(EngineError) {
    let stored = Self.storedForm(of: message, in: queue)
    wal.needsMajority = true
    trace.note(queue, .appended(offset: log.nextOffset))
    lastPublication.note(.stored(sequence: log.nextOffset), of: message, in: queue)
    itemRecorder?.noteAppend(at: log.nextOffset, to: queue)
    wal.write { $0.append(stored, at: clock.now, to: queue) }
    log.append(stored, at: clock.now, wal.allowsPaging ? wal.pages : nil)
    try dispatch(queue)
    guard log.segments.last?.sizeBytes ?? 0 >= queue.settings.segmentSizeBytesMax else { return }
    wal.write { $0.change(.startSegment, of: queue) }
    log.startSegment()
    applyRetention(to: queue)
  }

  /// RabbitMQ stores a stream's messages in the AMQP 1.0 format, which has no `cluster_id`. A
  /// header can be an array or a table only if its name begins with `x-`.
  private static func storedForm(of message: Message, in queue: Queue) -> Message {
    var properties = message.properties
    guard !properties.fields.isEmpty else { return message }
    properties.fields.remove("cluster_id")
    let headers = properties.headers.filter { field in
      switch field.value {
      case .array, .table: field.name.hasPrefix("x-") && queue.machineVersion >= .singleCredit
      default: true
      }
    }
    if headers.count < properties.headers.count { properties.headers = headers }
    return Message(
      exchange: message.exchange, routingKey: message.routingKey, properties: properties,
      body: message.body)
  }

  /// Deletes the oldest segments while the stream is too large or they are too old. As in RabbitMQ,
  /// this runs when a segment is full or a policy changes, and not on a timer.
  func applyRetention(to queue: Queue) {
    guard let log = queue.stream else { return }
    let (settings, oldCount) = (queue.settings, log.count)
    // The newest segment with messages is always kept.
    while log.segments[1]?.count ?? 0 > 0, let oldest = log.segments.first,
      log.sizeBytes > settings.sizeBytesMax ?? .max
        || clock.now - oldest.newestMilliseconds > settings.ageMillisecondsMax ?? .max
    {
      wal.write { $0.change(.removeSegment, of: queue) }
      itemRecorder?.noteTruncation(of: queue, before: oldest.firstOffset + UInt64(oldest.count))
      log.removeFirstSegment(wal.pages)
    }
    if log.count < oldCount { trace.note(queue, .truncated(count: oldCount - log.count)) }
  }

  /// Sends each consumer its next messages, as far as its prefetch limit allows.
  func dispatch(_ log: StreamLog, of queue: Queue) throws(EngineError) {
    for consumer in queue.subscribers {
      while max(consumer.streamOffset, log.firstOffset) < log.nextOffset,
        consumer.requestDelivery(),
        let entry = try takeNext(in: log, for: consumer)
      {
        consumer.takeCredit()
        itemRecorder?.noteRead(of: entry, in: queue)
        send(entry, from: queue, to: consumer)
      }
    }
  }

  private func takeNext(in log: StreamLog, for consumer: Consumer) throws(EngineError)
    -> QueuedMessage?
  {
    // If retention has deleted the consumer's next message, it skips to the oldest one left.
    let offset = max(consumer.streamOffset, log.firstOffset)
    if consumer.readAhead.last?.sequence != offset {
      let entries = try withEngineError { () throws(StorageError) in
        try log.read(from: offset, wal.pages)
      }
      consumer.readAhead = entries.reversed()
    }
    guard let entry = consumer.readAhead.popLast() else { return nil }
    consumer.streamOffset = offset + 1
    return entry
  }
}
