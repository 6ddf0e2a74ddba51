import EngineAPI

/// Acknowledgment, rejection and requeuing of deliveries.
extension Broker {
  /// Settles deliveries that were already removed from the channel's unacknowledged list.
  func settle(
    _ deliveries: [Delivery], as disposition: Transaction.Disposition, on channel: Channel
  )
    throws(EngineError)
  {
    changeCount += 1
    for group in Self.byQueue(deliveries) {
      let queue = group[0].queue
      memory.noteReleased(group, of: queue)
      guard !queue.isDeleted else {
        // The messages are gone, but they still counted against the channel's prefetch limit.
        if queue.remote == nil {
          channel.sharedCount -= group.count { $0.consumer != nil }
        } else if channel.sharedPrefetchCount > 0 {
          RemoteQueueClient(self)?.giveCredit(to: channel, isLimitNew: true)
        }
        continue
      }
      queues.noteUse(of: queue)
      guard queue.remote == nil else {
        RemoteQueueClient(self)?.settle(group, of: queue, as: disposition, on: channel)
        continue
      }
      switch disposition {
      case .acknowledge:
        queue.traffic.note(.acknowledged, at: clock.now, count: group.count)
        trace.note(
          queue,
          queue.stream == nil ? .acknowledged(count: group.count) : .credited(count: group.count))
        try settle(batch: group, as: disposition, on: channel)
      case .discard, .requeue:
        trace.note(
          queue,
          disposition == .discard ? .discarded(count: group.count) : .back(count: group.count))
        for batch in Self.batches(group) { try settle(batch: batch, as: disposition, on: channel) }
      }
    }
    channel.sharedCount = max(0, channel.sharedCount)
    try resume(channel)
  }

  /// Settles deliveries of one local queue, and then dispatches more messages from it.
  private func settle(
    batch: [Delivery], as disposition: Transaction.Disposition, on channel: Channel
  )
    throws(EngineError)
  {
    let queue = batch[0].queue
    if disposition == .requeue {
      try requeue(batch, to: queue, isClosing: false)
    } else {
      for delivery in batch {
        discard(delivery.entry, of: queue)
        if disposition == .discard { deadLetter(delivery.entry.message, .rejected, from: queue) }
      }
    }
    var isUnblocked = disposition == .requeue || queue.kind == .stream
    for delivery in batch {
      guard let consumer = delivery.consumer else { continue }
      consumer.unackedCount -= 1
      channel.sharedCount -= 1
      consumer.giveCredit(1)
      if scheduler.unblock(consumer) { isUnblocked = true }
    }
    if isUnblocked { try dispatch(queue) }
  }

  /// Splits rejected deliveries of one queue as RabbitMQ's channel does: first each message from
  /// `basic.get`, then the messages of each consumer.
  private static func batches(_ deliveries: [Delivery]) -> [[Delivery]] {
    let queue = deliveries[0].queue
    guard queue.machineVersion != .classicRules else { return [deliveries] }
    let byConsumer = Dictionary(grouping: deliveries.filter { $0.consumer != nil }) {
      $0.consumer?.tag ?? ""
    }
    let batches =
      deliveries.filter { $0.consumer == nil }.map { [$0] }
      + byConsumer.sorted { $0.key < $1.key }.map(\.value)
    // Without a delivery limit, a quorum queue re-enqueues each message individually.
    guard queue.kind == .quorum, queue.settings.deliveryLimit == nil else { return batches }
    return batches.joined().map { [$0] }
  }

  /// Groups deliveries by queue, in order of first appearance.
  private static func byQueue(_ deliveries: [Delivery]) -> [[Delivery]] {
    guard let first = deliveries.first else { return [] }
    if deliveries.allSatisfy({ $0.queue === first.queue }) { return [deliveries] }
    var groups: [[Delivery]] = []
    var groupIndexes: [UInt64: Int] = [:]
    for delivery in deliveries {
      if let index = groupIndexes[delivery.queue.number] {
        groups[index].append(delivery)
      } else {
        groupIndexes[delivery.queue.number] = groups.count
        groups.append([delivery])
      }
    }
    return groups
  }

  /// Sorts a closed channel's deliveries into requeue order. A quorum queue requeues them consumer
  /// by consumer.
  private static func inRequeueOrder(_ deliveries: [Delivery], to queue: Queue) -> [Delivery] {
    guard queue.kind == .quorum else { return deliveries }
    return deliveries.sorted {
      ($0.consumer?.tag ?? String($0.tag), $0.tag) < ($1.consumer?.tag ?? String($1.tag), $1.tag)
    }
  }

