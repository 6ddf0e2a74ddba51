/// Chooses the consumer for each message: round-robin, within the prefetch limits.
///
/// Invariants:
/// 1. A blocked consumer has a `blockNumber` other than 0, and is not in its queue's rotation.
/// 2. Block numbers increase across all queues, so a channel's consumers resume in the order in
///    which they were blocked.
///
/// **Source:** RabbitMQ 3.10, rabbit_queue_consumers.
struct ConsumerScheduler {
  private(set) var lastBlockNumber: UInt64

  init(lastBlockNumber: UInt64 = 0) { self.lastBlockNumber = lastBlockNumber }

  /// The next consumer in round-robin order, or nil if all are at their prefetch limit. A consumer
  /// at its limit is blocked until a delivery is settled.
  mutating func nextConsumer(of queue: Queue) -> Consumer? {
    if queue.hasSingleActiveConsumer {
      guard let consumer = queue.activeConsumer, consumer.blockNumber == 0 else { return nil }
      if consumer.requestDelivery() {
        consumer.takeCredit()
        return consumer
      }
      queue.consumers.remove(consumer)
      block(consumer)
      return nil
    }
    while let consumer = queue.consumers.popFirst() {
      if consumer.requestDelivery() {
        consumer.takeCredit()
        // A quorum queue blocks a consumer as soon as its credit is used up; a classic queue waits
        // for its next turn.
        if queue.usesFifoRules, !consumer.hasCredit {
          block(consumer)
        } else {
          queue.consumers.append(consumer)
        }
        return consumer
      }
      block(consumer)
    }
    return nil
  }

  mutating func block(_ consumer: Consumer) {
    lastBlockNumber += 1
    consumer.blockNumber = lastBlockNumber
  }

  /// Returns a blocked consumer to the rotation if it has credit.
  /// - Returns: whether the consumer was unblocked.
  func unblock(_ consumer: Consumer) -> Bool {
    guard consumer.blockNumber != 0, consumer.hasCredit, !consumer.queue.isDeleted else {
      return false
    }
    consumer.blockNumber = 0
    consumer.queue.consumers.append(consumer)
    return true
  }

  func unblockConsumers(of channel: Channel) {
    let waiting = channel.consumers.values.filter { $0.blockNumber != 0 }
      .sorted { $0.blockNumber < $1.blockNumber }
    for consumer in waiting { _ = unblock(consumer) }
  }

  /// Adds a consumer to its channel, and to the end of its queue's rotation.
  func attach(_ consumer: Consumer) {
    let queue = consumer.queue
    consumer.channel.consumers[consumer.tag] = consumer
    queue.subscribers.append(consumer)
    queue.consumers.append(consumer)
    queue.hasHadConsumers = true
    if consumer.isExclusive { queue.exclusiveConsumer = consumer }
    if queue.hasSingleActiveConsumer, queue.activeConsumer == nil {
      queue.activeConsumer = consumer
    }
  }

  /// Removes a consumer from its queue. Its unacknowledged messages stay with its channel.
  func detach(_ consumer: Consumer) {
    let queue = consumer.queue
    queue.consumers.remove(consumer)
    queue.subscribers.remove(consumer)
    if queue.exclusiveConsumer === consumer { queue.exclusiveConsumer = nil }
    if queue.activeConsumer === consumer {
      // A quorum queue ignores consumer priorities here.
      queue.activeConsumer = queue.usesFifoRules ? queue.subscribers.first : queue.consumers.first
    }
    // Prevent later acknowledgments from unblocking the removed consumer.
    consumer.credit = 0
    consumer.blockNumber = 0
  }

  /// Replaces a single active consumer whose channel is closing, if the queue has another.
  func chooseActiveConsumer(of queue: Queue) {
    guard let active = queue.activeConsumer, active.channel.isClosing else { return }
    queue.activeConsumer = queue.subscribers.first { !$0.channel.isClosing } ?? active
  }
}
