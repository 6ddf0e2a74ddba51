/// A node's side of a queue whose messages it does not hold itself: a classic queue on another
/// node, or any quorum queue. The node's ``Queue`` then serves only for routing.
///
/// **Source:** RabbitMQ 3.10, rabbit_queue_type and rabbit_fifo_client.
final class RemoteQueue {
  /// A command that is awaiting its result.
  struct Pending {
    let command: QueueCommand
    let run: QueueRun?
    let key: String?
  }

  let placement: QueuePlacement
  var commandCount = 0
  /// The commands awaiting results, which arrive in the same order.
  var pending = Deque<Pending>()
  /// The number of events received, used to skip those that a new leader resends.
  var receivedCount = 0

  init(_ placement: QueuePlacement) { self.placement = placement }
}

/// A channel's state for the ``RemoteQueue``s that it has used.
final class RemoteChannel {
  /// The name of the channel's proxy at those queues. It is never reused.
  let name: String
  /// The remote queues used, keyed by queue number.
  var queues: [UInt64: Queue] = [:]
  /// By queue number: deliveries with lower tags are from before the queue's node went down.
  var firstValidTags: [UInt64: UInt64] = [:]
  /// The number of deliveries since credit was last sent to the queues.
  var deliveryCount = 0

  init(name: String) { self.name = name }

  var sortedQueues: [Queue] { queues.values.sorted { $0.number < $1.number } }
}
