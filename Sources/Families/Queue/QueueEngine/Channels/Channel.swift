/// One conversation within a connection: its consumers, and what they have not settled.
final class Channel {
  /// The session that speaks through it.
  let session: String
  /// As messages name it.
  let number: Int
  unowned let connection: Connection
  /// By tag.
  var consumers: NameTable<Consumer> = [:]
  var unacked = UnackedList()
  var nextTag: UInt64 = 1
  /// For consumers that are yet to come.
  var prefetchCount = 0
  /// For all consumers together; 0 for any number.
  var sharedPrefetchCount = 0
  /// What counts against ``sharedPrefetchCount``.
  var sharedCount = 0
  /// Queues that have something for it and wait until it may be given more.
  var waitingQueues = OrderedObjects<Queue>()
  /// Messages sent since its session last said something.
  var sentCount = 0
  /// For each quorum queue that it has published to, by queue number; see ``OverflowState/mark``.
  var overflowMarks: [UInt64: Int] = [:]
  var isConfirming = false
  var transaction: Transaction?
  /// Declared last: what an empty name of a queue means.
  var lastQueue = ""
  /// Gets answers without a queue.
  var replyConsumer: ReplyConsumer?
  var isOpen = true
  /// Its connection is closing, so its consumers get no more messages.
  var isClosing = false
  var hasTimer = false
  /// Set once the channel has used a queue on another node.
  var remote: RemoteChannel?

  init(session: String, number: Int, connection: Connection) {
    self.session = session
    self.number = number
    self.connection = connection
  }

  /// All consumers may be given no more: by `basic.qos global`, or as nobody reads.
  var isFull: Bool {
    sharedPrefetchCount > 0 && sharedCount >= sharedPrefetchCount || sentCount >= Self.sentCountMax
      || isClosing
  }

  /// How many messages a session is sent that says nothing. More would be piled up unread.
  static let sentCountMax = 10_000

  func takeTag() -> UInt64 {
    defer { nextTag += 1 }
    return nextTag
  }

  var sortedConsumers: [Consumer] { consumers.sortedValues }
}

/// Where answers go that need no queue.
struct ReplyConsumer: Equatable {
  var tag: String
  /// Behind `amq.rabbitmq.reply-to.` in a message's `reply_to`.
  var suffix: String

  var address: String { "\(Broker.replyPrefix).\(suffix)" }
}

/// What a transaction has put off until `tx.commit`.
struct Transaction {
  /// A message with the way that it had when it was published.
  struct Publication {
    var message: Message
    var route: Route
    var isMandatory: Bool
  }

  /// What is to become of messages that were handed out.
  enum Verdict {
    case acknowledge, requeue, discard
  }

  var publications: [Publication] = []
  var verdicts: [(verdict: Verdict, deliveries: [Delivery])] = []

  var isEmpty: Bool { publications.isEmpty && verdicts.isEmpty }
}
