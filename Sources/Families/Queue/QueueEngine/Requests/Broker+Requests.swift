import EngineAPI

/// Runs requests, from the prompt and from AMQP clients alike.
extension Broker {
  /// - Parameter isBrief: whether a new consumer's deliveries omit fields with default values.
  func execute(_ request: QueueRequest, on channel: Channel, isBrief: Bool = false)
    throws(EngineError) -> Outcome
  {
    let connection = channel.connection
    let request = Self.removingLineBreaks(from: request, in: connection.host)
    switch request.method {
    case .connectionOpen: try logIn(request, as: connection.name)
    case .connectionClose: try close(connection)
    case .channelOpen: break
    case .channelClose: try close(channel)
    case .exchangeDeclare: try declareExchange(request, by: connection)
    case .exchangeDelete:
      try deleteExchange(request[.exchange], ifUnused: request.has(.ifUnused), by: connection)
    case .exchangeBind, .queueBind: try bind(try binding(request, channel), by: connection)
    case .exchangeUnbind, .queueUnbind: try unbind(try binding(request, channel), by: connection)
    case .queueDeclare: return try declareQueue(request, on: channel)
    case .queuePurge:
      let name = try channel.resolvedQueueName(request[.queue])
      try connection.checkAccess(.read, "queue", name)
      return .records([["messages": .int64(Int64(try purge(try queue(name, for: channel))))]])
    case .queueDelete:
      let count = try deleteQueue(
        request[.queue], ifUnused: request.has(.ifUnused), ifEmpty: request.has(.ifEmpty),
        on: channel)
      return .records([["messages": .int64(Int64(count))]])
    case .qos: try setPrefetch(request, on: channel)
    case .consume:
      let tag = try subscribe(request, isBrief: isBrief, on: channel)
      return .records([["consumer_tag": .text(tag)]])
    case .cancel:
      try cancel(request[.consumerTag], on: channel)
      return .records([["consumer_tag": .text(request[.consumerTag])]])
    case .publish: return try publish(request, on: channel)
    case .get:
      let fields = try fetch(request[.queue], isAutoAck: request.has(.noAck), on: channel)
      return .records([
        fields.map { Record(isBrief ? DeliveryRecord.brief($0) : $0) } ?? ["empty": true]
      ])
    case .ack, .nack, .reject: return try settle(request, on: channel)
    case .recover:
      guard request.has(.requeue) else { throw .amqp(.notImplemented, "requeue=false") }
      try Self.refuseStreams(among: channel.unacked.all, "basic.recover")
      try settle(channel.unacked.takeAll(), as: .requeue, on: channel)
    case .confirmSelect, .txSelect: try select(isConfirming: request.method != .txSelect, channel)
    case .txCommit: try commit(channel)
    case .txRollback:
      let transaction = try takeTransaction(of: channel)
      channel.unacked.restore(transaction.dispositions.flatMap(\.deliveries))
    }
    return .tag(request.method.rawValue + "-ok", notices: [])
  }

  /// RabbitMQ removes line breaks from the names of the queues and exchanges that a client
  /// declares, binds or deletes. A name that an import has created stays usable.
  private static func removingLineBreaks(from request: QueueRequest, in host: VirtualHost)
    -> QueueRequest
  {
    let names: [AMQPMethod.Name]
    switch request.method {
    case .queueDeclare, .queueDelete: names = [.queue]
    case .exchangeDeclare, .exchangeDelete: names = [.exchange]
    case .queueBind, .queueUnbind: names = [.queue, .exchange]
    case .exchangeBind, .exchangeUnbind: names = [.source, .destination]
    default: return request
    }
    var request = request
    for name in names {
      let text = request[name]
      guard name == .queue ? host.queues[text] == nil : host.exchanges[text] == nil else {
        continue
      }
      request[name] = String(decoding: text.utf8.filter { $0 != 0x0A && $0 != 0x0D }, as: UTF8.self)
    }
    return request
  }

  private func logIn(_ request: QueueRequest, as connection: String) throws(EngineError) {
    guard metadata.accepts(password: request[.password], of: request[.user]) else {
      throw .loginRefused
    }
    try connect(connection, user: request[.user], host: request[.vhost])
    changeCount += 1
  }

  private func declareExchange(_ request: QueueRequest, by connection: Connection)
    throws(EngineError)
  {
    guard !request.has(.passive) else {
      try Self.refuseDefault(request[.exchange])
      _ = try connection.host.exchange(request[.exchange])
      return
    }
    let plan = ExchangeSpec(
      name: request[.exchange], type: request[.type], isDurable: request.has(.durable),
      isAutoDelete: request.has(.autoDelete), isInternal: request.has(.internal),
      arguments: request.arguments)
    try declare(plan, by: connection)
  }

  private func declareQueue(_ request: QueueRequest, on channel: Channel) throws(EngineError)
    -> Outcome
  {
    if request[.queue].hasPrefix(Self.replyPrefix) {
      try expectRequester(at: request[.queue], in: channel.connection.host)
      return .records([
        ["queue": .text(request[.queue]), "messages": .int64(0), "consumers": .int64(1)]
      ])
    }
    let queue: Queue
    if request.has(.passive) {
      queue = try channel.connection.host.queue(request[.queue])
      clock.touch(queue)
      try channel.connection.checkOwnership(of: queue)
    } else {
      let plan = QueueSpec(
        name: request[.queue], isDurable: request.has(.durable),
        isExclusive: request.has(.exclusive), isAutoDelete: request.has(.autoDelete),
        arguments: request.arguments)
      queue = try declare(plan, by: channel.connection)
    }
    let (readyCount, consumerCount) = try counts(of: queue)
    channel.lastQueue = queue.name
    return .records([
      [
        "queue": .text(queue.name), "messages": .int64(Int64(readyCount)),
        "consumers": .int64(Int64(consumerCount)),
      ]
    ])
  }

