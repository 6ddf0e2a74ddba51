/// A subscription to a queue, to which messages are pushed.
final class Consumer {
  /// The limit that a quorum queue applies to a consumer with a prefetch count of 0.
  static let quorumCreditDefault = 2000

  let tag: String
  unowned let channel: Channel
  unowned let queue: Queue
  /// Whether messages count as acknowledged when they are sent (`no_ack`).
  let isAutoAck: Bool
  let isExclusive: Bool
  /// The consumer priority. Higher values receive messages first.
  let priority: Int
  /// The maximum number of unacknowledged messages, or 0 for no limit.
  let prefetchCount: Int
  let arguments: FieldTable
  /// Whether deliveries omit default-valued fields; see ``DeliveryRecord/brief(_:)``.
  let isBrief: Bool
  /// The number of additional messages that it may receive now.
  var credit: Int
  /// The number of delivered but unacknowledged messages.
  var unackedCount = 0
  /// The order in which it was blocked relative to other consumers, or 0 if it is not blocked.
  var blockNumber: UInt64 = 0
  /// In a stream, the offset of its next message.
  var streamOffset: UInt64 = 0
  /// Messages read ahead from the stream, in reverse order.
  var readAhead: [QueuedMessage] = []
  /// Its neighbors in the queue's ``ConsumerRing``; nil while it is not in the ring.
  unowned var next: Consumer?
  unowned var previous: Consumer?

  init(
    tag: String, channel: Channel, queue: Queue, isAutoAck: Bool, isExclusive: Bool,
    prefetchCount: Int, arguments: FieldTable, isBrief: Bool
  ) {
    self.tag = tag
    self.channel = channel
    self.queue = queue
    self.isAutoAck = isAutoAck
    self.isExclusive = isExclusive
    self.prefetchCount = prefetchCount
    self.arguments = arguments
    self.isBrief = isBrief
    priority = Int(arguments[field: "x-priority"]?.integer ?? 0)
    let hasDefault = queue.kind == .quorum && queue.machineVersion >= .defaultCredit
    let limit = prefetchCount > 0 ? prefetchCount : hasDefault ? Self.quorumCreditDefault : .max
    credit = isAutoAck ? .max : limit
  }

  var hasCredit: Bool { credit > 0 }

  /// Why the consumer gets no delivery now, for `\why`.
  var obstacle: String? {
    if queue.hasSingleActiveConsumer, queue.activeConsumer !== self {
      return "only the single active consumer gets deliveries"
    }
    if !hasCredit { return "the consumer has reached its prefetch limit" }
    return channel.isFull ? "the channel has reached its prefetch limit" : nil
  }

  func takeCredit() { if credit != .max { credit -= 1 } }

  func giveCredit(_ count: Int) { if credit != .max { credit += count } }

  /// Whether it can receive a message now. If only its channel's limit prevents that, the queue is
  /// added to the channel's `waitingQueues`.
  func requestDelivery() -> Bool {
    guard hasCredit else { return false }
    guard channel.isFull else { return true }
    channel.waitingQueues.append(queue)
    return false
  }
}
