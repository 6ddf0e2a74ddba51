import EngineAPI
import Storage

/// Validates and runs a channel's requests for messages: `basic.consume`, `basic.get` and `peek`.
struct ConsumeHandler {
  let broker: Broker
  let channel: Channel

  /// - Returns: the consumer's tag.
  func subscribe(_ request: QueueRequest, isBrief: Bool) throws(EngineError) -> String {
    let tag = request[.consumerTag]
    if channel.consumers[tag] != nil
      || !tag.isEmpty && channel.replyConsumer?.tag == tag
    {
      throw .amqp(.notAllowed, "attempt to reuse consumer tag '\(tag)'")
    }
    if request[.queue] == DirectReplies.addressPrefix {
      return try DirectReplies(broker).subscribe(request, on: channel)
    }
    let queue = try QueueHandler(broker: broker, channel: channel).readableQueue(request[.queue])
    // A replica applies only requests that the client's node has validated.
    if channel.connection.origin == nil {
      try QueueArguments.checkConsumer(request.arguments, of: queue)
    }
    if queue.kind == .stream { try checkStreamConsumer(request, of: queue) }
    if queue.kind != .classic, channel.sharedPrefetchCount > 0 {
      throw .amqp(.notImplemented, "\(queue.description) does not support global qos")
    }
    if channel.sharedPrefetchCount > 0 {
      try RemoteQueueClient(broker)?.checkSharedPrefetch(on: channel, adding: queue)
    }
    if queue.remote != nil, let client = RemoteQueueClient(broker) {
      return try client.subscribe(to: queue, request, isBrief: isBrief, on: channel)
    }
    // RabbitMQ ignores the flag for quorum queues and streams.
    let isExclusive = request.has(.exclusive) && queue.kind != .stream && !queue.usesFifoRules
    let isTaken =
      queue.hasSingleActiveConsumer
      ? isExclusive
      : queue.exclusiveConsumer != nil || isExclusive && queue.consumerCount > 0
    if isTaken { throw .amqp(.accessRefused, "\(queue.description) in exclusive use") }
    let consumer = Consumer(
      tag: tag.isEmpty ? broker.names.makeName("amq.ctag") : tag, channel: channel, queue: queue,
      isAutoAck: request.has(.noAck), isExclusive: isExclusive,
      prefetchCount: channel.prefetchCount, arguments: request.arguments, isBrief: isBrief)
    if let log = queue.stream {
      consumer.streamOffset = try startOffset(request.arguments, in: log)
      broker.trace.note(queue, .attached(offset: consumer.streamOffset))
    }
    broker.add(consumer)
    try broker.dispatch(queue)
    guard queue.stream == nil else { return consumer.tag }
    broker.trace.note(
      queue,
      .subscribed(
        readyCount: queue.readyCount, unackedCount: queue.unackedCount, obstacle: consumer.obstacle)
    )
    return consumer.tag
  }

  /// Validates a `basic.consume` on a stream.
  private func checkStreamConsumer(_ request: QueueRequest, of queue: Queue) throws(EngineError) {
    if let value = request.arguments[field: "x-stream-offset"],
      StreamOffset(value, now: broker.clock.now) == nil
    {
      throw .precondition(
        "invalid arg 'x-stream-offset' for \(queue.description): {invalid_stream_offset_arg,"
          + "{\(value.typeName),\(ErlangText.term(value))}}",
        hint: "Use first, last, next, an offset, or an age such as 10m.")
    }
    guard channel.prefetchCount > 0 else {
      throw .precondition(
        "consumer prefetch count is not set for '\(queue.description)'",
        hint: "Add prefetch=N to `consume`, or run basic.qos first.")
    }
    if request.has(.noAck) { throw .unsupportedByStream("automatic acknowledgement", queue) }
  }

  /// The offset of a new consumer's first message. It can be beyond the end of the stream.
  private func startOffset(_ arguments: FieldTable, in log: StreamLog) throws(EngineError) -> UInt64
  {
    switch StreamOffset(arguments[field: "x-stream-offset"], now: broker.clock.now) ?? .next {
    case .first: log.firstOffset
    case .last: log.nextOffset - UInt64(min(1, log.count))
    case .next: log.nextOffset
    case .offset(let offset): max(offset, log.firstOffset)
    case .time(let time):
      try withEngineError { () throws(StorageError) in try log.offset(at: time, broker.wal.pages) }
    }
  }

  /// Fetches the first message of a queue, as `basic.get` does.
  /// - Returns: nil if none is ready.
  func fetch(_ name: String, isAutoAck: Bool) throws(EngineError) -> [Value.Field]? {
    let queue = try QueueHandler(broker: broker, channel: channel).readableQueue(name)
    if queue.remote != nil, let client = RemoteQueueClient(broker) {
      return try client.fetch(from: queue, isAutoAck: isAutoAck, on: channel)
    }
    return try broker.takeDelivery(from: queue, isAutoAck: isAutoAck, on: channel).map {
      DeliveryRecord.fields(ofFetched: $0, tag: $0.sequence, readyCount: queue.readyCount)
    }
  }

  /// The first ready messages of a queue, without removing them.
  func peek(_ queue: Queue, _ countMax: Int) throws(EngineError) -> [Record] {
    let holder = try ClusterLookup(broker).reachableHolder(of: queue)
    return try holder.queue.ready(countMax, holder.broker.wal.pages).map { entry in
      broker.itemRecorder?.noteRead(of: entry, in: queue)
      let message = queue.kind == .stream ? queue.deliveredMessage(entry) : entry.message
      let fields = DeliveryRecord.fields(of: message, tag: 0, isRedelivered: entry.isRedelivered)
      return Record(DeliveryRecord.brief(Array(fields.dropFirst())))
    }
  }
}
