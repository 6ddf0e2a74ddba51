import EngineAPI

/// `\view queue.broker`: exchanges, what is bound to them, and what waits there.
struct BrokerSnapshot: Snapshot {
  /// A way from an exchange to a queue, or to another exchange.
  struct Link: Equatable, Sendable {
    var exchange: String
    var kind: String
    var key: String
    var destination: String
    /// Nil for an exchange.
    var queue: QueueState?
  }

  struct QueueState: Equatable, Sendable {
    var readyCount: Int
    var unackedCount: Int
    var consumerCount: Int
    var isExclusive: Bool
  }

  private static let linksShownMax = 12

  var host: String
  var links: [Link] = []
  var linkCount = 0
  var exchangeCount = 0
  var queueCount = 0
  var messageCount = 0
  /// An exchange that was published to and has nowhere to go.
  var deadEnd: String?

  init(_ host: VirtualHost) {
    self.host = host.name
    exchangeCount = host.exchanges.count
    queueCount = host.queues.count
    messageCount = host.queues.values.reduce(0) { $0 + $1.readyCount + $1.unackedCount }
    for exchange in host.sortedExchanges {
      for binding in exchange.sortedBindings {
        var state: QueueState?
        if case .queue(let queue) = binding.destination { state = QueueState(queue) }
        add(
          Link(
            exchange: exchange.name, kind: exchange.typeName, key: binding.routingKey,
            destination: binding.destination.name, queue: state))
      }
      if exchange.bindings.isEmpty, !exchange.isPredeclared {
        add(Link(exchange: exchange.name, kind: exchange.typeName, key: "", destination: ""))
        if deadEnd == nil, exchange.alternate == nil, !exchange.isInternal, !exchange.isDelayed {
          deadEnd = exchange.name
        }
      }
    }
    for queue in host.sortedQueues where queue.sources.isEmpty {
      add(
        Link(
          exchange: "", kind: "default", key: queue.name, destination: queue.name,
          queue: QueueState(queue)))
    }
  }

  private mutating func add(_ link: Link) {
    linkCount += 1
    if links.count < Self.linksShownMax { links.append(link) }
  }

  func figure() -> Figure {
    let rows = links.map { link in
      let cells = link.queue.map {
        ["\($0.readyCount)", "\($0.unackedCount)", "\($0.consumerCount)"]
      }
      let isStuck = link.queue.map { $0.readyCount > 0 && $0.consumerCount == 0 } ?? false
      return FigureTable.Row(
        [
          link.exchange.isEmpty ? "(default)" : "\(link.exchange) (\(link.kind))", link.key,
          link.queue == nil && !link.destination.isEmpty
            ? "exchange \(link.destination)"
            : link.destination.isEmpty ? "nothing" : link.destination,
        ] + (cells ?? ["", "", ""]), role: isStuck || link.destination.isEmpty ? .warning : .plain)
    }
    return .panel(
      Figure.Panel(
        title: "broker", subject: "vhost \(host)",
        facts: ["exchanges \(exchangeCount)", "queues \(queueCount)", "messages \(messageCount)"],
        body: .table(
          FigureTable(
            [
              .init("exchange"), .init("key"), .init("to"), .init("ready", alignsRight: true),
              .init("unacked", alignsRight: true), .init("consumers", alignsRight: true),
            ], rows: rows, omittedCount: linkCount - links.count, omittedWhat: "bindings")),
        claim: claim))
  }

  var claim: Claim? {
    // A proof connects to the default host alone.
    let isReachable = host == VirtualHost.defaultName
    if isReachable, let deadEnd {
      let name = QuotedWord.text(of: deadEnd)
      return Claim(
        "whatever is published to '\(deadEnd)' is lost: nothing is bound to it",
        shownBy: [
          .run(
            "basic.publish x exchange=\(name) routing_key=any",
            due: "dropped: no queue is bound for it")
        ])
    }
    if let link = links.first(where: { link in
      link.queue.map { $0.readyCount > 0 && $0.consumerCount == 0 && !$0.isExclusive } ?? false
    }), let state = link.queue {
      let words =
        "nobody consumes from '\(link.destination)', where \(state.readyCount) "
        + (state.readyCount == 1 ? "message waits" : "messages wait")
      guard isReachable else { return Claim(words, .observation) }
      return Claim(
        words,
        shownBy: [
          .look("consumerCount", of: "queue.queue", [link.destination], due: 0),
          .look("readyCount", of: "queue.queue", [link.destination], due: state.readyCount),
        ])
    }
    return Claim(
      queueCount == 0
        ? "exchanges keep nothing: without a queue every message is lost"
        : "a message goes once into each queue that a binding leads to",
      .rule(source: "AMQP 0-9-1, 3.1.3"))
  }
}

extension BrokerSnapshot.QueueState {
  init(_ queue: Queue) {
    readyCount = queue.readyCount
    unackedCount = queue.unackedCount
    consumerCount = queue.consumerCount
    isExclusive = queue.isExclusive
  }
}
