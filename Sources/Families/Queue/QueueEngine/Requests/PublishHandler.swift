import EngineAPI

/// Runs a channel's `basic.publish`: validates the message, routes it, and confirms or returns it.
struct PublishHandler {
  let broker: Broker
  let channel: Channel

  /// Publishes a message.
  /// - Returns: the publisher confirm in confirm mode; otherwise a description of the routing
  ///   outcome.
  func publish(_ request: QueueRequest) throws(EngineError) -> Outcome {
    if request.has(.immediate) { throw .amqp(.notImplemented, "immediate=true") }
    guard request.body.count <= broker.limits.messageSizeBytes else {
      throw .precondition(
        "message size \(request.body.count) is larger than configured max size "
          + "\(broker.limits.messageSizeBytes)",
        hint: "The limit is max_message_size. Store a large payload elsewhere, and send its key.")
    }
    let connection = channel.connection
    try connection.checkAccess(.write, "exchange", request[.exchange])
    let exchange = try connection.host.exchange(request[.exchange])
    if exchange.isInternal {
      throw .amqp(
        .accessRefused,
        "cannot publish to internal \(connection.host.resource("exchange", exchange.name))")
    }
    let message = try message(request)
    broker.environment.budget.noteWrite(message.body)
    broker.trace.begin(message, exchange)
    broker.lastPublication.begin(message, in: connection.host)
    let route = broker.route(message, from: exchange, in: connection.host)
    broker.trace.note(route, isMandatory: request.has(.mandatory))
    if channel.transaction != nil {
      channel.transaction?.publications.append(
        .init(message: message, route: route, isMandatory: request.has(.mandatory)))
      broker.changeCount += 1
      broker.trace.isDeferred = true
      return .tag("waits for tx.commit", notices: [])
    }
    broker.cluster?.run?.awaitsConfirms = channel.isConfirming
    let isAccepted = try broker.deliver(message, by: route, in: connection.host, from: channel)
    if route.isEmpty, request.has(.mandatory) { broker.outbox.returnMessage(message, to: channel) }
    guard channel.isConfirming else { return Self.routingOutcome(route, isAccepted) }
    broker.trace.isConfirmed = isAccepted
    broker.wal.requireSync()
    return .records([["confirm": .text(isAccepted ? "ack" : "nack")]])
  }

  private static func routingOutcome(_ route: Route, _ isAccepted: Bool) -> Outcome {
    if let queue = route.queues.first, route.queues.count == 1, isAccepted {
      return .tag("to " + queue.name, notices: [])
    }
    if !route.replies.isEmpty {
      return .tag("to the channel that asked", notices: [])
    }
    if !route.delays.isEmpty { return .tag("held back", notices: []) }
    if route.queues.isEmpty {
      return .tag(
        "dropped: no queue is bound for it", notices: [])
    }
    let names = route.queues.prefix(4).map(\.name).joined(separator: ", ")
    return .tag(
      isAccepted
        ? "to \(route.queues.count) queues: \(names)\(route.queues.count > 4 ? " …" : "")"
        : "refused: a queue is full", notices: [])
  }

  /// Validates a request's properties and builds the message.
  private func message(_ request: QueueRequest) throws(EngineError) -> Message {
    var properties = request.properties
    var keys: [String] = []
    if !properties.fields.isEmpty {
      try checkProperties(properties)
      for name in ["CC", "BCC"] {
        guard let more = properties.keys(inHeader: name) else {
          throw .precondition(
            "invalid message: {unacceptable_type_in_header,\"\(name)\","
              + "\(properties.headers[field: name]?.typeName ?? "void")}")
        }
        keys += more
      }
      // Remove `BCC`, so that consumers cannot see the other recipients.
      if properties.headers[field: "BCC"] != nil { properties.headers.remove("BCC") }
      if properties.fields[field: "reply_to"] == .text(DirectReplies.addressPrefix) {
        guard let consumer = channel.replyConsumer else {
          throw .precondition("fast reply consumer does not exist")
        }
        properties.fields.set("reply_to", .text(consumer.address))
      }
    }
    return Message(
      exchange: request[.exchange], routingKey: request[.routingKey], additionalKeys: keys,
      properties: properties,
      body: request.body)
  }

  private func checkProperties(_ properties: MessageProperties) throws(EngineError) {
    if let user = properties.fields[field: "user_id"]?.string, user != channel.connection.user.name
    {
      throw .precondition(
        "user_id property set to '\(user)' but authenticated user was "
          + "'\(channel.connection.user.name)'")
    }
    if let mode = properties.fields[field: "delivery_mode"]?.integer, mode != 1, mode != 2 {
      throw .precondition("invalid message: {delivery_mode_unknown,\(mode)}")
    }
    guard let text = properties.expiration else { return }
    let digits = text.drop { $0 == "-" || $0 == "+" }.prefix { $0.isASCII && $0.isNumber }
    let fault: String? =
      if digits.isEmpty {
        "no_integer"
      } else if let number = Int64(text) {
        number < 0
          ? "{value_negative,\(number)}"
          : number > 315_360_000_000 ? "{value_too_large,\(number)}" : nil
      } else {
        "{leftover_string,\"\(text.drop { !$0.isNumber }.dropFirst(digits.count))\"}"
      }
    if let fault { throw .precondition("invalid expiration '\(text)': \(fault)") }
  }
}