  private func binding(_ request: QueueRequest, _ channel: Channel) throws(EngineError)
    -> BindingSpec
  {
    let key = request[.routingKey]
    guard request.method == .queueBind || request.method == .queueUnbind else {
      return BindingSpec(
        source: request[.source], destination: request[.destination], isQueue: false,
        routingKey: key, arguments: request.arguments)
    }
    // An empty queue name means the last declared queue. An empty routing key then defaults to its
    // name.
    let name = try channel.resolvedQueueName(request[.queue])
    return BindingSpec(
      source: request[.exchange], destination: name,
      routingKey: key.isEmpty && request[.queue].isEmpty ? name : key, arguments: request.arguments)
  }

  /// Limits the unacknowledged messages of each later consumer, or of the whole channel.
  private func setPrefetch(_ request: QueueRequest, on channel: Channel) throws(EngineError) {
    let (size, count) = request.prefetch
    guard size == 0 else { throw .amqp(.notImplemented, "prefetch_size!=0 (\(size))") }
    if request.has(.global), count > 0 { try checkSharedPrefetch(on: channel) }
    let oldLimit = channel.sharedPrefetchCount
    changeCount += 1
    if request.has(.global) {
      if channel.sharedPrefetchCount == 0 { channel.sharedCount = channel.unacked.count }
      channel.sharedPrefetchCount = count
    } else {
      (channel.prefetchCount, channel.sharedPrefetchCount) = (count, 0)
    }
    giveCredit(to: channel, isLimitNew: channel.sharedPrefetchCount != oldLimit)
    try resume(channel)
  }

  private func settle(_ request: QueueRequest, on channel: Channel) throws(EngineError) -> Outcome {
    let verdict: Transaction.Disposition =
      request.method == .ack ? .acknowledge : request.has(.requeue) ? .requeue : .discard
    let isMultiple = request.has(.multiple)
    guard let tag = request.deliveryTag ?? channel.unacked.oldest?.tag else {
      throw .usage("this channel has no unacknowledged message", hint: "get QUEUE fetches one")
    }
    let held: [Delivery]?
    if tag == 0, isMultiple {
      held = channel.unacked.takeAll()
    } else if isMultiple {
      held = channel.unacked.take(upTo: tag)
    } else {
      held = channel.unacked.take(tag).map { [$0] }
    }
    guard let held else {
      throw .precondition(
        "unknown delivery tag \(tag)",
        hint: "Delivery tags are per channel, and each can be acknowledged or rejected only once.")
    }
    do throws(EngineError) {
      if verdict != .acknowledge {
        try Self.refuseStreams(among: held, "basic.nack and basic.reject")
      }
    } catch {
      // The error closes the channel, which must then requeue the other messages.
      channel.unacked.restore(held)
      throw error
    }
    if channel.transaction != nil {
      channel.transaction?.dispositions.append((verdict, held))
      trace.isDeferred = true
      changeCount += 1
      return .tag("waits for tx.commit", notices: [])
    }
    try settle(held, as: verdict, on: channel)
    if verdict == .acknowledge, held.count == 1 {
      return .tag("1 message acknowledged", notices: [])
    }
    let count = held.count == 1 ? "1 message" : "\(held.count) messages"
    return switch verdict {
    case .acknowledge: .tag("\(count) acknowledged", notices: [])
    case .requeue: .tag("\(count) requeued", notices: [])
    case .discard: .tag("\(count) rejected", notices: [])
    }
  }

  private static func refuseStreams(among deliveries: [Delivery], _ operation: String)
    throws(EngineError)
  {
    guard let queue = deliveries.first(where: { $0.queue.kind == .stream })?.queue else { return }
    throw .unsupportedByStream(operation, queue)
  }

  private func select(isConfirming: Bool, _ channel: Channel) throws(EngineError) {
    guard isConfirming ? channel.transaction == nil : !channel.isConfirming else {
      let modes = isConfirming ? "tx to confirm" : "confirm to tx"
      throw .precondition("cannot switch from \(modes) mode")
    }
    channel.isConfirming = isConfirming
    if !isConfirming, channel.transaction == nil { channel.transaction = Transaction() }
    changeCount += 1
  }

  /// Returns the channel's transaction and starts the next one.
  private func takeTransaction(of channel: Channel) throws(EngineError) -> Transaction {
    guard let transaction = channel.transaction else {
      throw .precondition("channel is not transactional")
    }
    channel.transaction = Transaction()
    changeCount += 1
    return transaction
  }

  /// Applies a transaction: first its publishes, then its acknowledgments and rejections.
  private func commit(_ channel: Channel) throws(EngineError) {
    let transaction = try takeTransaction(of: channel)
    cluster?.run?.awaitsConfirms = true
    var isAccepted = true
    for publication in transaction.publications {
      let host = channel.connection.host
      if try !deliver(publication.message, by: publication.route, in: host, from: channel) {
        isAccepted = false
      }
      if publication.isMandatory, publication.route.isEmpty {
        outbox.returnMessage(publication.message, to: channel)
      }
    }
    for (verdict, deliveries) in transaction.dispositions {
      try settle(deliveries, as: verdict, on: channel)
    }
    wal.requireSync()
    if !isAccepted { throw .precondition("partial tx completion") }
  }
}
