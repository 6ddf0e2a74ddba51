import EngineAPI

/// Builds the steps of a ``RouteViewModel``. It matches the message against the current bindings as
/// ``Router`` does, and takes the outcome in each queue from ``LastPublication``.
final class RouteTracer {
  typealias Step = RouteViewModel.Step

  /// The exchanges and queues that one message has reached so far.
  private struct Walk {
    let message: Message
    var exchanges: Set<ObjectIdentifier> = []
    var queues: Set<UInt64> = []
  }

  private static let matchesShownMax = 8
  private static let mismatchesShownMax = 4
  private static let consumersShownMax = 3

  private let broker: Broker
  private let host: VirtualHost
  /// The number of bindings that may still be followed. It bounds the tree's size and depth.
  private var remainingCount = 40
  private var isTruncated = false

  init(_ broker: Broker, _ host: VirtualHost) { (self.broker, self.host) = (broker, host) }

  /// The route from the exchange that a message was published to.
  func route(of message: Message) throws(EngineError) -> Step {
    var walk = Walk(message: message)
    var step = Step(text: "exchange \(message.exchange) has been deleted", status: .unused)
    if let exchange = host.exchanges[message.exchange] {
      step = try self.step(exchange, &walk)
      step.text += ", routing key '\(message.routingKey)'"
    }
    guard !isTruncated else { return step }
    let unbound = broker.lastPublication.arrivals.filter {
      $0.message == ObjectIdentifier(message) && !walk.queues.contains($0.queueNumber)
    }
    step.next += try limited(unbound, "more queue") { (arrival) throws(EngineError) in
      guard let queue = broker.queues[arrival.queueNumber] else {
        return Step(text: "queue \(arrival.queueName) has been deleted", status: .passed)
      }
      return try self.step(queue, &walk).prefixed("a removed binding → ")
    }
    return step
  }

  private func limited<Element>(
    _ elements: [Element], _ noun: String, _ step: (Element) throws(EngineError) -> Step
  ) throws(EngineError) -> [Step] {
    var steps: [Step] = []
    for element in elements.prefix(Self.matchesShownMax) where remainingCount > 0 {
      remainingCount -= 1
      steps.append(try step(element))
    }
    guard steps.count < elements.count else { return steps }
    isTruncated = true
    return steps + [Step(text: "… \(counted(elements.count - steps.count, noun))", status: .passed)]
  }

  // MARK: - Exchanges

  private func step(_ exchange: Exchange, _ walk: inout Walk) throws(EngineError) -> Step {
    let message = walk.message
    guard !exchange.name.isEmpty else {
      let names = [message.routingKey] + message.additionalKeys
      let steps = try limited(names, "more routing key") { (name) throws(EngineError) in
        if let queue = host.queues[name] { return try self.step(queue, &walk) }
        return name.hasPrefix(DirectReplies.addressPrefix)
          ? Step(text: "direct reply-to, which bypasses queues", status: .passed)
          : Step(text: "no queue is named '\(name)'", status: .failed)
      }
      return Step(text: "default exchange", status: .passed, next: steps)
    }
    var step = Step(text: "exchange \(exchange.name) (\(exchange.typeName))", status: .passed)
    guard walk.exchanges.insert(ObjectIdentifier(exchange)).inserted else {
      return Step(text: "\(step.text), shown above", status: .unused)
    }
    if exchange.isDelayed, let delay = DelayedMessage.delay(of: message) {
      let released = broker.lastPublication.republications.first {
        $0.original === message && $0.death == nil
      }
      guard let released else {
        step.next = [Step(text: "held for its x-delay of \(delay) ms", status: .arrived)]
        return step
      }
      let next = try route(of: released.message).next
      step.next = [Step(text: "released after \(delay) ms", status: .passed, next: next)]
      return step
    }
    step.next = try bindings(of: exchange, &walk)
    return step
  }

