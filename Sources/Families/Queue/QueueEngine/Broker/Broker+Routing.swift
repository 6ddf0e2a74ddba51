import EngineAPI

/// The destinations of a message: queues, delayed exchanges and direct reply-to channels.
struct Route {
  var queues: [Queue] = []
  var delays: [Exchange] = []
  /// Direct reply-to addresses whose requesters are connected, on this node or on another.
  var replies: [String] = []

  /// Whether the message is unroutable. In AMQP, a direct reply does not count as a route.
  var isEmpty: Bool { queues.isEmpty && delays.isEmpty }
}

extension Broker {
  /// Routes a message from an exchange. The resulting queues are distinct and sorted by name.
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

  /// Routes through the default exchange, where the routing key is a queue name.
  private func routeByName(_ message: Message, in host: VirtualHost) -> Route {
    var route = Route()
    if let queue = host.queues[message.routingKey] { route.queues = [queue] }
    routingMark += 1
    route.queues.first?.routingMark = routingMark
    for key in message.additionalKeys {
      guard let queue = host.queues[key], queue.routingMark != routingMark else { continue }
      queue.routingMark = routingMark
      route.queues.append(queue)
    }
    if route.queues.isEmpty || !message.additionalKeys.isEmpty {
      route.replies = replyAddresses(of: message)
    }
    if route.queues.count > 1 { route.queues.sort { $0.name < $1.name } }
    return route
  }

  /// Follows exchange-to-exchange bindings. An exchange with no matching binding forwards to its
  /// alternate exchange.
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

/// A message held by an `x-delayed-message` exchange.
struct DelayedMessage {
  var message: Message
  var exchange: String
  var host: String
  /// The release time, in milliseconds since the Unix epoch.
  var due: Int64
}

extension Broker {
  static let delayHeader = "x-delay"

  /// A message's `x-delay` in milliseconds, or nil if it is not delayed.
  static func delay(of message: Message) -> Int64? {
    guard let delay = message.properties.headers[field: delayHeader]?.integer, delay > 0 else {
      return nil
    }
    return min(delay, Int64(UInt32.max))
  }

  /// Holds a message in its exchange until the delay has elapsed.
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

  /// Routes a delayed message as if it were published now. Its `x-delay` header is negated to show
  /// that it has waited.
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
      exchange: old.exchange, routingKey: old.routingKey, additionalKeys: old.additionalKeys,
      properties: properties, body: old.body)
    _ = try deliver(message, by: route(message, from: exchange, in: host), in: host)
  }
}
