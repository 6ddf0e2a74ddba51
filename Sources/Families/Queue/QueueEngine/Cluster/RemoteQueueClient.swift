import EngineAPI

/// The channel's side of operations on a ``RemoteQueue``. The channel keeps its own delivery tags,
/// transaction and acknowledgment timeout; the queue applies prefetch limits, TTLs and priorities.
struct RemoteQueueClient {
  private let broker: Broker
  private let cluster: ClusterContext

  /// Nil for a standalone broker, which has no remote queues.
  init?(_ broker: Broker) {
    guard let cluster = broker.cluster else { return nil }
    (self.broker, self.cluster) = (broker, cluster)
  }

  /// After this many deliveries, a client that sends a command gets more credit.
  private static let creditBatchCount = 1000

  func forward(_ message: Message, to queue: Queue) {
    let isDeadLetter = broker.deadLetters.isPublishing
    let isAwaited = !isDeadLetter && cluster.run?.awaitsConfirms == true
    let operation: QueueOperation =
      isDeadLetter && queue.kind == .quorum
      ? .deadLetter(message) : .enqueue(message, isAwaited: isAwaited)
    cluster.send(operation, to: queue, isPartOfStatement: !isDeadLetter)
    noteForwarding(to: queue)
  }

  private func noteForwarding(to queue: Queue) {
    guard let placement = queue.placement else { return }
    broker.trace.note(queue, .forwarded(home: placement.isQuorum ? nil : placement.home))
  }

  func fetch(
    from queue: Queue, isAutoAck: Bool, on channel: Channel
  ) throws(EngineError) -> [Value.Field]? {
    let result = try cluster.result(of: .get(isAutomatic: isAutoAck), at: queue, on: channel)
    noteForwarding(to: queue)
    guard let entry = result.entries.first else { return nil }
    broker.changeCount += 1
    let tag = channel.takeTag()
    if !isAutoAck { broker.trackUnacked(entry, of: queue, for: channel, tag: tag, nil) }
    return DeliveryRecord.fields(ofFetched: entry, tag: tag, readyCount: result.readyCount)
  }

  /// - Returns: the consumer's tag.
  func subscribe(
    to queue: Queue, _ request: QueueRequest, isBrief: Bool, on channel: Channel
  ) throws(EngineError) -> String {
    var request = request
    if request[.consumerTag].isEmpty { request[.consumerTag] = broker.names.makeName("amq.ctag") }
    let subscription = QueueOperation.Subscription(
      request: request, prefetchCount: channel.prefetchCount,
      sharedPrefetchCount: channel.sharedPrefetchCount)
    let tag = try cluster.result(of: .consume(subscription), at: queue, on: channel).tag
    broker.add(
      Consumer(
        tag: tag, channel: channel, queue: queue, isAutoAck: request.has(.noAck),
        isExclusive: request.has(.exclusive), prefetchCount: channel.prefetchCount,
        arguments: request.arguments, isBrief: isBrief))
    noteForwarding(to: queue)
    return tag
  }

  /// A channel-wide prefetch limit is enforced by one node, so all of its queues must be there.
  func checkSharedPrefetch(on channel: Channel, adding queue: Queue? = nil) throws(EngineError) {
    let used = channel.sortedConsumers.map(\.queue) + (queue.map { [$0] } ?? [])
    if let replicated = used.first(where: { $0.kind != .classic }) {
      throw .amqp(.notImplemented, "\(replicated.description) does not support global qos")
    }
    guard Set(used.map { $0.placement?.home }).count > 1 else { return }
    throw .amqp(
      .notImplemented, "Loupe does not support global qos for queues on different nodes",
      hint: "Use a prefetch limit per consumer, or a channel for each queue.")
  }

  /// Sends more credit to the queues of a channel's consumers.
  /// - Parameter isLimitNew: whether the channel-wide prefetch limit has changed.
  func giveCredit(to channel: Channel, isLimitNew: Bool = false) {
    guard let remote = channel.remote, isLimitNew || remote.deliveryCount >= Self.creditBatchCount
    else { return }
    remote.deliveryCount = 0
    for queue in remote.sortedQueues
    where queue.subscribers.contains(where: { $0.channel === channel }) {
      cluster.send(
        .credit(sharedPrefetchCount: channel.sharedPrefetchCount), to: queue, on: channel)
    }
  }

  func settle(
    _ deliveries: [Delivery], of queue: Queue, as disposition: Transaction.Disposition,
    on channel: Channel
  ) {
    for delivery in deliveries { delivery.consumer?.unackedCount -= 1 }
    let firstValid = channel.remote?.firstValidTags[queue.number] ?? 0
    let tags = deliveries.filter { $0.tag >= firstValid }.map(\.entry.sequence)
    if !tags.isEmpty { cluster.send(.settle(disposition, tags: tags), to: queue, on: channel) }
    noteForwarding(to: queue)
  }

  /// Notifies a closed channel's queues, which requeue its messages and remove its consumers.
  func release(_ channel: Channel) {
    guard let remote = channel.remote else { return }
    for queue in remote.sortedQueues { cluster.send(.closeChannel, to: queue, on: channel) }
    cluster.channels[remote.name] = nil
  }

  func receive(_ event: QueueEvent, from queue: Queue) {
    switch event.content {
    case .result(let result):
      if let pending = queue.remote?.pending.popFirst() { cluster.complete(pending, with: result) }
    case .suspension: cluster.send(.resume, to: queue)
    case .delivery(let entry, let name, let consumerTag):
      // If the channel has closed, the queue requeues the message when it receives the close.
      guard let channel = cluster.channels[name], let consumer = channel.consumers[consumerTag],
        consumer.queue === queue
      else { return }
      let tag = channel.takeTag()
      broker.changeCount += 1
      channel.remote?.deliveryCount += 1
      broker.outbox.deliver(
        entry.message, tag: tag, isRedelivered: entry.isRedelivered, to: consumer,
        isForWire: broker.connections.sessions.isRemote(consumer.channel.session))
      guard !consumer.isAutoAck else { return }
      consumer.unackedCount += 1
      broker.trackUnacked(entry, of: queue, for: channel, tag: tag, consumer)
    }
  }

  /// Handles a node that is down or partitioned. Its clients' messages are requeued, its transient
  /// queues are deleted, and the consumers of its durable classic queues are canceled.
  func handleLoss(of node: Int) throws(EngineError) {
    try ProxyServer(broker).closeProxies(of: node)
    let lost = cluster.queues.values.filter { $0.kind == .classic && $0.placement?.home == node }
    for queue in lost.sorted(by: { $0.number < $1.number }) {
      cluster.abandonCommands(of: queue, isRejecting: true)
      guard queue.isDurable else {
        broker.delete(queue)
        continue
      }
      for consumer in queue.subscribers {
        consumer.channel.consumers[consumer.tag] = nil
        broker.outbox.cancel(consumer)
        broker.scheduler.detach(consumer)
      }
      for channel in cluster.channels.values {
        channel.remote?.firstValidTags[queue.number] = channel.nextTag
      }
    }
  }
}
