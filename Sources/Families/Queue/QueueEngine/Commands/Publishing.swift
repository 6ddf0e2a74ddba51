import Core

extension CommandTable {
  private static let publishingOptions: [Command.Option] = [
    .exchange, .routingKey, .flag("mandatory", "comes back if no queue takes it"),
    .flag("immediate", "is not supported by RabbitMQ"),
    .flag("persistent", "the same as delivery_mode=2"),
    .init(name: "properties", kind: .table, summary: "all properties at once, as JSON"),
  ]

  /// Messages go out.
  static let publishingCommands: [Command] = [
    Command(
      name: "basic.publish", words: [.body], options: publishingOptions, takesProperties: true
    ) { (call) throws(EngineError) in
      try publish(
        call.bytes(0), to: call.text("exchange") ?? "", key: call.text("routing_key") ?? "", call)
    },
    Command(
      name: "publish", words: [.destination, .body], optionalCount: 1, options: publishingOptions,
      takesProperties: true
    ) { (call) throws(EngineError) in
      if call.wordCount == 1 {
        guard call.text("exchange") != nil || call.text("routing_key") != nil else {
          throw .usage("publish needs a queue and a body", hint: "publish tasks \"resize 1.png\"")
        }
        return try publish(
          call.bytes(0), to: call.text("exchange") ?? "", key: call.text("routing_key") ?? "", call)
      }
      let (exchange, key) = try destination(call.word(0), call)
      return try publish(call.bytes(1), to: exchange, key: call.text("routing_key") ?? key, call)
    },
  ]

  /// A queue by its name, or an exchange with a routing key behind a slash: `logs/error.db`.
  private static func destination(_ name: String, _ call: Call) throws(EngineError)
    -> (exchange: String, key: String)
  {
    if call.host.queues[name] != nil { return ("", name) }
    if let slash = name.firstIndex(of: "/"), call.host.exchanges[String(name[..<slash])] != nil {
      return (String(name[..<slash]), String(name[name.index(after: slash)...]))
    }
    if !name.isEmpty, call.host.exchanges[name] != nil { return (name, "") }
    _ = try call.host.queue(name)
    return ("", name)
  }

  private static func publish(_ body: [UInt8], to exchangeName: String, key: String, _ call: Call)
    throws(EngineError) -> Outcome
  {
    if try call.flag("immediate") == true { throw .amqp(.notImplemented, "immediate=true") }
    let isMandatory = try call.flag("mandatory") ?? false
    return try call.broker.publish(
      Publication(
        exchange: exchangeName, routingKey: key, properties: try call.properties(), body: body,
        isMandatory: isMandatory), on: call.channel)
  }
}

/// What `basic.publish` asks for.
struct Publication {
  var exchange: String
  var routingKey: String
  var properties: MessageProperties
  var body: [UInt8]
  var isMandatory = false
}

extension Broker {
  /// RabbitMQ's `max_message_size`.
  static let bodySizeBytesMax = 128 << 20

  /// Publishes a message on a channel.
  /// - Returns: the confirm, where the channel has them; else where the message went.
  func publish(_ wish: Publication, on channel: Channel) throws(EngineError) -> Outcome {
    guard wish.body.count <= Self.bodySizeBytesMax else {
      throw .precondition(
        "message size \(wish.body.count) is larger than configured max size "
          + "\(Self.bodySizeBytesMax)")
    }
    let connection = channel.connection
    try check(connection, .write, "exchange", wish.exchange)
    let exchange = try connection.host.exchange(wish.exchange)
    if exchange.isInternal {
      throw .amqp(
        .accessRefused,
        "cannot publish to internal \(connection.host.resource("exchange", exchange.name))")
    }
    let message = try message(wish, on: channel)
    trace.begin(message, exchange)
    let route = route(message, from: exchange, in: connection.host)
    if channel.transaction != nil {
      channel.transaction?.publications.append(
        .init(message: message, route: route, isMandatory: wish.isMandatory))
      changeCount += 1
      return .tag("waits for tx.commit", notices: [])
    }
    let isAccepted = try deliver(message, by: route, in: connection.host)
    if route.isEmpty, wish.isMandatory { giveBack(message, to: channel) }
    guard channel.isConfirming else { return Self.told(route, isAccepted) }
    trace.isConfirmed = isAccepted
    wal.promise()
    return .records([["confirm": .text(isAccepted ? "ack" : "nack")]])
  }

  private static func told(_ route: Route, _ isAccepted: Bool) -> Outcome {
    if let queue = route.queues.first, route.queues.count == 1, isAccepted {
      return .tag("to " + queue.name, notices: [])
    }
    if route.reply != nil { return .tag("to the channel that asked", notices: []) }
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

  func giveBack(_ message: Message, to channel: Channel) {
    push(
      [
        Value.Field("return", .int32(Int32(ReplyCode.noRoute.rawValue))),
        Value.Field("text", .text(ReplyCode.noRoute.name)),
        Value.Field("exchange", .text(message.exchange)),
        Value.Field("routing_key", .text(message.routingKey)),
        Value.Field("body", message.bodyValue),
        Value.Field("properties", .document(message.properties.fields)),
      ], to: channel.session)
  }

  /// Checks the properties and makes a message of them.
  private func message(_ wish: Publication, on channel: Channel) throws(EngineError) -> Message {
    var properties = wish.properties
    var keys: [String] = []
    if !properties.fields.isEmpty {
      try checkProperties(properties, channel)
      for name in ["CC", "BCC"] {
        guard let more = properties.keys(inHeader: name) else {
          throw .precondition(
            "invalid message: {unacceptable_type_in_header,\"\(name)\","
              + "\(properties.headers[field: name]?.typeName ?? "void")}")
        }
        keys += more
      }
      // Nobody is to see who else got it.
      if properties.headers[field: "BCC"] != nil { properties.headers.remove("BCC") }
      if properties.fields[field: "reply_to"] == .text(Self.replyPrefix) {
        guard let consumer = channel.replyConsumer else {
          throw .precondition("fast reply consumer does not exist")
        }
        properties.fields.set("reply_to", .text("\(Self.replyPrefix).\(consumer.suffix)"))
      }
    }
    return Message(
      exchange: wish.exchange, routingKey: wish.routingKey, otherKeys: keys, properties: properties,
      body: wish.body)
  }

  private func checkProperties(_ properties: MessageProperties, _ channel: Channel)
    throws(EngineError)
  {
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
