import EngineAPI

/// Delivery to consumers: round-robin selection and prefetch limits.
extension Broker {
  /// Delivers messages while there is a ready message and a consumer with capacity.
  func dispatch(_ queue: Queue) throws(EngineError) {
    if let log = queue.stream { return try dispatch(log, of: queue) }
    while try dispatchRound(queue) {}
  }

  /// A quorum queue sends a consumer with `no_ack` at most its prefetch limit in one round, because
  /// RabbitMQ's channel acknowledges these messages only afterward.
  /// - Returns: whether a consumer has reached that limit, and can now receive more.
  private func dispatchRound(_ queue: Queue) throws(EngineError) -> Bool {
    var automaticCounts: [ObjectIdentifier: Int] = [:]
    var paused: [Consumer] = []
    defer { for consumer in paused { _ = scheduler.unblock(consumer) } }
    while !queue.isDeleted, queue.readyCount > 0, let consumer = scheduler.nextConsumer(of: queue) {
      guard let entry = try queue.takeFirst(wal.pages) else { return false }
      if consumer.isAutoAck {
        discard(entry, of: queue)
      } else if queue.stores(entry.message) {
        wal.write { $0.deliver(entry, level: queue.level(of: entry.message), from: queue) }
      }
      send(entry, from: queue, to: consumer)
      try dropExpired(in: queue)
      guard consumer.isAutoAck, consumer.prefetchCount > 0, queue.usesFifoCredit else {
        continue
      }
      automaticCounts[ObjectIdentifier(consumer), default: 0] += 1
      if automaticCounts[ObjectIdentifier(consumer)] == consumer.prefetchCount {
        queue.consumers.remove(consumer)
        scheduler.block(consumer)
        paused.append(consumer)
      }
    }
    // A quorum queue applies its length limit to requeued messages only after it has redelivered.
    if queue.usesFifoRules, queue.settings.hasLengthLimit {
      if try dropExcess(of: queue) { try dropExpired(in: queue) }
      queue.updateOverflow()
    }
    return !paused.isEmpty
  }

  /// Resumes delivery from a channel's waiting queues once it is below its prefetch limit.
  func resume(_ channel: Channel) throws(EngineError) {
    guard !channel.isFull, !channel.waitingQueues.isEmpty else { return }
    let waitingQueues = channel.waitingQueues
    channel.waitingQueues.removeAll()
    scheduler.unblockConsumers(of: channel)
    for queue in waitingQueues { try dispatch(queue) }
  }

  /// Delivers a newly published message directly to an idle consumer, without enqueuing it.
  func deliverDirectly(_ message: Message, from queue: Queue, to consumer: Consumer) {
    let deadline =
      queue.machineVersion == .classicRules
      ? QueuedMessage.never : queue.expiry(of: message, at: clock.now)
    let entry = QueuedMessage(message: message, sequence: queue.takeSequence(), expiry: deadline)
    lastPublication.note(
      .delivered(sequence: entry.sequence, session: consumer.channel.session), of: message,
      in: queue)
    if !consumer.isAutoAck {
      itemRecorder?.noteArrival(of: entry, in: queue)
      if queue.stores(message) {
        var kept = entry
        kept.deliveryCount = 1
        wal.enqueue(kept, level: queue.level(of: message), in: queue)
      } else {
        memory.noteTransient(entry, in: queue)
      }
    }
    send(entry, from: queue, to: consumer)
  }

  func send(_ entry: QueuedMessage, from queue: Queue, to consumer: Consumer) {
    let channel = consumer.channel
    let tag = channel.takeTag()
    channel.sentCount += 1
    changeCount += 1
    queue.traffic.note(.delivered, at: clock.now)
    if entry.isRedelivered { queue.traffic.note(.redelivered, at: clock.now) }
    trace.note(
      queue,
      .handed(consumer: consumer.tag, session: channel.session, isAutomatic: consumer.isAutoAck))
    let message = queue.deliveredMessage(entry)
    if let node = channel.connection.origin {
      let sent = QueuedMessage(
        message: message, sequence: tag, expiry: entry.expiry, deliveryCount: entry.deliveryCount)
      let event = QueueEvent(
        content: .delivery(sent, channel: channel.session, consumer: consumer.tag))
      outbox.send(event, of: queue, to: node)
    } else {
      outbox.deliver(
        message, tag: tag, isRedelivered: entry.isRedelivered, to: consumer,
        isForWire: connections.sessions.isRemote(channel.session))
    }
    guard !consumer.isAutoAck else { return }
    consumer.unackedCount += 1
    channel.sharedCount += 1
    trackUnacked(entry, of: queue, for: channel, tag: tag, consumer)
  }

  /// Records a delivery as unacknowledged on a channel.
  func trackUnacked(
    _ entry: QueuedMessage, of queue: Queue, for channel: Channel, tag: UInt64,
    _ consumer: Consumer?
  ) {
    memory.countUnacked(entry, of: queue)
    itemRecorder?.noteDelivery(of: entry, from: queue)
    channel.unacked.append(
      Delivery(tag: tag, entry: entry, queue: queue, consumer: consumer, time: clock.now))
    guard !channel.hasTimer else { return }
    clock.scheduleTimeout(of: channel, at: clock.now + limits.consumerTimeoutMilliseconds)
  }
}
