import EngineAPI

/// `\view queue.route`: the route of the last published message, and where its copies are now.
///
///     exchange shop (topic), routing key 'order.paid'
///     ├─ 'order.*' matches → queue billing: dead-lettered (rejected)
///     │  └─ exchange failed (fanout), routing key 'order.paid'
///     │     └─ binding matches → queue retries: #1 is ready
///     └─ 'refund.*' does not match (queue refunds)
struct RouteViewModel: ViewModel {
  /// An exchange, a binding with its destination, or a consumer.
  struct Step: Equatable, Sendable {
    enum Status: String, Sendable {
      /// The message passed through it.
      case passed
      /// The message is here now, or a consumer has received it.
      case arrived
      /// The message was rejected, dropped or dead-lettered here.
      case failed
      /// The message has not taken this path.
      case unused
    }

    var text: String
    var status: Status
    var next: [Step] = []
  }

  var body = ""
  /// Nil if no message has been published.
  var route: Step?
  /// The type of the exchange that the message was published to; nil for the default exchange.
  var exchangeType: String?
  /// The number of queues that the message was routed to, not counting its dead letters.
  var queueCount = 0
  var deadLetterCount = 0

  init(_ broker: Broker) throws(EngineError) {
    let last = broker.lastPublication
    guard let message = last.message, let host = broker.metadata.hosts[last.hostName] else {
      return
    }
    body = Excerpt.line(of: message.body[...], lengthMax: 24)
    exchangeType = message.exchange.isEmpty ? nil : host.exchanges[message.exchange]?.kind.rawValue
    deadLetterCount = last.republications.count { $0.death != nil }
    let undelayed = [message] + last.republications.filter { $0.death == nil }.map(\.message)
    queueCount = last.arrivals.count { undelayed.map(ObjectIdentifier.init).contains($0.message) }
    route = try RouteTracer(broker, host).route(of: message)
  }

  func figure() -> Figure {
    guard let route else {
      let example = "publish tasks hello"
      let notes = [
        FigureText("No message has been published since the broker started. Publish one:", .dim),
        FigureText(example, .accent),
      ]
      return .panel(
        Figure.Panel(
          title: "route", subject: "", body: .notes(notes.map { FigureNote("", $0) }), claim: nil,
          keys: [Figure.Key("p", "publish", example, isDraft: true)]))
    }
    let note = "Loupe draws the current bindings and numbers messages (#). RabbitMQ keeps no route."
    return .panel(
      Figure.Panel(
        title: "route", subject: body, facts: ["routed to \(counted(queueCount, "queue"))"],
        body: .stack([.tree(Self.tree(route)), .notes([FigureNote("", FigureText(note, .dim))])]),
        claim: claim, keys: [Figure.Key("p", "publish", "publish ", isDraft: true)]))
  }

  private static func tree(_ step: Step) -> FigureTree {
    let role: Figure.Role =
      switch step.status {
      case .passed: .plain
      case .arrived: .good
      case .failed: .warning
      case .unused: .dim
      }
    return FigureTree(step.text, role: role, children: step.next.map(tree))
  }

  var claim: Claim? {
    guard let route else { return nil }
    if deadLetterCount > 0 {
      return Claim(
        "a dead letter is published again, and the dead-letter exchange routes it like any message",
        .rule(source: "RabbitMQ, Dead Letter Exchanges"))
    }
    let rule: String
    switch exchangeType.flatMap(Exchange.Kind.init) {
    case .direct: rule = "a direct exchange follows each binding whose key equals the routing key"
    case .fanout: rule = "a fanout exchange follows all of its bindings and ignores the routing key"
    case .topic: rule = "in a topic binding, * matches one word and # matches zero or more words"
    case .headers: rule = "a headers exchange matches the headers and ignores the routing key"
    case nil where route.status == .unused: return nil
    case nil: rule = "the default exchange routes a message to the queue named by its routing key"
    }
    return Claim(rule, .rule(source: "AMQP 0-9-1, 3.1.3: exchanges"))
  }
}
