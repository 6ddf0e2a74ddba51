/// A node's side of a queue whose messages it does not hold itself: a classic queue on another
/// node, or any quorum queue. The node's ``Queue`` then serves only for routing.
///
/// **Source:** RabbitMQ 3.10, rabbit_queue_type and rabbit_fifo_client.
final class RemoteQueue {
  /// A command without a result.
  struct Pending {
    let command: QueueCommand
    let run: QueueRun?
    let key: String?
  }

  let placement: QueuePlacement
  var commandCount = 0
  /// Results arrive in the order of the commands.
  var pending = Deque<Pending>()
  /// A quorum queue numbers its events, because a new leader sends some of them again.
  var receivedCount = 0

  init(_ placement: QueuePlacement) { self.placement = placement }
}

/// What a channel remembers about the ``RemoteQueue``s that it has used.
final class RemoteChannel {
  /// The name of its proxy at those queues. No later channel has the same.
  let name: String
  /// By number.
  var queues: [UInt64: Queue] = [:]
  /// By queue number: deliveries with lower tags are from before the queue's node went down.
  var firstValidTags: [UInt64: UInt64] = [:]
  /// Deliveries since the queues were last told that the client is reading.
  var deliveryCount = 0

  init(name: String) { self.name = name }

  var sortedQueues: [Queue] { queues.values.sorted { $0.number < $1.number } }
}
