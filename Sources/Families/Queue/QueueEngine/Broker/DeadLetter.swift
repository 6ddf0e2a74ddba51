import EngineAPI

/// A message removed from its queue without an acknowledgment, to be published to a dead-letter
/// exchange.
struct DeadLetter {
  /// The reason, as recorded in the `x-death` header.
  enum Reason: String {
    case rejected, expired
    case maxLength = "maxlen"
    case deliveryLimit = "delivery_limit"
  }

  var message: Message
  var reason: Reason
  var queue: String
  var host: VirtualHost
  var exchange: Exchange
  /// The dead-letter routing key, which replaces the message's own if set.
  var routingKey: String?
  /// Whether it was dropped or rejected while another dead letter was being published.
  var isChained = false

  /// The message to republish, with its `x-death` header updated.
  /// - Parameter seconds: the Unix time at which it was dead-lettered.
  func republished(at seconds: Int64) -> Message {
    var properties = message.properties
    var headers = properties.headers
    let ccKeys = message.properties.keys(inHeader: "CC") ?? []
    var death: FieldTable = [
      TableField("reason", .text(reason.rawValue)), TableField("queue", .text(queue)),
      TableField("time", .timestamp(UInt64(clamping: seconds))),
      TableField("exchange", .text(message.exchange)),
      TableField(
        "routing-keys", .array(([message.routingKey] + ccKeys).map { .text($0) })),
    ]
    if let expiration = properties.expiration {
      death.append(TableField("original-expiration", .text(expiration)))
      properties.fields.remove("expiration")
    }
    Self.recordDeath(death, in: &headers)
    if routingKey != nil { headers.remove("CC") }
    properties.headers = headers
    return Message(
      exchange: exchange.name, routingKey: routingKey ?? message.routingKey,
      additionalKeys: routingKey == nil ? message.additionalKeys : [], properties: properties,
      body: message.body)
  }

  /// Adds an entry to `x-death`. An existing entry with the same queue and reason has its count
  /// incremented and moves to the front.
  private static func recordDeath(_ death: FieldTable, in headers: inout FieldTable) {
    var deaths: [FieldValue] = []
    if case .array(let earlier)? = headers[field: "x-death"] {
      deaths = earlier
    } else {
      for name in ["reason", "queue", "exchange"] {
        headers.set("x-first-death-" + name, death[field: name] ?? .text(""))
      }
    }
    var newest: FieldTable = [TableField("count", .integer(1, .int64))] + death
    let same = deaths.firstIndex { earlier in
      ["queue", "reason"].allSatisfy { earlier.table?[field: $0] == death[field: $0] }
    }
    if let same, var earlier = deaths.remove(at: same).table {
      let count = earlier[field: "count"]?.integer ?? 0
      earlier.set("count", .integer(count == .max ? count : count + 1, .int64))
      newest = earlier
    }
    // RabbitMQ sorts the fields of every `x-death` entry except the message's first.
    if headers[field: "x-death"] != nil { newest.sortByName() }
    headers.setAndSort("x-death", .array([.table(newest)] + deaths))
  }

  /// Whether a message is returning to a queue with no rejection in between, which would be an
  /// endless dead-letter cycle.
  static func isCycle(_ message: Message, to queue: Queue) -> Bool {
    guard case .array(let deaths)? = message.properties.headers[field: "x-death"],
      let last = deaths.firstIndex(where: { $0.table?[field: "queue"] == .text(queue.name) })
    else { return false }
    return deaths[...last].allSatisfy {
      $0.table?[field: "reason"] != .text(Reason.rejected.rawValue)
    }
  }
}

extension Broker {
  /// Dead-letters a message if its queue has a dead-letter exchange. It is published after the
  /// current change is complete.
  func deadLetter(_ message: Message, _ reason: DeadLetter.Reason, from queue: Queue) {
    if deadLetters != nil, queue.settings.deadLetterExchange != nil {
      queue.traffic.note(.deadLettered, at: now)
      deadLetters?.append((message, reason))
      return
    }
    guard let name = queue.settings.deadLetterExchange, let exchange = queue.host.exchanges[name]
    else { return }
    queue.traffic.note(.deadLettered, at: now)
    trace.note(queue, .deadLettered(exchange: name, reason: reason.rawValue))
    pendingDeadLetters.append(
      DeadLetter(
        message: message, reason: reason, queue: queue.name, host: queue.host, exchange: exchange,
        routingKey: queue.settings.deadLetterKey, isChained: isPublishingDeadLetters))
  }

  /// Publishes the pending dead letters, including any that they cause.
  func publishDeadLetters() throws(EngineError) {
    while let letter = pendingDeadLetters.popFirst() {
      try publish(letter)
      if !pendingDeadLetters.isEmpty { try pollBudget() }
    }
  }

  /// Queues that dead-letter into each other can multiply one message without practical limit.
  private static let chainedCountMax = 1000

  /// Publishes the pending dead letters of a statement that has failed or was interrupted. They
  /// have left their queues, so dropping them would lose them. Only a runaway chain is cut off.
  func drainDeadLetters() throws(EngineError) {
    var chainedCount = 0
    var directCount = 0
    while let letter = pendingDeadLetters.popFirst() {
      if letter.isChained { chainedCount += 1 } else { directCount += 1 }
      if letter.isChained, chainedCount > directCount + Self.chainedCountMax { continue }
      try publish(letter)
    }
  }

  private func publish(_ letter: DeadLetter) throws(EngineError) {
    isPublishingDeadLetters = true
    defer { isPublishingDeadLetters = false }
    let message = letter.republished(at: now / 1000)
    var route = route(message, from: letter.exchange, in: letter.host)
    if letter.reason != .rejected {
      route.queues.removeAll { DeadLetter.isCycle(message, to: $0) }
    }
    _ = try deliver(message, by: route, in: letter.host)
  }
}
