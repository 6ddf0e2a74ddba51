import EngineAPI
import Storage

/// Routing and enqueuing of messages.
extension Broker {
  /// The destinations of a message that can be reached now.
  func route(_ message: Message, from exchange: Exchange, in host: VirtualHost) -> Route {
    var route = Router(host: host).route(message, from: exchange, trace: &trace)
    if exchange.name.isEmpty, route.queues.isEmpty || !message.additionalKeys.isEmpty {
      route.replies = DirectReplies(self).addresses(of: message)
    }
    // RabbitMQ removes a queue from its routing tables while the queue's node is down.
    if let cluster { route.queues.removeAll(where: cluster.isDown) }
    return route
  }

  /// Enqueues a message in every queue of its route.
  /// - Returns: false if any queue rejected it.
  func deliver(
    _ message: Message, by route: Route, in host: VirtualHost, from publisher: Channel? = nil
  ) throws(EngineError) -> Bool {
    if !deadLetters.isPublishing {
      queues.noteUse(ofOneOf: route.queues)
      if let receipt = cluster?.run?.receipt { message.receipt = receipt }
    }
    var isAccepted = true
    let late = publisher.map { Self.lateQueues(in: route, for: $0) } ?? []
    for queue in route.queues where !queue.isDeleted && !late.contains(queue.number) {
      if try !accept(message, in: queue, from: publisher) { isAccepted = false }
    }
    if !late.isEmpty {
      try drainDeadLetters()
      for queue in route.queues where !queue.isDeleted && late.contains(queue.number) {
        if try !accept(message, in: queue, from: publisher) { isAccepted = false }
      }
    }
    for exchange in route.delays { hold(message, in: exchange, of: host) }
    for address in route.replies { DirectReplies(self).send(message, to: address) }
    return isAccepted
  }

  /// The numbers of the quorum queues that get a message only after the dead letters that it causes
  /// in classic queues. A channel's first publish to a quorum queue waits for a Raft round trip.
  ///
  /// **Source:** RabbitMQ 3.10, rabbit_fifo_client, `register_enqueuer`.
  private static func lateQueues(in route: Route, for publisher: Channel) -> Set<UInt64> {
    guard route.queues.count > 1,
      route.queues.contains(where: { $0.kind == .classic && $0.settings.deadLetterExchange != nil })
    else { return [] }
    let unregistered = route.queues.filter {
      $0.kind == .quorum && $0.remote == nil && publisher.overflowMarks[$0.number] == nil
    }
    return Set(unregistered.map(\.number))
  }

  /// Enqueues a message, or delivers it directly if the queue is empty and a consumer has capacity.
  /// - Returns: false if the queue is full and rejects the publish.
  private func accept(_ message: Message, in queue: Queue, from publisher: Channel?)
    throws(EngineError) -> Bool
  {
    changeCount += 1
    if queue.remote != nil, let client = RemoteQueueClient(self) {
      client.forward(message, to: queue)
      lastPublication.note(.forwarded, of: message, in: queue)
      return true
    }
    if queue.kind == .quorum, let publisher { queue.register(publisher) }
    let settings = queue.settings
    if settings.hasLengthLimit, settings.overflow != .dropHead,
      queue.isFull(for: message, from: publisher, isDeadLetter: deadLetters.isPublishing)
    {
      if settings.overflow == .rejectPublishDeadLetter {
        deadLetter(message, .maxLength, from: queue)
      }
      trace.note(queue, .refused)
      lastPublication.note(.refused, of: message, in: queue)
      return false
    }
    queue.traffic.note(.published, at: clock.now)
    if let log = queue.stream {
      try append(message, to: log, of: queue)
      return true
    }
    defer { queue.updateOverflow() }
    if queue.readyCount == 0, let consumer = scheduler.nextConsumer(of: queue) {
      deliverDirectly(message, from: queue, to: consumer)
      return true
    }
    if settings.messageLifetime == 0, settings.deadLetterExchange == nil, queue.kind == .classic {
      queue.traffic.note(.expired, at: clock.now)
      trace.note(queue, .expired)
      lastPublication.note(.expired, of: message, in: queue)
      return true
    }
    let entry = QueuedMessage(
      message: message, sequence: queue.takeSequence(),
      expiry: queue.expiry(of: message, at: clock.now))
    add(entry, to: queue)
    lastPublication.note(.stored(sequence: entry.sequence), of: message, in: queue)
    trace.note(queue, .queued(position: queue.readyCount))
    if trace.obstacle == nil {
      trace.obstacle = (queue.activeConsumer ?? queue.subscribers.first)?.obstacle
    }
    let hasDropped = try dropExcess(of: queue)
    if hasDropped || queue.readyCount == 1 || queue.levels.count > 1 { try dropExpired(in: queue) }
    return true
  }

  /// Appends a new message to a queue, and journals it if the queue persists it.
  func add(_ entry: QueuedMessage, to queue: Queue) {
    let level = queue.level(of: entry.message)
    if queue.kind == .quorum { wal.needsMajority = true }
    if queue.stores(entry.message) {
      wal.enqueue(entry, level: level, in: queue)
    } else {
      memory.noteTransient(entry, in: queue)
    }
    queue.levels[level].append(entry)
    itemRecorder?.noteArrival(of: entry, in: queue)
    if queue.levels[level].needsPaging(queue.limits), wal.allowsPaging {
      // If the page write fails, the messages stay in memory.
      try? queue.levels[level].writePages(queue.limits, to: wal.pages)
    }
  }

  /// Permanently removes a message from a queue's journal and accounting.
  func discard(_ entry: QueuedMessage, of queue: Queue) {
    if queue.isDeleted || queue.kind == .stream { return }
    itemRecorder?.noteRemoval(of: entry, from: queue)
    if queue.kind == .quorum { wal.needsMajority = true }
    if queue.stores(entry.message) {
      wal.write { $0.remove(entry, level: queue.level(of: entry.message), from: queue) }
    } else {
      memory.noteTransient(entry, in: queue, isRemoved: true)
    }
  }
}
