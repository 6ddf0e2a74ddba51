/// The destinations of a message: queues, delayed exchanges and direct reply-to channels.
struct Route {
  var queues: [Queue] = []
  var delays: [Exchange] = []
  /// Direct reply-to addresses whose requesters are connected, on this node or on another.
  var replies: [String] = []

  /// Whether the message is unroutable. In AMQP, a direct reply does not count as a route.
  var isEmpty: Bool { queues.isEmpty && delays.isEmpty }
}

/// Finds the queues and delayed exchanges that a message reaches within one virtual host.
///
/// Each pass stamps the queues and exchanges that it visits with a new mark, so it needs no set to
/// skip duplicates, and it terminates even if the bindings form a cycle.
struct Router {
  let host: VirtualHost

  /// Routes a message from an exchange. The resulting queues are distinct and sorted by name.
  func route(_ message: Message, from exchange: Exchange, trace: inout Trace) -> Route {
    exchange.publishedCount += 1
    var route = Route()
    if exchange.name.isEmpty {
      route = routeByName(message)
    } else if exchange.isDelayed, DelayedMessage.delay(of: message) != nil {
      route.delays = [exchange]
    } else if let queues = exchange.queuesOfFanout(), !queues.isEmpty {
      route.queues = queues
    } else {
      follow(message, from: exchange, &route, &trace)
    }
    return route
  }

  /// Routes through the default exchange, where the routing key is a queue name.
  private func routeByName(_ message: Message) -> Route {
    var route = Route()
    if let queue = host.queues[message.routingKey] { route.queues = [queue] }
    let mark = host.takeRoutingMark()
    route.queues.first?.routingMark = mark
    for key in message.additionalKeys {
      guard let queue = host.queues[key], queue.routingMark != mark else { continue }
      queue.routingMark = mark
      route.queues.append(queue)
    }
    if route.queues.count > 1 { route.queues.sort { $0.name < $1.name } }
    return route
  }

  /// Follows exchange-to-exchange bindings. An exchange with no matching binding forwards to its
  /// alternate exchange.
  private func follow(
    _ message: Message, from first: Exchange, _ route: inout Route, _ trace: inout Trace
  ) {
    let mark = host.takeRoutingMark()
    first.routingMark = mark
    var exchanges = [first]
    while let exchange = exchanges.popLast() {
      if exchange.isDelayed, exchange !== first, DelayedMessage.delay(of: message) != nil {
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
