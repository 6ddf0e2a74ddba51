import EngineAPI

/// `\view queue.broker`: exchanges, their bindings, and the messages in each queue.
struct BrokerViewModel: ViewModel {
  /// A route from an exchange to a queue, or to another exchange.
  struct Link: Equatable, Sendable {
    var exchange: String
    var kind: String
    var key: String
    var destination: String
    /// The destination queue's state, or nil if the destination is an exchange.
    var queue: QueueState?
    /// The match arguments of a headers exchange binding, as JSON.
    var arguments: String?
    /// Whether the destination is the alternate exchange.
    var isAlternate = false
  }

  struct QueueState: Equatable, Sendable {
    var readyCount: Int
    var unackedCount: Int
    var consumerCount: Int
    var isExclusive: Bool
    var isStream: Bool
  }

  private static let linksShownMax = 12

  var host: String
  var links: [Link] = []
  var linkCount = 0
  var exchangeCount = 0
  var queueCount = 0
  var messageCount = 0
  /// An exchange without bindings.
  var deadEnd: String?
  /// The queue that the queue view shows.
  var followedQueue: String?

  init(_ host: VirtualHost, of broker: Broker, following queue: Queue?) {
    self.host = host.name
    followedQueue = queue?.host === host ? queue?.name : nil
    exchangeCount = host.exchanges.count
    queueCount = host.queues.count
    messageCount = host.queues.values.map { QueueState($0, broker) }.reduce(0) {
      $0 + $1.readyCount + $1.unackedCount
    }
    for exchange in host.sortedExchanges { addLinks(of: exchange, broker) }
    let unbound = host.queues.values.filter(\.sources.isEmpty)
    linkCount += unbound.count
    for queue in Self.smallest(remainingLinkCount, of: unbound, by: { $0.name < $1.name }) {
      links.append(
        Link(
          exchange: "", kind: "default", key: queue.name, destination: queue.name,
          queue: QueueState(queue, broker)))
    }
  }

  private var remainingLinkCount: Int { Self.linksShownMax - links.count }

  private mutating func addLinks(of exchange: Exchange, _ broker: Broker) {
    let base = Link(exchange: exchange.name, kind: exchange.typeName, key: "", destination: "")
    linkCount += exchange.bindings.count
    for (_, binding) in Self.smallest(
      remainingLinkCount, of: exchange.bindings, by: { $0.key < $1.key })
    {
      var link = base
      (link.key, link.destination) = (binding.routingKey, binding.destination.name)
      if case .queue(let queue) = binding.destination { link.queue = QueueState(queue, broker) }
      if exchange.kind == .headers { link.arguments = binding.arguments.json.serialized() }
      links.append(link)
    }
    var last = base
    if let alternate = exchange.alternate {
      (last.destination, last.isAlternate) = (alternate, true)
    } else if !exchange.bindings.isEmpty || exchange.isPredeclared {
      return
    } else if deadEnd == nil, !exchange.isInternal, !exchange.isDelayed {
      deadEnd = exchange.name
    }
    linkCount += 1
    if remainingLinkCount > 0 { links.append(last) }
  }

  /// The smallest elements under an ordering, without sorting the rest.
  private static func smallest<Element>(
    _ count: Int, of elements: some Sequence<Element>, by isBefore: (Element, Element) -> Bool
  ) -> [Element] {
    guard count > 0 else { return [] }
    var found: [Element] = []
    for element in elements {
      if found.count == count {
        guard isBefore(element, found[count - 1]) else { continue }
        found.removeLast()
      }
      found.insert(element, at: found.firstIndex { isBefore(element, $0) } ?? found.count)
    }
    return found
  }

  var claim: Claim? {
    // `\prove` connects only to the default virtual host.
    let isReachable = host == VirtualHost.defaultName
    if isReachable, let deadEnd {
      let name = QuotedWord.text(of: deadEnd)
      return Claim(
        "a message published to '\(deadEnd)' would be dropped, because the exchange has "
          + "no bindings",
        shownBy: [
          .run(
            "basic.publish x exchange=\(name) routing_key=any",
            due: "dropped: no queue is bound for it")
        ])
    }
    if let link = links.first(where: { link in
      link.queue.map { $0.isStuck && !$0.isExclusive } ?? false
    }), let state = link.queue {
      let words =
        "'\(link.destination)' has \(counted(state.readyCount, "ready message")) but no consumers"
      guard isReachable else { return Claim(words, .observation) }
      return Claim(
        words,
        shownBy: [
          .inspect("consumerCount", of: "queue.queue", [link.destination], due: 0),
          .inspect("readyCount", of: "queue.queue", [link.destination], due: state.readyCount),
        ])
    }
    return Claim(
      queueCount == 0
        ? "an exchange does not store messages, so it drops them unless a queue is bound to it"
        : "each queue with a matching binding gets one copy of a message",
      .rule(source: "AMQP 0-9-1, 3.1.3"))
  }
}

extension BrokerViewModel.QueueState {
  init(_ queue: Queue, _ broker: Broker) {
    let queue = ClusterLookup(broker).holder(of: queue)?.queue ?? queue
    readyCount = queue.readyCount
    unackedCount = queue.unackedCount
    consumerCount = queue.consumerCount
    isExclusive = queue.isExclusive
    isStream = queue.kind == .stream
  }

  /// Whether messages are ready but there is no consumer. Always false for a stream.
  var isStuck: Bool { readyCount > 0 && consumerCount == 0 && !isStream }
}
