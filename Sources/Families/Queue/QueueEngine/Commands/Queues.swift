import Core

extension CommandTable {
  /// Queues.
  static let queueCommands: [Command] = [
    Command(
      name: "queue.declare", words: [.queue], optionalCount: 1,
      options: [
        .flag("durable", "is there after a restart"),
        .flag("exclusive", "belongs to this connection, and goes with it"),
        .flag("auto_delete", "goes with its last consumer"),
        .flag("passive", "only look whether it is there"), .arguments, .noWait,
      ], takesArguments: true
    ) { (call) throws(EngineError) in
      let queue =
        try call.flag("passive") == true ? try lookedAt(call) : try declared(call)
      call.channel.lastQueue = queue.name
      return .records([
        [
          "queue": .text(queue.name), "messages": .int64(Int64(queue.readyCount)),
          "consumers": .int64(Int64(call.broker.reportedConsumerCount(of: queue))),
        ]
      ])
    },
    Command(
      name: "queue.bind", words: [.queue, .exchange],
      options: [.routingKey, .arguments, .noWait], takesArguments: true
    ) { (call) throws(EngineError) in
      try call.broker.bind(try queueBinding(call), by: call.connection)
      return .tag("queue.bind-ok", notices: [])
    },
    Command(
      name: "queue.unbind", words: [.queue, .exchange], options: [.routingKey, .arguments],
      takesArguments: true
    ) { (call) throws(EngineError) in
      try call.broker.unbind(try queueBinding(call), by: call.connection)
      return .tag("queue.unbind-ok", notices: [])
    },
    Command(name: "queue.purge", words: [.queue], options: [.noWait], run: purge),
    Command(name: "purge", words: [.queue], run: purge),
    Command(
      name: "queue.delete", words: [.queue],
      options: [
        .flag("if_unused", "only if nobody consumes from it"),
        .flag("if_empty", "only if no message is ready"), .noWait,
      ]
    ) { (call) throws(EngineError) in
      let count = try call.broker.deleteQueue(
        call.word(0), ifUnused: try call.flag("if_unused") ?? false,
        ifEmpty: try call.flag("if_empty") ?? false, on: call.channel)
      return .records([["messages": .int64(Int64(count))]])
    },
  ]

  private static func lookedAt(_ call: Call) throws(EngineError) -> Queue {
    let queue = try call.host.queue(call.word(0))
    call.broker.touch(queue)
    try call.broker.checkOwner(of: queue, call.connection)
    return queue
  }

  private static func declared(_ call: Call) throws(EngineError) -> Queue {
    try call.broker.declare(
      QueuePlan(
        name: call.word(0), isDurable: try call.flag("durable") ?? false,
        isExclusive: try call.flag("exclusive") ?? false,
        isAutoDelete: try call.flag("auto_delete") ?? false, arguments: try call.arguments()),
      by: call.connection)
  }

  /// With an empty name both the queue and the key are those of the queue declared last.
  private static func queueBinding(_ call: Call) throws(EngineError) -> BindingPlan {
    let name = try call.broker.expanded(call.word(0), call.channel)
    let key = call.text("routing_key") ?? ""
    return BindingPlan(
      source: call.word(1), destination: name,
      routingKey: key.isEmpty && call.word(0).isEmpty ? name : key, arguments: try call.arguments())
  }

  @Sendable private static func purge(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.broker.expanded(call.word(0), call.channel)
    try call.broker.check(call.connection, .read, "queue", name)
    let count = try call.broker.purge(try call.broker.queue(name, for: call.channel))
    return .records([["messages": .int64(Int64(count))]])
  }
}
