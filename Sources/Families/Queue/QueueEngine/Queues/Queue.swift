/// A queue: messages in order, and the consumers that they are handed to.
///
///     publish ─► ready ─► handed to a consumer ─► acknowledged
///                  ▲              │ │
///                  └── comes back ┘ └─► rejected ─► dead letter exchange
///
/// Invariants:
/// 1. While messages are ready, no consumer that could take one is in ``consumers``.
/// 2. Sequence numbers never fall, and no two messages of a queue share one.
final class Queue {
  /// How messages are kept, and in which order they come back.
  enum Kind: String, Sendable {
    case classic, quorum, stream
  }

  /// Never used twice: what the journal calls the queue.
  let number: UInt64
  let name: String
  unowned let host: VirtualHost
  let kind: Kind
  let isDurable: Bool
  let isAutoDelete: Bool
  /// The connection that declared it for itself alone.
  weak var owner: Connection?
  let isExclusive: Bool
  let arguments: FieldTable
  let hasSingleActiveConsumer: Bool
  var settings: QueueSettings
  var policy: String?
  var operatorPolicy: String?

  /// By priority, the lowest first. A queue without `x-max-priority` has one.
  var levels: [MessageList]
  /// Of a quorum queue: what came back, which goes before all others.
  var returned = ReturnedMessages()
  /// The messages of a stream, whose ``levels`` stay empty; nil for the other kinds.
  let stream: StreamLog?
  /// Of a quorum queue that rejects publishes.
  var overflow = OverflowState()
  private(set) var nextSequence: UInt64 = 1

  /// Consumers that can be handed a message, as far as is known.
  var consumers = ConsumerRing()
  /// All that there are, in the order in which they came.
  var subscribers = OrderedObjects<Consumer>()
  var hasHadConsumers = false
  /// The one that gets everything, where there is to be one.
  var activeConsumer: Consumer?
  var exclusiveConsumer: Consumer?

  var consumerCount: Int { subscribers.count }

  /// Bindings that lead here.
  var sources = OrderedObjects<Binding>()
  /// Delivered and not acknowledged. A stream does not count these, because it keeps them anyway.
  private(set) var unackedCount = 0
  private(set) var unackedSizeBytes = 0
  /// Messages that only memory holds, in bytes.
  var transientSizeBytes = 0
  /// When it was last used, in milliseconds since 1970.
  var lastUse: Int64
  /// When the timer of the first message goes off; ``QueuedMessage/never`` if none is set.
  var expiryTimer = QueuedMessage.never
  var hasIdleTimer = false
  /// The newest routing that found it, so that none has it twice.
  var routingMark = 0
  /// It has been deleted; who still holds it must not use it.
  var isGone = false
  var traffic = Traffic()
  /// Nil unless the broker is a node of a cluster.
  var placement: QueuePlacement?
  /// Set if the messages are on another node or in a Raft group.
  var remote: RemoteQueue?

  init(_ plan: QueuePlan, number: UInt64, host: VirtualHost, settings: QueueSettings, now: Int64) {
    self.number = number
    self.host = host
    name = plan.name
    kind = plan.kind
    stream = plan.kind == .stream ? StreamLog() : nil
    isDurable = plan.isDurable
    isAutoDelete = plan.isAutoDelete
    isExclusive = plan.isExclusive
    arguments = plan.arguments
    hasSingleActiveConsumer = plan.arguments[field: "x-single-active-consumer"] == .boolean(true)
    let priorityMax = Int(plan.arguments[field: "x-max-priority"]?.integer ?? 0)
    levels = [MessageList](repeating: MessageList(), count: max(0, min(255, priorityMax)) + 1)
    self.settings = settings
    lastUse = now
  }

  var description: String { host.resource("queue", name) }

  var readyCount: Int {
    if let stream { return stream.count }
    return levels.count == 1
      ? levels[0].count + returned.count : levels.reduce(returned.count) { $0 + $1.count }
  }

  var readySizeBytes: Int {
    stream?.bodySizeBytes
      ?? levels.reduce(returned.sizeBytes) { $0 + $1.sizeBytes }
  }

  /// Whether the journal keeps a message. Only classic queues have transient messages.
  func stores(_ message: Message) -> Bool {
    isDurable && (message.isPersistent || kind != .classic)
  }

  func noteHeld(_ entry: QueuedMessage) {
    guard stream == nil else { return }
    unackedCount += 1
    unackedSizeBytes += entry.sizeBytes
  }

  func noteReleased(_ deliveries: [Delivery]) {
    guard stream == nil else { return }
    unackedCount -= deliveries.count
    unackedSizeBytes -= deliveries.reduce(0) { $0 + $1.entry.sizeBytes }
  }

  func takeSequence() -> UInt64 {
    defer { nextSequence += 1 }
    return nextSequence
  }

  /// Numbers up to one have been given out.
  func skipSequences(to sequence: UInt64) { nextSequence = max(nextSequence, sequence + 1) }

  /// Where a message belongs by its priority.
  func level(of message: Message) -> Int {
    levels.count == 1 ? 0 : min(max(0, message.properties.priority), levels.count - 1)
  }

  var limits: MessageList.Limits {
    var limits: MessageList.Limits = settings.isLazy ? .lazy : .standard
    limits.keepsAll = kind == .quorum
    return limits
  }
}

/// What is asked for when a queue is declared.
struct QueuePlan {
  var name: String
  var kind = Queue.Kind.classic
  var isDurable = false
  var isExclusive = false
  var isAutoDelete = false
  var arguments: FieldTable = []
}
