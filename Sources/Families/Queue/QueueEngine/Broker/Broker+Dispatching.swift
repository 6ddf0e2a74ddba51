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
      guard let entry = try takeFirst(of: queue) else { return false }
      if consumer.isAutoAck {
        discard(entry, of: queue)
      } else if queue.stores(entry.message) {
        wal.write { $0.deliver(entry, level: queue.level(of: entry.message), from: queue) }
      }
      send(entry, from: queue, to: consumer)
      try dropExpired(in: queue)
      guard consumer.isAutoAck, consumer.prefetchCount > 0, usesFifoCredit(queue) else {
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
    if usesFifoRules(queue), queue.settings.hasLengthLimit {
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
        if usesFifoRules(queue), !consumer.hasCredit {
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
      machineVersion == .classicRules ? QueuedMessage.never : expiry(of: message, in: queue)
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
    let message = Self.deliveredMessage(entry, of: queue)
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
    var fields = deliveryFields(
      message, tag: tag, isRedelivered: isRedelivered, isForWire: sessions.isRemote(session))
    fields.insert(Value.Field("deliver", .text(consumer.tag)), at: 0)
    push(consumer.isBrief ? Self.brief(fields) : fields, to: session)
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

  /// A message as a consumer receives it. A stream adds its offset as a header, and a quorum queue
  /// the number of earlier deliveries.
  /// - Parameter isFetched: true for `basic.get`, which includes the count even if it is 0.
  static func deliveredMessage(_ entry: QueuedMessage, of queue: Queue, isFetched: Bool = false)
    -> Message
  {
    let header: (name: String, value: Int64)
    switch queue.kind {
    case .stream: header = ("x-stream-offset", Int64(clamping: entry.sequence))
    case .quorum where entry.deliveryCount > 0 || isFetched:
      header = ("x-delivery-count", Int64(entry.deliveryCount))
    default: return entry.message
    }
    let message = entry.message
    var properties = message.properties
    properties.headers.setAndSort(header.name, .integer(header.value, .int64))
    return Message(
      exchange: message.exchange, routingKey: message.routingKey, properties: properties,
      body: message.body)
  }

  /// Omits default-valued fields, so that a message fits on one terminal line.
  static func brief(_ fields: [Value.Field]) -> [Value.Field] {
    var brief: [Value.Field] = []
    for field in fields {
      switch field.name {
      case "exchange": if field.value != .text("") { brief.append(field) }
      case "redelivered": if field.value != .boolean(false) { brief.append(field) }
      case "properties":
        var properties = MessageProperties(recordValue: field.value).fields
        if properties[field: "delivery_mode"]?.integer == 2 {
          brief.append(Value.Field("persistent", .boolean(true)))
        }
        properties.remove("delivery_mode")
        if !properties.isEmpty {
          brief.append(Value.Field("properties", FieldValue.table(properties).displayValue))
        }
      default: brief.append(field)
      }
    }
    return brief
  }

  /// The fields of a delivery as sent to the client.
  /// - Parameter isForWire: the body is passed on as bytes, without checking whether it is text.
  func deliveryFields(
    _ message: Message, tag: UInt64, isRedelivered: Bool, isForWire: Bool = false
  ) -> [Value.Field] {
    let body = isForWire ? .bytes(message.body) : Value(textOrBytes: message.body)
    var fields: [Value.Field] = []
    // Reserve room for one more field, which callers insert.
    fields.reserveCapacity(7)
    fields.append(Value.Field("delivery_tag", .int64(Int64(tag))))
    fields.append(Value.Field("body", body))
    fields.append(Value.Field("exchange", .text(message.exchange)))
    fields.append(Value.Field("routing_key", .text(message.routingKey)))
    fields.append(Value.Field("redelivered", .boolean(isRedelivered)))
    fields.append(Value.Field("properties", message.properties.recordValue))
    return fields
  }
}
