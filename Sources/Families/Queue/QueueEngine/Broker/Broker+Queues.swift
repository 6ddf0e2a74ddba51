import EngineAPI

/// Queue creation, purging and deletion.
extension Broker {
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
    itemRecorder?.notePurge(of: queue)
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

  /// Deletes a queue with its messages and bindings, and notifies its consumers.
  func delete(_ queue: Queue) {
    guard !queue.isDeleted else { return }
    itemRecorder?.noteDeletion(of: queue, connections)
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

  /// The numbers of ready messages and of consumers, wherever the queue is.
  /// - Parameter isForDeletion: a quorum queue without a majority can still be deleted.
  func counts(of queue: Queue, isForDeletion: Bool = false) throws(EngineError)
    -> (ready: Int, consumers: Int)
  {
    guard let cluster, queue.remote != nil else {
      return (
        queue.readyCount,
        isForDeletion ? queue.consumerCount : connections.reportedConsumerCount(of: queue)
      )
    }
    let result = try cluster.result(
      of: .count(isUse: !isForDeletion), at: queue, fallback: QueueResult())
    return (result.readyCount, result.consumerCount)
  }
}
