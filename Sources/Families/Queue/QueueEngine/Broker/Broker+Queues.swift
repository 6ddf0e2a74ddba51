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
      plan.name = makeName("amq.gen")
    } else {
      try Self.refuseReserved("queue", plan.name)
    }
    try connection.checkAccess(.configure, "queue", plan.name)
    if let there = host.queues[plan.name] {
      try cluster?.expectUp(there)
      try checkEquivalence(there, plan, resource, connection)
      touch(there)
      lastUsedQueueNumber = there.number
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
    lastUsedQueueNumber = queue.number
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
    lastQueueNumber = max(lastQueueNumber + (number == nil ? 1 : 0), number ?? 0)
    let settings = QueueSettings(
      arguments: plan.arguments, policy: PolicyValues(), kind: plan.kind)
    let queue = Queue(
      plan, number: number ?? lastQueueNumber, host: host, settings: settings, now: now)
    host.add(queue)
    queuesByNumber[queue.number] = queue
    cluster?.register(queue, at: now)
    host.applyPolicies(to: queue)
    touch(queue)
    changeCount += 1
    return queue
  }

  /// Looks up a queue and checks exclusive ownership. An empty name means the channel's last
  /// declared queue.
  func queue(_ name: String, for channel: Channel) throws(EngineError) -> Queue {
    let queue = try channel.connection.host.queue(try channel.resolvedQueueName(name))
    try channel.connection.checkOwnership(of: queue)
    lastUsedQueueNumber = queue.number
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
    let held = deliveries(of: queue)
    if queue.isDurable {
      wal.write {
        $0.purge(queue, keeping: held.map(\.entry).filter { queue.stores($0.message) })
      }
    }
    resetTransientSize(held.map(\.entry), in: queue)
    return count
  }

  /// Resets a queue's transient byte count to that of `entries`, its remaining unacknowledged
  /// messages.
  private func resetTransientSize(_ entries: [QueuedMessage], in queue: Queue) {
    transientSizeBytes -= queue.transientSizeBytes
    queue.transientSizeBytes = 0
    for entry in entries where !queue.stores(entry.message) { noteTransient(entry, in: queue) }
  }

  /// A queue's unacknowledged deliveries on all channels, sorted by sequence number.
  func deliveries(of queue: Queue) -> [Delivery] {
    guard queue.unackedCount > 0 else { return [] }
    return allDeliveries.filter { $0.queue === queue }
      .sorted { $0.entry.sequence < $1.entry.sequence }
  }

  /// The unacknowledged deliveries of all channels, unordered.
  var allDeliveries: [Delivery] {
    connections.values.flatMap(\.channels.values).flatMap { channel in
      channel.unacked.all + (channel.transaction?.dispositions ?? []).flatMap(\.deliveries)
    }
  }

  /// The consumer count in `queue.declare-ok`. A stream reports none. A quorum queue omits standby
  /// consumers, but counts each unacknowledged `basic.get` and each canceled consumer that still
  /// has messages.
  func reportedConsumerCount(of queue: Queue) -> Int {
    guard queue.kind == .quorum else { return queue.kind == .stream ? 0 : queue.consumerCount }
    let activeCount = min(queue.consumerCount, queue.hasSingleActiveConsumer ? 1 : .max)
    guard queue.unackedCount > 0,
      queue.subscribers.reduce(0, { $0 + $1.unackedCount }) != queue.unackedCount
    else { return activeCount }
    let held = deliveries(of: queue)
    let cancelled = Set(
      held.compactMap(\.consumer).filter { !queue.subscribers.contains($0) }
        .map(ObjectIdentifier.init))
    return activeCount + held.count { $0.consumer == nil } + cancelled.count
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
    queue.host.removeQueue(queue.name)
    queuesByNumber[queue.number] = nil
    cluster?.remove(queue)
    if queue.isDurable { wal.drop(.queue(queue)) }
    for level in queue.levels.indices { queue.levels[level].removeAll(wal.pages) }
    queue.returned.removeAll()
    queue.stream?.reset(wal.pages)
    resetTransientSize([], in: queue)
    for consumer in queue.subscribers {
      consumer.channel.consumers[consumer.tag] = nil
      // A consumer on another node is notified by that node.
      guard consumer.channel.connection.origin == nil else { continue }
      push([Value.Field("cancel", .text(consumer.tag))], to: consumer.channel.session)
    }
    queue.consumers.removeAll()
    queue.subscribers.removeAll()
    (queue.activeConsumer, queue.exclusiveConsumer) = (nil, nil)
    for binding in queue.sources { remove(binding, of: queue.host) }
    queue.owner?.exclusiveQueues.remove(queue)
  }
}