  private func bindings(of exchange: Exchange, _ walk: inout Walk) throws(EngineError) -> [Step] {
    var matching: Set<ObjectIdentifier> = []
    exchange.visitMatches(of: walk.message) { matching.insert(ObjectIdentifier($0)) }
    let all = exchange.sortedBindings
    let matches = all.filter { matching.contains(ObjectIdentifier($0)) }
    var steps = try limited(matches, "more matching binding") { (binding) throws(EngineError) in
      let next =
        switch binding.destination {
        case .queue(let queue): try step(queue, &walk)
        case .exchange(let next): try step(next, &walk)
        }
      return next.prefixed("\(Self.label(of: binding)) matches → ")
    }
    let others = all.filter { !matching.contains(ObjectIdentifier($0)) }
    steps += others.prefix(Self.mismatchesShownMax).map { binding in
      let destination = "\(binding.destination.kind) \(binding.destination.name)"
      return Step(
        text: "\(Self.label(of: binding)) does not match (\(destination))", status: .unused)
    }
    if others.count > Self.mismatchesShownMax {
      let more = counted(others.count - Self.mismatchesShownMax, "more binding")
      steps.append(Step(text: "… \(more) without a match", status: .unused))
    }
    guard matches.isEmpty else { return steps }
    guard let alternate = exchange.alternate.flatMap({ host.exchanges[$0] }) else {
      return steps + [Step(text: "no binding matches", status: .failed)]
    }
    return try steps
      + limited([alternate], "alternate exchange") { (alternate) throws(EngineError) in
        try step(alternate, &walk).prefixed("no binding matches → alternate ")
      }
  }

  private static func label(of binding: Binding) -> String {
    switch binding.source.kind {
    case .direct, .topic: "'\(binding.routingKey)'"
    case .headers: binding.arguments.json.serialized()
    case .fanout: "binding"
    }
  }

  // MARK: - Queues

  private func step(_ queue: Queue, _ walk: inout Walk) throws(EngineError) -> Step {
    let (last, message) = (broker.lastPublication, walk.message)
    func step(_ text: String, _ status: Step.Status, _ next: [Step] = []) -> Step {
      Step(text: "queue \(queue.name): \(text)", status: status, next: next)
    }
    guard walk.queues.insert(queue.number).inserted else {
      return step("gets only one copy", .unused)
    }
    let arrival = last.arrivals.first {
      $0.message == ObjectIdentifier(message) && $0.queueNumber == queue.number
    }
    guard let arrival else { return step("has not received it", .unused) }
    for letter in last.republications where letter.original === message {
      guard let death = letter.death, death.queue == queue.name else { continue }
      return step(
        "dead-lettered (\(death.reason.rawValue))", .failed, [try route(of: letter.message)])
    }
    let (sequence, receiver): (UInt64, String?)
    switch arrival.outcome {
    case .refused: return step("rejected, because it was full", .failed)
    case .expired: return step("expired at once, because its TTL is 0", .failed)
    case .forwarded: return step("forwarded to its home node or Raft leader", .passed)
    case .stored(let number): (sequence, receiver) = (number, nil)
    case .delivered(let number, let session): (sequence, receiver) = (number, session)
    }
    guard let found = try QueueMessages(queue, broker).message(sequence) else {
      let next = receiver.map { [Step(text: "delivered to consumer \($0)", status: .arrived)] }
      return step("no longer in the queue", .passed, next ?? [])
    }
    if queue.kind == .stream {
      return step("stored at offset \(sequence)", .arrived, consumers(of: queue, sequence))
    }
    let exit = queue.settings.deadLetterExchange.map { name in
      let exchange = name.isEmpty ? "the default exchange" : "exchange \(name)"
      return [Step(text: "if dead-lettered, it goes to \(exchange)", status: .unused)]
    }
    guard found.holder != nil else {
      return step("#\(sequence) is ready", .arrived, consumers(of: queue, sequence) + (exit ?? []))
    }
    return step(
      "#\(sequence) is delivered", .passed,
      [Step(text: found.state, status: .arrived)] + (exit ?? []))
  }

  /// The consumers of a queue that still holds the message.
  private func consumers(of queue: Queue, _ sequence: UInt64) -> [Step] {
    guard queue.consumerCount > 0 else { return [Step(text: "no consumers", status: .unused)] }
    let steps = queue.subscribers.prefix(Self.consumersShownMax).map { consumer in
      let name = "consumer \(consumer.channel.clientSession)"
      if queue.kind == .stream, consumer.streamOffset > sequence {
        return Step(text: "\(name) is past this offset", status: .arrived)
      }
      return Step(text: name + (consumer.obstacle.map { ": \($0)" } ?? ""), status: .unused)
    }
    guard queue.consumerCount > steps.count else { return steps }
    let more = counted(queue.consumerCount - steps.count, "more consumer")
    return steps + [Step(text: "… \(more)", status: .unused)]
  }
}

extension RouteViewModel.Step {
  fileprivate func prefixed(_ prefix: String) -> Self {
    Self(text: prefix + text, status: status, next: next)
  }
}
