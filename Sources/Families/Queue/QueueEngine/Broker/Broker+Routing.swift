import EngineAPI

/// Where a message goes: queues, exchanges that hold it back, a channel that awaits an answer.
struct Route {
  var queues: [Queue] = []
  var delays: [Exchange] = []
  /// Direct reply-to addresses whose requesters are connected, on this node or on another.
  var replies: [String] = []

  /// AMQP counts queues alone: to it, an answer without a queue has no route.
  var isEmpty: Bool { queues.isEmpty && delays.isEmpty }
}

extension Broker {
  /// The way of a message from an exchange. Each queue is there once, in the order of names.
  func route(_ message: Message, from exchange: Exchange, in host: VirtualHost) -> Route {
    exchange.publishedCount += 1
    var route = Route()
    if exchange.name.isEmpty {
      route = routeByName(message, in: host)
    } else if exchange.isDelayed, Self.delay(of: message) != nil {
      route.delays = [exchange]
    } else if let queues = exchange.queuesOfFanout(), !queues.isEmpty {
      route.queues = queues
    } else {
      follow(message, from: exchange, in: host, &route)
    }
    // RabbitMQ removes a queue from its routing tables while the queue's node is down.
    if let cluster { route.queues.removeAll(where: cluster.isDown) }
    return route
  }

  /// The default exchange: a routing key is the name of a queue.
  private func routeByName(_ message: Message, in host: VirtualHost) -> Route {
    var route = Route()
    if let queue = host.queues[message.routingKey] { route.queues = [queue] }
    routingMark += 1
    route.queues.first?.routingMark = routingMark
    for key in message.otherKeys {
      guard let queue = host.queues[key], queue.routingMark != routingMark else { continue }
      queue.routingMark = routingMark
      route.queues.append(queue)
    }
    if route.queues.isEmpty || !message.otherKeys.isEmpty {
      route.replies = replyAddresses(of: message)
    }
    if route.queues.count > 1 { route.queues.sort { $0.name < $1.name } }
    return route
  }

  /// Follows bindings from exchange to exchange; one that matches nothing passes on to its
  /// alternate.
  private func follow(
    _ message: Message, from first: Exchange, in host: VirtualHost, _ route: inout Route
  ) {
    routingMark += 1
    let mark = routingMark
    first.routingMark = mark
    var exchanges = [first]
    while let exchange = exchanges.popLast() {
      if exchange.isDelayed, exchange !== first, Self.delay(of: message) != nil {
        route.delays.append(exchange)
        continue
      }
      var isMatched = false
      exchange.visitMatches(of: message) { binding in
        isMatched = true
        trace.note(binding)
        switch binding.destination {
        case .queue(let queue):
          guard queue.routingMark != mark else { return }
          queue.routingMark = mark
          route.queues.append(queue)
        case .exchange(let next):
          guard next.routingMark != mark else { return }
          next.routingMark = mark
          exchanges.append(next)
        }
      }
      if !isMatched, let name = exchange.alternate, let next = host.exchanges[name],
        next.routingMark != mark
      {
        trace.note(alternate: name, of: exchange.name)
        next.routingMark = mark
        exchanges.append(next)
      }
    }
    if route.queues.count > 1 { route.queues.sort { $0.name < $1.name } }
  }
}

/// A message that waits in an exchange of the type `x-delayed-message`.
struct DelayedMessage {
  var message: Message
  var exchange: String
  var host: String
  /// In milliseconds since 1970.
  var due: Int64
}

extension Broker {
  static let delayHeader = "x-delay"

  /// For how many milliseconds a message is to be held back; nil for not at all.
  static func delay(of message: Message) -> Int64? {
    guard let delay = message.properties.headers[field: delayHeader]?.integer, delay > 0 else {
      return nil
    }
    return min(delay, Int64(UInt32.max))
  }

  /// Keeps a message in its exchange until its time has come.
  func hold(_ message: Message, in exchange: Exchange, of host: VirtualHost) {
    guard let delay = Self.delay(of: message) else { return }
    lastDelayNumber += 1
    let delayed = DelayedMessage(
      message: message, exchange: exchange.name, host: host.name, due: now + delay)
    add(delayed, number: lastDelayNumber)
    if exchange.isDurable { wal.write { $0.delay(delayed, number: lastDelayNumber) } }
  }

  func add(_ message: DelayedMessage, number: UInt64) {
    lastDelayNumber = max(lastDelayNumber, number)
    delayed[number] = message
    timers.add(.delay(number: number), due: message.due)
    changeCount += 1
  }

  /// The time has come: the message goes on as if it had been published now. Its header says how
  /// long it has waited, as a negative number.
  func release(delayed number: UInt64) throws(EngineError) {
    guard let waiting = delayed.removeValue(forKey: number) else { return }
    changeCount += 1
    guard let host = hosts[waiting.host], let exchange = host.exchanges[waiting.exchange] else {
      return
    }
    if exchange.isDurable { wal.write { $0.release(delayed: number) } }
    let old = waiting.message
    var properties = old.properties
    let delay = Self.delay(of: old) ?? 0
    properties.headers.set(Self.delayHeader, .integer(-delay, .int64))
    let message = Message(
      exchange: old.exchange, routingKey: old.routingKey, otherKeys: old.otherKeys,
      properties: properties, body: old.body)
    _ = try deliver(message, by: route(message, from: exchange, in: host), in: host)
  }
}
