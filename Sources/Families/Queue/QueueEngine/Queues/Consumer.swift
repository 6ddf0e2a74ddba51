/// Somebody who is handed messages of a queue as they come.
final class Consumer {
  let tag: String
  unowned let channel: Channel
  unowned let queue: Queue
  /// Messages count as settled when they are sent.
  let isAutomatic: Bool
  let isExclusive: Bool
  /// Larger goes first.
  let priority: Int
  /// How many messages it may hold; 0 for any number.
  let prefetchCount: Int
  let arguments: FieldTable
  /// It is shown only what a message has to say; see ``Broker/brief(_:)``.
  let isBrief: Bool
  /// How many more it may be given now.
  var credit: Int
  /// Messages handed out and not settled.
  var unackedCount = 0
  /// It had as much as it may when its turn came; counts who had to stand aside first. 0 if its
  /// turn comes.
  var blockNumber: UInt64 = 0
  /// In a stream, the offset of its next message.
  var streamOffset: UInt64 = 0
  /// Messages that were read from the stream for it, with the next one last.
  var readAhead: [QueuedMessage] = []
  /// Its neighbors in the queue's ``ConsumerRing``; nil while it is not in the ring.
  unowned var next: Consumer?
  unowned var previous: Consumer?

  init(
    tag: String, channel: Channel, queue: Queue, isAutomatic: Bool, isExclusive: Bool,
    prefetchCount: Int, arguments: FieldTable, isBrief: Bool
  ) {
    self.tag = tag
    self.channel = channel
    self.queue = queue
    self.isAutomatic = isAutomatic
    self.isExclusive = isExclusive
    self.prefetchCount = prefetchCount
    self.arguments = arguments
    self.isBrief = isBrief
    priority = Int(arguments[field: "x-priority"]?.integer ?? 0)
    credit = prefetchCount == 0 || isAutomatic ? .max : prefetchCount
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
}
