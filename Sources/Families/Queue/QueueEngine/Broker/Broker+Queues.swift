import EngineAPI

/// Queue declaration, purging and deletion.
extension Broker {
  /// Creates a queue, or checks that the existing one is equivalent.
  func declare(_ plan: QueueSpec, by connection: Connection) throws(EngineError) -> Queue {
    let host = connection.host
    var plan = plan
    let resource = host.resource("queue", plan.name)
    if plan.name.isEmpty {
      if let type = plan.arguments[field: "x-queue-type"]?.string,
        ["quorum", "stream"].contains(type)
      {
        throw .precondition("Cannot declare a server-named queue for type rabbit_\(type)_queue")
      }
      plan.name = names.makeName("amq.gen")
    } else {
      try Self.refuseReserved("queue", plan.name)
    }
    try connection.checkAccess(.configure, "queue", plan.name)
    if let there = host.queues[plan.name] {
      try cluster?.expectUp(there)
      try checkEquivalence(there, plan, resource, connection)
      clock.touch(there)
      queues.noteUse(of: there)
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
    try cluster?.check(plan, resource)
    // An exclusive queue is never durable, because its connection cannot survive a restart.
    plan.isDurable = plan.isDurable && !plan.isExclusive
    let queue = makeQueue(plan, in: host)
    queues.noteUse(of: queue)
    if plan.isExclusive {
      queue.owner = connection
      connection.exclusiveQueues.append(queue)
    }
    if queue.isDurable { wal.define(.queue(queue)) }
    return queue
  }

  private func checkEquivalence(
    _ queue: Queue, _ plan: QueueSpec, _ resource: String, _ connection: Connection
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

  /// - Parameter number: the queue's number from the journal, or nil for a new queue.
  func makeQueue(_ plan: QueueSpec, number: UInt64? = nil, in host: VirtualHost) -> Queue {
    let settings = QueueSettings(
      arguments: plan.arguments, policy: PolicyValues(), kind: plan.kind)
    let queue = Queue(
      plan, number: number ?? queues.nextNumber, host: host, settings: settings, now: clock.now)
    queues.add(queue)
    cluster?.register(queue, at: clock.now)
    host.applyPolicies(to: queue)
    clock.touch(queue)
    changeCount += 1
    return queue
  }

  /// Looks up a queue and checks exclusive ownership. An empty name means the channel's last
  /// declared queue.
  func queue(_ name: String, for channel: Channel) throws(EngineError) -> Queue {
    let queue = try channel.connection.host.queue(try channel.resolvedQueueName(name))
    try channel.connection.checkOwnership(of: queue)
    queues.noteUse(of: queue)
    return queue
  }

  /// Removes all ready messages.
  /// - Returns: the number of messages removed.
  func purge(_ queue: Queue) throws(EngineError) -> Int {
    if queue.kind == .stream { throw .unsupportedByStream("queue.purge", queue) }
    if let cluster, queue.remote != nil {
      return try cluster.result(of: .purge, at: queue).readyCount
    }
    let count = queue.readyCount
    guard count > 0 else { return 0 }
    changeCount += 1
    queue.returned.removeAll()
    for level in queue.levels.indices { queue.levels[level].removeAll(wal.pages) }
    let held = connections.deliveries(of: queue)
    if queue.isDurable {
      wal.write {
        $0.purge(queue, keeping: held.map(\.entry).filter { queue.stores($0.message) })
      }
    }
    memory.resetTransientSize(held.map(\.entry), in: queue)
    return count
  }

  /// - Returns: the number of ready messages that were deleted.
  func deleteQueue(_ name: String, ifUnused: Bool, ifEmpty: Bool, on channel: Channel)
    throws(EngineError) -> Int
  {
    let name = try channel.resolvedQueueName(name)
    try channel.connection.checkAccess(.configure, "queue", name)
    guard let queue = channel.connection.host.queues[name] else { return 0 }
    try channel.connection.checkOwnership(of: queue)
    if queue.kind == .quorum, ifUnused || ifEmpty {
      throw .amqp(
        .notImplemented,
        "cannot delete \(queue.description). queue.delete operations with "
          + "\(ifUnused ? "if-unused" : "if-empty") flag set are not supported by quorum queues")
    }
    guard queue.kind != .stream else {
      // RabbitMQ ignores both conditions for a stream, and reports no messages.
      delete(queue)
      return 0
    }
    let (count, consumerCount) = try counts(of: queue, isForDeletion: true)
    if ifEmpty, count > 0 { throw .precondition("\(queue.description) not empty") }
    if ifUnused, consumerCount > 0 { throw .precondition("\(queue.description) in use") }
    delete(queue)
    return count
  }

  /// Deletes a queue with its messages and bindings, and notifies its consumers.
  func delete(_ queue: Queue) {
    guard !queue.isDeleted else { return }
    queue.isDeleted = true
    changeCount += 1
    queues.remove(queue)
    cluster?.remove(queue)
    if queue.isDurable { wal.drop(.queue(queue)) }
    for level in queue.levels.indices { queue.levels[level].removeAll(wal.pages) }
    queue.returned.removeAll()
    queue.stream?.reset(wal.pages)
    memory.resetTransientSize([], in: queue)
    for consumer in queue.subscribers {
      consumer.channel.consumers[consumer.tag] = nil
      // A consumer on another node is notified by that node.
      guard consumer.channel.connection.origin == nil else { continue }
      outbox.cancel(consumer)
    }
    queue.consumers.removeAll()
    queue.subscribers.removeAll()
    (queue.activeConsumer, queue.exclusiveConsumer) = (nil, nil)
    for binding in queue.sources { remove(binding, of: queue.host) }
    queue.owner?.exclusiveQueues.remove(queue)
  }
}
