import EngineAPI

/// Consumer registration and cancellation, and `basic.get`.
extension Broker {
  func add(_ consumer: Consumer) {
    changeCount += 1
    scheduler.attach(consumer)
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
}
