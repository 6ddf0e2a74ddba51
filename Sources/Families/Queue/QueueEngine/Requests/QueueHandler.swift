import EngineAPI

/// Validates and runs a channel's requests to declare, purge and delete queues.
struct QueueHandler {
  let broker: Broker
  let channel: Channel

  private var connection: Connection { channel.connection }

  func declare(_ request: QueueRequest) throws(EngineError) -> Outcome {
    if request[.queue].hasPrefix(DirectReplies.addressPrefix) {
      try DirectReplies(broker).expectRequester(at: request[.queue], in: connection.host)
      return .records([
        ["queue": .text(request[.queue]), "messages": .int64(0), "consumers": .int64(1)]
      ])
    }
    let queue: Queue
    if request.has(.passive) {
      queue = try connection.host.queue(request[.queue])
      broker.clock.touch(queue)
      try connection.checkOwnership(of: queue)
    } else {
      let plan = QueueSpec(
        name: request[.queue], isDurable: request.has(.durable),
        isExclusive: request.has(.exclusive), isAutoDelete: request.has(.autoDelete),
        arguments: request.arguments)
      queue = try declare(plan)
    }
    let (readyCount, consumerCount) = try broker.counts(of: queue)
    channel.lastQueue = queue.name
    return .records([
      [
        "queue": .text(queue.name), "messages": .int64(Int64(readyCount)),
        "consumers": .int64(Int64(consumerCount)),
      ]
    ])
  }

  /// Creates a queue, or checks that the existing one is equivalent.
  private func declare(_ plan: QueueSpec) throws(EngineError) -> Queue {
    let host = connection.host
    var plan = plan
    let resource = host.resource("queue", plan.name)
    if let kind = defaultKind(for: plan) {
      plan.arguments.set("x-queue-type", .text(kind.rawValue))
    }
    if plan.name.isEmpty {
      if let type = plan.arguments[field: "x-queue-type"]?.string,
        ["quorum", "stream"].contains(type)
      {
        throw .precondition("Cannot declare a server-named queue for type rabbit_\(type)_queue")
      }
      plan.name = broker.names.makeName("amq.gen")
      broker.environment.budget.noteWrite(Array(plan.name.utf8))
    } else if plan.name.hasPrefix("amq.") {
      throw .reservedName("queue", plan.name)
    }
    try connection.checkAccess(.configure, "queue", plan.name)
    if let there = host.queues[plan.name] {
      try broker.cluster?.expectUp(there)
      try checkEquivalence(there, plan, resource)
      broker.clock.touch(there)
      broker.queues.noteUse(of: there)
      return there
    }
    if let exchange = plan.arguments[field: "x-dead-letter-exchange"] {
      guard let name = exchange.string else {
        throw .precondition(
          "invalid type '\(exchange.typeName)' for arg 'x-dead-letter-exchange' in \(resource)")
      }
      try connection.checkAccess(.read, "queue", plan.name)
      try connection.checkAccess(.write, "exchange", name)
    }
    plan.kind = try QueueArguments.kind(plan.arguments, resource)
    try QueueArguments.check(plan.arguments, plan.kind, resource)
    if plan.kind != .classic { try QueueArguments.checkReplicated(plan, resource) }
    try broker.cluster?.check(plan, resource)
    // An exclusive queue is never durable, because its connection cannot survive a restart.
    plan.isDurable = plan.isDurable && !plan.isExclusive
    let queue = broker.makeQueue(plan, in: host)
    broker.inertSettings = Set(InertSettings.names(inArguments: plan.arguments))
    broker.queues.noteUse(of: queue)
    if plan.isExclusive {
      queue.owner = connection
      connection.exclusiveQueues.append(queue)
    }
    if queue.isDurable { broker.wal.define(.queue(queue)) }
    return queue
  }

  /// The virtual host's default queue type, if it applies to a declaration.
  ///
  /// **Differs:** RabbitMQ also applies it to an existing queue that has no `x-queue-type`, and
  /// then refuses the declaration.
  private func defaultKind(for plan: QueueSpec) -> Queue.Kind? {
    guard let kind = connection.host.defaultQueueKind, plan.arguments[field: "x-queue-type"] == nil,
      plan.isDurable, !plan.isExclusive, !plan.isAutoDelete
    else { return nil }
    if let queue = connection.host.queues[plan.name], queue.arguments[field: "x-queue-type"] == nil
    {
      return nil
    }
    return kind
  }

  private func checkEquivalence(
    _ queue: Queue, _ plan: QueueSpec, _ resource: String
  ) throws(EngineError) {
    guard plan.isExclusive ? queue.owner === connection : !queue.isExclusive else {
      throw .locked(queue)
    }
    let isDurable = plan.isDurable && !plan.isExclusive
    try Equivalence.check("durable", resource, current: queue.isDurable, isDurable)
    try Equivalence.check("auto_delete", resource, current: queue.isAutoDelete, plan.isAutoDelete)
    try Equivalence.check(
      QueueArguments.names(for: queue.kind), resource, current: queue.arguments, plan.arguments)
  }

  /// Looks up a queue and checks exclusive ownership. An empty name means the channel's last
  /// declared queue.
  func queue(_ name: String) throws(EngineError) -> Queue {
    let queue = try connection.host.queue(try channel.resolvedQueueName(name))
    try connection.checkOwnership(of: queue)
    broker.queues.noteUse(of: queue)
    return queue
  }

  /// - Returns: the number of ready messages that were deleted.
  func delete(_ name: String, ifUnused: Bool, ifEmpty: Bool) throws(EngineError) -> Int {
    let name = try channel.resolvedQueueName(name)
    try connection.checkAccess(.configure, "queue", name)
    guard let queue = connection.host.queues[name] else { return 0 }
    try connection.checkOwnership(of: queue)
    if queue.kind == .quorum, ifUnused || ifEmpty {
      throw .amqp(
        .notImplemented,
        "cannot delete \(queue.description). queue.delete operations with "
          + "\(ifUnused ? "if-unused" : "if-empty") flag set are not supported by quorum queues")
    }
    guard queue.kind != .stream else {
      // RabbitMQ ignores both conditions for a stream, and reports no messages.
      broker.delete(queue)
      return 0
    }
    let (count, consumerCount) = try broker.counts(of: queue, isForDeletion: true)
    if ifEmpty, count > 0 { throw .precondition("\(queue.description) not empty") }
    if ifUnused, consumerCount > 0 { throw .precondition("\(queue.description) in use") }
    broker.delete(queue)
    return count
  }

  /// - Returns: the number of ready messages that were removed.
  func purge(_ name: String) throws(EngineError) -> Int {
    try broker.purge(try readableQueue(name))
  }

  /// Like ``queue(_:)``, but first checks the user's read permission.
  func readableQueue(_ name: String) throws(EngineError) -> Queue {
    let name = try channel.resolvedQueueName(name)
    try connection.checkAccess(.read, "queue", name)
    return try queue(name)
  }
}
