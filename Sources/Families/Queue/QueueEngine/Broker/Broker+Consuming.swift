import EngineAPI
import Storage

/// Consumer registration and cancellation, and `basic.get`.
extension Broker {
  /// - Returns: the consumer's tag.
  func subscribe(_ request: QueueRequest, isBrief: Bool, on channel: Channel) throws(EngineError)
    -> String
  {
    let tag = request[.consumerTag]
    if channel.consumers[tag] != nil
      || !tag.isEmpty && channel.replyConsumer?.tag == tag
    {
      throw .amqp(.notAllowed, "attempt to reuse consumer tag '\(tag)'")
    }
    if request[.queue] == Self.replyPrefix { return try subscribeToReplies(request, on: channel) }
    let name = try channel.resolvedQueueName(request[.queue])
    try channel.connection.checkAccess(.read, "queue", name)
    let queue = try queue(name, for: channel)
    // A replica applies only requests that the client's node has validated.
    if channel.connection.origin == nil {
      try QueueArguments.checkConsumer(request.arguments, of: queue)
    }
    if queue.kind == .stream { try checkStreamConsumer(request, of: queue, on: channel) }
    if queue.kind != .classic, channel.sharedPrefetchCount > 0 {
      throw .amqp(.notImplemented, "\(queue.description) does not support global qos")
    }
    if channel.sharedPrefetchCount > 0 { try checkSharedPrefetch(on: channel, adding: queue) }
    if let cluster, queue.remote != nil {
      return try subscribe(remote: queue, request, isBrief: isBrief, on: channel, cluster)
    }
    // RabbitMQ ignores the flag for quorum queues and streams.
    let isExclusive = request.has(.exclusive) && queue.kind != .stream && !queue.usesFifoRules
    let isTaken =
      queue.hasSingleActiveConsumer
      ? isExclusive
      : queue.exclusiveConsumer != nil || isExclusive && queue.consumerCount > 0
    if isTaken { throw .amqp(.accessRefused, "\(queue.description) in exclusive use") }
    let consumer = Consumer(
      tag: tag.isEmpty ? names.makeName("amq.ctag") : tag, channel: channel, queue: queue,
      isAutoAck: request.has(.noAck), isExclusive: isExclusive,
      prefetchCount: channel.prefetchCount, arguments: request.arguments, isBrief: isBrief)
    if let log = queue.stream {
      consumer.streamOffset = try startOffset(request.arguments, in: log)
      trace.note(queue, .attached(offset: consumer.streamOffset))
    }
    add(consumer)
    try dispatch(queue)
    guard queue.stream == nil else { return consumer.tag }
    trace.note(
      queue,
      .subscribed(
        readyCount: queue.readyCount, unackedCount: queue.unackedCount, obstacle: consumer.obstacle)
    )
    return consumer.tag
  }

  func cancel(_ tag: String, on channel: Channel) throws(EngineError) {
    if channel.replyConsumer?.tag == tag {
      connections.setReplyConsumer(nil, of: channel)
      changeCount += 1
      return
    }
    if let cluster, let queue = channel.consumers[tag]?.queue, queue.remote != nil {
      // In-flight deliveries must reach the client before the response.
      _ = try cluster.result(of: .cancel(tag: tag), at: queue, on: channel, fallback: QueueResult())
    }
    guard let consumer = channel.consumers.removeValue(forKey: tag) else { return }
    changeCount += 1
    let queue = consumer.queue
    scheduler.detach(consumer)
    guard queue.remote == nil else { return }
    if queue.isAutoDelete, queue.consumerCount == 0 { return delete(queue) }
    clock.touch(queue)
    try dispatch(queue)
  }

  /// Fetches the first message of a queue, as `basic.get` does.
  /// - Returns: nil if none is ready.
  func fetch(_ name: String, isAutoAck: Bool, on channel: Channel) throws(EngineError)
    -> [Value.Field]?
  {
    let name = try channel.resolvedQueueName(name)
    try channel.connection.checkAccess(.read, "queue", name)
    let queue = try queue(name, for: channel)
    if let cluster, queue.remote != nil {
      return try fetch(remote: queue, isAutoAck: isAutoAck, on: channel, cluster)
    }
    return try takeDelivery(from: queue, isAutoAck: isAutoAck, on: channel).map {
      DeliveryRecord.fields(ofFetched: $0, tag: $0.sequence, readyCount: queue.readyCount)
    }
  }

  /// - Returns: the message as its client sees it, with its delivery tag as its `sequence`.
  func takeDelivery(from queue: Queue, isAutoAck: Bool, on channel: Channel) throws(EngineError)
    -> QueuedMessage?
  {
    if queue.kind == .stream { throw .unsupportedByStream("basic.get", queue) }
    if queue.kind == .quorum, queue.hasSingleActiveConsumer {
      throw .amqp(
        .resourceLocked,
        "cannot obtain access to locked \(queue.description). basic.get operations are not "
          + "supported by quorum queues with single active consumer")
    }
    clock.touch(queue)
    guard let entry = try queue.takeFirst(wal.pages) else {
      trace.note(
        queue,
        .empty(
          unackedCount: queue.unackedCount, consumerCount: queue.consumerCount,
          expiredCount: queue.traffic.total(.expired)))
      return nil
    }
    changeCount += 1
    queue.traffic.note(.delivered, at: clock.now)
    if entry.isRedelivered { queue.traffic.note(.redelivered, at: clock.now) }
    let tag = channel.takeTag()
    if isAutoAck {
      discard(entry, of: queue)
    } else {
      if queue.stores(entry.message) {
        wal.write { $0.deliver(entry, level: queue.level(of: entry.message), from: queue) }
      }
      trackUnacked(entry, of: queue, for: channel, tag: tag, nil)
    }
    trace.note(queue, isAutoAck ? .fetchedWithoutAck : .fetched)
    try dropExpired(in: queue)
    return QueuedMessage(
      message: queue.deliveredMessage(entry, isFetched: true), sequence: tag,
      expiry: entry.expiry,
      deliveryCount: entry.deliveryCount)
  }

  func peek(_ queue: Queue, _ countMax: Int) throws(EngineError) -> [Record] {
    let holder = try reachableHolder(of: queue)
    return try holder.queue.ready(countMax, holder.broker.wal.pages).map { entry in
      let message = queue.kind == .stream ? queue.deliveredMessage(entry) : entry.message
      let fields = DeliveryRecord.fields(of: message, tag: 0, isRedelivered: entry.isRedelivered)
      return Record(DeliveryRecord.brief(Array(fields.dropFirst())))
    }
  }

  func add(_ consumer: Consumer) {
    changeCount += 1
    scheduler.attach(consumer)
  }
}
