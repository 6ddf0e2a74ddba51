import Storage

/// A queue: its messages in order, and the consumers that they are delivered to.
///
///     publish ─► ready ─► delivered to consumer ─► acknowledged
///                  ▲              │ │
///                  └─── requeued ─┘ └─► rejected ─► dead letter exchange
///
/// Invariants:
/// 1. While messages are ready, ``consumers`` has no consumer that could receive one.
/// 2. Sequence numbers are increasing and unique within a queue.
final class Queue {
  /// The queue type, which determines storage and requeue order.
  enum Kind: String, Sendable {
    case classic, quorum, stream
  }

  /// The queue's ID in the journal. It is never reused.
  let number: UInt64
  let name: String
  unowned let host: VirtualHost
  let kind: Kind
  let isDurable: Bool
  let isAutoDelete: Bool
  /// The connection that owns an exclusive queue.
  weak var owner: Connection?
  var isExclusive: Bool
  let arguments: FieldTable
  let hasSingleActiveConsumer: Bool
  var settings: QueueSettings
  var policy: String?
  var operatorPolicy: String?

  /// One message list per priority, lowest first. Without `x-max-priority` there is only one.
  var levels: [MessageList]
  /// A quorum queue's requeued messages, which are delivered before all others.
  var returned = ReturnedMessages()
  /// The messages of a stream, whose ``levels`` stay empty; nil for the other kinds.
  let stream: StreamLog?
  /// The overflow state of a quorum queue with `reject-publish`.
  var overflow = OverflowState()
  private(set) var nextSequence: UInt64 = 1

  /// The first message that was journaled after a sync, and the durable end of the journal then.
  var firstUnsynced: (sequence: UInt64, log: WriteAheadLog, durableLSN: UInt64)?

  /// The unblocked consumers, in delivery order.
  var consumers = ConsumerRing()
  /// All consumers, in subscription order.
  var subscribers = OrderedObjects<Consumer>()
  var hasHadConsumers = false
  /// The current consumer under `x-single-active-consumer`.
  var activeConsumer: Consumer?
  var exclusiveConsumer: Consumer?

  var consumerCount: Int { subscribers.count }

  /// The bindings whose destination is this queue.
  var sources = OrderedObjects<Binding>()
  /// The number of unacknowledged messages. A stream does not count them, because it retains them
  /// anyway.
  private(set) var unackedCount = 0
  private(set) var unackedSizeBytes = 0
  /// The size of the messages that exist only in memory.
  var transientSizeBytes = 0
  /// The time of the last use, in milliseconds since the Unix epoch.
  var lastUse: Int64
  /// The due time of the head message's expiry timer, or ``QueuedMessage/never`` if none is set.
  var expiryTimer = QueuedMessage.never
  var hasIdleTimer = false
  /// The last routing pass that selected this queue, to avoid duplicates.
  var routingMark = 0
  /// Whether the queue has been deleted. Remaining references must not use it.
  var isDeleted = false
  var traffic = Traffic()
  /// Nil unless the broker is a node of a cluster.
  var placement: QueuePlacement?
  /// Set if the messages are on another node or in a Raft group.
  var remote: RemoteQueue?
  /// The version of the Raft log entry that a ``QuorumReplica`` is applying.
  var machineVersion = MachineVersion.current

  init(_ plan: QueueSpec, number: UInt64, host: VirtualHost, settings: QueueSettings, now: Int64) {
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

  /// Whether a message that the journal keeps would survive a power failure.
  func isSynced(_ sequence: UInt64) -> Bool {
    guard let first = firstUnsynced else { return true }
    return sequence < first.sequence || first.log.durableLSN > first.durableLSN
  }

  func countUnacked(_ entry: QueuedMessage) {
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

  /// Marks all sequence numbers up to `sequence` as used.
  func skipSequences(to sequence: UInt64) { nextSequence = max(nextSequence, sequence + 1) }

  /// The index in ``levels`` for a message's priority.
  func level(of message: Message) -> Int {
    levels.count == 1 ? 0 : min(max(0, message.properties.priority), levels.count - 1)
  }

  var limits: MessageList.Limits {
    var limits: MessageList.Limits = settings.isLazy ? .lazy : .standard
    limits.keepsAll = kind == .quorum
    return limits
  }
}

/// The parameters of `queue.declare`.
struct QueueSpec {
  var name: String
  var kind = Queue.Kind.classic
  var isDurable = false
  var isExclusive = false
  var isAutoDelete = false
  var arguments: FieldTable = []
}
