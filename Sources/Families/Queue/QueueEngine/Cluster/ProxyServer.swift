import EngineAPI

/// The queue's side of commands from other nodes. Each remote channel is represented by a proxy: a
/// connection with one channel, whose deliveries become ``QueueEvent``s.
struct ProxyServer {
  private let broker: Broker

  init(_ broker: Broker) { self.broker = broker }

  /// Runs a command. Its result precedes the deliveries that it causes.
  func serve(_ command: QueueCommand, at queue: Queue) throws(EngineError) {
    let position = broker.outbox.remoteEventCount
    var result = QueueResult()
    do throws(EngineError) { try perform(command, at: queue, &result) } catch {
      guard error.scope != nil, error.category != .device else { throw error }
      result.error = error
    }
    broker.outbox.send(
      QueueEvent(content: .result(result)), of: queue, to: command.origin, at: position)
  }

  private func perform(_ command: QueueCommand, at queue: Queue, _ result: inout QueueResult)
    throws(EngineError)
  {
    var channel: Channel { proxy(named: command.channel, from: command.origin, in: queue.host) }
    switch command.operation {
    case .enqueue(let message, let isAwaited):
      result.isAccepted = try broker.deliver(message, by: Route(queues: [queue]), in: queue.host)
      if isAwaited { broker.wal.requireSync() }
    case .deadLetter(let message):
      broker.deadLetters.beginPublishing()
      defer { broker.deadLetters.endPublishing() }
      _ = try broker.deliver(message, by: Route(queues: [queue]), in: queue.host)
    case .get(let isAutomatic):
      let fetched = try broker.takeDelivery(from: queue, isAutoAck: isAutomatic, on: channel)
      result.entries = fetched.map { [$0] } ?? []
      result.readyCount = queue.readyCount
    case .consume(let subscription):
      var request = subscription.request
      request[.queue] = queue.name
      channel.prefetchCount = subscription.prefetchCount
      channel.sharedPrefetchCount = subscription.sharedPrefetchCount
      try settleDeletedMessages(on: channel)
      result.tag = try ConsumeHandler(broker: broker, channel: channel).subscribe(
        request, isBrief: false)
    case .cancel(let tag): try broker.cancel(tag, on: channel)
    case .settle(let verdict, let tags):
      // Ignore the tags of messages that were requeued while the node was partitioned.
      try broker.settle(tags.compactMap { channel.unacked.take($0) }, as: verdict, on: channel)
    case .credit(let count):
      (channel.sharedPrefetchCount, channel.sentCount) = (count, 0)
      try settleDeletedMessages(on: channel)
      try broker.resume(channel)
    case .closeChannel: try broker.close(channel.connection)
    case .count(let isUse):
      if isUse { broker.clock.touch(queue) }
      result.readyCount = queue.readyCount
      result.consumerCount =
        isUse ? broker.connections.reportedConsumerCount(of: queue) : queue.consumerCount
    case .purge: result.readyCount = try broker.purge(queue)
    case .take(let count, let verdict):
      defer { broker.connections.remove(named: channel.connection.name) }
      while result.entries.count < count,
        let entry = try broker.takeDelivery(from: queue, isAutoAck: false, on: channel)
      {
        result.entries.append(entry)
      }
      result.readyCount = queue.readyCount
      try broker.settle(channel.unacked.takeAll(), as: verdict, on: channel)
    case .resume:
      for channel in broker.connections.proxies(of: command.origin) where channel.isClosing {
        channel.isClosing = false
        broker.scheduler.chooseActiveConsumer(of: queue)
        try broker.resume(channel)
      }
      try broker.dispatch(queue)
    }
  }

  /// Frees the channel-wide prefetch slots of deleted queues, which no acknowledgment can reach.
  private func settleDeletedMessages(on channel: Channel) throws(EngineError) {
    guard channel.sharedPrefetchCount > 0 else { return }
    let held = channel.unacked.all.filter(\.queue.isDeleted).compactMap {
      channel.unacked.take($0.tag)
    }
    if !held.isEmpty { try broker.settle(held, as: .acknowledge, on: channel) }
  }

  private func proxy(named name: String, from node: Int, in host: VirtualHost) -> Channel {
    let connectionName = Connection.address(ofSession: name).connection
    if let channel = broker.connections[connectionName]?.channels[name] { return channel }
    let connection = Connection(
      name: connectionName, user: User(name: User.guestName, passwordHash: []), host: host)
    let channel = Channel(session: name, number: 1, connection: connection)
    // The client's own node enforces the acknowledgment timeout.
    channel.hasTimer = true
    connection.origin = node
    connection.channels[name] = channel
    broker.connections.add(connection)
    return channel
  }

  func closeProxies(of node: Int) throws(EngineError) {
    let channels = broker.connections.proxies(of: node)
    for channel in channels { channel.isClosing = true }
    for channel in channels { try broker.close(channel.connection) }
  }

  /// A quorum queue has lost contact with a node. Its consumers stay subscribed, but their messages
  /// are requeued and they get no more until the node is back.
  ///
  /// **Source:** RabbitMQ 3.10, rabbit_fifo, `{down, Pid, noconnection}`.
  func suspendProxies(of node: Int, at queue: Queue) throws(EngineError) {
    let channels = broker.connections.proxies(of: node)
    for channel in channels { channel.isClosing = true }
    for channel in channels { try broker.requeueAll(of: channel, to: queue) }
    broker.scheduler.chooseActiveConsumer(of: queue)
    try broker.dispatch(queue)
    broker.outbox.send(QueueEvent(content: .suspension), of: queue, to: node)
  }
}