  /// Returns delivered messages to their queue.
  /// - Parameter isClosing: true if their channel closed, false if the client requeued them.
  private func requeue(_ deliveries: [Delivery], to queue: Queue, isClosing: Bool)
    throws(EngineError)
  {
    // A stream has kept its messages, and does not redeliver them.
    guard queue.kind != .stream else { return }
    if isClosing { trace.note(queue, .back(count: deliveries.count)) }
    queue.updateOverflow()
    if queue.kind == .classic {
      // In descending order, each message is inserted at the head, so no other message has to move.
      for var entry in deliveries.map(\.entry).sorted(by: { $0.sequence > $1.sequence }) {
        entry.deliveryCount += 1
        queue.levels[queue.level(of: entry.message)].reinsert(entry)
        itemRecorder?.noteRequeue(of: entry, to: queue)
      }
    } else {
      for delivery in deliveries { requeue(delivery, toQuorum: queue, isClosing: isClosing) }
    }
    if !queue.usesFifoRules { _ = try dropExcess(of: queue) }
    try dropExpired(in: queue)
  }

  /// Requeues a delivery in a quorum queue and increments its delivery count. With a delivery
  /// limit, a message over the limit is dead-lettered and others are requeued ahead of ready
  /// messages. Without one, a message requeued by the client goes to the tail.
  ///
  /// **Source:** RabbitMQ 3.10, rabbit_fifo, return_one and requeue.
  private func requeue(_ delivery: Delivery, toQuorum queue: Queue, isClosing: Bool) {
    var entry = delivery.entry
    entry.deliveryCount += 1
    if let limit = queue.settings.deliveryLimit, entry.deliveryCount > limit {
      trace.note(queue, .overDeliveryLimit)
      discard(entry, of: queue)
      deadLetter(entry.message, .deliveryLimit, from: queue)
      if queue.machineVersion == .fifoCredit { delivery.consumer?.giveCredit(1) }
    } else if isClosing || queue.settings.deliveryLimit != nil {
      queue.returned.append(entry)
      itemRecorder?.noteRequeue(of: entry, to: queue)
    } else {
      discard(entry, of: queue)
      var last = entry
      last.sequence = queue.takeSequence()
      add(last, to: queue)
      lastPublication.noteMove(of: last, in: queue)
    }
  }

  /// Requeues a channel's messages without canceling its consumers.
  func requeueAll(of channel: Channel, to queue: Queue) throws(EngineError) {
    let held = channel.unacked.takeAll()
    memory.noteReleased(held, of: queue)
    channel.sharedCount = 0
    try requeue(Self.inRequeueOrder(held, to: queue), to: queue, isClosing: true)
    for consumer in held.compactMap(\.consumer) {
      consumer.unackedCount -= 1
      consumer.giveCredit(1)
      _ = scheduler.unblock(consumer)
    }
  }

  /// Tears down a channel: requeues its unacknowledged messages and removes its consumers.
  func release(_ channel: Channel) throws(EngineError) {
    if channel.hasState { changeCount += 1 }
    channel.isOpen = false
    RemoteQueueClient(self)?.release(channel)
    connections.setReplyConsumer(nil, of: channel)
    var held = channel.unacked.takeAll()
    for (_, deliveries) in channel.transaction?.dispositions ?? [] { held += deliveries }
    channel.transaction = nil
    held.sort { $0.tag < $1.tag }
    let consumers = channel.sortedConsumers
    channel.consumers = [:]
    channel.waitingQueues.removeAll()
    var affected = OrderedObjects<Queue>()
    for consumer in consumers {
      scheduler.detach(consumer)
      affected.append(consumer.queue)
    }
    for group in Self.byQueue(held) {
      let queue = group[0].queue
      memory.noteReleased(group, of: queue)
      guard !queue.isDeleted, queue.remote == nil else { continue }
      try requeue(Self.inRequeueOrder(group, to: queue), to: queue, isClosing: true)
      affected.append(queue)
    }
    for queue in affected where !queue.isDeleted && queue.remote == nil {
      if queue.isAutoDelete, queue.hasHadConsumers, queue.consumerCount == 0 {
        delete(queue)
      } else {
        clock.touch(queue)
        try dispatch(queue)
      }
    }
  }
}
