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
    defer { for consumer in paused { _ = unblock(consumer) } }
    while !queue.isDeleted, queue.readyCount > 0, let consumer = nextConsumer(of: queue) {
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
        block(consumer)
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

  /// The next consumer in round-robin order, or nil if all are at their prefetch limit. A consumer
  /// at its limit is blocked until a delivery is settled.
  func nextConsumer(of queue: Queue) -> Consumer? {
    if queue.hasSingleActiveConsumer {
      guard let consumer = queue.activeConsumer, consumer.blockNumber == 0 else { return nil }
      if canReceive(consumer) {
        consumer.takeCredit()
        return consumer
      }
      queue.consumers.remove(consumer)
      block(consumer)
      return nil
    }
    while let consumer = queue.consumers.popFirst() {
      if canReceive(consumer) {
        consumer.takeCredit()
        // A quorum queue blocks a consumer as soon as its credit is used up; a classic queue waits
        // for its next turn.
        if queue.usesFifoRules, !consumer.hasCredit {
          block(consumer)
        } else {
          queue.consumers.append(consumer)
        }
        return consumer
      }
      block(consumer)
    }
    return nil
  }

  func canReceive(_ consumer: Consumer) -> Bool {
    guard consumer.hasCredit else { return false }
    guard consumer.channel.isFull else { return true }
    consumer.channel.waitingQueues.append(consumer.queue)
    return false
  }

  private func block(_ consumer: Consumer) {
    lastBlockNumber += 1
    consumer.blockNumber = lastBlockNumber
  }

  /// Returns a blocked consumer to the rotation if it has credit.
  /// - Returns: whether the consumer was unblocked.
  func unblock(_ consumer: Consumer) -> Bool {
    guard consumer.blockNumber != 0, consumer.hasCredit, !consumer.queue.isDeleted else {
      return false
    }
    consumer.blockNumber = 0
    consumer.queue.consumers.append(consumer)
    return true
  }

  /// Resumes delivery from a channel's waiting queues once it is below its prefetch limit.
  func resume(_ channel: Channel) throws(EngineError) {
    guard !channel.isFull, !channel.waitingQueues.isEmpty else { return }
    let queues = channel.waitingQueues
    channel.waitingQueues.removeAll()
    let waiting = channel.consumers.values.filter { $0.blockNumber != 0 }
      .sorted { $0.blockNumber < $1.blockNumber }
    for consumer in waiting { _ = unblock(consumer) }
    for queue in queues { try dispatch(queue) }
  }

  /// Delivers a newly published message directly to an idle consumer, without enqueuing it.
  func deliverDirectly(_ message: Message, from queue: Queue, to consumer: Consumer) {
    let deadline =
      queue.machineVersion == .classicRules
      ? QueuedMessage.never : queue.expiry(of: message, at: now)
    let entry = QueuedMessage(message: message, sequence: queue.takeSequence(), expiry: deadline)
    if !consumer.isAutoAck {
      if queue.stores(message) {
        var kept = entry
        kept.deliveryCount = 1
        wal.write { $0.enqueue(kept, level: queue.level(of: message), in: queue) }
      } else {
        noteTransient(entry, in: queue)
      }
    }
    send(entry, from: queue, to: consumer)
  }

  func send(_ entry: QueuedMessage, from queue: Queue, to consumer: Consumer) {
    let channel = consumer.channel
    let tag = channel.takeTag()
    channel.sentCount += 1
    changeCount += 1
    queue.traffic.note(.delivered, at: now)
    if entry.isRedelivered { queue.traffic.note(.redelivered, at: now) }
    trace.note(
      queue,
      .handed(consumer: consumer.tag, session: channel.session, isAutomatic: consumer.isAutoAck))
    let message = queue.deliveredMessage(entry)
    if let node = channel.connection.origin {
      let sent = QueuedMessage(
        message: message, sequence: tag, expiry: entry.expiry, deliveryCount: entry.deliveryCount)
      let event = QueueEvent(
        content: .delivery(sent, channel: channel.session, consumer: consumer.tag))
      outgoing.append((node, queue, event))
    } else {
      push(message, tag: tag, isRedelivered: entry.isRedelivered, to: consumer)
    }
    guard !consumer.isAutoAck else { return }
    consumer.unackedCount += 1
    channel.sharedCount += 1
    trackUnacked(entry, of: queue, for: channel, tag: tag, consumer)
  }

  func push(_ message: Message, tag: UInt64, isRedelivered: Bool, to consumer: Consumer) {
    let session = consumer.channel.session
    var fields = DeliveryRecord.fields(
      of: message, tag: tag, isRedelivered: isRedelivered, isForWire: sessions.isRemote(session))
    fields.insert(Value.Field("deliver", .text(consumer.tag)), at: 0)
    push(consumer.isBrief ? DeliveryRecord.brief(fields) : fields, to: session)
  }

  func countUnacked(_ entry: QueuedMessage, of queue: Queue) {
    if queue.stream == nil { unackedCount += 1 }
    queue.countUnacked(entry)
  }

  /// Records a delivery as unacknowledged on a channel.
  func trackUnacked(
    _ entry: QueuedMessage, of queue: Queue, for channel: Channel, tag: UInt64,
    _ consumer: Consumer?
  ) {
    countUnacked(entry, of: queue)
    channel.unacked.append(
      Delivery(tag: tag, entry: entry, queue: queue, consumer: consumer, time: now))
    guard !channel.hasTimer else { return }
    channel.hasTimer = true
    timers.add(
      .acknowledgement(session: channel.session), due: now + Self.consumerTimeoutMilliseconds)
  }

  /// The acknowledgment timeout: RabbitMQ's `consumer_timeout`.
  static let consumerTimeoutMilliseconds: Int64 = 1_800_000
}
