import EngineAPI

/// The channel's side of operations on a ``RemoteQueue``. The channel keeps its own delivery tags,
/// transaction and acknowledgment timeout; the queue applies prefetch limits, TTLs and priorities.
extension Broker {
  /// After this many deliveries, a client that sends a command gets more credit.
  private static let creditBatchCount = 1000

  /// The numbers of ready messages and of consumers, wherever the queue is.
  /// - Parameter isForDeletion: a quorum queue without a majority can still be deleted.
  func counts(of queue: Queue, isForDeletion: Bool = false) throws(EngineError)
    -> (ready: Int, consumers: Int)
  {
    guard let cluster, queue.remote != nil else {
      return (
        queue.readyCount,
        isForDeletion ? queue.consumerCount : connections.reportedConsumerCount(of: queue)
      )
    }
    let result = try cluster.result(
      of: .count(isUse: !isForDeletion), at: queue, fallback: QueueResult())
    return (result.readyCount, result.consumerCount)
  }

  func forward(_ message: Message, to queue: Queue, _ cluster: ClusterContext) {
    let isAwaited = !deadLetters.isPublishing && cluster.run?.awaitsConfirms == true
    cluster.send(
      .enqueue(message, isAwaited: isAwaited), to: queue,
      isPartOfStatement: !deadLetters.isPublishing)
    noteForwarding(to: queue)
  }

  private func noteForwarding(to queue: Queue) {
    guard let placement = queue.placement else { return }
    trace.note(queue, .forwarded(home: placement.isQuorum ? nil : placement.home))
  }

  func fetch(
    remote queue: Queue, isAutoAck: Bool, on channel: Channel, _ cluster: ClusterContext
  ) throws(EngineError) -> [Value.Field]? {
    let result = try cluster.result(of: .get(isAutomatic: isAutoAck), at: queue, on: channel)
    noteForwarding(to: queue)
    guard let entry = result.entries.first else { return nil }
    changeCount += 1
    let tag = channel.takeTag()
    if !isAutoAck { trackUnacked(entry, of: queue, for: channel, tag: tag, nil) }
    return DeliveryRecord.fields(ofFetched: entry, tag: tag, readyCount: result.readyCount)
  }

  /// - Returns: the consumer's tag.
  func subscribe(
    remote queue: Queue, _ request: QueueRequest, isBrief: Bool, on channel: Channel,
    _ cluster: ClusterContext
  ) throws(EngineError) -> String {
    var request = request
    if request[.consumerTag].isEmpty { request[.consumerTag] = names.makeName("amq.ctag") }
    let subscription = QueueOperation.Subscription(
      request: request, prefetchCount: channel.prefetchCount,
      sharedPrefetchCount: channel.sharedPrefetchCount)
    let tag = try cluster.result(of: .consume(subscription), at: queue, on: channel).tag
    add(
      Consumer(
        tag: tag, channel: channel, queue: queue, isAutoAck: request.has(.noAck),
        isExclusive: request.has(.exclusive), prefetchCount: channel.prefetchCount,
        arguments: request.arguments, isBrief: isBrief))
    noteForwarding(to: queue)
    return tag
  }

  /// A channel-wide prefetch limit is enforced by one node, so all of its queues must be there.
  func checkSharedPrefetch(on channel: Channel, adding queue: Queue? = nil) throws(EngineError) {
    guard cluster != nil else { return }
    let queues = channel.sortedConsumers.map(\.queue) + (queue.map { [$0] } ?? [])
    if let replicated = queues.first(where: { $0.kind != .classic }) {
      throw .amqp(.notImplemented, "\(replicated.description) does not support global qos")
    }
    guard Set(queues.map { $0.placement?.home }).count > 1 else { return }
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
      cluster?.send(
        .credit(sharedPrefetchCount: channel.sharedPrefetchCount), to: queue, on: channel)
    }
  }

  func settle(
    remote deliveries: [Delivery], of queue: Queue, as disposition: Transaction.Disposition,
    on channel: Channel
  ) {
    for delivery in deliveries { delivery.consumer?.unackedCount -= 1 }
    let firstValid = channel.remote?.firstValidTags[queue.number] ?? 0
    let tags = deliveries.filter { $0.tag >= firstValid }.map(\.entry.sequence)
    if !tags.isEmpty { cluster?.send(.settle(disposition, tags: tags), to: queue, on: channel) }
    noteForwarding(to: queue)
  }

  /// Notifies a closed channel's queues, which requeue its messages and remove its consumers.
  func release(remote channel: Channel) {
    guard let cluster, let remote = channel.remote else { return }
    for queue in remote.sortedQueues { cluster.send(.closeChannel, to: queue, on: channel) }
    cluster.channels[remote.name] = nil
  }

  func receive(_ event: QueueEvent, from queue: Queue, _ cluster: ClusterContext) {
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
      changeCount += 1
      channel.remote?.deliveryCount += 1
      outbox.deliver(
        entry.message, tag: tag, isRedelivered: entry.isRedelivered, to: consumer,
        isForWire: connections.sessions.isRemote(consumer.channel.session))
      guard !consumer.isAutoAck else { return }
      consumer.unackedCount += 1
      trackUnacked(entry, of: queue, for: channel, tag: tag, consumer)
    }
  }

  /// Handles a node that is down or partitioned. Its clients' messages are requeued, its transient
  /// queues are deleted, and the consumers of its durable classic queues are canceled.
  func handleLoss(of node: Int, _ cluster: ClusterContext) throws(EngineError) {
    try closeProxies(of: node)
    let queues = cluster.queues.values.filter { $0.kind == .classic && $0.placement?.home == node }
    for queue in queues.sorted(by: { $0.number < $1.number }) {
      cluster.abandonCommands(of: queue, isRejecting: true)
      guard queue.isDurable else {
        delete(queue)
        continue
      }
      for consumer in queue.subscribers {
        consumer.channel.consumers[consumer.tag] = nil
        outbox.cancel(consumer)
        scheduler.detach(consumer)
      }
      for channel in cluster.channels.values {
        channel.remote?.firstValidTags[queue.number] = channel.nextTag
      }
    }
  }

  /// The queue object that stores a queue's messages, and its broker, for listings and views.
  /// - Returns: nil if the queue cannot be reached.
  func holder(of queue: Queue) -> (queue: Queue, broker: Broker)? {
    guard let placement = queue.remote?.placement else { return (queue, self) }
    guard let cluster, let directory = cluster.directory else { return nil }
    if placement.isQuorum {
      return directory.members(of: placement).newest.map { ($0.replica.queue, $0.replica.broker) }
    }
    guard !cluster.isDown(queue), let home = directory.broker(of: placement.home)?.broker,
      let held = home.cluster?.queues[placement.id]
    else { return nil }
    return (held, home)
  }

  /// Like ``holder(of:)``, but throws instead of returning nil.
  /// - Throws: 404 if the queue cannot be reached.
  func reachableHolder(of queue: Queue) throws(EngineError) -> (queue: Queue, broker: Broker) {
    try cluster?.expectUp(queue)
    guard let holder = holder(of: queue) else {
      throw .amqp(.notFound, "no node that holds \(queue.description) can be reached")
    }
    return holder
  }

  /// This broker and the others that a listing includes.
  var listedBrokers: [Broker] {
    guard let cluster else { return [self] }
    return cluster.runningNodes.compactMap { cluster.directory?.broker(of: $0)?.broker }
  }
}
