import EngineAPI

extension Channel {
  /// The name of the client's session. A proxy's own name has a suffix that makes it unique.
  var clientSession: String {
    guard connection.origin != nil, let end = session.lastIndex(of: "#") else { return session }
    return String(session[..<end])
  }
}

/// The queue's side of commands from other nodes. Each remote channel is represented by a proxy: a
/// connection with one channel, whose deliveries become ``QueueEvent``s.
extension Broker {
  /// Runs a command. Its result precedes the deliveries that it causes.
  func serve(_ command: QueueCommand, at queue: Queue) throws(EngineError) {
    let position = outbox.remoteEventCount
    var result = QueueResult()
    do throws(EngineError) { try perform(command, at: queue, &result) } catch {
      guard error.scope != nil, error.category != .device else { throw error }
      result.error = error
    }
    outbox.send(QueueEvent(content: .result(result)), of: queue, to: command.origin, at: position)
  }

  private func perform(_ command: QueueCommand, at queue: Queue, _ result: inout QueueResult)
    throws(EngineError)
  {
    var channel: Channel { proxy(named: command.channel, from: command.origin, in: queue.host) }
    switch command.operation {
    case .enqueue(let message, let isAwaited):
      result.isAccepted = try deliver(message, by: Route(queues: [queue]), in: queue.host)
      if isAwaited { wal.requireSync() }
    case .get(let isAutomatic):
      let fetched = try takeDelivery(from: queue, isAutoAck: isAutomatic, on: channel)
      result.entries = fetched.map { [$0] } ?? []
      result.readyCount = queue.readyCount
    case .consume(let subscription):
      var request = subscription.request
      request[.queue] = queue.name
      channel.prefetchCount = subscription.prefetchCount
      channel.sharedPrefetchCount = subscription.sharedPrefetchCount
      result.tag = try subscribe(request, isBrief: false, on: channel)
    case .cancel(let tag): try cancel(tag, on: channel)
    case .settle(let verdict, let tags):
      // Ignore the tags of messages that were requeued while the node was partitioned.
      try settle(tags.compactMap { channel.unacked.take($0) }, as: verdict, on: channel)
    case .credit(let count):
      (channel.sharedPrefetchCount, channel.sentCount) = (count, 0)
      try resume(channel)
    case .closeChannel: try close(channel.connection)
    case .count(let isUse):
      if isUse { clock.touch(queue) }
      result.readyCount = queue.readyCount
      result.consumerCount =
        isUse ? connections.reportedConsumerCount(of: queue) : queue.consumerCount
    case .purge: result.readyCount = try purge(queue)
    case .take(let count, let verdict):
      defer { connections.remove(named: channel.connection.name) }
      while result.entries.count < count,
        let entry = try takeDelivery(from: queue, isAutoAck: false, on: channel)
      {
        result.entries.append(entry)
      }
      result.readyCount = queue.readyCount
      try settle(channel.unacked.takeAll(), as: verdict, on: channel)
    case .resume:
      for channel in connections.proxies(of: command.origin) where channel.isClosing {
        channel.isClosing = false
        scheduler.chooseActiveConsumer(of: queue)
        try resume(channel)
      }
      try dispatch(queue)
    }
  }

  private func proxy(named name: String, from node: Int, in host: VirtualHost) -> Channel {
    let connectionName = Connection.address(ofSession: name).connection
    if let channel = connections[connectionName]?.channels[name] { return channel }
    let connection = Connection(
      name: connectionName, user: User(name: User.guestName, passwordHash: []), host: host)
    let channel = Channel(session: name, number: 1, connection: connection)
    // The client's own node enforces the acknowledgment timeout.
    channel.hasTimer = true
    connection.origin = node
    connection.channels[name] = channel
    connections.add(connection)
    return channel
  }

  func closeProxies(of node: Int) throws(EngineError) {
    let channels = connections.proxies(of: node)
    for channel in channels { channel.isClosing = true }
    for channel in channels { try close(channel.connection) }
  }

  /// A quorum queue has lost contact with a node. Its consumers stay subscribed, but their messages
  /// are requeued and they get no more until the node is back.
  ///
  /// **Source:** RabbitMQ 3.10, rabbit_fifo, `{down, Pid, noconnection}`.
  func suspendProxies(of node: Int, at queue: Queue) throws(EngineError) {
    let channels = connections.proxies(of: node)
    for channel in channels { channel.isClosing = true }
    for channel in channels { try requeueAll(of: channel, to: queue) }
    scheduler.chooseActiveConsumer(of: queue)
    try dispatch(queue)
    outbox.send(QueueEvent(content: .suspension), of: queue, to: node)
  }
}
