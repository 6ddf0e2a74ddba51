import Core
import Storage

extension CommandTable {
  /// Messages come in.
  static let consumingCommands: [Command] = [
    Command(
      name: "basic.get", words: [.queue], options: [.flag("no_ack", "settled when it is sent")]
    ) { (call) throws(EngineError) in try get(call, isBrief: false) },
    Command(
      name: "get", words: [.queue], optionalCount: 1,
      options: [.flag("no_ack", "settled when it is sent")]
    ) { (call) throws(EngineError) in try get(call, isBrief: true) },
    Command(
      name: "peek", words: [.queue], options: [.number("count", "how many; 10 if left out")]
    ) { (call) throws(EngineError) in
      try call.broker.check(call.connection, .read, "queue", call.word(0))
      let queue = try call.broker.queue(call.word(0), for: call.channel)
      let count = try call.number("count", max: 10_000) ?? 10
      return .records(try call.broker.peek(queue, count))
    },
    Command(
      name: "basic.consume", words: [.queue],
      options: [
        .text("consumer_tag", "a name for the consumer"),
        .flag("no_ack", "messages are settled when they are sent"),
        .flag("exclusive", "nobody else may consume from the queue"),
        .flag("no_local", "has no meaning in RabbitMQ"), .arguments, .noWait,
      ], takesArguments: true
    ) { (call) throws(EngineError) in try consume(call, isBrief: false) },
    Command(
      name: "consume", words: [.queue],
      options: [
        .number("prefetch", "how many messages it may hold; 0 for any number"),
        .text("consumer_tag", "a name for the consumer"),
        .flag("no_ack", "messages are settled when they are sent"),
        .flag("exclusive", "nobody else may consume from the queue"), .arguments,
      ], takesArguments: true
    ) { (call) throws(EngineError) in try consume(call, isBrief: true) },
    Command(name: "basic.cancel", words: [.consumer], options: [.noWait], run: cancel),
    Command(name: "cancel", words: [.consumer], run: cancel),
    Command(
      name: "basic.qos", words: [],
      options: [
        .number("prefetch_count", "how many messages a consumer may hold; 0 for any number"),
        .number("prefetch_size", "is not supported by RabbitMQ"),
        .flag("global", "counts for all consumers of the channel together"),
      ]
    ) { (call) throws(EngineError) in
      if let size = try call.number("prefetch_size", max: .max), size != 0 {
        throw .amqp(.notImplemented, "prefetch_size!=0 (\(size))")
      }
      try call.broker.limit(
        call.channel, to: try call.number("prefetch_count", max: 65_535) ?? 0,
        isShared: try call.flag("global") ?? false)
      return .tag("basic.qos-ok", notices: [])
    },
  ]

  private static func get(_ call: Call, isBrief: Bool) throws(EngineError) -> Outcome {
    let fields = try call.broker.fetch(
      call.word(0), isAutomatic: try call.flag("no_ack") ?? false, on: call.channel)
    guard let fields else { return .records([["empty": true]]) }
    return .records([Record(isBrief ? Broker.brief(fields) : fields)])
  }

  private static func consume(_ call: Call, isBrief: Bool) throws(EngineError) -> Outcome {
    let old = call.channel.prefetchCount
    if let count = try call.number("prefetch", max: 65_535) { call.channel.prefetchCount = count }
    defer { call.channel.prefetchCount = old }
    let wish = Subscription(
      queue: call.word(0), tag: call.text("consumer_tag") ?? "",
      isAutomatic: try call.flag("no_ack") ?? false,
      isExclusive: try call.flag("exclusive") ?? false, arguments: try call.arguments(),
      isBrief: isBrief)
    let tag = try call.broker.subscribe(wish, on: call.channel)
    return .records([["consumer_tag": .text(tag)]])
  }

  @Sendable private static func cancel(_ call: Call) throws(EngineError) -> Outcome {
    try call.broker.cancel(call.word(0), on: call.channel)
    return .records([["consumer_tag": .text(call.word(0))]])
  }
}

extension Broker {
  /// How many messages consumers may hold: each that is yet to come, or all of the channel
  /// together.
  func limit(_ channel: Channel, to count: Int, isShared: Bool) throws(EngineError) {
    changeCount += 1
    if isShared {
      if channel.sharedPrefetchCount == 0 { channel.sharedCount = channel.unacked.count }
      channel.sharedPrefetchCount = count
    } else {
      channel.prefetchCount = count
      channel.sharedPrefetchCount = 0
    }
    try resume(channel)
  }

  /// The first messages that are ready, which stay where they are.
  func ready(in queue: Queue, _ countMax: Int) throws(EngineError) -> [QueuedMessage] {
    var found = Array(queue.returned.elements.prefix(countMax))
    for level in queue.levels.indices.reversed() where found.count < countMax {
      found += try onDisk { () throws(StorageError) in
        try queue.levels[level].prefix(countMax - found.count, wal.pages)
      }
    }
    return found
  }

  func peek(_ queue: Queue, _ countMax: Int) throws(EngineError) -> [Record] {
    try ready(in: queue, countMax).map { entry in
      let fields = deliveryFields(entry.message, tag: 0, isRedelivered: entry.isRedelivered)
      return Record(Self.brief(Array(fields.dropFirst())))
    }
  }
}
