import Core

/// What is asked for by `basic.consume`.
struct Subscription {
  var queue: String
  var tag: String
  var isAutomatic = false
  var isExclusive = false
  var arguments: FieldTable = []
  var isBrief = false
}

/// Consumers come and go; single messages are fetched.
extension Broker {
  private static let consumerArguments = ["x-priority", "x-cancel-on-ha-failover", "x-credit"]

  /// - Returns: the consumer's tag.
  func subscribe(_ wish: Subscription, on channel: Channel) throws(EngineError) -> String {
    if channel.consumers[wish.tag] != nil
      || !wish.tag.isEmpty && channel.replyConsumer?.tag == wish.tag
    {
      throw .amqp(.notAllowed, "attempt to reuse consumer tag '\(wish.tag)'")
    }
    if wish.queue == Self.replyPrefix { return try subscribeToReplies(wish, on: channel) }
    let name = try expanded(wish.queue, channel)
    try check(channel.connection, .read, "queue", name)
    let queue = try queue(name, for: channel)
    if let priority = wish.arguments[field: "x-priority"], priority.integer == nil {
      throw .precondition(
        "invalid arg 'x-priority' for \(queue.description): \"expected integer, got "
          + "\(priority.typeName)\"")
    }
    if wish.arguments[field: "x-stream-offset"] != nil {
      throw .precondition(
        "invalid arg 'x-stream-offset' for \(queue.description) of queue type "
          + "rabbit_\(queue.kind.rawValue)_queue")
    }
    if queue.kind == .quorum, channel.sharedPrefetchCount > 0 {
      throw .amqp(.notImplemented, "\(queue.description) does not support global qos")
    }
    let isTaken =
      queue.hasSingleActiveConsumer
      ? wish.isExclusive
      : queue.exclusiveConsumer != nil || wish.isExclusive && queue.consumerCount > 0
    if isTaken { throw .amqp(.accessRefused, "\(queue.description) in exclusive use") }
    let consumer = Consumer(
      tag: wish.tag.isEmpty ? makeName("amq.ctag") : wish.tag, channel: channel, queue: queue,
      isAutomatic: wish.isAutomatic, isExclusive: wish.isExclusive,
      prefetchCount: channel.prefetchCount, arguments: wish.arguments, isBrief: wish.isBrief)
    add(consumer)
    try dispatch(queue)
    return consumer.tag
  }

  func add(_ consumer: Consumer) {
    let queue = consumer.queue
    changeCount += 1
    consumer.channel.consumers[consumer.tag] = consumer
    queue.subscribers.append(consumer)
    queue.consumers.append(consumer)
    queue.hasHadConsumers = true
    if consumer.isExclusive { queue.exclusiveConsumer = consumer }
    if queue.hasSingleActiveConsumer, queue.activeConsumer == nil {
      queue.activeConsumer = consumer
    }
  }

  /// Answers come to this channel without a queue.
  private func subscribeToReplies(_ wish: Subscription, on channel: Channel) throws(EngineError)
    -> String
  {
    guard wish.isAutomatic else { throw .precondition("reply consumer cannot acknowledge") }
    guard channel.replyConsumer == nil else { throw .precondition("reply consumer already set") }
    let tag = wish.tag.isEmpty ? makeName("amq.ctag") : wish.tag
    channel.replyConsumer = ReplyConsumer(tag: tag, suffix: makeName("g1"))
    changeCount += 1
    return tag
  }

  func cancel(_ tag: String, on channel: Channel) throws(EngineError) {
    if channel.replyConsumer?.tag == tag {
      channel.replyConsumer = nil
      changeCount += 1
      return
    }
    guard let consumer = channel.consumers.removeValue(forKey: tag) else { return }
    changeCount += 1
    let queue = consumer.queue
    detach(consumer)
    if queue.isAutoDelete, queue.consumerCount == 0 { return delete(queue) }
    touch(queue)
    try dispatch(queue)
  }

  /// A queue forgets a consumer. What that holds stays with its channel.
  func detach(_ consumer: Consumer) {
    let queue = consumer.queue
    queue.consumers.remove(consumer)
    queue.subscribers.removeAll { $0 === consumer }
    if queue.exclusiveConsumer === consumer { queue.exclusiveConsumer = nil }
    if queue.activeConsumer === consumer { queue.activeConsumer = queue.consumers.first }
    // Settling what it held gives it no turn any more.
    consumer.credit = 0
    consumer.blockNumber = 0
  }

  /// The first message of a queue, fetched by hand.
  /// - Returns: nil if none is ready.
  func fetch(_ name: String, isAutomatic: Bool, on channel: Channel) throws(EngineError)
    -> FieldTable?
  {
    let name = try expanded(name, channel)
    try check(channel.connection, .read, "queue", name)
    let queue = try queue(name, for: channel)
    if queue.kind == .quorum, queue.hasSingleActiveConsumer {
      throw .amqp(
        .resourceLocked,
        "cannot obtain access to locked \(queue.description). basic.get operations are not "
          + "supported by quorum queues with single active consumer")
    }
    touch(queue)
    guard let entry = try takeFirst(of: queue) else { return nil }
    changeCount += 1
    queue.traffic.note(.delivered, at: now)
    if entry.isRedelivered { queue.traffic.note(.redelivered, at: now) }
    let tag = channel.takeTag()
    if isAutomatic {
      forget(entry, of: queue)
    } else {
      if queue.stores(entry.message) {
        wal.write { $0.handOut(entry, level: queue.level(of: entry.message), from: queue) }
      }
      hold(entry, of: queue, for: channel, tag: tag, nil)
    }
    trace.note(queue, .fetched)
    try dropExpired(in: queue)
    var fields = deliveryFields(
      Self.shown(entry, of: queue, isFetched: true), tag: tag, isRedelivered: entry.isRedelivered)
    fields.insert(Value.Field("message_count", .int64(Int64(queue.readyCount))), at: 5)
    return fields
  }
}
