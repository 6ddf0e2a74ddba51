import EngineAPI

/// The prompt's commands, excluding RabbitMQ's command-line tools.
enum CommandTable {
  static let commands: [Command] =
    exchangeCommands + queueCommands + messageCommands + channelCommands + localCommands
  private static let byName: [String: Command] = {
    var table: [String: Command] = [:]
    for command in commands { table[command.name] = command }
    return table
  }()

  static func command(_ name: String) -> Command? { byName[name] }

  /// Finds the command that the words start with, and how many words form its name. A space is
  /// equivalent to a dot.
  static func find(_ words: [[UInt8]]) -> (command: Command, wordCount: Int)? {
    guard let first = words.first else { return nil }
    let name = String(decoding: first, as: UTF8.self)
    if let command = byName[name] { return (command, 1) }
    if words.count > 1, let command = byName["\(name).\(String(decoding: words[1], as: UTF8.self))"]
    {
      return (command, 2)
    }
    // `queue declare tasks` arrives as `declare tasks`, because the shell consumes the family name.
    return (byName[name.lowercased()] ?? byName["queue.\(name)"]).map { ($0, 1) }
  }

  private static let exchangeCommands = [
    Command(
      .exchangeDeclare, [.exchange],
      [
        .text("type", "direct, fanout, topic, headers or x-delayed-message"),
        .flag("durable", "survives a restart"),
        .flag("auto_delete", "is deleted when its last binding is removed"),
        .flag("internal", "only other exchanges may publish to it"),
        .flag("passive", "only check that it exists"), .arguments, .noWait,
      ]),
    Command(
      .exchangeDelete, [.exchange],
      [.flag("if_unused", "only if nothing is bound to it"), .noWait]),
    Command(.exchangeBind, [.destination, .source], [.routingKey, .arguments, .noWait]),
    Command(.exchangeUnbind, [.destination, .source], [.routingKey, .arguments, .noWait]),
  ]

  private static let queueCommands = [
    Command(
      .queueDeclare, [.queue], optionalCount: 1,
      [
        .flag("durable", "survives a restart"),
        .flag("exclusive", "is private to this connection and deleted when it closes"),
        .flag("auto_delete", "is deleted when its last consumer is canceled"),
        .flag("passive", "only check that it exists"), .arguments, .noWait,
      ]),
    Command(.queueBind, [.queue, .exchange], [.routingKey, .arguments, .noWait]),
    Command(.queueUnbind, [.queue, .exchange], [.routingKey, .arguments]),
    Command(.queuePurge, [.queue], [.noWait]), Command(.queuePurge, as: "purge", [.queue]),
    Command(
      .queueDelete, [.queue],
      [
        .flag("if_unused", "only if it has no consumers"),
        .flag("if_empty", "only if no message is ready"), .noWait,
      ]),
  ]

  private static let messageCommands: [Command] = {
    typealias Option = Command.Option
    let publishing: [Option] = [
      .exchange, .routingKey, .flag("mandatory", "return the message if it matches no queue"),
      .flag("immediate", "is not supported by RabbitMQ"),
      .flag("persistent", "the same as delivery_mode=2"),
      Option(name: "properties", kind: .table, summary: "all properties at once, as JSON"),
    ]
    let consuming: [Option] = [
      .text("consumer_tag", "a name for the consumer"),
      .flag("no_ack", "messages count as acknowledged on delivery"),
      .flag("exclusive", "be the queue's only consumer"),
    ]
    let prefetch = Option.number(
      "prefetch", "the maximum of unacknowledged messages; 0 for no limit")
    let noAck = Option.flag("no_ack", "acknowledge on delivery")
    let multiple = Option.flag("multiple", "include all earlier deliveries")
    let requeue = Option.flag("requeue", "false drops or dead-letters the message")
    return [
      Command(.publish, [.body], publishing),
      Command(.publish, as: "publish", [.destination, .body], optionalCount: 1, publishing),
      Command(.get, [.queue], [noAck]),
      Command(.get, as: "get", [.queue], optionalCount: 1, [noAck]),
      Command(
        .consume, [.queue],
        consuming + [.flag("no_local", "is ignored by RabbitMQ"), .arguments, .noWait]),
      Command(.consume, as: "consume", [.queue], [prefetch] + consuming + [.arguments]),
      Command(.cancel, [.consumer], [.noWait]), Command(.cancel, as: "cancel", [.consumer]),
      Command(
        .qos, [],
        [
          .number(
            "prefetch_count",
            "the maximum of unacknowledged messages per consumer; 0 for no "
              + "limit"),
          .number("prefetch_size", "is not supported by RabbitMQ"),
          .flag("global", "share the limit among the channel's consumers"),
        ]),
      Command(.ack, [.tag], [multiple]),
      Command(.ack, as: "ack", [.tag], optionalCount: 1, [multiple]),
      Command(.nack, [.tag], [multiple, requeue]),
      Command(.nack, as: "nack", [.tag], optionalCount: 1, [multiple, requeue]),
      Command(.reject, [.tag], [requeue]),
      Command(.reject, as: "reject", [.tag], optionalCount: 1, [requeue]),
      Command(.recover, [], [.flag("requeue", "false is not supported by RabbitMQ")]),
    ]
  }()

  private static let channelCommands = [
    Command(.confirmSelect, [], [.noWait]), Command(.txSelect), Command(.txCommit),
    Command(.txRollback), Command(.channelOpen), Command(.channelClose),
    Command(
      .connectionOpen, [],
      [
        .text("vhost", "the virtual host; / by default"),
        .text("user", "the user name; guest by default"), .text("password", "the user's password"),
      ]), Command(.connectionClose),
  ]

  /// Commands that are not AMQP methods.
  private static let localCommands = [
    Command("peek", [.queue], [.number("count", "the number of messages; 10 by default")]) {
      (call, broker, channel) throws(EngineError) in
      try channel.connection.checkAccess(.read, "queue", call.word(0))
      let queue = try QueueHandler(broker: broker, channel: channel).queue(call.word(0))
      let count = try call.number("count", max: 10_000) ?? 10
      return .records(try ConsumeHandler(broker: broker, channel: channel).peek(queue, count))
    },
    Command("journal.sync", [.mode], optionalCount: 1) { (call, broker, _) throws(EngineError) in
      if call.wordCount > 0 {
        guard let policy = BrokerWAL.SyncPolicy(rawValue: call.word(0)) else {
          let known = BrokerWAL.SyncPolicy.allCases.map(\.rawValue).joined(separator: ", ")
          throw .usage("journal.sync must be one of \(known)")
        }
        try DefinitionEditor(broker).add(.setting("sync", policy.rawValue))
      }
      return .tag("sync=\(broker.wal.syncPolicy.rawValue)", notices: [])
    },
    Command("queues") { _, broker, channel in
      let columns = ["name", "messages_ready", "messages_unacknowledged", "consumers"]
      return .rows(ControlTool.queues(channel.connection.host, columns, broker))
    },
    Command("exchanges") { _, _, channel in
      .rows(ControlTool.exchanges(channel.connection.host, ["name", "type", "durable"]))
    },
    Command("bindings") { _, _, channel in
      let columns = ["source_name", "routing_key", "destination_name", "destination_kind"]
      return .rows(ControlTool.bindings(channel.connection.host, columns))
    },
    Command("consumers") { _, broker, channel in
      let columns = ["queue_name", "consumer_tag", "prefetch_count", "ack_required", "active"]
      return .rows(ControlTool.consumers(channel.connection.host, columns, broker))
    },
  ]
}
